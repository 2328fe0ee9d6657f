/* The expected risks of an OR are R's plogis(qlogis(p) + log(OR)), and those of an HR are pexp(HR * qexp(p)). */
#include "evidence.h"

#include "evidenced/base/array.h"

#include <math.h>

static struct evd_absolute_effect effect_of(enum evd_meta_measure measure, const double effect[3], double assumed) {
    return evd_absolute_effect_of(
        measure, (struct evd_meta_shown){.estimate = effect[0], .lower = effect[1], .upper = effect[2]}, assumed);
}

static void expect(struct evd_meta_shown shown, double factor, const double expected[3], double offset) {
    ck_assert_double_eq_tol(shown.estimate * factor, expected[0] + offset, 1e-5);
    ck_assert_double_eq_tol(shown.lower * factor, expected[1] + offset, 1e-5);
    ck_assert_double_eq_tol(shown.upper * factor, expected[2] + offset, 1e-5);
}

START_TEST(the_examples_of_the_cochrane_handbook_give_24_and_62_fewer) {
    ck_assert_int_eq(lround(1000 * effect_of(EVD_META_RR, (double[]){0.92, 0.9, 1}, 0.3).difference.estimate), -24);
    ck_assert_int_eq(lround(1000 * effect_of(EVD_META_OR, (double[]){0.73, 0.5, 1}, 0.3).difference.estimate), -62);
}
END_TEST

START_TEST(each_measure_converts_its_estimate_and_limits) {
    static const struct {
        enum evd_meta_measure measure;
        bool is_capped;
        double assumed, effect[3], per_1000[3];
    } cases[] = {
        {EVD_META_RR, false, 0.3, {0.92, 0.8, 1.05}, {276, 240, 315}},
        {EVD_META_RR, true, 0.6, {1.5, 1.1, 2}, {900, 660, 1000}},
        {EVD_META_OR, false, 0.3, {0.73, 0.54, 1.1}, {238.302503, 187.935035, 320.388350}},
        {EVD_META_PETO_OR, false, 0.05, {2, 1.2, 3.5}, {95.238095, 59.405941, 155.555556}},
        {EVD_META_HR, false, 0.4, {0.7, 0.5, 1.2}, {300.631810, 225.403331, 458.271729}},
        {EVD_META_RD, false, 0.3, {-0.05, -0.12, 0.02}, {250, 180, 320}},
        {EVD_META_RD, true, 0.04, {-0.03, -0.07, 0.01}, {10, 0, 50}},
        {EVD_META_RD, true, 0, {0.01, -0.01, 0.03}, {10, 0, 30}},
        {EVD_META_IRR, false, 1.5, {0.8, 0.6, 1.1}, {1200, 900, 1650}},
        {EVD_META_ROM, false, 0.04, {0.8, 0.5, 1.25}, {32, 20, 50}},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_absolute_effect absolute = effect_of(cases[i].measure, cases[i].effect, cases[i].assumed);
        expect(absolute.intervention, 1000, cases[i].per_1000, 0);
        expect(absolute.difference, 1000, cases[i].per_1000, -1000 * cases[i].assumed);
        ck_assert_msg(absolute.is_capped == cases[i].is_capped, "case %zu", i);
    }
}
END_TEST

START_TEST(a_reversed_outcome_or_scale_swaps_the_limits) {
    const struct evd_absolute_effect alive =
        evd_absolute_effect_complement(effect_of(EVD_META_RR, (double[]){0.92, 0.8, 1.05}, 0.3));
    ck_assert_double_eq_tol(alive.comparator, 0.7, 1e-12);
    expect(alive.intervention, 1000, (double[]){724, 685, 760}, 0);
    expect(alive.difference, 1000, (double[]){24, -15, 60}, 0);
    expect(effect_of(EVD_META_SMD, (double[]){-0.5, -0.8, 0.1}, 10).difference, 1, (double[]){-5, -8, 1}, 0);
    expect(effect_of(EVD_META_SMD, (double[]){-0.5, -0.8, 0.1}, -10).difference, 1, (double[]){5, -1, 8}, 0);
}
END_TEST

START_TEST(nothing_is_given_that_the_numbers_do_not_determine) {
    const double effect[] = {0.5, 0.4, 0.6};
    for (enum evd_meta_measure measure = 0; measure < EVD_META_MEASURE_COUNT; measure++) {
        const struct evd_absolute_effect absolute = effect_of(measure, effect, NAN);
        ck_assert(!absolute.has_comparator);
        ck_assert_int_eq(absolute.has_intervention,
                         measure == EVD_META_PROPORTION || measure == EVD_META_FREEMAN_TUKEY);
        ck_assert_int_eq(absolute.has_difference,
                         measure == EVD_META_RD || measure == EVD_META_MD || measure == EVD_META_NMD);
    }
    ck_assert(!effect_of(EVD_META_RR, effect, 0).has_difference);
    ck_assert(!effect_of(EVD_META_OR, effect, 1).has_difference);
    ck_assert(!effect_of(EVD_META_HR, effect, 1.5).has_difference);
}
END_TEST

START_TEST(a_small_risk_or_difference_is_counted_per_10000) {
    static const struct {
        double risk, ratio;
        int per;
    } cases[] = {{0.3, 0.92, 1000}, {0.3, 1, 1000}, {0.002, 0.9, 10000}, {0.0004, 3, 10000}, {0.002, 0.1, 10000}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_int_eq(effect_of(EVD_META_RR, (double[]){cases[i].ratio, 0.01, 3}, cases[i].risk).per, cases[i].per);
}
END_TEST

EVD_TEST_MAIN("domain: absolute effects", the_examples_of_the_cochrane_handbook_give_24_and_62_fewer,
              each_measure_converts_its_estimate_and_limits, a_reversed_outcome_or_scale_swaps_the_limits,
              nothing_is_given_that_the_numbers_do_not_determine, a_small_risk_or_difference_is_counted_per_10000)
