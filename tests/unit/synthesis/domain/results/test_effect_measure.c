/* What every row of the table of measures must satisfy. */
#include "../../../../support/test.h"
#include "evidenced/synthesis/domain/analysis/meta_row.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"

#include <stdlib.h>

START_TEST(each_stored_measure_has_one_row_without_a_flag) {
    size_t counts[EVD_END_OF_effect_measure] = {0};
    for (enum evd_meta_measure id = 0; id < EVD_META_MEASURE_COUNT; id++) {
        const struct evd_meta_measure_info *measure = evd_meta_measure_info(id);
        counts[measure->stored] += measure->flag == NULL;
        ck_assert_int_eq(evd_effect_measure_info(measure->stored) == measure, measure->flag == NULL);
        ck_assert(evd_effect_measure_is_from(measure->stored, measure->source));
    }
    for (int stored = 0; stored < EVD_END_OF_effect_measure; stored++)
        ck_assert_uint_eq(counts[stored], stored != EVD_NONE_OF_effect_measure);
}
END_TEST

START_TEST(an_unknown_measure_has_no_row_and_no_traits) {
    ck_assert_ptr_null(evd_effect_measure_info(0));
    ck_assert_ptr_null(evd_meta_measure_named(EVD_TEXT("")));
    ck_assert(!evd_effect_measure_is_ratio(0));
    ck_assert(!evd_effect_measure_is_from(0, EVD_RESULT_DICHOTOMOUS));
}
END_TEST

START_TEST(each_row_has_its_own_names) {
    for (enum evd_meta_measure id = 0; id < EVD_META_MEASURE_COUNT; id++) {
        const struct evd_meta_measure_info *measure = evd_meta_measure_info(id);
        ck_assert(measure->heading != NULL && measure->label != NULL && measure->metafor != NULL);
        /* A proportion is one on either scale. */
        ck_assert_ptr_eq(evd_meta_measure_named(evd_text_from(measure->name)),
                         id == EVD_META_FREEMAN_TUKEY ? evd_meta_measure_info(EVD_META_PROPORTION) : measure);
    }
}
END_TEST

START_TEST(no_effect_is_zero_on_the_analysis_scale) {
    for (enum evd_meta_measure id = 0; id < EVD_META_MEASURE_COUNT; id++) {
        const struct evd_meta_measure_info *measure = evd_meta_measure_info(id);
        if (measure->no_effect == NULL)
            ck_assert(!measure->has_comparator);
        else
            ck_assert_double_eq(evd_meta_to_natural(id, 0), strtod(measure->no_effect, NULL));
    }
}
END_TEST

START_TEST(the_traits_of_a_row_agree) {
    for (enum evd_meta_measure id = 0; id < EVD_META_MEASURE_COUNT; id++) {
        const struct evd_meta_measure_info *measure = evd_meta_measure_info(id);
        ck_assert_int_eq(measure->is_ratio, measure->has_comparator && measure->scale == EVD_META_LOG);
        ck_assert_int_eq(measure->assumption != EVD_ASSUMES_NOTHING,
                         measure->has_comparator && !measure->is_normalised);
        ck_assert_int_eq(measure->change_scores != EVD_CHANGES_NOT_APPLICABLE, measure->kind == EVD_META_MEANS);
        ck_assert_int_eq(measure->strata != EVD_STRATA_INVERSE_VARIANCE, evd_meta_kind_has_counts(measure->kind));
    }
}
END_TEST

START_TEST(forms_accept_the_estimate_types_of_the_table) {
    for (enum evd_meta_measure id = 0; id < EVD_META_MEASURE_COUNT; id++) {
        const struct evd_meta_measure_info *measure = evd_meta_measure_info(id);
        struct evd_text option = evd_name_text(&evd_names_effect_measure, evd_name_of((int)measure->stored));
        if (measure->flag != NULL) option = evd_text_from(measure->flag);
        ck_assert_int_eq(evd_measure_knows_option(EVD_MEASURE_ESTIMATE_TYPE, option), measure->is_estimate_type);
    }
}
END_TEST

START_TEST(each_row_has_a_formula_that_corrects_a_zero_as_the_row_says) {
    struct evd_meta_row row = {.data = {.intervention = {.events = 0, .n = 20, .mean = 4, .sd = 1, .time = 50},
                                        .comparator = {.events = 5, .n = 20, .mean = 5, .sd = 1, .time = 50},
                                        .r = 0.3,
                                        .se = 0.1}};
    for (enum evd_meta_measure id = 0; id < EVD_META_MEASURE_COUNT; id++) {
        const struct evd_meta_measure_info *measure = evd_meta_measure_info(id);
        row.data.kind = measure->kind;
        const struct evd_meta_effect effect = evd_meta_row_effect(&row, id);
        ck_assert_int_eq(effect.estimability, EVD_META_ESTIMABLE);
        ck_assert_int_eq(effect.is_corrected, measure->correction != EVD_CORRECTS_NOTHING);
    }
}
END_TEST

EVD_TEST_MAIN("domain: effect measures", each_stored_measure_has_one_row_without_a_flag,
              an_unknown_measure_has_no_row_and_no_traits, each_row_has_its_own_names,
              no_effect_is_zero_on_the_analysis_scale, the_traits_of_a_row_agree,
              forms_accept_the_estimate_types_of_the_table, each_row_has_a_formula_that_corrects_a_zero_as_the_row_says)
