/* Finding the included studies without reading the others, which are most of a review. */
#ifndef EVIDENCED_WORKFLOW_INCLUSION_SCAN_H
#define EVIDENCED_WORKFLOW_INCLUSION_SCAN_H

#include "evidenced/runtime/call.h"

/**
 * A scan, in the order of addition, that meets every study that a profile includes. It may meet others, so the caller
 * still evaluates each. The caller sets its limit and position. Reads from the store.
 */
struct evd_scan evd_inclusion_scan(struct evd_call *call);

#endif
