#include "evidenced/synthesis/domain/wording/numbers.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/rounding.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MAX_DECIMALS = 8, DIGITS = 10, NUMBER_BYTES = 40 };
static const double LARGEST_SENT = 1e308, LARGEST_PRINTED = 1e100;

double evd_meta_bounded(double number) {
    if (number > LARGEST_SENT) return LARGEST_SENT;
    return number < -LARGEST_SENT ? -LARGEST_SENT : number;
}

struct evd_text evd_meta_decimal(double number, struct evd_arena *arena) {
    return evd_text_print(arena, "%.*g", DIGITS, number == 0 ? 0 : evd_meta_bounded(number));
}

/* "1.01×10¹⁰", as a journal prints it. */
static const char *three_digits(double number, struct evd_arena *arena) {
    static const char *const raised[] = {"⁰", "¹", "²", "³", "⁴", "⁵", "⁶", "⁷", "⁸", "⁹"};
    const char *text = evd_text_print(arena, "%.3g", evd_round_significant(number, 3)).bytes;
    const char *exponent = strchr(text, 'e');
    if (exponent == NULL) return text;
    text = evd_text_print(arena, "%.*s×10%s", (int)(exponent - text), text, exponent[1] == '-' ? "⁻" : "").bytes;
    for (const char *digit = exponent + strspn(exponent, "e+-0"); *digit != '\0'; digit++)
        text = evd_text_print(arena, "%s%s", text, raised[*digit - '0']).bytes;
    return text;
}

const char *evd_meta_fixed(double number, int decimals, struct evd_arena *arena) {
    assert(decimals >= 0);
    const char *sign = number < 0 ? "−" : "";
    const double size = fabs(number);
    if (size > LARGEST_PRINTED) return number < 0 ? "<−10¹⁰⁰" : ">10¹⁰⁰";
    if (size >= 1e9 || decimals > MAX_DECIMALS)
        return evd_text_print(arena, "%s%s", sign, three_digits(size, arena)).bytes;
    if (size >= 1) decimals = (int)fmin(decimals, DIGITS - 1 - floor(log10(size))); /* evd_round keeps no more */
    const char *digits = evd_text_print(arena, "%.*f", decimals, evd_round(size, decimals)).bytes;
    return strpbrk(digits, "123456789") == NULL ? digits : evd_text_print(arena, "%s%s", sign, digits).bytes;
}

const char *evd_meta_number(double number, struct evd_arena *arena) {
    if (!isfinite(number)) return "";
    if (number == 0) return "0";
    int magnitude = (int)floor(log10(fabs(number)));
    for (int decimals = 0; decimals <= 6 - magnitude && (decimals <= 3 || decimals <= 3 - magnitude); decimals++) {
        double scaled = fabs(number) * pow(10, decimals);
        if (fabs(scaled - round(scaled)) < scaled * 1e-13) return evd_meta_fixed(number, decimals, arena);
    }
    if (round(fabs(number) * pow(10, 3 - magnitude)) >= 1e4) magnitude++; /* 99.99996 is 100.0 */
    return evd_meta_fixed(number, magnitude < 3 ? 3 - magnitude : 0, arena);
}

const char *evd_meta_p(double p, struct evd_arena *arena) {
    return p < 0.001 ? "p < 0.001" : evd_text_print(arena, "p = %s", evd_meta_fixed(p, p < 0.1 ? 3 : 2, arena)).bytes;
}

const char *evd_meta_significant(double number, struct evd_arena *arena) {
    if (number == 0) return "0";
    double magnitude = floor(log10(fabs(number) * 1.0005)); /* 0.9996 is 1.00 */
    return evd_meta_fixed(number, (int)fmax(0, 2 - magnitude), arena);
}

double evd_shown_number(struct evd_text text) {
    char digits[NUMBER_BYTES + 1] = {0};
    if (text.size_bytes == 0 || text.size_bytes > NUMBER_BYTES) return NAN;
    memcpy(digits, text.bytes, text.size_bytes);
    return evd_meta_bounded(strtod(digits, NULL)); /* old saved versions hold DBL_MAX rounded up */
}

struct evd_text evd_numbers_without_excess_digits(struct evd_text text, struct evd_arena *arena) {
    enum { MOST_DECIMALS = 6, SIGNIFICANT_DIGITS = 4, LEAST_DECIMALS = 2 };
    static const char digits[] = "0123456789";
    struct evd_buffer out;
    evd_buffer_init(&out, arena, text.size_bytes);
    for (const char *at = evd_text_copy(arena, text).bytes; *at != '\0';) {
        const size_t whole = strspn(at, digits), decimals = at[whole] == '.' ? strspn(at + whole + 1, digits) : 0;
        const struct evd_text number = {at, decimals > 0 ? whole + 1 + decimals : whole > 0 ? whole : 1};
        const double value = decimals > MOST_DECIMALS ? strtod(evd_text_copy(arena, number).bytes, NULL) : 0;
        const double kept =
            isnormal(value) ? fmax(LEAST_DECIMALS, SIGNIFICANT_DIGITS - 1 - floor(log10(value))) : INFINITY;
        /* A ratio's limit that became 1 would no longer show on which side of no effect it lies. */
        const bool becomes_one = fabs(value - 1) <= 0.5 * pow(10, -kept);
        if (kept < (double)decimals && !becomes_one)
            evd_buffer_print(&out, "%.*f", (int)kept, value);
        else
            evd_buffer_add_text(&out, number);
        at += number.size_bytes;
    }
    return evd_buffer_text(&out);
}
