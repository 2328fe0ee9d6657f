/* Which rows of the effect table a new analysis leaves out for their critical risk of bias. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_SELECTION_CRITICAL_EFFECTS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_SELECTION_CRITICAL_EFFECTS_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

/** Adds the study to the data if the form judges any of its results critical. The data must keep all outcomes. */
void evd_critical_study_add(struct evd_review_data *data, const struct evd_result_form *form,
                            const struct evd_result_study *study, struct evd_arena *scratch);

/** After every form's studies were added: adds the key of each of the study's critical effects to `critical`. That
 * starts as zeros, and is put in `arena` with its first key. */
void evd_critical_effects_find(struct evd_review_data *data, const struct evd_analysis_plan *plan,
                               const struct evd_result_form *form, const struct evd_result_study *study,
                               struct evd_uuid_map *critical, struct evd_arena *arena, struct evd_arena *scratch);

/** The key of the effect with this index in a study's table. */
evd_uuid evd_critical_effect_key(evd_uuid study, size_t effect);

#endif
