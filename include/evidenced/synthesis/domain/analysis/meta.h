/*
 * Meta-analysis: from rows to the pooled result. Pure.
 *
 * Intervals are 95 %, p values two-sided, and every number is finite. Print and draw the `shown` members. Other
 * estimates and limits are on the analysis scale: show them through evd_meta_to_natural_at.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_H

#include "evidenced/base/memo.h"
#include "evidenced/synthesis/domain/analysis/meta_model.h"
#include "evidenced/synthesis/domain/analysis/meta_regression.h"
#include "evidenced/synthesis/domain/analysis/meta_row.h"

enum {
    EVD_META_FUNNEL_MIN_STUDIES = 10,
    EVD_META_REQUESTED_FUNNEL_MIN_STUDIES = 3,
    EVD_META_FEW_STUDIES = 5,
    EVD_META_PREDICTION_MIN_STUDIES = 5,
    EVD_META_MOST_CORRELATED_ROWS = 500, /* of one study, whose cost is cubic in them */
    EVD_META_OTHER_CORRELATIONS = 2
};

#define EVD_META_Z_95         1.959963984540054
#define EVD_META_NEGLIGIBLE_Q 1e-12 /* effects that differ only by rounding errors */

enum evd_meta_totals {
    EVD_META_ALL_TOTALS,
    EVD_META_SUBTOTALS_ONLY, /* without subgroups, the same as none */
    EVD_META_NO_TOTALS
};

/* Every test is calculated, because the API returns them all. Plots and sentences have only those that were chosen. */
struct evd_asymmetry_methods {
    bool omits_regression, has_begg, has_trim_fill;
    bool forgoes_regression;              /* the review chose it, but the analysis has no test */
    bool forgoes_begg, forgoes_trim_fill; /* they were chosen, but do not apply to correlated rows */
    bool trims_by_r0;                     /* the estimator of trim and fill, instead of L0 */
    bool prefers_peters;                  /* to Egger's test, if the measure allows it */
};

/* Borrows everything. Unless the model is correlated, the caller sees to it that no total holds a participant twice. */
struct evd_meta_settings {
    enum evd_meta_measure measure;
    enum evd_meta_model model;
    enum evd_meta_conventions conventions;
    bool is_hartung_knapp;   /* random effects only. A GLMM and three levels take just its t distribution */
    bool has_row_per_result; /* in three levels without a correlation; it only changes words */
    double correlation;      /* in the correlated model, of the rows of one sample: 0 to 0.9 */
    bool predicts_by_t;      /* from five studies. The correlated model always does */
    bool has_subgroups;      /* rows with an empty subgroup then form one too */
    enum evd_meta_totals totals;
    bool omits_subgroup_test; /* set it if subgroups share participants */
    bool omits_leave_one_out; /* no row's `without` is then fitted */
    bool omits_checks;        /* neither the funnel plot with its test nor other correlations are then calculated */
    bool requests_funnel;     /* also below EVD_META_FUNNEL_MIN_STUDIES */
    struct evd_asymmetry_methods asymmetry;
    /* Optional: other rows for the overall total, as when doses are shown apart but their shared control counts once.
     */
    const struct evd_meta_row *total_rows;
    size_t total_row_count;
    /* Optional: a meta-regression on the rows of the overall total. At most EVD_META_MAX_MODERATORS. */
    const struct evd_meta_moderator *moderators;
    size_t moderator_count;
    const struct evd_memo *memo; /* optional: keeps the slow steps of nested and correlated fits */
};

static inline const struct evd_meta_model_info *evd_meta_model_of(const struct evd_meta_settings *settings) {
    return evd_meta_model_info(settings->model);
}

/** Only the settings that say how a total is fitted, to fit other rows in the same way. */
struct evd_meta_settings evd_meta_settings_for_total(const struct evd_meta_settings *settings);

/** Is it a ratio of risks or odds, or a proportion? */
static inline bool evd_meta_measure_allows_peters(const struct evd_meta_measure_info *measure) {
    return measure->kind == EVD_META_EVENTS && (measure->is_ratio || !measure->has_comparator);
}

/** RevMan 5 has no person-time, so a rate ratio is the same by either conventions. */
static inline bool evd_meta_follows_revman(const struct evd_meta_settings *settings) {
    return settings->conventions == EVD_META_REVMAN_5 &&
           evd_meta_measure_info(settings->measure)->source != EVD_RESULT_RATE;
}

enum evd_meta_status {
    EVD_META_NOT_ESTIMABLE, /* no estimable row */
    EVD_META_FITTED,
    EVD_META_NOT_CONVERGED,
    EVD_META_NOT_POOLED /* the settings ask for no such total */
};

/* Rows that are shown but not estimable, and so are not in a total. */
struct evd_meta_left_out {
    size_t row_count;
    size_t study_count;  /* the distinct studies among them */
    double participants; /* in both arms; 0 if any size is unknown */
};

/* Why a result is fragile, with the numbers that the other choice gives. Not computed for leave-one-out. */
struct evd_meta_fragility {
    bool is_narrower_than_wald; /* Hartung-Knapp's interval is */
    struct evd_meta_shown wald;
    /* With fewer than five studies or a zero cell, only one of the random and the common effect excludes no effect. */
    bool models_disagree;
    enum evd_meta_model other_model;
    struct evd_meta_shown other;
};

struct evd_meta_fit {
    enum evd_meta_status status; /* unless fitted, only the counts, `sums` and `left_out` are set */
    size_t row_count;            /* estimable ones; a single row has no diamond */
    size_t study_count;          /* the distinct studies among them */
    /* Events, sizes and time of the estimable rows; by RevMan 5's conventions, of all rows. As evd_meta_data_add. */
    struct evd_meta_data sums; /* of correlated rows, only the sizes, with everybody once */
    double participants;       /* of estimable correlated rows, with everybody once; 0 if any size is unknown */
    struct evd_meta_left_out left_out;
    /* Exact for one row that is, or if nobody or everybody is a case. There is no heterogeneity or tau-squared then. */
    struct evd_meta_shown shown;
    double estimate, se;
    bool has_p; /* false for a proportion or a rate, which has no value that means no effect */
    double statistic, p;
    double wald_se;       /* before any Hartung-Knapp or cluster-robust adjustment */
    double robust_df;     /* Satterthwaite's, of a cluster-robust interval and its t; otherwise 0 */
    bool is_inconclusive; /* correlated rows without a reliable interval: see evd_robust_df_is_reliable */
    double mean_size;     /* the harmonic mean of the rows' sizes, on the double-arcsine scale only */
    struct evd_meta_interval interval;
    bool is_hartung_knapp; /* the statistic is t, not z. Not for one row or equal effects, whose SE would be 0 */
    /* Mantel-Haenszel's sums took 0.5 in rows with a zero cell: by RevMan 5's conventions, or as they were undefined.
     */
    bool is_corrected;
    struct evd_meta_q_test heterogeneity; /* of a GLMM, the likelihood-ratio test */
    double i2;                            /* percent */
    bool has_tau2;                        /* random effects and two or more rows */
    double tau2;                          /* in three levels, the sum of both */
    bool has_prediction;                  /* it has tau2 and, if that is by t, enough studies */
    struct evd_meta_interval prediction;
    struct evd_meta_shown shown_prediction;
    bool has_tau2_interval;                 /* not for leave-one-out, three levels, Mantel-Haenszel or a GLMM */
    struct evd_meta_interval tau2_interval; /* Q-profile */
    bool has_levels; /* three levels, which need two or more studies and one with several rows. Otherwise it is REML */
    double tau2_between_studies, tau2_within_studies;
    struct evd_meta_fragility fragility;
};

/** The k of a prediction interval by t. Only Wald's interval in two levels counts a study's rows as studies. */
static inline size_t evd_meta_fit_prediction_count(const struct evd_meta_fit *fit) {
    return fit->has_levels || fit->is_hartung_knapp ? fit->study_count : fit->row_count;
}

struct evd_meta_row_result {
    struct evd_meta_effect effect;
    struct evd_meta_interval interval;
    struct evd_meta_shown shown; /* exact for the counts of a proportion, and for a rate without events */
    bool has_weight;             /* it is estimable, and its total is fitted, but not by a GLMM */
    double weight;    /* percent of the total, or of its subtotal; that of a correlated row can be negative */
    double funnel_se; /* with a funnel plot, what it and its test take for the standard error */
    size_t subgroup;  /* index into the result's subgroups, if it has any */
    struct evd_meta_fit without; /* leave-one-out, of the same total as the weight */
    bool has_cook_distance;      /* both that and the total are fitted, and not exact */
    double cook_distance;
};

struct evd_meta_subgroup {
    struct evd_text name;
    bool is_unstated;                       /* it has a subtotal, but is not in the test */
    struct evd_meta_fit fit;                /* with a tau-squared of its own */
    double weight;                          /* the sum of its rows' */
    const struct evd_meta_fit *unconverted; /* as that of the result */
};

/*
 * The regression test of a funnel plot's asymmetry, by default Egger's. There is none if df is 0.
 *
 * The standard error of an SMD, or of a ratio of counts, depends on the effect, which alone makes a funnel asymmetric.
 * So Pustejovsky and Rodgers regress an SMD on the root of 1/n1 + 1/n2, and Peters a ratio on 1/N.
 */
struct evd_meta_egger {
    bool is_corrected, is_peters;
    bool lacks_counts;      /* Peters' test was asked for, but a row has only an estimate */
    double intercept, t, p; /* Egger's intercept is the slope on the predictor */
    size_t df;
    double robust_df; /* of correlated rows, whose df is this rounded up; otherwise 0 */
};

/* The total at another correlation than the stated one. */
struct evd_meta_other_correlation {
    double correlation;
    struct evd_meta_fit fit;
};

struct evd_meta_result {
    struct evd_meta_settings settings; /* as applied */
    /* Mantel-Haenszel needs two arms' counts in every row. Inverse variance or DerSimonian-Laird replaced it. */
    bool is_model_replaced;
    bool is_level_dropped; /* REML replaced three levels, which need two or more studies and one with several rows */
    const struct evd_meta_row *rows;
    struct evd_meta_row_result *row_results;
    size_t row_count;
    /* The rows' weights and leave-one-out refer to their subtotals: there is no overall total, or it has other rows. */
    bool is_within_subgroups;
    /* What the overall total, the funnel plot and the regression are of. The same as above, unless the settings differ.
     */
    const struct evd_meta_row *total_rows;
    struct evd_meta_row_result *total_row_results;
    size_t total_row_count;
    struct evd_meta_fit overall;
    const struct evd_meta_fit *unconverted; /* without the converted rows; NULL unless it has those and others */
    enum evd_meta_model unconverted_model;
    struct evd_meta_subgroup *subgroups; /* in the order of their first rows */
    size_t subgroup_count;
    /* Compares the subtotals, by Wald's standard errors or, under RevMan's conventions, by Hartung-Knapp's. With three
     * levels, it is the test of a regression. */
    struct evd_meta_q_test subgroup_test;
    bool has_funnel;
    struct evd_meta_egger egger;
    bool suggests_hartung_knapp;
    bool suggests_glmm; /* counts are so small that inverse-variance weights bias the totals */
    const struct evd_meta_regression *regression; /* NULL without moderators */
    bool has_shared_samples;                      /* some estimable rows of the correlated model share participants */
    struct evd_meta_other_correlation *other_correlations;
    size_t other_correlation_count;
    bool is_too_large_to_refit;            /* with other correlations */
    bool is_too_large_to_leave_out;        /* it has so many rows that leave-one-out is not done */
    const struct evd_meta_result *by_glmm; /* the totals of a double-arcsine analysis by a GLMM; otherwise NULL */
};

/**
 * Borrows the rows: none, or up to EVD_LIMIT_ANALYSIS_ROWS, and in the correlated model up to
 * EVD_META_MOST_CORRELATED_ROWS of one study. The caller checks both. The result is in the arena.
 */
struct evd_meta_result evd_meta_analyse(struct evd_meta_settings settings, const struct evd_meta_row *rows,
                                        size_t count, struct evd_arena *arena);

/** Correlated rows can get negative weights, above all where an effect's variance grows with its size. */
bool evd_meta_total_is_outside_rows(const struct evd_meta_result *meta);

#endif
