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

/* The total of one study, as the list of changes has it. */
static const char *total_of(enum evd_meta_measure measure, const char *estimate, const char *lower, const char *upper) {
    struct evd_analysis_interval interval = {.lower = evd_text_from(lower), .upper = evd_text_from(upper)};
    struct evd_analysis_fit fit = {.estimate = evd_text_from(estimate), .interval = &interval, .study_count = 1};
    struct evd_analysis_row row = {.estimate = fit.estimate, .interval = &interval};
    const struct evd_analysis_result result = {.rows = {&row, 1}, .pooled = &fit};
    const struct evd_meta_format format = evd_meta_format_of_view(&result, measure, &arena);
    return evd_text_copy(&arena, evd_pooled_totals_of(&result, &format, &arena)->text).bytes;
}

START_TEST(a_total_is_rounded_as_in_its_plot) {
    ck_assert_str_eq(total_of(EVD_META_RR, "0.625", "0.125", "1.005"), "0.63 (95% CI 0.13 to 1.01; 1 study)");
    ck_assert_str_eq(total_of(EVD_META_RR, "0.0031", "0.0002", "0.51"), "0.003 (95% CI 0.0002 to 0.51; 1 study)");
    ck_assert_str_eq(total_of(EVD_META_RD, "0.0031", "-0.012", "0.018"), "0.003 (95% CI −0.012 to 0.018; 1 study)");
    ck_assert_str_eq(total_of(EVD_META_MD, "250.26", "100.11", "400.41"), "250.3 (95% CI 100.1 to 400.4; 1 study)");
    ck_assert_str_eq(total_of(EVD_META_PROPORTION, "0.95", "0.7", "0.998"), "0.95 (95% CI 0.70 to 0.998; 1 study)");
}
END_TEST

EVD_TEST_MAIN("domain: shown numbers", an_overflow_is_a_bound, a_stored_overflow_agrees_only_with_an_overflow,
              a_total_is_rounded_as_in_its_plot)
