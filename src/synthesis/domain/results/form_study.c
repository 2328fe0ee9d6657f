#include "evidenced/synthesis/domain/results/form_study.h"

#include "evidenced/records/list.h"

#include <assert.h>

void evd_result_study_tabulate(struct evd_result_study *study, const struct evd_result_form *form,
                               struct evd_arena *arena) {
    assert(study->gold != NULL && study->reason == EVD_NOT_OMITTED);
    if (form->effects.has_results) study->effects = evd_effect_table_of(&form->effects, &study->elements, arena);
    if (form->bias.count > 0)
        study->bias_count = evd_bias_rows(&form->bias, &study->elements, arena, &study->bias_rows);
    struct evd_items all = study->queried;
    all.items = EVD_ARRAY_COPY(arena, all.items, all.count, study->differing.count);
    for (size_t i = 0; i < study->differing.count; i++)
        all.items[all.count++] = study->differing.items[i];
    study->marks = evd_marks_of(&form->effects, &study->elements, all, arena);
}

size_t evd_result_study_omissions(const struct evd_result_study *study, struct evd_arena *arena,
                                  struct evd_omission **ret_omissions) {
    struct evd_omission *omissions =
        EVD_NEW_ARRAY(arena, struct evd_omission, 1 + study->effects.omission_count + study->bias_count);
    size_t count = 0;
    if (study->reason != EVD_NOT_OMITTED) omissions[count++].reason = study->reason;
    for (size_t i = 0; i < study->effects.omission_count; i++)
        omissions[count++] = study->effects.omissions[i];
    bool is_study_listed = false; /* several tools may lack their judgement of the whole study */
    for (size_t i = 0; i < study->bias_count; i++) {
        const bool is_of_study = study->bias_rows[i].name.size_bytes == 0;
        if (study->bias_rows[i].is_complete || (is_of_study && is_study_listed)) continue;
        is_study_listed |= is_of_study;
        omissions[count++] =
            (struct evd_omission){.reason = EVD_OMITTED_NO_JUDGEMENT, .subject.outcome = study->bias_rows[i].name};
    }
    *ret_omissions = omissions;
    return count;
}
