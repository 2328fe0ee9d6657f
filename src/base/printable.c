#include "evidenced/base/printable.h"

#include "evidenced/base/arena.h"

#include <assert.h>

struct evd_character evd_character_at(struct evd_text text, size_t at) {
    assert(at < text.size_bytes);
    const uint8_t *bytes = (const uint8_t *)text.bytes + at;
    if (bytes[0] < 0x80) return (struct evd_character){.code = bytes[0], .size_bytes = 1};
    size_t size_bytes = bytes[0] >= 0xF0 ? 4 : bytes[0] >= 0xE0 ? 3 : 2;
    if (size_bytes > text.size_bytes - at || !evd_text_is_utf8((struct evd_text){text.bytes + at, size_bytes}))
        return (struct evd_character){.code = -1, .size_bytes = 1};
    int32_t code = bytes[0] & (0x7F >> size_bytes);
    for (size_t i = 1; i < size_bytes; i++)
        code = code << 6 | (bytes[i] & 0x3F);
    return (struct evd_character){.code = code, .size_bytes = size_bytes};
}

static bool sets_direction(int32_t code) {
    return (code >= 0x202A && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
}

bool evd_character_is_printable(int32_t code) {
    if (code < ' ' || (code >= 0x7F && code <= 0x9F)) return false;
    bool is_noncharacter = (code >= 0xFDD0 && code <= 0xFDEF) || (code & 0xFFFE) == 0xFFFE;
    return !is_noncharacter && !sets_direction(code);
}

static bool is_kept(int32_t code, bool keeps_lines) {
    return evd_character_is_printable(code) || (keeps_lines && (code == '\t' || code == '\n' || code == '\r'));
}

/* Returns the size of the result, which is never longer than the text. `out` may be the text itself. */
static size_t rewrite(struct evd_text text, bool keeps_lines, char *out) {
    size_t size_bytes = 0;
    for (size_t at = 0; at < text.size_bytes;) {
        struct evd_character next = evd_character_at(text, at);
        if (is_kept(next.code, keeps_lines)) {
            memmove(out + size_bytes, text.bytes + at, next.size_bytes);
            size_bytes += next.size_bytes;
        } else if (!sets_direction(next.code)) {
            out[size_bytes++] = ' ';
        }
        at += next.size_bytes;
    }
    return size_bytes;
}

static struct evd_text printable(struct evd_text text, bool keeps_lines, struct evd_arena *arena) {
    for (size_t at = 0; at < text.size_bytes;) {
        struct evd_character next = evd_character_at(text, at);
        if (!is_kept(next.code, keeps_lines)) {
            char *copy = evd_arena_alloc(arena, text.size_bytes);
            return (struct evd_text){copy, rewrite(text, keeps_lines, copy)};
        }
        at += next.size_bytes;
    }
    return text;
}

struct evd_text evd_printable_line(struct evd_text text, struct evd_arena *arena) {
    return printable(text, false, arena);
}

struct evd_text evd_printable_text(struct evd_text text, struct evd_arena *arena) {
    return printable(text, true, arena);
}

void evd_printable_rewrite(struct evd_buffer *buffer, size_t start) {
    assert(start <= buffer->size_bytes);
    if (start == buffer->size_bytes) return;
    char *bytes = (char *)buffer->bytes + start;
    buffer->size_bytes = start + rewrite((struct evd_text){bytes, buffer->size_bytes - start}, true, bytes);
}
