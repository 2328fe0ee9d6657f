/* Which totals and tests an analysis has. meta_fit.c fits each of them. */
#include "evidenced/synthesis/domain/analysis/meta.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"
#include "synthesis/domain/analysis/meta_fit.h"
#include "synthesis/domain/correlated/total.h"

#include <assert.h>
#include <math.h>

struct evd_meta_settings evd_meta_settings_for_total(const struct evd_meta_settings *settings) {
    return (struct evd_meta_settings){.measure = settings->measure,
                                      .model = settings->model,
                                      .conventions = settings->conventions,
                                      .is_hartung_knapp = settings->is_hartung_knapp,
                                      .correlation = settings->correlation,
                                      .predicts_by_t = settings->predicts_by_t,
                                      .memo = settings->memo};
}

static void add_funnel(struct evd_meta_result *result, struct evd_meta_table *table, struct evd_arena *arena) {
    const struct evd_meta_fit *overall = &result->overall;
    const size_t fewest =
        result->settings.requests_funnel ? EVD_META_REQUESTED_FUNNEL_MIN_STUDIES : EVD_META_FUNNEL_MIN_STUDIES;
    result->has_funnel =
        overall->status == EVD_META_FITTED && !overall->shown.is_exact && overall->study_count >= fewest;
    if (!result->has_funnel) return;
    evd_meta_table_count(table, EVD_META_ALL); /* selects the sample */
    result->egger = evd_asymmetry_test_of(table, arena);
}

static void add_subgroups(struct evd_meta_result *result, struct evd_meta_table *table, struct evd_arena *arena) {
    struct evd_text *names = EVD_NEW_ARRAY(arena, struct evd_text, table->count);
    for (size_t i = 0; i < table->count; i++) {
        size_t at = 0;
        while (at < result->subgroup_count && !evd_text_equal(names[at], table->rows[i].subgroup))
            at++;
        if (at == result->subgroup_count) names[result->subgroup_count++] = table->rows[i].subgroup;
        table->results[i].subgroup = at;
    }
    result->subgroups = EVD_NEW_ARRAY(arena, struct evd_meta_subgroup, result->subgroup_count);
    for (size_t i = 0; i < result->subgroup_count; i++)
        result->subgroups[i] = (struct evd_meta_subgroup){.name = names[i],
                                                          .is_unstated = names[i].size_bytes == 0,
                                                          .fit = result->settings.totals == EVD_META_NO_TOTALS
                                                                     ? evd_meta_table_count(table, i)
                                                                     : evd_meta_table_fit(table, i)};
    for (size_t i = 0; i < table->count; i++)
        result->subgroups[table->results[i].subgroup].is_unstated |= table->rows[i].is_subgroup_unstated;
}

static struct evd_meta_q_test test_subtotals(const struct evd_meta_result *result, struct evd_arena *arena) {
    struct evd_meta_sample subtotals = {.effects =
                                            EVD_NEW_ARRAY(arena, struct evd_meta_effect, result->subgroup_count)};
    for (size_t i = 0; i < result->subgroup_count; i++) {
        const struct evd_meta_fit *fit = &result->subgroups[i].fit;
        double se = result->settings.conventions == EVD_META_REVMAN_5 ? fit->se : fit->wald_se;
        if (fit->status == EVD_META_FITTED && !result->subgroups[i].is_unstated)
            evd_meta_sample_add(&subtotals, (struct evd_meta_effect){.estimate = fit->estimate, .variance = se * se});
    }
    if (subtotals.count == 0) return evd_meta_q_test_of(0, 0);
    return evd_meta_q_test_of(evd_meta_sample_sums(&subtotals, 0).q, subtotals.count - 1);
}

/* In three levels, subtotals that share a study are correlated, which only one model of all rows allows for. */
static struct evd_meta_q_test test_by_regression(const struct evd_meta_result *result,
                                                 const struct evd_meta_table *table, struct evd_arena *arena) {
    struct evd_meta_value *values = EVD_NEW_ARRAY(arena, struct evd_meta_value, table->count);
    for (size_t i = 0; i < table->count; i++) {
        const struct evd_meta_subgroup *subgroup = &result->subgroups[table->results[i].subgroup];
        values[i] = (struct evd_meta_value){.is_present = !subgroup->is_unstated, .choice = subgroup->name};
    }
    /* As in two levels, the test is Wald's whatever the interval. */
    struct evd_meta_settings by_wald = *table->settings;
    struct evd_meta_table tested = *table;
    by_wald.is_hartung_knapp = false;
    tested.settings = &by_wald;
    const struct evd_meta_regression regression = evd_meta_regress_on(&tested, false, values, arena);
    return regression.status == EVD_META_REGRESSION_FITTED ? regression.joint : evd_meta_q_test_of(0, 0);
}

static void replace_mantel_haenszel(struct evd_meta_result *result) {
    struct evd_meta_settings *settings = &result->settings;
    bool is_common = settings->model == EVD_META_MANTEL_HAENSZEL;
    settings->model = is_common ? EVD_META_INVERSE_VARIANCE : EVD_META_DERSIMONIAN_LAIRD;
    /* Peto's method is its own for strata. */
    result->is_model_replaced = evd_meta_measure_info(settings->measure)->strata != EVD_STRATA_PETO;
}

/* A total without levels was fitted by REML, so only the name changes. */
static void drop_unused_level(struct evd_meta_result *result) {
    bool is_fitted = false, has_levels = false;
    for (size_t i = 0; i <= result->subgroup_count; i++) {
        const struct evd_meta_fit *fit = i == 0 ? &result->overall : &result->subgroups[i - 1].fit;
        is_fitted |= fit->status == EVD_META_FITTED;
        has_levels |= fit->has_levels || fit->status == EVD_META_NOT_CONVERGED;
    }
    result->is_level_dropped = is_fitted && !has_levels;
    if (result->is_level_dropped) result->settings.model = EVD_META_REML;
}

static void weigh_rows(struct evd_meta_result *result, struct evd_meta_table *shown, struct evd_meta_table *total) {
    evd_meta_table_weigh(total, EVD_META_ALL, &result->overall);
    for (size_t i = 0; result->is_within_subgroups && i < result->subgroup_count; i++)
        evd_meta_table_weigh(shown, i, &result->subgroups[i].fit);
    for (size_t i = 0; result->subgroup_count > 0 && i < shown->count; i++)
        result->subgroups[shown->results[i].subgroup].weight += shown->results[i].weight;
}

static void add_regression(struct evd_meta_result *result, const struct evd_meta_table *table,
                           struct evd_arena *arena) {
    struct evd_meta_regression *regression = EVD_NEW(arena, struct evd_meta_regression);
    regression->status = EVD_META_REGRESSION_NO_TOTAL;
    if (result->settings.totals == EVD_META_ALL_TOTALS) *regression = evd_meta_regress(table, arena);
    result->regression = regression;
}

/* The correlation is an assumption, so the total is also fitted with a low and a high one. */
static void add_other_correlations(struct evd_meta_result *result, struct evd_meta_table table,
                                   struct evd_arena *arena) {
    static const double others[EVD_META_OTHER_CORRELATIONS] = {0.2, 0.8};
    struct evd_meta_settings settings = result->settings;
    if (!result->has_shared_samples || result->overall.status != EVD_META_FITTED) return;
    table.settings = &settings;
    result->other_correlations = EVD_NEW_ARRAY(arena, struct evd_meta_other_correlation, EVD_META_OTHER_CORRELATIONS);
    for (size_t i = 0; i < EVD_META_OTHER_CORRELATIONS; i++) {
        if (others[i] == result->settings.correlation) continue;
        settings.correlation = others[i];
        const struct evd_meta_other_correlation other = {others[i], evd_meta_table_fit(&table, EVD_META_ALL)};
        if (other.fit.status == EVD_META_FITTED) result->other_correlations[result->other_correlation_count++] = other;
    }
}

/* Runs the further checks of a correlated total, on the rows that it has just selected. */
static void survey_correlated(struct evd_meta_result *result, const struct evd_meta_table *table,
                              struct evd_arena *arena) {
    result->has_shared_samples = evd_correlated_has_shared_samples(table);
    const struct evd_correlated_excess excess = evd_correlated_excess_of(table);
    result->is_too_large_to_leave_out |= excess.to_leave_out;
    result->is_too_large_to_refit = excess.to_refit && result->has_shared_samples;
    if (!result->settings.omits_checks && !excess.to_refit) add_other_correlations(result, *table, arena);
}

static struct evd_meta_result analyse(struct evd_meta_settings settings, const struct evd_meta_row *rows, size_t count,
                                      struct evd_arena *arena) {
    assert(count <= EVD_LIMIT_ANALYSIS_ROWS && settings.total_row_count <= EVD_LIMIT_ANALYSIS_ROWS);
    const struct evd_meta_model_info *asked = evd_meta_model_of(&settings);
    settings.is_hartung_knapp &= asked->t_interval != NULL;
    settings.predicts_by_t |= asked->is_correlated;
    if (settings.totals == EVD_META_SUBTOTALS_ONLY && !settings.has_subgroups) settings.totals = EVD_META_NO_TOTALS;
    bool has_total = settings.totals == EVD_META_ALL_TOTALS, has_other_rows = has_total && settings.total_row_count > 0;
    struct evd_meta_result result = {.settings = settings, .rows = rows, .row_count = count};
    struct evd_meta_table shown = evd_meta_table_of(&result.settings, rows, count, arena), other = {0};
    if (has_other_rows)
        other = evd_meta_table_of(&result.settings, settings.total_rows, settings.total_row_count, arena);
    struct evd_meta_table *total = has_other_rows ? &other : &shown;
    result.row_results = shown.results;
    result.is_within_subgroups = !has_total || has_other_rows;
    result.total_rows = total->rows;
    result.total_row_results = total->results;
    result.total_row_count = total->count;
    if (asked->is_mantel_haenszel && !(evd_meta_table_has_counts(&shown) && evd_meta_table_has_counts(total)))
        replace_mantel_haenszel(&result);
    if (asked->fits_counts && !(evd_glmm_accepts(&shown) && evd_glmm_accepts(total)))
        result.settings.model = EVD_META_REML;

    result.overall = has_total ? evd_meta_table_fit(total, EVD_META_ALL) : evd_meta_table_count(total, EVD_META_ALL);
    result.is_too_large_to_leave_out = count > EVD_LIMIT_LEAVE_ONE_OUT_ROWS;
    if (asked->is_correlated) survey_correlated(&result, total, arena);
    result.settings.omits_leave_one_out |= result.is_too_large_to_leave_out;
    if (settings.has_subgroups) add_subgroups(&result, &shown, arena);
    if (asked->is_nested && !asked->is_correlated) drop_unused_level(&result);
    if (result.is_level_dropped && settings.is_hartung_knapp) { /* in two levels, its t interval is Hartung-Knapp's */
        settings.model = EVD_META_REML;
        result = analyse(settings, rows, count, arena);
        result.is_level_dropped = true;
        return result;
    }
    if (settings.has_subgroups && !settings.omits_subgroup_test && settings.totals != EVD_META_NO_TOTALS)
        result.subgroup_test = evd_meta_model_of(&result.settings)->is_nested
                                   ? test_by_regression(&result, &shown, arena)
                                   : test_subtotals(&result, arena);
    weigh_rows(&result, &shown, total);
    if (!settings.omits_checks) add_funnel(&result, total, arena);
    if (settings.moderator_count > 0) add_regression(&result, total, arena);
    result.suggests_hartung_knapp = !settings.is_hartung_knapp && !asked->is_nested && !asked->fits_counts &&
                                    result.overall.tau2 > 0 && result.overall.study_count > 2;
    result.suggests_glmm = evd_glmm_is_advised(&result, &shown);
    return result;
}

/* The inverse of the double arcsine can be far off where sizes differ much, so a GLMM stands beside it. */
struct evd_meta_result evd_meta_analyse(struct evd_meta_settings settings, const struct evd_meta_row *rows,
                                        size_t count, struct evd_arena *arena) {
    struct evd_meta_result result = analyse(settings, rows, count, arena);
    if (evd_meta_measure_info(settings.measure)->scale != EVD_META_DOUBLE_ARCSINE) return result;
    const struct evd_meta_settings as_glmm = {.measure = EVD_META_PROPORTION,
                                              .model = EVD_META_GLMM,
                                              .has_subgroups = settings.has_subgroups,
                                              .totals = settings.totals,
                                              .omits_subgroup_test = true,
                                              .omits_leave_one_out = true};
    const struct evd_meta_result by_glmm = analyse(as_glmm, rows, count, arena);
    assert(by_glmm.subgroup_count == result.subgroup_count);
    result.by_glmm = evd_arena_copy(arena, &by_glmm, sizeof by_glmm);
    return result;
}

bool evd_meta_total_is_outside_rows(const struct evd_meta_result *meta) {
    bool has_lower = false, has_higher = false;
    if (!meta->has_shared_samples || meta->overall.status != EVD_META_FITTED) return false;
    const double rounding = 1e-9 * (1 + fabs(meta->overall.estimate));
    for (size_t i = 0; i < meta->total_row_count; i++) {
        const struct evd_meta_effect effect = meta->total_row_results[i].effect;
        if (effect.estimability != EVD_META_ESTIMABLE) continue;
        has_lower |= effect.estimate <= meta->overall.estimate + rounding;
        has_higher |= effect.estimate >= meta->overall.estimate - rounding;
    }
    return !has_lower || !has_higher;
}
