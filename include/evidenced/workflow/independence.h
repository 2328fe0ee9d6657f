/*
 * Reads what blinding needs beyond the study and the membership, and what decides whether a reviewer's work counts as
 * independent of her colleagues'. The functions read from the store.
 */
#ifndef EVIDENCED_WORKFLOW_INDEPENDENCE_H
#define EVIDENCED_WORKFLOW_INDEPENDENCE_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/form_history.h"
#include "evidenced/domain/screening/review_step.h"
#include "evidenced/runtime/reader.h"

/**
 * For a long read: by session, the int64_t number of the first version for which its client had declared an exposure by
 * the stamp. In the arena.
 */
struct evd_uuid_map evd_first_exposures_read(struct evd_call *call, evd_stamp stamp, struct evd_arena *arena);

/** That number for one session, or 0. */
int64_t evd_first_exposure_of(const struct evd_uuid_map *exposures, evd_uuid session);

/** Does strict blinding hide votes in this stage from the caller? Also true while its totals are being recounted. */
bool evd_stage_hides_votes(struct evd_call *call, const struct evd_stage_rules *rules);

/**
 * May the caller read colleagues' answers to this version of the study's form? Reads the store only if she still owes
 * answers to items that were added to the form.
 */
bool evd_answers_are_visible_on(struct evd_call *call, const struct evd_study *study, evd_uuid form,
                                int64_t form_version_seq);

/** Like evd_answers_are_visible_on, for `viewer` instead of the caller. */
bool evd_answers_are_visible_to(struct evd_call *call, const struct evd_membership *viewer,
                                const struct evd_study *study, evd_uuid form, int64_t form_version_seq);

/**
 * The caller's session on the study's form at `stamp`, for evd_form_step_with. `form_version_seq` is the form version
 * of the work that she looks at; 0 stands for one without additions that she owes.
 */
struct evd_own_session evd_own_session_read(struct evd_call *call, const struct evd_study *study, evd_uuid form,
                                            struct evd_form_history history, evd_stamp stamp, int64_t form_version_seq);

/**
 * Does a stage that uses this form hide its screening votes from the caller? Counts of the form's sessions must then be
 * hidden too, because they reveal how many of those votes were Include.
 */
bool evd_form_hides_votes(struct evd_call *call, evd_uuid form);

/** Like evd_form_hides_votes, for any form. */
bool evd_any_form_hides_votes(struct evd_call *call);

/**
 * Could the operation's result reveal sessions to the caller? True for a publication, its preview or a stage completion
 * that somebody else requested, because those count and list sessions. False for NULL.
 */
bool evd_operation_shows_sessions(const struct evd_call *call, const struct evd_operation *operation);

/**
 * Could the operation's result reveal work that blinding hides from the caller? True for a bulk update, load, adoption
 * or approval that somebody else requested, because its findings reflect what that person may see. False for NULL, and
 * for a caller from whom nothing is hidden.
 */
bool evd_operation_may_show_work(const struct evd_call *call, const struct evd_operation *operation);

/** The refusal (blinded) for a request whose response would reveal hidden votes. */
struct evd_outcome evd_hidden_votes_refusal(void);

/**
 * Was the vote independent of colleagues' votes, informed by them, or is that unknown? Also works for votes that
 * store no class. `colleague_since` is the stamp of the first vote by anybody else, or 0.
 */
enum evd_exposure_class evd_vote_class_read(struct evd_call *call, const struct evd_decision *vote,
                                            evd_stamp colleague_since);

#endif
