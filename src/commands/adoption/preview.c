/* Refuses the rows of a load that the cutover would refuse, and warns of what it would conclude from the others. */
#include "commands/adoption/adoption.h"
#include "commands/bulk/row_checks.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/external_additions.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"

enum { CHECKED_ROWS = 25 }; /* in a batch; each takes a few store calls */

static bool has_answers(const struct evd_study_patch *patch) {
    for (size_t i = 0; i < patch->external.count; i++)
        if (!evd_uuid_is_nil(patch->external.items[i].reviewer)) return true;
    return false;
}

static bool meets_work(const struct evd_bulk_row *row, const struct evd_study *study) {
    return (row->patch->decisions.count > 0 && evd_summary_of(study)->profiles.count > 0) ||
           (row->patch->external.count > 0 && evd_summary_of(study)->forms.count > 0);
}

/* The definition is compiled here, because no scope may begin while the reader lends one. */
static struct evd_adoption read_adoption(struct evd_call *call, const struct evd_phase_step *step,
                                         const struct evd_study_patch *patch) {
    const evd_uuid stage = patch->decisions.count > 0 ? patch->decisions.items->stage : patch->external.items->stage;
    const struct evd_stage_rules *rules = evd_workflow_stage(evd_workflow_read(call), stage);
    struct evd_adoption_state *state = EVD_NEW(evd_call_arena(call), struct evd_adoption_state);
    struct evd_adoption adoption = {.call = call, .state = state};
    const struct evd_form_version *version;
    if (rules == NULL) return adoption;
    *state = evd_adoption_state_of(rules);
    adoption.form = rules->form;
    if (state->form_seq == 0) return adoption;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, state->form, state->form_seq), &version);
    evd_reader_fetch(call);
    if (version != NULL) adoption.definition = evd_definition_compile(version, evd_call_arena(call));
    evd_adoption_blinding_read(&adoption, step->requester);
    return adoption;
}

static bool adds_for(const struct evd_study_patch *patch, evd_uuid reviewer) {
    for (size_t i = 0; i < patch->external.count; i++)
        if (!patch->external.items[i].removes && evd_uuid_equal(patch->external.items[i].reviewer, reviewer))
            return true;
    return false;
}

/* The row's study with what the file has added to it before this row. */
static const struct evd_study *study_so_far(struct evd_call *call, const struct evd_bulk_batch *batch, size_t at) {
    const evd_uuid id = batch->rows[at].study;
    const struct evd_bulk_change *planned =
        evd_bulk_related(batch, EVD_IN_BULK_CHANGE, evd_bulk_change_id(call->ids.operation, id));
    const struct evd_study *study = batch->studies[at];
    if (planned != NULL && planned->after != NULL)
        study = evd_study_patched(study, planned->after, evd_call_arena(call));
    for (size_t i = 0; i < at; i++)
        if (batch->rows[i].problem == NULL && evd_uuid_equal(batch->rows[i].study, id))
            study = evd_study_patched(study, batch->rows[i].patch, evd_call_arena(call));
    return study;
}

/* Does `later` add to the work of all the reviewers of `row`? Then its caution stands for both. */
static bool continues(const struct evd_bulk_row *later, const struct evd_bulk_row *row) {
    if (later->problem != NULL || !evd_uuid_equal(later->study, row->study)) return false;
    for (size_t i = 0; i < row->patch->external.count; i++) {
        const evd_uuid reviewer = row->patch->external.items[i].reviewer;
        if (!evd_uuid_is_nil(reviewer) && !adds_for(later->patch, reviewer)) return false;
    }
    return true;
}

static bool is_continued(const struct evd_bulk_row *rows, size_t count, size_t at) {
    for (size_t later = at + 1; later < count; later++)
        if (continues(&rows[later], &rows[at])) return true;
    return false;
}

/* Would one reviewer's values complete a form with a gap? Conflicting ones complete none. */
static bool leaves_gap(const struct evd_definition *form, const struct evd_external_value *values, size_t count,
                       struct evd_arena *arena) {
    const struct evd_answer_set answers = {EVD_NEW_ARRAY(arena, struct evd_answer, count), count};
    for (size_t i = 0; i < count; i++) {
        if (i > 0 && evd_uuid_equal(values[i - 1].context, values[i].context)) return false;
        answers.items[i] = evd_external_answer(&values[i], arena);
    }
    return evd_answers_complete_with_gap(form, answers, arena);
}

/* A reviewer's first answers for a study are a whole extraction, however few columns their file has. */
static void check_first_answers(const struct evd_adoption *adoption, struct evd_bulk_batch *batch, size_t at) {
    struct evd_call *call = adoption->call;
    const struct evd_study_patch *patch = batch->rows[at].patch;
    const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    const struct evd_study *loaded = evd_study_patched(study_so_far(call, batch, at), patch, evd_call_arena(call));
    const struct evd_external_value *values = loaded->external_values.items;
    for (size_t start = 0, end = 0; start < loaded->external_values.count; start = end) {
        const evd_uuid stage = values[start].stage, reviewer = values[start].reviewer;
        while (end < loaded->external_values.count && evd_uuid_equal(values[end].stage, stage) &&
               evd_uuid_equal(values[end].reviewer, reviewer))
            end++;
        if (evd_uuid_equal(stage, adoption->state->stage) && !evd_uuid_is_nil(reviewer) && adds_for(patch, reviewer) &&
            evd_task_reviewer(loaded, adoption->state->form, reviewer)->version_seq == 0 &&
            leaves_gap(adoption->definition, &values[start], end - start, evd_call_arena(call)))
            batch->cautions[at] =
                "Rows that complete a reviewer's form but leave a question unanswered. It counts as not reported, "
                "unless a later row or file answers it before you finish";
    }
    evd_reader_scope_end(call, &scope);
}

/* Returns the row's caution, or NULL. `message` stays empty unless the row is refused. */
static const char *check_answers(const struct evd_adoption *adoption, const struct evd_study_patch *patch,
                                 const struct evd_study *study, char message[EVD_PROBLEM_BYTES + 1]) {
    const struct evd_study *loaded = evd_study_patched(study, patch, evd_call_arena(adoption->call));
    const struct evd_adopted_study *adopted = evd_adopted_studies_read(adoption, &loaded, 1);
    const char *caution = NULL;
    evd_adopted_late_outcomes_read(adoption, adopted);
    for (const struct evd_adopted_session *session = adopted->sessions; session != NULL; session = session->next) {
        if (!adds_for(patch, session->values->reviewer)) continue;
        const struct evd_adoption_fit fit = evd_adopted_session_fit(adoption, loaded, session);
        if (fit.caution != NULL) caution = fit.caution;
        if (fit.refusal.size_bytes > 0 && fit.caution == NULL)
            (void)snprintf(message, EVD_PROBLEM_BYTES + 1, EVD_TEXT_FMT, EVD_TEXT_ARG(fit.refusal));
    }
    return caution;
}

static bool meets_hidden_work(const struct evd_adoption *adoption, const struct evd_study_patch *patch,
                              const struct evd_study *study) {
    evd_uuid checked = evd_uuid_nil();
    for (size_t i = 0; adoption->blinding != NULL && i < patch->external.count; i++) {
        const struct evd_external_value *value = &patch->external.items[i];
        if (value->removes || evd_uuid_is_nil(value->reviewer) || evd_uuid_equal(value->reviewer, checked)) continue;
        checked = value->reviewer;
        if (evd_adoption_hides_work(adoption, study, checked)) return true;
    }
    return false;
}

static void check_row(const struct evd_adoption *adoption, struct evd_bulk_batch *batch, size_t at) {
    struct evd_arena *arena = evd_call_arena(adoption->call);
    struct evd_bulk_row *row = &batch->rows[at];
    char message[EVD_PROBLEM_BYTES + 1] = "";
    if (adoption->definition != NULL && evd_summary_find(batch->studies[at]->summary, adoption->state->form) != NULL) {
        const struct evd_reader_scope scope = evd_reader_scope_inherit(adoption->call);
        batch->cautions[at] = check_answers(adoption, row->patch, study_so_far(adoption->call, batch, at), message);
        evd_reader_scope_end(adoption->call, &scope);
    }
    for (size_t i = 0; i < row->patch->decisions.count; i++) {
        const struct evd_external_decision *decision = &row->patch->decisions.items[i];
        if (decision->verdict.value != 0 && evd_adoption_finds_vote(adoption, batch->studies[at], decision->reviewer))
            (void)snprintf(message, sizeof message, "%s",
                           "This reviewer has already decided on this study here. Leave the row out.");
    }
    if (message[0] == '\0') return;
    row->problem = evd_bulk_problem_new(arena, EVD_ERROR_EXISTING_WORK, NULL);
    row->problem->message = evd_text_copy(arena, evd_text_from(message));
}

void evd_row_check_load(struct evd_call *call, const struct evd_phase_step *step, struct evd_bulk_batch *batch) {
    struct evd_adoption adoption = {0};
    const size_t read = batch->count;
    for (size_t i = 0, checked = 0; i < batch->count; i++) {
        const struct evd_bulk_row *row = &batch->rows[i];
        if (row->problem != NULL || !evd_study_is_there(batch->studies[i])) continue;
        const bool has_work = meets_work(row, batch->studies[i]);
        if (adoption.state == NULL && (has_work || has_answers(row->patch)))
            adoption = read_adoption(call, step, row->patch);
        const bool is_hidden = meets_hidden_work(&adoption, row->patch, batch->studies[i]);
        if (!has_work && !is_hidden) continue;
        if (is_hidden)
            batch->rows[i].problem = evd_bulk_problem_new(evd_call_arena(call), EVD_ERROR_HIDDEN_WORK, NULL);
        else
            check_row(&adoption, batch, i);
        checked += is_hidden || evd_summary_find(batch->studies[i]->summary, adoption.state->form) != NULL;
        if (checked == CHECKED_ROWS) batch->count = i + 1;
    }
    for (size_t i = 0; adoption.state != NULL && i < batch->count; i++) {
        if (batch->rows[i].problem != NULL || !evd_study_is_there(batch->studies[i])) continue;
        if (is_continued(batch->rows, read, i))
            batch->cautions[i] = NULL;
        else if (batch->cautions[i] == NULL && adoption.definition != NULL)
            check_first_answers(&adoption, batch, i);
    }
}
