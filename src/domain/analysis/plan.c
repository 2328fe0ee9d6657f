#include "evidenced/domain/analysis/plan.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/domain/results/effect_table.h"
#include "evidenced/records/keys.h"

#include <assert.h>

evd_uuid evd_analysis_plan_id(evd_uuid project, int64_t seq) {
    assert(seq > 0);
    return evd_made_id("analysisPlan", project, evd_uuid_nil(), (uint64_t)seq);
}

const struct evd_analysis *evd_analysis_find(const struct evd_analysis_plan *plan, evd_uuid id) {
    for (size_t i = 0; i < plan->analyses.count; i++)
        if (evd_uuid_equal(plan->analyses.items[i].id, id)) return &plan->analyses.items[i];
    return NULL;
}

const struct evd_intervention *evd_intervention_find(const struct evd_arm_sorting *sorting, struct evd_text id) {
    for (size_t i = 0; i < sorting->interventions.count; i++)
        if (evd_text_equal(sorting->interventions.items[i].id, id)) return &sorting->interventions.items[i];
    return NULL;
}

static bool is_blank(struct evd_text text) {
    return evd_text_trim(text).size_bytes == 0;
}

static struct evd_term term_of(enum evd_measure measure, struct evd_text name, struct evd_arena *scratch) {
    if (is_blank(name)) return (struct evd_term){.name = EVD_TEXT("")};
    name = evd_text_trim(evd_text_cut(evd_text_trim(name), EVD_LIMIT_RESULT_NAME_BYTES));
    return (struct evd_term){.name = name, .key = evd_result_name_id(measure, name, scratch)};
}

struct evd_term evd_term_of(struct evd_text name, struct evd_arena *scratch) {
    return term_of(EVD_MEASURE_OUTCOME, name, scratch);
}

struct evd_term evd_term_of_time(struct evd_text name, struct evd_arena *scratch) {
    return term_of(EVD_MEASURE_TIME, name, scratch);
}

struct evd_text evd_names_join(struct evd_text first, const char *separator, struct evd_text second,
                               struct evd_arena *arena) {
    struct evd_text joined = first.size_bytes == 0 ? second : first;
    if (first.size_bytes > 0 && second.size_bytes > 0)
        joined =
            evd_text_print(arena, EVD_TEXT_FMT "%s" EVD_TEXT_FMT, EVD_TEXT_ARG(first), separator, EVD_TEXT_ARG(second));
    return evd_text_cut(joined, EVD_LIMIT_RESULT_NAME_BYTES);
}

static evd_uuid assignment_key(evd_uuid study, struct evd_term arm) {
    const struct evd_text parts[] = {evd_uuid_part(&study), evd_uuid_part(&arm.key)};
    return evd_uuid_is_nil(study) ? arm.key : evd_uuid_derive("exception", parts, 2);
}

struct evd_uuid_map evd_arm_sorting_index(const struct evd_arm_sorting *sorting, struct evd_arena *arena) {
    struct evd_uuid_map index;
    evd_uuid_map_init(&index, arena, sorting->arms.count + 1);
    for (size_t i = 0; i < sorting->arms.count; i++) {
        struct evd_arm_assignment *each = &sorting->arms.items[i];
        evd_uuid_map_put(&index, assignment_key(each->study, evd_term_of(each->arm, arena)), each);
    }
    return index;
}

const struct evd_arm_assignment *evd_arm_assignment_find(const struct evd_uuid_map *index, evd_uuid study,
                                                         struct evd_term arm) {
    const struct evd_arm_assignment *exception = evd_uuid_map_get(index, assignment_key(study, arm));
    return exception != NULL ? exception : evd_uuid_map_get(index, arm.key);
}

static void note(struct evd_errors *errors, struct evd_text pointer, const char *message) {
    evd_errors_add(errors, pointer, evd_error_code_name(EVD_ERROR_INVALID_ANALYSIS), evd_text_from(message));
}

static void note_item(struct evd_errors *errors, const char *list, size_t at, const char *message) {
    note(errors, evd_text_print(errors->arena, "%s/%zu", list, at), message);
}

static bool is_unknown(const struct evd_arm_sorting *sorting, struct evd_text id) {
    return id.size_bytes > 0 && evd_intervention_find(sorting, id) == NULL;
}

static struct evd_uuid_map set_new(size_t count, struct evd_arena *arena) {
    struct evd_uuid_map set;
    evd_uuid_map_init(&set, arena, count + 1);
    return set;
}

/* Adds the key to the set. */
static bool is_repeated(struct evd_uuid_map *set, evd_uuid key) {
    if (evd_uuid_map_get(set, key) != NULL) return true;
    evd_uuid_map_put(set, key, set->buckets);
    return false;
}

void evd_arm_sorting_check(const struct evd_analysis_plan *plan, struct evd_errors *errors) {
    const struct evd_arm_sorting *sorting = plan->sorting;
    struct evd_arena *arena = errors->arena;
    struct evd_uuid_map names = set_new(sorting->interventions.count, arena),
                        arms = set_new(sorting->arms.count, arena);
    for (size_t i = 0; i < sorting->interventions.count; i++) {
        const struct evd_intervention *each = &sorting->interventions.items[i];
        if (is_blank(each->id) || evd_intervention_find(sorting, each->id) != each)
            note_item(errors, "/sorting/interventions", i, "Each intervention needs an id of its own.");
        if (is_blank(each->name) || is_repeated(&names, evd_term_of(each->name, arena).key))
            note_item(errors, "/sorting/interventions", i, "Each intervention needs a name of its own.");
    }
    for (size_t i = 0; i < sorting->arms.count; i++) {
        const struct evd_arm_assignment *each = &sorting->arms.items[i];
        if (is_repeated(&arms, assignment_key(each->study, evd_term_of(each->arm, arena))))
            note_item(errors, "/sorting/arms", i, "This arm is sorted twice.");
        if (is_unknown(sorting, each->intervention))
            note_item(errors, "/sorting/arms", i, "The review has no such intervention.");
    }
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *each = plan->analyses.items[i].definition;
        if (!is_unknown(sorting, each->intervention) && !is_unknown(sorting, each->comparator)) continue;
        struct evd_text message =
            evd_text_print(arena, "The analysis “" EVD_TEXT_FMT "” compares an intervention that is not listed.",
                           EVD_TEXT_ARG(each->name));
        note(errors, EVD_TEXT("/sorting/interventions"), message.bytes);
    }
}

static void check_lists(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    struct evd_uuid_map units = set_new(definition->scales.count, errors->arena),
                        chosen = set_new(definition->choices.count, errors->arena);
    for (size_t i = 0; i < definition->scales.count; i++) {
        const struct evd_analysis_scale *scale = &definition->scales.items[i];
        if (is_repeated(&units, evd_term_of(scale->unit, errors->arena).key))
            note_item(errors, "/definition/scales", i, "This unit is listed twice.");
        if (scale->factor.size_bytes > 0 &&
            (!evd_decimal_is_valid(scale->factor) || evd_decimal_compare(scale->factor, EVD_TEXT("0")) <= 0))
            note_item(errors, "/definition/scales", i, "A factor is a number above 0, such as 0.1 or 7.");
    }
    for (size_t i = 0; i < definition->exclusions.count; i++)
        if (is_blank(definition->exclusions.items[i].reason))
            note_item(errors, "/definition/exclusions", i, "Say why this study is left out.");
    for (size_t i = 0; i < definition->choices.count; i++)
        if (is_repeated(&chosen, definition->choices.items[i].study))
            note_item(errors, "/definition/choices", i, "This study is listed twice.");
}

void evd_analysis_definition_check(const struct evd_analysis_definition *definition,
                                   const struct evd_arm_sorting *sorting, struct evd_errors *errors) {
    int measure = definition->measure.value, model = definition->model.value;
    bool compares = evd_effect_measure_compares(definition->measure);
    bool has_counts =
        measure == EVD_EFFECT_RR || measure == EVD_EFFECT_OR || measure == EVD_EFFECT_RD || measure == EVD_EFFECT_IRR;
    bool is_common = model == EVD_POOLING_INVERSE_VARIANCE || model == EVD_POOLING_MANTEL_HAENSZEL;
    const struct {
        bool is_broken;
        const char *member, *message;
    } rules[] = {
        {is_blank(definition->name), "name", "Give the analysis a name."},
        {definition->outcomes.count == 0, "outcomes", "Choose an outcome."},
        {definition->times.count == 0, "times", "Choose at least one time."},
        {compares && evd_intervention_find(sorting, definition->intervention) == NULL, "interventionId",
         "Choose one of the review's interventions."},
        {compares && evd_intervention_find(sorting, definition->comparator) == NULL, "comparatorId",
         "Choose one of the review's interventions as the comparator."},
        {definition->comparator.size_bytes > 0 && evd_text_equal(definition->intervention, definition->comparator),
         "comparatorId", "The comparator must differ from the intervention."},
        {!compares && definition->intervention.size_bytes + definition->comparator.size_bytes > 0, "measure",
         "A proportion, a rate or a correlation has no intervention and no comparator."},
        {model == EVD_POOLING_MANTEL_HAENSZEL && !has_counts, "model",
         "Mantel-Haenszel pools risk ratios, odds ratios, risk differences and rate ratios only."},
        {definition->hartung_knapp && is_common, "hartungKnapp", "The Hartung-Knapp interval needs random effects."},
        {definition->subgroups_by_bias && definition->subgroup_question.size_bytes > 0, "subgroupsByBias",
         "Form subgroups by a question or by the risk of bias, not by both."},
        {(definition->subgroups_by_bias || definition->without_high_risk) && evd_uuid_is_nil(definition->bias_form),
         "biasFormId", "Choose the form that judges the risk of bias."},
    };
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (rules[i].is_broken)
            note(errors, evd_text_print(errors->arena, "/definition/%s", rules[i].member), rules[i].message);
    check_lists(definition, errors);
}
