/* The reference values are metafor 4.8's. check-metafor compares many more sets. */
#include "../analysis/meta_rows.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/small_studies/small_studies.h"

#define FOUR_DECIMALS(actual, expected) ck_assert_double_eq_tol(actual, expected, 5e-5)

enum { HACKSHAW_STUDIES = 37 };

/* Passive smoking and lung cancer, in Hackshaw et al. (1997): each odds ratio, and the variance of its logarithm. */
static struct evd_meta_result hackshaw(struct evd_meta_settings settings, size_t count) {
    static const double studies[HACKSHAW_STUDIES][2] = {
        {1.18, 0.01877688549}, {1.45, 0.03304403891}, {2.02, 0.5401958653},  {1.20, 0.03126761449},
        {0.75, 0.0796556541},  {2.07, 0.2273205917},  {2.13, 0.08892156271}, {0.80, 0.1926796031},
        {0.79, 0.3390163475},  {2.01, 0.09806620244}, {1.23, 0.04555554858}, {1.20, 0.2317499696},
        {1.52, 0.07964292202}, {1.03, 0.2173950247},  {1.55, 0.07695797404}, {1.03, 0.07150176353},
        {2.34, 0.2925657721},  {1.65, 0.03243750743}, {1.19, 0.03627334664}, {1.52, 0.4838512418},
        {2.16, 0.1238162019},  {1.08, 0.07108519172}, {2.55, 0.3981954334},  {1.62, 0.08962312407},
        {1.06, 0.03371988833}, {0.79, 0.01612949092}, {0.74, 0.1802334734},  {2.27, 0.3171477229},
        {0.97, 0.01254684515}, {1.60, 0.1136962924},  {1.19, 0.08933678042}, {1.66, 0.1759855948},
        {1.26, 0.01002904743}, {1.10, 0.08621435589}, {1.66, 0.03987496754}, {1.16, 0.03639975557},
        {1.11, 0.06641950662}};
    struct evd_meta_row *rows = EVD_NEW_ARRAY(&arena, struct evd_meta_row, count);
    for (size_t i = 0; i < count; i++)
        rows[i] = reported(log(studies[i][0]), studies[i][1]);
    settings.measure = EVD_META_OR;
    return analyse(settings, rows, count);
}

static const struct evd_small_studies *tests_of(struct evd_meta_result result) {
    return evd_small_studies_of(&result, &arena);
}

START_TEST(trim_and_fill_imputes_seven_studies_of_passive_smoking) {
    const struct evd_trim_fill fit = tests_of(hackshaw((struct evd_meta_settings){0}, HACKSHAW_STUDIES))->trim_fill;
    ck_assert_int_eq(fit.status, EVD_TRIM_FILL_DONE);
    ck_assert(!fit.is_right);
    ck_assert_uint_eq(fit.filled_count, 7);
    FOUR_DECIMALS(fit.estimate, 0.1745);
    NEAR(fit.shown.estimate, exp(fit.estimate));
}
END_TEST

START_TEST(trim_and_fill_imputes_one_trial_of_bcg) {
    const struct evd_trim_fill fit =
        tests_of(bcg((struct evd_meta_settings){.measure = EVD_META_RR}, BCG_TRIALS))->trim_fill;
    ck_assert(fit.is_right);
    ck_assert_uint_eq(fit.filled_count, 1);
    FOUR_DECIMALS(fit.estimate, -0.6571);
}
END_TEST

START_TEST(r0_counts_the_run_of_extreme_results) {
    const struct evd_meta_settings settings = {.measure = EVD_META_RR, .asymmetry.trims_by_r0 = true};
    ck_assert_uint_eq(tests_of(hackshaw(settings, HACKSHAW_STUDIES))->trim_fill.filled_count, 7);
    ck_assert_uint_eq(tests_of(bcg(settings, BCG_TRIALS))->trim_fill.filled_count, 0);
}
END_TEST

START_TEST(mantel_haenszel_is_filled_by_inverse_variance) {
    const struct evd_meta_settings settings = {.measure = EVD_META_RR, .model = EVD_META_MANTEL_HAENSZEL};
    const struct evd_trim_fill fit = tests_of(bcg(settings, BCG_TRIALS))->trim_fill;
    ck_assert_int_eq(fit.model, EVD_META_INVERSE_VARIANCE);
    ck_assert_uint_eq(fit.filled_count, 4);
    FOUR_DECIMALS(fit.estimate, -0.2910);
}
END_TEST

START_TEST(beggs_test_is_exact_without_ties) {
    const struct evd_begg_test test = tests_of(hackshaw((struct evd_meta_settings){0}, HACKSHAW_STUDIES))->begg;
    ck_assert(test.is_exact);
    FOUR_DECIMALS(test.tau, 0.1441);
    FOUR_DECIMALS(test.p, 0.2157);
}
END_TEST

START_TEST(from_three_to_nine_studies_they_need_a_request) {
    const struct evd_meta_settings plain = {0}, requested = {.requests_funnel = true};
    ck_assert_ptr_nonnull(tests_of(hackshaw(plain, 10)));
    ck_assert_ptr_null(tests_of(hackshaw(plain, 9)));
    ck_assert_ptr_nonnull(tests_of(hackshaw(requested, 3)));
    ck_assert_ptr_null(tests_of(hackshaw(requested, 2)));
}
END_TEST

START_TEST(equal_effects_or_variances_leave_both_undefined) {
    const struct evd_meta_settings settings = {.measure = EVD_META_MD, .requests_funnel = true};
    struct evd_meta_row sets[][3] = {{reported(1, 1), reported(2, 1), reported(4, 1)},
                                     {reported(0.1, 1), reported(0.1, 2), reported(0.1, 3)}};
    for (size_t i = 0; i < EVD_COUNT_OF(sets); i++) {
        const struct evd_small_studies *tests = tests_of(analyse(settings, sets[i], 3));
        ck_assert(!tests->begg.is_defined);
        ck_assert_int_eq(tests->trim_fill.status, EVD_TRIM_FILL_UNDEFINED);
    }
}
END_TEST

START_TEST(three_levels_are_not_filled) {
    const struct evd_meta_settings settings = {.measure = EVD_META_RR, .model = EVD_META_THREE_LEVEL};
    struct evd_meta_row *rows = bcg_rows();
    for (size_t i = 1; i < BCG_TRIALS; i++)
        rows[i].study_id.bytes[0] = (uint8_t)(i - 1);
    const struct evd_small_studies *tests = tests_of(evd_meta_analyse(settings, rows, BCG_TRIALS, &arena));
    ck_assert(tests->begg.is_defined);
    ck_assert_int_eq(tests->trim_fill.status, EVD_TRIM_FILL_NESTED);
}
END_TEST

EVD_TEST_MAIN("domain: small studies", trim_and_fill_imputes_seven_studies_of_passive_smoking,
              trim_and_fill_imputes_one_trial_of_bcg, r0_counts_the_run_of_extreme_results,
              mantel_haenszel_is_filled_by_inverse_variance, beggs_test_is_exact_without_ties,
              from_three_to_nine_studies_they_need_a_request, equal_effects_or_variances_leave_both_undefined,
              three_levels_are_not_filled)
