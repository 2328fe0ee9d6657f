#include "evidenced/domain/forms/number.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"

#include <assert.h>
#include <utf8proc.h>

#define DIGITS        "0123456789"
#define RAISED_DIGITS "ABCDEFGHIJ" /* the classes of ⁰ to ⁹ */
enum { MOST_CHARACTERS = 80, MOST_EXPONENT = 999 };
enum { RAISED_POINT = ':', FIXED_SPACE = '_', TIMES = '*', RAISED_PLUS = 'P', RAISED_MINUS = 'M' };

/* One ASCII character for each class of the grammar, or `?`. */
static char class_of(int32_t point) {
    static const struct {
        int32_t point;
        char symbol;
    } classes[] = {{0x2212, '-'},         {0x2013, '-'},         {0x2019, '\''},        {0xb7, RAISED_POINT},
                   {0xa0, FIXED_SPACE},   {0x2009, FIXED_SPACE}, {0x202f, FIXED_SPACE}, {'E', 'e'},
                   {0xd7, TIMES},         {0x22c5, TIMES},       {'x', TIMES},          {'X', TIMES},
                   {0x207a, RAISED_PLUS}, {0x207b, RAISED_MINUS}};
    static const int32_t raised[] = {0x2070, 0xb9, 0xb2, 0xb3, 0x2074, 0x2075, 0x2076, 0x2077, 0x2078, 0x2079};
    for (size_t i = 0; i < EVD_COUNT_OF(classes); i++)
        if (classes[i].point == point) return classes[i].symbol;
    for (size_t i = 0; i < EVD_COUNT_OF(raised); i++)
        if (raised[i] == point) return RAISED_DIGITS[i];
    return (char)(point > 0 && point < INT8_MAX && strchr(DIGITS "+-.,'e*^ \t\r\n", point) != NULL ? point : '?');
}

/* The text as classes, trimmed and terminated. Empty if it is too long. */
static const char *classify(struct evd_text text, struct evd_arena *arena) {
    static const char blanks[] = {' ', '\t', '\r', '\n', FIXED_SPACE, '\0'};
    char *classes = EVD_NEW_ARRAY(arena, char, MOST_CHARACTERS + 1);
    size_t count = 0;
    for (size_t at = 0; at < text.size_bytes;) {
        int32_t point;
        utf8proc_ssize_t size =
            utf8proc_iterate((const uint8_t *)text.bytes + at, (utf8proc_ssize_t)(text.size_bytes - at), &point);
        if (size <= 0 || count == MOST_CHARACTERS) return "";
        classes[count++] = class_of(point);
        at += (size_t)size;
    }
    while (count > 0 && strchr(blanks, classes[count - 1]) != NULL)
        classes[--count] = '\0';
    return classes + strspn(classes, blanks);
}

struct number {
    bool is_negative;
    char digits[MOST_CHARACTERS];
    int count;
    int point; /* how many digits precede the decimal point; an exponent can move it beyond either end */
};

static const char *take_digits(const char *at, struct number *number) {
    for (; *at >= '0' && *at <= '9'; at++) {
        assert(number->count < MOST_CHARACTERS);
        number->digits[number->count++] = *at;
    }
    return at;
}

/* The groups of three digits that follow the first digits, each after the same separator. */
static size_t count_groups(const char *start) {
    static const char separators[] = {',', '.', ' ', '\'', FIXED_SPACE, '\0'};
    size_t first = strspn(start, DIGITS), groups = 0;
    if (first == 0 || first > 3 || *start == '0' || strspn(start + first, separators) == 0) return 0;
    // NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): each step passes a separator and three digits
    for (const char *at = start + first; *at == start[first] && strspn(at + 1, DIGITS) == 3; at += 4)
        groups++;
    return groups;
}

static bool is_mark(char symbol) {
    return symbol == '.' || symbol == ',' || symbol == RAISED_POINT;
}

static const char *after_space(const char *at) {
    return at + (*at == ' ' || *at == FIXED_SPACE);
}

/* What follows ` × 10`, or NULL. */
static const char *after_times_ten(const char *at) {
    at = after_space(at);
    if (*at != TIMES && *at != RAISED_POINT) return NULL;
    at = after_space(at + 1);
    return at[0] == '1' && at[1] == '0' ? at + 2 : NULL;
}

/* `·10⁵` does. `·10` and `·105` are decimals. */
static bool starts_power(const char *at) {
    const char *exponent = after_times_ten(at);
    return exponent != NULL && exponent[strspn(exponent, DIGITS)] != '\0';
}

/* The rest of the text must be one exponent. */
static bool move_point(const char *at, bool is_raised, struct number *number) {
    const char *alphabet = is_raised ? RAISED_DIGITS : DIGITS;
    const bool is_negative = *at == (is_raised ? RAISED_MINUS : '-');
    const char *digits = at + (is_negative || *at == (is_raised ? RAISED_PLUS : '+'));
    size_t count = strspn(digits, alphabet);
    int exponent = 0;
    if (count == 0 || count > 3 || digits[count] != '\0') return false;
    for (size_t i = 0; i < count; i++)
        exponent = exponent * 10 + (digits[i] - alphabet[0]);
    number->point += is_negative ? -exponent : exponent;
    return true;
}

/* Nothing, `e5`, `×10⁵` or `×10^5`. */
static bool take_exponent(const char *at, struct number *number) {
    if (*at == 'e') return move_point(at + 1, false, number);
    const char *power = after_times_ten(at);
    if (power == NULL) return *at == '\0';
    return *power == '^' ? move_point(power + 1, false, number) : move_point(power, true, number);
}

static enum evd_number_status parse(const char *at, bool is_integer, struct number *number) {
    number->is_negative = *at == '-';
    if (*at == '-' || *at == '+') at = after_space(at + 1);
    size_t groups = count_groups(at);
    at = take_digits(at, number);
    char separator = *at;
    /* `954 412` may be two cells. `12 000` cannot be, and `1 234,5` is the usual notation with a decimal comma. */
    bool may_be_two = groups > 0 && separator == ' ' && at[1] != '0' && strchr(at, ',') == NULL;
    if (groups == 1 && is_mark(separator) && (!is_mark(at[4]) || starts_power(at + 4))) {
        bool is_last = at[4] == '\0';
        /* People write both 1,500×10³ and 1,234×10⁵, for 1500 and 1.234. */
        if (separator == ',' && starts_power(at + 4)) return EVD_NUMBER_INVALID;
        if (is_last && is_integer == (separator == '.')) return EVD_NUMBER_AMBIGUOUS;
        if (!is_last || !is_integer) groups = 0;
    }
    for (size_t i = 0; i < groups; i++)
        at = take_digits(at + 1, number);
    number->point = number->count;
    if (is_mark(*at) && strspn(at + 1, DIGITS) > 0 && (groups == 0 || *at != separator))
        at = take_digits(at + 1, number);
    if (number->count == 0 || (groups > 0 && *at != '\0') || !take_exponent(at, number)) return EVD_NUMBER_INVALID;
    return may_be_two ? EVD_NUMBER_SPACED : EVD_NUMBER_READ;
}

static struct evd_text format(const struct number *number, struct evd_arena *arena) {
    char text[MOST_CHARACTERS + MOST_EXPONENT + 3];
    size_t size = 0;
    bool has_begun = false;
    if (number->is_negative) text[size++] = '-';
    for (int i = number->point > 0 ? 0 : number->point - 1; i < number->count || i < number->point; i++) {
        char digit = (char)(i >= 0 && i < number->count ? number->digits[i] : '0');
        has_begun |= digit != '0' || i == number->point - 1;
        assert(size + 2 <= sizeof text);
        if (i == number->point) text[size++] = '.';
        if (has_begun) text[size++] = digit;
    }
    return evd_text_copy(arena, (struct evd_text){text, size});
}

enum evd_number_status evd_number_read(struct evd_text typed, bool is_integer, struct evd_arena *arena,
                                       struct evd_text *ret_number) {
    struct number number = {0};
    enum evd_number_status status = parse(classify(typed, arena), is_integer, &number);
    if (status != EVD_NUMBER_READ && status != EVD_NUMBER_SPACED) return status;
    struct evd_text text = format(&number, arena);
    /* A data frame with missing values writes its integers as 12.0. Three zeros might be thousands. */
    if (is_integer && number.count - number.point < 3) text = evd_decimal_shortest(text, arena);
    if (!evd_bound_is_valid(is_integer ? EVD_QUESTION_INTEGER : EVD_QUESTION_DECIMAL, text)) return EVD_NUMBER_INVALID;
    *ret_number = text;
    return status;
}
