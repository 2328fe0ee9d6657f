#include "synthesis/domain/amendments/setting_lines.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "synthesis/domain/amendments/change_text.h"
#include "synthesis/domain/selection/moderators.h"

static const char *model_name(const struct evd_analysis_definition *definition) {
    switch (evd_analysis_model(definition)) {
    case EVD_META_REML: break;
    case EVD_META_DERSIMONIAN_LAIRD: return "random effects (DerSimonian-Laird)";
    case EVD_META_INVERSE_VARIANCE: return "common effect (inverse variance)";
    case EVD_META_MANTEL_HAENSZEL: return "common effect (Mantel-Haenszel)";
    case EVD_META_MANTEL_HAENSZEL_RANDOM: return "random effects (Mantel-Haenszel)";
    case EVD_META_THREE_LEVEL: return "random effects in three levels (REML)";
    case EVD_META_GLMM: return "random effects (GLMM)";
    case EVD_META_CORRELATED: return "random effects for correlated results (REML)";
    }
    return "random effects (REML)";
}

static void add_line(struct evd_lines *out, const char *label, const char *text) {
    evd_lines_add(out, label, evd_text_from(text));
}

/* Adds the list as one line, so that a change shows the whole list before and after. */
static void add_list(struct evd_lines *out, const char *label, struct evd_texts items) {
    for (size_t i = 0, count = 0; i < items.count; i++) {
        if (items.items[i].size_bytes == 0) continue;
        if (count++ == 0)
            evd_lines_add(out, label, items.items[i]);
        else
            evd_buffer_print(&out->text, "; " EVD_TEXT_FMT, EVD_TEXT_ARG(items.items[i]));
    }
}

static struct evd_texts new_texts(size_t count, struct evd_arena *arena) {
    return (struct evd_texts){EVD_NEW_ARRAY(arena, struct evd_text, count), count};
}

static void add_subject(struct evd_lines *out, const struct evd_analysis_definition *definition,
                        const struct evd_arm_sorting *sorting) {
    if (sorting != NULL) {
        const struct evd_intervention *intervention = evd_intervention_find(sorting, definition->intervention),
                                      *comparator = evd_intervention_find(sorting, definition->comparator);
        if (intervention != NULL) evd_lines_add(out, "Intervention: ", intervention->name);
        if (comparator != NULL) evd_lines_add(out, "Comparator: ", comparator->name);
    }
    add_list(out, "Outcomes: ", definition->outcomes);
    add_list(out, "Times: ", definition->times);
    if (definition->window == NULL) return;
    evd_lines_add(out, "Earliest time: ", definition->window->from);
    evd_lines_add(out, "Latest time: ", definition->window->to);
    evd_lines_add(out, "Preferred time: ", definition->window->preferred);
}

static struct evd_text grouping_of(const struct evd_analysis_definition *definition,
                                   const struct evd_question_names *names, struct evd_review_scope scope,
                                   struct evd_arena *arena) {
    struct evd_text by = evd_name_text(&evd_names_subgroup_kind, definition->subgroups_within);
    if (definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS)
        by = evd_text_from(evd_review_message(scope, "{subjects}", arena));
    if (definition->subgroups_by_bias) by = EVD_TEXT("risk of bias");
    if (definition->subgroup_question.size_bytes > 0)
        by = evd_question_name(names, definition, definition->subgroup_question, arena);
    return by.size_bytes == 0 ? EVD_TEXT("none") : evd_names_join(EVD_TEXT("by"), " ", by, arena);
}

static void add_moderators(struct evd_lines *out, const struct evd_analysis_definition *definition,
                           const struct evd_question_names *names, struct evd_review_scope scope) {
    struct evd_arena *arena = out->text.arena;
    const struct evd_texts subgroups = new_texts(definition->subgroups.count, arena),
                           moderators = new_texts(definition->moderators.count, arena);
    for (size_t i = 0; i < subgroups.count; i++) {
        const struct evd_listed_subgroup *each = &definition->subgroups.items[i];
        const bool has_range = evd_listed_subgroup_has_range(each);
        subgroups.items[i] = evd_names_join(
            each->name, ": ", has_range ? evd_range_words(each->from, each->to, arena) : EVD_TEXT(""), arena);
    }
    for (size_t i = 0; i < moderators.count; i++) {
        moderators.items[i] = evd_question_name(names, definition, definition->moderators.items[i], arena);
        if (evd_texts_contain(definition->log_moderators, definition->moderators.items[i]))
            moderators.items[i] = evd_text_print(arena, "ln(" EVD_TEXT_FMT ")", EVD_TEXT_ARG(moderators.items[i]));
    }
    evd_lines_add(out, "Subgroups: ", grouping_of(definition, names, scope, arena));
    add_list(out, "Listed subgroups: ", subgroups);
    if (definition->only_listed_subgroups) add_line(out, "Other subgroups: ", "left out");
    add_list(out, "Meta-regression on: ", moderators);
}

static void add_conversions(struct evd_lines *out, const struct evd_analysis_conversions *conversions) {
    if (conversions == NULL) return;
    if (conversions->medians) add_line(out, "Converted: ", "medians to means");
    if (conversions->tests) add_line(out, "Converted: ", "p and t values to SDs and standard errors");
    if (conversions->other_studies) add_line(out, "Missing SDs: ", "taken from the other studies");
    if (conversions->other_measures) add_line(out, "Converted: ", "odds ratios, SMDs and correlations");
    if (conversions->other_ratios) add_line(out, "Pooled together: ", "odds, risk and hazard ratios");
    evd_lines_add(out, "Correlation of baseline and final scores: ", conversions->change_correlation);
    evd_lines_add(out, "Risk with the comparator: ", conversions->comparator_risk);
}

static void add_measure(struct evd_lines *out, const struct evd_analysis_definition *definition) {
    if (definition->single_mean || definition->ratio_of_means)
        add_line(out, "Measure: ", definition->single_mean ? "mean of one group" : "ratio of means");
    else
        evd_lines_add(out, "Measure: ", evd_name_text(&evd_names_effect_measure, definition->measure));
    if (definition->score.value != 0)
        add_line(out,
                 "Scores: ", definition->score.value == EVD_SCORE_CHANGE ? "changes from baseline" : "final scores");
    if (definition->freeman_tukey) add_line(out, "Transformation: ", "Freeman-Tukey");
    for (size_t i = 0; i < definition->healthy_values.count; i++) {
        const struct evd_healthy_value *each = &definition->healthy_values.items[i];
        evd_lines_add(out, evd_uuid_is_nil(each->study) ? "Healthy value: " : "A study's healthy value: ",
                      evd_names_join(each->value, " ", each->unit, out->text.arena));
    }
    add_conversions(out, definition->conversions);
}

static const char *row_unit(const struct evd_analysis_definition *definition) {
    if (evd_analysis_has_row_per_result(definition)) return "one for each result";
    return definition->experiments_apart ? "one for each experiment" : "one for each study";
}

static void add_model(struct evd_lines *out, const struct evd_analysis_definition *definition,
                      struct evd_review_scope scope) {
    static const char *const tests[EVD_END_OF_asymmetry_test] = {[EVD_NONE_OF_asymmetry_test] = "",
                                                                 [EVD_ASYMMETRY_EGGER] = "Egger's",
                                                                 [EVD_ASYMMETRY_PETERS] = "Peters'",
                                                                 [EVD_ASYMMETRY_UNTESTED] = "none"};
    const struct evd_meta_measure_info *measure = evd_analysis_measure(definition);
    const int test = definition->asymmetry_test.value;
    add_line(out, "Model: ", model_name(definition));
    evd_lines_add(out, evd_review_message(scope, "Correlation of results that share {subjects}: ", out->text.arena),
                  definition->row_correlation);
    if (definition->prediction.value == EVD_PREDICTION_T)
        add_line(out, "Prediction interval: ", "by t, from five studies");
    add_line(out, "Test of asymmetry: ",
             test == EVD_ASYMMETRY_EGGER && measure->is_standardised ? "Pustejovsky–Rodgers" : tests[test]);
    add_line(out, "Rows: ", row_unit(definition));
    if (definition->shared_control.value == EVD_SHARED_CONTROL_COMBINED)
        add_line(out, "Arms that share a control: ", "combined in the total");
    if (definition->trim_fill_estimator.value == EVD_ESTIMATOR_R0) add_line(out, "Estimator of trim and fill: ", "R0");
    add_line(out, "Interval: ", evd_meta_interval_name(evd_analysis_model(definition), definition->hartung_knapp));
    add_line(out, "Peto's method: ", measure->strata == EVD_STRATA_PETO ? "used" : "not used");
    if (definition->conventions.value == EVD_CONVENTIONS_REVMAN5) add_line(out, "Conventions: ", "RevMan 5's");
}

static void add_restriction(struct evd_lines *out, const struct evd_analysis_definition *definition,
                            const struct evd_analysis_restriction *restriction,
                            const struct evd_question_names *names) {
    struct evd_arena *arena = out->text.arena;
    const char *name = evd_question_name(names, definition, restriction->question, arena).bytes,
               *label = EVD_META_PRINT(arena, "Restricted by %s to: ", name);
    const struct evd_texts choices = new_texts(restriction->choices.count, arena);
    for (size_t i = 0; i < choices.count; i++)
        choices.items[i] = evd_question_option_name(names, definition->form, restriction->question,
                                                    restriction->choices.items[i], arena);
    add_list(out, label, choices);
    if (restriction->from.size_bytes + restriction->to.size_bytes > 0)
        evd_lines_add(out, label, evd_range_words(restriction->from, restriction->to, arena));
    if (restriction->unanswered.value != 0)
        add_line(out, EVD_META_PRINT(arena, "Results without an answer to %s: ", name),
                 restriction->unanswered.value == EVD_UNANSWERED_KEPT ? "included" : "left out");
}

struct evd_texts evd_setting_lines(const struct evd_analysis_definition *definition,
                                   const struct evd_arm_sorting *sorting, const struct evd_question_names *names,
                                   struct evd_review_scope scope, struct evd_arena *arena) {
    struct evd_lines out = evd_lines_new(arena);
    add_subject(&out, definition, sorting);
    add_moderators(&out, definition, names, scope);
    add_measure(&out, definition);
    add_model(&out, definition, scope);
    add_line(&out, "Studies at high risk of bias: ", definition->without_high_risk ? "left out" : "included");
    if (definition->critical_risk.value == EVD_CRITICAL_INCLUDED)
        add_line(&out, "Results at critical risk of bias: ", "included");
    for (size_t i = 0; i < definition->restrictions.count; i++)
        add_restriction(&out, definition, &definition->restrictions.items[i], names);
    for (size_t i = 0; i < definition->exclusions.count; i++)
        evd_lines_add(&out, "A study is left out: ", definition->exclusions.items[i].reason);
    return evd_lines_items(&out);
}

struct evd_texts evd_method_lines(const struct evd_review_methods *methods, struct evd_arena *arena) {
    static const char *const ratio_tests[EVD_END_OF_ratio_test] = {
        [EVD_NONE_OF_ratio_test] = "", [EVD_RATIO_TEST_EGGER] = "Egger's", [EVD_RATIO_TEST_PETERS] = "Peters'"};
    const struct evd_text estimator = evd_name_text(&evd_names_trim_fill_estimator, methods->trim_fill);
    struct evd_lines out = evd_lines_new(arena);
    add_line(&out, "Model: ", model_name(&(struct evd_analysis_definition){.model = methods->model}));
    add_line(&out, "Interval: ", evd_meta_interval_name(EVD_META_REML, methods->hartung_knapp));
    add_line(&out, "Regression test of asymmetry: ", methods->regression_test ? "used" : "not used");
    add_line(&out, "Begg's test: ", methods->begg_test ? "used" : "not used");
    evd_lines_add(&out, "Trim and fill: ", methods->trim_fill.value == 0 ? EVD_TEXT("not used") : estimator);
    add_line(&out, "Test for odds and risk ratios: ", ratio_tests[methods->ratio_test.value]);
    return evd_lines_items(&out);
}
