#include "evidenced/domain/wording/effects.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/wording/numbers.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

static int compare_numbers(const void *a, const void *b) {
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

double evd_meta_median(double *numbers, size_t count) {
    assert(count > 0);
    qsort(numbers, count, sizeof *numbers, compare_numbers);
    return numbers[(count - 1) / 2];
}

/* Two decimals, or as many as give a typical interval's width two digits. */
struct evd_meta_format evd_meta_format_of(const struct evd_meta_result *result, struct evd_arena *arena) {
    double *widths = EVD_NEW_ARRAY(arena, double, result->row_count);
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++)
        if (result->row_results[i].effect.estimability == EVD_META_ESTIMABLE)
            widths[count++] = result->row_results[i].shown.upper - result->row_results[i].shown.lower;
    double magnitude = count > 0 ? floor(log10(fmax(evd_meta_median(widths, count), 1e-30))) : 0;
    bool is_large = result->settings.measure == EVD_META_MD && magnitude >= 2;
    return (struct evd_meta_format){.measure = result->settings.measure,
                                    .decimals = is_large ? magnitude < 3 : (int)fmax(2, 1 - magnitude),
                                    .arena = arena};
}

const char *evd_meta_value_text(const struct evd_meta_format *format, double value) {
    enum evd_meta_scale scale = evd_meta_measure_info(format->measure)->scale;
    int decimals = format->decimals;
    bool can_be_zero = format->measure == EVD_META_RATE; /* the 0 of a ratio is an underflow */
    if (scale == EVD_META_LOG && value < 1e-100 && (value > 0 || !can_be_zero)) return "<10⁻¹⁰⁰";
    if (scale == EVD_META_LOG && value > 0)
        decimals = (int)fmax(decimals, -floor(log10(value))); /* a ratio is never rounded to 0.00 */
    if (scale == EVD_META_LOGIT && value > 0 && value < 1)    /* nor is a proportion, or to 1.00 */
        decimals = (int)fmax(decimals, -floor(log10(fmin(value, 1 - value))));
    return evd_meta_fixed(value, decimals, format->arena);
}
