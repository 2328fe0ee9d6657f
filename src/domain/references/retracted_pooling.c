#include "evidenced/domain/references/retracted_pooling.h"

#include "evidenced/records/list.h"

#include <assert.h>

/* Also those without rows, so that the result has no retracted study and is not pooled a third time. */
static const struct evd_analysis *excluding_retracted(const struct evd_analysis *analysis,
                                                      const struct evd_form_data *form, struct evd_arena *arena) {
    const struct evd_analysis_definition *stored = analysis->definition;
    struct evd_analysis *copy = evd_arena_copy(arena, analysis, sizeof *analysis);
    struct evd_analysis_definition *definition = copy->definition = evd_arena_copy(arena, stored, sizeof *stored);
    definition->exclusions.items =
        EVD_NEW_ARRAY(arena, struct evd_analysis_exclusion, stored->exclusions.count + form->study_count);
    for (size_t i = 0; i < stored->exclusions.count; i++)
        definition->exclusions.items[i] = stored->exclusions.items[i];
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
        if (study->is_retracted)
            definition->exclusions.items[definition->exclusions.count++] =
                (struct evd_analysis_exclusion){.study = study->id, .reason = EVD_TEXT("Retracted")};
    return copy;
}

void evd_pooling_add_retractions(struct evd_pooling *pooling, const struct evd_analysis_plan *plan,
                                 const struct evd_review_data *data, struct evd_arena *arena) {
    const struct evd_analysis *analysis = pooling->view.analysis;
    const struct evd_form_data *form = evd_review_data_form(data, analysis->definition->form);
    for (size_t i = 0; form != NULL && i < pooling->meta.row_count; i++) {
        const struct evd_study_data *study = evd_uuid_map_get(&form->by_study, pooling->meta.rows[i].study_id);
        if (study != NULL && study->is_retracted && !evd_uuids_contain(pooling->retracted, study->id))
            EVD_LIST_PUT(arena, pooling->retracted, NULL, &study->id);
    }
    if (pooling->retracted.count == 0) return;
    pooling->without_retracted =
        evd_analysis_pool_totals(excluding_retracted(analysis, form, arena), plan, data, arena);
    assert(pooling->without_retracted->retracted.count == 0);
}
