/*
 * Trim and fill, after Duval and Tweedie (2000).
 *
 * The method supposes that the lowest results are missing, so for the other side the effects are negated. It trims
 * the highest results, pools the rest, and estimates from the ranks around that centre how many have no counterpart.
 * It repeats this until the number stays the same, and adds their mirror images.
 */
#include "evidenced/base/arena.h"
#include "synthesis/domain/analysis/meta_fit.h"
#include "synthesis/domain/results/quantile.h"
#include "synthesis/domain/small_studies/methods.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MAX_ITERATIONS = 100 };

struct point {
    size_t row;
    struct evd_meta_effect effect;
};

struct funnel {
    enum evd_meta_model model;
    struct point *points; /* in ascending order, then room for as many mirror images */
    size_t count;
    struct evd_meta_sample sample; /* of the last fit */
};

static enum evd_meta_model model_of(enum evd_meta_model model) {
    const struct evd_meta_model_info *info = evd_meta_model_info(model);
    return info->is_nested ? EVD_META_REML : info->regression_model;
}

/* Regresses the effects on their standard errors. The sign of the slope shows on which side studies are missing. */
static struct evd_meta_regression regress(const struct evd_meta_result *result, enum evd_meta_model model,
                                          struct evd_arena *arena) {
    const size_t count = result->total_row_count;
    const struct evd_meta_settings settings = {
        .measure = result->settings.measure, .conventions = result->settings.conventions, .model = model};
    struct evd_meta_value *values = EVD_NEW_ARRAY(arena, struct evd_meta_value, count);
    for (size_t i = 0; i < count; i++)
        values[i] =
            (struct evd_meta_value){.is_present = true, .number = sqrt(result->total_row_results[i].effect.variance)};
    const struct evd_meta_table table = evd_meta_table_of(&settings, result->total_rows, count, arena);
    return evd_meta_regress_on(&table, true, values, arena);
}

static int by_estimate(const void *left, const void *right) {
    const struct point *a = left, *b = right;
    const int order = (a->effect.estimate > b->effect.estimate) - (a->effect.estimate < b->effect.estimate);
    return order != 0 ? order : (a->row > b->row) - (a->row < b->row);
}

static struct funnel funnel_of(const struct evd_meta_result *result, enum evd_meta_model model, double sign,
                               struct evd_arena *arena) {
    struct funnel funnel = {.model = model,
                            .points = EVD_NEW_ARRAY(arena, struct point, 2 * result->total_row_count),
                            .sample.effects =
                                EVD_NEW_ARRAY(arena, struct evd_meta_effect, 2 * result->total_row_count)};
    for (size_t i = 0; i < result->total_row_count; i++) {
        struct point point = {.row = i, .effect = result->total_row_results[i].effect};
        point.effect.estimate *= sign;
        if (point.effect.estimability == EVD_META_ESTIMABLE) funnel.points[funnel.count++] = point;
    }
    qsort(funnel.points, funnel.count, sizeof *funnel.points, by_estimate);
    return funnel;
}

/* Pools the funnel's first `count` points. The mean is NaN if REML does not converge. */
static struct evd_meta_sums pool(struct funnel *funnel, size_t count) {
    struct evd_meta_sample *sample = &funnel->sample;
    double tau2 = 0;
    *sample = (struct evd_meta_sample){.effects = sample->effects};
    for (size_t i = 0; i < count; i++)
        evd_meta_sample_add(sample, funnel->points[i].effect);
    if (count > 1 && funnel->model == EVD_META_REML) tau2 = evd_tau2_reml(sample);
    if (count > 1 && funnel->model == EVD_META_DERSIMONIAN_LAIRD)
        tau2 = evd_tau2_dersimonian_laird(sample, evd_meta_sample_sums(sample, 0).q);
    return evd_meta_sample_sums(sample, tau2);
}

/* L0, from the ranks of the distances to the centre. Of equal distances, that of the lower effect comes first. */
static size_t missing_by_l0(const struct funnel *funnel, double centre) {
    const struct point *points = funnel->points;
    size_t above = 0, nearer_below = 0, rank_sum = 0;
    while (above < funnel->count && points[above].effect.estimate <= centre)
        above++;
    for (size_t i = above; i < funnel->count; i++) {
        while (nearer_below < above &&
               centre - points[above - 1 - nearer_below].effect.estimate <= points[i].effect.estimate - centre)
            nearer_below++;
        rank_sum += nearer_below + (i - above) + 1;
    }
    const double n = (double)funnel->count;
    return (size_t)fmax(0, round((4 * (double)rank_sum - n * (n + 1)) / (2 * n - 1)));
}

/* R0: one less than the run of effects above the centre that are at least as far from it as the lowest. */
static size_t missing_by_r0(const struct funnel *funnel, double centre) {
    const double farthest_below = centre - funnel->points[0].effect.estimate;
    size_t run = 0;
    for (size_t i = 1; i < funnel->count; i++)
        run +=
            funnel->points[i].effect.estimate > centre && funnel->points[i].effect.estimate - centre >= farthest_below;
    return run > 0 ? run - 1 : 0;
}

/* Returns the centre, or NaN. */
static double trim(struct funnel *funnel, bool is_r0, size_t *ret_count) {
    size_t count = 0;
    for (int i = 0; i < MAX_ITERATIONS; i++) {
        assert(count < funnel->count);
        const double centre = pool(funnel, funnel->count - count).mean;
        if (isnan(centre)) break;
        const size_t next = is_r0 ? missing_by_r0(funnel, centre) : missing_by_l0(funnel, centre);
        if (next == count) {
            *ret_count = count;
            return centre;
        }
        count = next;
    }
    return NAN;
}

/* Hartung-Knapp's, if the analysis has that. */
static double margin_of(const struct evd_meta_result *result, struct evd_meta_sums sums, size_t count) {
    const double se = sqrt(1 / sums.weight);
    if (!result->overall.is_hartung_knapp) return EVD_META_Z_95 * se;
    return evd_t_critical_value(0.95, (int64_t)count - 1) * se * sqrt(sums.q / (double)(count - 1));
}

struct evd_trim_fill evd_trim_fill_of(const struct evd_meta_result *result, struct evd_arena *arena) {
    assert(result->has_funnel && !result->overall.has_levels);
    const struct evd_trim_fill not_converged = {.status = EVD_TRIM_FILL_NOT_CONVERGED};
    struct evd_trim_fill fit = {.status = EVD_TRIM_FILL_DONE, .model = model_of(result->settings.model)};
    const struct evd_meta_regression regression = regress(result, fit.model, arena);
    if (regression.status == EVD_META_REGRESSION_NOT_CONVERGED) return not_converged;
    if (regression.status != EVD_META_REGRESSION_FITTED)
        return (struct evd_trim_fill){.status = EVD_TRIM_FILL_UNDEFINED};
    fit.is_right = regression.coefficients[1].estimate < 0;
    const double sign = fit.is_right ? -1 : 1;
    struct funnel funnel = funnel_of(result, fit.model, sign, arena);
    const double centre = trim(&funnel, result->settings.asymmetry.trims_by_r0, &fit.filled_count);
    if (isnan(centre)) return not_converged;

    fit.filled = EVD_NEW_ARRAY(arena, struct evd_filled_row, fit.filled_count);
    for (size_t i = 0; i < fit.filled_count; i++) {
        struct point *image = &funnel.points[funnel.count + i];
        *image = funnel.points[funnel.count - 1 - i];
        image->effect.estimate = 2 * centre - image->effect.estimate;
        fit.filled[i] = (struct evd_filled_row){.row = image->row, .estimate = sign * image->effect.estimate};
    }
    const struct evd_meta_sums sums = pool(&funnel, funnel.count + fit.filled_count);
    if (isnan(sums.mean)) return not_converged;
    const enum evd_meta_measure measure = result->settings.measure;
    const double margin = margin_of(result, sums, funnel.sample.count), size = result->overall.mean_size;
    fit.estimate = sign * sums.mean;
    fit.shown = (struct evd_meta_shown){.estimate = evd_meta_to_natural_at(measure, fit.estimate, size),
                                        .lower = evd_meta_to_natural_at(measure, fit.estimate - margin, size),
                                        .upper = evd_meta_to_natural_at(measure, fit.estimate + margin, size)};
    return fit;
}
