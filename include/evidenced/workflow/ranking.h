/*
 * The queue between commands and the trainer of priority screening. A command queues each study whose ranking row or
 * text it changes, and the trainer deletes the entries in the commit that stores their effect. A ranking is therefore
 * exact in any snapshot in which its queue is empty.
 */
#ifndef EVIDENCED_WORKFLOW_RANKING_H
#define EVIDENCED_WORKFLOW_RANKING_H

#include "evidenced/domain/screening/ranking.h"
#include "evidenced/runtime/reader.h"

/** In derive. before: NULL for a new study. */
void evd_ranking_record(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *before,
                        const struct evd_study *after);

/** The oldest entries of a stage's queue. A nil stage: those of any stage. */
size_t evd_ranking_changes_read(struct evd_call *call, evd_uuid stage, size_t limit,
                                const struct evd_ranking_change *const **ret_changes);

/** Does the stored ranking (NULL: none) reflect the stage's definitions and every study? Reads. */
bool evd_ranking_is_current(struct evd_call *call, const struct evd_stage_rules *rules,
                            const struct evd_ranking *ranking);

#endif
