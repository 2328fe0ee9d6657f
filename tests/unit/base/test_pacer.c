/* The pacing rule, on a clock that the test moves. */
#include "../../support/test.h"

#include "evidenced/base/pacer.h"

enum { START_US = 1000000, LONGEST_US = EVD_PACER_LONGEST_WAIT_US };

START_TEST(the_next_attempt_may_begin_as_soon_as_one_ends) {
    struct evd_pacer pacer = {0};
    evd_pacer_note_interactive(&pacer, START_US);
    evd_pacer_begin(&pacer, START_US);
    ck_assert_int_gt(evd_pacer_wait_us(&pacer, START_US + 8000), 0);
    evd_pacer_end(&pacer);
    ck_assert_int_eq(evd_pacer_wait_us(&pacer, START_US + 8000), 0);
}
END_TEST

START_TEST(pacing_ends_when_interactive_commands_stop) {
    struct evd_pacer pacer = {0};
    const int64_t idle_us = START_US + EVD_PACER_ACTIVE_US;
    ck_assert(!evd_pacer_is_active(&pacer, START_US));
    evd_pacer_note_interactive(&pacer, START_US);
    ck_assert(evd_pacer_is_active(&pacer, idle_us - 1));
    ck_assert(!evd_pacer_is_active(&pacer, idle_us));
}
END_TEST

START_TEST(an_attempt_that_hangs_holds_up_the_next_for_a_bounded_time) {
    struct evd_pacer pacer = {0};
    evd_pacer_note_interactive(&pacer, START_US);
    evd_pacer_begin(&pacer, START_US);
    ck_assert_int_eq(evd_pacer_wait_us(&pacer, START_US), LONGEST_US);
    ck_assert_int_eq(evd_pacer_wait_us(&pacer, START_US + LONGEST_US), 0);
}
END_TEST

EVD_TEST_MAIN("base: pacer", the_next_attempt_may_begin_as_soon_as_one_ends, pacing_ends_when_interactive_commands_stop,
              an_attempt_that_hangs_holds_up_the_next_for_a_bounded_time)
