/*
 * What the commands of built-in sign-in need from the daemon: its address and its signer.
 */
#ifndef EVIDENCED_EFFECTS_SIGN_IN_H
#define EVIDENCED_EFFECTS_SIGN_IN_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"

struct evd_password_hasher;

enum { EVD_SIGN_IN_TOKEN_SECONDS = 300 };

/* What a token says. */
struct evd_token_grant {
    evd_uuid investigator, session;
    bool may_create_projects;
    struct evd_text email; /* empty: none */
    int64_t now_ms;
};

struct evd_sign_in_service {
    struct evd_text origin;             /* of the console, without a trailing slash */
    struct evd_password_hasher *hasher; /* NULL: passwords are off */
    /** A token that lasts EVD_SIGN_IN_TOKEN_SECONDS, in the arena. Empty without memory. */
    struct evd_text (*mint)(void *self, const struct evd_token_grant *grant, struct evd_arena *arena);
    void *self;
};

#endif
