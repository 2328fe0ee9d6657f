#include "evidenced/base/table_key.h"

#include <assert.h>
#include <sodium.h>

enum { SHORT_PART_BYTES = 64 };

static_assert(sizeof(evd_uuid) == crypto_shorthash_siphashx24_BYTES);

/* The seed is fixed, so that a run can be repeated. */
static evd_uuid hash_of(const void *bytes, size_t size_bytes) {
    static const uint8_t seed[crypto_shorthash_siphashx24_KEYBYTES] = {0};
    evd_uuid hash;
    (void)crypto_shorthash_siphashx24(hash.bytes, bytes, size_bytes, seed);
    return hash;
}

/* The library hashes one buffer. So each part goes into it after its size, and a long part as its own hash. */
evd_uuid evd_table_key(const struct evd_text *parts, size_t count) {
    uint8_t gathered[EVD_TABLE_KEY_PARTS * (1 + SHORT_PART_BYTES)];
    size_t used_bytes = 0;
    assert(count > 0 && count <= EVD_TABLE_KEY_PARTS);
    for (size_t i = 0; i < count; i++) {
        const bool is_long = parts[i].size_bytes > SHORT_PART_BYTES;
        const evd_uuid hash = is_long ? hash_of(parts[i].bytes, parts[i].size_bytes) : evd_uuid_nil();
        const struct evd_text part = is_long ? evd_uuid_part(&hash) : parts[i];
        gathered[used_bytes++] = is_long ? UINT8_MAX : (uint8_t)part.size_bytes;
        if (part.size_bytes > 0) memcpy(gathered + used_bytes, part.bytes, part.size_bytes);
        used_bytes += part.size_bytes;
    }
    return hash_of(gathered, used_bytes);
}

evd_uuid evd_table_key_of_pair(evd_uuid first, evd_uuid second) {
    return evd_table_key((struct evd_text[]){evd_uuid_part(&first), evd_uuid_part(&second)}, 2);
}
