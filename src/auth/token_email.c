#include "evidenced/auth/token_email.h"

#include "base64url.h"
#include "strict_json.h"

struct evd_text evd_token_email(struct evd_text token, struct evd_arena *arena) {
    if (token.size_bytes == 0) return token;
    const char *first = memchr(token.bytes, '.', token.size_bytes), *last = memrchr(token.bytes, '.', token.size_bytes);
    char *decoded = evd_arena_alloc(arena, token.size_bytes);
    size_t size_bytes;
    if (first == last || !evd_base64url_decode((struct evd_text){first + 1, (size_t)(last - first - 1)},
                                               (uint8_t *)decoded, token.size_bytes, &size_bytes))
        return (struct evd_text){0};
    json_t *claims = json_loadb(decoded, size_bytes, 0, NULL);
    const json_t *verified = json_object_get(claims, "email_verified");
    struct evd_text email = evd_strict_json_text(json_object_get(claims, "email"));
    /* Some issuers send the flag as a string. */
    if (verified != NULL && !json_is_true(verified) &&
        !evd_text_equal(evd_strict_json_text(verified), EVD_TEXT("true")))
        email.size_bytes = 0;
    if (email.size_bytes > 0) memcpy(decoded, email.bytes, email.size_bytes);
    json_decref(claims);
    return (struct evd_text){decoded, email.size_bytes};
}
