/* A stage's progress: the folded totals plus what is still pending. */
#include "commands/support.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/visible_totals.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/study_update.h"

struct progress {
    const struct evd_stage_rules *rules;
    const struct evd_visible_totals *totals;
    bool complete;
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
    /* The runtime checks the membership only after the read hook. */
    if (state->rules == NULL || call->membership == NULL) return;
    const struct evd_stage_totals *totals = evd_statistics_read(call, state->rules, &state->complete);
    const struct evd_totals_viewer viewer = {.member = call->membership,
                                             .hides_sessions = hides_sessions(call, state->rules)};
    state->totals = evd_totals_visible_to(&viewer, totals, state->rules, evd_call_arena(call));
}

static void show_screening(struct evd_call *call, const struct progress *state, struct evd_stage_progress *view) {
    const struct evd_visible_totals *totals = state->totals;
    const struct evd_own_screening own = {
        .screened = totals->own.screened, .left = totals->own.votes, .is_batched = evd_stage_is_batched(state->rules)};
    const struct evd_blinded_progress blinded = {.untouched = totals->unvoted,
                                                 .started = totals->studies - totals->unvoted};
    if (evd_authority_has(call->membership, EVD_CAN_EXTRACT))
        view->own_screening = EVD_CHANGE(call, own_screening, &own);
    if (totals->screening == NULL)
        view->blinded = EVD_CHANGE(call, blinded_progress, &blinded);
    else
        view->screening = EVD_CHANGE(call, screening_progress, totals->screening);
}

static struct evd_reviewer_progress show_reviewer(const struct evd_call *call, const struct evd_visible_reviewer *row) {
    const int64_t screened = row->included + row->excluded + row->hidden_votes;
    return (struct evd_reviewer_progress){.reviewer = row->reviewer,
                                          .included = row->included,
                                          .excluded = row->excluded,
                                          .incomplete = row->incomplete,
                                          .completed = row->completed,
                                          .needs_updating = row->needs_updating,
                                          .taken_over = row->taken_over,
                                          .to_take_over = row->to_take_over,
                                          .screened = evd_blinding_is_strict(call->membership) ? screened : 0,
                                          .hidden_votes = row->hidden_votes};
}

static void progress_derive(struct evd_call *call) {
    const struct progress *state = call->state;
    const struct evd_visible_totals *totals = state->totals;
    const struct evd_step_totals *first_step = state->rules->profile != NULL ? totals->votes : totals->forms;
    struct evd_stage_progress view = {
        .unopened = first_step == NULL || first_step->unopened < 0 ? 0 : first_step->unopened,
        .complete = state->complete,
        .fold_off = state->rules->stage->fold_off,
        .studies = totals->studies,
        .set_aside = totals->set_aside,
        .reviewers.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_reviewer_progress, totals->reviewers.count)};
    if (!evd_uuid_is_nil(state->rules->settings->profile)) show_screening(call, state, &view);
    if (!evd_uuid_is_nil(state->rules->settings->form) && totals->extraction != NULL)
        view.extraction = EVD_CHANGE(call, extraction_progress, totals->extraction);
    for (size_t i = 0; i < totals->reviewers.count; i++)
        view.reviewers.items[view.reviewers.count++] = show_reviewer(call, &totals->reviewers.items[i]);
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
