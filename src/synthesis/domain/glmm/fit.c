/* Newton's method for the coefficients and tau, with each row's effect integrated out by adaptive quadrature. */
#include "synthesis/domain/glmm/fit.h"

#include <assert.h>
#include <math.h>

enum { HALF_NODES = 12, NODES = 2 * HALF_NODES + 1, MOST_STEPS = 100, MOST_HALVINGS = 30, MOST_MODE_STEPS = 300 };

enum { MOST_EVEN_NODES = 1000 }; /* on each side */

static const double LARGEST_TAU = 30, LARGEST_STEP = 5;
/*
 * Thresholds for twice the gain in log-likelihood that a step promises, which is the squared step in standard errors.
 */
static const double CONVERGED_GAIN = 1e-9, TRUSTED_GAIN = 0.1;
/* The gains without each row add up to about 2, so few rows can exceed it. */
static const double SINGLE_STEP_GAIN = 0.02;
/* Above both, a row with few events has a skewed effect: it falls steeply on one side, and slowly on the other. */
static const double SKEWED_TAU = 3, SKEWED_SPREAD = 0.3;

/* Gauss-Hermite quadrature for the standard normal density. Each weight is multiplied by exp(x^2 / 2). */
static const struct node {
    double x, weight;
} nodes[HALF_NODES + 1] = {
    {0.0, 0.2481693511764854},
    {0.622462279186076, 0.24864163808096232},
    {1.2473119756167894, 0.250082217387718},
    {1.8770583699478387, 0.25256581792450983},
    {2.514473303952206, 0.25623001992158884},
    {3.1627756793881927, 0.2612993541910185},
    {3.8259005699724913, 0.26813095176463514},
    {4.508929922967285, 0.2773030630030135},
    {5.218848093644279, 0.2897992461198057},
    {5.966014690606702, 0.30743693096212893},
    {6.767464963809717, 0.3340463238487261},
    {7.656037955393075, 0.3797121656387396},
    {8.717597678399587, 0.48655821887291534},
};

/* One row. */

/* Where most are cases, the others are counted and the sign is -1, so that no digits are lost near a proportion of 1.
 */
struct counts {
    bool is_rate;
    double sign, events, size;
    double peak; /* the observed logit or log rate; without events, that of half an event */
};

static struct counts counts_of(const struct evd_meta_data *data) {
    const struct evd_meta_arm *arm = &data->intervention;
    assert(evd_meta_kind_has_counts(data->kind));
    struct counts counts = {.is_rate = data->kind == EVD_META_PERSON_TIME, .sign = 1, .events = arm->events};
    counts.size = counts.is_rate ? arm->time : arm->n;
    if (!counts.is_rate && arm->events > arm->n / 2) {
        counts.sign = -1;
        counts.events = arm->n - arm->events;
    }
    const double rest = counts.is_rate ? counts.size : counts.size - counts.events;
    counts.peak = log((counts.events > 0 ? counts.events : 0.5) / rest);
    return counts;
}

/* Less its highest value, so that huge counts do not drown its changes. */
static double log_likelihood(const struct counts *counts, double eta) {
    if (counts->events == 0) return -counts->size * (counts->is_rate ? exp(eta) : log1p(exp(eta)));
    const double distance = eta - counts->peak, excess = counts->events * expm1(distance);
    return counts->events * distance - (counts->is_rate ? excess : counts->size * log1p(excess / counts->size));
}

/* A log-likelihood, with its slopes and its negated second derivatives: by the linear predictor, and by tau. */
struct terms {
    double value, slope, curvature;
    double tau_slope, tau_curvature, cross;
};

static struct terms slopes_at(const struct counts *counts, double eta) {
    const double expected = counts->size * (counts->is_rate ? exp(eta) : 1 / (1 + exp(-eta)));
    return (struct terms){.slope = counts->events - expected,
                          .curvature = counts->is_rate ? expected : expected / (1 + exp(eta))};
}

/* The likeliest effect of the row. Over a step of 1, the curvature changes too little for Newton's method to diverge.
 */
static double mode_of(const struct counts *counts, double eta, double tau, double *ret_spread) {
    const double precision = 1 / (tau * tau), weight = counts->events > 0 ? counts->events : 0.5;
    double mode = (counts->peak - eta) * weight / (weight + precision);
    for (int i = 0; i < MOST_MODE_STEPS; i++) {
        const struct terms at = slopes_at(counts, eta + mode);
        const double step = (at.slope - mode * precision) / (at.curvature + precision);
        *ret_spread = 1 / sqrt(at.curvature + precision);
        mode += fmax(-1, fmin(1, step));
        if (fabs(step) < 1e-6 * *ret_spread) break;
    }
    return mode;
}

/* A row's likelihood times the density of its effect, relative to the `top` at the mode. */
struct integral {
    const struct counts *counts;
    double eta, tau, mode, top;
    double moments[5]; /* around the mode, in units of tau */
};

static double add_node(struct integral *sum, double offset, double weight) {
    const double z = (sum->mode + offset) / sum->tau,
                 height = exp(log_likelihood(sum->counts, sum->eta + sum->mode + offset) - z * z / 2 - sum->top);
    double term = weight * height;
    for (int power = 0; power < 5; power++, term *= offset / sum->tau)
        sum->moments[power] += term;
    return height;
}

/* The trapezoid rule, outwards until nothing is left. Its weights are on the scale of those of `nodes`. */
static void add_even_nodes(struct integral *sum, double spread) {
    const double width = fmin(spread, 1) / 2, weight = width / spread * 0.3989422804014327;
    for (int side = -1; side <= 1; side += 2)
        for (int i = side < 0; i < MOST_EVEN_NODES; i++)
            if (!(add_node(sum, side * i * width, weight) > 1e-13)) break;
}

/* The derivatives follow from the moments of z, the row's effect in units of tau, given its counts. */
static struct terms integrated(const struct counts *counts, double eta, double tau) {
    double spread = 0;
    const double mode = mode_of(counts, eta, tau, &spread), centre = mode / tau;
    const double top = log_likelihood(counts, eta + mode) - centre * centre / 2;
    struct integral sum = {.counts = counts, .eta = eta, .tau = tau, .mode = mode, .top = top};
    const bool is_skewed = tau > SKEWED_TAU && spread > SKEWED_SPREAD;
    if (is_skewed) add_even_nodes(&sum, spread);
    for (int i = 0; !is_skewed && i < NODES; i++) {
        const struct node *node = &nodes[(i + 1) / 2];
        add_node(&sum, spread * (i % 2 == 0 ? node->x : -node->x), node->weight);
    }
    const double *moments = sum.moments;
    const double m1 = moments[1] / moments[0], m2 = moments[2] / moments[0], m3 = moments[3] / moments[0],
                 m4 = moments[4] / moments[0];
    const double mean = centre + m1, variance = m2 - m1 * m1, square = variance + mean * mean, skew = m3 - m1 * m2;
    const double covariance = 2 * centre * variance + skew, /* of z and its square */
        square_variance = 4 * centre * (centre * variance + skew) + m4 - m2 * m2;
    return (struct terms){.value = top + log(moments[0] * spread / tau),
                          .slope = mean / tau,
                          .curvature = (1 - variance) / (tau * tau),
                          .tau_slope = (square - 1) / tau,
                          .tau_curvature = (3 * square - 1 - square_variance) / (tau * tau),
                          .cross = (2 * mean - covariance) / (tau * tau)};
}

/* All rows. */

typedef double vector[EVD_META_MAX_COEFFICIENTS];

struct point {
    vector coefficients;
    double tau;
};

/* The likelihood at a point. Its curvature by the coefficients is in a factor. */
struct surface {
    double value, tau_slope, tau_curvature;
    double excess; /* at a tau of 0: twice the slope by tau-squared */
    vector slopes, cross;
};

static struct counts row_counts(const struct evd_glmm_data *data, size_t row) {
    return counts_of(&data->rows[data->selected[row]].data);
}

/* Leaves the curvature in `fit`, not yet factorised. */
static struct surface surface_at(const struct evd_glmm_data *data, const struct point *point,
                                 struct evd_mixed_fit *fit) {
    const size_t columns = data->column_count;
    struct surface sum = {0};
    evd_mixed_clear(fit, columns);
    for (size_t row = 0; row < data->row_count; row++) {
        const struct counts counts = row_counts(data, row);
        const double *x = data->design + row * columns,
                     eta = counts.sign * evd_dot_product(x, point->coefficients, columns);
        const struct terms terms = point->tau > 0 ? integrated(&counts, eta, point->tau) : slopes_at(&counts, eta);
        sum.value += point->tau > 0 ? terms.value : log_likelihood(&counts, eta);
        sum.excess += terms.slope * terms.slope - terms.curvature;
        sum.tau_slope += terms.tau_slope;
        sum.tau_curvature += terms.tau_curvature;
        for (size_t i = 0; i < columns; i++) {
            sum.slopes[i] += counts.sign * terms.slope * x[i];
            sum.cross[i] += counts.sign * terms.cross * x[i];
        }
        evd_mixed_add_equation(fit, x, 0, terms.curvature);
    }
    return sum;
}

struct step {
    struct point change;
    double gain, largest; /* the latter of the changes of the coefficients */
    bool is_newtons;      /* the likelihood is concave here, and the step was not cut short */
};

/* Tau moves along the ridge on which the coefficients are at their best. `fit` is factorised. */
static struct step step_from(const struct point *point, const struct surface *surface,
                             const struct evd_mixed_fit *fit) {
    const size_t columns = fit->column_count;
    struct step step = {.is_newtons = true};
    double *change = step.change.coefficients;
    vector ridge;
    evd_mixed_substitute(fit, surface->slopes, change);
    evd_mixed_substitute(fit, surface->cross, ridge);
    step.gain = evd_dot_product(surface->slopes, change, columns);
    if (point->tau > 0) {
        const double slope = surface->tau_slope - evd_dot_product(surface->cross, change, columns),
                     curvature = surface->tau_curvature - evd_dot_product(surface->cross, ridge, columns);
        const double wanted = curvature > 0 ? slope / curvature : (slope > 0 ? 2 : -0.5) * point->tau;
        step.change.tau = fmax(-0.75 * point->tau, fmin(point->tau, wanted));
        step.is_newtons = curvature > 0 && step.change.tau == wanted;
        step.gain += slope * step.change.tau;
    }
    for (size_t i = 0; i < columns; i++) {
        change[i] -= ridge[i] * step.change.tau;
        step.largest = fmax(step.largest, fabs(change[i]));
    }
    return step;
}

static struct point moved(const struct point *from, const struct step *step, double share, size_t columns) {
    struct point to = {.tau = from->tau + share * step->change.tau};
    for (size_t i = 0; i < columns; i++)
        to.coefficients[i] = from->coefficients[i] + share * step->change.coefficients[i];
    return to;
}

enum ending { AT_MAXIMUM, AT_NO_TAU, LOST };

/* A tau of 0 stays 0. A short step is taken unchecked, because its gain may be below the error of the quadrature. */
static enum ending climb(const struct evd_glmm_data *data, double least_tau, struct point *point,
                         struct surface *surface, struct evd_mixed_fit *fit) {
    *surface = surface_at(data, point, fit);
    for (int i = 0; i < MOST_STEPS && point->tau < LARGEST_TAU; i++) {
        if (!isfinite(surface->value) || !evd_mixed_factorise(fit)) return LOST;
        const struct step step = step_from(point, surface, fit);
        if (!isfinite(step.gain)) return LOST;
        /* A coefficient on its way to infinity gains ever less, but keeps its pace. */
        if (step.is_newtons && step.gain < CONVERGED_GAIN && step.largest < 1e-3) {
            *point = moved(point, &step, 1, data->column_count);
            return AT_MAXIMUM;
        }
        const struct point from = *point;
        const double least_value =
            surface->value - (step.gain < TRUSTED_GAIN ? TRUSTED_GAIN : 0) - 1e-13 * fabs(surface->value);
        double share = step.largest > LARGEST_STEP ? LARGEST_STEP / step.largest : 1;
        for (int halvings = 0;; halvings++, share /= 2) {
            if (halvings == MOST_HALVINGS) return LOST;
            *point = moved(&from, &step, share, data->column_count);
            *surface = surface_at(data, point, fit);
            if (surface->value >= least_value) break;
        }
        if (point->tau > 0 && point->tau < least_tau) return AT_NO_TAU;
    }
    return LOST;
}

struct outline {
    bool has_mixed_row;  /* some row has both cases and non-cases */
    double common;       /* the logit or log rate of the summed counts */
    double mean, spread; /* of the rows' own, without weights */
};

static struct outline outline_of(const struct evd_glmm_data *data) {
    struct outline outline = {0};
    double events = 0, rest = 0, squares = 0;
    for (size_t row = 0; row < data->row_count; row++) {
        const struct evd_meta_arm *arm = &data->rows[data->selected[row]].data.intervention;
        const struct counts counts = row_counts(data, row);
        outline.has_mixed_row |= counts.events > 0;
        events += arm->events;
        rest += counts.is_rate ? arm->time : arm->n - arm->events;
        outline.mean += counts.sign * counts.peak / (double)data->row_count;
        squares += counts.peak * counts.peak / (double)data->row_count;
    }
    outline.common = log(events / rest);
    outline.spread = sqrt(fmax(0, squares - outline.mean * outline.mean));
    return outline;
}

/* What is left of the coefficients' information, once tau is estimated too. */
static bool allow_for_tau(const struct evd_glmm_data *data, const struct point *point, struct evd_mixed_fit *fit) {
    const struct surface surface = surface_at(data, point, fit);
    evd_mixed_add_equation(fit, surface.cross, 0, -1 / surface.tau_curvature);
    return surface.tau_curvature > 0 && evd_mixed_factorise(fit);
}

void evd_glmm_add_slopes(struct evd_glmm_slopes *sum, const struct evd_meta_data *row, const struct evd_meta_fit *at,
                         double times) {
    assert(at->tau2 > 0);
    const struct counts counts = counts_of(row);
    const struct terms terms = integrated(&counts, counts.sign * at->estimate, sqrt(at->tau2));
    sum->slope += times * counts.sign * terms.slope;
    sum->curvature += times * terms.curvature;
    sum->tau_slope += times * terms.tau_slope;
    sum->tau_curvature += times * terms.tau_curvature;
    sum->cross += times * counts.sign * terms.cross;
}

/* False, with nothing changed, unless the step is short enough to stand for the whole search. */
static bool step_once(const struct evd_glmm_data *data, struct point *point, struct evd_mixed_fit *fit) {
    const struct evd_glmm_slopes *sum = data->slopes;
    const struct surface surface = {.tau_slope = sum->tau_slope,
                                    .tau_curvature = sum->tau_curvature,
                                    .slopes = {sum->slope},
                                    .cross = {sum->cross}};
    struct evd_mixed_fit curvature;
    evd_mixed_clear(&curvature, 1);
    evd_mixed_add_equation(&curvature, data->design, 0, sum->curvature);
    if (!evd_mixed_factorise(&curvature)) return false;
    const struct step step = step_from(point, &surface, &curvature);
    if (!step.is_newtons || !(step.gain < SINGLE_STEP_GAIN)) return false;
    evd_mixed_clear(&curvature, 1);
    evd_mixed_add_equation(&curvature, data->design, 0, sum->curvature - sum->cross * sum->cross / sum->tau_curvature);
    if (!evd_mixed_factorise(&curvature)) return false;
    *fit = curvature;
    *point = moved(point, &step, 1, 1);
    return true;
}

static bool finish(const struct point *point, const struct surface *flat, struct evd_mixed_fit *fit,
                   struct evd_glmm_estimates *ret_estimates) {
    for (size_t i = 0; i < fit->column_count; i++)
        fit->coefficients[i] = point->coefficients[i];
    *ret_estimates =
        (struct evd_glmm_estimates){.tau2 = point->tau * point->tau, .deviance = fmax(0, -2 * flat->value)};
    return true;
}

bool evd_glmm_fit(const struct evd_glmm_data *data, const struct evd_meta_fit *near, struct evd_mixed_fit *fit,
                  struct evd_glmm_estimates *ret_estimates) {
    assert(data->row_count > data->column_count);
    const struct outline outline = outline_of(data);
    struct point common = {.coefficients = {outline.common}};
    struct surface flat, varying = {0};
    struct evd_mixed_fit other;
    if (!outline.has_mixed_row || climb(data, 0, &common, &flat, fit) != AT_MAXIMUM) return false;

    /* The likelihood can have a maximum at 0 and another above it, so the search comes from above. */
    struct point point = {.coefficients = {outline.mean}, .tau = fmin(fmax(outline.spread, 0.1), LARGEST_TAU / 2)};
    if (near != NULL && near->tau2 > 0)
        point = (struct point){.coefficients = {near->estimate}, .tau = sqrt(near->tau2)};
    if (data->slopes != NULL && step_once(data, &point, fit)) return finish(&point, &flat, fit, ret_estimates);
    const double least_tau = fmin(0.01, 0.01 / fit->factor[0][0]); /* a hundredth of the standard error */
    const bool stays_flat =
        near != NULL && near->tau2 == 0 && data->row_count >= EVD_MOST_ROWS_SEARCHED_AGAIN && flat.excess <= 0;
    const enum ending ending = stays_flat ? AT_NO_TAU : climb(data, least_tau, &point, &varying, &other);
    if (ending == LOST) return false;
    if (ending == AT_NO_TAU || varying.value <= flat.value)
        point = common;
    else if (!allow_for_tau(data, &point, fit))
        return false;
    return finish(&point, &flat, fit, ret_estimates);
}
