/* Ways into an account besides its owner's browser: personal tokens, and links that somebody else makes. */
#ifndef EVIDENCED_DOMAIN_ACCESS_H
#define EVIDENCED_DOMAIN_ACCESS_H

#include "evidenced/base/arena.h"
#include "evidenced/records/dictionary.h"

enum { EVD_ACCOUNT_TOKENS = 20 };

/** The unexpired token with this digest, or NULL. `account` may be NULL. */
const struct evd_personal_token *evd_account_find_token(const struct evd_account *account, evd_uuid digest,
                                                        int64_t now_ms);

/** Replaces the tokens with a copy that lacks the expired ones and `revoked` (nil: none), with room for one more. */
void evd_account_prune_tokens(struct evd_account *account, evd_uuid revoked, int64_t now_ms, struct evd_arena *arena);

/** Records a link that somebody else made, for the owner to see. `by` is nil for the operator. */
void evd_account_note_recovery(struct evd_account *account, evd_uuid by, int64_t now_ms);

/** Whether it is a stored account of built-in sign-in. `account` may be NULL. */
bool evd_account_is_built_in(const struct evd_account *account);

/** `account` may be NULL. */
bool evd_account_is_disabled(const struct evd_account *account);

/** Ends its sessions, links and tokens for good. The password and the rights return when `disabled_at` is cleared. */
void evd_account_disable(struct evd_account *account, int64_t now_ms);

/** What its owner is told. */
#define EVD_ACCOUNT_DISABLED_TEXT "This account is disabled. Ask the person who runs this server."

#endif
