#include "evidenced/auth/token_profile.h"

#include "base64url.h"
#include "strict_json.h"

struct evd_token_profile evd_token_profile(struct evd_text token, struct evd_arena *arena) {
    if (token.size_bytes == 0) return (struct evd_token_profile){0};
    const char *first = memchr(token.bytes, '.', token.size_bytes), *last = memrchr(token.bytes, '.', token.size_bytes);
    char *decoded = evd_arena_alloc(arena, token.size_bytes);
    size_t size_bytes;
    if (first == last || !evd_base64url_decode((struct evd_text){first + 1, (size_t)(last - first - 1)},
                                               (uint8_t *)decoded, token.size_bytes, &size_bytes))
        return (struct evd_token_profile){0};
    json_t *claims = json_loadb(decoded, size_bytes, 0, NULL);
    const json_t *verified = json_object_get(claims, "email_verified");
    struct evd_text email = evd_strict_json_text(json_object_get(claims, "email"));
    struct evd_text name = evd_strict_json_text(json_object_get(claims, "name"));
    /* Some issuers send the flag as a string. */
    if (verified != NULL && !json_is_true(verified) &&
        !evd_text_equal(evd_strict_json_text(verified), EVD_TEXT("true")))
        email.size_bytes = 0;
    if (email.size_bytes > 0) memcpy(decoded, email.bytes, email.size_bytes);
    if (name.size_bytes > 0) memcpy(decoded + email.size_bytes, name.bytes, name.size_bytes);
    json_decref(claims);
    return (struct evd_token_profile){.email = {decoded, email.size_bytes},
                                      .name = {decoded + email.size_bytes, name.size_bytes}};
}
