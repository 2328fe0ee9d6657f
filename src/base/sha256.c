/* The older interface: its state is plain memory, and a short digest costs half as much. */
#define OPENSSL_SUPPRESS_DEPRECATED

#include "evidenced/base/sha256.h"

#include <endian.h>
#include <openssl/sha.h>

static_assert(sizeof(SHA256_CTX) <= sizeof(struct evd_sha256_running), "OpenSSL's state fits");
static_assert(alignof(SHA256_CTX) <= alignof(struct evd_sha256_running), "and lies where it may");

enum { GATHERED_BYTES = 256 };

void evd_sha256_begin(struct evd_sha256_running *running) {
    if (SHA256_Init((SHA256_CTX *)(void *)running) != 1) abort();
}

void evd_sha256_add(struct evd_sha256_running *running, const void *bytes, size_t size_bytes) {
    if (SHA256_Update((SHA256_CTX *)(void *)running, bytes, size_bytes) != 1) abort();
}

struct evd_sha256 evd_sha256_so_far(const struct evd_sha256_running *running) {
    struct evd_sha256_running copy = *running;
    struct evd_sha256 digest;
    if (SHA256_Final(digest.bytes, (SHA256_CTX *)(void *)&copy) != 1) abort();
    return digest;
}

struct evd_sha256 evd_sha256_of(const void *bytes, size_t size_bytes) {
    struct evd_sha256_running running;
    evd_sha256_begin(&running);
    evd_sha256_add(&running, bytes, size_bytes);
    return evd_sha256_so_far(&running);
}

/* Short parts are gathered, because a call of OpenSSL costs more than hashing a few bytes. */
struct evd_sha256 evd_sha256_of_parts(const struct evd_text *parts, size_t count) {
    struct evd_sha256_running running;
    uint8_t gathered[GATHERED_BYTES];
    size_t size_bytes = 0;
    evd_sha256_begin(&running);
    for (size_t i = 0; i < count; i++) {
        const uint64_t length = htobe64(parts[i].size_bytes);
        if (size_bytes + sizeof length + parts[i].size_bytes > sizeof gathered) {
            evd_sha256_add(&running, gathered, size_bytes);
            evd_sha256_add(&running, &length, sizeof length);
            evd_sha256_add(&running, parts[i].bytes, parts[i].size_bytes);
            size_bytes = 0;
            continue;
        }
        memcpy(gathered + size_bytes, &length, sizeof length);
        size_bytes += sizeof length;
        if (parts[i].size_bytes > 0) memcpy(gathered + size_bytes, parts[i].bytes, parts[i].size_bytes);
        size_bytes += parts[i].size_bytes;
    }
    evd_sha256_add(&running, gathered, size_bytes);
    return evd_sha256_so_far(&running);
}

bool evd_sha256_equal(const struct evd_sha256 *a, const struct evd_sha256 *b) {
    return memcmp(a->bytes, b->bytes, sizeof a->bytes) == 0;
}

struct evd_text evd_sha256_text(struct evd_sha256 digest, struct evd_arena *arena) {
    char text[2 * EVD_SHA256_BYTES + 1];
    for (size_t i = 0; i < EVD_SHA256_BYTES; i++)
        (void)snprintf(text + 2 * i, 3, "%02x", digest.bytes[i]);
    return evd_text_copy(arena, evd_text_from(text));
}
