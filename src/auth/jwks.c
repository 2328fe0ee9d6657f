#include "jwks.h"

#include "strict_json.h"

#include <assert.h>
#include <stdatomic.h>

enum { MOST_DEPTH = 16, MOST_VALUES = 8192, ERROR_BYTES = 256 };

struct evd_jwks {
    atomic_uint references;
    size_t count;
    struct evd_skipped_keys skipped;
    struct evd_jwk keys[EVD_JWKS_KEYS];
    size_t numbers[EVD_JWKS_KEYS]; /* while reading: each key's position in the document, from 1 */
};

static bool failed(char ret_error[ERROR_BYTES], const char *what) {
    (void)snprintf(ret_error, ERROR_BYTES, "%s", what);
    return false;
}

static void skip_unusable(struct evd_jwks *jwks, size_t number, const char *why) {
    jwks->skipped.count++;
    if (jwks->skipped.problem[0] != '\0') return;
    (void)snprintf(jwks->skipped.problem, sizeof jwks->skipped.problem, "Key %zu of the key set %s.", number, why);
}

static bool is_repeated(const struct evd_jwks *jwks, const struct evd_jwk *key) {
    const struct evd_jwk *earlier = evd_jwks_find(jwks, (struct evd_text){key->id, key->id_size_bytes}, key->algorithm);
    return earlier != NULL && earlier->algorithm == key->algorithm;
}

/* RFC 7517 §5: ignore what cannot be used. Rejecting the set would leave a running daemon with withdrawn keys. */
static bool key_add(struct evd_jwks *jwks, const json_t *member, size_t number, char ret_error[ERROR_BYTES]) {
    const char *why = NULL;
    struct evd_jwk key;
    switch (evd_jwk_init(member, &key, &why)) {
    case EVD_JWK_SKIPPED: jwks->skipped.count++; return true;
    case EVD_JWK_UNUSABLE: skip_unusable(jwks, number, why); return true;
    case EVD_JWK_PRIVATE:
        (void)snprintf(ret_error, ERROR_BYTES, "Key %zu of the key set is a private key: remove it and rotate the key.",
                       number);
        return false;
    case EVD_JWK_TAKEN: break;
    }
    if (is_repeated(jwks, &key)) {
        evd_jwk_done(&key);
        skip_unusable(jwks, number, "has the \"kid\" and algorithm of an earlier key");
        return true;
    }
    jwks->numbers[jwks->count] = number;
    jwks->keys[jwks->count++] = key;
    return true;
}

/* Among several keys, no token can select one that has no `kid`. */
static void skip_unnamed(struct evd_jwks *jwks) {
    size_t count = jwks->count;
    if (count == 1) return;
    jwks->count = 0;
    for (size_t i = 0; i < count; i++) {
        if (jwks->keys[i].id_size_bytes > 0) {
            jwks->keys[jwks->count++] = jwks->keys[i];
            continue;
        }
        evd_jwk_done(&jwks->keys[i]);
        skip_unusable(jwks, jwks->numbers[i], "has no \"kid\", and is not the only key");
    }
}

static bool keys_read(struct evd_jwks *jwks, const json_t *set, char ret_error[ERROR_BYTES]) {
    const json_t *keys = json_object_get(set, "keys");
    if (!json_is_array(keys)) return failed(ret_error, "The key set has no list \"keys\".");
    if (json_array_size(keys) > EVD_JWKS_KEYS) return failed(ret_error, "The key set has more than 64 keys.");
    for (size_t i = 0; i < json_array_size(keys); i++)
        if (!key_add(jwks, json_array_get(keys, i), i + 1, ret_error)) return false;
    skip_unnamed(jwks);
    assert(jwks->count + jwks->skipped.count == json_array_size(keys));
    if (jwks->count > 0) return true;
    (void)snprintf(ret_error, ERROR_BYTES,
                   "The key set has no key that verifies RS256, PS256, ES256 or EdDSA signatures.%s%s",
                   jwks->skipped.problem[0] == '\0' ? "" : " ", jwks->skipped.problem);
    return false;
}

struct evd_jwks *evd_jwks_new(struct evd_text json, char ret_error[ERROR_BYTES]) {
    struct evd_strict_object set = {0};
    enum evd_strict_json parsed = EVD_STRICT_JSON_MALFORMED;
    if (json.size_bytes > EVD_JWKS_BYTES) {
        (void)failed(ret_error, "The key set is larger than 256 KiB.");
        return NULL;
    }
    struct evd_jwks *jwks = calloc(1, sizeof *jwks);
    if (jwks != NULL) parsed = evd_strict_json_object(json, MOST_DEPTH, MOST_VALUES, &set);
    if (jwks == NULL || parsed != EVD_STRICT_JSON_OK) {
        bool no_memory = jwks == NULL || parsed == EVD_STRICT_JSON_NO_MEMORY;
        (void)failed(ret_error, no_memory ? "Out of memory while reading the key set."
                                          : "The key set is not a JSON object, or has a duplicate member.");
        free(jwks);
        return NULL;
    }
    atomic_init(&jwks->references, 1);
    bool read = keys_read(jwks, set.root, ret_error);
    evd_strict_object_done(&set);
    if (read) return jwks;
    evd_jwks_unref(jwks);
    return NULL;
}

struct evd_jwks *evd_jwks_ref(struct evd_jwks *jwks) {
    unsigned before = atomic_fetch_add_explicit(&jwks->references, 1, memory_order_relaxed);
    assert(before > 0);
    (void)before;
    return jwks;
}

void evd_jwks_unref(struct evd_jwks *jwks) {
    if (jwks == NULL || atomic_fetch_sub_explicit(&jwks->references, 1, memory_order_acq_rel) > 1) return;
    for (size_t i = 0; i < jwks->count; i++)
        evd_jwk_done(&jwks->keys[i]);
    free(jwks);
}

size_t evd_jwks_count(const struct evd_jwks *jwks) {
    return jwks->count;
}

struct evd_skipped_keys evd_jwks_skipped(const struct evd_jwks *jwks) {
    return jwks->skipped;
}

const struct evd_jwk *evd_jwks_find(const struct evd_jwks *jwks, struct evd_text id, enum evd_jwk_algorithm algorithm) {
    const struct evd_jwk *found = NULL;
    for (size_t i = 0; i < jwks->count; i++) {
        const struct evd_jwk *key = &jwks->keys[i];
        if (key->id_size_bytes == 0 || !evd_text_equal((struct evd_text){key->id, key->id_size_bytes}, id)) continue;
        if (key->algorithm == algorithm) return key;
        if (found == NULL || key->allows_pss) found = key;
    }
    return found;
}

const struct evd_jwk *evd_jwks_only(const struct evd_jwks *jwks) {
    return jwks->count == 1 ? &jwks->keys[0] : NULL;
}
