/* The limit of the result cache, its share of the budget, and how long its parts live. */
#include "../../support/test.h"

#include "evidenced/base/budget.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/keys.h"
#include "runtime/private.h"

#define BUDGET_BYTES (32 * EVD_MIB)
#define LIMIT_BYTES  (EVD_LIMIT_RESULT_CACHE_BYTES + BUDGET_BYTES / 2)
#define PART_BYTES   (7 * EVD_MIB)

enum { FITTING_PARTS = 6 };

static const struct evd_command view = {.commit = EVD_COMMIT_READ};
static struct evd_budget budget;
static struct evd_budget_account account;
static struct evd_runtime runtime;
static struct evd_call call;
static struct evd_arena holder;

static void begin(void) {
    budget = (struct evd_budget){.limit_bytes = BUDGET_BYTES};
    account = (struct evd_budget_account){.budget = &budget};
    runtime.options.clock = evd_clock_system();
    runtime.results = evd_result_cache_new(&budget);
    call = (struct evd_call){.runtime = &runtime, .command = &view};
    evd_arena_init(&holder, EVD_MIB);
    holder.account = &account;
}

static void end(void) {
    evd_arena_done(&holder);
    evd_result_cache_free(runtime.results);
    ck_assert_uint_eq(budget.held_bytes, 0);
}

static evd_uuid id_of(uint64_t number) {
    return evd_made_id("part", evd_uuid_nil(), evd_uuid_nil(), number);
}

static const char *share(uint64_t number, char content) {
    struct evd_cached_part *part = evd_cached_part_new(&call, &holder);
    char *value = evd_arena_alloc(evd_cached_part_arena(part), PART_BYTES);
    *value = content;
    evd_cached_part_share(&call, id_of(number), part, value);
    return value;
}

static const char *borrow(uint64_t number) {
    return evd_cached_part_borrow(&call, id_of(number), &holder);
}

static void fill(void) {
    for (uint64_t number = 0; number < FITTING_PARTS; number++)
        (void)share(number, 'a');
}

static size_t size_bytes(void) {
    return evd_result_cache_metrics(&runtime).size_bytes;
}

START_TEST(the_least_recently_used_part_makes_room) {
    begin();
    fill();
    evd_arena_done(&holder);
    for (uint64_t number = 0; number < FITTING_PARTS; number++) {
        if (number != 1) ck_assert_ptr_nonnull(borrow(number));
        evd_arena_done(&holder);
    }
    (void)share(FITTING_PARTS, 'a');
    ck_assert_ptr_null(borrow(1));
    ck_assert_ptr_nonnull(borrow(0));
    ck_assert_ptr_nonnull(borrow(FITTING_PARTS));
    ck_assert_uint_le(size_bytes(), LIMIT_BYTES);
    end();
}
END_TEST

START_TEST(a_part_without_room_stays_with_its_request) {
    begin();
    fill();
    ck_assert_int_eq(*share(FITTING_PARTS, 'b'), 'b');
    ck_assert_uint_ge(account.held_bytes, PART_BYTES);
    ck_assert_ptr_null(borrow(FITTING_PARTS));
    ck_assert_ptr_nonnull(borrow(0));
    end();
}
END_TEST

START_TEST(a_replaced_part_lasts_and_counts_until_its_holder_ends) {
    begin();
    const char *earlier = share(0, 'a');
    (void)share(0, 'b');
    ck_assert_int_eq(*earlier, 'a');
    ck_assert_int_eq(*borrow(0), 'b');
    ck_assert_uint_gt(size_bytes(), 2 * PART_BYTES);
    evd_arena_done(&holder);
    ck_assert_uint_lt(size_bytes(), 2 * PART_BYTES);
    end();
}
END_TEST

START_TEST(the_budget_pays_for_what_is_not_set_aside) {
    begin();
    fill();
    evd_arena_done(&holder);
    ck_assert_uint_eq(account.held_bytes, 0);
    ck_assert_uint_eq(budget.held_bytes, size_bytes() - EVD_LIMIT_RESULT_CACHE_BYTES);
    ck_assert(evd_budget_is_ample(&account));
    end();
}
END_TEST

START_TEST(work_evicts_only_what_it_needs_and_is_not_refused) {
    const size_t work_bytes = BUDGET_BYTES / 8 * 5;
    begin();
    fill();
    evd_arena_done(&holder);
    ck_assert(!evd_budget_take(&account, BUDGET_BYTES)); /* no eviction could help */
    ck_assert_uint_gt(size_bytes(), FITTING_PARTS * PART_BYTES);
    ck_assert(evd_budget_take(&account, work_bytes));
    ck_assert_uint_eq(size_bytes() / PART_BYTES, FITTING_PARTS - 1);
    evd_budget_release(&account, work_bytes);
    end();
}
END_TEST

START_TEST(work_evicts_nothing_if_the_parts_in_use_leave_too_little) {
    struct evd_budget_account other = {.budget = &budget};
    begin();
    fill();
    evd_arena_done(&holder);
    for (uint64_t number = 1; number < FITTING_PARTS; number++)
        ck_assert_ptr_nonnull(borrow(number));
    ck_assert(!evd_budget_take(&other, BUDGET_BYTES / 4 * 3));
    ck_assert_int_eq(other.refusal, EVD_BUDGET_BUSY);
    ck_assert_ptr_nonnull(borrow(0));
    end();
}
END_TEST

START_TEST(a_small_part_holds_little_more_than_its_content) {
    enum { ARRAY_BYTES = 24 * EVD_KIB, TEXTS = 256, TEXT_BYTES = 16 };
    begin();
    struct evd_arena *arena = evd_cached_part_arena(evd_cached_part_new(&call, &holder));
    ck_assert_ptr_nonnull(evd_arena_alloc(arena, ARRAY_BYTES));
    for (size_t i = 0; i < TEXTS; i++)
        ck_assert_ptr_nonnull(evd_arena_alloc(arena, TEXT_BYTES));
    ck_assert_uint_lt(arena->held_bytes, (ARRAY_BYTES + TEXTS * TEXT_BYTES) * 5 / 4);
    end();
}
END_TEST

START_TEST(a_part_that_was_used_lately_is_freed_when_it_expires) {
    struct evd_test_clock clock;
    begin();
    evd_test_clock_init(&clock, 1);
    runtime.options.clock = &clock.clock;
    (void)share(0, 'a');
    evd_test_clock_advance(&clock, EVD_LIMIT_RESULT_CACHE_MS - 1);
    (void)share(1, 'a');
    evd_arena_done(&holder);
    ck_assert_ptr_nonnull(borrow(0));
    evd_arena_done(&holder);
    evd_test_clock_advance(&clock, 1);
    evd_result_cache_expire(runtime.results, evd_clock_monotonic_ms(runtime.options.clock));
    ck_assert_uint_lt(size_bytes(), 2 * PART_BYTES);
    ck_assert_ptr_nonnull(borrow(1));
    end();
}
END_TEST

START_TEST(parts_serve_no_other_project_and_a_command_only_by_their_keys) {
    begin();
    (void)share(0, 'a');
    ck_assert(evd_result_cache_serves_view(&call));
    call.command = &(struct evd_command){.commit = EVD_COMMIT_SWAP};
    ck_assert(!evd_result_cache_serves_view(&call));
    ck_assert_ptr_nonnull(borrow(0));
    call.ids.project = id_of(9);
    ck_assert_ptr_null(borrow(0));
    end();
}
END_TEST

EVD_TEST_MAIN("runtime: the result cache", the_least_recently_used_part_makes_room,
              a_part_without_room_stays_with_its_request, a_replaced_part_lasts_and_counts_until_its_holder_ends,
              the_budget_pays_for_what_is_not_set_aside, work_evicts_only_what_it_needs_and_is_not_refused,
              work_evicts_nothing_if_the_parts_in_use_leave_too_little, a_small_part_holds_little_more_than_its_content,
              a_part_that_was_used_lately_is_freed_when_it_expires,
              parts_serve_no_other_project_and_a_command_only_by_their_keys)
