/* A result that another program computed, as a kind of synthesis. */
#include "evidenced/synthesis/domain/counts_themes_outside/outside.h"

#include "evidenced/records/list.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/manuscript/results/outside.h"
#include "evidenced/synthesis/reports/counts_themes_outside/decoded_picture.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/counts_themes_outside/kind.h"

static bool is_of(const struct evd_synthesis_definition *definition) {
    return definition->outside != NULL;
}

static void check(const struct evd_synthesis_definition *definition, struct evd_errors *errors) {
    evd_outside_check(definition->outside, errors);
}

/* An analysis or a form that was deleted since may stay, so that the text can still be edited. */
static void check_references(struct evd_call *call, const struct evd_synthesis_definition *definition,
                             const struct evd_synthesis_definition *stored, struct evd_errors *errors) {
    static const struct evd_outside_source none;
    const struct evd_outside_source *source = definition->outside->source,
                                    *before = stored == NULL ? &none : stored->outside->source;
    const struct evd_outside_figure *figure;
    const struct evd_form *form;
    EVD_WANT(call, OUTSIDE_FIGURE, definition->outside->figure, &figure);
    EVD_WANT(call, FORM, source->form, &form);
    const struct evd_analysis_plan *plan = evd_analysis_plan_read(call, INT64_MAX);
    if (!evd_uuid_is_nil(definition->outside->figure) && figure == NULL)
        evd_synthesis_error(errors, "/definition/outside/figureId", "The project has no such figure. Upload it first.");
    if (!evd_uuid_is_nil(source->form) && !evd_uuid_equal(source->form, before->form) &&
        (form == NULL || form->published_seq == 0))
        evd_errors_note(errors, EVD_TEXT("/definition/outside/source/formId"), EVD_ERROR_UNKNOWN_FORM);
    if (!evd_uuid_is_nil(source->analysis) && !evd_uuid_equal(source->analysis, before->analysis) &&
        (plan == NULL || evd_analysis_find(plan, source->analysis) == NULL))
        evd_synthesis_error(errors, "/definition/outside/source/analysisId", "The review has no such analysis.");
}

/* The export's present data. */

static bool reads(const struct evd_synthesis_definition *definition, evd_uuid form) {
    return evd_uuid_equal(definition->outside->source->form, form);
}

static struct evd_outside_data *answers_of(struct evd_synthesis_reading *reading) {
    if (reading->state != NULL) return reading->state;
    const struct evd_outside_data empty = evd_outside_data_empty("results");
    reading->state = evd_arena_copy(reading->arena, &empty, sizeof empty);
    return reading->state;
}

static void add_study(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                      const struct evd_result_study *study, struct evd_arena *scratch) {
    (void)form;
    evd_outside_data_add_study(answers_of(reading), study, scratch);
}

static void note_retracted_rows(struct evd_synthesis_reading *reading, const struct evd_pooling *pooling) {
    for (size_t i = 0; i < pooling->view.studies.count; i++) {
        const struct evd_analysis_study *study = &pooling->view.studies.items[i];
        if (evd_uuids_contain(pooling->retracted, study->id))
            evd_synthesis_note_retracted(reading, study->id, study->label);
    }
}

static bool has_effect(const struct evd_network_study *study) {
    for (size_t i = 0; i < study->count; i++)
        if (evd_network_has_effect(&study->comparisons[i])) return true;
    return false;
}

/* With their labels in `scratch`, so that they outlast the network. */
static struct evd_buffer retracted_in(const struct evd_network *network, const struct evd_form_data *form,
                                      struct evd_arena *scratch) {
    struct evd_buffer studies;
    evd_buffer_init(&studies, scratch, sizeof(struct evd_synthesis_study));
    for (size_t i = 0; form != NULL && i < network->count; i++) {
        const struct evd_network_study *study = &network->studies[i];
        const struct evd_study_data *data = evd_uuid_map_get(&form->by_study, study->id);
        if (data == NULL || !data->is_retracted || !has_effect(study)) continue;
        const struct evd_synthesis_study named = {.id = study->id, .label = evd_text_copy(scratch, study->label)};
        evd_buffer_add(&studies, &named, sizeof named);
    }
    return studies;
}

/* These two return the problem, or NULL. */

static const char *read_answers(struct evd_synthesis_reading *reading, struct evd_outside_data *ret_data) {
    for (size_t i = 0; i < reading->report->form_count; i++)
        if (reads(reading->synthesis->definition, reading->report->forms[i].results.id)) {
            *ret_data = *answers_of(reading);
            return NULL;
        }
    return "Its form is in no stage.";
}

static const char *read_analysis(struct evd_synthesis_reading *reading, struct evd_arena *scratch,
                                 struct evd_outside_data *ret_data, evd_uuid *ret_id_then) {
    const struct evd_outside_source *source = reading->synthesis->definition->outside->source;
    const struct evd_report_analyses *all = reading->report->analyses;
    const struct evd_analysis *analysis = evd_analysis_find(all->plan, source->analysis);
    if (analysis == NULL) return "Its analysis was deleted.";
    if (evd_review_data_refuse(&all->data, scratch).code != EVD_OK)
        return "The review has more data than its analyses can read.";
    if (source->export.value == EVD_OUTSIDE_ROWS) {
        const struct evd_pooling *pooling = evd_analysis_pool_totals(analysis, all->plan, &all->data, scratch);
        *ret_data = evd_outside_data_of_rows(pooling, (struct evd_labels_then){0}, scratch);
        *ret_id_then =
            evd_outside_data_of_rows(pooling, (struct evd_labels_then){all->data.glossary, source->as_of}, scratch).id;
        note_retracted_rows(reading, pooling);
        return NULL;
    }
    const struct evd_arena_mark mark = evd_arena_mark(reading->arena);
    const struct evd_network network = evd_network_of(analysis, all->plan, &all->data, reading->arena, scratch);
    if (network.problem == NULL) *ret_data = evd_outside_data_of_network(&network, scratch);
    const struct evd_buffer retracted =
        retracted_in(&network, evd_review_data_form(&all->data, analysis->definition->form), scratch);
    evd_arena_rewind(reading->arena, mark);
    const struct evd_synthesis_study *studies = (const struct evd_synthesis_study *)retracted.bytes;
    for (size_t i = 0; i < retracted.size_bytes / sizeof *studies; i++)
        evd_synthesis_note_retracted(reading, studies[i].id, studies[i].label);
    return network.problem;
}

/* The figure. */

_Static_assert(EVD_LIMIT_SHOWN_FIGURES_BYTES / EVD_MIB == 24, "EVD_FIGURES_ARE_FULL names this limit");

/* Only a manuscript and the synthesis's own routes show it. */
static bool needs_page(const struct evd_synthesis_reading *reading) {
    return (reading->report->request.parts & EVD_REPORT_METHODS) != 0 || !evd_uuid_is_nil(reading->call->ids.synthesis);
}

static bool needs_figure(const struct evd_synthesis_reading *reading) {
    return needs_page(reading) || (reading->report->request.parts & EVD_REPORT_CHECKS) != 0;
}

static bool has_room(const struct evd_synthesis_reading *reading, size_t size_bytes) {
    return reading->figures->shown_bytes + size_bytes <= EVD_LIMIT_SHOWN_FIGURES_BYTES;
}

/* NULL if it is missing. */
static const struct evd_outside_figure *fetch_figure(const struct evd_synthesis_reading *reading) {
    const struct evd_outside_figure *figure;
    EVD_WANT(reading->call, OUTSIDE_FIGURE, reading->synthesis->definition->outside->figure, &figure);
    evd_reader_fetch(reading->call);
    return figure;
}

/* An old figure was stored without being decoded. A figure never changes, so the outcome is cached. Of the
 * picture's bytes, only the size is set, and one without room has nothing else. False if the figure is missing. */
static bool inspect_figure(const struct evd_synthesis_reading *reading, struct evd_picture *ret_picture) {
    struct evd_call *call = reading->call;
    const evd_uuid stored = reading->synthesis->definition->outside->figure,
                   id = evd_uuid_derive("decodedFigure", (struct evd_text[]){evd_uuid_part(&stored)}, 1);
    const bool is_cached = evd_result_cache_serves(call);
    const struct evd_picture *known = is_cached ? evd_cached_part_borrow(call, id, reading->arena) : NULL;
    if (known != NULL) {
        *ret_picture = *known;
        return true;
    }
    const struct evd_outside_figure *figure = fetch_figure(reading);
    if (figure == NULL) return false;
    if (!has_room(reading, figure->bytes.size_bytes)) {
        *ret_picture = (struct evd_picture){.bytes.size_bytes = figure->bytes.size_bytes};
        return true;
    }
    struct evd_picture picture = evd_stored_picture_decoded(figure->bytes, evd_call_arena(call));
    picture.bytes.bytes = NULL;
    struct evd_cached_part *part = is_cached ? evd_cached_part_new(call, reading->arena) : NULL;
    if (part != NULL)
        evd_cached_part_share(call, id, part, evd_arena_copy(evd_cached_part_arena(part), &picture, sizeof picture));
    *ret_picture = picture;
    return true;
}

/* Inspects it once in a report, where the room only shrinks. NULL if the figure is missing. */
static const struct evd_picture *picture_of(const struct evd_synthesis_reading *reading) {
    const evd_uuid id = reading->synthesis->definition->outside->figure;
    struct evd_picture picture, *known = evd_uuid_map_get(&reading->figures->inspected, id);
    if (known != NULL || !inspect_figure(reading, &picture)) return known;
    known = evd_arena_copy(reading->report->totals, &picture, sizeof picture);
    evd_uuid_map_put(&reading->figures->inspected, id, known);
    return known;
}

/* Empty if it is shown. Readers see it, so it has no advice. */
static struct evd_text reason_to_leave_out(const struct evd_synthesis_reading *reading,
                                           const struct evd_picture *picture) {
    if (!has_room(reading, picture->bytes.size_bytes)) return EVD_TEXT(EVD_FIGURES_ARE_FULL);
    return picture->fault == EVD_PICTURE_SOUND ? ((struct evd_text){0})
                                               : evd_picture_fault_sentence(picture, reading->arena);
}

static bool add_page(const struct evd_synthesis_reading *reading, struct evd_picture picture,
                     struct evd_synthesis_result *result) {
    const struct evd_synthesis_definition *definition = reading->synthesis->definition;
    const struct evd_outside_figure *figure = fetch_figure(reading);
    if (figure == NULL) return false;
    picture.bytes = figure->bytes;
    const struct evd_text page =
        evd_picture_page(&picture, definition->name, definition->outside->caption, reading->arena);
    result->figure = (struct evd_texts){evd_arena_copy(reading->arena, &page, sizeof page), 1};
    return true;
}

static struct evd_outcome read_figure(const struct evd_synthesis_reading *reading,
                                      struct evd_synthesis_result *result) {
    struct evd_reader_scope scope = evd_reader_scope_begin(reading->call);
    const struct evd_picture *picture = picture_of(reading);
    bool is_stored = picture != NULL;
    result->outside->lacks_room = is_stored && !has_room(reading, picture->bytes.size_bytes);
    if (is_stored) result->outside->figure_left_out = reason_to_leave_out(reading, picture);
    if (is_stored && result->outside->figure_left_out.size_bytes == 0) {
        reading->figures->shown_bytes += picture->bytes.size_bytes;
        if (needs_page(reading)) is_stored = add_page(reading, *picture, result);
    }
    evd_reader_scope_end(reading->call, &scope);
    return evd_outcome_of(is_stored ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

static struct evd_outcome finish(struct evd_synthesis_reading *reading, struct evd_synthesis_result *result) {
    const struct evd_outside_definition *definition = reading->synthesis->definition->outside;
    struct evd_arena *scratch = evd_call_arena(reading->call);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    struct evd_outside_data data = {0};
    evd_uuid id_then = evd_uuid_nil();
    const char *problem = definition->source->export.value == EVD_OUTSIDE_RESULTS
                              ? read_answers(reading, &data)
                              : read_analysis(reading, scratch, &data, &id_then);
    evd_arena_rewind(scratch, mark);
    data.as_of = evd_stamp_ms(reading->report->request.stamp);
    evd_outside_finish(result, problem == NULL ? &data : NULL, id_then, problem, reading->arena);
    return evd_uuid_is_nil(definition->figure) || !needs_figure(reading) ? evd_ok() : read_figure(reading, result);
}

static void write_results(struct evd_synthesis_results results, struct evd_builder *builder,
                          struct evd_arena *scratch) {
    (void)scratch;
    evd_outside_write_results(results, builder);
}

/* A single page needs no height. */
static struct evd_figure_pages figure_of(const struct evd_synthesis_result *result, struct evd_arena *arena) {
    (void)arena;
    return (struct evd_figure_pages){.items = result->figure.items,
                                     .count = result->figure.count,
                                     .description = result->synthesis->definition->outside->caption};
}

const struct evd_synthesis_kind evd_synthesis_outside = {
    .is_of = is_of,
    .check = check,
    .check_references = check_references,
    .parts = EVD_REPORT_ANALYSES,
    .reads = reads,
    .add_study = add_study,
    .finish = finish,
    .add_findings = evd_outside_add_findings,
    .write_methods = evd_outside_write_methods,
    .write_results = write_results,
    .figure = figure_of,
};
