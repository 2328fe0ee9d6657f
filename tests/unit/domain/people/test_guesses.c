#include "../../../support/test.h"

#include "evidenced/domain/people/guesses.h"

enum { MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS };

static int guess_until_refused(struct evd_guesses *guesses, int64_t now_ms) {
    int count = 0;
    for (; evd_guesses_wait_ms(guesses, now_ms) == 0; count++)
        evd_guesses_charge(guesses, now_ms);
    return count;
}

static void keep_only(struct evd_guesses *guesses, enum evd_guess_kind kind) {
    struct evd_guess_counter kept = guesses->counters[kind];
    *guesses = (struct evd_guesses){0};
    guesses->counters[kind] = kept;
}

START_TEST(a_client_gets_ten_guesses_an_hour_at_one_name) {
    struct evd_guesses guesses = {0};
    ck_assert_int_eq(guess_until_refused(&guesses, 0), 10);
    ck_assert_int_eq(evd_guesses_wait_ms(&guesses, 0), HOUR_MS / 10);
    ck_assert_int_eq(guess_until_refused(&guesses, HOUR_MS / 10), 1);
}
END_TEST

START_TEST(a_client_gets_a_hundred_guesses_in_all) {
    struct evd_guesses guesses = {0};
    for (int name = 0; name < 12; name++) {
        ck_assert_int_eq(guess_until_refused(&guesses, 0), name < 10 ? 10 : 0);
        keep_only(&guesses, EVD_GUESS_BY_CLIENT);
    }
}
END_TEST

START_TEST(many_clients_slow_each_other_but_lock_nobody_out) {
    struct evd_guesses guesses = {0};
    for (int client = 0; client < 1000; client++) {
        ck_assert_int_eq(guess_until_refused(&guesses, 0), client < 2 ? 10 : 2);
        keep_only(&guesses, EVD_GUESS_AT_NAME);
    }
    ck_assert_int_eq(guess_until_refused(&guesses, INT64_C(2) * HOUR_MS), 10);
}
END_TEST

START_TEST(right_passwords_use_up_nothing) {
    struct evd_guesses guesses = {0};
    for (int i = 0; i < 1000; i++) {
        evd_guesses_charge(&guesses, 0);
        evd_guesses_refund(&guesses, 0);
    }
    ck_assert_int_eq(guess_until_refused(&guesses, 0), 10);
}
END_TEST

EVD_TEST_MAIN("domain: password guesses", a_client_gets_ten_guesses_an_hour_at_one_name,
              a_client_gets_a_hundred_guesses_in_all, many_clients_slow_each_other_but_lock_nobody_out,
              right_passwords_use_up_nothing)
