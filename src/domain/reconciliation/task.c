#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/studies/study.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/session.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

static const struct evd_gold_task no_task;

evd_uuid evd_task_id(evd_uuid study, evd_uuid form) {
    return evd_made_id("task", study, form, 0);
}

evd_uuid evd_reconciliation_draft_id(evd_uuid study, evd_uuid form, evd_uuid reconciler) {
    return evd_made_id("reconciliationDraft", evd_task_id(study, form), reconciler, 0);
}

const struct evd_gold_task *evd_task_find(const struct evd_study *study, evd_uuid form) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->tasks.count; i++)
        if (evd_uuid_equal(summary->tasks.items[i].form, form)) return &summary->tasks.items[i];
    return &no_task;
}

struct evd_gold_task *evd_task_change(struct evd_study *study, evd_uuid form, struct evd_arena *arena) {
    struct evd_canonical_summary *summary = evd_summary_change(study, arena);
    const struct evd_gold_task *old = evd_task_find(study, form);
    struct evd_gold_task task = *old;
    task.form = form;
    EVD_LIST_PUT(arena, summary->tasks, old == &no_task ? NULL : old, &task);
    return &summary->tasks.items[evd_task_find(study, form) - summary->tasks.items];
}

static const struct evd_form_summary *sessions_of(const struct evd_study *study, evd_uuid form) {
    static const struct evd_form_summary none;
    const struct evd_form_summary *sessions = evd_summary_find(study->summary, form);
    return sessions == NULL ? &none : sessions;
}

void evd_session_note_repeat(struct evd_form_session *session, bool is_changed) {
    if (is_changed) {
        session->repeats = evd_uuid_nil();
        session->repeats_seq = 0;
    } else if (session->repeats_seq == 0 && session->state.value == EVD_SESSION_COMPLETED) {
        session->repeats = session->current_version;
        session->repeats_seq = session->version_seq;
    }
}

bool evd_task_draft_is_current(const struct evd_gold_task *task, const struct evd_reconciliation_draft *draft) {
    return draft != NULL && draft->resolution != NULL && evd_uuid_equal(draft->base_version, task->saved);
}

bool evd_task_has_revised_session(const struct evd_study *study, evd_uuid form) {
    const struct evd_form_summary *sessions = sessions_of(study, form);
    for (size_t i = 0; i < sessions->members.count; i++)
        if (sessions->members.items[i].version_seq > 1) return true;
    return false;
}

evd_uuid evd_task_fingerprint(const struct evd_study *study, evd_uuid form) {
    const struct evd_form_summary *sessions = sessions_of(study, form);
    evd_uuid fingerprint = form;
    for (size_t i = 0; i < sessions->members.count; i++) {
        const struct evd_summary_member *member = &sessions->members.items[i];
        if (!evd_standing_qualifies((enum evd_standing)member->standing.value)) continue;
        const struct evd_session_link *link = evd_study_session_link(study, form, member->reviewer);
        int64_t seq = member->repeats_seq > 0 ? member->repeats_seq : member->version_seq;
        fingerprint = evd_made_id("taskInputs", fingerprint, member->reviewer, (uint64_t)seq);
        if (link != NULL) fingerprint = evd_made_id("taskInputs", fingerprint, link->study, 0);
    }
    const int64_t added_in = evd_task_left_to_reconciler(study, form);
    return added_in == 0 ? fingerprint : evd_made_id("taskInputs", fingerprint, form, (uint64_t)added_in);
}

evd_uuid evd_task_interim_fingerprint(const struct evd_study *study, evd_uuid form) {
    return evd_made_id("interim", evd_task_fingerprint(study, form), form, 0);
}

evd_uuid evd_task_unsettled(evd_uuid form) {
    return evd_made_id("unsettled", form, form, 0);
}

const struct evd_requested_review *evd_task_successor(const struct evd_study *study, evd_uuid form) {
    const struct evd_requested_review *review = evd_task_find(study, form)->review;
    return review == NULL || review->after_seq == 0 || evd_task_review_is_returned(study, form) ? NULL : review;
}

bool evd_task_review_is_returned(const struct evd_study *study, evd_uuid form) {
    const struct evd_requested_review *review = evd_task_find(study, form)->review;
    if (review == NULL) return false;
    const struct evd_summary_member *member = evd_task_reviewer(study, form, review->reviewer);
    return member->version_seq != review->base_seq && member->state.value != EVD_SESSION_SAVED_INCOMPLETE;
}

int64_t evd_task_after_seq(const struct evd_study *study, evd_uuid form, evd_uuid reviewer,
                           const struct evd_form_session *session) {
    if (evd_session_has_place(session)) return session->after_seq;
    return evd_task_admits(study, form, reviewer) ? evd_task_find(study, form)->review->after_seq : 0;
}

int64_t evd_task_left_to_reconciler(const struct evd_study *study, evd_uuid form) {
    return evd_task_successor(study, form) != NULL ? 0 : evd_additions_left_to_reconciler(sessions_of(study, form));
}

bool evd_task_awaits_additions(const struct evd_study *study, evd_uuid form) {
    return evd_summary_owes_additions(sessions_of(study, form)) || evd_task_successor(study, form) != NULL;
}

void evd_task_keep_settled(struct evd_study *study, evd_uuid form, struct evd_arena *arena) {
    if (!evd_task_awaits_additions(study, form)) return;
    const evd_uuid interim = evd_task_interim_fingerprint(study, form);
    evd_task_change(study, form, arena)->settled_for = interim;
}

/*
 * Can the study be compared? Not while a successor has reopened her form, because a comparison without her would drop
 * the additions' final answers.
 */
static bool is_ready(const struct evd_study *study, evd_uuid form) {
    const struct evd_form_summary *sessions = sessions_of(study, form);
    const struct evd_requested_review *awaited = evd_task_successor(study, form);
    for (size_t i = 0; i < sessions->members.count; i++) {
        const struct evd_summary_member *member = &sessions->members.items[i];
        if (evd_member_is_unfinished_successor(member) &&
            (awaited == NULL || !evd_uuid_equal(awaited->reviewer, member->reviewer)))
            return false;
    }
    return sessions->ready;
}

enum evd_task_state evd_task_state_of(const struct evd_study *study, evd_uuid form) {
    evd_uuid settled_for = evd_task_find(study, form)->settled_for;
    if (!evd_uuid_is_nil(settled_for) && evd_uuid_equal(settled_for, evd_task_fingerprint(study, form)))
        return EVD_TASK_RECONCILED;
    if (!evd_task_awaits_additions(study, form)) return is_ready(study, form) ? EVD_TASK_OPEN : EVD_TASK_WAITING;
    return evd_uuid_equal(settled_for, evd_task_interim_fingerprint(study, form)) ? EVD_TASK_RECONCILED
                                                                                  : EVD_TASK_WAITING;
}

bool evd_task_needs_check(const struct evd_study *study, evd_uuid form) {
    const struct evd_gold_task *task = evd_task_find(study, form);
    const bool is_checked = task->is_checked && !task->has_restored_item;
    return sessions_of(study, form)->checking && !is_checked && evd_task_state_of(study, form) == EVD_TASK_RECONCILED &&
           is_ready(study, form) && !evd_task_awaits_additions(study, form);
}

bool evd_task_is_offered_to(const struct evd_study *study, evd_uuid form, evd_uuid person) {
    return evd_task_state_of(study, form) == EVD_TASK_OPEN ||
           (evd_task_needs_check(study, form) && evd_task_reviewer(study, form, person)->version_seq == 0);
}

bool evd_task_blocks_completion(const struct evd_study *study, evd_uuid form) {
    const struct evd_gold_task *task = evd_task_find(study, form);
    if (task->queries.count > 0 || task->review != NULL) return true;
    enum evd_task_state state = evd_task_state_of(study, form);
    if (task->claim != NULL || task->assignment != NULL || !evd_uuid_is_nil(task->gold))
        return state != EVD_TASK_RECONCILED;
    /* A saved resolution without its candidates can be neither finished nor discarded. */
    return state == EVD_TASK_OPEN && (!evd_uuid_is_nil(task->saved) || sessions_of(study, form)->qualifying > 1);
}

const struct evd_summary_member *evd_task_reviewer(const struct evd_study *study, evd_uuid form, evd_uuid person) {
    static const struct evd_summary_member none;
    const struct evd_form_summary *sessions = sessions_of(study, form);
    for (size_t i = 0; i < sessions->members.count; i++)
        if (evd_uuid_equal(sessions->members.items[i].reviewer, person)) return &sessions->members.items[i];
    return &none;
}

bool evd_task_admits(const struct evd_study *study, evd_uuid form, evd_uuid reviewer) {
    const struct evd_requested_review *review = evd_task_find(study, form)->review;
    return review != NULL && evd_uuid_equal(review->reviewer, reviewer) &&
           evd_task_reviewer(study, form, reviewer)->version_seq == review->base_seq;
}

bool evd_gold_is_visible(const struct evd_study *study, evd_uuid form, const struct evd_membership *membership) {
    return evd_authority_has(membership, EVD_CAN_RESOLVE_QUERIES) ||
           (membership != NULL &&
            evd_task_reviewer(study, form, membership->investigator)->state.value == EVD_SESSION_COMPLETED);
}

bool evd_assignment_is_live(const struct evd_assignment *assignment, int64_t now_ms) {
    return assignment != NULL && (assignment->expires_at == 0 || assignment->expires_at > now_ms);
}

bool evd_editor_claim_excludes(const struct evd_editor_claim *claim, evd_uuid person, int64_t now_ms) {
    return claim != NULL && claim->expires_at > now_ms && !evd_uuid_equal(claim->editor, person);
}

static bool is_assigned_to(const struct evd_gold_task *task, evd_uuid person) {
    return task->assignment != NULL && evd_uuid_equal(task->assignment->assignee, person);
}

static bool is_claimed_by(const struct evd_gold_task *task, evd_uuid person) {
    return task->claim != NULL && evd_uuid_equal(task->claim->editor, person);
}

bool evd_task_is_owned_by(const struct evd_gold_task *task, evd_uuid person) {
    return is_assigned_to(task, person) || is_claimed_by(task, person);
}

void evd_task_release_owner(struct evd_gold_task *task, evd_uuid person) {
    if (!evd_task_is_owned_by(task, person)) return;
    if (is_assigned_to(task, person)) task->assignment = NULL;
    if (is_claimed_by(task, person)) task->claim = NULL;
    if (task->claim == NULL) task->generation++;
}

static bool are_sessions_in(const struct evd_study *study, evd_uuid form) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (evd_uuid_equal(claim->scope, form) &&
            evd_task_reviewer(study, form, claim->reviewer)->state.value != EVD_SESSION_COMPLETED)
            return false;
    }
    return sessions_of(study, form)->ready && sessions_of(study, form)->saved_incomplete == 0;
}

struct evd_outcome evd_task_refuse_reviewer(const struct evd_study *study, const struct evd_form *form,
                                            evd_uuid person) {
    if (evd_task_reviewer(study, form->base.id, person)->version_seq == 0) return evd_ok();
    if (!form->consensus && form->checking)
        return evd_refused(EVD_REASON_REVIEWED_THE_STUDY,
                           EVD_TEXT("You extracted this study, so a colleague has to check it. To let you finalise it "
                                    "unchecked, an administrator can turn on consensus for the form."));
    if (!form->consensus)
        return evd_refused(
            EVD_REASON_REVIEWED_THE_STUDY,
            EVD_TEXT("A reviewer of a study cannot compare its extractions. An administrator can allow that by "
                     "turning on consensus for the form."));
    if (are_sessions_in(study, form->base.id)) return evd_ok();
    return evd_refused(
        EVD_REASON_REVIEWED_THE_STUDY,
        EVD_TEXT("A reviewer of a study can compare its extractions once all its reviewers have finished."));
}

bool evd_query_casts_doubt(const struct evd_gold_query *query, const struct evd_gold_snapshot *gold, evd_stamp stamp) {
    bool was_raised = query->raised_stamp != 0 ? query->raised_stamp <= stamp : query->raised_at <= evd_stamp_ms(stamp);
    if (!evd_uuid_equal(query->study, gold->study) || !was_raised) return false;
    /* Closing a query is its last write. */
    if (query->state.value == EVD_QUERY_OPEN || query->base.stamp > stamp) return true;
    return query->state.value == EVD_QUERY_ACCEPTED && query->base.stamp > gold->base.stamp;
}

bool evd_notice_is_of_task(const struct evd_notice_content *notice) {
    return notice->kind.value == EVD_NOTICE_ASSIGNED || notice->kind.value == EVD_NOTICE_ASSIGNMENT_EXPIRING ||
           notice->kind.value == EVD_NOTICE_REVIEW_REQUESTED;
}

bool evd_task_notice_is_over(const struct evd_notice_content *notice, const struct evd_study *study,
                             evd_uuid recipient) {
    if (!evd_notice_is_of_task(notice) || study == NULL) return false;
    const struct evd_gold_task *task = evd_task_find(study, notice->subject);
    if (notice->kind.value == EVD_NOTICE_REVIEW_REQUESTED)
        return task->review == NULL || !evd_uuid_equal(task->review->reviewer, recipient);
    return task->assignment == NULL || !evd_uuid_equal(task->assignment->assignee, recipient);
}

struct evd_outcome evd_task_refuse_editor(const struct evd_study *study, const struct evd_form *form, evd_uuid person,
                                          int64_t now_ms) {
    const struct evd_gold_task *task = evd_task_find(study, form->base.id);
    struct evd_outcome reviewer = evd_task_refuse_reviewer(study, form, person);
    if (reviewer.code != EVD_OK) return reviewer;
    if (!is_ready(study, form->base.id))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This study does not have enough completed sessions."));
    if (evd_assignment_is_live(task->assignment, now_ms) && !evd_uuid_equal(task->assignment->assignee, person))
        return evd_refused(EVD_REASON_NOT_ASSIGNED, EVD_TEXT("This task is assigned to somebody else."));
    return evd_outcome_of(evd_editor_claim_excludes(task->claim, person, now_ms) ? EVD_TASK_HELD : EVD_OK);
}

struct evd_outcome evd_editor_claim_check(const struct evd_editor_claim *claim, int64_t generation, evd_uuid person,
                                          int64_t declared) {
    if (claim != NULL && evd_uuid_equal(claim->editor, person) && generation == declared) return evd_ok();
    return (struct evd_outcome){.code = EVD_TASK_HELD,
                                .detail = EVD_TEXT("You do not hold the editor claim of that generation.")};
}

struct evd_editor_claim *evd_editor_claim_new(evd_uuid person, int64_t now_ms, struct evd_arena *arena) {
    const struct evd_editor_claim claim = {.editor = person, .expires_at = now_ms + EVD_EDITOR_LEASE_MS};
    return evd_arena_copy(arena, &claim, sizeof claim);
}

struct evd_task_entry *evd_task_entry_of(const struct evd_study *study, evd_uuid form, struct evd_arena *arena) {
    const struct evd_gold_task *task = evd_task_find(study, form);
    const struct evd_form_summary *sessions = sessions_of(study, form);
    bool is_open = evd_task_is_offered_to(study, form, evd_uuid_nil());
    if (study->removed != NULL || (!is_open && task->assignment == NULL && task->review == NULL)) return NULL;
    struct evd_task_entry *entry = EVD_NEW(arena, struct evd_task_entry);
    entry->base.id = evd_task_id(study->base.id, form);
    entry->study = study->base.id;
    entry->form = form;
    entry->random_key = is_open ? study->random_key : 0;
    if (task->review != NULL) entry->requested = task->review->reviewer;
    if (task->assignment != NULL) {
        entry->owner = task->assignment->assignee;
        entry->held_until = task->assignment->expires_at == 0 ? INT64_MAX : task->assignment->expires_at;
        entry->due_at = task->assignment->warn_at != 0 ? task->assignment->warn_at : task->assignment->expires_at;
    } else if (task->claim != NULL) {
        entry->owner = task->claim->editor;
        entry->held_until = task->claim->expires_at;
    }
    entry->reviewers.items = EVD_NEW_ARRAY(arena, evd_uuid, sessions->members.count);
    for (size_t i = 0; i < sessions->members.count; i++)
        entry->reviewers.items[entry->reviewers.count++] = sessions->members.items[i].reviewer;
    return entry;
}

bool evd_task_entry_matches(const struct evd_task_entry *stored, const struct evd_task_entry *derived) {
    if (stored == NULL || derived == NULL) return stored == derived;
    return stored->random_key == derived->random_key && stored->due_at == derived->due_at &&
           stored->held_until == derived->held_until && evd_uuid_equal(stored->owner, derived->owner) &&
           evd_uuid_equal(stored->requested, derived->requested) &&
           evd_uuids_match(derived->reviewers, stored->reviewers);
}
