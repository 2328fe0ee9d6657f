/*
 * The queue before the workers: how many may wait, and how that changes when more come than are served.
 */
#include "../../support/test.h"

#include "evidenced/base/limits.h"
#include "runtime/queue.h"

enum { MOST = 50, FEW = 3, LATE_MS = EVD_LIMIT_QUEUE_WAIT_MS + 1 };

static struct evd_queue queue;
static struct evd_task tasks[MOST];

static void begin(void) {
    queue = (struct evd_queue){.most = MOST, .few = FEW};
}

/* So many come at once. Returns how many are let in. */
static size_t come(size_t count, int64_t now_ms) {
    size_t let_in = 0;
    for (size_t i = 0; i < count; i++)
        let_in += evd_queue_let_in(&queue, &tasks[queue.count % MOST], now_ms);
    return let_in;
}

/* All that wait, in the order they came. */
static void take_all(void) {
    bool let_in = false;
    for (size_t i = 0; queue.count > 0; i++) {
        ck_assert_ptr_eq(evd_queue_take(&queue, &let_in), &tasks[i]);
        ck_assert(let_in);
    }
    ck_assert_ptr_null(evd_queue_take(&queue, &let_in));
}

static void serve_all(void) {
    take_all();
    while (queue.let_in > 0)
        evd_queue_served(&queue);
}

START_TEST(who_comes_at_once_with_many_others_waits_and_is_served_in_order) {
    begin();
    ck_assert_uint_eq(come(MOST, 1), MOST);
    serve_all();
    ck_assert_uint_eq(come(MOST, 2), MOST);
}
END_TEST

START_TEST(beyond_the_most_nobody_is_let_in) {
    begin();
    ck_assert_uint_eq(come(MOST + 10, 1), MOST);
}
END_TEST

START_TEST(requests_are_rejected_only_while_the_oldest_has_waited_too_long) {
    begin();
    ck_assert_uint_eq(come(FEW, 1), FEW);
    ck_assert_uint_eq(come(1, LATE_MS), 1);
    ck_assert_uint_eq(come(1000, 1 + LATE_MS), 0);
    serve_all();
    ck_assert_uint_eq(come(MOST, 1 + LATE_MS), MOST);
}
END_TEST

START_TEST(a_queue_that_was_full_admits_as_many_as_before) {
    begin();
    ck_assert_uint_eq(come(MOST + 1000, 1), MOST);
    serve_all();
    ck_assert_uint_eq(come(MOST, 1), MOST);
}
END_TEST

START_TEST(what_goes_on_may_always_wait_and_takes_nobodys_place) {
    static struct evd_task going_on[FEW];
    bool let_in = true;
    begin();
    ck_assert_uint_eq(come(MOST + 1, 1), MOST);
    evd_queue_add(&queue, &going_on[0], 1);
    ck_assert_uint_eq(queue.count, MOST + 1);
    for (size_t i = 0; i < MOST; i++)
        (void)evd_queue_take(&queue, &let_in);
    ck_assert_ptr_eq(evd_queue_take(&queue, &let_in), &going_on[0]);
    ck_assert(!let_in);
    serve_all();
    for (size_t i = 0; i < FEW; i++)
        evd_queue_add(&queue, &going_on[i], 2);
    ck_assert_uint_eq(come(FEW + 1, 2 + LATE_MS), FEW);
}
END_TEST

EVD_TEST_MAIN("runtime: the queue", who_comes_at_once_with_many_others_waits_and_is_served_in_order,
              beyond_the_most_nobody_is_let_in, requests_are_rejected_only_while_the_oldest_has_waited_too_long,
              a_queue_that_was_full_admits_as_many_as_before, what_goes_on_may_always_wait_and_takes_nobodys_place)
