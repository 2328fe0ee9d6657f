#include "evidenced/synthesis/domain/versions/retracted_pooling.h"

#include "evidenced/records/list.h"

#include <assert.h>

/* In the order of the rows. */
static struct evd_uuids with_rows(const struct evd_pooling *pooling, struct evd_uuids studies,
                                  struct evd_arena *arena) {
    struct evd_uuids found = {.items = EVD_NEW_ARRAY(arena, evd_uuid, studies.count)};
    for (size_t i = 0; i < pooling->meta.row_count; i++) {
        const evd_uuid study = pooling->meta.rows[i].study_id;
        if (evd_uuids_contain(studies, study) && !evd_uuids_contain(found, study)) found.items[found.count++] = study;
    }
    return found;
}

static const struct evd_analysis *excluding(const struct evd_analysis *analysis, struct evd_uuids studies,
                                            struct evd_arena *arena) {
    const struct evd_analysis_definition *stored = analysis->definition;
    struct evd_analysis *copy = evd_arena_copy(arena, analysis, sizeof *analysis);
    struct evd_analysis_definition *definition = copy->definition = evd_arena_copy(arena, stored, sizeof *stored);
    definition->exclusions.items =
        EVD_ARRAY_COPY(arena, stored->exclusions.items, stored->exclusions.count, studies.count);
    for (size_t i = 0; i < studies.count; i++)
        definition->exclusions.items[definition->exclusions.count++] =
            (struct evd_analysis_exclusion){.study = studies.items[i], .reason = EVD_TEXT("Retracted")};
    return copy;
}

struct evd_pooling *evd_pooling_without(const struct evd_pooling *pooling, const struct evd_analysis_plan *plan,
                                        const struct evd_review_data *data, struct evd_uuids studies,
                                        struct evd_arena *arena) {
    const struct evd_uuids analysed = with_rows(pooling, studies, arena);
    if (analysed.count == 0) return NULL;
    if (evd_uuids_match(analysed, pooling->retracted)) return pooling->without_retracted;
    /* Exclude retracted studies without rows too, because they could gain rows once the others are gone. */
    return evd_analysis_pool_totals(excluding(pooling->view.analysis, studies, arena), plan, data, arena);
}

void evd_pooling_set_retracted(struct evd_pooling *pooling, const struct evd_analysis_plan *plan,
                               const struct evd_review_data *data, struct evd_uuids studies, struct evd_arena *arena) {
    pooling->without_retracted = evd_pooling_without(pooling, plan, data, studies, arena);
    pooling->retracted = with_rows(pooling, studies, arena);
    assert((pooling->without_retracted == NULL) == (pooling->retracted.count == 0));
}

void evd_pooling_add_retractions(struct evd_pooling *pooling, const struct evd_analysis_plan *plan,
                                 const struct evd_review_data *data, struct evd_arena *arena) {
    const struct evd_form_data *form = evd_review_data_form(data, pooling->view.analysis->definition->form);
    struct evd_uuids retracted = {0};
    for (const struct evd_study_data *study = form == NULL ? NULL : form->studies; study != NULL; study = study->next)
        if (study->is_retracted) *EVD_LIST_APPEND(arena, retracted) = study->id;
    if (retracted.count > 0) evd_pooling_set_retracted(pooling, plan, data, retracted, arena);
}
