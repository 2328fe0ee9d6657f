/*
 * The search for the variances of a mixed model: Newton's method, from the low points of the deviance on a grid.
 *
 * It runs over x = log(1 + variance / the rows' smallest variance), which has no unit and is 0 at the boundary.
 */
#include "synthesis/domain/analysis/mixed_model.h"

#include <assert.h>
#include <math.h>

enum { WITHIN, BETWEEN, LEVELS };
enum { MAX_ITERATIONS = 100, MAX_HALVINGS = 30, LINE_POINTS = 100, PLANE_SIDE = 16, MAX_STARTS = 6 };
static const double GRID_STEP = 0.25, DIFFERENCE = 1e-5, LONGEST_STEP = 2, LEAST_CURVATURE = 1e-12;
static const double CONVERGED_GAIN = 1e-13, NEGLIGIBLE_GAIN = 1e-7; /* in deviance */

struct search {
    const struct evd_mixed_data *data;
    double unit;
    bool has_levels;
};

struct point {
    double x[LEVELS], slope[LEVELS];
    double deviance; /* infinite if the model cannot be solved there */
};

struct step {
    double along[LEVELS];
};

static struct search search_of(const struct evd_mixed_data *data, bool has_levels) {
    struct search search = {.data = data, .unit = INFINITY, .has_levels = has_levels};
    for (size_t i = 0; i < data->row_count; i++)
        search.unit = fmin(search.unit, data->effects[i].variance);
    return search;
}

static struct evd_mixed_variances variances_at(const struct search *search, const double x[LEVELS]) {
    return (struct evd_mixed_variances){.within = search->unit * expm1(x[WITHIN]),
                                        .between = search->unit * expm1(x[BETWEEN])};
}

static struct point evaluate(const struct search *search, double within, double between) {
    struct point point = {.x = {within, between}, .deviance = INFINITY};
    struct evd_mixed_variances variances = variances_at(search, point.x);
    struct evd_mixed_fit fit;
    if (!evd_mixed_solve(search->data, variances, &fit)) return point;
    point.deviance = fit.deviance;
    point.slope[WITHIN] = (fit.traces.within - fit.squares.within) * (search->unit + variances.within);
    if (search->has_levels)
        point.slope[BETWEEN] = (fit.traces.between - fit.squares.between) * (search->unit + variances.between);
    return point;
}

static double downhill(double slope, double curvature) {
    return -slope / fmax(fabs(curvature), LEAST_CURVATURE);
}

/* Newton's step along each principal axis, with the curvature taken as positive so that the step always descends. */
static struct step step_in_plane(const double slope[LEVELS], const double curvature[LEVELS], double mixed) {
    double angle = atan2(2 * mixed, curvature[WITHIN] - curvature[BETWEEN]) / 2, c = cos(angle), s = sin(angle);
    double first = downhill(c * slope[WITHIN] + s * slope[BETWEEN],
                            c * c * curvature[WITHIN] + 2 * c * s * mixed + s * s * curvature[BETWEEN]);
    double second = downhill(c * slope[BETWEEN] - s * slope[WITHIN],
                             s * s * curvature[WITHIN] - 2 * c * s * mixed + c * c * curvature[BETWEEN]);
    return (struct step){{c * first - s * second, s * first + c * second}};
}

/* A variance at 0 stays there unless both the slope and the step lead away from it. */
static struct step newton_step(const struct search *search, const struct point *at) {
    double curvature[LEVELS] = {0}, mixed = 0;
    bool is_free[LEVELS];
    for (size_t i = 0; i < LEVELS; i++) {
        is_free[i] = at->x[i] > 0 || at->slope[i] < 0;
        if (!is_free[i]) continue;
        struct point near = evaluate(search, at->x[WITHIN] + (i == WITHIN ? DIFFERENCE : 0),
                                     at->x[BETWEEN] + (i == BETWEEN ? DIFFERENCE : 0));
        curvature[i] = (near.slope[i] - at->slope[i]) / DIFFERENCE;
        mixed += (near.slope[1 - i] - at->slope[1 - i]) / DIFFERENCE / 2;
    }
    struct step step = {{0}};
    if (is_free[WITHIN] && is_free[BETWEEN]) {
        step = step_in_plane(at->slope, curvature, mixed);
        for (size_t i = 0; i < LEVELS; i++)
            is_free[i] = at->x[i] > 0 || step.along[i] >= 0;
        if (is_free[WITHIN] && is_free[BETWEEN]) return step;
    }
    for (size_t i = 0; i < LEVELS; i++)
        step.along[i] = is_free[i] ? downhill(at->slope[i], curvature[i]) : 0;
    return step;
}

/* Moves to the first point along the step, halved as needed, that is no higher. False if there is none. */
static bool descend(const struct search *search, struct step step, struct point *at) {
    double length = fmin(1, LONGEST_STEP / hypot(step.along[WITHIN], step.along[BETWEEN])), x[LEVELS];
    for (size_t i = 0; i < LEVELS; i++)
        if (step.along[i] < 0) length = fmin(length, at->x[i] / -step.along[i]);
    for (int halving = 0; halving < MAX_HALVINGS; halving++, length /= 2) {
        for (size_t i = 0; i < LEVELS; i++) {
            x[i] = at->x[i] + length * step.along[i];
            if (x[i] < 1e-12) x[i] = 0;
        }
        struct point next = evaluate(search, x[WITHIN], x[BETWEEN]);
        if (next.deviance > at->deviance + 1e-13 * (1 + fabs(at->deviance))) continue; /* beyond rounding errors */
        *at = next;
        return true;
    }
    return false;
}

/* Rounding errors can stop the search short of CONVERGED_GAIN. It has then still converged if little is left to gain.
 */
static bool minimise(const struct search *search, struct point *at) {
    double gain = INFINITY;
    for (int i = 0; i < MAX_ITERATIONS && isfinite(at->deviance); i++) {
        struct step step = newton_step(search, at);
        gain = -(step.along[WITHIN] * at->slope[WITHIN] + step.along[BETWEEN] * at->slope[BETWEEN]);
        if (gain == 0 || !descend(search, step, at) || gain < CONVERGED_GAIN) break;
    }
    return gain < NEGLIGIBLE_GAIN;
}

struct grid {
    size_t sizes[LEVELS];
    double step, deviances[PLANE_SIDE * PLANE_SIDE];
};

static_assert(LINE_POINTS <= PLANE_SIDE * PLANE_SIDE, "a line must fit the grid");

/* Fills the grid of starting variances, up to the squared range of the effects. Newton's method may go beyond that. */
static void fill_grid(const struct search *search, struct grid *grid) {
    double lowest = INFINITY, highest = -INFINITY;
    for (size_t i = 0; i < search->data->row_count; i++) {
        lowest = fmin(lowest, search->data->effects[i].estimate);
        highest = fmax(highest, search->data->effects[i].estimate);
    }
    double end = log1p((highest - lowest) * (highest - lowest) / search->unit) + GRID_STEP;
    size_t side = (size_t)fmin(search->has_levels ? PLANE_SIDE : LINE_POINTS, 1 + ceil(end / GRID_STEP));
    grid->step = end / (double)(side - 1);
    grid->sizes[WITHIN] = side;
    grid->sizes[BETWEEN] = search->has_levels ? side : 1;
    for (size_t i = 0; i < side; i++)
        for (size_t j = 0; j < grid->sizes[BETWEEN]; j++)
            grid->deviances[j * side + i] = evaluate(search, (double)i * grid->step, (double)j * grid->step).deviance;
}

static bool is_low_point(const struct grid *grid, size_t at) {
    size_t side = grid->sizes[WITHIN], i = at % side, j = at / side;
    const double *deviances = grid->deviances;
    return isfinite(deviances[at]) && (i == 0 || deviances[at] <= deviances[at - 1]) &&
           (i + 1 == side || deviances[at] <= deviances[at + 1]) && (j == 0 || deviances[at] <= deviances[at - side]) &&
           (j + 1 == grid->sizes[BETWEEN] || deviances[at] <= deviances[at + side]);
}

/* The lowest of the low points, in order. */
static size_t find_starts(const struct grid *grid, size_t starts[MAX_STARTS + 1]) {
    size_t count = 0;
    for (size_t at = 0; at < grid->sizes[WITHIN] * grid->sizes[BETWEEN]; at++) {
        if (!is_low_point(grid, at)) continue;
        size_t rank = count;
        for (; rank > 0 && grid->deviances[at] < grid->deviances[starts[rank - 1]]; rank--)
            starts[rank] = starts[rank - 1];
        starts[rank] = at;
        count += count < MAX_STARTS;
    }
    return count;
}

static bool search_from_grid(const struct evd_mixed_data *data, bool has_levels,
                             struct evd_mixed_variances *ret_variances) {
    const struct search search = search_of(data, has_levels);
    struct grid grid = {0};
    size_t starts[MAX_STARTS + 1];
    fill_grid(&search, &grid);
    struct point best = {.deviance = INFINITY};
    bool has_converged = false;
    for (size_t i = 0, count = find_starts(&grid, starts); i < count; i++) {
        size_t within = starts[i] % grid.sizes[WITHIN], between = starts[i] / grid.sizes[WITHIN];
        struct point point = evaluate(&search, (double)within * grid.step, (double)between * grid.step);
        bool is_minimum = minimise(&search, &point);
        if (point.deviance >= best.deviance - (has_converged ? NEGLIGIBLE_GAIN : 0)) continue;
        best = point;
        has_converged = is_minimum;
    }
    if (has_converged) *ret_variances = variances_at(&search, best.x);
    return has_converged;
}

bool evd_mixed_reml(const struct evd_mixed_data *data, bool has_levels, struct evd_mixed_variances *ret_variances) {
    const struct evd_memo *memo = data->memo;
    if (memo == NULL) return search_from_grid(data, has_levels, ret_variances);
    const evd_uuid key = evd_mixed_memo_key("reml", data, &has_levels, sizeof has_levels);
    if (memo->get(memo->self, key, sizeof *ret_variances, ret_variances)) return true;
    if (!search_from_grid(data, has_levels, ret_variances)) return false;
    memo->put(memo->self, key, ret_variances, sizeof *ret_variances);
    return true;
}

bool evd_mixed_reml_near(const struct evd_mixed_data *data, struct evd_mixed_variances start,
                         struct evd_mixed_variances *ret_variances) {
    assert(start.within >= 0 && start.between >= 0);
    const struct search search = search_of(data, true);
    struct point point = evaluate(&search, log1p(start.within / search.unit), log1p(start.between / search.unit));
    if (!minimise(&search, &point)) return false;
    *ret_variances = variances_at(&search, point.x);
    return true;
}
