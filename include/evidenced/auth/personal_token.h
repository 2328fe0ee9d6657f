/*
 * The text of a personal token: "evd_SECRET.MAC".
 *
 * The MAC lets the edge reject a made-up token without reading the store, before it accepts a large body.
 */
#ifndef EVIDENCED_AUTH_PERSONAL_TOKEN_H
#define EVIDENCED_AUTH_PERSONAL_TOKEN_H

#include "evidenced/auth/token.h"
#include "evidenced/auth/token_mint.h"
#include "evidenced/base/arena.h"

/** Does it have the prefix? Verifies nothing. */
bool evd_token_is_personal(struct evd_text token);

/** The token for `secret`, in the arena. Empty without memory. */
struct evd_text evd_personal_token_issue(const struct evd_mint_key *key, struct evd_text secret,
                                         struct evd_arena *arena);

/** Checks the MAC of a token that has the prefix. *ret_secret borrows from `token`. */
enum evd_token_refusal evd_personal_token_verify(const struct evd_mint_key *key, struct evd_text token,
                                                 struct evd_text *ret_secret);

#endif
