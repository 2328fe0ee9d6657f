/*
 * A stage's totals as one member may know them. The overview, the to-do list and the progress are given nothing else,
 * so none of them can show hidden work. Pure.
 */
#ifndef EVIDENCED_DOMAIN_STAGES_VISIBLE_TOTALS_H
#define EVIDENCED_DOMAIN_STAGES_VISIBLE_TOTALS_H

#include "evidenced/domain/stages/progress.h"

struct evd_team {
    const struct evd_membership *const *members;
    size_t count;
    bool is_known;
};

struct evd_totals_viewer {
    const struct evd_membership *member;
    struct evd_team team;
    bool hides_sessions; /* counts of them would reveal votes that are hidden in another stage */
};

/* One person's work, without what would reveal a hidden vote. */
struct evd_visible_reviewer {
    evd_uuid reviewer;
    int64_t included, excluded, hidden_votes;
    int64_t incomplete, completed, needs_updating;
    int64_t taken_over, to_take_over; /* additions that a successor has completed, and still owes */
    int64_t held_forms;               /* that hold a slot without counting, or owe additions */
};

struct evd_visible_totals {
    int64_t studies, set_aside, unvoted, retrieved, not_retrieved;
    struct evd_own_totals own;
    /* Each pointer is NULL while what it counts is hidden. */
    const struct evd_screening_progress *screening;
    const struct evd_extraction_progress *extraction;
    const struct evd_step_totals *votes, *forms, *tasks;
    const int64_t *need_text;
    const struct evd_own_totals *colleagues; /* what each of them could do, added up; also NULL for an unknown team */
    struct {
        struct evd_visible_reviewer *items;
        size_t count;
    } reviewers; /* for anybody but an administrator, only the viewer */
};

/** Does strict blinding hide votes in this stage from the member? `totals`: NULL if they are not complete. */
bool evd_totals_hide_votes(const struct evd_membership *member, const struct evd_stage_totals *totals,
                           const struct evd_stage_rules *rules);

/** Borrows from `totals`. */
struct evd_visible_totals *evd_totals_visible_to(const struct evd_totals_viewer *viewer,
                                                 const struct evd_stage_totals *totals,
                                                 const struct evd_stage_rules *rules, struct evd_arena *arena);

/** Can its form be worked on? */
bool evd_stage_takes_forms(const struct evd_stage_rules *rules);

#endif
