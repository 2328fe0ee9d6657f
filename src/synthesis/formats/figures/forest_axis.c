/* The range of the forest plot's axis. */
#include "synthesis/formats/figures/forest.h"

#include "evidenced/base/arena.h"

#include <math.h>

#define SLIGHT_SHARE 0.01 /* of the weight */
#define LARGEST_END  1e29 /* and its inverse on a logarithmic axis: see evd_axis_cover */

/*
 * Converts an interval to values of the axis. A logarithmic axis cannot show a rate of 0, so that is drawn from its
 * upper limit alone.
 */
static struct evd_meta_shown on_axis(const struct evd_forest_layout *layout, struct evd_meta_shown shown) {
    if (layout->axis.is_logarithmic && shown.is_exact && shown.estimate == 0)
        shown.lower = shown.estimate = shown.upper / 10;
    return (struct evd_meta_shown){.estimate = evd_axis_value(&layout->axis, shown.estimate),
                                   .lower = evd_axis_value(&layout->axis, shown.lower),
                                   .upper = evd_axis_value(&layout->axis, shown.upper)};
}

struct extent {
    struct evd_meta_interval estimates, limits;
};

static void extend(struct evd_meta_interval *range, double lower, double upper) {
    range->lower = fmin(range->lower, lower);
    range->upper = fmax(range->upper, upper);
}

static void include(struct extent *extent, struct evd_meta_shown shown) {
    extend(&extent->estimates, shown.estimate, shown.estimate);
    extend(&extent->limits, fmin(shown.lower, shown.estimate), fmax(shown.upper, shown.estimate));
}

/* Rows that are not pooled have no weight, and are judged by their precision. */
static double influence_of(const struct evd_forest_layout *layout, const struct evd_meta_row_result *row) {
    if (row->effect.estimability != EVD_META_ESTIMABLE) return 0;
    return layout->largest_weight > 0 && row->has_weight ? fabs(row->weight)
           : layout->largest_weight > 0                  ? layout->largest_weight
                                                         : 1 / row->effect.variance;
}

/*
 * Adds the rows, and returns the typical width of their intervals. A row with under 1 % of the weight and under a
 * tenth of an equal share is added only if it would no more than double the extent.
 */
static double include_rows(const struct evd_forest_layout *layout, struct extent *extent, struct evd_arena *arena) {
    const struct evd_meta_result *result = layout->report->result;
    double *widths = EVD_NEW_ARRAY(arena, double, result->row_count), sum = 0;
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++)
        sum += influence_of(layout, &result->row_results[i]);
    double slight = sum * fmin(SLIGHT_SHARE, 0.1 / fmax((double)result->row_count, 1));
    for (const struct evd_meta_row_result *row = result->row_results; row < result->row_results + result->row_count;
         row++) {
        if (row->effect.estimability != EVD_META_ESTIMABLE || influence_of(layout, row) < slight) continue;
        const struct evd_meta_shown shown = on_axis(layout, row->shown);
        include(extent, shown);
        widths[count++] = fabs(shown.upper - shown.lower);
    }
    if (count == 0) return 1;
    const struct evd_meta_interval core = extent->limits;
    for (const struct evd_meta_row_result *row = result->row_results; row < result->row_results + result->row_count;
         row++) {
        const struct evd_meta_shown shown = on_axis(layout, row->shown);
        bool is_near = fabs(shown.estimate - (core.lower + core.upper) / 2) <= 1.5 * (core.upper - core.lower);
        if (row->effect.estimability == EVD_META_ESTIMABLE && is_near) include(extent, shown);
    }
    return evd_meta_median(widths, count);
}

/* Intervals are cut where they are so wide that they would squeeze the estimates. */
static struct evd_meta_interval suitable_range(const struct evd_forest_layout *layout, struct evd_arena *arena) {
    const struct evd_meta_result *result = layout->report->result;
    struct extent extent = {.estimates = {INFINITY, -INFINITY}, .limits = {INFINITY, -INFINITY}};
    double reach = include_rows(layout, &extent, arena);
    if (extent.limits.lower > extent.limits.upper)
        return (struct evd_meta_interval){layout->has_null || layout->axis.is_logarithmic ? -1 : 0, 1};
    for (size_t i = 0; i <= result->subgroup_count; i++)
        if (evd_meta_fit_pools(evd_meta_fit_at(result, i)))
            include(&extent, on_axis(layout, evd_meta_fit_at(result, i)->shown));
    if (layout->total.prediction != NULL) include(&extent, on_axis(layout, result->overall.shown_prediction));
    struct evd_meta_interval range = {fmax(extent.limits.lower, extent.estimates.lower - reach),
                                      fmin(extent.limits.upper, extent.estimates.upper + reach)};
    if (layout->has_null) extend(&range, -range.upper / 5, -range.lower / 5);
    return range;
}

static bool can_show(const struct evd_forest_layout *layout, double end) {
    return fabs(end) <= LARGEST_END && (!layout->axis.is_logarithmic || end >= 1 / LARGEST_END);
}

/* Labels could not tell the ends of a narrower range apart. */
static bool are_apart(double lower, double upper) {
    return upper - lower > fmax(1e-4 * fmax(fabs(lower), fabs(upper)), 1e-9);
}

void evd_forest_choose_axis(struct evd_forest_layout *layout, struct evd_arena *arena) {
    const struct evd_meta_axis_ends *ends = &layout->report->axis;
    struct evd_axis *axis = &layout->axis;
    const struct evd_meta_interval range = suitable_range(layout, arena);
    evd_axis_cover(axis, range.lower, range.upper);
    bool has_lower = ends->has_lower && can_show(layout, ends->lower),
         has_upper = ends->has_upper && can_show(layout, ends->upper);
    double first = axis->ticks[0], last = axis->ticks[axis->tick_count - 1];
    double lower = has_lower ? evd_axis_value(&layout->axis, ends->lower) : first,
           upper = has_upper ? evd_axis_value(&layout->axis, ends->upper) : last;
    if (!has_upper && lower >= upper) upper = lower + (last - first);
    if (!has_lower && lower >= upper) lower = upper - (last - first);
    if (!(has_lower || has_upper) || !are_apart(lower, upper)) return;
    evd_axis_cover(axis, lower, upper);
    first = has_lower ? lower : axis->ticks[0];
    last = has_upper ? upper : axis->ticks[axis->tick_count - 1];
    if (first < last) evd_axis_trim(axis, first, last);
}
