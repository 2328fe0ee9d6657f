/*
 * The sessions and links of built-in sign-in: how long they last, and how many an account may have.
 *
 * A secret is "INVESTIGATOR.RANDOM", so it names its account. Only its digest is stored.
 */
#ifndef EVIDENCED_DOMAIN_ACCOUNT_H
#define EVIDENCED_DOMAIN_ACCOUNT_H

#include "evidenced/base/arena.h"
#include "evidenced/records/dictionary.h"

/** The account that a secret names; nil if it names none. */
evd_uuid evd_secret_investigator(struct evd_text secret);

/** `address` is empty, except for a link that confirms one: that link is valid for no other address. */
evd_uuid evd_secret_digest(struct evd_text secret, struct evd_text address);

/** The key of an address's evd_address_owner, whatever its case; nil for an empty one. At most 254 bytes. */
evd_uuid evd_address_owner_id(struct evd_text address);

/** How long a credential of this kind lasts. For a session, that counts from its last use. */
int64_t evd_credential_lifetime_ms(enum evd_credential_kind kind);

/**
 * A copy of `stored` (NULL: a new account) without the credentials that have expired or are of another generation. It
 * has room for two evd_account_add. The functions below take such a copy.
 */
struct evd_account evd_account_current(const struct evd_account *stored, evd_uuid investigator, evd_uuid generation,
                                       int64_t now_ms, struct evd_arena *arena);

/** The credential of this kind and digest, or NULL. */
struct evd_credential *evd_account_find(const struct evd_account *account, enum evd_credential_kind kind,
                                        evd_uuid digest);

/** Is this session live? Takes the stored account, or NULL. */
bool evd_account_has_session(const struct evd_account *stored, evd_uuid session, int64_t now_ms);

/** The link with this digest that signs a browser in, or NULL. */
struct evd_credential *evd_account_find_sign_in_link(const struct evd_account *account, evd_uuid digest);

/** Has it as many of this kind as it may? Used and revoked links count until they expire, which limits mail. */
bool evd_account_is_full(const struct evd_account *account, enum evd_credential_kind kind);

/** Adds a credential and returns it. In a full account it replaces the least recently used one of its kind. */
struct evd_credential *evd_account_add(struct evd_account *account, enum evd_credential_kind kind, evd_uuid digest,
                                       int64_t now_ms);

/** Revokes every link. */
void evd_account_revoke_links(struct evd_account *account);

/** Ends one of the account's sessions, and revokes every link, since that session may have made them. */
void evd_account_end_session(struct evd_account *account, struct evd_credential *session);

/** Extends a session, at most once a day and to at most a year after its creation. True if it changed. */
bool evd_credential_renew(struct evd_credential *session, int64_t now_ms);

#endif
