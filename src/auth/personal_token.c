#include "evidenced/auth/personal_token.h"

#include <assert.h>
#include <openssl/crypto.h>

#define PREFIX "evd_"

enum { PREFIX_BYTES = sizeof PREFIX - 1, SUFFIX_BYTES = 1 + EVD_MINT_MAC_TEXT_BYTES };

bool evd_token_is_personal(struct evd_text token) {
    return evd_text_starts_with(token, EVD_TEXT(PREFIX));
}

struct evd_text evd_personal_token_issue(const struct evd_mint_key *key, struct evd_text secret,
                                         struct evd_arena *arena) {
    char mac[EVD_MINT_MAC_TEXT_BYTES + 1];
    if (!evd_mint_key_mac(key, secret, mac)) return EVD_TEXT("");
    return evd_text_print(arena, PREFIX EVD_TEXT_FMT ".%s", EVD_TEXT_ARG(secret), mac);
}

enum evd_token_refusal evd_personal_token_verify(const struct evd_mint_key *key, struct evd_text token,
                                                 struct evd_text *ret_secret) {
    char suffix[SUFFIX_BYTES + 1] = ".";
    assert(evd_token_is_personal(token));
    if (token.size_bytes <= PREFIX_BYTES + SUFFIX_BYTES) return EVD_TOKEN_SIGNATURE;
    struct evd_text secret = {token.bytes + PREFIX_BYTES, token.size_bytes - PREFIX_BYTES - SUFFIX_BYTES};
    if (!evd_mint_key_mac(key, secret, suffix + 1)) return EVD_TOKEN_NO_MEMORY;
    if (CRYPTO_memcmp(suffix, secret.bytes + secret.size_bytes, SUFFIX_BYTES) != 0) return EVD_TOKEN_SIGNATURE;
    *ret_secret = secret;
    return EVD_TOKEN_NOT_REFUSED;
}
