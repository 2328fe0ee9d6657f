/*
 * Stage statistics. Commands insert pending entries and never write the totals, so they cannot conflict on them.
 *
 * In every snapshot, a stage's totals plus the pending entries equal a count of its studies up to `counted_to`. A
 * recount extends that range in a snapshot whose pending entries it has all applied, so it needs no fence.
 */
#ifndef EVIDENCED_EFFECTS_STATISTICS_H
#define EVIDENCED_EFFECTS_STATISTICS_H

#include "evidenced/domain/stages/admission.h"
#include "evidenced/domain/stages/progress.h"
#include "evidenced/runtime/call.h"

enum {
    EVD_RECOUNT_STUDIES = 500,
    EVD_PENDING_READ = 8192, /* pending records that a view applies at most */
};

struct evd_pending {
    const struct evd_pending_progress *const *records;
    size_t count;
    bool more;
};

/** In derive, after the study is written. `before` is NULL for a new study. Writes nothing if no count changes. */
void evd_statistics_record(struct evd_call *call, const struct evd_study *before, const struct evd_study *after);

/** Fetches, then reads the project's oldest pending records. */
struct evd_pending evd_statistics_pending(struct evd_call *call, size_t limit);

/** The stored totals (NULL: none) with the pending entries applied, as a mutable copy. */
struct evd_stage_totals *evd_statistics_fold(struct evd_call *call, const struct evd_stage_totals *stored,
                                             const struct evd_stage_rules *rules, struct evd_pending pending);

/** Read and count the next EVD_RECOUNT_STUDIES studies. All pending entries must have been applied. */
void evd_statistics_recount(struct evd_call *call, struct evd_stage_totals *totals,
                            const struct evd_stage_rules *rules);

/** Likewise for several stages, with one read. totals[i] is of rules[i], and all have counted equally far. */
void evd_statistics_recount_together(struct evd_call *call, struct evd_stage_totals *const *totals,
                                     const struct evd_stage_rules *const *rules, size_t count);

/** Counts every study in the call's snapshot, holding one batch in memory at a time. */
struct evd_stage_totals *evd_statistics_count(struct evd_call *call, const struct evd_stage_rules *rules);

/** The stage's totals as a view shows them. *ret_is_complete: they cover every study and every change. Fetches. */
struct evd_stage_totals *evd_statistics_read(struct evd_call *call, const struct evd_stage_rules *rules,
                                             bool *ret_is_complete);

/** True if no stage needs pending records. Writing them anyway is harmless: the fold job deletes them. */
bool evd_statistics_are_off(const struct evd_workflow *workflow);

#endif
