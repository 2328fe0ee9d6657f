#include "formats/input/normal_text.h"

#include "evidenced/domain/fold.h"

#include <assert.h>
#include <utf8proc.h>

enum { FIRST_LIGATURE = 0xFB00, LAST_LIGATURE = 0xFB06, LONGEST_TEXT_BYTES = 64 * 1024 };

static bool is_ascii(struct evd_text text) {
    for (size_t i = 0; i < text.size_bytes; i++)
        if ((uint8_t)text.bytes[i] >= 0x80) return false;
    return true;
}

static bool is_other_form(int32_t point) {
    const utf8proc_property_t *property = utf8proc_get_property(point);
    const int type = property->decomp_type;
    return type == UTF8PROC_DECOMP_TYPE_WIDE || type == UTF8PROC_DECOMP_TYPE_NARROW ||
           type == UTF8PROC_DECOMP_TYPE_SMALL || type == UTF8PROC_DECOMP_TYPE_FONT ||
           property->category == UTF8PROC_CATEGORY_ZS || (point >= FIRST_LIGATURE && point <= LAST_LIGATURE);
}

/* Joiners stay, because some scripts spell with them. */
static bool is_invisible(int32_t point) {
    enum { SOFT_HYPHEN = 0xAD, ZERO_WIDTH = 0x200B, LEFT_TO_RIGHT = 0x200E, WORD_JOINER = 0x2060, BOM = 0xFEFF };
    return point == SOFT_HYPHEN || point == ZERO_WIDTH || point == LEFT_TO_RIGHT || point == WORD_JOINER ||
           point == BOM;
}

struct evd_text evd_text_normalise(struct evd_text text, struct evd_buffer *storage) {
    if (text.size_bytes > LONGEST_TEXT_BYTES || is_ascii(text)) return text;
    storage->size_bytes = 0;
    for (size_t at = 0; at < text.size_bytes;) {
        int32_t point, points[EVD_FOLDED_POINTS];
        const utf8proc_ssize_t size =
            utf8proc_iterate((const uint8_t *)text.bytes + at, (utf8proc_ssize_t)(text.size_bytes - at), &point);
        if (size <= 0) return text;
        at += (size_t)size;
        if (is_invisible(point)) continue;
        const utf8proc_option_t options = is_other_form(point) ? UTF8PROC_COMPOSE | UTF8PROC_COMPAT : UTF8PROC_COMPOSE;
        const utf8proc_ssize_t count = utf8proc_decompose_char(point, points, EVD_FOLDED_POINTS, options, NULL);
        assert(count > 0 && count <= EVD_FOLDED_POINTS);
        evd_buffer_add(storage, points, (size_t)count * sizeof *points);
    }
    const size_t count = storage->size_bytes / sizeof(int32_t);
    evd_buffer_add_byte(storage, '\0'); /* utf8proc ends its result with one */
    const utf8proc_ssize_t size =
        utf8proc_reencode((void *)storage->bytes, (utf8proc_ssize_t)count, UTF8PROC_COMPOSE | UTF8PROC_STABLE);
    assert(size >= 0);
    storage->size_bytes = (size_t)size;
    return evd_text_equal(evd_buffer_text(storage), text) ? text : evd_buffer_text(storage);
}
