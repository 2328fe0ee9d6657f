/* The numbers of a result, as the API shows them. */
#include "evidenced/synthesis/domain/analysis/pooling.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#include <assert.h>

static struct evd_analysis_interval *plain_interval_of(struct evd_meta_interval interval, struct evd_arena *arena) {
    const struct evd_analysis_interval view = {.lower = evd_meta_decimal(interval.lower, arena),
                                               .upper = evd_meta_decimal(interval.upper, arena)};
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_analysis_interval *limits_of(struct evd_meta_shown shown, struct evd_arena *arena) {
    return plain_interval_of((struct evd_meta_interval){shown.lower, shown.upper}, arena);
}

/* Absent for 0. */
static struct evd_text positive(double number, struct evd_arena *arena) {
    return number > 0 ? evd_meta_decimal(number, arena) : (struct evd_text){0};
}

static struct evd_analysis_test *test_of(struct evd_meta_q_test test, struct evd_arena *arena) {
    if (test.df == 0) return NULL;
    const struct evd_analysis_test view = {.statistic = evd_meta_decimal(test.q, arena),
                                           .df = (int64_t)test.df,
                                           .p = evd_meta_decimal(test.p, arena),
                                           .robust_df = positive(test.robust_df, arena)};
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_analysis_fit *fit_of(const struct evd_meta_fit *fit, struct evd_arena *arena) {
    if (fit == NULL || fit->status != EVD_META_FITTED) return NULL;
    struct evd_analysis_fit view = {.row_count = (int64_t)fit->row_count,
                                    .study_count = (int64_t)fit->study_count,
                                    .estimate = evd_meta_decimal(fit->shown.estimate, arena),
                                    .interval = limits_of(fit->shown, arena),
                                    .p = evd_meta_decimal(fit->p, arena),
                                    .heterogeneity = test_of(fit->heterogeneity, arena),
                                    .robust_df = positive(fit->robust_df, arena),
                                    .is_inconclusive = fit->is_inconclusive,
                                    .participants = positive(fit->participants, arena)};
    if (view.heterogeneity != NULL) view.i2 = evd_meta_decimal(fit->i2, arena);
    if (fit->has_tau2) view.tau2 = evd_meta_decimal(fit->tau2, arena);
    if (fit->has_prediction) view.prediction = limits_of(fit->shown_prediction, arena);
    /* A variance is not transformed. */
    if (fit->has_tau2_interval) view.tau2_interval = plain_interval_of(fit->tau2_interval, arena);
    if (fit->has_levels) {
        view.tau2_between = evd_meta_decimal(fit->tau2_between_studies, arena);
        view.tau2_within = evd_meta_decimal(fit->tau2_within_studies, arena);
    }
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_analysis_arm *arm_of(const struct evd_meta_row *row, const struct evd_meta_arm *arm,
                                       struct evd_arena *arena) {
    enum evd_meta_kind kind = row->data.kind;
    struct evd_analysis_arm view = {0};
    if (arm->n <= 0 && arm->time <= 0) return NULL;
    if (arm->n > 0) view.n = evd_meta_decimal(arm->n, arena);
    if (arm->time > 0) view.time = evd_meta_decimal(arm->time, arena);
    if (kind == EVD_META_EVENTS || kind == EVD_META_PERSON_TIME) view.events = evd_meta_decimal(arm->events, arena);
    if (kind == EVD_META_MEANS && row->experiment_count < 2) {
        view.mean = evd_meta_decimal(arm->mean, arena);
        view.sd = evd_meta_decimal(arm->sd, arena);
    }
    return evd_arena_copy(arena, &view, sizeof view);
}

static void show_row(const struct evd_meta_result *meta, size_t at, struct evd_analysis_row *view,
                     struct evd_arena *arena) {
    const struct evd_meta_row *row = &meta->rows[at];
    const struct evd_meta_row_result *result = &meta->row_results[at];
    view->intervention = arm_of(row, &row->data.intervention, arena);
    view->comparator = arm_of(row, &row->data.comparator, arena);
    if (result->effect.estimability != EVD_META_ESTIMABLE) {
        view->not_estimable = evd_text_from(evd_meta_estimability_reason(result->effect.estimability));
        return;
    }
    view->estimate = evd_meta_decimal(result->shown.estimate, arena);
    view->interval = limits_of(result->shown, arena);
    if (result->has_weight) view->weight = evd_meta_decimal(result->weight, arena);
    view->without = fit_of(&result->without, arena);
    if (result->has_cook_distance) view->cook_distance = evd_meta_decimal(result->cook_distance, arena);
}

/* The regression. */

struct evd_text evd_pooling_regression_refusal(const struct evd_meta_result *meta, struct evd_arena *arena) {
    const struct evd_meta_regression *regression = meta->regression;
    struct evd_text why = {0}, question = {0};
    if (regression == NULL) return why;
    if (regression->status == EVD_META_REGRESSION_CONSTANT || regression->status == EVD_META_REGRESSION_COLLINEAR)
        question = evd_text_cut(meta->settings.moderators[regression->refused_moderator].name, EVD_LIMIT_NAME_BYTES);
    switch (regression->status) {
    case EVD_META_REGRESSION_FITTED: return why;
    case EVD_META_REGRESSION_NO_TOTAL: why = EVD_TEXT("it needs a total over all rows"); break;
    case EVD_META_REGRESSION_TOO_FEW_ROWS:
        why = evd_text_print(arena, "it needs more rows than coefficients, and %zu have every value",
                             regression->row_count);
        break;
    case EVD_META_REGRESSION_CONSTANT:
        why = evd_text_print(arena, "“" EVD_TEXT_FMT "” is the same in all rows", EVD_TEXT_ARG(question));
        break;
    case EVD_META_REGRESSION_COLLINEAR:
        why = evd_text_print(arena, "“" EVD_TEXT_FMT "” is collinear with the questions before it",
                             EVD_TEXT_ARG(question));
        break;
    case EVD_META_REGRESSION_TOO_MANY_COEFFICIENTS:
        why = evd_text_print(arena, "it would have more than %d coefficients", EVD_META_MAX_COEFFICIENTS);
        break;
    case EVD_META_REGRESSION_NOT_CONVERGED: why = EVD_TEXT("its model did not converge"); break;
    }
    return evd_text_print(arena, "There is no meta-regression, because " EVD_TEXT_FMT ".", EVD_TEXT_ARG(why));
}

static struct evd_analysis_coefficient coefficient_of(const struct evd_meta_result *meta, size_t at,
                                                      struct evd_arena *arena) {
    const struct evd_meta_coefficient *each = &meta->regression->coefficients[at];
    const struct evd_text question = at == 0 ? EVD_TEXT("Intercept") : meta->settings.moderators[each->moderator].name;
    const struct evd_text contrast = evd_names_join(each->choice, " v ", each->reference, arena);
    return (struct evd_analysis_coefficient){
        .name = evd_names_join(evd_text_cut(question, EVD_LIMIT_NAME_BYTES), ": ", contrast, arena),
        .estimate = evd_meta_decimal(each->estimate, arena),
        .se = evd_meta_decimal(each->se, arena),
        .interval = plain_interval_of(each->interval, arena),
        .p = evd_meta_decimal(each->p, arena),
        .robust_df = positive(each->robust_df, arena)};
}

static struct evd_analysis_regression *regression_of(const struct evd_meta_result *meta, struct evd_arena *arena) {
    const struct evd_meta_regression *fit = meta->regression;
    struct evd_analysis_regression *view = EVD_NEW(arena, struct evd_analysis_regression);
    *view = (struct evd_analysis_regression){
        .row_count = (int64_t)fit->row_count,
        .lacking = {EVD_NEW_ARRAY(arena, struct evd_text, fit->lacking_count), fit->lacking_count},
        .warning = evd_pooling_regression_refusal(meta, arena)};
    for (size_t i = 0; i < fit->lacking_count; i++)
        view->lacking.items[i] = meta->total_rows[fit->lacking_rows[i]].label;
    if (fit->status != EVD_META_REGRESSION_FITTED) return view;
    for (size_t i = 0; i < fit->coefficient_count; i++)
        *EVD_LIST_APPEND(arena, view->coefficients) = coefficient_of(meta, i, arena);
    view->test = test_of(fit->joint, arena);
    view->heterogeneity = test_of(fit->residual, arena);
    if (fit->has_tau2) view->tau2 = evd_meta_decimal(fit->tau2, arena);
    if (fit->has_levels) {
        view->tau2_between = evd_meta_decimal(fit->tau2_between_studies, arena);
        view->tau2_within = evd_meta_decimal(fit->tau2_within_studies, arena);
    }
    if (fit->has_few_studies)
        view->warning =
            EVD_TEXT("There are fewer than ten studies for each coefficient, so this result is unreliable.");
    view->is_inconclusive = fit->is_inconclusive;
    if (fit->is_inconclusive)
        view->warning =
            EVD_TEXT("A cluster-robust test has fewer than 4 degrees of freedom, so nothing can be concluded from it.");
    return view;
}

/* The whole result. */

static void show_subgroups(struct evd_pooling *pooling, struct evd_arena *arena) {
    const struct evd_meta_result *meta = &pooling->meta;
    struct evd_analysis_result *view = &pooling->view;
    view->subgroups.items = EVD_NEW_ARRAY(arena, struct evd_analysis_subgroup, pooling->subgroup_order.count);
    for (size_t place = 0; place < pooling->subgroup_order.count; place++)
        for (const struct evd_meta_subgroup *each = meta->subgroups; each < meta->subgroups + meta->subgroup_count;
             each++)
            if (evd_text_equal(each->name, pooling->subgroup_order.items[place]))
                view->subgroups.items[view->subgroups.count++] =
                    (struct evd_analysis_subgroup){.name = each->name,
                                                   .pooled = fit_of(&each->fit, arena),
                                                   .unconverted = fit_of(each->unconverted, arena)};
    view->subgroup_test = test_of(meta->subgroup_test, arena);
}

static void show_settings(struct evd_pooling *pooling, struct evd_arena *arena) {
    static const int totals[] = {[EVD_META_ALL_TOTALS] = EVD_TOTALS_ALL,
                                 [EVD_META_SUBTOTALS_ONLY] = EVD_TOTALS_SUBTOTALS,
                                 [EVD_META_NO_TOTALS] = EVD_TOTALS_NONE};
    static const struct evd_text overlaps[] = {[EVD_OVERLAP_CONTROL] = EVD_TEXT_INIT("control"),
                                               [EVD_OVERLAP_UNDECLARED] = EVD_TEXT_INIT("undeclared"),
                                               [EVD_OVERLAP_PARTICIPANTS] = EVD_TEXT_INIT("participants")};
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(pooling->meta.settings.measure);
    char initial = measure->name[0];
    pooling->view.measure_name =
        evd_text_print(arena, "%c%s", initial >= 'a' ? initial - 'a' + 'A' : initial, measure->name + 1);
    pooling->view.tests_effect = measure->no_effect != NULL;
    pooling->view.totals = evd_name_of(totals[pooling->meta.settings.totals]);
    pooling->view.overlap = overlaps[pooling->overlap];
}

static void show_asymmetry(const struct evd_meta_egger *test, struct evd_analysis_result *view,
                           struct evd_arena *arena) {
    view->egger = test_of(
        (struct evd_meta_q_test){.q = test->t, .p = test->p, .df = test->df, .robust_df = test->robust_df}, arena);
    if (view->egger == NULL) return;
    view->asymmetry_test = evd_text_from(test->is_peters      ? "peters"
                                         : test->is_corrected ? "pustejovskyRodgers"
                                                              : "egger");
}

static void show_other_correlations(const struct evd_meta_result *meta, struct evd_analysis_result *view,
                                    struct evd_arena *arena) {
    view->other_correlations.count = 0;
    for (size_t i = 0; i < meta->other_correlation_count; i++)
        *EVD_LIST_APPEND(arena, view->other_correlations) = (struct evd_analysis_other_correlation){
            .correlation = evd_meta_decimal(meta->other_correlations[i].correlation, arena),
            .pooled = fit_of(&meta->other_correlations[i].fit, arena)};
}

static void show_other_model(struct evd_analysis_result *view, const struct evd_meta_subgroup *subgroup,
                             const char *key, const char *name, struct evd_meta_shown shown, struct evd_arena *arena) {
    const struct evd_analysis_other_model other = {.key = evd_text_from(key),
                                                   .name = evd_text_from(name),
                                                   .is_subtotal = subgroup != NULL,
                                                   .subgroup = subgroup != NULL ? subgroup->name : (struct evd_text){0},
                                                   .estimate = evd_meta_decimal(shown.estimate, arena),
                                                   .interval = limits_of(shown, arena)};
    *EVD_LIST_APPEND(arena, view->other_models) = other;
}

static void show_other_models(const struct evd_meta_result *meta, struct evd_analysis_result *view,
                              struct evd_arena *arena) {
    view->other_models.count = 0;
    for (size_t i = 0; i <= meta->subgroup_count; i++) {
        const struct evd_meta_subgroup *subgroup = i == 0 ? NULL : &meta->subgroups[i - 1];
        const struct evd_meta_fit *fit = i == 0 ? &meta->overall : &subgroup->fit;
        const struct evd_meta_fragility *fragility = &fit->fragility;
        if (!evd_meta_fit_pools(fit)) continue;
        if (fragility->models_disagree)
            show_other_model(view, subgroup, "otherModel",
                             evd_meta_model_name(fragility->other_model, meta->settings.measure), fragility->other,
                             arena);
        if (fragility->is_narrower_than_wald)
            show_other_model(view, subgroup, "wald", "Wald interval", fragility->wald, arena);
    }
}

static void count_designs(struct evd_pooling *pooling, struct evd_arena *arena) {
    struct evd_uuid_map counted;
    evd_uuid_map_init(&counted, arena, pooling->meta.row_count + 1);
    pooling->view.trial_count = pooling->view.observational_count = 0;
    for (size_t i = 0; pooling->details != NULL && i < pooling->meta.row_count; i++) {
        const evd_uuid study = pooling->meta.rows[i].study_id;
        if (pooling->meta.row_results[i].effect.estimability != EVD_META_ESTIMABLE ||
            !evd_uuid_map_add(&counted, study))
            continue;
        pooling->view.trial_count += pooling->details[i].design == EVD_DESIGN_TRIAL;
        pooling->view.observational_count += evd_design_is_observational(pooling->details[i].design);
    }
}

void evd_pooling_show_numbers(struct evd_pooling *pooling, struct evd_arena *arena) {
    const struct evd_meta_result *meta = &pooling->meta;
    struct evd_analysis_result *view = &pooling->view;
    assert(meta->row_count == view->rows.count);
    for (size_t i = 0; i < meta->row_count; i++)
        show_row(meta, i, &view->rows.items[i], arena);
    view->pooled = fit_of(&meta->overall, arena);
    view->unconverted = fit_of(meta->unconverted, arena);
    show_subgroups(pooling, arena);
    show_settings(pooling, arena);
    count_designs(pooling, arena);
    if (meta->regression != NULL) view->regression = regression_of(meta, arena);
    show_asymmetry(&meta->egger, view, arena);
    show_other_correlations(meta, view, arena);
    show_other_models(meta, view, arena);
    view->suggests_hartung_knapp = meta->suggests_hartung_knapp;
}
