/*
 * A row of a meta-analysis and its effect size. Pure.
 *
 * Effects are on the analysis scale: the logarithm of a ratio or rate, the logit or double arcsine of a
 * proportion, Fisher's z of a correlation, and a difference as it is.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_ROW_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_META_ROW_H

#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"

/* Whose formulas apply where programs differ. docs/methods/statistics.md lists the differences. */
enum evd_meta_conventions { EVD_META_METAFOR, EVD_META_REVMAN_5 };

/** From the analysis scale to the one that people read. Always finite. */
double evd_meta_to_natural(enum evd_meta_measure measure, double effect);

/** The first, for a group of this size. Only Miller's inverse of the double arcsine depends on that. */
double evd_meta_to_natural_at(enum evd_meta_measure measure, double effect, double size);

struct evd_meta_arm {
    double events, n, mean, sd, time;
};

/* One experiment. The caller has combined its arms and divided its counts by any design effect. */
struct evd_meta_data {
    enum evd_meta_kind kind;
    struct evd_meta_arm intervention, comparator;
    double r;
    double healthy_mean;    /* for a normalised measure: the sham's, or the stated value */
    double estimate, se;    /* on the analysis scale */
    bool is_reversed;       /* means and estimates only: the numbers are as reported, and the effect is negated */
    bool has_combined_arms; /* only marks the row */
    bool is_change;         /* only marks the row: the means are changes from baseline */
    bool has_divided_arm;   /* only marks the row: the caller divided a shared comparator between rows */
    double design_effect;   /* only marks the row; 0 for none */
};

/** Add up counts, sizes and marks. Mixed kinds become an estimate, and a size is 0 if any is unknown. */
void evd_meta_data_add(struct evd_meta_data *total, const struct evd_meta_data *data, bool is_first);

/* How a row's numbers were calculated from the reported ones. Bits of a set. */
enum evd_meta_conversion {
    EVD_META_SD_FROM_SE = 1U << 0U,
    EVD_META_SD_FROM_INTERVAL = 1U << 1U,
    EVD_META_SE_FROM_INTERVAL = 1U << 2U,
    EVD_META_FROM_PERCENT = 1U << 3U,
    EVD_META_INVERTED = 1U << 4U,
    EVD_META_FROM_OTHER_UNIT = 1U << 5U,
    /* These rest on an assumption, and so on the lead's choice: see conversion/choices.h. */
    EVD_META_FROM_MEDIAN = 1U << 6U,
    EVD_META_FROM_FIVE_NUMBERS = 1U << 7U,
    EVD_META_SD_FROM_TEST = 1U << 8U,
    EVD_META_SE_FROM_TEST = 1U << 9U,
    EVD_META_SD_FROM_CORRELATION = 1U << 10U,
    EVD_META_SD_FROM_OTHERS = 1U << 11U,
    EVD_META_BY_LOGISTIC = 1U << 12U,       /* between an odds ratio and an SMD */
    EVD_META_BY_POINT_BISERIAL = 1U << 13U, /* between an SMD and a correlation */
    EVD_META_FROM_OTHER_RATIO = 1U << 14U
};

/* A row's value of one moderator of a meta-regression. */
struct evd_meta_value {
    bool is_present;
    double number;          /* of a numeric moderator */
    struct evd_text choice; /* of a choice */
};

enum evd_meta_side { EVD_META_TREATED, EVD_META_CONTROLS, EVD_META_BOTH_SIDES };

/* The participants behind one reported result of a correlated row. Its numbers identify things within the study. */
struct evd_meta_group {
    enum evd_meta_side side;
    size_t list;     /* of arms. Another list may have the same participants again */
    size_t arm;      /* those of one list share nobody */
    size_t occasion; /* the outcome, time and scale */
    size_t subgroup; /* on one occasion, those of an arm share nobody */
    double size;     /* 0: unknown */
};

struct evd_meta_row {
    struct evd_text label, subgroup;
    struct evd_text study_label; /* with which `label` begins; may be empty */
    bool label_has_time;
    bool is_subgroup_unstated; /* its subgroup, such as "Not stated", stays out of the test. So does one without a name
                                */
    const struct evd_meta_value
        *moderators; /* one for each moderator of the settings, or NULL if it has none of them */
    const struct evd_meta_value *descriptions; /* by the form's `moderators`; NULL unless the data ask for them */
    evd_uuid study_id;
    const enum evd_judgement *judgements; /* one for each bias column of the report, or NULL */
    struct evd_meta_data data;
    bool is_from_figure; /* any of its numbers */
    unsigned conversions;
    /* Set by evd_meta_rows_combine. `data` then has only the marks and the summed counts, for display. */
    const struct evd_meta_data *experiments;
    size_t experiment_count;
    /* For the correlated model. */
    size_t sample; /* equal for the rows of a study that share participants, directly or through others */
    const struct evd_meta_group *groups;
    size_t group_count;
};

/** The row's experiments, of which there is at least one. Borrows. */
size_t evd_meta_row_experiments(const struct evd_meta_row *row, const struct evd_meta_data **ret_experiments);

/**
 * One row for independent experiments of one paper, with the label, subgroup, moderators and judgements of the
 * first.
 *
 * The experiments stay strata, so arms of different experiments are never compared. Two arms' counts are combined by
 * Mantel-Haenszel or Peto, one arm's counts are added, and anything else is combined by inverse variance.
 */
struct evd_meta_row evd_meta_rows_combine(const struct evd_meta_row *rows, size_t count, struct evd_arena *arena);

enum evd_meta_estimability {
    EVD_META_ESTIMABLE,
    EVD_META_NO_EVENTS,         /* RR, OR, Peto OR, IRR: in neither arm */
    EVD_META_ALL_EVENTS,        /* OR, Peto OR: everybody in both arms had the event */
    EVD_META_MEAN_NOT_POSITIVE, /* ratio of means */
    EVD_META_UNUSABLE           /* the wrong kind, impossible or absurdly large numbers, or no variance */
};

/** "no events in either arm", and so on. Empty for an estimable row. */
const char *evd_meta_estimability_reason(enum evd_meta_estimability estimability);

struct evd_meta_effect {
    enum evd_meta_estimability estimability; /* unless estimable, the rest is zero */
    double estimate, variance;
    /* 0.5 was added to each cell, once for the whole row, because one was zero. An RD takes it only for its variance.
     */
    bool is_corrected;
};

/** Accepts any numbers. One unusable experiment makes its row unusable. */
struct evd_meta_effect evd_meta_row_effect_by(const struct evd_meta_row *row, enum evd_meta_measure measure,
                                              enum evd_meta_conventions conventions);

/** The same, by metafor's conventions. */
struct evd_meta_effect evd_meta_row_effect(const struct evd_meta_row *row, enum evd_meta_measure measure);

struct evd_meta_interval {
    double lower, upper;
};

/* An estimate and its 95 % interval on the scale that people read: a ratio, a proportion, a correlation. */
struct evd_meta_shown {
    double estimate, lower, upper;
    bool is_exact; /* the observed value, with the Clopper-Pearson or exact Poisson interval. It can be 0 */
};

#endif
