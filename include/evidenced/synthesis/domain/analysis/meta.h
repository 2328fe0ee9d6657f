/*
 * Meta-analysis: from rows to the pooled result. Pure.
 *
 * Intervals are 95 %, p values two-sided, and every number is finite. Print and draw the `shown` members. Other
 * estimates and limits are on the analysis scale: show them through evd_meta_to_natural.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_H

#include "evidenced/synthesis/domain/analysis/meta_regression.h"
#include "evidenced/synthesis/domain/analysis/meta_row.h"

enum { EVD_META_FUNNEL_MIN_STUDIES = 10, EVD_META_REQUESTED_FUNNEL_MIN_STUDIES = 3, EVD_META_FEW_STUDIES = 5 };

#define EVD_META_Z_95         1.959963984540054
#define EVD_META_NEGLIGIBLE_Q 1e-12 /* effects that differ only by rounding errors */

enum evd_meta_model {
    EVD_META_REML,
    EVD_META_DERSIMONIAN_LAIRD,
    EVD_META_INVERSE_VARIANCE, /* for a Peto OR, this is Peto's method */
    EVD_META_MANTEL_HAENSZEL,
    EVD_META_MANTEL_HAENSZEL_RANDOM, /* DerSimonian-Laird, with Q taken around the Mantel-Haenszel estimate */
    EVD_META_THREE_LEVEL,            /* REML, with rows nested in their studies */
    EVD_META_GLMM                    /* one group's counts, by maximum likelihood. Its rows have no weights */
};

/** Is it a proportion or a rate? */
static inline bool evd_meta_measure_allows_glmm(const struct evd_meta_measure_info *measure) {
    return !measure->has_comparator && evd_meta_kind_has_counts(measure->kind);
}

static inline bool evd_meta_model_is_random(enum evd_meta_model model) {
    return model != EVD_META_INVERSE_VARIANCE && model != EVD_META_MANTEL_HAENSZEL;
}

static inline bool evd_meta_model_is_mantel_haenszel(enum evd_meta_model model) {
    return model == EVD_META_MANTEL_HAENSZEL || model == EVD_META_MANTEL_HAENSZEL_RANDOM;
}

enum evd_meta_totals {
    EVD_META_ALL_TOTALS,
    EVD_META_SUBTOTALS_ONLY, /* without subgroups, the same as none */
    EVD_META_NO_TOTALS
};

/* Every test is calculated, because the API returns them all. Plots and sentences have only those that were chosen. */
struct evd_asymmetry_methods {
    bool omits_regression, has_begg, has_trim_fill;
    bool trims_by_r0; /* the estimator of trim and fill, instead of L0 */
};

/* Borrows everything. The caller sees to it that no total or subtotal holds a participant twice. */
struct evd_meta_settings {
    enum evd_meta_measure measure;
    enum evd_meta_model model;
    enum evd_meta_conventions conventions;
    bool is_hartung_knapp; /* random effects in two levels only. A GLMM takes just its t distribution */
    bool has_subgroups;    /* rows with an empty subgroup then form one too */
    enum evd_meta_totals totals;
    bool omits_subgroup_test; /* set it if subgroups share participants */
    bool omits_leave_one_out; /* no row's `without` is then fitted */
    bool requests_funnel;     /* also below EVD_META_FUNNEL_MIN_STUDIES */
    struct evd_asymmetry_methods asymmetry;
    /* Optional: other rows for the overall total, as when doses are shown apart but their shared control counts once.
     */
    const struct evd_meta_row *total_rows;
    size_t total_row_count;
    /* Optional: a meta-regression on the rows of the overall total. At most EVD_META_MAX_MODERATORS. */
    const struct evd_meta_moderator *moderators;
    size_t moderator_count;
};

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
    struct evd_meta_data sums;
    struct evd_meta_left_out left_out;
    /* Exact for one row that is, or if nobody or everybody is a case. There is no heterogeneity or tau-squared then. */
    struct evd_meta_shown shown;
    double estimate, se;
    bool has_p; /* false for a proportion or a rate, which has no value that means no effect */
    double statistic, p;
    double wald_se; /* before any Hartung-Knapp adjustment */
    struct evd_meta_interval interval;
    bool is_hartung_knapp; /* the statistic is t, not z. Not for one row or equal effects, whose SE would be 0 */
    /* Mantel-Haenszel's sums took 0.5 in rows with a zero cell: by RevMan 5's conventions, or as they were undefined.
     */
    bool is_corrected;
    struct evd_meta_q_test heterogeneity; /* of a GLMM, the likelihood-ratio test */
    double i2;                            /* percent */
    bool has_tau2;                        /* random effects and two or more rows: tau2 and prediction are set */
    double tau2;                          /* in three levels, the sum of both */
    struct evd_meta_interval prediction;
    bool has_tau2_interval;                 /* not for leave-one-out, three levels, Mantel-Haenszel or a GLMM */
    struct evd_meta_interval tau2_interval; /* Q-profile */
    bool has_levels; /* three levels, which need two or more studies and one with several rows. Otherwise it is REML */
    double tau2_between_studies, tau2_within_studies;
    struct evd_meta_fragility fragility;
};

struct evd_meta_row_result {
    struct evd_meta_effect effect;
    struct evd_meta_interval interval;
    struct evd_meta_shown shown; /* exact for the counts of a proportion, and for a rate without events */
    bool has_weight;             /* it is estimable, and its total is fitted, but not by a GLMM */
    double weight;               /* percent of the overall total, or of its subtotal: see is_within_subgroups */
    double funnel_se;            /* with a funnel plot, what it and its test take for the standard error */
    size_t subgroup;             /* index into the result's subgroups, if it has any */
    struct evd_meta_fit without; /* leave-one-out, of the same total as the weight */
};

struct evd_meta_subgroup {
    struct evd_text name;
    bool is_unstated;                       /* it has a subtotal, but is not in the test */
    struct evd_meta_fit fit;                /* with a tau-squared of its own */
    double weight;                          /* the sum of its rows' */
    const struct evd_meta_fit *unconverted; /* as that of the result */
};

/*
 * Egger's regression of the standardised effect on precision. There is none if df is 0.
 *
 * An SMD's standard error grows with the SMD, which alone makes a funnel asymmetric. SMDs therefore have the corrected
 * test of Pustejovsky and Rodgers, which regresses on the root of 1/n1 + 1/n2.
 */
struct evd_meta_egger {
    bool is_corrected;
    double intercept, t, p;
    size_t df;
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
    /* Of the subtotals, by Wald's standard errors or in RevMan Hartung-Knapp's. In three levels, of a regression. */
    struct evd_meta_q_test subgroup_test;
    bool has_funnel;
    struct evd_meta_egger egger;
    bool suggests_hartung_knapp;
    bool suggests_glmm; /* counts are so small that inverse-variance weights bias the totals */
    const struct evd_meta_regression *regression; /* NULL without moderators */
};

/** Borrows the rows: none, or up to EVD_LIMIT_ANALYSIS_ROWS, which the caller checks. The result is in the arena. */
struct evd_meta_result evd_meta_analyse(struct evd_meta_settings settings, const struct evd_meta_row *rows,
                                        size_t count, struct evd_arena *arena);

#endif
