#include "synthesis/domain/results/printed_share.h"

#include "evidenced/base/digits.h"

#include <assert.h>
#include <math.h>
#include <string.h>

enum { GROUP_DIGITS = 3 };

struct reader {
    struct evd_text text;
    size_t at;
};

struct number {
    double value, step; /* the step of "12.5" is 0.1 */
    bool is_percent;
};

static bool take(struct reader *reader, const char *wanted) {
    const size_t size = strlen(wanted);
    if (reader->at + size > reader->text.size_bytes || memcmp(reader->text.bytes + reader->at, wanted, size) != 0)
        return false;
    reader->at += size;
    return true;
}

static void skip_spaces(struct reader *reader) {
    while (take(reader, " ") || take(reader, "\u00a0") || take(reader, "\u2009") || take(reader, "\u202f"))
        continue;
}

/* Moves past a comma or a point between digits. */
static bool take_separator(struct reader *reader, bool *ret_is_decimal) {
    struct reader after = *reader;
    const bool is_comma = take(&after, ",");
    if ((!is_comma && !take(&after, ".") && !take(&after, "·")) || evd_digits_at(after.text, after.at) == 0)
        return false;
    *ret_is_decimal = !is_comma || evd_digits_at(after.text, after.at) != GROUP_DIGITS;
    *reader = after;
    return true;
}

static struct number take_number(struct reader *reader) {
    struct number number = {.step = 1};
    bool is_decimal = false;
    assert(evd_digits_at(reader->text, reader->at) > 0);
    do {
        for (size_t left = evd_digits_at(reader->text, reader->at); left > 0; left--) {
            number.value = 10 * number.value + (reader->text.bytes[reader->at++] - '0');
            if (is_decimal) number.step /= 10;
        }
    } while (take_separator(reader, &is_decimal));
    number.value *= number.step;
    skip_spaces(reader);
    number.is_percent = take(reader, "%");
    skip_spaces(reader);
    return number;
}

static bool take_bracketed(struct reader *reader, struct number *ret_number) {
    if (!take(reader, "(") && !take(reader, "[")) return false;
    skip_spaces(reader);
    if (evd_digits_at(reader->text, reader->at) == 0) return false;
    const struct number number = take_number(reader);
    if (!take(reader, ")") && !take(reader, "]")) return false;
    *ret_number = number;
    return true;
}

static bool is_share(struct number percent, double count, double size) {
    return fabs(100 * count / size - percent.value) < percent.step;
}

/* `is_alone`: the text has nothing else, as a table's cell. In a sentence, a bare bracket may be anything. */
static enum evd_share_fit fit_of(struct number first, struct number second, bool is_alone, double count, double size) {
    if (!first.is_percent && !second.is_percent) {
        if (!is_alone || (first.value != count && second.value != count)) return EVD_SHARE_NOT_PRINTED;
        const struct number other = first.value == count ? second : first;
        if (other.value > 100) return EVD_SHARE_NOT_PRINTED;
        return other.value == size || is_share(other, count, size) ? EVD_SHARE_FITS : EVD_SHARE_DIFFERS;
    }
    const struct number counted = first.is_percent ? second : first, percent = first.is_percent ? first : second;
    if (counted.is_percent || counted.value != count) return EVD_SHARE_NOT_PRINTED;
    return is_share(percent, count, size) ? EVD_SHARE_FITS : EVD_SHARE_DIFFERS;
}

enum evd_share_fit evd_percent_fit(struct evd_text percent, double count, double size) {
    struct reader reader = {.text = percent};
    assert(size > 0);
    if (evd_digits_at(reader.text, 0) == 0) return EVD_SHARE_NOT_PRINTED;
    return is_share(take_number(&reader), count, size) ? EVD_SHARE_FITS : EVD_SHARE_DIFFERS;
}

enum evd_share_fit evd_printed_share_fit(struct evd_text text, double count, double size) {
    assert(size > 0);
    enum evd_share_fit best = EVD_SHARE_NOT_PRINTED;
    for (struct reader reader = {.text = text}; reader.at < text.size_bytes;) {
        if (evd_digits_at(reader.text, reader.at) == 0) {
            reader.at++;
            continue;
        }
        const bool is_first = reader.at == 0;
        const struct number first = take_number(&reader);
        struct number second;
        if (!take_bracketed(&reader, &second)) continue;
        const enum evd_share_fit fit = fit_of(first, second, is_first && reader.at == text.size_bytes, count, size);
        if (fit > best) best = fit;
    }
    return best;
}
