#include "evidenced/synthesis/domain/definition/defaults.h"

#include "evidenced/records/level.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/review_methods.h"

static bool omits(struct evd_texts given, const char *member) {
    return !evd_texts_contain(given, evd_text_from(member));
}

/* Several members name the model together, so it gets a default only if none of them is set. */
static bool names_model(const struct evd_analysis_definition *definition) {
    return definition->model.value != 0 || definition->peto || definition->mantel_haenszel_random ||
           definition->three_level || definition->results_apart || definition->glmm ||
           definition->row_correlation.size_bytes > 0;
}

static bool has_random_effects(const struct evd_analysis_definition *definition) {
    const int model = evd_analysis_base_model(definition);
    return model == EVD_POOLING_REML || model == EVD_POOLING_DERSIMONIAN_LAIRD;
}

static void add_model(struct evd_analysis_definition *definition, struct evd_texts given,
                      struct evd_analysis_context context) {
    if (!names_model(definition)) {
        struct evd_analysis_definition next = *definition;
        next.glmm = omits(given, "glmm") && !definition->freeman_tukey &&
                    evd_analysis_measure(definition)->source == EVD_RESULT_PROPORTION;
        next = evd_definition_with_methods(&next, context.methods);
        next.hartung_knapp = definition->hartung_knapp;
        if (next.hartung_knapp && !has_random_effects(&next)) next.model = evd_name_of(EVD_POOLING_REML);
        if (!omits(given, "model")) next.model = definition->model;
        *definition = next;
    }
    if (omits(given, "hartungKnapp") && has_random_effects(definition) && !definition->three_level)
        definition->hartung_knapp = context.methods->hartung_knapp;
}

/* Empty unless its first outcome is listed with one. */
static struct evd_text listed_unit(const struct evd_analysis_definition *definition,
                                   const struct evd_glossary *glossary, struct evd_arena *scratch) {
    const struct evd_meta_measure_info *measure = evd_analysis_measure(definition);
    if (definition->outcomes.count == 0 || !(measure->has_unit || measure->kind == EVD_META_MEANS)) return EVD_TEXT("");
    const struct evd_term outcome =
        evd_named_outcome(EVD_NAMED_IDS(definition), definition->form, definition->outcomes.items[0], scratch);
    const struct evd_glossary_entry *listed = evd_glossary_find(glossary, outcome.key);
    return listed == NULL ? EVD_TEXT("") : evd_glossary_unit(listed);
}

evd_uuid evd_bias_form_choose(evd_uuid form, struct evd_uuids judging) {
    if (evd_uuids_contain(judging, form)) return form;
    return judging.count == 1 ? judging.items[0] : evd_uuid_nil();
}

static evd_uuid bias_form_for(evd_uuid form, struct evd_analysis_context context, struct evd_arena *scratch) {
    struct evd_uuids judging = {0};
    for (const struct evd_glossary_form *each = context.glossary->forms; each != NULL; each = each->next)
        if (each->judges_bias && (evd_uuid_equal(each->id, form) || evd_uuids_contain(context.staged_forms, each->id)))
            *EVD_LIST_APPEND(scratch, judging) = each->id;
    return evd_bias_form_choose(form, judging);
}

struct evd_analysis_definition evd_definition_with_defaults(const struct evd_analysis_definition *definition,
                                                            struct evd_texts given, struct evd_analysis_context context,
                                                            struct evd_arena *scratch) {
    struct evd_analysis_definition next = *definition;
    const struct evd_analysis_definition *main_analysis = context.main_analysis;
    add_model(&next, given, context);
    if (context.glossary != NULL) {
        const struct evd_text unit = listed_unit(&next, context.glossary, scratch);
        if (omits(given, "unit") && unit.size_bytes > 0) next.unit = unit;
        if (omits(given, "biasFormId")) next.bias_form = bias_form_for(next.form, context, scratch);
    }
    if (omits(given, "predictionInterval"))
        next.prediction = main_analysis != NULL ? main_analysis->prediction : evd_name_of(EVD_PREDICTION_T);
    if (omits(given, "asymmetryTest")) next.asymmetry_test = evd_proposed_asymmetry_test(&next, context.methods);
    if (omits(given, "criticalRisk") && context.level >= EVD_LEVEL_SAFE_DEFAULTS)
        next.critical_risk = main_analysis != NULL && main_analysis->critical_risk.value != 0
                                 ? main_analysis->critical_risk
                                 : evd_name_of(EVD_CRITICAL_LEFT_OUT);
    return next;
}

void evd_definition_keep_rows(struct evd_analysis_definition *next, const struct evd_analysis_definition *stored,
                              struct evd_texts given) {
    if (stored->row_correlation.size_bytes > 0 && next->row_correlation.size_bytes == 0 && omits(given, "resultsApart"))
        next->results_apart = next->three_level && next->shared_control.value == 0;
}
