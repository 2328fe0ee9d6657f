/*
 * The elements of a BSON document, for the two loops that see every stored byte: the store's check and the decoder.
 *
 * It accepts exactly what libbson's iterator accepts. The types that records use are measured inline, which is several
 * times as fast, and libbson measures the others.
 */
#ifndef EVIDENCED_STORE_BSON_WALK_H
#define EVIDENCED_STORE_BSON_WALK_H

#include "evidenced/base/text.h"

#include <bson/bson.h>
#include <endian.h>

/* A position in a document, which it borrows. */
struct evd_bson_walk {
    const uint8_t *document, *next, *end; /* `end` is the document's final NUL */
};

/* An element whose lengths have been checked. Nested documents are checked when they are opened. */
struct evd_bson_element {
    bson_type_t type;
    struct evd_text key; /* terminated */
    const uint8_t *value;
    size_t value_bytes; /* with the value's own length, subtype and terminator, where it has those */
};

enum { EVD_BSON_LENGTH_BYTES = 4, EVD_BSON_EMPTY_BYTES = 5 };

static inline uint32_t evd_bson_u32(const uint8_t *bytes) {
    uint32_t number;
    memcpy(&number, bytes, sizeof number);
    return le32toh(number);
}

static inline int64_t evd_bson_i64(const uint8_t *bytes) {
    uint64_t number;
    memcpy(&number, bytes, sizeof number);
    return (int64_t)le64toh(number);
}

/** False unless the bytes begin with their own length and end with a NUL. */
static inline bool evd_bson_walk_init(struct evd_bson_walk *walk, const uint8_t *document, size_t size_bytes) {
    if (size_bytes < EVD_BSON_EMPTY_BYTES || size_bytes > INT32_MAX) return false;
    *walk = (struct evd_bson_walk){document, document + EVD_BSON_LENGTH_BYTES, document + size_bytes - 1};
    return evd_bson_u32(document) == size_bytes && *walk->end == 0;
}

/** Where the next element ends according to libbson, or NULL if it is malformed. */
const uint8_t *evd_bson_walk_measure(struct evd_bson_walk walk);

/** The size of a value, which may exceed `left_bytes`. SIZE_MAX if only libbson can tell. */
static inline size_t evd_bson_value_bytes(uint8_t type, const uint8_t *value, size_t left_bytes) {
    if (type == BSON_TYPE_INT64 || type == BSON_TYPE_DATE_TIME) return sizeof(int64_t);
    if (type == BSON_TYPE_BOOL) return left_bytes > 0 && value[0] <= 1 ? 1 : SIZE_MAX;
    if (left_bytes < EVD_BSON_EMPTY_BYTES) return SIZE_MAX;
    const size_t length = evd_bson_u32(value);
    if (length == 0 || length > left_bytes) return SIZE_MAX;
    if (type == BSON_TYPE_DOCUMENT || type == BSON_TYPE_ARRAY) return length;
    if (type == BSON_TYPE_BINARY && value[EVD_BSON_LENGTH_BYTES] != BSON_SUBTYPE_BINARY_DEPRECATED)
        return EVD_BSON_LENGTH_BYTES + 1 + length;
    const size_t size_bytes = EVD_BSON_LENGTH_BYTES + length;
    return type == BSON_TYPE_UTF8 && size_bytes <= left_bytes && value[size_bytes - 1] == 0 ? size_bytes : SIZE_MAX;
}

/** False at the end, or at a malformed element. evd_bson_walk_is_complete then tells which. */
[[gnu::always_inline]] static inline bool evd_bson_walk_next(struct evd_bson_walk *walk,
                                                             struct evd_bson_element *ret_element) {
    if (walk->next == walk->end) return false;
    const char *key = (const char *)walk->next + 1;
    const size_t key_bytes = strlen(key); /* the document's final NUL bounds it */
    const uint8_t *value = (const uint8_t *)key + key_bytes + 1;
    if (value > walk->end) return false;
    const size_t left_bytes = (size_t)(walk->end - value);
    const size_t value_bytes = evd_bson_value_bytes(*walk->next, value, left_bytes);
    const uint8_t *next = value_bytes <= left_bytes ? value + value_bytes : evd_bson_walk_measure(*walk);
    if (next == NULL) return false;
    *ret_element = (struct evd_bson_element){(bson_type_t)*walk->next, {key, key_bytes}, value, (size_t)(next - value)};
    walk->next = next;
    return true;
}

static inline bool evd_bson_walk_is_complete(const struct evd_bson_walk *walk) {
    return walk->next == walk->end;
}

#endif
