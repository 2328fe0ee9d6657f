/*
 * What every test program shares: its main, fresh directories, a clock and randomness it owns.
 */
#ifndef EVIDENCED_TESTS_SUPPORT_TEST_H
#define EVIDENCED_TESTS_SUPPORT_TEST_H

#include "evidenced/base/clock.h"
#include "evidenced/base/random.h"

#include <check.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Check writes the place of each assertion that holds to a file, to locate a crash. That would take most of the time of
 * an exhaustive loop, so after a thread's first thousand it records every thousandth. ASan prints a stack, and needs
 * none. */
static inline bool evd_test_is_marked(void) {
#ifdef __SANITIZE_ADDRESS__
    return false;
#else
    static _Thread_local unsigned long count;
    return ++count <= 1000 || count % 1000 == 0;
#endif
}

#undef ck_assert
#undef ck_assert_msg
#define ck_assert(condition) ck_assert_msg(condition, "Assertion '%s' failed", #condition)
#define ck_assert_msg(condition, ...)                                                                                  \
    (!(condition) ? ck_abort_msg(__VA_ARGS__) : evd_test_is_marked() ? mark_point() : (void)0)

/** Run the tests, each in a process of its own, print Check's totals, return the exit status. */
int evd_test_run(const char *suite, const TTest *const *tests, size_t count);

/** A test file, of which a program may hold many. `run` returns the exit status. */
struct evd_test_file {
    const char *source;
    int (*run)(void);
    const struct evd_test_file *next;
};

/** Borrows `file` for good. */
void evd_test_register(struct evd_test_file *file);

/* `run_function` serves as this file's main. The names are numbered, because one translation unit may hold several. */
#define EVD_TEST_FILE(run_function)  EVD_TEST_FILE_AS(EVD_TEST_NAME(evd_test_file_, __COUNTER__), run_function)
#define EVD_TEST_NAME(stem, number)  EVD_TEST_PASTE(stem, number)
#define EVD_TEST_PASTE(stem, number) stem##number
#define EVD_TEST_FILE_AS(name, run_function)                                                                           \
    __attribute__((constructor)) static void name(void) {                                                              \
        static struct evd_test_file file = {.source = __FILE__, .run = run_function};                                  \
        evd_test_register(&file);                                                                                      \
    }

/* Ends a test file with the list of its tests. `runner` is evd_test_run, or a function that calls it. */
#define EVD_TEST_MAIN(suite, ...) EVD_TEST_MAIN_WITH(evd_test_run, suite, __VA_ARGS__)
#define EVD_TEST_MAIN_WITH(runner, suite, ...)                                                                         \
    EVD_TEST_MAIN_AS(EVD_TEST_NAME(evd_test_main_, __COUNTER__), runner, suite, __VA_ARGS__)
#define EVD_TEST_MAIN_AS(name, runner, suite, ...)                                                                     \
    static int name(void) {                                                                                            \
        const TTest *const tests[] = {__VA_ARGS__};                                                                    \
        return runner(suite, tests, sizeof tests / sizeof(const TTest *));                                             \
    }                                                                                                                  \
    EVD_TEST_FILE(name)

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
