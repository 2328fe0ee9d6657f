#include "../../../domain/forms.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/results/dataset.h"
#include "evidenced/synthesis/domain/results/arm_name.h"
#include "evidenced/synthesis/domain/results/hints.h"

#include <stdio.h>

enum { OTHERS = 4 };

static const struct evd_hint_arm changes[OTHERS][2] = {{{-12, 10, 50}, {-5, 9, 50}},
                                                       {{-14, 11, 80}, {-6, 12, 78}},
                                                       {{-11, 9, 40}, {-5, 10, 41}},
                                                       {{-13, 10, 60}, {-7, 10, 62}}};
static const struct evd_hint_arm deaths[OTHERS][2] = {
    {{10, 0, 200}, {20, 0, 200}}, {{1, 0, 30}, {3, 0, 30}}, {{14, 0, 300}, {31, 0, 310}}, {{9, 0, 150}, {16, 0, 148}}};

/* The hint of one more study beside `count` usual ones, which must get none. */
static enum evd_hint hint_beside(struct evd_hint_row row, size_t count) {
    bool has_means = row.scale == EVD_META_SMD || row.scale == EVD_META_MD;
    struct evd_hint_row others[OTHERS], *rows[OTHERS + 1];
    for (size_t i = 0; i < count; i++) {
        others[i] = (struct evd_hint_row){.study = i + 1,
                                          .direction = -1,
                                          .scale = has_means ? EVD_META_SMD : EVD_META_OR,
                                          .type = has_means ? EVD_RESULT_CONTINUOUS : EVD_RESULT_DICHOTOMOUS};
        memcpy(others[i].arms, has_means ? changes[i] : deaths[i], sizeof others[i].arms);
        rows[i] = &others[i];
    }
    rows[count] = &row;
    evd_hints_find(rows, count + 1, NULL, &arena);
    for (size_t i = 0; i < count; i++)
        ck_assert_int_eq(others[i].hint, EVD_NO_HINT);
    return row.hint;
}

#define MEANS(...)  .type = EVD_RESULT_CONTINUOUS, .scale = EVD_META_SMD, .arms = {__VA_ARGS__}
#define EVENTS(...) .type = EVD_RESULT_DICHOTOMOUS, .scale = EVD_META_OR, .arms = {__VA_ARGS__}

START_TEST(a_row_gets_the_hint_that_names_its_slip) {
    begin();
    static const struct {
        struct evd_hint_row row;
        enum evd_hint expected;
    } cases[] = {
        {{MEANS({-12, 10, 70}, {-6, 10, 70})}, EVD_NO_HINT},
        {{MEANS({-12, 1.2, 70}, {-6, 1.2, 70})}, EVD_HINT_SMALL_SD},
        {{MEANS({-12, 1.2, 70}, {-6, 1.2, 70}), .time = {{1}}}, EVD_HINT_SMALL_SD},
        {{MEANS({-12, 1.2, 70}, {-6, 1.2, 70}), .unit = {{1}}}, EVD_HINT_LARGE_SMD},
        {{MEANS({-12, 1.2, 70}, {-6, 1.2, 70}), .outcome = {{1}}}, EVD_NO_HINT},
        {{MEANS({-1.2, 1, 70}, {-0.6, 1, 70}), .unit = {{1}}}, EVD_NO_HINT},
        {{MEANS({-12, 0, 70}, {-6, 0, 70})}, EVD_HINT_SMALL_SD},
        {{MEANS({-12, 84, 70}, {-6, 84, 70})}, EVD_HINT_LARGE_SD},
        {{MEANS({-12, 100, 70}, {-6, 10, 70})}, EVD_HINT_UNEQUAL_SDS},
        {{MEANS({-12, 10, 700}, {-6, 10, 70})}, EVD_HINT_UNEQUAL_SIZES},
        {{MEANS({12, 10, 70}, {-6, 10, 70})}, EVD_HINT_SIGN},
        {{MEANS({-120, 10, 70}, {-6, 10, 70})}, EVD_HINT_DECIMAL_POINT},
        {{MEANS({-6, 10, 70}, {-12, 10, 70})}, EVD_HINT_SWAPPED},
        {{MEANS({-6, 10, 70}, {-12, 10, 70}), .direction = 1}, EVD_NO_HINT},
        {{MEANS({-50, 10, 70}, {-30, 10, 70})}, EVD_HINT_OUTLIER},
        {{MEANS({-12, 10, 50}, {-5, 9, 50})}, EVD_HINT_SAME_NUMBERS},
        {{MEANS({-12, 10, 50}, {-5, 9, 50}), .study = 1}, EVD_NO_HINT},
        {{.type = EVD_RESULT_ESTIMATE, .scale = EVD_META_MD, .estimate = 6, .variance = 2}, EVD_HINT_SWAPPED},
        {{EVENTS({10, 0, 200}, {20, 0, 200})}, EVD_HINT_SAME_NUMBERS},
        {{EVENTS({1, 0, 30}, {3, 0, 30})}, EVD_NO_HINT},
        {{EVENTS({0, 0, 30}, {0, 0, 30})}, EVD_NO_HINT},
        {{EVENTS({110, 0, 200}, {20, 0, 200})}, EVD_HINT_DECIMAL_POINT},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        enum evd_hint hint = hint_beside(cases[i].row, OTHERS);
        ck_assert_msg(hint == cases[i].expected, "case %zu: %s", i, evd_hint_code(hint));
    }
    ck_assert_int_eq(hint_beside((struct evd_hint_row){MEANS({-6, 10, 70}, {-12, 10, 70})}, 2), EVD_NO_HINT);
    end();
}
END_TEST

START_TEST(an_estimate_is_compared_with_its_interval_beyond_rounding) {
    begin();
    static const struct {
        const char *type, *value, *lower, *upper;
        enum evd_hint expected;
    } cases[] = {{"HR", "0.80", "0.60", "1.07", EVD_NO_HINT},    {"HR", "0.80", "0.60", "1.70", EVD_HINT_OFF_CENTRE},
                 {"OR", "4.00", "1.00", "16.00", EVD_NO_HINT},   {"MD", "4.00", "1.00", "16.00", EVD_HINT_OFF_CENTRE},
                 {"RR", "1.0", "1.0", "1.1", EVD_NO_HINT},       {"MD", "2.0", "1.0", "5.0", EVD_HINT_OFF_CENTRE},
                 {"RD", "-0.08", "-0.12", "-0.04", EVD_NO_HINT}, {"RD", "-0.5", "-0.9", "-0.1", EVD_HINT_PERCENT}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_reported reported = {.values = {[EVD_MEASURE_ESTIMATE_TYPE] = evd_text_from(cases[i].type),
                                                         [EVD_MEASURE_CI_LOWER] = evd_text_from(cases[i].lower),
                                                         [EVD_MEASURE_CI_UPPER] = evd_text_from(cases[i].upper)}};
        struct evd_result result = {
            .type = EVD_RESULT_ESTIMATE, .reported = &reported, .value = evd_text_from(cases[i].value)};
        ck_assert_int_eq(evd_result_derive(&result, &arena), EVD_NOT_OMITTED);
        ck_assert_msg(evd_hint_of_result(&result, &arena) == cases[i].expected, "case %zu", i);
    }
    end();
}
END_TEST

START_TEST(a_quote_that_names_only_the_other_spread_is_a_hint) {
    begin();
    static const struct {
        const char *quote;
        bool says_se, says_sd;
    } cases[] = {{"4.1 (SE 0.3)", true, false},
                 {"mean ± s.e.m.", true, false},
                 {"Standard errors in brackets", true, false},
                 {"mean±sem", true, false},
                 {"4.1 (SD=2)", false, true},
                 {"SD 2, SEM 0.3", false, false},
                 {"se observó, sem dor", false, false},
                 {"DOSE of LSD, SES", false, false}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_quote quote = {.text = evd_text_from(cases[i].quote)};
        const struct evd_annotation_revision revision = {.quotes = {&quote, 1}};
        const struct evd_dataset_answer answer = {.revision = &revision};
        const struct evd_reported reported = {.answers = {[EVD_MEASURE_SD] = &answer, [EVD_MEASURE_SE] = &answer}};
        struct evd_result result = {
            .type = EVD_RESULT_CONTINUOUS, .reported = &reported, .method = EVD_SPREAD_REPORTED};
        ck_assert_int_eq(evd_hint_of_result(&result, &arena), cases[i].says_se ? EVD_HINT_QUOTE_SAYS_SE : EVD_NO_HINT);
        result.method = EVD_SPREAD_FROM_SE;
        ck_assert_int_eq(evd_hint_of_result(&result, &arena), cases[i].says_sd ? EVD_HINT_QUOTE_SAYS_SD : EVD_NO_HINT);
    }
    end();
}
END_TEST

START_TEST(a_printed_percentage_is_compared_with_n) {
    begin();
    static const struct {
        const char *printed, *count, *size;
        bool differs;
    } cases[] = {{"5 (20)", "5", "60", true},
                 {"5 (20)", "5", "25", false},
                 {"5 (20)", "5", "20", false},
                 {"5 (20)", "6", "60", false},
                 {"5 (8)", "5", "60", false},
                 {"5 (8.3)", "5", "60", false},
                 {"5 (8·5)", "5", "60", true},
                 {"2 (66,6 %)", "2", "3", false},
                 {"20% (5)", "5", "60", true},
                 {"1,200 [12.0%]", "1200", "10000", false},
                 {"1,200 [12.0%]", "1200", "9000", true},
                 {"Printed as 5 (20%)", "5", "60", true},
                 {"15 (20%) and 2.5 (20%)", "5", "60", false},
                 {"5 (20%) and 5 (8%) died", "5", "60", false},
                 {"as in trial 5 (20)", "5", "60", false},
                 {"5 (", "5", "60", false}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_quote quote = {.text = evd_text_from(cases[i].printed)};
        const struct evd_annotation_revision revisions[] = {
            {.quotes = {&quote, 1}}, {.notes = quote.text, .marks = &(struct evd_answer_marks){0}}};
        const struct evd_reported reported = {.values = {[EVD_MEASURE_PARTICIPANTS] = evd_text_from(cases[i].size)}};
        for (size_t at = 0; at < 2; at++) {
            const struct evd_dataset_answer answer = {.revision = &revisions[at]};
            const struct evd_result result = {.type = EVD_RESULT_DICHOTOMOUS,
                                              .reported = &reported,
                                              .answer = &answer,
                                              .value = evd_text_from(cases[i].count)};
            const enum evd_hint expected =
                cases[i].differs && at == 0 ? EVD_HINT_OTHER_SHARE : EVD_NO_HINT; /* a note is not read */
            ck_assert_msg(evd_hint_of_result(&result, &arena) == expected, "case %zu", i);
        }
    }
    end();
}
END_TEST

START_TEST(an_arm_loses_its_dose_and_nothing_else) {
    begin();
    FILE *file = fopen("tests/fixtures/arm-names.tsv", "r");
    char line[200];
    ck_assert_ptr_nonnull(file);
    while (fgets(line, sizeof line, file) != NULL) {
        const struct evd_text name = {line, strcspn(line, "\t")};
        ck_assert_msg(
            evd_text_equal(evd_arm_without_dose(name, &arena), evd_text_trim(evd_text_from(line + name.size_bytes))),
            "%s", line);
    }
    ck_assert_int_eq(fclose(file), 0);
    end();
}
END_TEST

EVD_TEST_MAIN("domain: hints", a_row_gets_the_hint_that_names_its_slip,
              an_estimate_is_compared_with_its_interval_beyond_rounding,
              a_quote_that_names_only_the_other_spread_is_a_hint, a_printed_percentage_is_compared_with_n,
              an_arm_loses_its_dose_and_nothing_else)
