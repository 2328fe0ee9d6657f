/*
 * Meta-regression: what goes in, and what comes out. evd_meta_analyse fits it when its settings have moderators.
 *
 * Coefficients are on the analysis scale, so that of a risk ratio is a change in its logarithm. The residual variance
 * is estimated as the analysis's model estimates tau-squared, in two levels or three, and is 0 for a common effect.
 * Mantel-Haenszel has no regression of its own, so its rows are weighted by inverse variance. A GLMM has its own.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_REGRESSION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_REGRESSION_H

#include "evidenced/synthesis/domain/analysis/meta_row.h"

enum {
    EVD_META_MAX_MODERATORS = 5,
    EVD_META_MAX_COEFFICIENTS = 30, /* with the intercept */
    EVD_META_STUDIES_PER_COEFFICIENT = 10,
    EVD_META_LEAST_ROBUST_DF = 4,
    EVD_META_BUBBLE_LINE_POINTS = 41
};

/** With fewer degrees of freedom, a cluster-robust test rejects too often. 0 stands for no such test. */
static inline bool evd_robust_df_is_reliable(double df) {
    return df >= EVD_META_LEAST_ROBUST_DF - 1e-9;
}

struct evd_meta_moderator {
    struct evd_text name;
    bool is_numeric;
    bool is_logarithm; /* the rows have the natural logarithm of the answer, and the name says so */
    /* Optional: the order of the choices. Others follow in the order of their rows. The first in use is the reference.
     */
    const struct evd_text *choices;
    size_t choice_count;
};

enum evd_meta_regression_status {
    EVD_META_REGRESSION_FITTED,
    EVD_META_REGRESSION_NO_TOTAL,     /* the analysis has no overall total, so its rows may share participants */
    EVD_META_REGRESSION_TOO_FEW_ROWS, /* it needs more rows than coefficients */
    EVD_META_REGRESSION_CONSTANT,     /* `refused_moderator` has one value in all rows */
    EVD_META_REGRESSION_COLLINEAR,    /* `refused_moderator` follows, in whole or part, from those before it */
    EVD_META_REGRESSION_TOO_MANY_COEFFICIENTS,
    EVD_META_REGRESSION_NOT_CONVERGED
};

struct evd_meta_coefficient {
    size_t moderator;                  /* index into the settings' moderators; not set for the intercept */
    struct evd_text choice, reference; /* of a choice: the coefficient is the first minus the second */
    double estimate, se, statistic, p; /* the statistic is z, or t with Hartung-Knapp or robust_df */
    double robust_df; /* 0 unless the interval is cluster-robust, which needs two studies that bear on it */
    struct evd_meta_interval interval;
};

/* A chi-squared test. There is none if df is 0. */
struct evd_meta_q_test {
    double q, p;
    size_t df;
    double robust_df; /* above 0, q is a cluster-robust F, and this is the df of its denominator */
};

struct evd_meta_bubble {
    size_t row;       /* index into the result's total_rows */
    double x, effect; /* the effect is on the analysis scale */
    double weight;    /* percent: the inverse of the row's variance plus tau-squared */
};

/* The fitted effect at x, with any other moderator at its mean. */
struct evd_meta_line_point {
    double x, effect;
    struct evd_meta_interval interval;
};

struct evd_meta_regression {
    enum evd_meta_regression_status status;
    size_t refused_moderator;
    size_t row_count, study_count; /* estimable, and with every moderator */
    const size_t *lacking_rows;    /* indexes into the result's total_rows: estimable, but without some value */
    size_t lacking_count;

    /* The rest is set only if it is fitted. */
    const struct evd_meta_coefficient *coefficients; /* the intercept first */
    size_t coefficient_count;
    bool has_few_studies; /* fewer than ten for each coefficient, not counting the intercept: warn */
    bool is_hartung_knapp;
    bool is_narrower_than_wald; /* Hartung-Knapp narrowed the intervals: warn */
    bool is_inconclusive;       /* of correlated rows: a slope or the joint test has no reliable robust_df */
    /* The test of all coefficients but the intercept. With Hartung-Knapp, q is an F with df and residual.df degrees of
     * freedom. */
    struct evd_meta_q_test joint;
    struct evd_meta_q_test residual; /* heterogeneity that the moderators leave */
    bool has_tau2, has_levels;       /* as in struct evd_meta_fit */
    double tau2, tau2_between_studies, tau2_within_studies;

    bool has_bubbles;                                             /* some moderator is numeric */
    size_t bubble_moderator;                                      /* the first of them */
    const struct evd_meta_bubble *bubbles;                        /* row_count of them */
    struct evd_meta_line_point line[EVD_META_BUBBLE_LINE_POINTS]; /* from the smallest x to the largest */
};

#endif
