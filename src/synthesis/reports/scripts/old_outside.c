/* Reads the digests that an old outside result is compared by. See outside_results.h. */
#include "synthesis/reports/scripts/old_outside.h"

#include "evidenced/records/list.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/scripts/inputs.h"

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

/*
 * The retracted studies that give an effect in the network. Their labels are copied to `scratch`, so that they outlive
 * the network.
 */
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

/* Returns the problem, or NULL. */
static const char *read_analysis(struct evd_synthesis_reading *reading, struct evd_arena *scratch,
                                 struct evd_outside_data *ret_data, evd_uuid *ret_id_then) {
    const struct evd_outside_source *source = reading->synthesis->definition->outside->source;
    const struct evd_report_analyses *all = reading->report->analyses;
    const struct evd_analysis *analysis = evd_analysis_find(all->plan, source->analysis);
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

void evd_old_outside_finish(struct evd_synthesis_reading *reading, struct evd_outside_data answers,
                            struct evd_synthesis_result *result) {
    const struct evd_outside_source *source = reading->synthesis->definition->outside->source;
    struct evd_arena *scratch = evd_call_arena(reading->call);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    struct evd_outside_data data = answers;
    evd_uuid id_then = evd_uuid_nil();
    const char *problem = evd_script_source_problem(reading->report, source->analysis, source->form, scratch);
    if (problem == NULL && source->export.value != EVD_OUTSIDE_RESULTS)
        problem = read_analysis(reading, scratch, &data, &id_then);
    evd_arena_rewind(scratch, mark);
    data.as_of = evd_stamp_ms(reading->report->request.stamp);
    evd_outside_finish(result, problem == NULL ? &data : NULL, id_then, problem, reading->arena);
}
