/* Formula numbers are those of Abramowitz and Stegun, Handbook of Mathematical Functions. */
#include "domain/results/quantile.h"

#include <assert.h>
#include <math.h>

enum { BISECTIONS = 60, LARGEST_Z = 10, MOST_SUMMED_DEGREES = 1000 };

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
