#include "synthesis/domain/analysis/meta_fit.h"

#include "evidenced/base/arena.h"
#include "synthesis/domain/analysis/mantel_haenszel.h"
#include "synthesis/domain/correlated/total.h"
#include "synthesis/domain/glmm/fit.h"
#include "synthesis/domain/results/quantile.h"

#include <assert.h>
#include <math.h>

/* How the selected rows are fitted. */
struct method {
    const struct evd_glmm_slopes *slopes; /* optional, for a GLMM */
    enum evd_meta_model model;
    bool is_hartung_knapp, with_profile;
    const struct evd_meta_fit *near; /* optional: a fit of nearly the same rows */
};

struct evd_meta_q_test evd_meta_q_test_of(double q, size_t df) {
    if (df == 0) return (struct evd_meta_q_test){.p = 1};
    return (struct evd_meta_q_test){.q = q, .df = df, .p = evd_chi_squared_p_value(q, (int64_t)df)};
}

static double i2_of(struct evd_meta_q_test test) {
    return test.q > (double)test.df ? 100 * (1 - (double)test.df / test.q) : 0;
}

/* Showing numbers. */

static struct evd_meta_shown natural(enum evd_meta_measure measure, double estimate, struct evd_meta_interval interval,
                                     double size) {
    return (struct evd_meta_shown){.estimate = evd_meta_to_natural_at(measure, estimate, size),
                                   .lower = evd_meta_to_natural_at(measure, interval.lower, size),
                                   .upper = evd_meta_to_natural_at(measure, interval.upper, size)};
}

static bool counts_one_group(enum evd_meta_measure measure, const struct evd_meta_data *data) {
    return !evd_meta_measure_info(measure)->has_comparator && evd_meta_kind_has_counts(data->kind);
}

static bool is_at_limit(enum evd_meta_kind kind, const struct evd_meta_arm *arm) {
    return arm->events == 0 || (kind == EVD_META_EVENTS && arm->events == arm->n);
}

/* The 0.5 that makes a logit or a logarithm finite would otherwise show no cases as a risk. */
static struct evd_meta_shown show_row(enum evd_meta_measure measure, const struct evd_meta_data *data, double estimate,
                                      struct evd_meta_interval interval) {
    const struct evd_meta_arm *arm = &data->intervention;
    if (!counts_one_group(measure, data) || (data->kind == EVD_META_PERSON_TIME && arm->events > 0))
        return natural(measure, estimate, interval, arm->n);
    if (data->kind == EVD_META_PERSON_TIME)
        return (struct evd_meta_shown){.upper = -log(0.025) / arm->time, .is_exact = true};
    double others = arm->n - arm->events;
    return (struct evd_meta_shown){.estimate = arm->events / arm->n,
                                   .lower = arm->events > 0 ? evd_beta_quantile(0.025, arm->events, others + 1) : 0,
                                   .upper = others > 0 ? evd_beta_quantile(0.975, arm->events + 1, others) : 1,
                                   .is_exact = true};
}

/* The table. */

static bool comes_after(const struct evd_meta_table *table, size_t a, size_t b) {
    if (table->studies[a] != table->studies[b]) return table->studies[a] > table->studies[b];
    return table->rows[a].sample > table->rows[b].sample;
}

static void prepare_row(struct evd_meta_table *table, size_t index) {
    const struct evd_meta_settings *settings = table->settings;
    const struct evd_meta_row *row = &table->rows[index];
    struct evd_meta_row_result *result = &table->results[index];
    while (!evd_uuid_equal(table->rows[table->studies[index]].study_id, row->study_id))
        table->studies[index]++;
    size_t at = index;
    for (; at > 0 && comes_after(table, table->by_study[at - 1], index); at--)
        table->by_study[at] = table->by_study[at - 1];
    table->by_study[at] = index;
    table->ones[index] = 1;
    result->effect = evd_meta_row_effect_by(row, settings->measure, settings->conventions);
    if (result->effect.estimability != EVD_META_ESTIMABLE) return;
    result->interval = evd_meta_around(result->effect.estimate, EVD_META_Z_95 * sqrt(result->effect.variance));
    result->shown = show_row(settings->measure, &row->data, result->effect.estimate, result->interval);
}

struct evd_meta_table evd_meta_table_of(const struct evd_meta_settings *settings, const struct evd_meta_row *rows,
                                        size_t count, struct evd_arena *arena) {
    struct evd_meta_table table = {.settings = settings,
                                   .rows = rows,
                                   .results = EVD_NEW_ARRAY(arena, struct evd_meta_row_result, count),
                                   .count = count,
                                   .studies = EVD_NEW_ARRAY(arena, size_t, count),
                                   .by_study = EVD_NEW_ARRAY(arena, size_t, count),
                                   .t_values = EVD_NEW_ARRAY(arena, double, count),
                                   .ones = EVD_NEW_ARRAY(arena, double, count),
                                   .weighted = EVD_NEW_ARRAY(arena, double, 2 * count),
                                   .arena = arena,
                                   .sample.effects = EVD_NEW_ARRAY(arena, struct evd_meta_effect, count),
                                   .selected = EVD_NEW_ARRAY(arena, size_t, count),
                                   .selected_studies = EVD_NEW_ARRAY(arena, size_t, count),
                                   .selected_samples = EVD_NEW_ARRAY(arena, size_t, count)};
    for (size_t i = 0; i < count; i++)
        prepare_row(&table, i);
    return table;
}

bool evd_meta_table_has_counts(const struct evd_meta_table *table) {
    for (size_t i = 0; i < table->count; i++)
        if (table->results[i].effect.estimability == EVD_META_ESTIMABLE &&
            !evd_mantel_haenszel_accepts(table->settings->measure, &table->rows[i]))
            return false;
    return true;
}

/* A row that is not estimable can hold any numbers. */
static bool can_be_added(const struct evd_meta_data *data) {
    const struct evd_meta_arm *a = &data->intervention, *b = &data->comparator;
    return fabs(a->events) + fabs(a->n) + fabs(a->time) + fabs(b->events) + fabs(b->n) + fabs(b->time) < 1e100;
}

static void leave_out(const struct evd_meta_table *table, const struct evd_meta_data *data,
                      struct evd_meta_left_out *left_out) {
    bool has_comparator = evd_meta_measure_info(table->settings->measure)->has_comparator;
    bool is_known = can_be_added(data) && data->intervention.n > 0 && (!has_comparator || data->comparator.n > 0) &&
                    (left_out->row_count == 0 || left_out->participants > 0);
    left_out->participants =
        is_known ? left_out->participants + data->intervention.n + (has_comparator ? data->comparator.n : 0) : 0;
    left_out->row_count++;
}

static bool is_correlated(const struct evd_meta_table *table) {
    return evd_meta_model_of(table->settings)->is_correlated;
}

/* Returns a fit that has only its counts. A correlated row `without` takes its study with it. */
static struct evd_meta_fit select_rows(struct evd_meta_table *table, size_t subgroup, size_t without) {
    struct evd_meta_fit fit = {.status = EVD_META_NOT_ESTIMABLE};
    size_t last_study = SIZE_MAX, last_left_out = SIZE_MAX, summed = 0;
    const size_t without_study = without != SIZE_MAX && is_correlated(table) ? table->studies[without] : SIZE_MAX;
    table->sample = (struct evd_meta_sample){.effects = table->sample.effects};
    for (size_t at = 0; at < table->count; at++) {
        size_t i = table->by_study[at], study = table->studies[i];
        if (i == without || study == without_study ||
            (subgroup != EVD_META_ALL && table->results[i].subgroup != subgroup))
            continue;
        const struct evd_meta_data *data = &table->rows[i].data;
        bool is_estimable = table->results[i].effect.estimability == EVD_META_ESTIMABLE;
        if ((is_estimable || table->settings->conventions == EVD_META_REVMAN_5) && can_be_added(data))
            evd_meta_data_add(&fit.sums, data, summed++ == 0);
        if (!is_estimable) {
            leave_out(table, data, &fit.left_out);
            fit.left_out.study_count += study != last_left_out;
            last_left_out = study;
            continue;
        }
        table->selected[fit.row_count] = i;
        table->selected_samples[fit.row_count] = table->rows[i].sample;
        table->selected_studies[fit.row_count++] = study;
        evd_meta_sample_add(&table->sample, table->results[i].effect);
        fit.study_count += study != last_study;
        last_study = study;
    }
    return fit;
}

static const struct evd_meta_row *selected_row(const struct evd_meta_table *table, size_t at) {
    assert(at < table->sample.count);
    return &table->rows[table->selected[at]];
}

/* Mantel-Haenszel. */

/* A total of one row keeps that row's interval. */
static struct evd_mantel_haenszel empty_sums(const struct evd_meta_table *table, bool is_corrected) {
    return (struct evd_mantel_haenszel){.measure = table->settings->measure,
                                        .is_corrected = is_corrected,
                                        .keeps_weights =
                                            evd_meta_follows_revman(table->settings) && table->sample.count > 1};
}

static struct evd_meta_effect sum_strata(const struct evd_meta_table *table, bool is_corrected) {
    struct evd_mantel_haenszel sums = empty_sums(table, is_corrected);
    for (size_t i = 0; i < table->sample.count; i++)
        evd_mantel_haenszel_pool(&sums, selected_row(table, i), table->sample.effects[i]);
    return evd_mantel_haenszel_pooled(&sums);
}

static struct evd_meta_effect mantel_haenszel(const struct evd_meta_table *table) {
    struct evd_meta_effect pooled = sum_strata(table, evd_meta_follows_revman(table->settings));
    return pooled.estimability == EVD_META_ESTIMABLE ? pooled : sum_strata(table, true);
}

static struct evd_meta_q_test rows_heterogeneity(const struct evd_meta_sample *sample, double estimate) {
    struct evd_meta_sums sums = evd_meta_sample_sums(sample, 0);
    return evd_meta_q_test_of(sums.q + sums.weight * (sums.mean - estimate) * (sums.mean - estimate),
                              sample->count - 1);
}

/* As in rma.mh, Q is over the strata, without those in which nobody or everybody had the event. */
static struct evd_meta_q_test strata_heterogeneity(const struct evd_meta_table *table, double estimate) {
    double q = 0;
    size_t informative = 0;
    for (size_t i = 0; i < table->sample.count; i++) {
        const struct evd_meta_data *strata;
        size_t count = evd_meta_row_experiments(selected_row(table, i), &strata);
        for (const struct evd_meta_data *data = strata; data < strata + count; data++) {
            double events = data->intervention.events + data->comparator.events;
            if (events == 0 || (data->kind == EVD_META_EVENTS && events == data->intervention.n + data->comparator.n))
                continue;
            struct evd_meta_effect effect = table->sample.effects[i];
            if (count > 1 || effect.is_corrected)
                effect = evd_mantel_haenszel_row(&(struct evd_meta_row){.data = *data}, table->settings->measure);
            if (effect.estimability != EVD_META_ESTIMABLE) continue;
            q += (effect.estimate - estimate) * (effect.estimate - estimate) / effect.variance;
            informative++;
        }
    }
    return evd_meta_q_test_of(q, informative > 0 ? informative - 1 : 0);
}

static enum evd_meta_status pool_mantel_haenszel(const struct evd_meta_table *table, struct evd_meta_fit *fit) {
    struct evd_meta_effect pooled = mantel_haenszel(table);
    if (pooled.estimability != EVD_META_ESTIMABLE) return EVD_META_NOT_ESTIMABLE;
    fit->estimate = pooled.estimate;
    fit->se = fit->wald_se = sqrt(pooled.variance);
    fit->is_corrected = pooled.is_corrected;
    fit->heterogeneity = evd_meta_follows_revman(table->settings) ? rows_heterogeneity(&table->sample, pooled.estimate)
                                                                  : strata_heterogeneity(table, pooled.estimate);
    fit->i2 = i2_of(fit->heterogeneity);
    return EVD_META_FITTED;
}

/* Inverse variance. */

struct evd_mixed_data evd_meta_table_data(const struct evd_meta_table *table) {
    return (struct evd_mixed_data){.effects = table->sample.effects,
                                   .studies = table->selected_studies,
                                   .design = table->ones,
                                   .row_count = table->sample.count,
                                   .column_count = 1,
                                   .samples = is_correlated(table) ? table->selected_samples : NULL,
                                   .correlation = table->settings->correlation,
                                   .weighted = table->weighted,
                                   .memo = table->settings->memo};
}

static bool has_levels(const struct evd_meta_fit *fit) {
    return fit->study_count > 1 && fit->row_count > fit->study_count;
}

static bool pool_nested(const struct evd_meta_table *table, const struct evd_meta_fit *near, struct evd_meta_fit *fit) {
    const struct evd_mixed_data data = evd_meta_table_data(table);
    struct evd_mixed_variances variances = {0};
    struct evd_mixed_fit solved;
    if (is_correlated(table)) {
        if (!evd_mixed_solve(&data, variances, &solved)) return false;
        fit->heterogeneity = evd_meta_q_test_of(solved.q, data.row_count - 1);
    }
    fit->has_levels = has_levels(fit);
    const bool is_near = near != NULL && fit->has_levels && data.row_count > EVD_MOST_ROWS_SEARCHED_AGAIN;
    const bool has_converged = is_near ? evd_mixed_reml_near(&data, evd_meta_fit_variances(near), &variances)
                                       : evd_mixed_reml(&data, fit->has_levels, &variances);
    if (!has_converged || !evd_mixed_solve(&data, variances, &solved)) return false;
    fit->has_tau2 = true;
    fit->tau2_within_studies = fit->has_levels ? variances.within : 0;
    fit->tau2_between_studies = variances.between;
    fit->tau2 = variances.within + variances.between;
    fit->estimate = solved.coefficients[0];
    fit->se = fit->wald_se = sqrt(evd_mixed_variance_at(&solved, table->ones));
    return !is_correlated(table) || evd_correlated_make_robust(table, &solved, fit);
}

static bool estimate_tau2(const struct evd_meta_table *table, struct method method, struct evd_meta_fit *fit) {
    const struct evd_meta_sample *sample = &table->sample;
    fit->has_tau2 = true;
    if (method.model == EVD_META_MANTEL_HAENSZEL_RANDOM) {
        struct evd_meta_effect common = mantel_haenszel(table);
        fit->is_corrected = common.is_corrected;
        fit->heterogeneity = rows_heterogeneity(sample, common.estimate);
        fit->tau2 = evd_tau2_dersimonian_laird(sample, fit->heterogeneity.q);
        return common.estimability == EVD_META_ESTIMABLE;
    }
    fit->tau2 = method.model == EVD_META_DERSIMONIAN_LAIRD ? evd_tau2_dersimonian_laird(sample, fit->heterogeneity.q)
                                                           : evd_tau2_reml(sample);
    fit->has_tau2_interval = method.with_profile;
    if (method.with_profile) fit->tau2_interval = evd_tau2_interval(sample);
    return !isnan(fit->tau2) && !isnan(fit->tau2_interval.lower) && !isnan(fit->tau2_interval.upper);
}

static enum evd_meta_status pool_inverse_variance(const struct evd_meta_table *table, struct method method,
                                                  struct evd_meta_fit *fit) {
    const struct evd_meta_sample *sample = &table->sample;
    struct evd_meta_sums common = evd_meta_sample_sums(sample, 0);
    double df = (double)(sample->count - 1);
    fit->heterogeneity = evd_meta_q_test_of(common.q, sample->count - 1);
    const struct evd_meta_model_info *model = evd_meta_model_info(method.model);
    if (model->is_correlated ? df > 0 : model->is_nested && has_levels(fit)) {
        if (!pool_nested(table, method.near, fit)) return EVD_META_NOT_CONVERGED;
        fit->is_hartung_knapp = method.is_hartung_knapp;
    } else {
        if (model->is_random && df > 0 && !estimate_tau2(table, method, fit)) return EVD_META_NOT_CONVERGED;
        struct evd_meta_sums sums = fit->tau2 > 0 ? evd_meta_sample_sums(sample, fit->tau2) : common;
        fit->estimate = sums.mean;
        fit->wald_se = sqrt(1 / sums.weight);
        fit->is_hartung_knapp =
            method.is_hartung_knapp && (model->has_plain_t ? df > 0 : common.q > EVD_META_NEGLIGIBLE_Q);
        fit->se = fit->wald_se * (fit->is_hartung_knapp && !model->has_plain_t ? sqrt(sums.q / df) : 1);
    }
    fit->i2 = fit->has_tau2 ? 100 * fit->tau2 / (fit->tau2 + df / common.trace) : i2_of(fit->heterogeneity);
    return EVD_META_FITTED;
}

/*
 * Sums a single group's counts if they cannot differ between rows: there is one row, or nobody or everybody is a case.
 * Otherwise returns false.
 */
static bool sum_uniform_counts(const struct evd_meta_table *table, struct evd_meta_row *ret_sum) {
    enum evd_meta_measure measure = table->settings->measure;
    if (!counts_one_group(measure, &selected_row(table, 0)->data)) return false;
    if (is_correlated(table) && table->sample.count > 1) return false;
    struct evd_meta_data sum = {0};
    for (size_t i = 0; i < table->sample.count; i++)
        evd_meta_data_add(&sum, &selected_row(table, i)->data, i == 0);
    if (!counts_one_group(measure, &sum) || (table->sample.count > 1 && !is_at_limit(sum.kind, &sum.intervention)))
        return false;
    *ret_sum = (struct evd_meta_row){.data = sum};
    return true;
}

static enum evd_meta_status pool_sum(const struct evd_meta_row *sum, enum evd_meta_measure measure,
                                     struct evd_meta_fit *fit) {
    struct evd_meta_effect effect = evd_meta_row_effect(sum, measure);
    if (effect.estimability != EVD_META_ESTIMABLE) return EVD_META_NOT_ESTIMABLE;
    fit->estimate = effect.estimate;
    fit->se = fit->wald_se = sqrt(effect.variance);
    fit->heterogeneity = evd_meta_q_test_of(0, 0);
    return EVD_META_FITTED;
}

/* Any model. */

static double t_critical_value(const struct evd_meta_table *table, size_t df) {
    assert(df > 0 && df < table->count);
    if (table->t_values[df] == 0) table->t_values[df] = evd_t_critical_value(0.95, (int64_t)df);
    return table->t_values[df];
}

/* Sets the test and the interval, and returns the critical t or z. */
static double add_interval(const struct evd_meta_table *table, struct evd_meta_fit *fit) {
    double critical = EVD_META_Z_95;
    fit->has_p = evd_meta_measure_info(table->settings->measure)->no_effect != NULL;
    fit->statistic = fit->estimate / fit->se;
    if (fit->robust_df > 0) {
        critical = evd_fractional_t_critical_value(0.95, fit->robust_df);
        fit->p = evd_fractional_f_p_value(fit->statistic * fit->statistic, 1, fit->robust_df);
    } else if (fit->is_hartung_knapp) {
        critical = t_critical_value(table, fit->row_count - 1);
        fit->p = evd_t_p_value(fit->statistic, (int64_t)fit->row_count - 1);
    } else {
        fit->p = evd_normal_p_value(fit->statistic);
    }
    fit->interval = evd_meta_around(fit->estimate, critical * fit->se);
    return critical;
}

/*
 * The prediction interval must hold the confidence interval. An adjusted standard error can be far above Wald's, and
 * CR2 can have far fewer degrees of freedom than there are studies, so by t it takes the wider of each.
 */
static void add_prediction(const struct evd_meta_table *table, double critical, struct evd_meta_fit *fit) {
    const struct evd_meta_settings *settings = table->settings;
    double se = fit->se;
    if (!fit->has_tau2 || (settings->predicts_by_t && fit->study_count < EVD_META_PREDICTION_MIN_STUDIES)) return;
    if (settings->predicts_by_t) {
        critical = fmax(critical, t_critical_value(table, evd_meta_fit_prediction_count(fit) - 1));
        se = fmax(se, fit->wald_se);
    }
    fit->has_prediction = true;
    fit->prediction = evd_meta_around(fit->estimate, critical * sqrt(se * se + fit->tau2));
    fit->shown_prediction = natural(settings->measure, fit->estimate, fit->prediction, fit->mean_size);
}

static double harmonic_mean_size(const struct evd_meta_table *table) {
    double sum = 0;
    for (size_t i = 0; i < table->sample.count; i++)
        sum += 1 / selected_row(table, i)->data.intervention.n;
    return (double)table->sample.count / sum;
}

static struct evd_meta_fit fit_selected(struct evd_meta_table *table, struct evd_meta_fit counts,
                                        struct method method) {
    enum evd_meta_measure measure = table->settings->measure;
    if (counts.row_count == 0) return counts;
    struct evd_meta_fit fit = counts;
    struct evd_meta_row sum;
    bool is_summed = sum_uniform_counts(table, &sum);
    if (is_summed)
        fit.status = pool_sum(&sum, measure, &fit);
    else if (method.model == EVD_META_MANTEL_HAENSZEL)
        fit.status = pool_mantel_haenszel(table, &fit);
    else if (evd_meta_model_info(method.model)->fits_counts)
        fit.status = evd_glmm_pool(table, method.near, method.slopes, &fit);
    else
        fit.status = pool_inverse_variance(table, method, &fit);
    counts.status = fit.status;
    if (fit.status != EVD_META_FITTED) return counts;
    assert(isfinite(fit.estimate) && fit.se > 0);
    if (evd_meta_measure_info(measure)->scale == EVD_META_DOUBLE_ARCSINE) fit.mean_size = harmonic_mean_size(table);
    add_prediction(table, add_interval(table, &fit), &fit);
    fit.shown = is_summed ? show_row(measure, &sum.data, fit.estimate, fit.interval)
                          : natural(measure, fit.estimate, fit.interval, fit.mean_size);
    return fit;
}

static bool has_zero_cell(const struct evd_meta_table *table) {
    for (size_t i = 0; i < table->sample.count; i++) {
        const struct evd_meta_data *data = &selected_row(table, i)->data;
        if (table->sample.effects[i].is_corrected) return true;
        if (evd_meta_kind_has_counts(data->kind) &&
            (is_at_limit(data->kind, &data->intervention) || is_at_limit(data->kind, &data->comparator)))
            return true;
    }
    return false;
}

/* The usual common effect for a random one, and the reverse. */
static enum evd_meta_model other_model(const struct evd_meta_table *table) {
    const struct evd_meta_settings *settings = table->settings;
    if (evd_meta_model_is_random(settings->model)) {
        for (size_t i = 0; i < table->sample.count; i++)
            if (!evd_mantel_haenszel_accepts(settings->measure, selected_row(table, i)))
                return EVD_META_INVERSE_VARIANCE;
        return EVD_META_MANTEL_HAENSZEL;
    }
    if (settings->conventions == EVD_META_METAFOR) return EVD_META_REML;
    return settings->model == EVD_META_MANTEL_HAENSZEL ? EVD_META_MANTEL_HAENSZEL_RANDOM : EVD_META_DERSIMONIAN_LAIRD;
}

static int side_of_null(struct evd_meta_interval interval) {
    return (interval.lower > 0) - (interval.upper < 0);
}

static struct evd_meta_fragility fragility_of(struct evd_meta_table *table, struct evd_meta_fit counts,
                                              const struct evd_meta_fit *fit) {
    struct evd_meta_fragility fragility = {0};
    struct evd_meta_interval wald = evd_meta_around(fit->estimate, EVD_META_Z_95 * fit->wald_se);
    fragility.is_narrower_than_wald = fit->is_hartung_knapp && fit->interval.upper < wald.upper;
    if (fragility.is_narrower_than_wald)
        fragility.wald = natural(table->settings->measure, fit->estimate, wald, fit->mean_size);
    if (!fit->has_p || fit->row_count < 2 || (fit->study_count >= EVD_META_FEW_STUDIES && !has_zero_cell(table)))
        return fragility;
    enum evd_meta_model model = other_model(table);
    struct evd_meta_fit other = fit_selected(table, counts, (struct method){.model = model});
    if (other.status != EVD_META_FITTED || side_of_null(other.interval) == side_of_null(fit->interval))
        return fragility;
    /* Without a tau-squared the models agree, and only Hartung-Knapp's interval differs. */
    if (fit->tau2 == 0 && side_of_null(other.interval) == side_of_null(wald)) return fragility;
    fragility.models_disagree = true;
    fragility.other_model = model;
    fragility.other = other.shown;
    return fragility;
}

static struct method method_of(const struct evd_meta_settings *settings, const struct evd_meta_fit *near) {
    return (struct method){.model = settings->model,
                           .is_hartung_knapp = settings->is_hartung_knapp,
                           .with_profile = near == NULL,
                           .near = near};
}

struct evd_meta_fit evd_meta_table_fit(struct evd_meta_table *table, size_t subgroup) {
    struct evd_meta_fit counts = select_rows(table, subgroup, SIZE_MAX);
    struct evd_meta_fit fit = fit_selected(table, counts, method_of(table->settings, NULL));
    /* Every other model would count the participants of correlated rows twice. */
    if (is_correlated(table))
        evd_correlated_count_heads(table, subgroup, &fit);
    else if (fit.status == EVD_META_FITTED)
        fit.fragility = fragility_of(table, counts, &fit);
    return fit;
}

struct evd_meta_fit evd_meta_table_count(struct evd_meta_table *table, size_t subgroup) {
    struct evd_meta_fit counts = select_rows(table, subgroup, SIZE_MAX);
    counts.status = EVD_META_NOT_POOLED;
    if (is_correlated(table)) evd_correlated_count_heads(table, subgroup, &counts);
    return counts;
}

/* Weights. */

/* What the row contributes to the estimate. In three levels, that falls with the weight of its study's other rows. */
static double weight_of(const struct evd_meta_table *table, size_t at, const struct evd_meta_fit *total) {
    const struct evd_meta_row *row = selected_row(table, at);
    const struct evd_meta_effect *effects = table->sample.effects;
    if (total->shown.is_exact)
        return row->data.kind == EVD_META_EVENTS ? row->data.intervention.n : row->data.intervention.time;
    if (table->settings->model == EVD_META_MANTEL_HAENSZEL) {
        struct evd_mantel_haenszel sums = empty_sums(table, total->is_corrected);
        return evd_mantel_haenszel_pool(&sums, row, effects[at]);
    }
    if (is_correlated(table) && total->row_count > 1) return table->weighted[2 * at];
    if (!total->has_levels) return 1 / (effects[at].variance + total->tau2);
    double study_weight = 0;
    for (size_t i = 0; i < table->sample.count; i++)
        if (table->selected_studies[i] == table->selected_studies[at])
            study_weight += 1 / (effects[i].variance + total->tau2_within_studies);
    return 1 / (effects[at].variance + total->tau2_within_studies) / (1 + study_weight * total->tau2_between_studies);
}

static void assign_weights(struct evd_meta_table *table, const struct evd_meta_fit *total) {
    if (is_correlated(table) && total->row_count > 1) {
        const struct evd_mixed_data data = evd_meta_table_data(table);
        struct evd_mixed_fit solved;
        const bool is_solved = evd_mixed_solve(&data, evd_meta_fit_variances(total), &solved);
        assert(is_solved); /* as it was for the total */
    }
    double sum = 0;
    for (size_t i = 0; i < table->sample.count; i++)
        sum += table->results[table->selected[i]].weight = weight_of(table, i, total);
    assert(sum > 0); /* the model was fitted */
    for (size_t i = 0; i < table->sample.count; i++) {
        struct evd_meta_row_result *row = &table->results[table->selected[i]];
        row->weight = row->weight / sum * 100;
        row->has_weight = true;
    }
}

static void set_without(struct evd_meta_row_result *row, const struct evd_meta_fit *without,
                        const struct evd_meta_fit *total) {
    row->without = *without;
    row->has_cook_distance = without->status == EVD_META_FITTED && total->status == EVD_META_FITTED &&
                             !without->shown.is_exact && !total->shown.is_exact;
    if (row->has_cook_distance) row->cook_distance = pow((total->estimate - without->estimate) / total->se, 2);
}

static void leave_each_out(struct evd_meta_table *table, size_t subgroup, const struct evd_meta_fit *total) {
    const bool takes_one_step = evd_meta_model_of(table->settings)->fits_counts && total->tau2 > 0 &&
                                total->row_count > EVD_MOST_ROWS_SEARCHED_AGAIN;
    struct evd_glmm_slopes all = {0};
    struct evd_meta_fit without = {0};
    for (size_t i = 0; takes_one_step && i < table->sample.count; i++)
        evd_glmm_add_slopes(&all, &selected_row(table, i)->data, total, 1);
    for (size_t at = 0, last_study = SIZE_MAX; at < table->count; at++) {
        const size_t i = table->by_study[at];
        struct evd_meta_row_result *row = &table->results[i];
        if (row->effect.estimability != EVD_META_ESTIMABLE || (subgroup != EVD_META_ALL && row->subgroup != subgroup))
            continue;
        struct method method = method_of(table->settings, total);
        struct evd_glmm_slopes rest = all;
        if (takes_one_step) {
            evd_glmm_add_slopes(&rest, &table->rows[i].data, total, -1);
            method.slopes = &rest;
        }
        if (!is_correlated(table) || table->studies[i] != last_study)
            without = fit_selected(table, select_rows(table, subgroup, i), method);
        last_study = table->studies[i];
        set_without(row, &without, total);
    }
}

void evd_meta_table_weigh(struct evd_meta_table *table, size_t subgroup, const struct evd_meta_fit *total) {
    if (total->status == EVD_META_NOT_POOLED) return;
    select_rows(table, subgroup, SIZE_MAX);
    if (total->status == EVD_META_FITTED && !evd_meta_model_of(table->settings)->fits_counts)
        assign_weights(table, total);
    if (table->settings->omits_leave_one_out) return;
    /* A fit without each of hundreds of studies would push everything else out of the memo. */
    struct evd_meta_settings settings = *table->settings;
    struct evd_meta_table without_memo = *table;
    settings.memo = NULL;
    without_memo.settings = &settings;
    leave_each_out(&without_memo, subgroup, total);
}
