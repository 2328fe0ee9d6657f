/* Starting a duplicate search, and finding the imports that none has covered. */
#ifndef EVIDENCED_WORKFLOW_DUPLICATE_SEARCH_H
#define EVIDENCED_WORKFLOW_DUPLICATE_SEARCH_H

#include "evidenced/domain/references/unsearched.h"
#include "evidenced/operation/phase.h"

/** The key of the OPERATION_SCOPE that the project's running search holds. */
evd_uuid evd_duplicate_search_scope(const struct evd_call *call);

/** evd_operation_begin for the search's plan and request. The caller has checked that the scope is free. */
const struct evd_operation *evd_duplicate_search_begin(struct evd_call *call, const struct evd_operation_plan *plan,
                                                       const void *request);

/** Scans the project's searches and imports, in reader scopes. */
struct evd_unsearched evd_unsearched_read(struct evd_call *call);

#endif
