/*
 * What every test program shares: its main, fresh directories, a clock and randomness it owns.
 */
#ifndef EVIDENCED_TESTS_SUPPORT_TEST_H
#define EVIDENCED_TESTS_SUPPORT_TEST_H

#include "evidenced/base/clock.h"
#include "evidenced/base/random.h"

#include <check.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

/* Check records the place of each assertion that holds, to locate a crash. That is slow under ASan, which prints a
 * stack. */
#ifdef __SANITIZE_ADDRESS__
#undef ck_assert
#undef ck_assert_msg
#define ck_assert(condition)          ck_assert_msg(condition, "Assertion '%s' failed", #condition)
#define ck_assert_msg(condition, ...) ((condition) ? (void)0 : ck_abort_msg(__VA_ARGS__))
#endif

/** Run the tests, each in a process of its own, print Check's totals, return the exit status. */
int evd_test_run(const char *suite, const TTest *const *tests, size_t count);

#define EVD_TEST_MAIN(suite, ...)                                                                                      \
    int main(void) {                                                                                                   \
        const TTest *const tests[] = {__VA_ARGS__};                                                                    \
        return evd_test_run(suite, tests, sizeof tests / sizeof(const TTest *));                                       \
    }

/** A fresh empty directory, removed with its content when the program ends. The text lives as long. */
const char *evd_test_directory(void);

/** The bytes as a string, to be freed. With strict string checks, ASan lets strndup read up to the next NUL. */
char *evd_test_string(const char *bytes, size_t size_bytes);

/* A clock that stands still until the test moves it. */
struct evd_test_clock {
    atomic_llong wall_ms, monotonic_us;
    struct evd_clock clock;
};
void evd_test_clock_init(struct evd_test_clock *clock, int64_t wall_ms);
void evd_test_clock_advance(struct evd_test_clock *clock, int64_t by_ms);

/* A repeatable source: the same seed gives the same bytes. */
struct evd_test_random {
    uint64_t state;
    struct evd_random random;
};
void evd_test_random_init(struct evd_test_random *random, uint64_t seed);

/* Exhaustive loops do a fifth of their work under ASan, which is that much slower. Other profiles run them all. */
#ifdef __SANITIZE_ADDRESS__
enum { EVD_TEST_STRIDE = 5 };
#else
enum { EVD_TEST_STRIDE = 1 };
#endif

#endif
