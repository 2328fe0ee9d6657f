/*
 * A set of public keys, seen from the verifier.
 */
#ifndef EVIDENCED_HTTP_JWKS_H
#define EVIDENCED_HTTP_JWKS_H

#include "evidenced/auth/token.h"
#include "jwk.h"

/** The key called `id`, or NULL. Of several, the one that verifies `algorithm`, if any does. Borrowed from the set. */
const struct evd_jwk *evd_jwks_find(const struct evd_jwks *jwks, struct evd_text id, enum evd_jwk_algorithm algorithm);

/** The set's only key, or NULL when it has several. Borrowed from the set. */
const struct evd_jwk *evd_jwks_only(const struct evd_jwks *jwks);

#endif
