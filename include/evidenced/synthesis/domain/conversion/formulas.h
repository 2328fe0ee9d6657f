/*
 * Estimates of the numbers that a paper does not print. Pure.
 *
 * A function that can meet impossible input returns what is wrong, and then leaves its output untouched. A missing
 * number is NaN. docs/methods/conversions.md has the formulas and their sources.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CONVERSION_FORMULAS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CONVERSION_FORMULAS_H

#include "evidenced/synthesis/domain/analysis/meta_row.h"

/* Both are static, and NULL if nothing is wrong. */
struct evd_conversion_fault {
    const char *code;  /* is part of stored dismissals, so it never changes */
    const char *words; /* the end of a sentence */
};

static inline struct evd_conversion_fault evd_conversion_fault_of(const char *code, const char *words) {
    return (struct evd_conversion_fault){.code = code, .words = words};
}

struct evd_five_numbers {
    double minimum, q1, median, q3, maximum;
};

struct evd_estimated_mean {
    double mean, sd;
    bool uses_all_five;
    bool is_skewed; /* by the test of Shi et al. (2023) at 5 %. The estimates assume a normal distribution */
};

/** Needs both quartiles or both ends of the range, and a sample of at least 5. */
struct evd_conversion_fault evd_mean_from_median(struct evd_five_numbers given, double n,
                                                 struct evd_estimated_mean *ret_estimated);

/* A two-sided test of a comparison. `t` is used if there are both. */
struct evd_reported_test {
    double p, t;
};

/** The standard error of an estimate on the analysis scale. A p value is read on the normal distribution. */
struct evd_conversion_fault evd_se_from_test(double estimate, struct evd_reported_test test, double *ret_se);

/** The SD that two arms share, from Student's t test of their means. Reads `mean` and `n`, which is at least 2. */
struct evd_conversion_fault evd_sd_from_test(struct evd_meta_arm a, struct evd_meta_arm b,
                                             struct evd_reported_test test, double *ret_sd);

/** `correlation` is that of the baseline with the final scores, from -1 to 1. */
double evd_sd_of_change(double baseline_sd, double final_sd, double correlation);

/** Is it an odds ratio, an SMD or a correlation? These convert into each other. */
bool evd_measure_converts_by_smd(enum evd_meta_measure measure);

/** Is it an odds ratio, a risk ratio or a hazard ratio? So do these. */
bool evd_measure_converts_by_risk(enum evd_meta_measure measure);

/**
 * One experiment's data for the measure `from`, as an estimate of another measure `to`. The result keeps the sizes and
 * marks. One of the two functions above must hold for both measures.
 *
 * comparator_risk   between ratios: above 0 and below 1, or NaN to take them as equal
 */
struct evd_conversion_fault evd_data_to_measure(const struct evd_meta_data *data, enum evd_meta_measure from,
                                                enum evd_meta_measure to, double comparator_risk,
                                                struct evd_meta_data *ret_data);

#endif
