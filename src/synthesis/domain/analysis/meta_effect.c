/* The effect size of one row. */
#include "evidenced/synthesis/domain/analysis/meta_row.h"

#include "synthesis/domain/analysis/mantel_haenszel.h"
#include "synthesis/domain/analysis/meta_fit.h"

#include <assert.h>
#include <math.h>

/* Bounds numbers, variances and weights, so that no sum of their squares overflows. */
static const double LARGEST = 1e30;
static const double CORRECTION = 0.5;
static const struct evd_meta_effect unusable = {.estimability = EVD_META_UNUSABLE};

const char *evd_meta_estimability_reason(enum evd_meta_estimability estimability) {
    switch (estimability) {
    case EVD_META_NO_EVENTS: return "no events in either arm";
    case EVD_META_ALL_EVENTS: return "everybody in both arms had the event";
    case EVD_META_MEAN_NOT_POSITIVE: return "a mean is not above zero";
    case EVD_META_UNUSABLE: return "its numbers give no effect with a standard error";
    case EVD_META_ESTIMABLE: break;
    }
    return "";
}

static bool is_positive(double number) {
    return number > 1 / LARGEST && number < LARGEST;
}

static bool is_zero_or_positive(double number) {
    return number == 0 || is_positive(number);
}

static bool is_possible_arm(const struct evd_meta_data *data, const struct evd_meta_arm *arm) {
    switch (data->kind) {
    case EVD_META_EVENTS: return is_zero_or_positive(arm->events) && is_positive(arm->n) && arm->events <= arm->n;
    case EVD_META_MEANS: return fabs(arm->mean) < LARGEST && is_zero_or_positive(arm->sd) && is_positive(arm->n);
    case EVD_META_PERSON_TIME: return is_zero_or_positive(arm->events) && is_positive(arm->time);
    case EVD_META_R: return fabs(data->r) < 1 && is_positive(arm->n - 3);
    case EVD_META_ESTIMATE: break;
    }
    return is_positive(data->se);
}

static bool is_possible(const struct evd_meta_data *data, const struct evd_meta_measure_info *info) {
    if (data->kind != EVD_META_ESTIMATE && data->kind != info->kind) return false;
    if (data->is_reversed && data->kind != EVD_META_ESTIMATE && data->kind != EVD_META_MEANS) return false;
    return is_possible_arm(data, &data->intervention) &&
           (!info->has_comparator || is_possible_arm(data, &data->comparator));
}

static struct evd_meta_effect bounded(struct evd_meta_effect effect) {
    if (effect.estimability != EVD_META_ESTIMABLE) return effect;
    return fabs(effect.estimate) < LARGEST && is_positive(effect.variance) ? effect : unusable;
}

/* Observed less expected events, over their hypergeometric variance. It needs no correction for zero cells. */
static struct evd_meta_effect peto(const struct evd_meta_row *row) {
    const struct evd_meta_data *strata;
    double excess = 0, information = 0;
    for (size_t i = 0, count = evd_meta_row_experiments(row, &strata); i < count; i++) {
        const struct evd_meta_arm *a = &strata[i].intervention, *b = &strata[i].comparator;
        double n = a->n + b->n, events = a->events + b->events, others = (a->n - a->events) + (b->n - b->events);
        if (n <= 1) return unusable;
        excess += (a->events * b->n - b->events * a->n) / n;
        information += a->n * b->n * events * others / (n * n * (n - 1));
    }
    return (struct evd_meta_effect){.estimate = excess / information, .variance = 1 / information};
}

/* A stratum in which nobody or everybody had the event says nothing about an odds ratio. */
static bool has_mixed_stratum(const struct evd_meta_row *row) {
    const struct evd_meta_data *strata;
    for (size_t i = 0, count = evd_meta_row_experiments(row, &strata); i < count; i++) {
        const struct evd_meta_arm *a = &strata[i].intervention, *b = &strata[i].comparator;
        if (a->events + b->events > 0 && (a->events < a->n || b->events < b->n)) return true;
    }
    return false;
}

static struct evd_meta_effect compare_counts(const struct evd_meta_row *row, enum evd_meta_measure measure) {
    const struct evd_meta_arm *a = &row->data.intervention, *b = &row->data.comparator;
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    if (info->is_ratio && a->events + b->events == 0)
        return (struct evd_meta_effect){.estimability = EVD_META_NO_EVENTS};
    if (info->is_of_odds && !has_mixed_stratum(row))
        return a->events == a->n ? ((struct evd_meta_effect){.estimability = EVD_META_ALL_EVENTS}) : unusable;
    if (info->strata == EVD_STRATA_PETO) return peto(row);
    struct evd_meta_effect effect = evd_mantel_haenszel_row(row, measure);
    if (info->correction == EVD_CORRECTS_VARIANCE && effect.is_corrected)
        effect.estimate = evd_mantel_haenszel_observed(row, measure);
    return effect;
}

static struct evd_meta_effect logit_proportion(const struct evd_meta_arm *arm) {
    double added = arm->events == 0 || arm->events == arm->n ? CORRECTION : 0;
    double events = arm->events + added, others = arm->n - arm->events + added;
    return (struct evd_meta_effect){
        .estimate = log(events / others), .variance = 1 / events + 1 / others, .is_corrected = added > 0};
}

static struct evd_meta_effect double_arcsine(const struct evd_meta_arm *arm) {
    return (struct evd_meta_effect){
        .estimate = (asin(sqrt(arm->events / (arm->n + 1))) + asin(sqrt((arm->events + 1) / (arm->n + 1)))) / 2,
        .variance = 1 / (4 * arm->n + 2)};
}

static struct evd_meta_effect log_rate(const struct evd_meta_arm *arm) {
    double events = arm->events == 0 ? CORRECTION : arm->events;
    return (struct evd_meta_effect){
        .estimate = log(events / arm->time), .variance = 1 / events, .is_corrected = arm->events == 0};
}

/* Hedges' exact factor. In huge samples the gamma functions lose more digits than his approximation does. */
static double small_sample_factor(double df) {
    int sign;
    if (df > 1e4) return 1 - 3 / (4 * df - 1);
    return exp(lgamma_r(df / 2, &sign) - lgamma_r((df - 1) / 2, &sign)) / sqrt(df / 2);
}

static struct evd_meta_effect hedges_g(const struct evd_meta_arm *a, const struct evd_meta_arm *b,
                                       enum evd_meta_conventions conventions) {
    bool is_revman = conventions == EVD_META_REVMAN_5;
    double n = a->n + b->n, df = n - 2, divisor = 2 * (is_revman ? n - 3.94 : n);
    if (df <= 1 || a->n < 1 || b->n < 1 || divisor <= 0) return unusable;
    double pooled_sd = sqrt(((a->n - 1) * a->sd * a->sd + (b->n - 1) * b->sd * b->sd) / df);
    double g = (is_revman ? 1 - 3 / (4 * n - 9) : small_sample_factor(df)) * (a->mean - b->mean) / pooled_sd;
    return (struct evd_meta_effect){.estimate = g, .variance = 1 / a->n + 1 / b->n + g * g / divisor};
}

struct evd_funnel_point evd_funnel_point_of(const struct evd_meta_data *data, struct evd_meta_effect effect,
                                            enum evd_meta_measure measure) {
    assert(effect.estimability == EVD_META_ESTIMABLE);
    const double g = effect.estimate;
    struct evd_funnel_point point = {.estimate = g, .se = sqrt(effect.variance), .variance = effect.variance};
    if (!evd_meta_measure_info(measure)->is_standardised) return point;
    if (data->kind != EVD_META_MEANS) {
        /* A reported SMD has no arms. With two equal ones, its variance is (1/n1 + 1/n2)(1 + g^2/8). */
        point.se = sqrt(effect.variance / (1 + g * g / 8));
        return point;
    }
    /* The weight is that of meta's metabias: Hedges' unbiased estimate of the variance. */
    const double n1 = data->intervention.n, n2 = data->comparator.n, df = n1 + n2 - 2, j = small_sample_factor(df);
    point.se = sqrt(1 / n1 + 1 / n2);
    point.variance = 1 / n1 + 1 / n2 + (1 - (df - 2) / (df * j * j)) * g * g;
    return point;
}

static struct evd_meta_effect compare_means(const struct evd_meta_data *data, enum evd_meta_measure measure,
                                            enum evd_meta_conventions conventions) {
    const struct evd_meta_arm *a = &data->intervention, *b = &data->comparator;
    double a_variance = a->sd * a->sd / a->n, b_variance = b->sd * b->sd / b->n;
    if (measure == EVD_META_SMD) return hedges_g(a, b, conventions);
    if (measure == EVD_META_MEAN) return (struct evd_meta_effect){.estimate = a->mean, .variance = a_variance};
    if (measure == EVD_META_MD)
        return (struct evd_meta_effect){.estimate = a->mean - b->mean, .variance = a_variance + b_variance};
    if (measure == EVD_META_NMD) {
        const double percent = 100 / (b->mean - data->healthy_mean); /* infinite without a deficit, and so unusable */
        return (struct evd_meta_effect){.estimate = (b->mean - a->mean) * percent + 0.0, /* never a negative zero */
                                        .variance = (a_variance + b_variance) * percent * percent};
    }
    assert(measure == EVD_META_ROM);
    if (a->mean <= 0 || b->mean <= 0) return (struct evd_meta_effect){.estimability = EVD_META_MEAN_NOT_POSITIVE};
    return (struct evd_meta_effect){.estimate = log(a->mean / b->mean),
                                    .variance = a_variance / (a->mean * a->mean) + b_variance / (b->mean * b->mean)};
}

/* The effect of a row with one experiment, or with several that all have counts. */
static struct evd_meta_effect direct_effect(const struct evd_meta_row *row, enum evd_meta_measure measure,
                                            enum evd_meta_conventions conventions) {
    const struct evd_meta_data *data = &row->data;
    if (evd_meta_measure_info(measure)->has_comparator && evd_meta_kind_has_counts(data->kind))
        return bounded(compare_counts(row, measure));
    struct evd_meta_effect effect = {0};
    switch (data->kind) {
    case EVD_META_EVENTS:
        effect = measure == EVD_META_FREEMAN_TUKEY ? double_arcsine(&data->intervention)
                                                   : logit_proportion(&data->intervention);
        break;
    case EVD_META_PERSON_TIME: effect = log_rate(&data->intervention); break;
    case EVD_META_MEANS: effect = compare_means(data, measure, conventions); break;
    case EVD_META_R:
        effect.estimate = atanh(data->r);
        effect.variance = 1 / (data->intervention.n - 3);
        break;
    case EVD_META_ESTIMATE:
        effect.estimate = data->estimate;
        effect.variance = data->se * data->se;
        break;
    }
    if (data->is_reversed) effect.estimate = 0 - effect.estimate; /* never a negative zero */
    return bounded(effect);
}

static struct evd_meta_effect average_experiments(const struct evd_meta_row *row, enum evd_meta_measure measure,
                                                  enum evd_meta_conventions conventions) {
    double weight = 0, sum = 0;
    bool is_corrected = false;
    for (size_t i = 0; i < row->experiment_count; i++) {
        struct evd_meta_effect effect =
            direct_effect(&(struct evd_meta_row){.data = row->experiments[i]}, measure, conventions);
        if (effect.estimability == EVD_META_NO_EVENTS || effect.estimability == EVD_META_ALL_EVENTS) continue;
        if (effect.estimability != EVD_META_ESTIMABLE) return effect;
        weight += 1 / effect.variance;
        sum += effect.estimate / effect.variance;
        is_corrected |= effect.is_corrected;
    }
    assert(weight > 0); /* at least one experiment has no counts */
    return (struct evd_meta_effect){.estimate = sum / weight, .variance = 1 / weight, .is_corrected = is_corrected};
}

struct evd_meta_effect evd_meta_row_effect_by(const struct evd_meta_row *row, enum evd_meta_measure measure,
                                              enum evd_meta_conventions conventions) {
    /* Transforming a double arcsine back needs a usable sample size. */
    if (evd_meta_measure_info(measure)->scale == EVD_META_DOUBLE_ARCSINE &&
        !(row->data.intervention.n > 1e-6 && row->data.intervention.n < 1e100))
        return (struct evd_meta_effect){.estimability = EVD_META_UNUSABLE};
    const struct evd_meta_data *experiments;
    size_t count = evd_meta_row_experiments(row, &experiments);
    for (size_t i = 0; i < count; i++)
        if (!is_possible(&experiments[i], evd_meta_measure_info(measure))) return unusable;
    return count == 1 || evd_meta_kind_has_counts(row->data.kind) ? direct_effect(row, measure, conventions)
                                                                  : average_experiments(row, measure, conventions);
}

struct evd_meta_effect evd_meta_row_effect(const struct evd_meta_row *row, enum evd_meta_measure measure) {
    return evd_meta_row_effect_by(row, measure, EVD_META_METAFOR);
}
