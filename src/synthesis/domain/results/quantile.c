/* Formula numbers are those of Abramowitz and Stegun, Handbook of Mathematical Functions. */
#include "synthesis/domain/results/quantile.h"

#include <assert.h>
#include <float.h>
#include <math.h>

enum { BISECTIONS = 60, LARGEST_Z = 10, MOST_SUMMED_DEGREES = 1000, MOST_FRACTION_TERMS = 2000, LARGEST_LOGIT = 100 };

double evd_normal_critical_value(double level) {
    assert(level > 0 && level < 1);
    double low = 0, high = LARGEST_Z;
    for (int i = 0; i < BISECTIONS; i++) {
        double z = (low + high) / 2;
        if (erf(z / M_SQRT2) < level)
            low = z;
        else
            high = z;
    }
    return low;
}

/* P(|T| <= t), where angle = atan(t / sqrt(degrees)): 26.7.3 and 26.7.4. */
static double t_coverage(double angle, int64_t degrees) {
    double cosine = cos(angle), term = degrees % 2 == 1 ? cosine : 1, sum = 0;
    for (int64_t power = degrees % 2; power <= degrees - 2; power += 2) {
        sum += term;
        term *= cosine * cosine * (double)(power + 1) / (double)(power + 2);
    }
    return degrees % 2 == 1 ? (angle + sin(angle) * sum) / M_PI_2 : sin(angle) * sum;
}

/* The expansion around the normal distribution, 26.7.5. */
static double t_from_z(double z, double degrees) {
    double square = z * z;
    double first = (square + 1) / 4, second = ((5 * square + 16) * square + 3) / 96;
    double third = (((3 * square + 19) * square + 17) * square - 15) / 384;
    return z * (1 + (first + (second + third / degrees) / degrees) / degrees);
}

double evd_t_critical_value(double level, int64_t degrees) {
    assert(level > 0 && level < 1 && degrees >= 1);
    if (degrees > MOST_SUMMED_DEGREES) return t_from_z(evd_normal_critical_value(level), (double)degrees);
    double low = 0, high = M_PI_2;
    for (int i = 0; i < BISECTIONS; i++) {
        double angle = (low + high) / 2;
        if (t_coverage(angle, degrees) < level)
            low = angle;
        else
            high = angle;
    }
    return sqrt((double)degrees) * tan(low);
}

double evd_normal_p_value(double z) {
    return erfc(fabs(z) / M_SQRT2);
}

double evd_t_p_value(double t, int64_t degrees) {
    assert(isfinite(t) && degrees >= 1);
    double angle = atan(fabs(t) / sqrt((double)degrees)), p = 1 - t_coverage(angle, degrees);
    if (p > 1e-4) return p;
    /* The subtraction lost digits. Continued for ever, the series of t_coverage gives 1, so its remainder is p. */
    double cosine = cos(angle), term = degrees % 2 == 1 ? cosine / M_PI_2 : 1, remainder = 0;
    for (int64_t power = degrees % 2; term > fmax(remainder * DBL_EPSILON, DBL_MIN); power += 2) {
        if (power >= degrees) remainder += term;
        term *= cosine * cosine * (double)(power + 1) / (double)(power + 2);
    }
    return sin(angle) * remainder;
}

/* Without degrees of freedom, on the normal distribution. */
static double tail_of(double statistic, int64_t degrees) {
    if (degrees == 0) return evd_normal_p_value(statistic);
    return degrees > MOST_SUMMED_DEGREES ? evd_f_p_value(statistic * statistic, 1, degrees)
                                         : evd_t_p_value(statistic, degrees);
}

/*
 * The statistic whose upper tail is `p`, by bisection. It compares tails directly, because 1 - p rounds a small p away.
 */
static double statistic_of(double p, int64_t degrees) {
    double low = -50, high = 50; /* logarithms */
    for (int i = 0; i < BISECTIONS; i++) {
        const double middle = (low + high) / 2;
        *(tail_of(exp(middle), degrees) > p ? &low : &high) = middle;
    }
    return exp((low + high) / 2);
}

double evd_normal_of_p_value(double p) {
    assert(p > 0 && p < 1);
    return statistic_of(p, 0);
}

double evd_t_of_p_value(double p, int64_t degrees) {
    assert(p > 0 && p < 1 && degrees >= 1);
    /* The expansion is in powers of z² / degrees, so it loses digits far in the tail. */
    const double z = statistic_of(p, 0);
    const bool expands = degrees > MOST_SUMMED_DEGREES && z * z < (double)degrees / 100;
    return expands ? t_from_z(z, (double)degrees) : statistic_of(p, degrees);
}

/* 26.4.4 and 26.4.5, with the terms as logarithms because the first ones can underflow. */
double evd_chi_squared_p_value(double x, int64_t degrees) {
    assert(isfinite(x) && degrees >= 1);
    if (x <= 0) return 1;
    bool is_odd = degrees % 2 == 1;
    double p = is_odd ? evd_normal_p_value(sqrt(x)) : 0, log_term = ((is_odd ? log(x / M_PI_2) : 0) - x) / 2;
    for (int64_t divisor = 2 + is_odd; divisor <= degrees; divisor += 2) {
        p += exp(log_term);
        log_term += log(x / (double)divisor);
    }
    return fmin(p, 1);
}

double evd_chi_squared_critical_value(double p, int64_t degrees) {
    assert(p > 0 && p < 1);
    double low = 0, high = (double)degrees;
    while (evd_chi_squared_p_value(high, degrees) > p)
        high *= 2;
    for (int i = 0; i < BISECTIONS; i++) {
        double x = (low + high) / 2;
        if (evd_chi_squared_p_value(x, degrees) > p)
            low = x;
        else
            high = x;
    }
    return low;
}

static double nonzero(double number) {
    return fabs(number) < 1e-300 ? 1e-300 : number;
}

/* P(X <= x) by the continued fraction 26.5.8, evaluated from the front. It converges quickly below the mean. */
static double beta_lower_tail(double x, double rest, double a, double b) {
    double fraction = 1, numerators = 1, denominators = 0; /* the last two are ratios of successive ones */
    for (int i = 1; i <= MOST_FRACTION_TERMS; i++) {
        double m = floor(i / 2.0);
        double term = x * (i % 2 == 1 ? -(a + m) * (a + b + m) : m * (b - m)) / ((a + (i - 1)) * (a + i));
        numerators = nonzero(1 + term / numerators);
        denominators = 1 / nonzero(1 + term * denominators);
        fraction *= numerators * denominators;
        if (fabs(numerators * denominators - 1) < 1e-14) break;
    }
    int sign;
    double log_beta = lgamma_r(a, &sign) + lgamma_r(b, &sign) - lgamma_r(a + b, &sign);
    return exp(a * log(x) + b * log(rest) - log_beta) / a / fraction;
}

/* P(X <= x), given the odds x / (1 - x), which keep the digits of both ends. */
static double beta_probability(double odds, double a, double b) {
    double x = 1 / (1 + 1 / odds), rest = 1 / (1 + odds);
    return odds < (a + 1) / (b + 1) ? beta_lower_tail(x, rest, a, b) : 1 - beta_lower_tail(rest, x, b, a);
}

/* 26.6.2. */
double evd_fractional_f_p_value(double f, double numerator_degrees, double denominator_degrees) {
    assert(isfinite(f) && numerator_degrees > 0 && denominator_degrees > 0);
    if (f <= 0) return 1;
    return beta_probability(denominator_degrees / (numerator_degrees * f), denominator_degrees / 2,
                            numerator_degrees / 2);
}

double evd_f_p_value(double f, int64_t numerator_degrees, int64_t denominator_degrees) {
    return evd_fractional_f_p_value(f, (double)numerator_degrees, (double)denominator_degrees);
}

static double beta_quantile_logit(double p, double a, double b) {
    double low = -LARGEST_LOGIT, high = LARGEST_LOGIT;
    for (int i = 0; i < BISECTIONS; i++) {
        double logit = (low + high) / 2;
        if (beta_probability(exp(logit), a, b) < p)
            low = logit;
        else
            high = logit;
    }
    return low;
}

/* 26.7.1. */
double evd_fractional_t_critical_value(double level, double degrees) {
    assert(level > 0 && level < 1 && degrees > 0);
    return sqrt(degrees * exp(-beta_quantile_logit(1 - level, degrees / 2, 0.5)));
}

/*
 * The logarithms of the gamma function cancel for huge shapes. There the logit is normal if both shapes are large.
 * Otherwise the larger shape only scales the odds.
 */
double evd_beta_quantile(double p, double a, double b) {
    static const double HUGE_SHAPE = 1e9, LARGE_SHAPE = 1e5;
    assert(p > 0 && p < 1 && a > 0 && b > 0);
    if (fmax(a, b) > HUGE_SHAPE && fmin(a, b) > LARGE_SHAPE) {
        const double z = p == 0.5 ? 0 : evd_normal_critical_value(fabs(2 * p - 1));
        return 1 / (1 + b / a * exp((p < 0.5 ? z : -z) * sqrt(1 / a + 1 / b)));
    }
    const double cut_a = fmin(a, HUGE_SHAPE), cut_b = fmin(b, HUGE_SHAPE);
    return 1 / (1 + exp(-beta_quantile_logit(p, cut_a, cut_b)) * (b / cut_b) / (a / cut_a));
}
