#include "evidenced/domain/people/access.h"

static bool is_live(const struct evd_personal_token *token, int64_t now_ms) {
    return now_ms < token->expires_at;
}

const struct evd_personal_token *evd_account_find_token(const struct evd_account *account, evd_uuid digest,
                                                        int64_t now_ms) {
    for (size_t i = 0; account != NULL && i < account->tokens.count; i++) {
        const struct evd_personal_token *token = &account->tokens.items[i];
        if (is_live(token, now_ms) && evd_uuid_equal(token->digest, digest)) return token;
    }
    return NULL;
}

void evd_account_prune_tokens(struct evd_account *account, evd_uuid revoked, int64_t now_ms, struct evd_arena *arena) {
    struct evd_personal_token *kept = EVD_NEW_ARRAY(arena, struct evd_personal_token, account->tokens.count + 1);
    size_t count = 0;
    for (size_t i = 0; i < account->tokens.count; i++) {
        const struct evd_personal_token *token = &account->tokens.items[i];
        if (is_live(token, now_ms) && !evd_uuid_equal(token->digest, revoked)) kept[count++] = *token;
    }
    account->tokens.items = kept;
    account->tokens.count = count;
}

void evd_account_note_recovery(struct evd_account *account, evd_uuid by, int64_t now_ms) {
    account->recovery_link_at = now_ms;
    account->recovery_link_by = by;
}

bool evd_account_is_built_in(const struct evd_account *account) {
    return account != NULL && account->base.version > 0 && !account->is_provider_only;
}

bool evd_account_is_disabled(const struct evd_account *account) {
    return account != NULL && account->disabled_at != 0;
}

void evd_account_disable(struct evd_account *account, int64_t now_ms) {
    account->is_provider_only = !evd_account_is_built_in(account);
    account->credentials.count = account->tokens.count = 0;
    if (account->disabled_at == 0) account->disabled_at = now_ms;
}
