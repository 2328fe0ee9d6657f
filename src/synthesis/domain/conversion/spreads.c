/* Means, SDs and standard errors from what a paper prints instead. */
#include "evidenced/synthesis/domain/conversion/formulas.h"

#include "synthesis/domain/results/quantile.h"

#include <assert.h>
#include <math.h>

enum { SMALLEST_SAMPLE = 5 };

static const struct evd_conversion_fault no_fault;

/* Medians. */

static struct evd_conversion_fault order_fault(struct evd_five_numbers given) {
    if (given.median < given.q1 || given.median > given.q3)
        return evd_conversion_fault_of("medianOutsideQuartiles", "the median is outside its quartiles");
    if (given.median < given.minimum || given.median > given.maximum)
        return evd_conversion_fault_of("medianOutsideRange", "the median is outside its range");
    if (given.q1 < given.minimum || given.q3 > given.maximum)
        return evd_conversion_fault_of("quartileOutsideRange", "a quartile is outside the range");
    return no_fault;
}

/* Wan et al. (2014), equations 9 and 16: a width over the one that a normal sample of this size is expected to have. */
static double sd_of_width(double width, double upper_rank, double n) {
    const double share_below = (upper_rank - 0.375) / (n + 0.25);
    return width / (2 * evd_normal_critical_value(2 * share_below - 1));
}

/* The ends of the range, or the quartiles. */
struct pair {
    bool is_given;
    double middle, sd, skew;
};

static struct pair pair_of(double lower, double median, double upper, double upper_rank, double n) {
    if (isnan(lower) || isnan(upper)) return (struct pair){0};
    return (struct pair){.is_given = true,
                         .middle = (lower + upper) / 2,
                         .sd = sd_of_width(upper - lower, upper_rank, n),
                         .skew = upper > lower ? fabs(lower + upper - 2 * median) / (upper - lower) : 0};
}

/* The means are those of Luo et al. (2018), equations 7, 11 and 15. The last SD is that of Shi et al. (2020). */
static struct evd_estimated_mean estimate_from(struct pair range, struct pair quartiles, double median, double n) {
    if (!quartiles.is_given)
        return (struct evd_estimated_mean){.mean = median + 4 / (4 + pow(n, 0.75)) * (range.middle - median),
                                           .sd = range.sd,
                                           .is_skewed = range.skew > 1 / log(n + 9) + 2.5 / (n + 1)};
    if (!range.is_given)
        return (struct evd_estimated_mean){.mean = median + (0.7 + 0.39 / n) * (quartiles.middle - median),
                                           .sd = quartiles.sd,
                                           .is_skewed = quartiles.skew > 2.65 / sqrt(n) - 6 / (n * n)};
    const double weight = 1 / (1 + 0.07 * pow(n, 0.6));
    const double skew = fmax(2.65 * log(0.6 * n) / sqrt(n) * range.skew, quartiles.skew);
    return (struct evd_estimated_mean){.mean = median + 2.2 / (2.2 + pow(n, 0.75)) * (range.middle - median) +
                                               (0.7 - 0.72 / pow(n, 0.55)) * (quartiles.middle - median),
                                       .sd = weight * range.sd + (1 - weight) * quartiles.sd,
                                       .uses_all_five = true,
                                       .is_skewed = skew > 3 / sqrt(n) - 40 / (n * n * n)};
}

struct evd_conversion_fault evd_mean_from_median(struct evd_five_numbers given, double n,
                                                 struct evd_estimated_mean *ret_estimated) {
    assert(!isnan(given.median));
    if (order_fault(given).code != NULL) return order_fault(given);
    if (!(n >= SMALLEST_SAMPLE))
        return evd_conversion_fault_of("sampleTooSmall", "a median gives a mean only for a sample of at least 5");
    if (n > INT32_MAX) return evd_conversion_fault_of("sampleTooLarge", "the sample is too large");
    const struct pair range = pair_of(given.minimum, given.median, given.maximum, n, n),
                      quartiles = pair_of(given.q1, given.median, given.q3, 0.75 * n + 0.25, n);
    if (!range.is_given && !quartiles.is_given)
        return evd_conversion_fault_of("medianAlone", "the median needs both quartiles, or both ends of the range");
    const struct evd_estimated_mean estimated = estimate_from(range, quartiles, given.median, n);
    if (!(estimated.sd > 0)) return evd_conversion_fault_of("noWidth", "the quartiles or the range have no width");
    *ret_estimated = estimated;
    return no_fault;
}

/* Tests. */

/* Without degrees of freedom, a p value is read on the normal distribution. */
static double statistic_of(struct evd_reported_test test, int64_t degrees) {
    if (!isnan(test.t)) return test.t;
    return degrees == 0 ? evd_normal_of_p_value(test.p) : evd_t_of_p_value(test.p, degrees);
}

static struct evd_conversion_fault se_of(double effect, struct evd_reported_test test, int64_t degrees,
                                         double *ret_se) {
    assert(!isnan(test.p) || !isnan(test.t));
    if (!isfinite(effect))
        return evd_conversion_fault_of("impossibleEstimate", "the estimate is outside its possible range");
    if (test.p < 0 || test.p > 1) return evd_conversion_fault_of("impossibleP", "the p value is not between 0 and 1");
    if (isnan(test.t) && (test.p == 0 || test.p == 1))
        return evd_conversion_fault_of("extremeP", "a p value of 0 or 1 gives no standard error");
    if (test.t == 0) return evd_conversion_fault_of("zeroT", "a t value of 0 gives no standard error");
    if (effect == 0)
        return evd_conversion_fault_of("noDifference", "a test gives no standard error where there is no difference");
    *ret_se = fabs(effect / statistic_of(test, degrees));
    return no_fault;
}

struct evd_conversion_fault evd_se_from_test(double estimate, struct evd_reported_test test, double *ret_se) {
    return se_of(estimate, test, 0, ret_se);
}

/* Cochrane Handbook, section 6.5.2.3. */
struct evd_conversion_fault evd_sd_from_test(struct evd_meta_arm a, struct evd_meta_arm b,
                                             struct evd_reported_test test, double *ret_sd) {
    assert(a.n >= 2 && b.n >= 2);
    double se = 0;
    const struct evd_conversion_fault fault =
        se_of(a.mean - b.mean, test, (int64_t)fmin(a.n + b.n - 2, INT32_MAX), &se);
    if (fault.code == NULL) *ret_sd = se / sqrt(1 / a.n + 1 / b.n);
    return fault;
}

/* Section 6.5.2.8, arranged so that rounding cannot give a negative variance. */
double evd_sd_of_change(double baseline_sd, double final_sd, double correlation) {
    assert(fabs(correlation) <= 1);
    const double difference = baseline_sd - final_sd;
    return sqrt(difference * difference + 2 * (1 - correlation) * baseline_sd * final_sd);
}
