/* The sweep over studies. The count and the withdrawal share its reads, so that a preview shows what will happen. */
#include "commands/gold/gold.h"
#include "commands/withdrawal/withdrawal.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/additions.h"

#include <assert.h>

enum { BATCH = 50 };
static_assert(BATCH * EVD_LIMIT_SUMMARY_FORMS * 3 <= EVD_LIMIT_READ_KEYS, "a batch's sources fit one get");

/* A study with work of the member. The arrays are parallel to the profiles or the tasks of its summary. */
struct item {
    struct evd_study_update *update;
    struct evd_study_withdrawal change;
    const struct evd_profile *profiles[EVD_LIMIT_SUMMARY_FORMS]; /* NULL: the member has no part in it */
    const struct evd_decision *votes[EVD_LIMIT_SUMMARY_FORMS];
    struct evd_decision *withdrawals[EVD_LIMIT_SUMMARY_FORMS];
    const struct evd_gold_snapshot *gold[EVD_LIMIT_SUMMARY_FORMS];
    struct evd_gold_publication **retractions; /* parallel to change.retracted */
    bool is_screened;
    struct evd_uuids requested;                  /* the forms whose review was requested of the member */
    struct evd_uuids owned;                      /* the forms whose comparison the member holds */
    struct evd_uuids inherited;                  /* the forms whose review is requested of the successor */
    int64_t after_seqs[EVD_LIMIT_SUMMARY_FORMS]; /* parallel to `inherited` */
};

struct batch {
    struct item *items[BATCH];
    size_t count;
    struct evd_outcome outcome;
};

static void want_sources(struct evd_call *call, const struct evd_study *study, struct item *item) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (item->change.keeps_finished) return;
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        const struct evd_vote *vote = evd_screening_rated(entry, item->change.member);
        if (!evd_withdrawal_affects(entry, item->change.member)) continue;
        item->is_screened = true;
        EVD_WANT(call, PROFILE, entry->profile, &item->profiles[i]);
        if (vote != NULL) EVD_WANT(call, DECISION, vote->decision, &item->votes[i]);
    }
    for (size_t i = 0; i < summary->tasks.count; i++)
        EVD_WANT(call, GOLD_SNAPSHOT, summary->tasks.items[i].gold, &item->gold[i]);
}

static bool has_decisions(const struct item *item) {
    return item->is_screened || item->change.retracted.count > 0 || item->requested.count > 0 ||
           item->owned.count > 0 || item->inherited.count > 0;
}

/* Lists what to retract, cancel and release, and returns whether the member has any work on the study. */
static bool find_work(const struct evd_study *study, struct item *item, struct evd_arena *arena) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->tasks.count; i++) {
        const struct evd_gold_task *task = &summary->tasks.items[i];
        if (evd_withdrawal_retracts(item->gold[i], item->change.member))
            EVD_LIST_PUT(arena, item->change.retracted, NULL, &task->form);
        if (task->review != NULL && evd_uuid_equal(task->review->reviewer, item->change.member))
            EVD_LIST_PUT(arena, item->requested, NULL, &task->form);
        if (!item->change.keeps_roles && evd_task_is_owned_by(task, item->change.member))
            EVD_LIST_PUT(arena, item->owned, NULL, &task->form);
    }
    for (size_t i = 0; i < summary->profiles.count; i++)
        if (evd_withdrawal_affects(&summary->profiles.items[i], item->change.member)) return true;
    for (size_t i = 0; i < summary->forms.count; i++)
        if (evd_withdrawal_has_session(study, summary->forms.items[i].form, item->change.member)) return true;
    return has_decisions(item);
}

static struct evd_decision *withdrawal_of(struct evd_call *call, const struct item *item, size_t at,
                                          struct evd_text reason) {
    const struct evd_decision *vote = item->votes[at];
    evd_uuid study = item->update->study->base.id;
    const struct evd_decision withdrawal = {.base.id = evd_made_id("decision", study, call->command_id, at),
                                            .study = study,
                                            .profile = vote->profile,
                                            .profile_seq = vote->profile_seq,
                                            .route_stage = vote->route_stage,
                                            .author = vote->author,
                                            .actor = call->caller,
                                            .verdict = vote->verdict,
                                            .notes = reason,
                                            .previous = vote->base.id,
                                            .command_id = call->command_id,
                                            .decided_at = call->now_ms,
                                            .preview_seq = item->profiles[at]->preview_seq,
                                            .unblinded = vote->unblinded,
                                            .exposure = vote->exposure,
                                            .withdrawn = true,
                                            .drawn_at = vote->drawn_at};
    return evd_arena_copy(evd_call_arena(call), &withdrawal, sizeof withdrawal);
}

static struct evd_outcome apply_screening(struct evd_call *call, struct item *item, struct evd_text reason) {
    const struct evd_canonical_summary *summary = evd_summary_of(item->update->before);
    evd_uuid member = item->change.member;
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        bool has_vote = evd_screening_rated(entry, member) != NULL;
        if (!evd_withdrawal_affects(entry, member)) continue;
        if (item->profiles[i] == NULL || (has_vote && item->votes[i] == NULL))
            return evd_outcome_of(EVD_STORE_IS_CORRUPT);
        if (evd_screening_vote(entry, member) != NULL && entry->withdrawals.count >= EVD_LIMIT_SUMMARY_MEMBERS)
            return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_SUMMARY_MEMBERS, "withdrawn votes on a study");
        if (has_vote) item->withdrawals[i] = withdrawal_of(call, item, i, reason);
        evd_withdrawal_apply(item->update->study, item->profiles[i], member, item->withdrawals[i],
                             evd_call_arena(call));
    }
    return evd_ok();
}

/* Excusing a member changes a form's policy, which outdates the summaries of other people's studies too. */
static bool is_outdated(const struct evd_study *study, const struct evd_workflow *workflow) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->forms.count; i++)
        for (size_t at = 0; at < workflow->count; at++) {
            const struct evd_form *form = workflow->stages[at].form;
            if (form != NULL && evd_uuid_equal(form->base.id, summary->forms.items[i].form) &&
                !evd_summary_is_current(&summary->forms.items[i], form))
                return true;
        }
    return false;
}

static void read_batch(struct evd_call *call, struct evd_phase_step *step, bool takes_outdated) {
    const struct evd_work_withdrawal *state = step->state;
    const struct evd_workflow *workflow = evd_workflow_read(call);
    const struct evd_study *studies[BATCH] = {0};
    struct batch *batch = EVD_PHASE_READS(call, step, batch);
    evd_sweep_read(call, step, (struct evd_scan){.all_of = EVD_IN_STUDY, .limit = BATCH});
    assert(step->count <= BATCH);
    struct item *items = EVD_NEW_ARRAY(evd_call_arena(call), struct item, step->count);
    for (size_t i = 0; i < step->count; i++) {
        items[i].change = (struct evd_study_withdrawal){.member = state->member,
                                                        .keeps_finished = state->keeps_finished,
                                                        .keeps_roles = state->keeps_roles,
                                                        .workflow = workflow};
        want_sources(call, step->records[i], &items[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < step->count; i++) {
        if (!find_work(step->records[i], &items[i], evd_call_arena(call)) &&
            !(takes_outdated && is_outdated(step->records[i], workflow)))
            continue;
        studies[batch->count] = step->records[i];
        batch->items[batch->count++] = &items[i];
    }
    struct evd_study_update *updates = evd_study_updates_read(call, workflow, studies, batch->count);
    for (size_t i = 0; i < batch->count && batch->outcome.code == EVD_OK; i++) {
        struct item *item = batch->items[i];
        item->update = &updates[i];
        item->change.before = EVD_CHANGE(call, study, updates[i].study);
        item->change.after = updates[i].study;
        if (!state->keeps_finished) batch->outcome = apply_screening(call, item, state->reason);
    }
}

void evd_withdrawal_studies_read(struct evd_call *call, struct evd_phase_step *step) {
    read_batch(call, step, false);
}

struct evd_outcome evd_withdrawal_studies_refuse(struct evd_call *call, struct evd_phase_step *step) {
    const struct batch *batch = step->reads;
    (void)call;
    return batch == NULL ? evd_ok() : batch->outcome;
}

bool evd_withdrawal_studies_count(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_work_withdrawal *state = step->state;
    const struct batch *batch = step->reads;
    struct evd_withdrawal_counts *counts = step->operation->result->withdrawal;
    for (size_t i = 0; i < batch->count; i++)
        evd_withdrawal_count(&batch->items[i]->change, counts, evd_call_arena(call));
    for (size_t i = 0; i < step->count && !state->keeps_finished; i++)
        counts->external += evd_withdrawal_has_external_work(step->records[i], state->member);
    return evd_sweep_advance(call, step, 0, 0);
}

/* Valid until the next call, which copies the study's tasks. */
static struct evd_task_reads task_of(struct evd_call *call, const struct item *item, size_t at) {
    struct evd_study *study = item->update->study;
    return (struct evd_task_reads){.update = item->update,
                                   .study = study,
                                   .task =
                                       evd_task_change(study, item->change.retracted.items[at], evd_call_arena(call))};
}

static struct evd_outcome read_retractions(struct evd_call *call, struct item *item, struct evd_text reason) {
    const struct evd_gold_snapshot retraction = {.published_by = call->caller, .retraction = reason};
    size_t count = item->change.retracted.count;
    item->retractions = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_gold_publication *, count);
    for (size_t i = 0; i < count; i++) {
        struct evd_task_reads read = task_of(call, item, i);
        EVD_WANT(call, FORM, read.task->form, &read.form);
        evd_reader_fetch(call);
        if (read.form == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
        item->retractions[i] =
            evd_gold_read(call, &read, NULL, (struct evd_gold_answers){0}, retraction, (struct evd_uuids){0});
    }
    return evd_ok();
}

/* The form version at which the member stopped. */
static int64_t read_after_seq(struct evd_call *call, const struct evd_study *study, evd_uuid form, evd_uuid member) {
    const struct evd_requested_review *review = evd_task_find(study, form)->review;
    const struct evd_form_session *session;
    if (review != NULL && review->after_seq > 0) return review->after_seq;
    EVD_WANT(call, FORM_SESSION, evd_study_session_id(study, form, member), &session);
    evd_reader_fetch(call);
    return session == NULL ? 0 : evd_session_sought_seq(session);
}

static void read_inherited(struct evd_call *call, struct item *item, evd_uuid successor) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study *study = item->update->study;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; !evd_uuid_is_nil(successor) && i < summary->forms.count; i++) {
        const evd_uuid form = summary->forms.items[i].form;
        if (!evd_withdrawal_needs_successor(item->change.workflow, study, form, item->change.member, successor, arena))
            continue;
        item->after_seqs[item->inherited.count] = read_after_seq(call, study, form, item->change.member);
        EVD_LIST_PUT(arena, item->inherited, NULL, &form);
    }
}

void evd_withdrawal_decisions_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_work_withdrawal *state = step->state;
    if (step->operation->dry_run) return;
    read_batch(call, step, state->keeps_finished);
    struct batch *batch = step->reads;
    for (size_t i = 0; i < batch->count && batch->outcome.code == EVD_OK; i++) {
        read_inherited(call, batch->items[i], state->successor);
        batch->outcome = evd_withdrawal_check(call, step, &batch->items[i]->change);
        if (batch->outcome.code == EVD_OK) batch->outcome = read_retractions(call, batch->items[i], state->reason);
    }
}

/* She gets one notice for each form, however many studies it has. */
static void ask_successor(struct evd_call *call, const struct evd_phase_step *step, const struct item *item,
                          size_t at) {
    struct evd_work_withdrawal *state = step->state;
    const evd_uuid form = item->inherited.items[at];
    const struct evd_requested_review review = {
        .reviewer = state->successor,
        .requested_by = step->operation->requested_by,
        .after_seq = item->after_seqs[at],
        .message =
            item->after_seqs[at] > 0
                ? EVD_TEXT("A reviewer left before answering what was added to the form. Answer that for this study.")
                : EVD_TEXT("A reviewer left before answering what was added to the form. Fill it in for this study.")};
    evd_task_change(item->update->study, form, evd_call_arena(call))->review =
        EVD_CHANGE(call, requested_review, &review);
    if (evd_uuids_contain(state->notified_forms, form) || state->notified_forms.count == EVD_LIMIT_SUMMARY_FORMS)
        return;
    EVD_LIST_PUT(evd_call_arena(call), state->notified_forms, NULL, &form);
    evd_notify(call, EVD_TASK_NOTICE(REVIEW_REQUESTED, evd_uuid_nil(), form), state->successor);
}

static void write_study(struct evd_call *call, const struct evd_phase_step *step, const struct item *item) {
    for (size_t i = 0; i < EVD_LIMIT_SUMMARY_FORMS; i++)
        if (item->withdrawals[i] != NULL) EVD_INSERT_RECORD(call, decision, item->withdrawals[i]);
    for (size_t i = 0; i < item->change.retracted.count; i++) {
        const struct evd_task_reads read = task_of(call, item, i);
        evd_gold_write(call, &read, item->retractions[i]);
    }
    for (size_t i = 0; i < item->requested.count; i++)
        evd_task_change(item->update->study, item->requested.items[i], evd_call_arena(call))->review = NULL;
    for (size_t i = 0; i < item->inherited.count; i++)
        ask_successor(call, step, item, i);
    for (size_t i = 0; i < item->owned.count; i++)
        evd_task_release_owner(evd_task_change(item->update->study, item->owned.items[i], evd_call_arena(call)),
                               item->change.member);
    evd_study_update_write(call, item->update);
}

bool evd_withdrawal_decisions_write(struct evd_call *call, struct evd_phase_step *step) {
    const struct batch *batch = step->reads;
    size_t changed = 0, deferred = 0;
    if (step->operation->dry_run) return true;
    for (size_t i = 0; i < batch->count; i++) {
        const struct item *item = batch->items[i];
        if (!has_decisions(item) && !(item->change.keeps_finished && item->update->stale)) continue;
        if (item->update->before->bulk_lock != NULL || evd_sweep_note_future(call, step, item->update->before)) {
            deferred++;
            continue;
        }
        write_study(call, step, item);
        changed++;
    }
    return evd_withdrawal_advance(call, step, changed, deferred);
}
