/* Ranking rows, with the time at which each study left the population of the stopping test. */
#ifndef EVIDENCED_WORKFLOW_RANKING_ROWS_H
#define EVIDENCED_WORKFLOW_RANKING_ROWS_H

#include "evidenced/domain/screening/ranking.h"
#include "evidenced/runtime/reader.h"

/** One row for each study, which may be NULL. The rules and studies are those at `stamp` (UINT64_MAX: now). Fetches. */
const struct evd_ranking_row *evd_ranking_rows_read(struct evd_call *call, const struct evd_stage_rules *rules,
                                                    const struct evd_study *const *studies, size_t count,
                                                    evd_stamp stamp);

#endif
