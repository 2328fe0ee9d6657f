#include "../../../support/test.h"

#include "evidenced/domain/reconciliation/gold_versions.h"

static const evd_uuid ada = {{1}}, ben = {{2}}, saved = {{3}};

START_TEST(only_a_reconciler_takes_gold_beyond_its_inputs) {
    const struct evd_form_session_version first = {.form_version_seq = 1}, second = {.form_version_seq = 2};
    const struct evd_form_session_version *versions[] = {&first, &second};
    const struct evd_gold_snapshot approved = {.form_version = 2}, reconciled = {.form_version = 2, .saved = saved};
    ck_assert_int_eq(evd_gold_reconciled_seq(&reconciled, (struct evd_gold_inputs){versions, 1}), 2);
    ck_assert_int_eq(evd_gold_reconciled_seq(&reconciled, (struct evd_gold_inputs){versions, 2}), 0);
    ck_assert_int_eq(evd_gold_reconciled_seq(&approved, (struct evd_gold_inputs){versions, 1}), 0);
}
END_TEST

START_TEST(the_oldest_partial_load_decides_what_is_left_open) {
    const struct evd_form_session_version whole = {0}, later = {.sought_seq = 3}, earlier = {.sought_seq = 2};
    const struct evd_form_session_version *versions[] = {&whole, &later, &earlier};
    ck_assert_int_eq(evd_gold_left_open_seq((struct evd_gold_inputs){versions, 1}), 0);
    ck_assert_int_eq(evd_gold_left_open_seq((struct evd_gold_inputs){versions, 3}), 2);
}
END_TEST

START_TEST(gold_takes_over_the_additions_only_if_all_were_excused_when_it_was_made) {
    evd_uuid excused = ada;
    struct evd_version_policy policy = {.seq = 2, .asks_additions = true, .excused = {&excused, 1}};
    const struct evd_definition_event event = {.seq = 2, .policy = &policy, .order = 10}, *events[] = {&event};
    const struct evd_form_history history = {events, 1};
    const struct evd_form_session_version left = {.author = ada, .form_version_seq = 1},
                                          stayed = {.author = ben, .form_version_seq = 1};
    const struct evd_form_session_version *versions[] = {&left, &stayed};
    const struct evd_gold_snapshot before = {.base.stamp = 9}, after = {.base.stamp = 11};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    ck_assert(evd_gold_took_over_additions(&after, (struct evd_gold_inputs){versions, 1}, history, &arena));
    ck_assert(!evd_gold_took_over_additions(&before, (struct evd_gold_inputs){versions, 1}, history, &arena));
    ck_assert(!evd_gold_took_over_additions(&after, (struct evd_gold_inputs){versions, 2}, history, &arena));
    ck_assert(!evd_gold_took_over_additions(&after, (struct evd_gold_inputs){0}, history, &arena));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: gold's versions", only_a_reconciler_takes_gold_beyond_its_inputs,
              the_oldest_partial_load_decides_what_is_left_open,
              gold_takes_over_the_additions_only_if_all_were_excused_when_it_was_made)
