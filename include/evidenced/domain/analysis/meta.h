/*
 * Meta-analysis: from rows to the pooled result. Pure.
 *
 * Intervals are 95 %, p values two-sided, and every number is finite. Estimates and limits are on the analysis scale:
 * show them through evd_meta_to_natural.
 */
#ifndef EVIDENCED_DOMAIN_META_H
#define EVIDENCED_DOMAIN_META_H

#include "evidenced/domain/analysis/meta_row.h"

enum { EVD_META_FUNNEL_MIN_STUDIES = 10 };

#define EVD_META_Z_95         1.959963984540054
#define EVD_META_NEGLIGIBLE_Q 1e-12 /* effects that differ only by rounding errors */

enum evd_meta_model { EVD_META_REML, EVD_META_DERSIMONIAN_LAIRD, EVD_META_INVERSE_VARIANCE, EVD_META_MANTEL_HAENSZEL };

static inline bool evd_meta_model_is_random(enum evd_meta_model model) {
    return model == EVD_META_REML || model == EVD_META_DERSIMONIAN_LAIRD;
}

struct evd_meta_settings {
    enum evd_meta_measure measure;
    enum evd_meta_model model;
    bool is_hartung_knapp; /* random effects only */
    bool has_subgroups;    /* rows with an empty subgroup then form one too */
};

struct evd_meta_interval {
    double lower, upper;
};

/* A chi-squared test. There is none if df is 0. */
struct evd_meta_q_test {
    double q, p;
    size_t df;
};

enum evd_meta_status {
    EVD_META_NOT_ESTIMABLE, /* no estimable row, or Mantel-Haenszel without any event on one side */
    EVD_META_FITTED,
    EVD_META_NOT_CONVERGED
};

struct evd_meta_fit {
    enum evd_meta_status status; /* unless fitted, only the counts are set */
    size_t row_count;            /* estimable ones; a single row has no diamond */
    size_t study_count;          /* the distinct studies among them */
    double estimate, se, statistic, p;
    double wald_se; /* before any Hartung-Knapp adjustment */
    struct evd_meta_interval interval;
    bool is_hartung_knapp; /* the statistic is t, not z. Not for one row or equal effects, whose SE would be 0 */
    struct evd_meta_q_test heterogeneity;
    double i2;     /* percent */
    bool has_tau2; /* random effects and two or more rows: the rest is set */
    double tau2;
    struct evd_meta_interval tau2_interval; /* Q-profile; not computed for leave-one-out */
    struct evd_meta_interval prediction;
};

struct evd_meta_row_result {
    struct evd_meta_effect effect;
    struct evd_meta_interval interval;
    double weight;               /* percent of the whole analysis */
    size_t subgroup;             /* index into the result's subgroups, if it has any */
    struct evd_meta_fit without; /* leave-one-out, for an estimable row */
};

struct evd_meta_subgroup {
    struct evd_text name;
    struct evd_meta_fit fit; /* with a tau-squared of its own */
    double weight;
};

/* Egger's regression of the standardised effect on precision. There is none if df is 0. */
struct evd_meta_egger {
    double intercept, t, p;
    size_t df;
};

struct evd_meta_result {
    struct evd_meta_settings settings; /* as applied */
    bool is_model_replaced; /* inverse variance replaced Mantel-Haenszel, which needs two arms' counts in every row */
    const struct evd_meta_row *rows;
    struct evd_meta_row_result *row_results;
    size_t row_count;
    struct evd_meta_fit overall;
    struct evd_meta_subgroup *subgroups; /* in the order of their first rows */
    size_t subgroup_count;
    struct evd_meta_q_test subgroup_test; /* of the subtotals, with their Wald standard errors */
    bool has_funnel;
    struct evd_meta_egger egger;
    bool suggests_hartung_knapp;
};

/** Borrows the rows: none, or up to EVD_LIMIT_ANALYSIS_ROWS, which the caller checks. The result is in the arena. */
struct evd_meta_result evd_meta_analyse(struct evd_meta_settings settings, const struct evd_meta_row *rows,
                                        size_t count, struct evd_arena *arena);

#endif
