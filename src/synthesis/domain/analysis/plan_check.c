/* What the commands refuse in a definition or a sorting. */
#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/conversion/choices.h"

static void note(struct evd_errors *errors, struct evd_text pointer, const char *message) {
    evd_errors_add(errors, pointer, evd_error_code_name(EVD_ERROR_INVALID_ANALYSIS), evd_text_from(message));
}

static void note_item(struct evd_errors *errors, const char *list, size_t at, const char *message) {
    note(errors, evd_text_print(errors->arena, "%s/%zu", list, at), message);
}

static bool is_unknown(const struct evd_arm_sorting *sorting, struct evd_text id) {
    return id.size_bytes > 0 && evd_intervention_find(sorting, id) == NULL;
}

void evd_arm_sorting_check(const struct evd_analysis_plan *plan, struct evd_errors *errors) {
    const struct evd_arm_sorting *sorting = plan->sorting;
    struct evd_arena *arena = errors->arena;
    struct evd_uuid_map names = evd_uuid_map_of(arena, sorting->interventions.count),
                        arms = evd_uuid_map_of(arena, sorting->arms.count);
    for (size_t i = 0; i < sorting->interventions.count; i++) {
        const struct evd_intervention *each = &sorting->interventions.items[i];
        if (evd_text_is_blank(each->id) || evd_intervention_find(sorting, each->id) != each)
            note_item(errors, "/sorting/interventions", i, "Each intervention needs an id of its own.");
        if (evd_text_is_blank(each->name) || !evd_uuid_map_add(&names, evd_term_of(each->name, arena).key))
            note_item(errors, "/sorting/interventions", i, "Each intervention needs a name of its own.");
    }
    for (size_t i = 0; i < sorting->arms.count; i++) {
        const struct evd_arm_assignment *each = &sorting->arms.items[i];
        if (!evd_uuid_map_add(&arms, evd_arm_assignment_key(each, arena)))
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

static void check_names(const struct evd_name_assignment *items, size_t count, const char *list,
                        struct evd_term (*term_of)(struct evd_text, struct evd_arena *), struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    struct evd_uuid_map names = evd_uuid_map_of(arena, count), moved = evd_uuid_map_of(arena, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_term name = term_of(items[i].name, arena);
        if (!evd_uuid_map_add(&names, evd_assignment_key(items[i].study, name)))
            note_item(errors, list, i, "This name is sorted twice.");
        if (evd_uuid_is_nil(items[i].study) && !evd_terms_equal(name, term_of(items[i].sorted_as, arena)))
            evd_uuid_map_add(&moved, name.key);
    }
    for (size_t i = 0; i < count; i++)
        if (!evd_text_is_blank(items[i].sorted_as) &&
            evd_uuid_map_get(&moved, term_of(items[i].sorted_as, arena).key) != NULL)
            note_item(errors, list, i, "It is sorted as a name that is itself sorted as another, or is not analysed.");
}

void evd_outcome_sorting_check(const struct evd_outcome_sorting *sorting, struct evd_errors *errors) {
    check_names(sorting->outcomes.items, sorting->outcomes.count, "/outcomeSorting/outcomes", evd_term_of, errors);
    check_names(sorting->times.items, sorting->times.count, "/outcomeSorting/times", evd_term_of_time, errors);
}

/* NULL if nothing is wrong with it. */
static const char *window_fault(const struct evd_time_window *window) {
    if (window == NULL) return NULL;
    const struct evd_text ascending[] = {window->from, window->preferred, window->to};
    struct evd_follow_up last = {0};
    for (size_t i = 0; i < EVD_COUNT_OF(ascending); i++) {
        if (evd_text_is_blank(ascending[i])) continue;
        const struct evd_follow_up each = evd_follow_up_of(evd_text_trim(ascending[i]));
        if (each.kind == EVD_FOLLOW_UP_UNKNOWN || (i > 0 && each.kind == EVD_FOLLOW_UP_BASELINE))
            return "Give each time of a window as a length of follow-up, such as 8 weeks or 6 months.";
        if (last.length > 0 && each.kind != last.kind) return "Give a unit with every time of a window, or with none.";
        if (each.length < last.length) return "A window's start, preferred time and end must be in this order.";
        last = each;
    }
    return NULL;
}

/* Either end may be absent. */
static const char *range_fault(struct evd_text from, struct evd_text to) {
    const bool has_from = from.size_bytes > 0, has_to = to.size_bytes > 0;
    if ((has_from && !evd_decimal_is_valid(from)) || (has_to && !evd_decimal_is_valid(to)))
        return "An end of the range is a number, such as 0.5 or 12.";
    return has_from && has_to && evd_decimal_compare(from, to) > 0 ? "The range must not end below its start." : NULL;
}

static bool ends_below(const struct evd_listed_subgroup *a, const struct evd_listed_subgroup *b) {
    return a->to.size_bytes > 0 && b->from.size_bytes > 0 && evd_decimal_compare(a->to, b->from) < 0;
}

static const char *fault_of_subgroup_range(const struct evd_analysis_definition *definition, size_t at) {
    const struct evd_listed_subgroup *all = definition->subgroups.items;
    const char *fault = range_fault(all[at].from, all[at].to);
    if (definition->subgroup_question.size_bytes == 0) return "Only a subgroup by a number can have a range.";
    for (size_t i = 0; fault == NULL && i < at; i++)
        if (evd_listed_subgroup_has_range(&all[i]) && range_fault(all[i].from, all[i].to) == NULL &&
            !ends_below(&all[i], &all[at]) && !ends_below(&all[at], &all[i]))
            fault = "This range overlaps an earlier one. A range includes both of its ends.";
    return fault;
}

static void check_subgroups(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    struct evd_uuid_map names = evd_uuid_map_of(errors->arena, definition->subgroups.count);
    for (size_t i = 0; i < definition->subgroups.count; i++) {
        const struct evd_listed_subgroup *each = &definition->subgroups.items[i];
        const evd_uuid own = evd_term_of(each->name, errors->arena).key;
        const char *fault = window_fault(each->window);
        if (evd_text_is_blank(each->name) || !evd_uuid_map_add(&names, own))
            fault = "Each subgroup needs a name of its own.";
        for (size_t at = 0; at < each->includes.count; at++) {
            const evd_uuid key = evd_term_of(each->includes.items[at], errors->arena).key;
            if (!evd_uuid_equal(key, own) && !evd_uuid_map_add(&names, key))
                fault = "A name can be in one subgroup only.";
        }
        if (each->window != NULL && definition->subgroups_within.value != EVD_WITHIN_TIME)
            fault = "Only a subgroup by time can have a window.";
        if (fault == NULL && evd_listed_subgroup_has_range(each)) fault = fault_of_subgroup_range(definition, i);
        if (fault != NULL) note_item(errors, "/definition/subgroups", i, fault);
    }
}

static void check_lists(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    struct evd_uuid_map units = evd_uuid_map_of(errors->arena, definition->scales.count),
                        chosen = evd_uuid_map_of(errors->arena, definition->choices.count),
                        changed = evd_uuid_map_of(errors->arena, definition->changes.count),
                        asked = evd_uuid_map_of(errors->arena, definition->moderators.count);
    for (size_t i = 0; i < definition->scales.count; i++) {
        const struct evd_analysis_scale *scale = &definition->scales.items[i];
        if (!evd_uuid_map_add(&units, evd_term_of(scale->unit, errors->arena).key))
            note_item(errors, "/definition/scales", i, "This unit is listed twice.");
        if (scale->factor.size_bytes > 0 &&
            (!evd_decimal_is_valid(scale->factor) || evd_decimal_compare(scale->factor, EVD_TEXT("0")) <= 0))
            note_item(errors, "/definition/scales", i, "A factor is a number above 0, such as 0.1 or 7.");
    }
    for (size_t i = 0; i < definition->exclusions.count; i++)
        if (evd_text_is_blank(definition->exclusions.items[i].reason))
            note_item(errors, "/definition/exclusions", i, "Say why this study is left out.");
    for (size_t i = 0; i < definition->choices.count; i++)
        if (!evd_uuid_map_add(&chosen, definition->choices.items[i].study))
            note_item(errors, "/definition/choices", i, "This study is listed twice.");
    for (size_t i = 0; i < definition->changes.count; i++)
        if (!evd_uuid_map_add(&changed, definition->changes.items[i].study))
            note_item(errors, "/definition/changes", i, "This study is listed twice.");
    for (size_t i = 0; i < definition->moderators.count; i++)
        if (!evd_uuid_map_add(&asked, evd_uuid_derive("moderator", &definition->moderators.items[i], 1)))
            note_item(errors, "/definition/moderators", i, "This question is listed twice.");
}

static void check_logarithms(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    for (size_t i = 0; i < definition->log_moderators.count; i++)
        if (!evd_texts_contain(definition->moderators, definition->log_moderators.items[i]))
            note_item(errors, "/definition/logModerators", i, "This question is not among the moderators.");
}

static void check_healthy_values(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    struct evd_uuid_map seen = evd_uuid_map_of(errors->arena, definition->healthy_values.count);
    for (size_t i = 0; i < definition->healthy_values.count; i++) {
        const struct evd_healthy_value *each = &definition->healthy_values.items[i];
        if (!evd_uuid_map_add(&seen, evd_assignment_key(each->study, evd_term_of(each->unit, errors->arena))))
            note_item(errors, "/definition/healthyValues", i, "This study and unit are listed twice.");
        if (!evd_decimal_is_valid(each->value))
            note_item(errors, "/definition/healthyValues", i, "A healthy value is a number, such as 0 or 85.5.");
    }
}

/*
 * Why the restriction is invalid, or NULL. A missing question is reported by the result instead, because the form can
 * change.
 */
static const char *fault_of_restriction(const struct evd_analysis_restriction *restriction) {
    if (restriction->from.size_bytes > 0 || restriction->to.size_bytes > 0) {
        const char *fault = range_fault(restriction->from, restriction->to);
        return fault == NULL && restriction->choices.count > 0 ? "Give choices or a range, not both." : fault;
    }
    const bool keeps_some = restriction->choices.count > 0 || restriction->unanswered.value == EVD_UNANSWERED_KEPT;
    return keeps_some ? NULL : "Say which answers the analysis is restricted to.";
}

static void check_restrictions(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    struct evd_uuid_map asked = evd_uuid_map_of(errors->arena, definition->restrictions.count);
    for (size_t i = 0; i < definition->restrictions.count; i++) {
        const struct evd_analysis_restriction *each = &definition->restrictions.items[i];
        const char *fault = !evd_uuid_map_add(&asked, evd_uuid_derive("moderator", &each->question, 1))
                                ? "This question is listed twice."
                                : fault_of_restriction(each);
        if (fault != NULL) note_item(errors, "/definition/restrictions", i, fault);
    }
}

static void check_rules(const struct evd_input_rule *rules, size_t count, struct evd_errors *errors) {
    evd_errors_add_broken(errors, EVD_TEXT("/definition"), evd_error_code_name(EVD_ERROR_INVALID_ANALYSIS), rules,
                          count);
}

static bool has_times(const struct evd_analysis_definition *definition) {
    bool has_any = definition->times.count > 0 || definition->window != NULL;
    for (size_t i = 0; definition->subgroups_within.value == EVD_WITHIN_TIME && i < definition->subgroups.count; i++)
        has_any |= definition->subgroups.items[i].window != NULL || definition->subgroups.items[i].includes.count > 0;
    return has_any;
}

static void check_subject(const struct evd_analysis_definition *definition, const struct evd_arm_sorting *sorting,
                          struct evd_errors *errors) {
    const bool has_arms = evd_analysis_base_measure(definition)->has_comparator;
    const bool compares = has_arms && !definition->single_mean;
    const char *bad_window = window_fault(definition->window);
    const struct evd_input_rule rules[] = {
        {evd_text_is_blank(definition->name), "name", "Give the analysis a name."},
        {definition->outcomes.count == 0, "outcomes", "Choose an outcome."},
        {!has_times(definition), "times", "Choose at least one time."},
        {bad_window != NULL, "window", bad_window},
        {has_arms && evd_intervention_find(sorting, definition->intervention) == NULL, "interventionId",
         "Choose one of the review's interventions."},
        {compares && evd_intervention_find(sorting, definition->comparator) == NULL, "comparatorId",
         "Choose one of the review's interventions as the comparator."},
        {definition->comparator.size_bytes > 0 && evd_text_equal(definition->intervention, definition->comparator),
         "comparatorId", "The comparator must differ from the intervention."},
        {definition->single_mean && definition->comparator.size_bytes > 0, "comparatorId",
         "The mean of one group has no comparator."},
        {!has_arms && definition->intervention.size_bytes + definition->comparator.size_bytes > 0, "measure",
         "A proportion, a rate or a correlation has no intervention and no comparator."},
    };
    check_rules(rules, EVD_COUNT_OF(rules), errors);
}

static void check_model(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    const struct evd_meta_measure_info *measure = evd_analysis_base_measure(definition);
    int model = evd_analysis_base_model(definition);
    bool is_common = model == EVD_POOLING_INVERSE_VARIANCE || model == EVD_POOLING_MANTEL_HAENSZEL;
    bool is_mantel_haenszel = model == EVD_POOLING_MANTEL_HAENSZEL || definition->mantel_haenszel_random;
    const struct evd_input_rule rules[] = {
        {is_mantel_haenszel && measure->strata != EVD_STRATA_MANTEL_HAENSZEL, "model",
         "Mantel-Haenszel pools risk ratios, odds ratios, risk differences and rate ratios only."},
        {definition->mantel_haenszel_random && model != EVD_POOLING_DERSIMONIAN_LAIRD, "mantelHaenszelRandom",
         "Mantel-Haenszel random effects need the model DerSimonian-Laird."},
        {definition->hartung_knapp && is_common, "hartungKnapp", "The Hartung-Knapp interval needs random effects."},
        {definition->peto && !measure->is_of_odds, "peto", "Peto's method pools odds ratios only."},
        {definition->peto && is_mantel_haenszel, "peto", "Choose Peto's method or Mantel-Haenszel, not both."},
        {definition->ratio_of_means && (measure->kind != EVD_META_MEANS || measure->is_normalised), "ratioOfMeans",
         "A ratio of means needs the measure MD or SMD."},
        {definition->ratio_of_means && definition->score.value == EVD_SCORE_CHANGE, "ratioOfMeans",
         "A ratio of means needs final scores."},
        {definition->single_mean && (!evd_meta_measure_is_unit_difference(measure) || definition->ratio_of_means),
         "singleMean", "The mean of one group needs the measure MD, and no ratio of means."},
        {definition->three_level && (model != EVD_POOLING_REML || !definition->experiments_apart), "threeLevel",
         "Three levels need the model REML, and a row for each experiment."},
        {definition->results_apart && (!definition->three_level || definition->row_correlation.size_bytes > 0),
         "resultsApart", "Independent rows for each result need three levels, and no correlation."},
        {definition->results_apart && definition->shared_control.value != 0, "sharedControl",
         "With a row for each result, a shared control is always divided."},
        {definition->glmm && !evd_meta_measure_allows_glmm(measure), "glmm",
         "A GLMM pools proportions and rates only."},
        {definition->freeman_tukey && !evd_meta_measure_is_proportion(measure), "freemanTukey",
         "The Freeman-Tukey transformation is for proportions only."},
        {definition->freeman_tukey && (definition->glmm || definition->three_level), "freemanTukey",
         "The Freeman-Tukey transformation is not offered with a GLMM or with three levels."},
    };
    check_rules(rules, EVD_COUNT_OF(rules), errors);
}

static void check_correlation(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    const struct evd_text correlation = definition->row_correlation;
    if (correlation.size_bytes == 0) return;
    const bool is_allowed = evd_decimal_is_valid(correlation) && evd_decimal_compare(correlation, EVD_TEXT("0")) >= 0 &&
                            evd_decimal_compare(correlation, EVD_TEXT("0.9")) <= 0;
    const struct evd_input_rule rules[] = {
        {!is_allowed, "rowCorrelation", "The correlation is a number from 0 to 0.9, such as 0.5."},
        {!definition->three_level, "rowCorrelation", "Correlated rows need three levels."},
        {definition->hartung_knapp, "hartungKnapp", "Correlated rows have a cluster-robust interval."},
        {definition->shared_control.value != 0, "sharedControl",
         "Correlated rows keep a shared control whole, so it is neither divided nor combined."},
    };
    check_rules(rules, EVD_COUNT_OF(rules), errors);
}

/* Absent, or a number that the measure's axis can show. */
static bool is_on_axis(const struct evd_analysis_definition *definition, struct evd_text end) {
    const struct evd_meta_measure_info *measure = evd_analysis_base_measure(definition);
    if (end.size_bytes == 0) return true;
    if (!evd_decimal_is_valid(end)) return false;
    int sign = evd_decimal_compare(end, EVD_TEXT("0"));
    bool is_to_one = evd_decimal_compare(end, EVD_TEXT("1")) <= 0;
    switch (measure->scale) {
    case EVD_META_LOGIT:
    case EVD_META_DOUBLE_ARCSINE: return sign >= 0 && is_to_one;
    case EVD_META_FISHER_Z: return evd_decimal_compare(end, EVD_TEXT("-1")) >= 0 && is_to_one;
    case EVD_META_LOG: return measure->is_ratio ? sign > 0 : sign >= 0;
    case EVD_META_LINEAR: break;
    }
    return !definition->ratio_of_means || sign > 0;
}

static void check_layout(const struct evd_analysis_definition *definition, struct evd_errors *errors) {
    static const char off_axis[] = "An end of the axis is a number that the measure can have. A ratio is above 0.";
    int within = definition->subgroups_within.value;
    bool has_question = definition->subgroup_question.size_bytes > 0;
    bool is_between = has_question || definition->subgroups_by_bias;
    bool has_ends = evd_decimal_is_valid(definition->axis_from) && evd_decimal_is_valid(definition->axis_to);
    const struct evd_input_rule rules[] = {
        {definition->subgroups_by_bias && has_question, "subgroupsByBias",
         "Form subgroups by a question or by the risk of bias, not by both."},
        {within != 0 && is_between, "subgroupsWithin", "Form subgroups within the studies or between them, not both."},
        {within == EVD_WITHIN_ARM && !evd_analysis_measure(definition)->has_comparator, "subgroupsWithin",
         "Subgroups by arm need a comparison."},
        {definition->only_listed_subgroups && (definition->subgroups.count == 0 || (within == 0 && !is_between)),
         "onlyListedSubgroups", "Form subgroups, and list at least one."},
        {(definition->subgroups_by_bias || definition->without_high_risk) && evd_uuid_is_nil(definition->bias_form),
         "biasFormId", "Choose the form that judges the risk of bias."},
        {evd_analysis_uses_appraisal_total(definition) && evd_uuid_is_nil(definition->bias_form), "biasFormId",
         "Choose the form with the appraisal whose total is used."},
        {!is_on_axis(definition, definition->axis_from), "axisFrom", off_axis},
        {!is_on_axis(definition, definition->axis_to), "axisTo", off_axis},
        {has_ends && evd_decimal_compare(definition->axis_from, definition->axis_to) >= 0, "axisTo",
         "The right end of the axis must be above its left end."},
    };
    check_rules(rules, EVD_COUNT_OF(rules), errors);
}

void evd_analysis_definition_check(const struct evd_analysis_definition *definition,
                                   const struct evd_arm_sorting *sorting, struct evd_errors *errors) {
    check_subject(definition, sorting, errors);
    check_model(definition, errors);
    check_correlation(definition, errors);
    check_layout(definition, errors);
    check_lists(definition, errors);
    check_logarithms(definition, errors);
    check_healthy_values(definition, errors);
    check_restrictions(definition, errors);
    check_subgroups(definition, errors);
    evd_conversions_check(definition->conversions, errors);
}

void evd_analysis_main_check(const struct evd_analysis_definition *next, const struct evd_analysis_definition *stored,
                             const struct evd_analysis_plan *plan, struct evd_errors *errors) {
    if (evd_uuid_is_nil(next->main_analysis) ||
        (stored != NULL && evd_uuid_equal(stored->main_analysis, next->main_analysis)))
        return;
    const struct evd_analysis *named = evd_analysis_find(plan, next->main_analysis);
    if (named == NULL || !evd_analysis_stands_alone(named->definition))
        note(errors, EVD_TEXT("/definition/mainAnalysisId"),
             "Name an analysis of this review whose role is main or other.");
}
