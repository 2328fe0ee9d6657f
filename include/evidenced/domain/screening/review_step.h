/*
 * Is a step of a study open, and has the viewer handed in her work on it? Blinding decides from these two facts. Pure.
 *
 * Each kind of step has one rule, for the present and for the past. A stamp of UINT64_MAX means now. Decisions and
 * session versions keep their own past. The study keeps the rest: when a form had its target of reviews, and when one
 * more was requested.
 */
#ifndef EVIDENCED_DOMAIN_REVIEW_STEP_H
#define EVIDENCED_DOMAIN_REVIEW_STEP_H

#include "evidenced/domain/screening/blinding.h"

/** The rule for screening. `outcome` (NULL: Pending) and the viewer's `own_vote` (nil: none) are of the same time. */
struct evd_review_step evd_screening_step_with(const struct evd_study *study, evd_uuid profile,
                                               const struct evd_screening_outcome *outcome, evd_uuid own_vote);

/** evd_screening_step_with, for the present vote of the viewer (not NULL). */
struct evd_review_step evd_screening_step(const struct evd_membership *viewer, const struct evd_study *study,
                                          evd_uuid profile, const struct evd_screening_outcome *outcome);

/* The viewer's session on a form at some stamp. All zero without one. */
struct evd_own_session {
    evd_stamp stamp;
    bool is_unfinished;
    bool counts;          /* completed, on a version of the form that qualifies */
    bool lacks_additions; /* that she is asked for, and that the work she looks at may answer */
};

/**
 * The rule for a form, at the stamp of `own`. It is open while it lacks completed sessions, a review is requested of
 * the viewer, or her session is unfinished or lacks additions.
 */
struct evd_review_step evd_form_step_with(const struct evd_study *study, evd_uuid form, evd_uuid viewer,
                                          struct evd_own_session own);

/**
 * evd_form_step_with, for the present session of the viewer (not NULL). `held` is the kind of answers that she looks
 * at.
 */
struct evd_review_step evd_form_step(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form,
                                     enum evd_held_answers held);

/** Records what changed between `before` and `study`: the forms' readiness, requested reviews, and a merge. */
void evd_steps_note_changes(struct evd_study *study, const struct evd_study *before, evd_stamp now,
                            struct evd_arena *arena);

/** Had the form its target of reviews at the stamp? */
bool evd_step_was_ready_at(const struct evd_study *study, evd_uuid form, evd_stamp stamp);

bool evd_step_was_ever_ready(const struct evd_study *study, evd_uuid form);

/**
 * Was a review requested of this person (nil: of anybody) at the stamp? An old request has no period. It counts
 * at every earlier stamp while it is open, and at none once it has ended.
 */
bool evd_step_was_requested_at(const struct evd_study *study, evd_uuid form, evd_uuid person, evd_stamp stamp);

#endif
