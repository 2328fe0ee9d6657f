#include "evidenced/base/rounding.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

/* Scaling by a power of ten leaves the digits as they are, and this removes its binary error. */
static double to_ten_digits(double number) {
    char digits[sizeof "-1.234567890e-308"];
    (void)snprintf(digits, sizeof digits, "%.9e", number);
    return strtod(digits, NULL);
}

/* Only then can the digits beyond the tenth decide. Printing them is slow. True for NaN and infinity. */
static bool is_near_half(double scaled) {
    return !(fabs(fabs(scaled - trunc(scaled)) - 0.5) > fabs(scaled) * 1e-8);
}

double evd_round(double number, int decimals) {
    const double scale = pow(10, decimals), scaled = number * scale,
                 rounded = round(is_near_half(scaled) ? to_ten_digits(to_ten_digits(number) * scale) : scaled) / scale;
    if (!isfinite(rounded)) return number;
    return rounded == 0 ? 0 : rounded;
}

double evd_round_significant(double number, int digits) {
    assert(digits > 0);
    if (number == 0 || !isfinite(number)) return evd_round(number, 0);
    return evd_round(number, digits - 1 - (int)floor(log10(fabs(number))));
}
