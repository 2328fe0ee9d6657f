/* The reference values are metafor 4.8's. tests/analysis/conversions.R compares many more. */
#include "../../../../support/test.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/conversion/formulas.h"

#include <math.h>

#define NEAR(actual, expected) ck_assert_double_eq_tol((actual), (expected), 5e-5)

static struct evd_estimated_mean estimated(struct evd_five_numbers given, double n) {
    struct evd_estimated_mean mean;
    ck_assert_ptr_null(evd_mean_from_median(given, n, &mean).words);
    return mean;
}

static struct evd_reported_test p_of(double p) {
    return (struct evd_reported_test){.p = p, .t = NAN};
}

START_TEST(a_median_gives_a_mean_and_an_sd) {
    const struct evd_estimated_mean quartiles = estimated((struct evd_five_numbers){NAN, 3, 5, 9, NAN}, 50),
                                    range = estimated((struct evd_five_numbers){1, NAN, 5, NAN, 30}, 50),
                                    both = estimated((struct evd_five_numbers){1, 3, 5, 9, 30}, 50);
    NEAR(quartiles.mean, 5.7078);
    NEAR(quartiles.sd, 4.5798);
    NEAR(range.mean, 6.8419);
    NEAR(range.sd, 6.4636);
    NEAR(both.mean, 6.7161);
    NEAR(both.sd, 5.6675);
    ck_assert(!quartiles.is_skewed && range.is_skewed && both.is_skewed);
    ck_assert(!quartiles.uses_all_five && !range.uses_all_five && both.uses_all_five);
}
END_TEST

START_TEST(an_impossible_median_is_named) {
    static const struct {
        struct evd_five_numbers given;
        double n;
        const char *fault;
    } cases[] = {
        {{NAN, 3, 10, 9, NAN}, 50, "the median is outside its quartiles"},
        {{NAN, 9, 5, 3, NAN}, 50, "the median is outside its quartiles"},
        {{6, NAN, 5, NAN, 30}, 50, "the median is outside its range"},
        {{4, 3, 5, 9, 30}, 50, "a quartile is outside the range"},
        {{NAN, 3, 5, 9, NAN}, 4, "a median gives a mean only for a sample of at least 5"},
        {{NAN, 3, 5, 9, NAN}, 1e18, "the sample is too large"},
        {{1, NAN, 5, 9, NAN}, 50, "the median needs both quartiles, or both ends of the range"},
        {{NAN, 5, 5, 5, NAN}, 50, "the quartiles or the range have no width"},
    };
    struct evd_estimated_mean untouched = {.mean = -1};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(evd_mean_from_median(cases[i].given, cases[i].n, &untouched).words, cases[i].fault);
    ck_assert_double_eq(untouched.mean, -1);
}
END_TEST

START_TEST(a_test_gives_a_standard_error) {
    double se = 0;
    ck_assert_ptr_null(evd_se_from_test(2, p_of(0.03), &se).words);
    NEAR(se * se, 0.8494);
    ck_assert_ptr_null(evd_se_from_test(-2, (struct evd_reported_test){.p = 0, .t = 4}, &se).words);
    NEAR(se, 0.5);
    ck_assert_ptr_null(evd_se_from_test(1, p_of(1e-30), &se).words);
    NEAR(1 / se, 11.52388);
}
END_TEST

START_TEST(a_test_gives_the_sd_of_two_arms) {
    const struct evd_meta_arm a = {.mean = 3.8, .n = 25}, b = {.mean = 0, .n = 22};
    double sd = 0;
    ck_assert_ptr_null(evd_sd_from_test(a, b, (struct evd_reported_test){.p = NAN, .t = -2.78}, &sd).words);
    NEAR(sd, 3.8 / 2.78 / sqrt(1.0 / 25 + 1.0 / 22));
    ck_assert_ptr_null(evd_sd_from_test(a, b, p_of(0.05), &sd).words);
    NEAR(sd, 3.8 / 2.0141034 / sqrt(1.0 / 25 + 1.0 / 22));
}
END_TEST

/* The t values are those of R's qt. Summing the series for the last would take minutes. */
START_TEST(a_p_value_gives_the_sd_of_huge_arms) {
    static const struct {
        double n, p, t;
    } cases[] = {{501, 1e-12, 7.223955},   {502, 1e-12, 7.223766},     {502, 1e-300, 54.296218},
                 {629, 1e-131, 27.636235}, {50000, 1e-300, 37.193558}, {1e9, 0.05, 1.959964}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_meta_arm a = {.mean = 1, .n = cases[i].n}, b = {.n = cases[i].n};
        double sd = 0;
        ck_assert_ptr_null(evd_sd_from_test(a, b, p_of(cases[i].p), &sd).words);
        NEAR(1 / sd / sqrt(2 / cases[i].n), cases[i].t);
    }
}
END_TEST

START_TEST(an_impossible_test_is_named) {
    double se = -1;
    ck_assert_str_eq(evd_se_from_test(2, p_of(1.2), &se).words, "the p value is not between 0 and 1");
    ck_assert_str_eq(evd_se_from_test(2, p_of(0), &se).words, "a p value of 0 or 1 gives no standard error");
    ck_assert_str_eq(evd_se_from_test(2, p_of(1), &se).words, "a p value of 0 or 1 gives no standard error");
    ck_assert_str_eq(evd_se_from_test(0, p_of(0.5), &se).words,
                     "a test gives no standard error where there is no difference");
    ck_assert_str_eq(evd_se_from_test(NAN, p_of(0.5), &se).words, "the estimate is outside its possible range");
    ck_assert_str_eq(evd_se_from_test(2, (struct evd_reported_test){.p = NAN, .t = 0}, &se).words,
                     "a t value of 0 gives no standard error");
    ck_assert_double_eq(se, -1);
}
END_TEST

START_TEST(a_correlation_gives_the_sd_of_a_change) {
    NEAR(evd_sd_of_change(10, 12, 0.5), 11.1355);
    NEAR(evd_sd_of_change(3, 4, 0), 5);
}
END_TEST

static struct evd_meta_data converted(struct evd_meta_data data, enum evd_meta_measure from, enum evd_meta_measure to,
                                      double risk) {
    struct evd_meta_data estimate;
    ck_assert_ptr_null(evd_data_to_measure(&data, from, to, risk, &estimate).words);
    ck_assert_int_eq(estimate.kind, EVD_META_ESTIMATE);
    return estimate;
}

static const struct evd_meta_data COUNTS = {
    .kind = EVD_META_EVENTS, .intervention = {.events = 4, .n = 123}, .comparator = {.events = 11, .n = 139}};

START_TEST(odds_ratios_smds_and_correlations_convert) {
    const struct evd_meta_data means = {.kind = EVD_META_MEANS,
                                        .intervention = {.mean = 10, .sd = 3, .n = 12},
                                        .comparator = {.mean = 8, .sd = 4, .n = 20}},
                               r = {.kind = EVD_META_R, .r = 0.5, .intervention.n = 101};
    const struct evd_meta_data smd = converted(COUNTS, EVD_META_OR, EVD_META_SMD, NAN),
                               odds = converted(means, EVD_META_SMD, EVD_META_OR, NAN),
                               d = converted(r, EVD_META_CORRELATION, EVD_META_SMD, NAN);
    NEAR(smd.estimate, -0.5175);
    NEAR(smd.se * smd.se, 0.1086);
    ck_assert(smd.intervention.n == 123 && smd.comparator.n == 139);
    NEAR(odds.estimate, 0.989754);
    NEAR(odds.se * odds.se, 0.453956);
    NEAR(d.estimate, 1.1547);
    NEAR(d.se * d.se, 4 / 75.0);
    NEAR(tanh(converted(d, EVD_META_SMD, EVD_META_CORRELATION, NAN).estimate), 0.5);
    ck_assert_double_eq(converted(COUNTS, EVD_META_OR, EVD_META_CORRELATION, NAN).intervention.n, 262);
}
END_TEST

START_TEST(ratios_convert_at_a_stated_risk) {
    const struct evd_meta_data two = {.kind = EVD_META_ESTIMATE, .estimate = log(2), .se = 0.3};
    NEAR(exp(converted(two, EVD_META_OR, EVD_META_RR, NAN).estimate), 2);
    NEAR(exp(converted(two, EVD_META_OR, EVD_META_RR, 0.2).estimate), 2 / (0.8 + 0.2 * 2));
    NEAR(exp(converted(two, EVD_META_HR, EVD_META_RR, 0.2).estimate), (1 - 0.8 * 0.8) / 0.2);
    NEAR(converted(converted(two, EVD_META_HR, EVD_META_OR, 0.2), EVD_META_OR, EVD_META_HR, 0.2).se, 0.3);
}
END_TEST

START_TEST(an_effect_that_cannot_be_converted_is_named) {
    const struct evd_meta_data two = {.kind = EVD_META_ESTIMATE, .estimate = log(2), .se = 0.3},
                               none = {.kind = EVD_META_EVENTS, .intervention.n = 10, .comparator.n = 10},
                               perfect = {.kind = EVD_META_R, .r = 1, .intervention.n = 10};
    struct evd_meta_data data;
    ck_assert_str_eq(evd_data_to_measure(&two, EVD_META_RR, EVD_META_OR, 0.6, &data).words,
                     "at the stated risk, its ratio gives a risk that is not between 0 and 1");
    ck_assert_str_eq(evd_data_to_measure(&none, EVD_META_OR, EVD_META_SMD, NAN, &data).words,
                     "no events in either arm");
    ck_assert_ptr_nonnull(evd_data_to_measure(&perfect, EVD_META_CORRELATION, EVD_META_SMD, NAN, &data).words);
}
END_TEST

/* The first arms of the stroke trials of Normand (1999). */
START_TEST(the_means_of_single_groups_are_pooled) {
    static const double arms[][3] = {{55, 47, 155}, {27, 7, 31},  {64, 17, 75},  {66, 20, 18}, {14, 8, 8},
                                     {19, 7, 57},   {52, 45, 34}, {21, 16, 110}, {30, 27, 60}};
    enum { COUNT = EVD_COUNT_OF(arms) };
    struct evd_meta_row rows[COUNT];
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 22);
    for (size_t i = 0; i < COUNT; i++)
        rows[i] = (struct evd_meta_row){
            .data = {.kind = EVD_META_MEANS, .intervention = {.mean = arms[i][0], .sd = arms[i][1], .n = arms[i][2]}}};
    const struct evd_meta_shown total =
        evd_meta_analyse((struct evd_meta_settings){.measure = EVD_META_MEAN}, rows, COUNT, &arena).overall.shown;
    NEAR(total.estimate, 38.3248);
    NEAR(total.lower, 24.9019);
    NEAR(total.upper, 51.7477);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: conversions", a_median_gives_a_mean_and_an_sd, an_impossible_median_is_named,
              a_test_gives_a_standard_error, a_test_gives_the_sd_of_two_arms, a_p_value_gives_the_sd_of_huge_arms,
              an_impossible_test_is_named, a_correlation_gives_the_sd_of_a_change,
              odds_ratios_smds_and_correlations_convert, ratios_convert_at_a_stated_risk,
              an_effect_that_cannot_be_converted_is_named, the_means_of_single_groups_are_pooled)
