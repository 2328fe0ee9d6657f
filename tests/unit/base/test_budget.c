/* Who gets memory from the budget, and how arenas are charged to it. */
#include "../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/budget.h"
#include "evidenced/base/limits.h"

START_TEST(each_kind_of_work_has_its_ceiling) {
    static const struct {
        size_t other_mib, wanted_mib;
        bool is_urgent, is_admitted;
        enum evd_budget_refusal refusal;
    } rows[] = {
        {.other_mib = 511, .wanted_mib = 9},
        {.other_mib = 512, .wanted_mib = 9, .refusal = EVD_BUDGET_BUSY},
        {.other_mib = 759, .wanted_mib = 9, .is_admitted = true},
        {.other_mib = 760, .wanted_mib = 9, .is_admitted = true, .refusal = EVD_BUDGET_BUSY},
        {.other_mib = 0, .wanted_mib = 768},
        {.other_mib = 1, .wanted_mib = 769, .refusal = EVD_BUDGET_TOO_SMALL},
        {.other_mib = 888, .wanted_mib = 8},
        {.other_mib = 889, .wanted_mib = 8, .refusal = EVD_BUDGET_BUSY},
        {.other_mib = 928, .wanted_mib = 96, .is_urgent = true},
        {.other_mib = 929, .wanted_mib = 96, .is_urgent = true, .refusal = EVD_BUDGET_BUSY},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        struct evd_budget budget = {.limit_bytes = 1024 * EVD_MIB, .held_bytes = rows[i].other_mib * EVD_MIB};
        struct evd_budget_account account = {
            .budget = &budget, .is_urgent = rows[i].is_urgent, .is_admitted = rows[i].is_admitted};
        const bool fits = rows[i].refusal == EVD_BUDGET_NOT_REFUSED;
        ck_assert_msg(evd_budget_take(&account, rows[i].wanted_mib * EVD_MIB) == fits, "row %zu", i);
        ck_assert_int_eq(account.refusal, rows[i].refusal);
        ck_assert_uint_eq(budget.held_bytes, (rows[i].other_mib + (fits ? rows[i].wanted_mib : 0)) * EVD_MIB);
        ck_assert_uint_eq(budget.refusals, !fits);
    }
}
END_TEST

START_TEST(large_work_stays_admitted_until_it_holds_nothing) {
    struct evd_budget budget = {.limit_bytes = 1024 * EVD_MIB};
    struct evd_budget_account first = {.budget = &budget}, second = {.budget = &budget};
    ck_assert(evd_budget_take(&first, 10 * EVD_MIB));
    ck_assert(evd_budget_take(&second, 600 * EVD_MIB));
    evd_budget_release(&first, 9 * EVD_MIB);
    ck_assert(evd_budget_take(&first, 9 * EVD_MIB));
    evd_budget_release(&first, 10 * EVD_MIB);
    ck_assert(!evd_budget_take(&first, 10 * EVD_MIB));
}
END_TEST

START_TEST(a_person_who_holds_a_quarter_leaves_large_work_to_others) {
    struct evd_budget budget = {.limit_bytes = 1024 * EVD_MIB};
    struct evd_budget_account download = {.budget = &budget}, next = download, colleague = download;
    ck_assert(evd_budget_take(&download, 256 * EVD_MIB));
    evd_budget_assign(&download, 1);
    evd_budget_assign(&next, 1);
    evd_budget_assign(&colleague, 2);
    ck_assert(evd_budget_take(&next, 8 * EVD_MIB));
    ck_assert(!evd_budget_take(&next, EVD_MIB));
    ck_assert_int_eq(next.refusal, EVD_BUDGET_BUSY);
    ck_assert(evd_budget_take(&colleague, 100 * EVD_MIB));
    evd_budget_release(&download, 1);
    ck_assert(evd_budget_take(&next, EVD_MIB));
}
END_TEST

START_TEST(a_person_who_holds_an_eighth_in_small_amounts_gets_only_urgent_work) {
    struct evd_budget budget = {.limit_bytes = 1024 * EVD_MIB};
    struct evd_budget_account unread[128], next = {.budget = &budget}, colleague = next;
    for (size_t i = 0; i < 128; i++) {
        unread[i] = next;
        evd_budget_assign(&unread[i], 1);
        ck_assert(evd_budget_take(&unread[i], EVD_MIB));
    }
    evd_budget_assign(&next, 1);
    evd_budget_assign(&colleague, 2);
    ck_assert(!evd_budget_take(&next, EVD_MIB));
    ck_assert_int_eq(next.refusal, EVD_BUDGET_BUSY);
    ck_assert(evd_budget_take(&colleague, 100 * EVD_MIB));
    next.is_urgent = true;
    ck_assert(evd_budget_take(&next, EVD_MIB));
    next.is_urgent = false;
    evd_budget_release(&unread[0], EVD_MIB);
    ck_assert(evd_budget_take(&next, EVD_MIB));
}
END_TEST

START_TEST(a_full_budget_leaves_enough_to_refuse_a_request) {
    struct evd_budget budget = {.limit_bytes = EVD_MIB, .held_bytes = EVD_MIB};
    struct evd_budget_account account = {.budget = &budget};
    ck_assert(evd_budget_take(&account, EVD_BUDGET_GRANTED_BYTES));
    ck_assert(!evd_budget_take(&account, 1));
}
END_TEST

START_TEST(a_child_arena_uses_the_account_and_the_escape_of_its_owner) {
    static struct evd_budget budget = {.limit_bytes = 4 * EVD_MIB};
    static struct evd_budget_account account = {.budget = &budget};
    static struct evd_arena owner, child;
    static jmp_buf escape;
    evd_arena_init(&owner, SIZE_MAX);
    owner.account = &account;
    evd_arena_init_child(&child, &owner, SIZE_MAX);
    const void *overdrawn = evd_arena_alloc(&child, 5 * EVD_MIB);
    ck_assert(evd_arena_contains(&child, overdrawn));
    ck_assert(!evd_arena_contains(&owner, overdrawn));
    owner.escape = &escape;
    if (setjmp(escape) == 0) {
        (void)evd_arena_alloc(&child, EVD_MIB);
        ck_abort_msg("the budget gave more than it has");
    }
    ck_assert_uint_eq(budget.held_bytes, owner.held_bytes + child.held_bytes);
    evd_arena_done(&owner);
    ck_assert_uint_eq(budget.held_bytes, 0);
}
END_TEST

START_TEST(only_urgent_work_reaches_the_spare_memory) {
    struct evd_budget budget = {
        .limit_bytes = 1000 * EVD_MIB, .held_bytes = 750 * EVD_MIB, .cache.held_bytes = 500 * EVD_MIB};
    struct evd_budget_account small = {.budget = &budget, .is_never_large = true};
    const size_t spare_bytes = evd_budget_spare_bytes(&budget, EVD_MIB);
    ck_assert_uint_eq(spare_bytes, 125 * EVD_MIB);
    while (evd_budget_take(&small, EVD_MIB))
        ck_assert_uint_eq(evd_budget_spare_bytes(&budget, spare_bytes), 0);
    ck_assert_uint_le(budget.held_bytes + spare_bytes, budget.limit_bytes);
    evd_budget_release(&small, small.held_bytes);
    ck_assert_uint_eq(evd_budget_spare_bytes(&budget, 0), 0);
    budget.held_bytes = 625 * EVD_MIB;
    ck_assert_uint_eq(evd_budget_spare_bytes(&budget, 0), spare_bytes);
}
END_TEST

START_TEST(the_spare_memory_follows_the_cache_without_flapping) {
    static const struct {
        size_t cached_mib, spare_mib;
    } steps[] = {{0, 50}, {62, 50}, {63, 125}, {62, 125}, {32, 125}, {31, 50}, {62, 50}};
    struct evd_budget budget = {.limit_bytes = 1000 * EVD_MIB};
    size_t lent_bytes = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(steps); i++) {
        budget.held_bytes = budget.cache.held_bytes = steps[i].cached_mib * EVD_MIB;
        lent_bytes = evd_budget_spare_bytes(&budget, lent_bytes);
        ck_assert_msg(lent_bytes == steps[i].spare_mib * EVD_MIB, "step %zu", i);
    }
}
END_TEST

EVD_TEST_MAIN("base: budget", only_urgent_work_reaches_the_spare_memory,
              the_spare_memory_follows_the_cache_without_flapping,
              a_person_who_holds_a_quarter_leaves_large_work_to_others,
              a_person_who_holds_an_eighth_in_small_amounts_gets_only_urgent_work, each_kind_of_work_has_its_ceiling,
              large_work_stays_admitted_until_it_holds_nothing, a_full_budget_leaves_enough_to_refuse_a_request,
              a_child_arena_uses_the_account_and_the_escape_of_its_owner)
