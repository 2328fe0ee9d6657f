/* Fitting a model to some of an analysis's rows: a total, a subtotal, or either without one row. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_META_FIT_H
#define SYNTHESIS_DOMAIN_ANALYSIS_META_FIT_H

#include "synthesis/domain/analysis/heterogeneity.h"
#include "synthesis/domain/analysis/mixed_model.h"

#define EVD_META_ALL SIZE_MAX

/* Rows with their effects, and room to fit them many times without allocating. */
struct evd_meta_table {
    const struct evd_meta_settings *settings;
    const struct evd_meta_row *rows;
    struct evd_meta_row_result *results;
    size_t count;
    size_t *studies;  /* by row: the first row of the same study */
    size_t *by_study; /* the rows, with those of a study adjacent, and within it those of a sample */
    double *t_values; /* critical values by degrees of freedom; 0 until needed */
    double *ones, *weighted;
    struct evd_arena *arena; /* for cluster-robust errors, which free what they take */
    /* The estimable rows that were fitted last, in the order of by_study. */
    struct evd_meta_sample sample;
    size_t *selected, *selected_studies, *selected_samples;
};

/** Computes each row's effect and interval. Borrows the settings, whose model may still change, and the rows. */
struct evd_meta_table evd_meta_table_of(const struct evd_meta_settings *settings, const struct evd_meta_row *rows,
                                        size_t count, struct evd_arena *arena);

/** The rows that were selected last, with only an intercept. */
struct evd_mixed_data evd_meta_table_data(const struct evd_meta_table *table);

static inline struct evd_mixed_variances evd_meta_fit_variances(const struct evd_meta_fit *fit) {
    return (struct evd_mixed_variances){.within = fit->has_levels ? fit->tau2_within_studies : fit->tau2,
                                        .between = fit->tau2_between_studies};
}

/** Can Mantel-Haenszel take every estimable row? */
bool evd_meta_table_has_counts(const struct evd_meta_table *table);

/** The total of a subgroup, or of EVD_META_ALL rows, with everything that a fit can have. */
struct evd_meta_fit evd_meta_table_fit(struct evd_meta_table *table, size_t subgroup);

/** The same with only the counts, and the status EVD_META_NOT_POOLED. */
struct evd_meta_fit evd_meta_table_count(struct evd_meta_table *table, size_t subgroup);

/** Gives the rows of a subgroup their weights in `total`, which is its fit, and their leave-one-out results. */
void evd_meta_table_weigh(struct evd_meta_table *table, size_t subgroup, const struct evd_meta_fit *total);

/** The meta-regression on the settings' moderators. */
struct evd_meta_regression evd_meta_regress(const struct evd_meta_table *table, struct evd_arena *arena);

/** The same on another moderator, of which `values` has one for each row. It has no bubbles. */
struct evd_meta_regression evd_meta_regress_on(const struct evd_meta_table *table, bool is_numeric,
                                               const struct evd_meta_value *values, struct evd_arena *arena);

struct evd_glmm_slopes;

/** Fits a GLMM to the two or more rows that were selected last. `near` and `slopes` are as for evd_glmm_fit. */
enum evd_meta_status evd_glmm_pool(const struct evd_meta_table *table, const struct evd_meta_fit *near,
                                   const struct evd_glmm_slopes *slopes, struct evd_meta_fit *fit);

/** Does every estimable row have the counts of one group? */
bool evd_glmm_accepts(const struct evd_meta_table *table);

/** Does the result weight by inverse variance, although at least a quarter of its rows have a count below five? */
bool evd_glmm_is_advised(const struct evd_meta_result *result, const struct evd_meta_table *table);

/* A row in the test of asymmetry: its predictor, and the variance that weights it. */
struct evd_funnel_point {
    double estimate, se, variance;
};

/** The test of asymmetry on the three or more rows that were selected last. Sets their `funnel_se`. */
struct evd_meta_egger evd_asymmetry_test_of(const struct evd_meta_table *table, struct evd_arena *arena);

/** The point in the funnel plot of an estimable row. */
struct evd_funnel_point evd_funnel_point_of(const struct evd_meta_data *data, struct evd_meta_effect effect,
                                            enum evd_meta_measure measure);

static inline struct evd_meta_interval evd_meta_around(double centre, double margin) {
    return (struct evd_meta_interval){.lower = centre - margin, .upper = centre + margin};
}

/** The test of a chi-squared, or none if df is 0. */
struct evd_meta_q_test evd_meta_q_test_of(double q, size_t df);

#endif
