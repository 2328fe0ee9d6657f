/* A script, or an old outside result that is presented as one, as a kind of synthesis. */
#include "synthesis/reports/counts_themes_outside/kind.h"

#include "evidenced/records/digest.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/identity/script.h"
#include "evidenced/synthesis/domain/manuscript/results/outside.h"
#include "evidenced/synthesis/domain/scripts/result.h"
#include "evidenced/synthesis/formats/script/run_files.h"
#include "evidenced/synthesis/reports/scripts/run.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/scripts/inputs.h"
#include "synthesis/reports/scripts/old_outside.h"
#include "synthesis/reports/scripts/shown.h"

static bool is_of(const struct evd_synthesis_definition *definition) {
    return definition->script != NULL || definition->outside != NULL;
}

static const struct evd_script_definition *script_of(const struct evd_synthesis_definition *definition,
                                                     struct evd_arena *arena) {
    return definition->script != NULL ? definition->script : evd_outside_as_script(definition->outside, arena);
}

/* Edits. */

static void check(const struct evd_synthesis_definition *definition, struct evd_errors *errors) {
    if (definition->script != NULL && definition->outside != NULL)
        evd_synthesis_error(errors, "/definition/outside", "A script replaces the outside result. Leave this out.");
    else if (definition->script != NULL)
        evd_script_check(definition->script, errors);
    else
        evd_outside_check(definition->outside, errors);
}

/* An analysis or a form that was deleted since may stay, so that the text can still be edited. */
static void check_source(struct evd_call *call, const struct evd_script_input *input,
                         const struct evd_script_definition *before, const char *pointer, struct evd_errors *errors) {
    if (!evd_uuid_is_nil(input->form) && EVD_LIST_FIND(before->inputs, form, input->form) == NULL &&
        evd_synthesis_form_read(call, input->form) == NULL)
        evd_errors_note(errors, evd_text_print(errors->arena, "%s/formId", pointer), EVD_ERROR_UNKNOWN_FORM);
    if (evd_uuid_is_nil(input->analysis) || EVD_LIST_FIND(before->inputs, analysis, input->analysis) != NULL) return;
    const struct evd_analysis_plan *plan = evd_analysis_plan_read(call, INT64_MAX);
    if (plan == NULL || evd_analysis_find(plan, input->analysis) == NULL)
        evd_synthesis_error(errors, evd_text_print(errors->arena, "%s/analysisId", pointer).bytes,
                            "The review has no such analysis.");
}

static void check_references(struct evd_call *call, const struct evd_synthesis_definition *definition,
                             const struct evd_synthesis_definition *stored, struct evd_errors *errors) {
    static const struct evd_script_definition none;
    const struct evd_outside_definition *outside = definition->outside;
    const struct evd_script_definition *script = script_of(definition, errors->arena),
                                       *before = stored == NULL ? &none : script_of(stored, errors->arena);
    if (outside != NULL && !evd_uuid_is_nil(outside->figure) && evd_upload_read(call, outside->figure) == NULL)
        evd_synthesis_error(errors, "/definition/outside/figureId", "The project has no such figure. Upload it first.");
    if (outside != NULL && stored != NULL && stored->script != NULL)
        evd_synthesis_error(errors, "/definition/outside", "This is a script. Send its `script` instead.");
    for (size_t i = 0; i < script->inputs.count; i++)
        check_source(call, &script->inputs.items[i], before,
                     outside != NULL ? "/definition/outside/source"
                                     : evd_text_print(errors->arena, "/definition/script/inputs/%zu", i).bytes,
                     errors);
    if (script->run != NULL && !evd_runs_equal(script->run, before->run))
        evd_run_files_check(call, script->run, script, "/definition/script/run/files", errors);
}

/* The studies of forms. */

struct collected {
    struct evd_script_definition *definition; /* labelled */
    struct evd_results_input **results;       /* by input; NULL until it has a study */
    struct evd_outside_data answers;          /* of an old result */
};

static struct collected *collected_of(struct evd_synthesis_reading *reading) {
    if (reading->state != NULL) return reading->state;
    struct collected *collected = reading->state = EVD_NEW(reading->arena, struct collected);
    collected->definition = evd_script_labelled(script_of(reading->synthesis->definition, reading->arena),
                                                reading->synthesis->at, reading->report->glossary, reading->arena);
    collected->results = EVD_NEW_ARRAY(reading->arena, struct evd_results_input *, collected->definition->inputs.count);
    collected->answers = evd_outside_data_empty("results");
    return collected;
}

static bool reads(const struct evd_synthesis_definition *definition, evd_uuid form) {
    if (definition->outside != NULL) return evd_uuid_equal(definition->outside->source->form, form);
    return EVD_LIST_FIND(definition->script->inputs, form, form) != NULL;
}

/* The run's copy of an input, or NULL. */
static const struct evd_run_file *copy_of(const struct evd_script_definition *definition, struct evd_text name) {
    return evd_run_file_find(definition->run, EVD_RUN_COPY, name);
}

/* Elsewhere than on its own routes, an input only serves to be compared with the run's copy. */
static bool needs_input(const struct evd_synthesis_reading *reading, const struct evd_script_definition *definition,
                        size_t at) {
    return evd_reading_is_alone(reading) || copy_of(definition, definition->inputs.items[at].name) != NULL;
}

/* NULL unless the report needs that input from this form. */
static struct evd_results_input *results_of(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                                            size_t at) {
    struct collected *collected = collected_of(reading);
    const struct evd_script_input *input = &collected->definition->inputs.items[at];
    if (!evd_uuid_equal(input->form, form->id) || !needs_input(reading, collected->definition, at)) return NULL;
    if (collected->results[at] == NULL)
        collected->results[at] = evd_results_input_new(form, input->outcome, reading->arena);
    return collected->results[at];
}

struct study_summary {
    struct evd_uuids facts;               /* for an old result */
    const struct evd_input_rows **inputs; /* as `results_of` */
};

/* A new run, or an edited text, changes no summary. */
static evd_uuid digest(struct evd_synthesis_reading *reading, struct evd_arena *scratch) {
    const struct evd_script_definition *definition = collected_of(reading)->definition;
    evd_uuid inputs =
        evd_made_id("scriptInputs", evd_uuid_nil(), evd_uuid_nil(), reading->synthesis->definition->outside != NULL);
    for (size_t i = 0; i < definition->inputs.count; i++) {
        inputs = evd_digest_with(inputs, &evd_type_script_input, &definition->inputs.items[i], scratch);
        inputs = evd_made_id("neededInput", inputs, evd_uuid_nil(), needs_input(reading, definition, i));
    }
    return inputs;
}

static const void *summarise(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                             const struct evd_result_study *study, struct evd_arena *arena, struct evd_arena *scratch) {
    const size_t count = collected_of(reading)->definition->inputs.count;
    struct study_summary *summary = EVD_NEW(arena, struct study_summary);
    if (reading->synthesis->definition->outside != NULL) summary->facts = evd_outside_facts_of(study, arena, scratch);
    summary->inputs = EVD_NEW_ARRAY(arena, const struct evd_input_rows *, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_results_input *results = results_of(reading, form, i);
        if (results != NULL) summary->inputs[i] = evd_results_input_rows(results, study, arena, scratch);
    }
    return summary;
}

static void add_study(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                      const struct evd_labelled_study *study, const void *made, struct evd_arena *scratch) {
    struct collected *collected = collected_of(reading);
    const struct study_summary *summary = made;
    (void)study, (void)scratch;
    if (summary == NULL) return;
    if (reading->synthesis->definition->outside != NULL)
        evd_outside_data_add_study(&collected->answers, summary->facts);
    for (size_t i = 0; i < collected->definition->inputs.count; i++)
        if (summary->inputs[i] != NULL) evd_results_input_add(results_of(reading, form, i), summary->inputs[i]);
}

/* The result. These functions return false if a file of the run is missing or damaged. */

static bool read_file(const struct evd_synthesis_reading *reading, const struct evd_run_file *file,
                      struct evd_run_content *ret_content) {
    const struct evd_text *bytes = evd_upload_read(reading->call, file->id);
    if (bytes == NULL) return false;
    *ret_content =
        evd_run_file_read(evd_run_path_of(file->path).part, *bytes, reading->arena, evd_call_arena(reading->call));
    return ret_content->fault == NULL;
}

/* `input` is NULL for a copy whose input was removed from the definition. */
static bool add_input(struct evd_synthesis_reading *reading, struct evd_text name, const struct evd_script_input *input,
                      struct evd_synthesis_result *result) {
    const struct collected *collected = collected_of(reading);
    const struct evd_run_file *file = copy_of(collected->definition, name);
    const struct evd_reader_scope scope = evd_reader_scope_begin(reading->call);
    struct evd_arena *scratch = evd_call_arena(reading->call);
    struct evd_input_table today = {.problem = "An input that it read was removed."};
    struct evd_run_content copy = {0};
    if (input != NULL)
        today = evd_script_input_read(reading->call, reading->report, input,
                                      collected->results[input - collected->definition->inputs.items], reading->arena);
    const bool is_whole = file == NULL || read_file(reading, file, &copy);
    const struct evd_input_data data = {.name = name,
                                        .today = today.problem == NULL ? &today.table : NULL,
                                        .problem = today.problem,
                                        .copy = file != NULL && is_whole ? &copy.table : NULL};
    struct evd_input_state *state = evd_script_result_add_input(result, data, reading->arena, scratch);
    if (data.today != NULL && evd_reading_is_alone(reading))
        state->csv = evd_text_copy(reading->arena, evd_input_csv(data.today, scratch));
    evd_reader_scope_end(reading->call, &scope);
    return is_whole;
}

static bool add_inputs(struct evd_synthesis_reading *reading, struct evd_synthesis_result *result) {
    const struct evd_script_definition *definition = collected_of(reading)->definition;
    bool is_whole = true;
    for (size_t i = 0; is_whole && i < definition->inputs.count; i++)
        if (needs_input(reading, definition, i))
            is_whole = add_input(reading, definition->inputs.items[i].name, &definition->inputs.items[i], result);
    for (size_t i = 0; is_whole && definition->run != NULL && i < definition->run->files.count; i++) {
        const struct evd_run_path path = evd_run_path_of(definition->run->files.items[i].path);
        if (path.part == EVD_RUN_COPY && EVD_LIST_FIND(definition->inputs, name, path.name) == NULL)
            is_whole = add_input(reading, path.name, NULL, result);
    }
    return is_whole;
}

static bool add_values(const struct evd_synthesis_reading *reading, struct evd_synthesis_result *result) {
    const struct evd_run_file *file = evd_run_file_find(result->script->definition->run, EVD_RUN_VALUES, EVD_TEXT(""));
    if (file == NULL) return true;
    const struct evd_reader_scope scope = evd_reader_scope_begin(reading->call);
    struct evd_run_content content = {0};
    const bool is_whole = read_file(reading, file, &content);
    evd_reader_scope_end(reading->call, &scope);
    if (is_whole) evd_script_result_set_values(result, content.values);
    return is_whole;
}

/*
 * Rebuilds the list of the run's retracted studies, each once. Those from forms were noted as they were added, and a
 * study may be in several inputs.
 */
static void note_retracted(struct evd_synthesis_reading *reading, const struct evd_run_summary *run) {
    const struct evd_synthesis_study *noted = reading->retracted;
    const size_t noted_count = reading->retracted_count;
    reading->retracted = NULL;
    reading->retracted_count = 0;
    for (const struct evd_run_study *study = run->studies.items; study < run->studies.items + run->studies.count;
         study++) {
        bool is_retracted = EVD_ARRAY_FIND(noted, noted_count, id, study->id) != NULL;
        for (const struct evd_form_data *form = reading->report->analyses->data.forms; form != NULL;
             form = form->next) {
            const struct evd_study_data *data = evd_uuid_map_get(&form->by_study, study->id);
            is_retracted |= data != NULL && data->is_retracted;
        }
        if (is_retracted) evd_synthesis_note_retracted(reading, study->id, study->label);
    }
}

/* Copies the first figure into the result's older members, which hold only one. */
static void repeat_figure(struct evd_synthesis_result *result) {
    struct evd_run_figure *figure = result->script->figures.items;
    if (result->outside == NULL || figure == NULL) return;
    result->outside->figure_left_out = figure->left_out;
    if (figure->svg.size_bytes > 0) result->figure = (struct evd_texts){&figure->svg, 1};
}

static void begin_labelled(struct evd_synthesis_reading *reading, struct evd_synthesis_result *result) {
    struct evd_synthesis *synthesis = evd_arena_copy(reading->arena, result->synthesis, sizeof *synthesis);
    synthesis->definition = evd_arena_copy(reading->arena, synthesis->definition, sizeof *synthesis->definition);
    synthesis->definition->script = collected_of(reading)->definition;
    result->synthesis = synthesis;
    evd_script_result_begin(result, reading->arena);
}

static struct evd_outcome finish(struct evd_synthesis_reading *reading, struct evd_synthesis_result *result) {
    if (reading->synthesis->definition->outside != NULL)
        evd_old_outside_finish(reading, collected_of(reading)->answers, result);
    else
        begin_labelled(reading, result);
    result->script->as_of = evd_stamp_ms(reading->report->request.stamp);
    if (!add_inputs(reading, result) || !add_values(reading, result) || !evd_run_shown_read(reading, result->script))
        return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (result->summary->run != NULL) note_retracted(reading, result->summary->run);
    repeat_figure(result);
    return evd_ok();
}

static void write_results(struct evd_synthesis_results results, struct evd_builder *builder,
                          struct evd_arena *scratch) {
    (void)scratch;
    evd_outside_write_results(results, builder);
}

/* A single page needs no height. */
static struct evd_figure_pages figure_of(const struct evd_synthesis_result *result, struct evd_arena *arena) {
    (void)arena;
    if (result->figure.count == 0) return (struct evd_figure_pages){0};
    return (struct evd_figure_pages){.items = result->figure.items,
                                     .count = result->figure.count,
                                     .description = result->script->figures.items->caption};
}

const struct evd_synthesis_kind evd_synthesis_outside = {
    .is_of = is_of,
    .check = check,
    .check_references = check_references,
    .parts = EVD_REPORT_ANALYSES,
    .reads = reads,
    .digest = digest,
    .summarise = summarise,
    .add_study = add_study,
    .finish = finish,
    .add_findings = evd_script_add_findings,
    .write_methods = evd_outside_write_methods,
    .write_results = write_results,
    .figure = figure_of,
};
