/* The table of models. Rules, plots, sentences and the script ask a row for a trait. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_MODEL_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_MODEL_H

#include "evidenced/synthesis/domain/results/effect_measure.h"

/* These numbers are never stored. */
enum evd_meta_model {
    EVD_META_REML,
    EVD_META_DERSIMONIAN_LAIRD,
    EVD_META_INVERSE_VARIANCE, /* for a Peto OR, this is Peto's method */
    EVD_META_MANTEL_HAENSZEL,
    EVD_META_MANTEL_HAENSZEL_RANDOM, /* DerSimonian-Laird, with Q taken around the Mantel-Haenszel estimate */
    EVD_META_THREE_LEVEL,            /* REML, with rows nested in their studies */
    EVD_META_GLMM,                   /* one group's counts, by maximum likelihood */
    EVD_META_CORRELATED              /* three levels, in which rows may share participants */
};

struct evd_meta_model_info {
    const char *name;                  /* in a sentence: "random-effects model (REML)" */
    const char *rate_name, *peto_name; /* the same for those measures; NULL unless it differs */
    const char *regression_name;       /* where the regression has two levels */
    const char *heterogeneity_test;
    const char *t_interval; /* what `hartungKnapp` gives; NULL: it is ignored */
    const char *r_function; /* in the script */
    const char *r_t_test;   /* metafor's `test` for `t_interval` */
    const char *r_slowness; /* what makes metafor slow to repeat it; NULL if nothing does */

    enum evd_meta_model regression_model; /* Mantel-Haenszel has none of its own */

    bool is_random, is_reml, is_mantel_haenszel;
    bool has_plain_t;   /* its `t_interval` has Wald's standard error */
    bool is_nested;     /* it has a variance within studies, and one regression tests its subgroups */
    bool is_correlated; /* its intervals are cluster-robust, and it leaves out whole studies */
    bool fits_counts;   /* instead of effects, so its rows have no weights and no correction */
};

/** Rows are static. */
const struct evd_meta_model_info *evd_meta_model_info(enum evd_meta_model model);

/** Is it a proportion on the logit scale, or a rate? */
static inline bool evd_meta_measure_allows_glmm(const struct evd_meta_measure_info *measure) {
    return !measure->has_comparator && evd_meta_kind_has_counts(measure->kind) &&
           measure->scale != EVD_META_DOUBLE_ARCSINE;
}

static inline bool evd_meta_model_is_random(enum evd_meta_model model) {
    return evd_meta_model_info(model)->is_random;
}

static inline bool evd_meta_model_is_mantel_haenszel(enum evd_meta_model model) {
    return evd_meta_model_info(model)->is_mantel_haenszel;
}

#endif
