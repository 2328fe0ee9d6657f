/* A row's present result, for the commands that rate it. */
#ifndef EVIDENCED_EXPORT_GRADE_RESULT_H
#define EVIDENCED_EXPORT_GRADE_RESULT_H

#include "evidenced/runtime/call.h"

/**
 * Pools the row on the call's snapshot, as a long read unless it is a narrative. The result is in the attempt's arena,
 * and NULL if the row has none. SizeLimitExceeded; StoreCorrupt.
 */
struct evd_outcome evd_grade_result_read(struct evd_call *call, const struct evd_grade_table *table,
                                         const struct evd_grade_row *row, struct evd_grade_result **ret_result);

#endif
