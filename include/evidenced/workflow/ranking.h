/*
 * The queue between commands and the trainer of priority screening. A command queues each study whose ranking row or
 * text it changes, and the trainer deletes the entries in the commit that stores their effect. A ranking is therefore
 * exact in any snapshot in which its queue is empty.
 */
#ifndef EVIDENCED_WORKFLOW_RANKING_H
#define EVIDENCED_WORKFLOW_RANKING_H

#include "evidenced/domain/screening/ranking.h"
#include "evidenced/runtime/reader.h"

/**
 * For a derive hook: queue the study for each ranked stage whose ranking this change affects. `before` is NULL for a
 * new study.
 */
void evd_ranking_record(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *before,
                        const struct evd_study *after);

/**
 * Read at most `limit` of the oldest entries in a stage's queue, or in any stage's if `stage` is nil. Returns how many.
 */
size_t evd_ranking_changes_read(struct evd_call *call, evd_uuid stage, size_t limit,
                                const struct evd_ranking_change *const **ret_changes);

/** Is the stored ranking (may be NULL) up to date with the stage's definitions and every study? Reads the queue. */
bool evd_ranking_is_current(struct evd_call *call, const struct evd_stage_rules *rules,
                            const struct evd_ranking *ranking);

/**
 * May the stored ranking (may be NULL) count votes that are hidden from the caller? One that is not up to date may
 * still count those on a study that has just left the stage.
 */
bool evd_ranking_hides_votes(struct evd_call *call, const struct evd_stage_rules *rules,
                             const struct evd_ranking *ranking);

#endif
