/* A stage's progress: the folded totals plus what is still pending. */
#include "commands/support.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/study_update.h"

struct progress {
    const struct evd_stage_rules *rules;
    struct evd_stage_totals *totals;
    bool complete, fold_off;
    bool hides_sessions; /* counts of them would reveal hidden votes in another stage */
};

static bool hides_sessions(struct evd_call *call, const struct evd_stage_rules *rules) {
    for (size_t i = 0; i < rules->workflow->count; i++) {
        const struct evd_stage_rules *other = &rules->workflow->stages[i];
        if (evd_totals_reveal_votes(rules, other, evd_call_arena(call)) && evd_stage_hides_votes(call, other))
            return true;
    }
    return false;
}

static void progress_read(struct evd_call *call) {
    struct progress *state = EVD_CALL_STATE(call, progress);
    const struct evd_stage_totals *stored;
    EVD_WANT(call, STAGE_TOTALS, call->ids.stage, &stored); /* fetched with the workflow */
    state->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    if (state->rules == NULL) return;
    state->totals = evd_statistics_read(call, state->rules, &state->complete);
    state->fold_off = state->rules->stage->fold_off;
    state->hides_sessions = hides_sessions(call, state->rules);
}

/*
 * A total that depends on verdicts reveals a colleague's vote when compared before and after one's own. That includes
 * `pending`, where a tie waits for a third vote, and the extraction totals, which count only included studies.
 */
static void blind(struct evd_stage_progress *view, struct evd_arena *arena) {
    view->blinded = EVD_NEW(arena, struct evd_blinded_progress);
    view->blinded->untouched = view->screening->untouched;
    view->blinded->started = view->studies - view->screening->untouched;
    view->screening = NULL;
    view->extraction = NULL;
}

static struct evd_own_screening *own_screening(struct evd_call *call, const struct progress *state) {
    const struct evd_own_totals totals = evd_totals_for(state->totals, state->rules, call->membership);
    const struct evd_own_screening own = {
        .screened = totals.screened, .left = totals.votes, .is_batched = evd_stage_is_batched(state->rules)};
    return evd_arena_copy(evd_call_arena(call), &own, sizeof own);
}

static struct evd_reviewer_progress row_of(const struct evd_reviewer_totals *totals) {
    return (struct evd_reviewer_progress){.reviewer = totals->reviewer,
                                          .included = totals->included,
                                          .excluded = totals->excluded,
                                          .incomplete = totals->incomplete,
                                          .completed = totals->completed,
                                          .needs_updating = totals->needs_updating};
}

/* In a stage with a form too, work on the form shows that its author included the study. */
static void hide_pending(struct evd_reviewer_progress *row, const struct evd_pending_totals *pending) {
    row->hidden_votes = pending->included + pending->excluded;
    row->included -= pending->included;
    row->excluded -= pending->excluded;
    row->incomplete -= pending->incomplete;
    row->completed -= pending->completed;
    row->needs_updating -= pending->needs_updating;
}

static void progress_derive(struct evd_call *call) {
    const struct progress *state = call->state;
    const struct evd_stage_totals *totals = state->totals;
    struct evd_stage_progress view = {
        .complete = state->complete,
        .fold_off = state->fold_off,
        .studies = totals->studies,
        .set_aside = totals->set_aside,
        .screening = evd_uuid_is_nil(state->rules->settings->profile) ? NULL : totals->screening,
        .extraction =
            evd_uuid_is_nil(state->rules->settings->form) || state->hides_sessions ? NULL : totals->extraction,
        .reviewers = {EVD_NEW_ARRAY(evd_call_arena(call), struct evd_reviewer_progress, totals->reviewers.count), 0}};
    if (view.screening != NULL && evd_authority_has(call->membership, EVD_CAN_EXTRACT))
        view.own_screening = own_screening(call, state);
    if (view.screening != NULL && !evd_view_sees_others(call)) blind(&view, evd_call_arena(call));
    /* Not reconcilers: these rows could reveal who wrote a candidate. */
    bool sees_others = evd_authority_has(call->membership, EVD_CAN_ADMINISTER);
    bool sees_pending = evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, state->rules->settings->profile);
    for (size_t i = 0; i < totals->reviewers.count; i++) {
        struct evd_reviewer_progress row = row_of(&totals->reviewers.items[i]);
        bool is_own = evd_uuid_equal(row.reviewer, call->caller);
        if (evd_blinding_is_strict(call->membership)) row.screened = row.included + row.excluded;
        if (!is_own && !sees_pending) hide_pending(&row, totals->reviewers.items[i].pending);
        if (!is_own && state->hides_sessions) row.incomplete = row.completed = row.needs_updating = 0;
        bool has_work =
            row.hidden_votes + row.included + row.excluded + row.incomplete + row.completed + row.needs_updating > 0;
        if (has_work && (sees_others || is_own)) view.reviewers.items[view.reviewers.count++] = row;
    }
    evd_call_receipt(call, &evd_type_stage_progress, &view);
}

const struct evd_command evd_command_get_progress = {
    EVD_VIEW("GetProgress", "/v1/projects/{project}/stages/{stage}/progress", EVD_CAN_READ),
    .consistency = "projection",
    .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES,
    .answer = &evd_type_stage_progress,
    .read = progress_read,
    .refuse = evd_view_refuse_missing,
    .derive = progress_derive,
};
