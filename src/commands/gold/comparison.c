/* A task's candidates, side by side. */
#include "commands/gold/views.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/review.h"

evd_uuid evd_input_etag(struct evd_uuids inputs) {
    evd_uuid etag = evd_uuid_derive("inputEtag", NULL, 0);
    for (size_t i = 0; i < inputs.count; i++)
        etag = evd_made_id("inputEtag", etag, inputs.items[i], 0);
    return etag;
}

evd_uuid evd_reconciliation_draft_id(const struct evd_call *call) {
    return evd_made_id("reconciliationDraft", evd_task_id(call->ids.study, call->ids.form), call->caller, 0);
}

evd_uuid evd_refused_resolution_id(const struct evd_call *call, bool of_autosave) {
    return evd_made_id("refusedResolution", evd_task_id(call->ids.study, call->ids.form), call->caller, of_autosave);
}

struct comparing {
    const struct evd_study *study;
    const struct evd_form *form;
    const struct evd_reconciliation_draft *draft, *refused_autosave, *refused_save;
    const struct evd_reconciliation_version *saved;
    struct evd_uuids current, shown;
    struct evd_comparison comparison;
    struct evd_outcome outcome;
};

static void comparison_read(struct evd_call *call) {
    struct comparing *state = EVD_CALL_STATE(call, comparing);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    EVD_WANT(call, FORM, call->ids.form, &state->form);
    EVD_WANT(call, RECONCILIATION_DRAFT, evd_reconciliation_draft_id(call), &state->draft);
    EVD_WANT(call, RECONCILIATION_DRAFT, evd_refused_resolution_id(call, true), &state->refused_autosave);
    EVD_WANT(call, RECONCILIATION_DRAFT, evd_refused_resolution_id(call, false), &state->refused_save);
    evd_reader_fetch(call);
    state->outcome = evd_outcome_of(EVD_NOT_FOUND);
    if (!evd_study_is_there(state->study) || state->form == NULL) return;
    state->outcome = evd_refused(EVD_REASON_PERMISSION,
                                 EVD_TEXT("Reviewers cannot compare answers while the study still needs votes."));
    if (!evd_view_sees_form_work(call, evd_blinding_read(call, state->study), state->study, call->ids.form)) return;
    const struct evd_gold_task *task = evd_task_find(state->study, call->ids.form);
    EVD_WANT(call, RECONCILIATION_VERSION, task->saved, &state->saved);
    state->current = evd_task_inputs_read(call, state->study, call->ids.form);
    state->shown =
        task->claim != NULL && evd_uuid_equal(task->claim->editor, call->caller) ? task->inputs : state->current;
    state->comparison = evd_comparison_read(call, state->form);
    state->outcome = evd_candidates_read(call, state->shown, &state->comparison);
}

static struct evd_outcome comparison_refuse(struct evd_call *call) {
    return ((const struct comparing *)call->state)->outcome;
}

static struct evd_comparison_row show_row(const struct evd_comparison *comparison, const struct evd_compared *row,
                                          struct evd_arena *arena) {
    struct evd_comparison_row view = {
        .question = row->first->question, .path.count = row->first->path_count, .agreed = row->agreed};
    if (view.path.count > 0)
        view.path.items = evd_arena_copy(arena, row->first->path, view.path.count * sizeof *view.path.items);
    view.values.items = EVD_NEW_ARRAY(arena, struct evd_candidate_answer, comparison->candidate_count);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (row->answers[i] != NULL)
            view.values.items[view.values.count++] =
                (struct evd_candidate_answer){.candidate = comparison->candidates[i].label,
                                              .value = *row->answers[i]->value,
                                              .notes = row->answers[i]->notes,
                                              .quotes = EVD_QUOTES_INIT(row->answers[i]->quotes)};
    return view;
}

static void comparison_derive(struct evd_call *call) {
    struct comparing *state = call->state;
    struct evd_comparison *comparison = &state->comparison;
    struct evd_comparison_view view = {.task = evd_task_show(call, state->study, call->ids.form),
                                       .inputs = evd_input_etag(state->shown),
                                       .inputs_changed = !evd_uuids_match(state->current, state->shown),
                                       .candidates = (int64_t)comparison->candidate_count,
                                       .saved = state->saved == NULL ? NULL : state->saved->resolution};
    if (comparison->definition != NULL) view.form_version = evd_definition_version(comparison->definition)->seq;
    if (state->draft != NULL) {
        view.draft = state->draft->resolution;
        view.draft_base = state->draft->base_version;
        view.draft_etag = state->draft->base.version;
    }
    if (state->refused_save != NULL) view.refused_save = state->refused_save->resolution;
    if (state->refused_autosave != NULL) view.refused_autosave = state->refused_autosave->resolution;
    struct evd_errors invalid_pairs; /* Save reports them; the view must stay readable */
    evd_errors_init(&invalid_pairs, evd_call_arena(call));
    evd_compare(comparison, view.draft != NULL ? view.draft : view.saved, &invalid_pairs);
    view.rows.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_comparison_row, comparison->row_count);
    for (size_t i = 0; i < comparison->row_count; i++)
        view.rows.items[view.rows.count++] = show_row(comparison, &comparison->rows[i], evd_call_arena(call));
    evd_call_receipt(call, &evd_type_comparison_view, &view);
}

const struct evd_command evd_command_get_comparison = {
    EVD_VIEW("GetComparison", EVD_TASK_PATH "/task", EVD_CAN_SEE_OTHERS),
    .answer = &evd_type_comparison_view,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_FORM_VERSION_NOT_RENDERABLE),
    .read = comparison_read,
    .refuse = comparison_refuse,
    .derive = comparison_derive,
};
