/* The checks' open findings, for a view that needs only their numbers. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_READER_OPEN_FINDINGS_H
#define EVIDENCED_SYNTHESIS_REPORTS_READER_OPEN_FINDINGS_H

#include "evidenced/domain/overview/overview.h"
#include "evidenced/runtime/call.h"

/**
 * The caller's findings if this daemon has read them since the project last changed, or else unknown ones.
 *
 * analyses    the project's; NULL if it has none
 */
struct evd_open_findings evd_open_findings_cached(struct evd_call *call, const struct evd_analysis_head *analyses);

/** Runs the checks on the call's snapshot, as a long read, and caches the result. SizeLimitExceeded; StoreCorrupt. */
struct evd_outcome evd_open_findings_read(struct evd_call *call, struct evd_open_findings *ret_findings);

#endif
