#include "../../../support/test.h"

#include "evidenced/domain/versions/totals.h"
#include "evidenced/domain/wording/numbers.h"

#include <float.h>
#include <math.h>

static struct evd_arena arena = {.cap_bytes = 1 << 20};

START_TEST(an_overflow_is_a_bound) {
    ck_assert_str_eq(evd_meta_decimal(DBL_MAX, &arena).bytes, "1e+308");
    ck_assert_str_eq(evd_meta_decimal(-INFINITY, &arena).bytes, "-1e+308");
    ck_assert_str_eq(evd_meta_fixed(DBL_MAX, 2, &arena), ">10¹⁰⁰");
    ck_assert_str_eq(evd_meta_fixed(-INFINITY, 2, &arena), "<−10¹⁰⁰");
    ck_assert_str_eq(evd_meta_fixed(2e99, 2, &arena), "2×10⁹⁹");
}
END_TEST

START_TEST(a_stored_overflow_agrees_only_with_an_overflow) {
    const struct evd_text stored = EVD_TEXT("1.797693135e+308");
    ck_assert(evd_shown_numbers_agree(stored, evd_meta_decimal(DBL_MAX, &arena)));
    ck_assert(!evd_shown_numbers_agree(stored, EVD_TEXT("2.5")));
}
END_TEST

START_TEST(a_total_is_rounded_as_in_its_plot) {
    struct evd_analysis_interval interval = {.lower = EVD_TEXT("0.125"), .upper = EVD_TEXT("1.005")};
    const struct evd_analysis_fit fit = {.estimate = EVD_TEXT("0.625"), .interval = &interval, .study_count = 2};
    ck_assert_str_eq(evd_fit_text(&fit, &arena).bytes, "0.63 (95% CI 0.13 to 1.01; 2 studies)");
}
END_TEST

EVD_TEST_MAIN("domain: shown numbers", an_overflow_is_a_bound, a_stored_overflow_agrees_only_with_an_overflow,
              a_total_is_rounded_as_in_its_plot)
