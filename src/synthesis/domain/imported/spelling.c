#include "evidenced/synthesis/domain/imported/spelling.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/fold.h"
#include "evidenced/synthesis/domain/imported/review.h"
#include "synthesis/domain/results/vocabulary.h"

#include <assert.h>
#include <string.h>
#include <utf8proc.h>

static struct evd_text after(struct evd_text text, size_t size_bytes) {
    assert(size_bytes <= text.size_bytes);
    return (struct evd_text){text.bytes + size_bytes, text.size_bytes - size_bytes};
}

static bool has_at(struct evd_text text, size_t at, const char *set) {
    return at < text.size_bytes && text.bytes[at] != '\0' && strchr(set, text.bytes[at]) != NULL;
}

static bool has_digit_at(struct evd_text text, size_t at) {
    return has_at(text, at, "0123456789");
}

/* The first character of a non-empty text, or its first byte if that is not UTF-8. */
static struct evd_text first_character(struct evd_text text, bool *ret_is_raised) {
    int32_t point;
    const utf8proc_ssize_t size =
        utf8proc_iterate((const uint8_t *)text.bytes, (utf8proc_ssize_t)text.size_bytes, &point);
    *ret_is_raised = size > 0 && utf8proc_get_property(point)->decomp_type == UTF8PROC_DECOMP_TYPE_SUPER;
    return (struct evd_text){text.bytes, size > 0 ? (size_t)size : 1};
}

/* Takes `^(2.7)`, `^-3` or `^q` off a text that starts with a caret, and returns what is raised. */
static struct evd_text take_after_caret(struct evd_text *text) {
    const struct evd_text rest = after(*text, 1);
    const char *closing = has_at(rest, 0, "(") ? memchr(rest.bytes, ')', rest.size_bytes) : NULL;
    if (closing != NULL) {
        *text = after(rest, (size_t)(closing - rest.bytes) + 1);
        return (struct evd_text){rest.bytes + 1, (size_t)(closing - rest.bytes) - 1};
    }
    size_t size = evd_text_starts_with(rest, EVD_TEXT("−")) ? strlen("−") : has_at(rest, 0, "+-");
    while (has_digit_at(rest, size))
        size++;
    *text = after(rest, size);
    return (struct evd_text){rest.bytes, size};
}

/* Takes the leading superscript characters off a text, and returns them as plain ones. */
static struct evd_text take_superscripts(struct evd_text *text, struct evd_arena *arena) {
    struct evd_text run = {text->bytes, 0};
    while (text->size_bytes > 0) {
        bool is_raised;
        const size_t size = first_character(*text, &is_raised).size_bytes;
        if (!is_raised) break;
        run.size_bytes += size;
        *text = after(*text, size);
    }
    return evd_fold(run, EVD_FOLD_WORD, arena);
}

/* A workbook's raised dashes are all read as ⁻, so their plain forms must be equal too. */
static void add_with_ascii_signs(struct evd_text text, struct evd_buffer *out) {
    static const struct {
        const char *sign, *ascii;
    } signs[] = {{"−", "-"}, {"–", "-"}, {"‐", "-"}, {"‑", "-"}, {"×", "x"}};
    while (text.size_bytes > 0) {
        bool is_raised;
        struct evd_text character = first_character(text, &is_raised);
        text = after(text, character.size_bytes);
        for (size_t i = 0; i < EVD_COUNT_OF(signs); i++)
            if (evd_text_equal(character, evd_text_from(signs[i].sign))) character = evd_text_from(signs[i].ascii);
        evd_buffer_add_text(out, character);
    }
}

static void add_raised(struct evd_text raised, struct evd_buffer *out) {
    const size_t sign = evd_text_starts_with(raised, EVD_TEXT("−")) ? strlen("−") : has_at(raised, 0, "+-");
    const bool is_power_of_number =
        out->size_bytes > 0 && has_digit_at(evd_buffer_text(out), out->size_bytes - 1) && has_digit_at(raised, sign);
    if (is_power_of_number) evd_buffer_add_text(out, EVD_TEXT("^("));
    add_with_ascii_signs(raised, out);
    if (is_power_of_number) evd_buffer_add_byte(out, ')');
}

static bool is_plain(struct evd_text text) {
    for (size_t i = 0; i < text.size_bytes; i++)
        if (text.bytes[i] == '^' || (text.bytes[i] & 0x80) != 0) return false;
    return true;
}

struct evd_text evd_imported_spelling_plain(struct evd_text text, struct evd_arena *arena) {
    if (is_plain(text)) return text;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, text.size_bytes);
    while (text.size_bytes > 0) {
        bool is_raised;
        const struct evd_text character = first_character(text, &is_raised);
        if (is_raised) {
            add_raised(take_superscripts(&text, arena), &out);
        } else if (text.bytes[0] == '^' && text.size_bytes > 1) {
            add_raised(take_after_caret(&text), &out);
        } else {
            add_with_ascii_signs(character, &out);
            text = after(text, character.size_bytes);
        }
    }
    return evd_buffer_text(&out);
}

bool evd_imported_spelling_equal(struct evd_text a, struct evd_text b, struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const bool is_equal =
        evd_text_equal_ignoring_case(evd_imported_spelling_plain(a, scratch), evd_imported_spelling_plain(b, scratch));
    evd_arena_rewind(scratch, mark);
    return is_equal;
}

bool evd_imported_spelling_is_unstated(struct evd_text text) {
    return evd_word_is_among(evd_text_trim(text), "NR|N/R|N.R.|N/A|N.A.|missing|not reported|not available|"
                                                  "not applicable|not stated|no data|");
}

bool evd_imported_value_is_unstated(const struct evd_imported_review *review, const struct evd_imported_value *value) {
    return !review->characteristics[value->characteristic].has_names && evd_imported_spelling_is_unstated(value->text);
}
