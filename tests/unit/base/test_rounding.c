/* tests/console/rounding.test.ts runs the same table. */
#include "../../support/test.h"
#include "evidenced/base/rounding.h"

#include <jansson.h>
#include <stdio.h>

static void check_rows(const json_t *rows, bool is_fixed) {
    ck_assert_uint_gt(json_array_size(rows), 0);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        double number;
        int digits;
        const char *expected;
        char text[40];
        ck_assert_int_eq(json_unpack(json_array_get(rows, i), "[Fis]", &number, &digits, &expected), 0);
        if (is_fixed)
            (void)snprintf(text, sizeof text, "%.*f", digits, evd_round(number, digits));
        else
            (void)snprintf(text, sizeof text, "%g", evd_round_significant(number, digits));
        ck_assert_str_eq(text, expected);
    }
}

START_TEST(halves_go_away_from_zero_as_in_the_console) {
    json_t *table = json_load_file("tests/fixtures/rounding.json", 0, NULL);
    check_rows(json_object_get(table, "fixed"), true);
    check_rows(json_object_get(table, "significant"), false);
    json_decref(table);
}
END_TEST

START_TEST(only_the_first_ten_digits_decide) {
    static const struct {
        double number, rounded;
    } rows[] = {{0.12499999996, 0.13},
                {0.1249999999, 0.12},
                {0.124999, 0.12},
                {-0.12499999996, -0.13},
                {1234.5649999, 1234.57},
                {1234.564999, 1234.56},
                {123456789.123, 123456789.1},
                {1e-320, 0}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        ck_assert_double_eq(evd_round(rows[i].number, 2), rows[i].rounded);
}
END_TEST

EVD_TEST_MAIN("base: rounding", halves_go_away_from_zero_as_in_the_console, only_the_first_ten_digits_decide)
