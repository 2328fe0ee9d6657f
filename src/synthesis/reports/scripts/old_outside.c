/* Reads the digests that an old outside result is compared by. See outside_results.h. */
#include "synthesis/reports/scripts/old_outside.h"

#include "evidenced/records/list.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/data_key.h"
#include "synthesis/reports/scripts/inputs.h"

/* What an outside result takes from its analysis. It is cached, so it points only into one arena and to constants. */
struct pooled_source {
    const char *problem; /* NULL if it has data */
    struct evd_outside_data data;
    evd_uuid id_then;
    struct {
        struct evd_synthesis_study *items;
        size_t count;
    } retracted;
};

static void add_retracted(struct pooled_source *source, evd_uuid id, struct evd_text label, struct evd_arena *arena) {
    *EVD_LIST_APPEND(arena, source->retracted) =
        (struct evd_synthesis_study){.id = id, .label = evd_text_copy(arena, label)};
}

static bool has_effect(const struct evd_network_study *study) {
    for (size_t i = 0; i < study->count; i++)
        if (evd_network_has_effect(&study->comparisons[i])) return true;
    return false;
}

/* The result is in `arena`, which may be the attempt's. */
static struct pooled_source pool_source(const struct evd_synthesis_reading *reading, struct evd_arena *arena) {
    const struct evd_outside_source *source = reading->synthesis->definition->outside->source;
    const struct evd_report_analyses *all = reading->report->analyses;
    const struct evd_analysis *analysis = evd_analysis_find(all->plan, source->analysis);
    struct evd_arena *scratch = evd_call_arena(reading->call);
    struct pooled_source pooled = {0};
    if (source->export.value == EVD_OUTSIDE_ROWS) {
        const struct evd_pooling *pooling = evd_analysis_pool_totals(analysis, all->plan, &all->data, scratch);
        pooled.data = evd_outside_data_of_rows(pooling, (struct evd_labels_then){0}, scratch);
        pooled.id_then =
            evd_outside_data_of_rows(pooling, (struct evd_labels_then){all->data.glossary, source->as_of}, scratch).id;
        for (size_t i = 0; i < pooling->view.studies.count; i++) {
            const struct evd_analysis_study *study = &pooling->view.studies.items[i];
            if (evd_uuids_contain(pooling->retracted, study->id))
                add_retracted(&pooled, study->id, study->label, arena);
        }
        return pooled;
    }
    const struct evd_form_data *form = evd_review_data_form(&all->data, analysis->definition->form);
    const struct evd_arena_mark mark = evd_arena_mark(reading->arena);
    const struct evd_network network = evd_network_of(analysis, all->plan, &all->data, reading->arena, scratch);
    pooled.problem = network.problem;
    if (network.problem == NULL) pooled.data = evd_outside_data_of_network(&network, scratch);
    for (size_t i = 0; form != NULL && i < network.count; i++) {
        const struct evd_network_study *study = &network.studies[i];
        const struct evd_study_data *data = evd_uuid_map_get(&form->by_study, study->id);
        if (data != NULL && data->is_retracted && has_effect(study))
            add_retracted(&pooled, study->id, study->label, arena);
    }
    evd_arena_rewind(reading->arena, mark);
    return pooled;
}

static struct pooled_source read_source(const struct evd_synthesis_reading *reading) {
    struct evd_call *call = reading->call;
    struct evd_arena *scratch = evd_call_arena(call);
    const evd_uuid key = evd_data_key_with_record(evd_report_data_key(call, reading->report), &evd_type_outside_source,
                                                  reading->synthesis->definition->outside->source, scratch);
    if (evd_uuid_is_nil(key)) return pool_source(reading, scratch);
    const struct pooled_source *cached = evd_cached_part_borrow(call, key, reading->report->totals);
    if (cached != NULL) return *cached;
    struct evd_cached_part *part = evd_cached_part_new(call, reading->report->totals);
    const struct pooled_source pooled = pool_source(reading, evd_cached_part_arena(part));
    evd_cached_part_share(call, key, part, evd_arena_copy(evd_cached_part_arena(part), &pooled, sizeof pooled));
    return pooled;
}

void evd_old_outside_finish(struct evd_synthesis_reading *reading, struct evd_outside_data answers,
                            struct evd_synthesis_result *result) {
    const struct evd_outside_source *source = reading->synthesis->definition->outside->source;
    struct evd_arena *scratch = evd_call_arena(reading->call);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    struct pooled_source pooled = {
        .problem = evd_script_source_problem(reading->report, source->analysis, source->form, scratch),
        .data = answers};
    if (pooled.problem == NULL && source->export.value != EVD_OUTSIDE_RESULTS) pooled = read_source(reading);
    for (size_t i = 0; i < pooled.retracted.count; i++)
        evd_synthesis_note_retracted(reading, pooled.retracted.items[i].id, pooled.retracted.items[i].label);
    evd_arena_rewind(scratch, mark);
    pooled.data.as_of = evd_stamp_ms(reading->report->request.stamp);
    evd_outside_finish(result, pooled.problem == NULL ? &pooled.data : NULL, pooled.id_then, pooled.problem,
                       reading->arena);
}
