/* Critical values, for turning a confidence interval into a standard error. Pure. */
#ifndef DOMAIN_QUANTILE_H
#define DOMAIN_QUANTILE_H

#include <stdint.h>

/** The z with P(|Z| <= z) = level, for 0 < level < 1. */
double evd_normal_critical_value(double level);

/** The same for Student's t with at least one degree of freedom. */
double evd_t_critical_value(double level, int64_t degrees);

#endif
