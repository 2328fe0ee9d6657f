/* A task's candidates, side by side. */
#include "commands/gold/gold.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/present_names.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/shared_answers.h"

evd_uuid evd_refused_resolution_id(const struct evd_call *call, bool of_autosave) {
    return evd_made_id("refusedResolution", evd_task_id(call->ids.study, call->ids.form), call->caller, of_autosave);
}

struct comparing {
    const struct evd_study *study;
    const struct evd_form *form;
    const struct evd_reconciliation_draft *draft, *refused_autosave, *refused_save;
    const struct evd_reconciliation_version *saved;
    struct evd_uuids current;
    struct evd_based_resolution based;          /* the caller's choices for the candidates that are shown */
    struct evd_shared_corrections *corrections; /* by candidate */
    const struct evd_person **authors; /* by candidate. NULL for a third person, who judges without knowing them */
    evd_uuid *ranks;                   /* by candidate: what `stableOrder` sorts by */
    struct evd_comparison comparison;
    const struct evd_renames *renames;
    struct evd_checkables items; /* none unless the form asks for checks */
    struct evd_outcome outcome;
};

/*
 * Labels follow the answers, so a correction can swap them. A session's first version stays. Its id comes from its
 * author's command, so unlike the session's id, a third person cannot compute it from the list of members.
 */
static evd_uuid read_rank(struct evd_call *call, const struct evd_form_session *session) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = session->base.id};
    const struct evd_scan scan = {.index = EVD_INDEX_versions_of_session, .equal = &id, .equal_count = 1, .limit = 1};
    const struct evd_form_session_version **first = NULL;
    size_t count = 0;
    if (session->version_seq > 1) {
        evd_reader_scan(call, &scan, &first, &count);
        evd_reader_fetch(call);
    }
    return evd_made_id("candidateRank", session->form, count > 0 ? first[0]->base.id : session->current_version, 0);
}

static void read_sessions(struct evd_call *call, struct comparing *state) {
    struct evd_shared_reader reader = {.form = call->ids.form, .stamp = UINT64_MAX};
    size_t count = state->comparison.candidate_count;
    state->corrections = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_shared_corrections, count);
    state->ranks = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_form_session *session;
        evd_uuid author = state->comparison.candidates[i].author;
        EVD_WANT(call, FORM_SESSION, evd_study_session_id(state->study, call->ids.form, author), &session);
        evd_reader_fetch(call);
        if (session == NULL) continue;
        state->ranks[i] = read_rank(call, session);
        state->corrections[i] = evd_shared_corrections_read(call, &reader, state->study, session);
    }
}

static void want_authors(struct evd_call *call, struct comparing *state) {
    const struct evd_comparison *comparison = &state->comparison;
    /* There is nobody to favour. If a second extraction were due, the name would tell the two apart later. */
    const bool is_check =
        state->form->checking && state->form->capacity->target == 1 && comparison->candidate_count == 1;
    if (!is_check && evd_comparison_candidate(comparison, call->caller) == NULL) return;
    state->authors = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_person *, comparison->candidate_count);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        evd_reader_want_person(call, comparison->candidates[i].author, &state->authors[i]);
}

static bool hides_earlier_answers(const struct evd_call *call, const struct evd_study *study) {
    return evd_form_blinds(call->membership, study, call->ids.form) &&
           !evd_answers_are_visible(call->membership, study, call->ids.form, EVD_EARLIER_ANSWERS);
}

static bool hides_candidate(struct evd_call *call, const struct comparing *state) {
    for (size_t i = 0; i < state->comparison.candidate_count; i++) {
        const struct evd_candidate *candidate = &state->comparison.candidates[i];
        if (!evd_uuid_equal(candidate->author, call->caller) &&
            !evd_answers_are_visible_on(call, state->study, call->ids.form, candidate->form_version_seq))
            return true;
    }
    return false;
}

/* Did the caller's draft, or else the last Save, start from the candidates that are shown? */
static bool has_seen_inputs(const struct comparing *state, const struct evd_gold_task *task) {
    const struct evd_uuids shown = state->based.basis.inputs;
    if (evd_task_draft_is_current(task, state->draft))
        return state->draft->basis == NULL || evd_uuids_match(shown, state->draft->basis->inputs);
    return state->saved != NULL && evd_uuids_match(shown, state->saved->inputs);
}

static void comparison_read(struct evd_call *call) {
    struct comparing *state = EVD_CALL_STATE(call, comparing);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    EVD_WANT(call, FORM, call->ids.form, &state->form);
    EVD_WANT(call, RECONCILIATION_DRAFT, evd_reconciliation_draft_id(call->ids.study, call->ids.form, call->caller),
             &state->draft);
    EVD_WANT(call, RECONCILIATION_DRAFT, evd_refused_resolution_id(call, true), &state->refused_autosave);
    EVD_WANT(call, RECONCILIATION_DRAFT, evd_refused_resolution_id(call, false), &state->refused_save);
    evd_reader_fetch(call);
    state->outcome = evd_outcome_of(EVD_NOT_FOUND);
    if (!evd_study_is_there(state->study) || state->form == NULL) return;
    state->outcome = evd_refused(EVD_REASON_PERMISSION,
                                 EVD_TEXT("Reviewers cannot compare answers while the study still needs votes."));
    if (evd_blinding_is_strict(call->membership)) state->outcome = evd_blinded();
    if (!evd_view_sees_form_work(call, evd_blinding_read(call, state->study), state->study, call->ids.form) ||
        hides_earlier_answers(call, state->study))
        return;
    const struct evd_gold_task *task = evd_task_find(state->study, call->ids.form);
    EVD_WANT(call, RECONCILIATION_VERSION, task->saved, &state->saved);
    state->current = evd_task_inputs_read(call, state->study, call->ids.form);
    const bool is_editor = task->claim != NULL && evd_uuid_equal(task->claim->editor, call->caller);
    const struct evd_resolution_basis shown =
        is_editor ? evd_task_basis(task) : evd_basis_read(call, task, state->current);
    state->comparison = evd_task_comparison_read(call, state->study, state->form);
    evd_comparison_use_basis(&state->comparison, &shown);
    state->outcome = evd_candidates_read(call, shown.inputs, &state->comparison);
    if (state->outcome.code == EVD_OK && hides_candidate(call, state)) state->outcome = evd_blinded();
    if (state->outcome.code != EVD_OK) return;
    state->based = evd_resolution_read(
        call, (struct evd_resolution_source){.study = state->study, .form = state->form, .draft = state->draft}, shown);
    evd_resolution_refresh(&state->based, evd_call_arena(call));
    evd_compare_pruned(&state->comparison, &state->based.resolution, evd_call_arena(call));
    want_authors(call, state);
    read_sessions(call, state);
    state->renames = evd_renames_read(call, state->form);
    evd_earlier_sizes_offer(call, state->study, &state->comparison, &state->based.resolution);
    if (!has_seen_inputs(state, task))
        evd_earlier_gold_offer(call, state->study, &state->comparison, &state->based.resolution);
    if (state->form->checking)
        state->items = evd_checkables_read(call, task, &state->comparison, &state->based.resolution);
}

static struct evd_outcome comparison_refuse(struct evd_call *call) {
    return ((const struct comparing *)call->state)->outcome;
}

static struct evd_comparison_row empty_row(const struct evd_answer *answer, struct evd_arena *arena) {
    struct evd_comparison_row view = {.question = answer->question, .path.count = answer->path_count};
    if (view.path.count > 0)
        view.path.items = evd_arena_copy(arena, answer->path, view.path.count * sizeof *view.path.items);
    return view;
}

static struct evd_candidate_answer show_given(struct evd_text label, const struct evd_answer *answer,
                                              struct evd_arena *arena) {
    struct evd_candidate_answer view = {
        .candidate = label, .value = *answer->value, .quotes = EVD_QUOTES_INIT(answer->quotes)};
    EVD_REMARKS_SHOW(&view, answer, arena);
    return view;
}

static struct evd_comparison_row show_row(const struct evd_comparison *comparison, const struct evd_compared *row,
                                          struct evd_arena *arena) {
    struct evd_comparison_row view = empty_row(row->first, arena);
    view.agreed = row->agreed;
    view.follows_arm = row->follows_arm;
    if (row->agreed && row->value != row->first->value) view.agreed_value = *row->value;
    view.values.items = EVD_NEW_ARRAY(arena, struct evd_candidate_answer, comparison->candidate_count);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (row->answers[i] != NULL)
            view.values.items[view.values.count++] =
                show_given(comparison->candidates[i].label, row->answers[i], arena);
        else if (!evd_row_is_answered_by(comparison, row, i))
            EVD_LIST_PUT(arena, view.not_asked, NULL, &comparison->candidates[i].label);
    return view;
}

static struct evd_text label_of(const struct evd_comparison *comparison, evd_uuid author) {
    const struct evd_candidate *candidate = evd_comparison_candidate(comparison, author);
    if (candidate == NULL) return (struct evd_text){0};
    return candidate->label;
}

static void show_stale(const struct evd_comparison *comparison, const struct evd_choice *choice,
                       struct evd_comparison_view *view, struct evd_arena *arena) {
    const struct evd_compared *compared = evd_comparison_find(comparison, choice->context);
    if (compared == NULL && view->rows.count == EVD_LIMIT_COMPARED_ANSWERS) return;
    struct evd_comparison_row *row =
        &view->rows.items[compared == NULL ? view->rows.count++ : (size_t)(compared - comparison->rows)];
    if (compared == NULL) *row = empty_row(&choice->answer, arena);
    row->changed = true;
    row->is_choice_unanimous = evd_choice_is_unanimous(comparison, choice, arena);
    row->previous.count = choice->stale->previous.count;
    if (row->previous.count > 0)
        row->previous.items = EVD_NEW_ARRAY(arena, struct evd_previous_answer, row->previous.count);
    for (size_t i = 0; i < row->previous.count; i++) {
        const struct evd_authored_value *given = &choice->stale->previous.items[i];
        row->previous.items[i] =
            (struct evd_previous_answer){.candidate = label_of(comparison, given->author), .value = given->value};
    }
}

static void show_correction(const struct evd_comparison *comparison, const struct evd_candidate *candidate,
                            const struct evd_shared_correction *correction, struct evd_comparison_view *view) {
    const struct evd_compared *compared = evd_comparison_find_own(comparison, candidate->author, correction->pinned);
    /* References are skipped, because their values are instance ids of one reviewer's session. */
    if (compared == NULL || compared->question->kind.value == EVD_QUESTION_REFERENCE) return;
    const struct evd_comparison_row *row = &view->rows.items[compared - comparison->rows];
    for (size_t i = 0; i < row->values.count; i++)
        if (evd_text_equal(row->values.items[i].candidate, candidate->label))
            row->values.items[i].corrected_to = correction->latest->value;
}

static void show_rows(const struct comparing *state, struct evd_comparison_view *view, struct evd_arena *arena) {
    const struct evd_comparison *comparison = &state->comparison;
    if (comparison->candidate_count == 0) return;
    struct evd_choices choices = evd_choices_of(&state->based, arena);
    view->rows.items = EVD_NEW_ARRAY(arena, struct evd_comparison_row, comparison->row_count + choices.count);
    for (size_t i = 0; i < comparison->row_count; i++)
        view->rows.items[view->rows.count++] = show_row(comparison, &comparison->rows[i], arena);
    for (size_t i = 0; i < choices.count; i++)
        if (choices.items[i].stale != NULL) show_stale(comparison, &choices.items[i], view, arena);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        for (size_t at = 0; at < state->corrections[i].count; at++)
            show_correction(comparison, &comparison->candidates[i], &state->corrections[i].items[at], view);
}

static struct evd_texts stable_order(const struct comparing *state, struct evd_arena *arena) {
    const size_t count = state->comparison.candidate_count;
    struct evd_texts labels = {EVD_NEW_ARRAY(arena, struct evd_text, count), count};
    for (size_t i = 0; i < count; i++) {
        size_t position = 0;
        for (size_t other = 0; other < count; other++) {
            const int order = evd_uuid_compare(state->ranks[other], state->ranks[i]);
            position += order < 0 || (order == 0 && other < i);
        }
        labels.items[position] = state->comparison.candidates[i].label;
    }
    return labels;
}

static void show_names(const struct comparing *state, struct evd_comparison_view *view, struct evd_arena *arena) {
    for (size_t i = 0; state->authors != NULL && i < state->comparison.candidate_count; i++) {
        if (state->authors[i] == NULL || state->authors[i]->name.size_bytes == 0) continue;
        const struct evd_candidate_name named = {.candidate = state->comparison.candidates[i].label,
                                                 .name = state->authors[i]->name};
        EVD_LIST_PUT(arena, view->names, NULL, &named);
    }
}

/*
 * The resolution of a draft that a later Save has overtaken, for display only. If its choices may be stale, it gets an
 * input etag that matches no candidates, so that sending it again is noticed.
 */
static struct evd_resolution *show_overtaken(struct evd_call *call, const struct comparing *state) {
    const struct evd_resolution_basis *basis = state->draft->basis;
    if (state->draft->resolution == NULL) return NULL;
    struct evd_resolution *resolution = EVD_CHANGE(call, resolution, state->draft->resolution);
    if (basis == NULL || basis->stale.count > 0 || !evd_uuids_match(basis->inputs, state->based.basis.inputs))
        resolution->inputs = evd_input_etag((struct evd_uuids){0});
    return resolution;
}

static void show_resolutions(struct evd_call *call, struct evd_comparison_view *view) {
    struct evd_resolution **all[] = {&view->saved, &view->draft, &view->refused_save, &view->refused_autosave};
    for (size_t i = 0; i < EVD_COUNT_OF(all); i++) {
        if (*all[i] == NULL) continue;
        struct evd_resolution *shown = *all[i] = EVD_CHANGE(call, resolution, *all[i]);
        shown->answers.items = evd_changes_show(shown->answers.items, shown->answers.count, evd_call_arena(call));
    }
}

static void comparison_derive(struct evd_call *call) {
    struct comparing *state = call->state;
    const struct evd_comparison *comparison = &state->comparison;
    bool has_draft = evd_task_draft_is_current(evd_task_find(state->study, call->ids.form), state->draft);
    struct evd_comparison_view view = {.task = evd_task_show(call, state->study, call->ids.form),
                                       .inputs = evd_input_etag(state->based.basis.inputs),
                                       .inputs_changed = !evd_uuids_match(state->current, state->based.basis.inputs),
                                       .candidates = (int64_t)comparison->candidate_count,
                                       .own_candidate = label_of(comparison, call->caller)};
    if (comparison->definition != NULL) view.form_version = evd_definition_version(comparison->definition)->seq;
    if (has_draft && state->saved != NULL) view.saved = state->saved->resolution;
    if (!has_draft && (state->saved != NULL || state->based.resolution.answers.count > 0))
        view.saved = &state->based.resolution;
    if (state->draft != NULL) {
        view.draft = has_draft ? &state->based.resolution : show_overtaken(call, state);
        view.draft_base = state->draft->base_version;
        view.draft_etag = state->draft->base.version;
        view.checked = state->draft->checked;
    }
    if (state->refused_save != NULL) view.refused_save = state->refused_save->resolution;
    if (state->refused_autosave != NULL) view.refused_autosave = state->refused_autosave->resolution;
    show_resolutions(call, &view);
    show_rows(state, &view, evd_call_arena(call));
    show_names(state, &view, evd_call_arena(call));
    evd_checkables_show(state->items, &view, evd_call_arena(call));
    view.stable_order = stable_order(state, evd_call_arena(call));
    const struct evd_present_names names =
        evd_present_names_show_compared(state->renames, comparison, evd_call_arena(call));
    view.present_names.items = names.items;
    view.present_names.count = names.count;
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
