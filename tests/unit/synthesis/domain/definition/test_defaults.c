#include "../../../../support/test.h"
#include "evidenced/base/array.h"
#include "evidenced/records/level.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/definition/defaults.h"

static struct evd_arena arena;
static const struct evd_review_methods reml = {.model.value = EVD_POOLING_REML};

static struct evd_analysis_definition completed(int measure, const char *given, struct evd_analysis_context context) {
    struct evd_text key = evd_text_from(given);
    const struct evd_analysis_definition definition = {.measure = evd_name_of(measure)};
    return evd_definition_with_defaults(&definition, (struct evd_texts){&key, 1}, context, &arena);
}

START_TEST(a_proportion_gets_the_glmm_unless_the_request_has_that_member) {
    const struct evd_analysis_context context = {.methods = &reml, .level = EVD_RECORDS_LEVEL};
    ck_assert(completed(EVD_EFFECT_PROPORTION, "name", context).glmm);
    ck_assert(!completed(EVD_EFFECT_PROPORTION, "glmm", context).glmm);
    ck_assert(!completed(EVD_EFFECT_RR, "name", context).glmm);
}
END_TEST

START_TEST(no_default_needs_a_higher_level_than_the_stores) {
    for (int level = EVD_RECORDS_FLOOR; level <= EVD_RECORDS_LEVEL; level++) {
        const struct evd_analysis_context context = {.methods = &reml, .level = level};
        const struct evd_analysis_definition definition = completed(EVD_EFFECT_PROPORTION, "name", context);
        ck_assert_int_le(evd_analysis_level(&definition), level);
    }
}
END_TEST

START_TEST(a_sensitivity_analysis_takes_the_choices_of_its_main_analysis) {
    const struct evd_analysis_definition whole = {.critical_risk = evd_name_of(EVD_CRITICAL_INCLUDED)};
    const struct evd_analysis_context context = {.methods = &reml, .main_analysis = &whole, .level = EVD_RECORDS_LEVEL};
    const struct evd_analysis_definition part = completed(EVD_EFFECT_RR, "name", context);
    ck_assert_int_eq(part.critical_risk.value, EVD_CRITICAL_INCLUDED);
    ck_assert_int_eq(part.prediction.value, 0);
}
END_TEST

START_TEST(a_form_that_has_left_every_stage_does_not_judge_a_new_analysis) {
    struct evd_glossary_form former = {.id = {{1}}, .judges_bias = true},
                             staged = {.id = {{2}}, .judges_bias = true, .next = &former};
    const struct evd_glossary glossary = {.forms = &staged};
    struct evd_analysis_context context = {.methods = &reml, .glossary = &glossary};
    evd_arena_init(&arena, EVD_MIB);
    ck_assert(evd_uuid_is_nil(completed(EVD_EFFECT_RR, "name", context).bias_form));
    context.staged_forms = (struct evd_uuids){&staged.id, 1};
    ck_assert(evd_uuid_equal(completed(EVD_EFFECT_RR, "name", context).bias_form, staged.id));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_new_analysis_sorts_new_names_only_into_its_sides) {
    struct evd_intervention interventions[] = {
        {.id = EVD_TEXT("other")}, {.id = EVD_TEXT("drug")}, {.id = EVD_TEXT("placebo")}, {.id = EVD_TEXT("new")}};
    struct evd_arm_assignment arms[] = {{.arm = EVD_TEXT("Heparin"), .intervention = EVD_TEXT("other")},
                                        {.arm = EVD_TEXT("Aspirin"), .intervention = EVD_TEXT("drug")},
                                        {.arm = EVD_TEXT("Placebo"), .intervention = EVD_TEXT("placebo")},
                                        {.arm = EVD_TEXT("Sham")},
                                        {.arm = EVD_TEXT("Heparin 5 mg"), .intervention = EVD_TEXT("other")},
                                        {.arm = EVD_TEXT("ASA"), .intervention = EVD_TEXT("new")}};
    const struct evd_arm_sorting stored = {.interventions = {interventions, 1}, .arms = {arms, 1}},
                                 sent = {.interventions = {interventions, 4}, .arms = {arms, EVD_COUNT_OF(arms)}};
    const struct evd_analysis_definition sides = {.intervention = EVD_TEXT("drug"), .comparator = EVD_TEXT("placebo")};
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_arm_sorting *kept = evd_arm_sorting_of_sides(&sent, &stored, &sides, &arena);
    ck_assert_uint_eq(kept->interventions.count, 3);
    ck_assert_uint_eq(kept->arms.count, 4);
    for (size_t i = 0; i < kept->arms.count; i++)
        ck_assert(evd_text_equal(kept->arms.items[i].arm, arms[i].arm));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: a new analysis", a_proportion_gets_the_glmm_unless_the_request_has_that_member,
              no_default_needs_a_higher_level_than_the_stores,
              a_sensitivity_analysis_takes_the_choices_of_its_main_analysis,
              a_form_that_has_left_every_stage_does_not_judge_a_new_analysis,
              a_new_analysis_sorts_new_names_only_into_its_sides)
