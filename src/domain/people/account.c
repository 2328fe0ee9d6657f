#include "evidenced/domain/people/account.h"

#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/domain/people/notice.h"

#include <assert.h>

#define MINUTE_MS INT64_C(60000)
#define DAY_MS    (1440 * MINUTE_MS)

static const struct {
    size_t most;
    int64_t lifetime_ms;
} kinds[] = {
    [EVD_CREDENTIAL_SESSION] = {.most = 20, .lifetime_ms = 90 * DAY_MS},
    [EVD_CREDENTIAL_OPERATOR_LINK] = {.most = 1, .lifetime_ms = 60 * MINUTE_MS},
    [EVD_CREDENTIAL_DEVICE_LINK] = {.most = 1, .lifetime_ms = 15 * MINUTE_MS},
    [EVD_CREDENTIAL_MAIL_LINK] = {.most = 3, .lifetime_ms = 30 * MINUTE_MS},
    [EVD_CREDENTIAL_ADDRESS_LINK] = {.most = 3, .lifetime_ms = 30 * MINUTE_MS},
};
enum { MOST_ADDED = 2 }; /* by one command: a sign-up adds a session and a link */
static const int64_t session_limit_ms = 365 * DAY_MS;

evd_uuid evd_secret_investigator(struct evd_text secret) {
    evd_uuid investigator;
    bool is_named = secret.size_bytes > EVD_UUID_TEXT_BYTES &&
                    evd_uuid_parse((struct evd_text){secret.bytes, EVD_UUID_TEXT_BYTES}, &investigator);
    return is_named ? investigator : evd_uuid_nil();
}

evd_uuid evd_secret_digest(struct evd_text secret, struct evd_text address) {
    const struct evd_text parts[] = {secret, address};
    return evd_uuid_derive("credential", parts, address.size_bytes == 0 ? 1 : 2);
}

evd_uuid evd_address_owner_id(struct evd_text address) {
    char lower[EVD_MAIL_ADDRESS_BYTES];
    assert(address.size_bytes <= sizeof lower);
    if (address.size_bytes == 0) return evd_uuid_nil();
    for (size_t i = 0; i < address.size_bytes; i++)
        lower[i] = evd_ascii_lower(address.bytes[i]);
    return evd_uuid_derive("addressOwner", &(struct evd_text){lower, address.size_bytes}, 1);
}

int64_t evd_credential_lifetime_ms(enum evd_credential_kind kind) {
    assert(kind > 0 && kind < EVD_COUNT_OF(kinds));
    return kinds[kind].lifetime_ms;
}

struct evd_account evd_account_current(const struct evd_account *stored, evd_uuid investigator, evd_uuid generation,
                                       int64_t now_ms, struct evd_arena *arena) {
    struct evd_account account =
        stored != NULL ? *stored : (struct evd_account){.base.id = investigator, .created_at = now_ms};
    const struct evd_credential *before = account.credentials.items;
    size_t count = evd_uuid_equal(account.generation, generation) ? account.credentials.count : 0;
    if (!evd_uuid_equal(account.generation, generation)) account.tokens.count = 0;
    account.generation = generation;
    account.credentials.items = EVD_NEW_ARRAY(arena, struct evd_credential, count + MOST_ADDED);
    account.credentials.count = 0;
    for (size_t i = 0; i < count; i++)
        if (now_ms < before[i].expires_at) account.credentials.items[account.credentials.count++] = before[i];
    return account;
}

static bool is_of(const struct evd_credential *credential, enum evd_credential_kind kind) {
    return credential->kind.value == (int)kind;
}

struct evd_credential *evd_account_find(const struct evd_account *account, enum evd_credential_kind kind,
                                        evd_uuid digest) {
    for (size_t i = 0; i < account->credentials.count && !evd_uuid_is_nil(digest); i++) {
        struct evd_credential *credential = &account->credentials.items[i];
        if (is_of(credential, kind) && evd_uuid_equal(credential->digest, digest)) return credential;
    }
    return NULL;
}

bool evd_account_has_session(const struct evd_account *stored, evd_uuid session, int64_t now_ms) {
    const struct evd_credential *found =
        stored == NULL ? NULL : evd_account_find(stored, EVD_CREDENTIAL_SESSION, session);
    return found != NULL && now_ms < found->expires_at;
}

struct evd_credential *evd_account_find_sign_in_link(const struct evd_account *account, evd_uuid digest) {
    struct evd_credential *link = evd_account_find(account, EVD_CREDENTIAL_OPERATOR_LINK, digest);
    if (link == NULL) link = evd_account_find(account, EVD_CREDENTIAL_DEVICE_LINK, digest);
    return link != NULL ? link : evd_account_find(account, EVD_CREDENTIAL_MAIL_LINK, digest);
}

bool evd_account_is_full(const struct evd_account *account, enum evd_credential_kind kind) {
    size_t count = 0;
    for (size_t i = 0; i < account->credentials.count; i++)
        count += is_of(&account->credentials.items[i], kind);
    return count >= kinds[kind].most;
}

static struct evd_credential *least_recently_used(const struct evd_account *account, enum evd_credential_kind kind) {
    struct evd_credential *oldest = NULL;
    for (size_t i = 0; i < account->credentials.count; i++) {
        struct evd_credential *credential = &account->credentials.items[i];
        if (is_of(credential, kind) && (oldest == NULL || credential->used_at < oldest->used_at)) oldest = credential;
    }
    assert(oldest != NULL);
    return oldest;
}

struct evd_credential *evd_account_add(struct evd_account *account, enum evd_credential_kind kind, evd_uuid digest,
                                       int64_t now_ms) {
    struct evd_credential *added = evd_account_is_full(account, kind)
                                       ? least_recently_used(account, kind)
                                       : &account->credentials.items[account->credentials.count++];
    *added = (struct evd_credential){.digest = digest,
                                     .kind = evd_name_of(kind),
                                     .created_at = now_ms,
                                     .used_at = now_ms,
                                     .expires_at = now_ms + evd_credential_lifetime_ms(kind)};
    return added;
}

void evd_account_revoke_links(struct evd_account *account) {
    for (size_t i = 0; i < account->credentials.count; i++)
        if (!is_of(&account->credentials.items[i], EVD_CREDENTIAL_SESSION))
            account->credentials.items[i].digest = evd_uuid_nil();
}

void evd_account_end_session(struct evd_account *account, struct evd_credential *session) {
    assert(is_of(session, EVD_CREDENTIAL_SESSION));
    size_t later = (size_t)(account->credentials.items + --account->credentials.count - session);
    memmove(session, session + 1, later * sizeof *session);
    evd_account_revoke_links(account);
}

bool evd_credential_renew(struct evd_credential *session, int64_t now_ms) {
    assert(is_of(session, EVD_CREDENTIAL_SESSION));
    if (now_ms - session->used_at < DAY_MS) return false;
    int64_t idle_at = now_ms + evd_credential_lifetime_ms(EVD_CREDENTIAL_SESSION);
    int64_t limit_at = session->created_at + session_limit_ms;
    session->used_at = now_ms;
    session->expires_at = idle_at < limit_at ? idle_at : limit_at;
    return true;
}
