/*
 * What the commands of built-in sign-in need from the daemon: its address, its signer and its mail queue.
 *
 * A link is stored only as a hash, so its mail cannot wait in the store like a notice. It is queued in memory.
 */
#ifndef EVIDENCED_EFFECTS_SIGN_IN_H
#define EVIDENCED_EFFECTS_SIGN_IN_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"

struct evd_password_hasher;

enum { EVD_SIGN_IN_TOKEN_SECONDS = 300, EVD_LINK_ADDRESS_BYTES = 254, EVD_LINK_URL_BYTES = 500 };

/* What a token says. */
struct evd_token_grant {
    evd_uuid investigator, session;
    bool may_create_projects;
    struct evd_text email; /* empty: none */
    int64_t now_ms;
};

struct evd_link_mail {
    char address[EVD_LINK_ADDRESS_BYTES + 1];
    char url[EVD_LINK_URL_BYTES + 1]; /* a link that confirms the address; empty: a sign-in link is requested */
    bool is_former_address;           /* no link: tells the address that it was replaced or removed */
};

struct evd_sign_in_service {
    struct evd_text origin;             /* of the console, without a trailing slash */
    struct evd_password_hasher *hasher; /* NULL: passwords are off */
    /** A token that lasts EVD_SIGN_IN_TOKEN_SECONDS, in the arena. Empty without memory. */
    struct evd_text (*mint)(void *self, const struct evd_token_grant *grant, struct evd_arena *arena);
    /** Copies the mail into the queue, or drops it when that is full. */
    void (*send)(void *self, const struct evd_link_mail *mail);
    void *self;
};

#endif
