/* The address in a token. Read on demand, so that the token cache holds none. */
#ifndef EVIDENCED_AUTH_TOKEN_EMAIL_H
#define EVIDENCED_AUTH_TOKEN_EMAIL_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

/** The `email` claim of an already verified token; empty without one, or if `email_verified` is there and not true. */
struct evd_text evd_token_email(struct evd_text token, struct evd_arena *arena);

#endif
