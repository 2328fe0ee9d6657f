/*
 * Generalised least squares for effects of known variance, with a random effect for each row and one for each study.
 * Pure. Time is linear in the rows, and every search has a fixed bound.
 */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_MIXED_MODEL_H
#define SYNTHESIS_DOMAIN_ANALYSIS_MIXED_MODEL_H

#include "evidenced/base/memo.h"
#include "evidenced/synthesis/domain/analysis/meta_regression.h"

/* Leaving out one row of more moves a fit little, and a full search without each would take seconds. */
enum { EVD_MOST_ROWS_SEARCHED_AGAIN = 100 };

static inline double evd_dot_product(const double *left, const double *right, size_t count) {
    double sum = 0;
    for (size_t i = 0; i < count; i++)
        sum += left[i] * right[i];
    return sum;
}

/* Rows of one study are adjacent. There are more rows than columns, and no column depends on the others. */
struct evd_mixed_data {
    const struct evd_meta_effect *effects;
    const size_t *studies; /* by row: equal for the rows of a study */
    const double *design;  /* row by row; the first column is 1 */
    size_t row_count, column_count;
    /* Optional, for correlated rows. */
    const size_t *samples; /* by row. A study's rows of one sample are adjacent, and have the correlation */
    double correlation;
    double *weighted;            /* room for column_count + 1 numbers a row: see evd_correlated_solve */
    const struct evd_memo *memo; /* may be NULL */
};

/* The variances of the random effects. With `between` at 0, this is the usual model and `within` its tau-squared. */
struct evd_mixed_variances {
    double within, between;
};

typedef double evd_mixed_matrix[EVD_META_MAX_COEFFICIENTS][EVD_META_MAX_COEFFICIENTS];

struct evd_mixed_fit {
    size_t column_count;
    double coefficients[EVD_META_MAX_COEFFICIENTS];
    evd_mixed_matrix factor; /* the Cholesky factor of the inverse of the coefficients' covariance */
    double q;                /* the weighted sum of squared residuals */
    double deviance;         /* -2 times the restricted log-likelihood, up to a constant */
    /* The deviance's slope by each variance is its trace less its squares. */
    struct evd_mixed_variances traces, squares;
};

/**
 * The key under which the memo keeps `step` of a fit to these data. `arguments` holds whatever else that step reads.
 * Every method, moderator and choice of rows reaches a fit only through the data, so the key cannot miss one.
 */
evd_uuid evd_mixed_memo_key(const char *step, const struct evd_mixed_data *data, const void *arguments,
                            size_t arguments_bytes);

/** False if the weights differ too much for the arithmetic. `fit` is overwritten either way. */
bool evd_mixed_solve(const struct evd_mixed_data *data, struct evd_mixed_variances variances,
                     struct evd_mixed_fit *fit);

/*
 * The steps of a weighted least-squares fit, for callers with their own equations: clear, add each row, factorise
 * (false if the system is singular), and solve for `given`.
 */
void evd_mixed_clear(struct evd_mixed_fit *fit, size_t columns);
void evd_mixed_add_equation(struct evd_mixed_fit *fit, const double *row, double effect, double weight);
bool evd_mixed_factorise(struct evd_mixed_fit *fit);
void evd_mixed_substitute(const struct evd_mixed_fit *fit, const double *given, double *solved);

/** Solves the equations that were added and factorised, and adds their part of the deviance. */
void evd_mixed_solve_coefficients(struct evd_mixed_fit *fit);

/** A row of a design, in the coordinates in which the coefficients are independent and have the variance 1. */
void evd_mixed_standardise(const struct evd_mixed_fit *fit, const double *given, double *solved);

/** A coefficient in those coordinates. */
double evd_mixed_standardised_coefficient(const struct evd_mixed_fit *fit, size_t column);

/** The variance of the fitted value at a row of a design. */
double evd_mixed_variance_at(const struct evd_mixed_fit *fit, const double *row);

/** The Wald chi-squared of all coefficients but the first. */
double evd_mixed_joint_statistic(const struct evd_mixed_fit *fit);

/** The first column that those before it explain, or column_count if there is none. Needs only the design. */
size_t evd_mixed_dependent_column(const struct evd_mixed_data *data);

/** Can the two variances be told apart? Not if each study has one row, or the design explains every study. */
bool evd_mixed_has_levels(const struct evd_mixed_data *data);

/** REML, from each peak on a grid. Without levels, `between` is 0. False if the search does not converge. */
bool evd_mixed_reml(const struct evd_mixed_data *data, bool has_levels, struct evd_mixed_variances *ret_variances);

/** REML with levels, from `start` only. Much quicker, for data that differ little from those that gave `start`. */
bool evd_mixed_reml_near(const struct evd_mixed_data *data, struct evd_mixed_variances start,
                         struct evd_mixed_variances *ret_variances);

#endif
