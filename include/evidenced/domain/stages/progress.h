/* Stage statistics: what a study contributes, and how contributions add up. Pure. */
#ifndef EVIDENCED_DOMAIN_PROGRESS_H
#define EVIDENCED_DOMAIN_PROGRESS_H

#include "evidenced/base/arena.h"
#include "evidenced/domain/stages/admission.h"

/** Depends on the stored study alone, not on any stage. NULL and removed studies give key 0 and count nowhere. */
struct evd_progress_entry evd_progress_entry_of(const struct evd_study *study, struct evd_arena *arena);

bool evd_progress_entries_equal(const struct evd_progress_entry *a, const struct evd_progress_entry *b);

/** A mutable copy of `stored`. Empty, covering no study, when that is NULL or was counted under other settings. */
struct evd_stage_totals *evd_totals_resume(const struct evd_stage_totals *stored, const struct evd_stage_rules *rules,
                                           struct evd_arena *arena);

/** Add or subtract an entry. One beyond `counted_to` is ignored, because the recount will read its study. */
void evd_totals_apply(struct evd_stage_totals *totals, const struct evd_stage_rules *rules,
                      const struct evd_progress_entry *entry, struct evd_arena *arena);

/** What waits for a member, given their roles. Nothing does in an external or completed stage, or in an archived
 * project. */
struct evd_own_totals evd_totals_for(const struct evd_stage_totals *totals, const struct evd_stage_rules *rules,
                                     const struct evd_membership *member);

/** Has anybody but the viewer a vote on a study that is still Pending? */
bool evd_totals_have_pending_votes(const struct evd_stage_totals *totals, evd_uuid viewer);

/** Does the stage count sessions on studies that are Pending in `other`, a different stage with the same form? */
bool evd_totals_reveal_votes(const struct evd_stage_rules *rules, const struct evd_stage_rules *other,
                             struct evd_arena *arena);

static inline bool evd_totals_are_complete(const struct evd_stage_totals *totals) {
    return totals->counted_to == INT64_MAX;
}

#endif
