/* Numbers that may stand for a missing value. */
#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/base/limits.h"
#include "evidenced/domain/forms/missing_code.h"

#include <math.h>

START_TEST(a_code_repeats_one_high_digit) {
    static const struct {
        const char *cell;
        int64_t code;
    } cases[] = {{"-99", -99}, {"−99", -99},   {"-99.00", -99}, {"-99,0", -99}, {"-9", -9},
                 {"999", 999}, {"8888", 8888}, {"99", 0},       {"-7", 0},      {"-99.5", 0},
                 {"-98", 0},   {"999,000", 0}, {"666", 0},      {"-", 0},       {"9999999999", 0}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_msg(evd_missing_code_in(evd_text_from(cases[i].cell)) == cases[i].code, "%s", cases[i].cell);
}
END_TEST

START_TEST(a_code_is_doubtful_if_it_is_unlike_its_column) {
    ck_assert(evd_missing_code_is_doubtful(-99, (struct evd_number_extent){4, 60}));
    ck_assert(evd_missing_code_is_doubtful(-99, (struct evd_number_extent){NAN, NAN}));
    ck_assert(evd_missing_code_is_doubtful(999, (struct evd_number_extent){20, 80}));
    ck_assert(!evd_missing_code_is_doubtful(999, (struct evd_number_extent){20, 400}));
    ck_assert(!evd_missing_code_is_doubtful(999, (struct evd_number_extent){NAN, NAN}));
    ck_assert(!evd_missing_code_is_doubtful(-9, (struct evd_number_extent){-12, 3}));
}
END_TEST

START_TEST(only_a_common_code_is_asked_about_for_each_column) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    ck_assert_str_eq(evd_missing_code_ids_of(-99, EVD_TEXT("Pain"), 3, &arena).own.bytes, "code:-99");
    ck_assert_str_eq(evd_missing_code_ids_of(999, EVD_TEXT("Pain"), 3, &arena).own.bytes, "code:999:Pain:4");
    ck_assert_str_eq(evd_missing_code_ids_of(999, EVD_TEXT(""), 3, &arena).own.bytes, "code:999:4");
    ck_assert_str_eq(evd_missing_code_ids_of(999, EVD_TEXT(""), 3, &arena).general.bytes, "code:999");
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: missing codes", only_a_common_code_is_asked_about_for_each_column, a_code_repeats_one_high_digit,
              a_code_is_doubtful_if_it_is_unlike_its_column)
