#include "evidenced/domain/references/digits.h"

#include <assert.h>
#include <string.h>
#include <utf8proc.h>

#define DIGITS "0123456789"

static int32_t plain_point(int32_t point) {
    if (utf8proc_category(point) == UTF8PROC_CATEGORY_ZS) return ' ';
    if (point == 0x2019) return '\'';
    if (utf8proc_category(point) != UTF8PROC_CATEGORY_ND) return point;
    /* Unicode encodes each set of digits in order, from zero. */
    int32_t zero = point;
    while (utf8proc_category(zero - 1) == UTF8PROC_CATEGORY_ND)
        zero--;
    return '0' + (point - zero) % 10;
}

/* How many digits the whole number has that the text spells; 0 if it spells none. */
static size_t count_whole_digits(const char *text) {
    size_t count = strspn(text, DIGITS), fraction = 0;
    const char *at = text + count, separator = *at;
    const char *exponent = at + strcspn(at, "Ee");
    uint64_t shift = 0;
    if (count == 0) return 0;
    if (*exponent == '\0' && count <= 3 && *text != '0' && strspn(at, ",. '") > 0)
        for (; *at == separator && strspn(at + 1, DIGITS) == 3; at += 4)
            count += 3;
    if (*at == '.' || *at == ',') fraction = strspn(++at, DIGITS);
    if (at + fraction == exponent && *exponent != '\0' && exponent[1] == '+') {
        if (!evd_text_to_u64(evd_text_from(exponent + 2), &shift)) return 0;
    } else if (at[fraction] != '\0') {
        return 0;
    }
    return shift <= fraction && shift + strspn(at + shift, "0") == fraction ? count + shift : 0;
}

struct evd_text evd_digits_normalise(struct evd_text text, char buffer[EVD_DIGITS_BYTES]) {
    size_t size = 0;
    if (text.size_bytes >= EVD_DIGITS_BYTES) return text;
    for (size_t at = 0; at < text.size_bytes;) {
        int32_t point;
        utf8proc_ssize_t taken =
            utf8proc_iterate((const uint8_t *)text.bytes + at, (utf8proc_ssize_t)(text.size_bytes - at), &point);
        if (taken <= 0 || point == 0) return text;
        at += (size_t)taken;
        point = plain_point(point);
        if (utf8proc_category(point) != UTF8PROC_CATEGORY_CF && (size > 0 || point != ' '))
            size += (size_t)utf8proc_encode_char(point, (uint8_t *)buffer + size);
        assert(size <= at);
    }
    while (size > 0 && buffer[size - 1] == ' ')
        size--;
    buffer[size] = '\0';
    size_t count = count_whole_digits(buffer);
    for (size_t from = 0, to = 0; from < size && to < count; from++)
        if (buffer[from] >= '0' && buffer[from] <= '9') buffer[to++] = buffer[from];
    return (struct evd_text){buffer, count > 0 ? count : size};
}
