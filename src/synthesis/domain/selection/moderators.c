#include "synthesis/domain/selection/moderators.h"

#include "domain/forms/answer_bound.h"
#include "synthesis/domain/analysis/risk.h"

#include <assert.h>

const struct evd_moderator_question evd_year_moderator = {.id = EVD_TEXT_INIT(EVD_MODERATOR_YEAR),
                                                          .label = EVD_TEXT_INIT("Year of publication"),
                                                          .is_numeric = true,
                                                          .is_of_study = true};

struct evd_moderator_question evd_appraisal_total_of(struct evd_text tool_id, struct evd_text tool_name, size_t at,
                                                     struct evd_arena *arena) {
    static const struct {
        struct evd_text prefix, unit;
    } totals[EVD_TOTALS_OF_TOOL] = {{EVD_TEXT_INIT(EVD_MODERATOR_POINTS), EVD_TEXT_INIT("total (points)")},
                                    {EVD_TEXT_INIT(EVD_MODERATOR_PERCENT), EVD_TEXT_INIT("total (%)")}};
    assert(at < EVD_TOTALS_OF_TOOL);
    return (struct evd_moderator_question){
        .id = evd_text_cut(evd_names_join(totals[at].prefix, "", tool_id, arena), EVD_LIMIT_ID_BYTES),
        .label = evd_names_join(tool_name, " ", totals[at].unit, arena),
        .is_numeric = true,
        .is_of_study = true};
}

struct evd_moderator_question *evd_appraisal_totals_of(const struct evd_form_data *form, struct evd_arena *arena,
                                                       size_t *ret_count) {
    struct evd_moderator_question *totals =
        EVD_NEW_ARRAY(arena, struct evd_moderator_question, EVD_TOTALS_OF_TOOL * form->tool_count);
    size_t count = 0;
    for (size_t i = 0; i < form->tool_count; i++)
        for (size_t at = 0; form->tools[i].has_points && at < EVD_TOTALS_OF_TOOL; at++)
            totals[count++] = evd_appraisal_total_of(form->tools[i].id, form->tools[i].name, at, arena);
    *ret_count = count;
    return totals;
}

struct evd_moderators evd_moderators_of(const struct evd_analysis_definition *definition,
                                        const struct evd_form_data *form, const struct evd_form_data *bias_form,
                                        struct evd_arena *arena) {
    const size_t asked_count = form->moderator_count;
    const bool has_totals = bias_form != NULL && evd_analysis_uses_appraisal_total(definition);
    if (!has_totals && !evd_analysis_names_moderator(definition, EVD_MODERATOR_OF_YEAR))
        return (struct evd_moderators){.items = form->moderators, .count = asked_count, .asked_count = asked_count};
    size_t total_count = 0;
    const struct evd_moderator_question *totals =
        has_totals ? evd_appraisal_totals_of(bias_form, arena, &total_count) : NULL;
    const size_t count = asked_count + 1 + total_count;
    struct evd_moderator_question *items = EVD_NEW_ARRAY(arena, struct evd_moderator_question, count);
    for (size_t i = 0; i < asked_count; i++)
        items[i] = form->moderators[i];
    items[asked_count] = evd_year_moderator;
    for (size_t i = 0; i < total_count; i++)
        items[asked_count + 1 + i] = totals[i];
    return (struct evd_moderators){.items = items, .count = count, .asked_count = asked_count};
}

static struct evd_trait value_of(double number, struct evd_arena *arena) {
    const struct evd_text text = evd_decimal_shortest(evd_text_print(arena, "%.4f", number), arena);
    return (struct evd_trait){.name = text, .value = text};
}

/* In the order of evd_appraisal_totals_of. */
static void add_totals(struct evd_trait *values, const struct evd_analysis_rules *rules,
                       const struct evd_form_data *bias_form, evd_uuid study) {
    const struct evd_study_data *judged = evd_uuid_map_get(&bias_form->by_study, study);
    for (size_t tool = 0; judged != NULL && tool < bias_form->tool_count; tool++) {
        if (!bias_form->tools[tool].has_points) continue;
        const struct evd_appraised_result *lowest = evd_lowest_total_of(rules, bias_form, judged, tool);
        if (lowest != NULL) {
            values[0] = value_of((double)lowest->points, rules->arena);
            values[1] = value_of(100 * (double)lowest->points / (double)lowest->most_points, rules->arena);
        }
        values += 2;
    }
}

void evd_moderators_add_values(struct evd_moderators *moderators, const struct evd_analysis_rules *rules,
                               const struct evd_form_data *bias_form) {
    const size_t count = moderators->count - moderators->asked_count;
    if (count == 0) return;
    evd_uuid_map_init(&moderators->unasked, rules->arena, rules->form->study_count + 1);
    for (const struct evd_study_data *study = rules->form->studies; study != NULL; study = study->next) {
        struct evd_trait *values = EVD_NEW_ARRAY(rules->arena, struct evd_trait, count);
        if (study->year != 0) values[0] = value_of(study->year, rules->arena);
        if (count > 1) add_totals(values + 1, rules, bias_form, study->id);
        evd_uuid_map_put(&moderators->unasked, study->id, values);
    }
}

struct evd_trait evd_study_trait(const struct evd_moderators *moderators, const struct evd_study_data *study,
                                 size_t at) {
    if (at < moderators->asked_count) return evd_trait_at(study->traits, at);
    const struct evd_trait *values = evd_uuid_map_get(&moderators->unasked, study->id);
    assert(values != NULL && at < moderators->count);
    return values[at - moderators->asked_count];
}

bool evd_range_holds(struct evd_text from, struct evd_text to, struct evd_text number) {
    return (from.size_bytes == 0 || evd_decimal_compare(number, from) >= 0) &&
           (to.size_bytes == 0 || evd_decimal_compare(number, to) <= 0);
}

struct evd_text evd_range_words(struct evd_text from, struct evd_text to, struct evd_arena *arena) {
    if (from.size_bytes == 0) return evd_names_join(EVD_TEXT("at most"), " ", to, arena);
    if (to.size_bytes == 0) return evd_names_join(EVD_TEXT("at least"), " ", from, arena);
    return evd_decimal_compare(from, to) == 0 ? from : evd_names_join(from, " to ", to, arena);
}
