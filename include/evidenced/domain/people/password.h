/* Sign-in names and passwords: when two are equal, who may change one, and what a change ends. Texts are UTF-8. */
#ifndef EVIDENCED_DOMAIN_PASSWORD_H
#define EVIDENCED_DOMAIN_PASSWORD_H

#include "evidenced/domain/people/account.h"

enum { EVD_PASSWORD_MIN_CHARACTERS = 15 };

/** The password in NFKC, so that every keyboard gives the same bytes. The bytes are never NULL. */
struct evd_text evd_password_normalize(struct evd_text password, struct evd_arena *arena);

/** Equal for names that differ only in case, accents, spaces or invisible characters. Nil if nothing else is left. */
evd_uuid evd_person_name_key(struct evd_text name, struct evd_arena *arena);

/** False without a password, and in the first hour of a session from a mailed or recovery link. `session` may be NULL.
 */
bool evd_password_change_needs_current(const struct evd_account *account, const struct evd_credential *session,
                                       int64_t now_ms);

/** Ends every other session and every link, and forgets the other browsers. Pointers to credentials become invalid. */
void evd_account_keep_only_session(struct evd_account *account, evd_uuid session, struct evd_arena *arena);

/** The session that a sign-up or link with this retry digest started within the last hour, or NULL. */
struct evd_credential *evd_account_find_lost_session(const struct evd_account *account, evd_uuid retry, int64_t now_ms);

/** Remembers the digest of a browser's cookie, among the latest 20. */
void evd_account_remember_browser(struct evd_account *account, evd_uuid digest, struct evd_arena *arena);
bool evd_account_knows_browser(const struct evd_account *account, evd_uuid digest);

#endif
