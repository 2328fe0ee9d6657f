/*
 * The table of effect measures, whose rows are in effect_measures.def. Pure.
 *
 * Code asks a row for a trait. Only a measure's own formula and a file format's vocabulary name a measure.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_EFFECT_MEASURE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_EFFECT_MEASURE_H

#include "evidenced/synthesis/domain/results/result.h"

/* These numbers are never stored. Records and the API have an `enum evd_effect_measure`. */
enum evd_meta_measure {
#define EVD_EFFECT_MEASURE(enumerator, ...) enumerator,
#include "evidenced/synthesis/domain/results/effect_measures.def"
#undef EVD_EFFECT_MEASURE
    EVD_META_MEASURE_COUNT
};

/* Which numbers of `struct evd_meta_data` are read. A measure without a comparison reads only `intervention`. */
enum evd_meta_kind {
    EVD_META_EVENTS,      /* events, n */
    EVD_META_MEANS,       /* mean, sd, n */
    EVD_META_PERSON_TIME, /* events, time */
    EVD_META_R,           /* r, intervention.n */
    EVD_META_ESTIMATE     /* estimate, se, and each arm's n if it is above 0. Any measure can pool these */
};

static inline bool evd_meta_kind_has_counts(enum evd_meta_kind kind) {
    return kind == EVD_META_EVENTS || kind == EVD_META_PERSON_TIME;
}

/* The analysis scale, on which effects are pooled. */
enum evd_meta_scale { EVD_META_LINEAR, EVD_META_LOG, EVD_META_LOGIT, EVD_META_FISHER_Z, EVD_META_DOUBLE_ARCSINE };

/* How the independent experiments of one study are combined. */
enum evd_meta_strata {
    EVD_STRATA_INVERSE_VARIANCE,
    EVD_STRATA_MANTEL_HAENSZEL, /* only these measures allow the Mantel-Haenszel models */
    EVD_STRATA_PETO,            /* the default model is then the common effect, which is Peto's method */
    EVD_STRATA_SUMMED
};

/* What takes 0.5 when a count is zero. */
enum evd_meta_correction {
    EVD_CORRECTS_NOTHING,
    EVD_CORRECTS_CELLS,
    EVD_CORRECTS_VARIANCE,    /* each cell, but the estimate stays as observed */
    EVD_CORRECTS_BOTH_COUNTS, /* of one group: those with and without the event */
    EVD_CORRECTS_EVENTS       /* of one group */
};

/* Whether changes from baseline are pooled. */
enum evd_meta_change_scores {
    EVD_CHANGES_NOT_APPLICABLE,
    EVD_CHANGES_MIXED, /* together with final scores */
    EVD_CHANGES_APART, /* in an analysis without final scores */
    EVD_CHANGES_REFUSED
};

/* What a summary of findings assumes of the comparator, to give an absolute effect. */
enum evd_meta_assumption {
    EVD_ASSUMES_NOTHING,
    EVD_ASSUMES_RISK,         /* stated, or that of the control arms */
    EVD_ASSUMES_RISK_AT_TIME, /* stated with its follow-up, because the measure compares hazards */
    EVD_ASSUMES_RATE,         /* stated */
    EVD_ASSUMES_CONTROL_MEAN,
    EVD_ASSUMES_SCALE_SD, /* stated for a familiar scale */
    EVD_ASSUMES_SCALE_MEAN
};

struct evd_meta_measure_info {
    enum evd_meta_measure id;
    enum evd_effect_measure stored; /* the `measure` of a definition */
    const char *flag;               /* the definition's member that selects this variant of `stored`, or NULL */

    const char *name;         /* in a sentence: "risk ratio" */
    const char *heading;      /* short enough for a column */
    const char *label;        /* in the console */
    const char *abbreviation; /* NULL: tables use the heading */
    const char *estimator;    /* NULL unless the name leaves it open */
    const char *metafor;      /* in R, the `measure` of escalc */
    const char *no_effect;    /* a decimal, as people read it; on the analysis scale it is 0. NULL: there is none */

    enum evd_result_type source; /* the extracted results that it is calculated from */
    enum evd_meta_kind kind;
    enum evd_meta_scale scale;
    enum evd_meta_strata strata;
    enum evd_meta_correction correction;
    enum evd_meta_change_scores change_scores;
    enum evd_meta_assumption assumption;

    bool has_comparator;
    bool is_of_one_side;   /* it has no comparator, but takes the arms of one intervention */
    bool is_ratio;         /* of two arms, and so above 0 */
    bool is_of_odds;       /* not estimable if everybody had the event */
    bool has_unit;         /* its value depends on the outcome's unit, so other units need a factor */
    bool is_standardised;  /* in standard deviations, so it pools different scales */
    bool is_normalised;    /* in percent of the control's distance from healthy subjects, so higher is always better */
    bool is_estimate_type; /* a reviewer can enter an estimate of it */
    bool may_be_percent;   /* papers print its estimate as a proportion or as a percentage */
    bool is_hint_scale;    /* hints compare the results of `source` by this measure */
};

/** Rows are static. */
const struct evd_meta_measure_info *evd_meta_measure_info(enum evd_meta_measure measure);

/** The row of an effect_measure, never that of a variant. NULL for 0: absent, or unknown to this version. */
const struct evd_meta_measure_info *evd_effect_measure_info(int stored);

/** The row that a form's type of estimate names: an effect_measure, or the `flag` of a variant. Otherwise NULL. */
const struct evd_meta_measure_info *evd_meta_measure_of_estimate(struct evd_text type);

/** False for 0. */
bool evd_effect_measure_is_ratio(int stored);

/** Is this effect_measure calculated from results of this type? False for 0. */
bool evd_effect_measure_is_from(int stored, enum evd_result_type type);

/** The row with this `name`, or NULL. */
const struct evd_meta_measure_info *evd_meta_measure_named(struct evd_text name);

/** Does its definition name an intervention, so that arms must be sorted? */
static inline bool evd_meta_measure_has_arms(const struct evd_meta_measure_info *measure) {
    return measure->has_comparator || measure->is_of_one_side;
}

/** Is it printed in percent? */
static inline bool evd_meta_measure_is_proportion(const struct evd_meta_measure_info *measure) {
    return measure->source == EVD_RESULT_PROPORTION;
}

/** Is its value a difference in the outcome's own unit? */
static inline bool evd_meta_measure_is_unit_difference(const struct evd_meta_measure_info *measure) {
    return measure->has_comparator && measure->has_unit;
}

#endif
