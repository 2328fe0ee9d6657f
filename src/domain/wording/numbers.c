#include "evidenced/domain/wording/numbers.h"

#include "evidenced/base/rounding.h"

#include <assert.h>
#include <math.h>
#include <string.h>

enum { MAX_DECIMALS = 8, DIGITS = 10 };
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
