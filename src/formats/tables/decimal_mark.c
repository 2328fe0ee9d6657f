#include "evidenced/formats/tables/decimal_mark.h"

#include "formats/scan.h"

#include <assert.h>

enum { GROUP_DIGITS = 3 };

static struct evd_text without_sign(struct evd_text number) {
    (void)(consume(&number, "-") || consume(&number, "+") || consume(&number, "−") || consume(&number, "–"));
    return strip(number);
}

static enum evd_decimal_mark mark_of(char separator) {
    return separator == '.' ? EVD_MARK_POINT : separator == ',' ? EVD_MARK_COMMA : EVD_MARK_UNKNOWN;
}

enum evd_decimal_mark evd_decimal_mark_in_doubt(struct evd_text number) {
    number = without_sign(number);
    size_t whole = span_digits(number);
    if (whole == 0 || whole > GROUP_DIGITS || number.bytes[0] == '0') return EVD_MARK_UNKNOWN;
    bool has_group =
        number.size_bytes == whole + 1 + GROUP_DIGITS && span_digits(tail(number, whole + 1)) == GROUP_DIGITS;
    return has_group ? mark_of(number.bytes[whole]) : EVD_MARK_UNKNOWN;
}

enum evd_decimal_mark evd_decimal_mark_shown(struct evd_text number) {
    number = without_sign(number);
    const struct evd_text mantissa = until(number, "eE"),
                          exponent = without_sign(tail(number, mantissa.size_bytes + 1));
    if (exponent.size_bytes > 0 && span_digits(exponent) == exponent.size_bytes) number = mantissa;
    if (span(number, "0123456789.,' ") < number.size_bytes || evd_decimal_mark_in_doubt(number) != EVD_MARK_UNKNOWN)
        return EVD_MARK_UNKNOWN;
    size_t at = number.size_bytes;
    while (at > 0 && is_digit(number.bytes[at - 1]))
        at--;
    char last = char_at(number, at - 1);
    return at < number.size_bytes && count_char(number, last) == 1 ? mark_of(last) : EVD_MARK_UNKNOWN;
}

struct evd_text evd_decimal_mark_resolve(struct evd_text number, bool is_decimal, struct evd_arena *arena) {
    assert(evd_decimal_mark_in_doubt(number) != EVD_MARK_UNKNOWN);
    size_t at = number.size_bytes - GROUP_DIGITS;
    return evd_text_print(arena, EVD_TEXT_FMT "%s" EVD_TEXT_FMT, EVD_TEXT_ARG(head(number, at - 1)),
                          is_decimal ? "." : "", EVD_TEXT_ARG(tail(number, at)));
}
