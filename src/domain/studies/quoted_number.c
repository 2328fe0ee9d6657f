#include "evidenced/domain/studies/quoted_number.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#define DIGITS "0123456789"

enum { NUMBER_BYTES = 64, GROUP_DIGITS = 3, MIDDLE_DOT = 0xB7, MINUS_SIGN = 0x2212 };

static bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

static bool is_letter(char c) {
    return c >= 'a' && c <= 'z';
}

static char plain_character(int32_t code) {
    if (code == MINUS_SIGN || utf8proc_category(code) == UTF8PROC_CATEGORY_PD) return '-';
    if (code < ' ' || utf8proc_category(code) == UTF8PROC_CATEGORY_ZS) return ' ';
    if (code == MIDDLE_DOT) return '.';
    if (code > '~') return '?';
    return evd_ascii_lower((char)code);
}

/* Lower-case ASCII. Two zero bytes precede it, so that callers can look back. */
static const char *plain_text(struct evd_text text, struct evd_arena *arena) {
    char *plain = EVD_NEW_ARRAY(arena, char, text.size_bytes + 3) + 2;
    for (size_t at = 0, count = 0; at < text.size_bytes; count++) {
        int32_t code;
        utf8proc_ssize_t size =
            utf8proc_iterate((const uint8_t *)text.bytes + at, (utf8proc_ssize_t)(text.size_bytes - at), &code);
        if (size < 1) break;
        plain[count] = plain_character(code);
        at += (size_t)size;
    }
    return plain;
}

static bool starts_number(const char *at) {
    if (is_digit(at[-1])) return false;
    if (at[0] == '.') return is_digit(at[1]) && !is_letter(at[-1]);
    if (at[-1] == ',' && is_digit(at[-2]) && strspn(at, DIGITS) == GROUP_DIGITS) return false;
    return is_digit(at[0]) && (at[-1] != '.' || is_letter(at[-2]));
}

/* The number that starts here, if `group` separates thousands and `point` decimals. */
static double read_digits(const char *at, char group, char point) {
    char number[NUMBER_BYTES] = "";
    bool is_negative = at[-1] == '-' && !is_digit(at[-2]) && !is_letter(at[-2]) && at[-2] != '%';
    bool has_point = false;
    for (size_t size = 0; size < sizeof number - 1; at++) {
        if (*at == group && !has_point && strspn(at + 1, DIGITS) == GROUP_DIGITS) continue;
        if ((*at == point || *at == '.') && !has_point) {
            has_point = true;
            number[size++] = '.';
        } else if (*at != '\0' && strchr(DIGITS "e+-", *at) != NULL) {
            number[size++] = *at; /* strtod stops at what is no exponent */
        } else {
            break;
        }
    }
    return strtod(number, NULL) * (is_negative ? -1 : 1);
}

static bool take_word(const char **at, const char *word) {
    size_t size = strlen(word);
    if (strncmp(*at, word, size) != 0 || is_letter((*at)[size])) return false;
    *at += size;
    return true;
}

static int take_below_hundred(const char **at) {
    static const char *const small[] = {
        "zero", "one",    "two",    "three",    "four",     "five",    "six",     "seven",     "eight",    "nine",
        "ten",  "eleven", "twelve", "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen"};
    static const char *const tens[] = {"twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"};
    if (take_word(at, "no") || take_word(at, "none")) return 0;
    for (int i = 0; i < 20; i++)
        if (take_word(at, small[i])) return i;
    for (int i = 2; i < 10; i++) {
        if (!take_word(at, tens[i - 2])) continue;
        *at += strspn(*at, "- ");
        for (int unit = 1; unit < 10; unit++)
            if (take_word(at, small[unit])) return 10 * i + unit;
        return 10 * i;
    }
    return -1;
}

/* Moves past a number below 1,000 in words. -1 if there is none. */
static int take_words(const char **at) {
    int first = take_below_hundred(at);
    const char *rest = *at + strspn(*at, "- ");
    if (first < 1 || !take_word(&rest, "hundred")) return first;
    *at = rest;
    rest += strspn(rest, "- ");
    if (take_word(&rest, "and")) rest += strspn(rest, "- ");
    int second = take_below_hundred(&rest);
    if (second < 1) return 100 * first;
    *at = rest;
    return 100 * first + second;
}

bool evd_text_has_number(struct evd_text text, struct evd_text number, struct evd_arena *arena) {
    static const struct { char group, point; } styles[] = {{',', '.'}, {' ', ','}, {'\'', ','}};
    const double wanted = strtod(evd_text_copy(arena, number).bytes, NULL); /* equal decimals give the same double */
    for (const char *at = plain_text(text, arena); *at != '\0';) {
        for (size_t i = 0; i < sizeof styles / sizeof *styles && starts_number(at); i++)
            if (read_digits(at, styles[i].group, styles[i].point) == wanted) return true;
        int spelt = is_letter(at[-1]) ? -1 : take_words(&at);
        if (spelt >= 0 && spelt == wanted) return true;
        if (spelt < 0) at++;
    }
    return false;
}
