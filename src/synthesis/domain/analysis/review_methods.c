#include "evidenced/synthesis/domain/analysis/review_methods.h"

#include "evidenced/domain/error_codes.h"
#include "evidenced/synthesis/domain/analysis/method.h"

const struct evd_review_methods *evd_review_methods_of(const struct evd_analysis_plan *plan) {
    static const struct evd_review_methods defaults = {.model.value = EVD_POOLING_REML, .regression_test = true};
    return plan->methods != NULL ? plan->methods : &defaults;
}

struct evd_analysis_definition evd_definition_with_methods(const struct evd_analysis_definition *definition,
                                                           const struct evd_review_methods *methods) {
    struct evd_analysis_definition next = *definition;
    const bool has_strata = evd_analysis_measure(definition)->strata == EVD_STRATA_MANTEL_HAENSZEL;
    next.model = methods->model.value == EVD_POOLING_MANTEL_HAENSZEL && !has_strata
                     ? evd_name_of(EVD_POOLING_INVERSE_VARIANCE)
                     : methods->model;
    next.hartung_knapp = methods->hartung_knapp;
    next.mantel_haenszel_random = next.three_level = next.results_apart = false;
    /* The methods cannot name the GLMM, so their REML stands for both. */
    next.glmm = evd_analysis_model(definition) == EVD_META_GLMM && methods->model.value == EVD_POOLING_REML;
    next.row_correlation = (struct evd_text){0};
    return next;
}

static bool have_same_model(const struct evd_analysis_definition *a, const struct evd_analysis_definition *b) {
    return evd_analysis_model(a) == evd_analysis_model(b) && a->hartung_knapp == b->hartung_knapp;
}

struct evd_analysis_definition evd_definition_following(const struct evd_analysis_definition *definition,
                                                        const struct evd_review_methods *methods) {
    if (evd_analysis_model(definition) != EVD_META_GLMM) return evd_definition_with_methods(definition, methods);
    struct evd_analysis_definition next = *definition;
    next.hartung_knapp = methods->hartung_knapp;
    return next;
}

bool evd_analysis_follows(const struct evd_analysis *analysis, const struct evd_review_methods *methods) {
    const struct evd_analysis_definition following = evd_definition_with_methods(analysis->definition, methods);
    return !analysis->has_own_model && have_same_model(analysis->definition, &following);
}

bool evd_analysis_takes_changes(const struct evd_analysis *analysis, const struct evd_review_methods *earlier) {
    const struct evd_analysis_definition following = evd_definition_following(analysis->definition, earlier);
    return !analysis->has_own_model && have_same_model(analysis->definition, &following);
}

bool evd_analysis_keeps_assumed_correlation(const struct evd_analysis *stored,
                                            const struct evd_analysis_definition *next) {
    return stored != NULL && next != NULL && stored->is_correlation_assumed &&
           evd_text_equal(stored->definition->row_correlation, next->row_correlation);
}

bool evd_analysis_keeps_own_model(const struct evd_analysis *stored, const struct evd_analysis_definition *next) {
    return stored->has_own_model && have_same_model(stored->definition, next);
}

static bool is_ratio_of_counts(const struct evd_analysis_definition *definition) {
    const struct evd_meta_measure_info *measure = evd_analysis_measure(definition);
    return measure->is_ratio && evd_meta_measure_allows_peters(measure);
}

struct evd_name evd_proposed_asymmetry_test(const struct evd_analysis_definition *definition,
                                            const struct evd_review_methods *methods) {
    if (evd_meta_measure_is_proportion(evd_analysis_measure(definition))) return evd_name_of(EVD_ASYMMETRY_UNTESTED);
    return evd_name_of(is_ratio_of_counts(definition) && methods->ratio_test.value == 0 ? EVD_ASYMMETRY_PETERS : 0);
}

struct evd_name evd_asymmetry_test_after(const struct evd_analysis_definition *definition,
                                         const struct evd_review_methods *earlier,
                                         const struct evd_review_methods *methods) {
    const int test = definition->asymmetry_test.value;
    const bool was_proposed = test != 0 && test == evd_proposed_asymmetry_test(definition, earlier).value;
    return was_proposed ? evd_proposed_asymmetry_test(definition, methods) : definition->asymmetry_test;
}

/* Applies new methods to the plan. Each analysis keeps its timestamp, because that determines what its names meant. */
void evd_plan_choose_methods(struct evd_analysis_plan *plan, struct evd_review_methods methods, bool changes_all,
                             struct evd_arena *arena) {
    const struct evd_review_methods *earlier = evd_review_methods_of(plan);
    plan->analyses.items =
        evd_arena_copy(arena, plan->analyses.items, plan->analyses.count * sizeof *plan->analyses.items);
    for (struct evd_analysis *each = plan->analyses.items; each < plan->analyses.items + plan->analyses.count; each++) {
        const struct evd_analysis_definition *stored = each->definition,
                                             following = changes_all ? evd_definition_with_methods(stored, &methods)
                                                                     : evd_definition_following(stored, &methods);
        /* Correlated rows are a fact about the data, and their model is fitted by REML already. */
        const bool is_kept =
            evd_analysis_model(stored) == EVD_META_CORRELATED && methods.model.value == EVD_POOLING_REML;
        const bool follows = (changes_all && !is_kept) || evd_analysis_takes_changes(each, earlier);
        struct evd_analysis_definition next = follows && !have_same_model(stored, &following) ? following : *stored;
        next.asymmetry_test = evd_asymmetry_test_after(stored, earlier, &methods);
        /* Leaving a default may only have anticipated this choice. */
        each->is_correlation_assumed = evd_analysis_keeps_assumed_correlation(each, &next);
        each->has_own_model = !follows && (plan->methods != NULL || stored->role.value == EVD_ANALYSIS_SENSITIVITY);
        if (have_same_model(stored, &next) && next.asymmetry_test.value == stored->asymmetry_test.value) continue;
        each->definition = evd_arena_copy(arena, &next, sizeof next);
        each->version++;
    }
    methods.version = earlier->version + 1;
    plan->methods = evd_arena_copy(arena, &methods, sizeof methods);
}

struct evd_asymmetry_methods evd_asymmetry_methods_of(const struct evd_analysis_definition *definition,
                                                      const struct evd_analysis_plan *plan) {
    const struct evd_review_methods *methods = evd_review_methods_of(plan);
    const int own = definition->trim_fill_estimator.value, estimator = own != 0 ? own : methods->trim_fill.value;
    const int test = definition->asymmetry_test.value;
    const bool is_correlated = evd_meta_model_info(evd_analysis_model(definition))->is_correlated;
    const bool review_has_peters = methods->ratio_test.value == EVD_RATIO_TEST_PETERS && is_ratio_of_counts(definition);
    return (struct evd_asymmetry_methods){
        .omits_regression = !methods->regression_test || test == EVD_ASYMMETRY_UNTESTED,
        .has_begg = methods->begg_test && test != EVD_ASYMMETRY_UNTESTED && !is_correlated,
        .has_trim_fill = estimator != 0 && !is_correlated,
        .forgoes_regression = plan->methods != NULL && methods->regression_test && test == EVD_ASYMMETRY_UNTESTED,
        .forgoes_begg = methods->begg_test && test != EVD_ASYMMETRY_UNTESTED && is_correlated,
        .forgoes_trim_fill = estimator != 0 && is_correlated,
        .trims_by_r0 = estimator == EVD_ESTIMATOR_R0,
        .prefers_peters = test == 0 ? review_has_peters : test == EVD_ASYMMETRY_PETERS};
}

void evd_review_methods_check(const struct evd_review_methods *methods, struct evd_errors *errors) {
    const int model = methods->model.value;
    if (methods->hartung_knapp && (model == EVD_POOLING_INVERSE_VARIANCE || model == EVD_POOLING_MANTEL_HAENSZEL))
        evd_errors_add(errors, EVD_TEXT("/methods/hartungKnapp"), evd_error_code_name(EVD_ERROR_INVALID_ANALYSIS),
                       EVD_TEXT("The Hartung-Knapp interval needs random effects."));
}
