#include "evidenced/domain/people/password.h"

#include "evidenced/domain/fold.h"

#include <assert.h>

enum { HOUR_MS = 3600000, KNOWN_BROWSERS = 20 };

struct evd_text evd_password_normalize(struct evd_text password, struct evd_arena *arena) {
    return evd_fold(password, EVD_FOLD_PASSWORD, arena);
}

evd_uuid evd_person_name_key(struct evd_text name, struct evd_arena *arena) {
    struct evd_text folded = evd_fold(name, EVD_FOLD_PERSON, arena);
    return folded.size_bytes == 0 ? evd_uuid_nil() : evd_uuid_derive("personName", &folded, 1);
}

bool evd_password_change_needs_current(const struct evd_account *account, const struct evd_credential *session,
                                       int64_t now_ms) {
    bool may_reset = session != NULL && session->may_reset_password && now_ms - session->created_at < HOUR_MS;
    return account->password_hash.size_bytes > 0 && !may_reset;
}

void evd_account_keep_only_session(struct evd_account *account, evd_uuid session, struct evd_arena *arena) {
    assert(evd_account_find(account, EVD_CREDENTIAL_SESSION, session) != NULL);
    for (size_t i = account->credentials.count; i-- > 0;) {
        struct evd_credential *other = &account->credentials.items[i];
        if (other->kind.value == EVD_CREDENTIAL_SESSION && !evd_uuid_equal(other->digest, session))
            evd_account_end_session(account, other);
    }
    evd_account_revoke_links(account);
    account->known_browsers.count = 0;
    evd_account_remember_browser(account, session, arena);
}

struct evd_credential *evd_account_find_lost_session(const struct evd_account *account, evd_uuid retry,
                                                     int64_t now_ms) {
    for (size_t i = 0; i < account->credentials.count && !evd_uuid_is_nil(retry); i++) {
        struct evd_credential *session = &account->credentials.items[i];
        if (evd_uuid_equal(session->retry, retry) && now_ms - session->created_at < HOUR_MS) return session;
    }
    return NULL;
}

void evd_account_remember_browser(struct evd_account *account, evd_uuid digest, struct evd_arena *arena) {
    size_t count = account->known_browsers.count < KNOWN_BROWSERS ? account->known_browsers.count + 1 : KNOWN_BROWSERS;
    struct evd_known_browser *browsers = EVD_NEW_ARRAY(arena, struct evd_known_browser, count);
    browsers[0].digest = digest;
    for (size_t i = 1; i < count; i++)
        browsers[i] = account->known_browsers.items[i - 1];
    account->known_browsers.items = browsers;
    account->known_browsers.count = count;
}

bool evd_account_knows_browser(const struct evd_account *account, evd_uuid digest) {
    for (size_t i = 0; i < account->known_browsers.count; i++)
        if (evd_uuid_equal(account->known_browsers.items[i].digest, digest)) return true;
    return false;
}
