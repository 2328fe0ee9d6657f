/* What the commands on tables and ratings need to know of the review's results. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_ANALYSES_GRADE_RESULT_H
#define EVIDENCED_SYNTHESIS_REPORTS_ANALYSES_GRADE_RESULT_H

#include "evidenced/runtime/call.h"

/**
 * Pools the row on the call's snapshot, as a long read unless it is a narrative. The result is in the attempt's arena,
 * and NULL if the row has none. SizeLimitExceeded; StoreCorrupt.
 */
struct evd_outcome evd_grade_result_read(struct evd_call *call, const struct evd_grade_table *table,
                                         const struct evd_grade_row *row, struct evd_grade_result **ret_result);

/**
 * How many studies a row may claim now, from the PRISMA flow, in a long read. In the attempt's arena. NULL if the
 * project has no flow, because its stages are in no one order.
 */
const int64_t *evd_grade_included_read(struct evd_call *call);

#endif
