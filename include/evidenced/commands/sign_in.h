/* The daemon's internal commands for built-in sign-in. Each takes the named struct as its `request`. */
#ifndef EVIDENCED_COMMANDS_SIGN_IN_H
#define EVIDENCED_COMMANDS_SIGN_IN_H

#include "evidenced/runtime/command.h"

enum { EVD_SIGN_IN_SEED_BYTES = 32 };

struct evd_sign_in_seed {
    char bytes[EVD_SIGN_IN_SEED_BYTES];
};

/** Fills an evd_sign_in_seed from the store. The first daemon to ask generates the key. */
extern const struct evd_command evd_open_sign_in_key;

/** Replaces the key, if there is one, which ends all sessions, links and tokens. Once for each evd_restore. */
extern const struct evd_command evd_replace_sign_in_key;

/**
 * Creates a sign-in link for the owner of an evd_link_mail's address, and sets `url`. Needs call->sign_in.service.
 * NotFound: nobody has confirmed the address. Refused: too many links were mailed to it lately.
 */
extern const struct evd_command evd_create_mail_link;

#endif
