/*
 * One result as a paper reports it: whether its numbers are complete and possible, and what follows from them. Pure.
 *
 * The console warns of the same impossible numbers. tests/console/impossible.test.ts runs one table of cases on both.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_RESULT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_RESULT_H

#include "evidenced/domain/forms/measure.h"
#include "evidenced/synthesis/domain/results/omission.h"

enum evd_result_type {
    /* Of one arm. */
    EVD_RESULT_DICHOTOMOUS,
    EVD_RESULT_CONTINUOUS,
    EVD_RESULT_MEDIAN,
    EVD_RESULT_RATE,
    /* These need no control. */
    EVD_RESULT_ESTIMATE,
    EVD_RESULT_PROPORTION,
    EVD_RESULT_INCIDENCE,
    EVD_RESULT_CORRELATION,
    EVD_RESULT_DIAGNOSTIC
};

struct evd_dataset_answer;
struct evd_dataset_option;
struct evd_meta_measure_info;

/* The answers that apply to the results of one element. */
struct evd_reported {
    struct evd_text values[EVD_END_OF_measure]; /* numbers as entered, option ids or names; empty: none */
    uint64_t repeated, not_reported;            /* sets of measures */
    /* Where each value was entered. NULL for a unit that comes from the review's list of outcomes. */
    const struct evd_dataset_answer *answers[EVD_END_OF_measure];
    const struct evd_dataset_option *listed; /* its outcome in that list, or NULL */
    bool has_own_scale;                      /* another than its listed outcome has */
};

/* Where an arm's SD or an estimate's SE comes from. */
enum evd_spread_method {
    EVD_SPREAD_NONE,
    EVD_SPREAD_REPORTED,
    EVD_SPREAD_FROM_SE,
    EVD_SPREAD_FROM_T_INTERVAL,
    EVD_SPREAD_FROM_NORMAL_INTERVAL
};

struct evd_result {
    struct evd_result_subject subject;
    enum evd_result_type type;
    const struct evd_reported *reported;
    const struct evd_dataset_answer *answer; /* that holds `value` */
    struct evd_text value;                   /* the events, mean, median, estimate, cases or correlation */
    struct evd_text point_time;              /* a decimal; empty unless it is a point of a series */
    struct evd_text point_error;             /* of a point of a series, */
    enum evd_measure point_measure;          /* which is an SD or an SE; none for other results */
    size_t comparisons; /* that use it as their control; of an estimate, that have the same control */
    /* What tells it from its arm's other results of one outcome and time: see descriptions.h. */
    evd_uuid variant;            /* nil if there are none. An arm and its control have the same */
    struct evd_text description; /* for labels: "memory", "Effect 2" */
    /* Set by evd_result_derive. What is computed has 12 digits. */
    struct evd_text spread;           /* an arm's SD, or the SE of `effect` */
    struct evd_text effect, variance; /* of an estimate; on the log scale for a ratio */
    enum evd_spread_method method;
    bool is_percent; /* a risk difference that was reported so; the derived members are proportions */
};

static inline bool evd_result_needs_control(const struct evd_result *result) {
    return result->type < EVD_RESULT_ESTIMATE;
}

/** `dichotomous`, … Static, and never renamed. */
const char *evd_result_type_name(enum evd_result_type type);

/**
 * The answer as it was entered, or the listed outcome's unit or direction where that applies. Empty if there is none,
 * or if it is no part of this type of result.
 */
struct evd_text evd_result_reported(const struct evd_result *result, enum evd_measure measure);

/** The measures of its numbers that were read from a figure, as a set. */
uint64_t evd_result_from_figures(const struct evd_result *result);

/** A reported or derived number. NaN for the empty text. */
double evd_result_number(struct evd_text text, struct evd_arena *scratch);

/** The measure that it is an estimate of. NULL for other results, and if the reviewer named none. */
const struct evd_meta_measure_info *evd_result_estimated_measure(const struct evd_result *result);

/** Is it an estimate of a ratio? */
bool evd_result_is_ratio(const struct evd_result *result);

/**
 * The type as which a result is pooled: its own or, for an estimate that arms' numbers could give, the type of those.
 */
enum evd_result_type evd_result_pooled_type(const struct evd_result *result);

/** The unit of a mean difference or of a single group's rate. Empty for other results, whose effect sizes have none. */
struct evd_text evd_result_effect_unit(const struct evd_result *result);

/** Returns why the result cannot be used. Otherwise sets its derived members, in the arena. */
enum evd_omission_reason evd_result_derive(struct evd_result *result, struct evd_arena *arena);

#endif
