#include "evidenced/synthesis/domain/selection/critical_effects.h"

#include "evidenced/records/keys.h"
#include "synthesis/domain/analysis/risk.h"
#include "synthesis/domain/results/arm_results.h"

#include <assert.h>

enum { EXPECTED_EFFECTS = 256 };

void evd_critical_study_add(struct evd_review_data *data, const struct evd_result_form *form,
                            const struct evd_result_study *study, struct evd_arena *scratch) {
    bool is_critical = false;
    for (size_t i = 0; i < study->bias_count; i++)
        is_critical |= evd_bias_row_is_critical(&form->bias.tools[study->bias_rows[i].tool], &study->bias_rows[i]);
    if (is_critical) evd_review_data_add(data, form, study, scratch);
}

evd_uuid evd_critical_effect_key(evd_uuid study, size_t effect) {
    return evd_made_id("effect", study, evd_uuid_nil(), effect);
}

static bool is_critical_under(const struct evd_analysis_rules *rules, evd_uuid study,
                              const struct evd_study_result *result) {
    struct evd_candidate_member member = evd_candidate_member_of(result);
    struct evd_candidate candidate = {
        .first = result, .members = &member, .study = study, .time = evd_analysis_time_of_result(rules, study, result)};
    return evd_candidate_is_critical(rules, &candidate);
}

/*
 * Is the result at critical risk of bias? That is tested in an analysis of just its outcome and time, and in each
 * stored analysis that says which assessments apply to it.
 */
static bool is_critical_result(const struct evd_review_data *data, const struct evd_analysis_plan *plan,
                               const struct evd_form_data *form, evd_uuid study, const struct evd_study_result *result,
                               struct evd_arena *scratch) {
    struct evd_named_id outcome = {.name = result->outcome.name, .form = form->id, .id = result->outcome.key};
    struct evd_text time = result->time.name;
    const struct evd_analysis_definition own = {.form = form->id,
                                                .measure = evd_name_of(EVD_EFFECT_RR), /* any will do */
                                                .outcomes = {.items = &outcome.name, .count = 1},
                                                .times = {.items = &time, .count = 1},
                                                .ids = {.items = &outcome, .count = 1}};
    struct evd_analysis_rules rules = evd_analysis_rules_of(&own, plan, form, data, scratch);
    if (is_critical_under(&rules, study, result)) return true;
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *stored = plan->analyses.items[i].definition;
        if (stored->bias_results.count == 0 || !evd_uuid_equal(stored->form, form->id)) continue;
        rules = evd_analysis_rules_of(stored, plan, form, data, scratch);
        if (evd_study_result_is_of_outcome(&rules, study, result) &&
            evd_analysis_time_of_result(&rules, study, result).status == EVD_TIME_COUNTS &&
            is_critical_under(&rules, study, result))
            return true;
    }
    return false;
}

static bool is_in_any_form(const struct evd_review_data *data, evd_uuid study) {
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next)
        if (evd_uuid_map_get(&form->by_study, study) != NULL) return true;
    return false;
}

static const struct evd_study_data *find_study_data(const struct evd_review_data *data, evd_uuid form, evd_uuid study) {
    const struct evd_form_data *of_form = evd_review_data_form(data, form);
    return of_form == NULL ? NULL : evd_uuid_map_get(&of_form->by_study, study);
}

static bool are_one_result(const struct evd_result *a, const struct evd_result *b) {
    return a->answer == b->answer && evd_text_equal(a->point_time, b->point_time) &&
           evd_text_equal(a->subject.arm, b->subject.arm);
}

void evd_critical_effects_find(struct evd_review_data *data, const struct evd_analysis_plan *plan,
                               const struct evd_result_form *form, const struct evd_result_study *study,
                               struct evd_uuid_map *critical, struct evd_arena *arena, struct evd_arena *scratch) {
    const evd_uuid id = study->labelled->id;
    if (study->effects.effect_count == 0 || !is_in_any_form(data, id)) return;
    if (find_study_data(data, form->id, id) == NULL) evd_review_data_add(data, form, study, scratch);
    const struct evd_study_data *own = find_study_data(data, form->id, id);
    if (own == NULL || own->results == NULL) return; /* the data are too large, which their reader refuses */
    struct evd_found_result *found;
    const size_t count = evd_arm_results_find(&form->effects, &study->elements, scratch, &found);
    assert(count == own->result_count); /* the data keep all results, in this order */
    for (size_t at = 0; at < count; at++)
        for (size_t i = 0; i < study->effects.effect_count; i++) {
            if (!are_one_result(study->effects.effects[i].treatment, &found[at].result)) continue;
            const struct evd_arena_mark mark = evd_arena_mark(scratch);
            const bool is_critical =
                is_critical_result(data, plan, evd_review_data_form(data, form->id), id, &own->results[at], scratch);
            evd_arena_rewind(scratch, mark);
            if (!is_critical) continue;
            if (critical->arena == NULL) evd_uuid_map_init(critical, arena, EXPECTED_EFFECTS);
            evd_uuid_map_add(critical, evd_critical_effect_key(id, i));
        }
}
