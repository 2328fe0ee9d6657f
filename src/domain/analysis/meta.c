#include "evidenced/domain/analysis/meta.h"

#include "domain/analysis/heterogeneity.h"
#include "domain/analysis/mantel_haenszel.h"
#include "domain/results/quantile.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"

#include <assert.h>
#include <math.h>

#define NONE SIZE_MAX

struct analysis {
    struct evd_meta_result result;
    size_t *studies;  /* by row: the first row of the same study */
    double *t_values; /* critical values by degrees of freedom; 0 until needed */
    /* The rows being fitted. */
    struct evd_meta_sample sample;
    size_t *selected;
    bool *has_study;
};

static struct evd_meta_interval around(double centre, double margin) {
    return (struct evd_meta_interval){.lower = centre - margin, .upper = centre + margin};
}

static struct evd_meta_q_test q_test(double q, size_t count) {
    if (count < 2) return (struct evd_meta_q_test){.p = 1};
    return (struct evd_meta_q_test){.q = q, .df = count - 1, .p = evd_chi_squared_p_value(q, (int64_t)count - 1)};
}

static double i2_of(struct evd_meta_q_test test) {
    return test.q > (double)test.df ? 100 * (1 - (double)test.df / test.q) : 0;
}

/* Returns a fit that has only its counts. */
static struct evd_meta_fit select_rows(struct analysis *analysis, size_t subgroup, size_t left_out) {
    const struct evd_meta_result *result = &analysis->result;
    struct evd_meta_fit fit = {.status = EVD_META_NOT_ESTIMABLE};
    analysis->sample = (struct evd_meta_sample){.effects = analysis->sample.effects};
    memset(analysis->has_study, 0, result->row_count * sizeof(bool));
    for (size_t i = 0; i < result->row_count; i++) {
        const struct evd_meta_row_result *row = &result->row_results[i];
        if (i == left_out || row->effect.estimability != EVD_META_ESTIMABLE) continue;
        if (subgroup != NONE && row->subgroup != subgroup) continue;
        analysis->selected[fit.row_count++] = i;
        evd_meta_sample_add(&analysis->sample, row->effect);
        fit.study_count += !analysis->has_study[analysis->studies[i]];
        analysis->has_study[analysis->studies[i]] = true;
    }
    return fit;
}

/* As in rma.mh, Q is over the strata, without those in which nobody or everybody had the event. */
static struct evd_meta_q_test strata_heterogeneity(const struct analysis *analysis, double estimate) {
    double q = 0;
    size_t informative = 0;
    for (size_t i = 0; i < analysis->sample.count; i++) {
        const struct evd_meta_data *strata;
        size_t count = evd_meta_row_experiments(&analysis->result.rows[analysis->selected[i]], &strata);
        for (const struct evd_meta_data *data = strata; data < strata + count; data++) {
            double events = data->intervention.events + data->comparator.events;
            if (events == 0 || (data->kind == EVD_META_EVENTS && events == data->intervention.n + data->comparator.n))
                continue;
            struct evd_meta_effect effect = analysis->sample.effects[i];
            if (count > 1)
                effect = evd_meta_row_effect(&(struct evd_meta_row){.data = *data}, analysis->result.settings.measure);
            if (effect.estimability != EVD_META_ESTIMABLE) continue;
            q += (effect.estimate - estimate) * (effect.estimate - estimate) / effect.variance;
            informative++;
        }
    }
    return q_test(q, informative);
}

static enum evd_meta_status pool_mantel_haenszel(const struct analysis *analysis, struct evd_meta_fit *fit) {
    struct evd_mantel_haenszel sums = {.measure = analysis->result.settings.measure};
    for (size_t i = 0; i < fit->row_count; i++)
        evd_mantel_haenszel_add(&sums, &analysis->result.rows[analysis->selected[i]], 0);
    struct evd_meta_effect pooled = evd_mantel_haenszel_effect(&sums);
    if (pooled.estimability != EVD_META_ESTIMABLE) return EVD_META_NOT_ESTIMABLE;
    fit->estimate = pooled.estimate;
    fit->se = fit->wald_se = sqrt(pooled.variance);
    fit->heterogeneity = strata_heterogeneity(analysis, pooled.estimate);
    fit->i2 = i2_of(fit->heterogeneity);
    return EVD_META_FITTED;
}

static enum evd_meta_status pool_inverse_variance(const struct analysis *analysis, bool with_profile,
                                                  struct evd_meta_fit *fit) {
    const struct evd_meta_settings *settings = &analysis->result.settings;
    const struct evd_meta_sample *sample = &analysis->sample;
    struct evd_meta_sums common = evd_meta_sample_sums(sample, 0), sums = common;
    double df = (double)(sample->count - 1);
    if (evd_meta_model_is_random(settings->model) && df > 0) {
        double tau2 = settings->model == EVD_META_REML ? evd_tau2_reml(sample) : evd_tau2_dersimonian_laird(sample);
        struct evd_meta_interval profile = with_profile ? evd_tau2_interval(sample) : around(0, 0);
        if (isnan(tau2) || isnan(profile.lower) || isnan(profile.upper)) return EVD_META_NOT_CONVERGED;
        fit->has_tau2 = true;
        fit->tau2 = tau2;
        fit->tau2_interval = profile;
        sums = evd_meta_sample_sums(sample, tau2);
    }
    fit->heterogeneity = q_test(common.q, sample->count);
    fit->i2 = fit->has_tau2 ? 100 * fit->tau2 / (fit->tau2 + df / common.trace) : i2_of(fit->heterogeneity);
    fit->estimate = sums.mean;
    fit->wald_se = sqrt(1 / sums.weight);
    fit->is_hartung_knapp = settings->is_hartung_knapp && common.q > EVD_META_NEGLIGIBLE_Q;
    fit->se = fit->wald_se * (fit->is_hartung_knapp ? sqrt(sums.q / df) : 1);
    return EVD_META_FITTED;
}

static struct evd_meta_fit fit_rows(struct analysis *analysis, size_t subgroup, size_t left_out) {
    struct evd_meta_fit fit = select_rows(analysis, subgroup, left_out);
    if (fit.row_count == 0) return fit;
    fit.status = analysis->result.settings.model == EVD_META_MANTEL_HAENSZEL
                     ? pool_mantel_haenszel(analysis, &fit)
                     : pool_inverse_variance(analysis, left_out == NONE, &fit);
    if (fit.status != EVD_META_FITTED) return fit;
    assert(isfinite(fit.estimate) && fit.se > 0);
    int64_t df = (int64_t)fit.row_count - 1;
    if (fit.is_hartung_knapp && analysis->t_values[df] == 0) analysis->t_values[df] = evd_t_critical_value(0.95, df);
    double critical = fit.is_hartung_knapp ? analysis->t_values[df] : EVD_META_Z_95;
    fit.statistic = fit.estimate / fit.se;
    fit.p = fit.is_hartung_knapp ? evd_t_p_value(fit.statistic, df) : evd_normal_p_value(fit.statistic);
    fit.interval = around(fit.estimate, critical * fit.se);
    if (fit.has_tau2) fit.prediction = around(fit.estimate, critical * sqrt(fit.se * fit.se + fit.tau2));
    return fit;
}

/* The same regression as that of the effect on its standard error, by inverse variance, whose slope is the intercept.
 */
static struct evd_meta_egger egger_test(const struct evd_meta_sample *sample) {
    assert(sample->count > 2);
    struct evd_meta_sums sums = evd_meta_sample_sums(sample, 0);
    double mean_se = 0, sxx = 0, sxy = 0;
    for (size_t i = 0; i < sample->count; i++)
        mean_se += 1 / sqrt(sample->effects[i].variance) / sums.weight;
    for (size_t i = 0; i < sample->count; i++) {
        const struct evd_meta_effect *effect = &sample->effects[i];
        double x = sqrt(effect->variance) - mean_se;
        sxx += x * x / effect->variance;
        sxy += x * (effect->estimate - sums.mean) / effect->variance;
    }
    if (sxx <= EVD_META_NEGLIGIBLE_Q) return (struct evd_meta_egger){0}; /* equal standard errors */
    double slope = sxy / sxx, residual = sums.q - slope * sxy;
    if (residual <= EVD_META_NEGLIGIBLE_Q * (1 + sums.q)) return (struct evd_meta_egger){0};
    size_t df = sample->count - 2;
    double t = slope / sqrt(residual / (double)df / sxx);
    return (struct evd_meta_egger){.intercept = slope, .t = t, .p = evd_t_p_value(t, (int64_t)df), .df = df};
}

static void assign_weights(struct evd_meta_result *result) {
    struct evd_mantel_haenszel sums = {.measure = result->settings.measure};
    double total = 0;
    for (size_t i = 0; i < result->row_count; i++) {
        struct evd_meta_row_result *row = &result->row_results[i];
        if (row->effect.estimability != EVD_META_ESTIMABLE) continue;
        row->weight = result->settings.model == EVD_META_MANTEL_HAENSZEL
                          ? evd_mantel_haenszel_add(&sums, &result->rows[i], 0)
                          : 1 / (row->effect.variance + result->overall.tau2);
        total += row->weight;
    }
    assert(total > 0); /* the model was fitted */
    for (size_t i = 0; i < result->row_count; i++)
        result->row_results[i].weight = result->row_results[i].weight / total * 100;
}

static void fit_subgroups(struct analysis *analysis, struct evd_arena *arena) {
    struct evd_meta_result *result = &analysis->result;
    result->subgroups = EVD_NEW_ARRAY(arena, struct evd_meta_subgroup, result->row_count);
    for (size_t i = 0; i < result->row_count; i++) {
        size_t at = 0;
        while (at < result->subgroup_count && !evd_text_equal(result->subgroups[at].name, result->rows[i].subgroup))
            at++;
        if (at == result->subgroup_count) result->subgroups[result->subgroup_count++].name = result->rows[i].subgroup;
        result->subgroups[at].weight += result->row_results[i].weight;
        result->row_results[i].subgroup = at;
    }
    struct evd_meta_sample subtotals = {.effects =
                                            EVD_NEW_ARRAY(arena, struct evd_meta_effect, result->subgroup_count)};
    for (size_t i = 0; i < result->subgroup_count; i++) {
        struct evd_meta_fit fit = result->subgroups[i].fit = fit_rows(analysis, i, NONE);
        if (fit.status == EVD_META_FITTED)
            evd_meta_sample_add(
                &subtotals, (struct evd_meta_effect){.estimate = fit.estimate, .variance = fit.wald_se * fit.wald_se});
    }
    if (subtotals.count > 0) result->subgroup_test = q_test(evd_meta_sample_sums(&subtotals, 0).q, subtotals.count);
}

static void prepare_row(struct analysis *analysis, size_t index) {
    struct evd_meta_result *result = &analysis->result;
    const struct evd_meta_row *row = &result->rows[index];
    struct evd_meta_effect effect = evd_meta_row_effect(row, result->settings.measure);
    result->row_results[index].effect = effect;
    result->row_results[index].interval = around(effect.estimate, EVD_META_Z_95 * sqrt(effect.variance));
    while (!evd_uuid_equal(result->rows[analysis->studies[index]].study_id, row->study_id))
        analysis->studies[index]++;
    if (result->settings.model == EVD_META_MANTEL_HAENSZEL && effect.estimability == EVD_META_ESTIMABLE &&
        !evd_mantel_haenszel_accepts(result->settings.measure, row)) {
        result->settings.model = EVD_META_INVERSE_VARIANCE;
        result->is_model_replaced = true;
    }
}

struct evd_meta_result evd_meta_analyse(struct evd_meta_settings settings, const struct evd_meta_row *rows,
                                        size_t count, struct evd_arena *arena) {
    assert(count <= EVD_LIMIT_ANALYSIS_ROWS);
    settings.is_hartung_knapp &= evd_meta_model_is_random(settings.model);
    struct analysis analysis = {
        .result = {.settings = settings,
                   .rows = rows,
                   .row_count = count,
                   .row_results = EVD_NEW_ARRAY(arena, struct evd_meta_row_result, count)},
        .studies = EVD_NEW_ARRAY(arena, size_t, count),
        .t_values = EVD_NEW_ARRAY(arena, double, count),
        .sample.effects = EVD_NEW_ARRAY(arena, struct evd_meta_effect, count),
        .selected = EVD_NEW_ARRAY(arena, size_t, count),
        .has_study = EVD_NEW_ARRAY(arena, bool, count),
    };
    struct evd_meta_result *result = &analysis.result;
    for (size_t i = 0; i < count; i++)
        prepare_row(&analysis, i);
    result->overall = fit_rows(&analysis, NONE, NONE);
    if (result->overall.status == EVD_META_FITTED) {
        assign_weights(result);
        result->has_funnel = result->overall.study_count >= EVD_META_FUNNEL_MIN_STUDIES;
        if (result->has_funnel) result->egger = egger_test(&analysis.sample);
        result->suggests_hartung_knapp =
            !settings.is_hartung_knapp && result->overall.tau2 > 0 && result->overall.study_count > 2;
    }
    if (settings.has_subgroups) fit_subgroups(&analysis, arena);
    for (size_t i = 0; i < count; i++)
        if (result->row_results[i].effect.estimability == EVD_META_ESTIMABLE)
            result->row_results[i].without = fit_rows(&analysis, NONE, i);
    return *result;
}
