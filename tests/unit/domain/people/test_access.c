#include "../../../support/test.h"

#include "evidenced/domain/people/access.h"
#include "evidenced/domain/people/account.h"

static struct evd_personal_token tokens[] = {
    {.digest = {{1}}, .expires_at = 100}, {.digest = {{2}}, .expires_at = 200}, {.digest = {{3}}, .expires_at = 200}};
static const struct evd_account stored = {.generation = {{7}}, .tokens = {tokens, 3}};

START_TEST(a_token_is_found_until_it_expires) {
    ck_assert_ptr_eq(evd_account_find_token(&stored, tokens[0].digest, 99), &tokens[0]);
    ck_assert_ptr_null(evd_account_find_token(&stored, tokens[0].digest, 100));
    ck_assert_ptr_null(evd_account_find_token(NULL, tokens[0].digest, 0));
}
END_TEST

START_TEST(expired_revoked_and_restored_tokens_are_dropped) {
    struct evd_arena arena;
    struct evd_account account = stored;
    evd_arena_init(&arena, 1 << 20);
    evd_account_prune_tokens(&account, tokens[1].digest, 100, &arena);
    ck_assert_uint_eq(account.tokens.count, 1);
    ck_assert_ptr_nonnull(evd_account_find_token(&account, tokens[2].digest, 100));
    ck_assert_uint_eq(evd_account_current(&stored, stored.base.id, evd_uuid_nil(), 0, &arena).tokens.count, 0);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: personal tokens", a_token_is_found_until_it_expires,
              expired_revoked_and_restored_tokens_are_dropped)
