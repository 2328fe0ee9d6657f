/*
 * Buffer: bytes that grow in an arena. Growing leaves the old bytes to the arena; start with a good guess.
 */
#ifndef EVIDENCED_BASE_BUFFER_H
#define EVIDENCED_BASE_BUFFER_H

#include "evidenced/base/text.h"

#include <stddef.h>
#include <stdint.h>
#include <string.h>

struct evd_arena;

struct evd_buffer {
    struct evd_arena *arena; /* borrowed */
    uint8_t *bytes;
    size_t size_bytes, capacity_bytes;
};

void evd_buffer_init(struct evd_buffer *buffer, struct evd_arena *arena, size_t expected_bytes);
void evd_buffer_print(struct evd_buffer *buffer, const char *format, ...) __attribute__((format(printf, 2, 3)));

/** An empty buffer, as evd_buffer_init makes it. */
struct evd_buffer evd_buffer_of(struct evd_arena *arena, size_t expected_bytes);

/** Adds the text, after `separator` unless the buffer is empty. */
void evd_buffer_add_item(struct evd_buffer *buffer, const char *separator, struct evd_text text);

/** Enlarge the buffer so that size_bytes more fit. */
void evd_buffer_grow(struct evd_buffer *buffer, size_t size_bytes);

/* Appending is inline because the codecs do it for every field. */

/** Room for size_bytes more, uninitialised, counted as added. Valid until the next call on the buffer. */
static inline uint8_t *evd_buffer_extend(struct evd_buffer *buffer, size_t size_bytes) {
    if (size_bytes > buffer->capacity_bytes - buffer->size_bytes) evd_buffer_grow(buffer, size_bytes);
    uint8_t *added = buffer->bytes + buffer->size_bytes;
    buffer->size_bytes += size_bytes;
    return added;
}

static inline void evd_buffer_add(struct evd_buffer *buffer, const void *bytes, size_t size_bytes) {
    if (size_bytes > 0) memcpy(evd_buffer_extend(buffer, size_bytes), bytes, size_bytes);
}

static inline void evd_buffer_add_byte(struct evd_buffer *buffer, uint8_t byte) {
    *evd_buffer_extend(buffer, 1) = byte;
}

static inline void evd_buffer_add_text(struct evd_buffer *buffer, struct evd_text text) {
    evd_buffer_add(buffer, text.bytes, text.size_bytes);
}

/** Adds the bytes as base64, with padding and without line breaks. At most 1 GiB of them. */
void evd_buffer_add_base64(struct evd_buffer *buffer, struct evd_text bytes);

/** What was added so far. Borrows; valid until the next call on the buffer. */
struct evd_text evd_buffer_text(const struct evd_buffer *buffer);

#endif
