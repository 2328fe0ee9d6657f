/* Starting a duplicate search, and finding the imports that no duplicate search has covered yet. */
#ifndef EVIDENCED_WORKFLOW_DUPLICATE_SEARCH_H
#define EVIDENCED_WORKFLOW_DUPLICATE_SEARCH_H

#include "evidenced/domain/references/unsearched.h"
#include "evidenced/operation/phase.h"

/** The id of the OPERATION_SCOPE record that a running duplicate search holds, so that a project runs one at a time. */
evd_uuid evd_duplicate_search_scope(const struct evd_call *call);

/**
 * Begin a duplicate search as a background operation. `waits`: another search holds the scope, so this one takes it
 * when that has ended.
 */
const struct evd_operation *evd_duplicate_search_begin(struct evd_call *call, const struct evd_operation_plan *plan,
                                                       const void *state, bool waits);

/**
 * Find the imports that no duplicate search has covered. Scans both kinds of operation, and frees each page after use.
 */
struct evd_unsearched evd_unsearched_read(struct evd_call *call);

#endif
