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
    next.mantel_haenszel_random = next.three_level = next.glmm = false;
    return next;
}

static bool have_same_model(const struct evd_analysis_definition *a, const struct evd_analysis_definition *b) {
    return evd_analysis_model(a) == evd_analysis_model(b) && a->hartung_knapp == b->hartung_knapp;
}

bool evd_analysis_follows(const struct evd_analysis *analysis, const struct evd_review_methods *methods) {
    const struct evd_analysis_definition following = evd_definition_with_methods(analysis->definition, methods);
    return !analysis->has_own_model && have_same_model(analysis->definition, &following);
}

bool evd_analysis_keeps_own_model(const struct evd_analysis *stored, const struct evd_analysis_definition *next) {
    return stored->has_own_model && have_same_model(stored->definition, next);
}

struct evd_analysis_definition evd_definition_in_plan(const struct evd_analysis_definition *definition,
                                                      const struct evd_analysis_plan *plan) {
    const bool has_own = definition->model.value != 0 || definition->hartung_knapp || definition->peto ||
                         definition->mantel_haenszel_random || definition->three_level || definition->glmm;
    return has_own || plan->methods == NULL ? *definition : evd_definition_with_methods(definition, plan->methods);
}

/* An analysis keeps its time, because that says what its names meant. */
void evd_plan_choose_methods(struct evd_analysis_plan *plan, struct evd_review_methods methods, bool changes_all,
                             struct evd_arena *arena) {
    const struct evd_review_methods *earlier = evd_review_methods_of(plan);
    plan->analyses.items =
        evd_arena_copy(arena, plan->analyses.items, plan->analyses.count * sizeof *plan->analyses.items);
    for (struct evd_analysis *each = plan->analyses.items; each < plan->analyses.items + plan->analyses.count; each++) {
        if (!changes_all && !evd_analysis_follows(each, earlier)) {
            /* Leaving a default may only have anticipated this choice. */
            each->has_own_model = plan->methods != NULL || each->definition->role.value == EVD_ANALYSIS_SENSITIVITY;
            continue;
        }
        const struct evd_analysis_definition next = evd_definition_with_methods(each->definition, &methods);
        each->has_own_model = false;
        if (have_same_model(each->definition, &next)) continue;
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
    return (struct evd_asymmetry_methods){.omits_regression = !methods->regression_test,
                                          .has_begg = methods->begg_test,
                                          .has_trim_fill = estimator != 0,
                                          .trims_by_r0 = estimator == EVD_ESTIMATOR_R0};
}

void evd_review_methods_check(const struct evd_review_methods *methods, struct evd_errors *errors) {
    const int model = methods->model.value;
    if (methods->hartung_knapp && (model == EVD_POOLING_INVERSE_VARIANCE || model == EVD_POOLING_MANTEL_HAENSZEL))
        evd_errors_add(errors, EVD_TEXT("/methods/hartungKnapp"), evd_error_code_name(EVD_ERROR_INVALID_ANALYSIS),
                       EVD_TEXT("The Hartung-Knapp interval needs random effects."));
}
