/* Reconciliation tasks: their state, who may edit one, and their queue entries. Pure; all is decided from the study. */
#ifndef EVIDENCED_DOMAIN_TASK_H
#define EVIDENCED_DOMAIN_TASK_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

enum { EVD_EDITOR_LEASE_MS = 15 * 60000 };

/** The key of the task's queue entry and gold head. */
evd_uuid evd_task_id(evd_uuid study, evd_uuid form);

evd_uuid evd_reconciliation_draft_id(evd_uuid study, evd_uuid form, evd_uuid reconciler);

/** The stored task, or an empty one whose form is nil. */
const struct evd_gold_task *evd_task_find(const struct evd_study *study, evd_uuid form);

/** The task of a mutable study, added if need be. Valid until the next call for that study. */
struct evd_gold_task *evd_task_change(struct evd_study *study, evd_uuid form, struct evd_arena *arena);

/** Update which Complete a session repeats, before its head moves on to the next version. */
void evd_session_note_repeat(struct evd_form_session *session, bool is_changed);

/** A version that only repeats an earlier Complete is the same candidate as that one. */
static inline evd_uuid evd_candidate_version(evd_uuid version, evd_uuid repeats) {
    return evd_uuid_is_nil(repeats) ? version : repeats;
}

/** The comparison that the editor was given. It has no stale choices. */
static inline struct evd_resolution_basis evd_task_basis(const struct evd_gold_task *task) {
    return (struct evd_resolution_basis){.inputs = task->inputs,
                                         .by_value = task->inputs_since > 0,
                                         .scores_all = task->scores_all,
                                         .by_outcome = task->by_outcome,
                                         .arms = task->arms};
}

/** Does the draft (may be NULL) continue the task's last Save? */
bool evd_task_draft_is_current(const struct evd_gold_task *task, const struct evd_reconciliation_draft *draft);

/** Has any session of the form more than one version? */
bool evd_task_has_revised_session(const struct evd_study *study, evd_uuid form);

/** Changes whenever a candidate does. Can be guessed from reviewer ids, so it is never shown. */
evd_uuid evd_task_fingerprint(const struct evd_study *study, evd_uuid form);

/** What settles the task only while somebody owes additions: the gold is right, but lacks those that were answered. */
evd_uuid evd_task_interim_fingerprint(const struct evd_study *study, evd_uuid form);

/** A `settled_for` that no inputs have. Approval may settle such a task, but leaves nil to a reconciler. */
evd_uuid evd_task_unsettled(evd_uuid form);

/** For a mutable study whose task was settled until a session only gained answers: it stays so while additions are
 * owed. */
void evd_task_keep_settled(struct evd_study *study, evd_uuid form, struct evd_arena *arena);

/** Has the requested reviewer completed or withdrawn her session since? The request then ends in the same commit. */
bool evd_task_review_is_returned(const struct evd_study *study, evd_uuid form);

/** The review that a successor was asked for and has not completed, or NULL. */
const struct evd_requested_review *evd_task_successor(const struct evd_study *study, evd_uuid form);

/** The `after_seq` of the reviewer's next version: her session's (may be NULL), or the review's that admits her. */
int64_t evd_task_after_seq(const struct evd_study *study, evd_uuid form, evd_uuid reviewer,
                           const struct evd_form_session *session);

/** evd_additions_left_to_reconciler, unless a successor has taken them over. */
int64_t evd_task_left_to_reconciler(const struct evd_study *study, evd_uuid form);

/** Does a reviewer or a successor owe additions to the study's form? They are compared once nobody does. */
bool evd_task_awaits_additions(const struct evd_study *study, evd_uuid form);

enum evd_task_state evd_task_state_of(const struct evd_study *study, evd_uuid form);

/**
 * Does the form ask for checks that the study's settled final answers lack? The task is then offered like an open one,
 * but only to those who did not extract the study, and it blocks no stage.
 */
bool evd_task_needs_check(const struct evd_study *study, evd_uuid form);

/** Is the task work for this person: open, or in need of a check that she can make? Roles and claims are not read. */
bool evd_task_is_offered_to(const struct evd_study *study, evd_uuid form, evd_uuid person);

/** True for open queries, requested reviews and open tasks, except an untouched task with a single candidate. */
bool evd_task_blocks_completion(const struct evd_study *study, evd_uuid form);

/** The person's entry among the form's reviewers, or an empty one whose version_seq is 0. */
const struct evd_summary_member *evd_task_reviewer(const struct evd_study *study, evd_uuid form, evd_uuid person);

/** Has the reviewer an unused request for an extra review, which admits them beyond the form's capacity? */
bool evd_task_admits(const struct evd_study *study, evd_uuid form, evd_uuid reviewer);

/** Reconcilers, administrators and query reviewers may read gold; a reviewer may once their session is completed. */
bool evd_gold_is_visible(const struct evd_study *study, evd_uuid form, const struct evd_membership *membership);

/** The snapshot that the next one replaces: the gold, or its retraction. Nil if there never was gold. */
static inline evd_uuid evd_task_latest_snapshot(const struct evd_gold_task *task) {
    return evd_uuid_is_nil(task->gold) ? task->retraction : task->gold;
}

/**
 * Refused (reviewedTheStudy) for one of the study's reviewers, unless the form allows consensus and every session is
 * in: none is saved but incomplete, and nobody holds a claim to begin one.
 */
struct evd_outcome evd_task_refuse_reviewer(const struct evd_study *study, const struct evd_form *form,
                                            evd_uuid person);

/** May `person` take the task? Refused (reviewedTheStudy, admission, notAssigned) or TaskHeld if not. */
struct evd_outcome evd_task_refuse_editor(const struct evd_study *study, const struct evd_form *form, evd_uuid person,
                                          int64_t now_ms);

/** Is the query about this gold's study, and at the stamp either open, or accepted since the gold was published? */
bool evd_query_casts_doubt(const struct evd_gold_query *query, const struct evd_gold_snapshot *gold, evd_stamp stamp);

/** Does the notice ask its recipient to work on a task? */
bool evd_notice_is_of_task(const struct evd_notice_content *notice);

/** Is such a notice's assignment or requested review over? `study` is the notice's, and may be NULL. */
bool evd_task_notice_is_over(const struct evd_notice_content *notice, const struct evd_study *study,
                             evd_uuid recipient);

/** Has the assignment (may be NULL) started, or time left? */
bool evd_assignment_is_live(const struct evd_assignment *assignment, int64_t now_ms);

/** Does somebody other than `person` have an unexpired lease? `claim` may be NULL. */
bool evd_editor_claim_excludes(const struct evd_editor_claim *claim, evd_uuid person, int64_t now_ms);

/** Has the person the task's assignment or its editor claim, expired or not? */
bool evd_task_is_owned_by(const struct evd_gold_task *task, evd_uuid person);

/** Ends the person's assignment and editor claim. Those of others stay. */
void evd_task_release_owner(struct evd_gold_task *task, evd_uuid person);

/** TaskHeld unless `person` has the claim (may be NULL) and declares its generation. */
struct evd_outcome evd_editor_claim_check(const struct evd_editor_claim *claim, int64_t generation, evd_uuid person,
                                          int64_t declared);

struct evd_editor_claim *evd_editor_claim_new(evd_uuid person, int64_t now_ms, struct evd_arena *arena);

/** The queue entry; NULL when the task belongs in no queue. */
struct evd_task_entry *evd_task_entry_of(const struct evd_study *study, evd_uuid form, struct evd_arena *arena);

/** Either may be NULL. */
bool evd_task_entry_matches(const struct evd_task_entry *stored, const struct evd_task_entry *derived);

#endif
