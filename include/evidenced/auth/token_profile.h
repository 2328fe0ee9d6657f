/* The name and address in a token. Read on demand, so that the token cache holds neither. */
#ifndef EVIDENCED_AUTH_TOKEN_PROFILE_H
#define EVIDENCED_AUTH_TOKEN_PROFILE_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

struct evd_token_profile {
    struct evd_text name;
    struct evd_text email; /* left out if `email_verified` is there and not true */
};

/** The claims of an already verified token, in the arena; empty where it has none. */
struct evd_token_profile evd_token_profile(struct evd_text token, struct evd_arena *arena);

#endif
