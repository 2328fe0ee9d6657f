/* Critical values and tail probabilities. Pure. */
#ifndef SYNTHESIS_DOMAIN_RESULTS_QUANTILE_H
#define SYNTHESIS_DOMAIN_RESULTS_QUANTILE_H

#include <stdint.h>

/** The z with P(|Z| <= z) = level, for 0 < level < 1. */
double evd_normal_critical_value(double level);

/** The same for Student's t with at least one degree of freedom. */
double evd_t_critical_value(double level, int64_t degrees);

/** P(|Z| > |z|), and the same for Student's t. Small probabilities keep their significant digits. */
double evd_normal_p_value(double z);
double evd_t_p_value(double t, int64_t degrees);

/**
 * Inverses of the p-values above: the positive z, and the positive t, for 0 < p < 1. The time does not grow with
 * `degrees`.
 */
double evd_normal_of_p_value(double p);
double evd_t_of_p_value(double p, int64_t degrees);

/** P(X > x) for chi-squared with at least one degree of freedom. */
double evd_chi_squared_p_value(double x, int64_t degrees);

/** The x with P(X > x) = p, for 0 < p < 1. */
double evd_chi_squared_critical_value(double p, int64_t degrees);

/** P(F > f), for at least one degree of freedom in the numerator and in the denominator. */
double evd_f_p_value(double f, int64_t numerator_degrees, int64_t denominator_degrees);

/** The same, and evd_t_critical_value, for any degrees of freedom above 0. */
double evd_fractional_f_p_value(double f, double numerator_degrees, double denominator_degrees);
double evd_fractional_t_critical_value(double level, double degrees);

/** The x with P(X <= x) = p in a beta distribution, for 0 < p < 1 and shapes above 0. */
double evd_beta_quantile(double p, double a, double b);

#endif
