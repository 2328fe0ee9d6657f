#include "evidenced/base/buffer.h"

#include "arena_private.h"

#include <assert.h>
#include <openssl/evp.h>
#include <stdarg.h>

void evd_buffer_init(struct evd_buffer *buffer, struct evd_arena *arena, size_t expected_bytes) {
    *buffer = (struct evd_buffer){.arena = arena, .capacity_bytes = expected_bytes < 64 ? 64 : expected_bytes};
    buffer->bytes = evd_arena_alloc(arena, buffer->capacity_bytes);
}

struct evd_buffer evd_buffer_of(struct evd_arena *arena, size_t expected_bytes) {
    struct evd_buffer buffer;
    evd_buffer_init(&buffer, arena, expected_bytes);
    return buffer;
}

void evd_buffer_add_item(struct evd_buffer *buffer, const char *separator, struct evd_text text) {
    if (buffer->size_bytes > 0) evd_buffer_add(buffer, separator, strlen(separator));
    evd_buffer_add_text(buffer, text);
}

void evd_buffer_grow(struct evd_buffer *buffer, size_t size_bytes) {
    size_t capacity_bytes = buffer->capacity_bytes * 2, needed_bytes;
    if (__builtin_add_overflow(buffer->size_bytes, size_bytes, &needed_bytes)) needed_bytes = SIZE_MAX;
    if (capacity_bytes < needed_bytes) capacity_bytes = needed_bytes;
    if (!evd_arena_extend(buffer->arena, buffer->bytes, buffer->capacity_bytes, capacity_bytes)) {
        uint8_t *bytes = evd_arena_alloc(buffer->arena, capacity_bytes);
        if (buffer->size_bytes > 0) memcpy(bytes, buffer->bytes, buffer->size_bytes); /* it may have no storage yet */
        buffer->bytes = bytes;
    }
    buffer->capacity_bytes = capacity_bytes;
}

void evd_buffer_print(struct evd_buffer *buffer, const char *format, ...) {
    char scratch[512]; /* most texts fit, and are formatted once */
    va_list arguments, again;
    va_start(arguments, format);
    va_copy(again, arguments);
    int size = vsnprintf(scratch, sizeof scratch, format, arguments);
    va_end(arguments);
    if (size < 0) abort(); /* only a wrong format does this */
    char *bytes = (char *)evd_buffer_extend(buffer, (size_t)size + 1);
    if ((size_t)size < sizeof scratch)
        memcpy(bytes, scratch, (size_t)size + 1);
    else
        (void)vsnprintf(bytes, (size_t)size + 1, format, again);
    va_end(again);
    buffer->size_bytes--; /* the NUL is not part of the text */
}

void evd_buffer_add_base64(struct evd_buffer *buffer, struct evd_text bytes) {
    assert(bytes.size_bytes <= INT32_MAX / 2 + 1);
    uint8_t *text = evd_buffer_extend(buffer, (bytes.size_bytes + 2) / 3 * 4 + 1);
    (void)EVP_EncodeBlock(text, (const uint8_t *)bytes.bytes, (int)bytes.size_bytes);
    buffer->size_bytes--; /* the NUL is not part of the text */
}

struct evd_text evd_buffer_text(const struct evd_buffer *buffer) {
    return (struct evd_text){(const char *)buffer->bytes, buffer->size_bytes};
}
