#include "../../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/identity/plan.h"

static struct evd_arena memory;
static struct evd_glossary *glossary;
static const evd_uuid form = {{1}};

/* Version `seq` is published at ten times its number. */
static void publish(int64_t seq, const char *name, const char *unit) {
    struct evd_listed_outcome pain = {.unit = evd_text_from(unit)}, itch = {.unit = EVD_TEXT("mm")};
    struct evd_question_option options[] = {{.id = EVD_TEXT("a"), .label = evd_text_from(name), .outcome = &pain},
                                            {.id = EVD_TEXT("b"), .label = EVD_TEXT("Itch"), .outcome = &itch}};
    struct evd_question list = {
        .id = EVD_TEXT("listed"), .measures = evd_name_of(EVD_MEASURE_LISTED_OUTCOME), .options = {options, 2}};
    const struct evd_form_version version = {
        .form = form, .seq = seq, .published_at = 10 * seq, .questions = {&list, 1}};
    evd_glossary_add(glossary, &version, &memory);
}

START_TEST(an_analysis_follows_the_corrections_of_its_unit_unless_it_may_mean_the_old_one) {
    static const struct {
        const char *unit, *factor, *expected;
        size_t outcomes;
        int64_t written_ms, read_ms;
    } cases[] = {
        {.unit = "mm", .outcomes = 1, .written_ms = 15, .read_ms = INT64_MAX, .expected = "points"},
        {.unit = "MM", .outcomes = 1, .written_ms = 15, .read_ms = 25, .expected = "cm"},
        {.unit = "mm", .outcomes = 1, .written_ms = 25, .read_ms = INT64_MAX, .expected = "mm"},
        {.unit = "inch", .outcomes = 1, .written_ms = 15, .read_ms = INT64_MAX, .expected = "inch"},
        {.unit = "mm", .outcomes = 2, .written_ms = 15, .read_ms = INT64_MAX, .expected = "mm"},
        {.unit = "mm", .factor = "10", .outcomes = 1, .written_ms = 15, .read_ms = INT64_MAX, .expected = "mm"},
    };
    struct evd_text outcomes[] = {EVD_TEXT("Pain"), EVD_TEXT("Itch")};
    evd_arena_init(&memory, EVD_MIB);
    glossary = evd_glossary_new(&memory);
    publish(1, "Pain", "mm");
    publish(2, "Pain", "cm");
    publish(3, "Ache", "points");
    evd_glossary_finish(glossary, &memory);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_analysis_scale scale = {.unit = EVD_TEXT("cm")};
        if (cases[i].factor != NULL) scale.factor = evd_text_from(cases[i].factor);
        struct evd_analysis_definition definition = {.form = form,
                                                     .outcomes = {outcomes, cases[i].outcomes},
                                                     .unit = evd_text_from(cases[i].unit),
                                                     .scales = {&scale, 1}};
        struct evd_analysis analysis = {.definition = &definition, .at = cases[i].written_ms};
        const struct evd_analysis_plan stored = {.analyses = {&analysis, 1}};
        const struct evd_analysis_plan *plan = evd_plan_labelled(&stored, glossary, cases[i].read_ms, NULL, &memory);
        ck_assert_str_eq(plan->analyses.items[0].definition->unit.bytes, cases[i].expected);
        ck_assert_uint_eq(plan->analyses.items[0].definition->scales.count, strcmp(cases[i].expected, "cm") != 0);
    }
    evd_arena_done(&memory);
}
END_TEST

START_TEST(an_update_keeps_a_renamed_outcome_under_either_name) {
    struct evd_text names[] = {EVD_TEXT("Pain"), EVD_TEXT("Ache"), EVD_TEXT("Itch")};
    struct evd_analysis_definition pain = {.form = form, .outcomes = {&names[0], 1}};
    struct evd_analysis analysis = {.definition = &pain, .at = 15};
    const struct evd_analysis_plan stored = {.analyses = {&analysis, 1}};
    evd_arena_init(&memory, EVD_MIB);
    glossary = evd_glossary_new(&memory);
    publish(1, "Pain", "mm");
    publish(2, "Ache", "mm");
    evd_glossary_finish(glossary, &memory);
    const struct evd_request_naming naming = {glossary, evd_plan_labelled(&stored, glossary, INT64_MAX, NULL, &memory),
                                              30, &memory};
    const struct evd_analysis_definition *replaced = naming.plan->analyses.items[0].definition;
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++) {
        const struct evd_analysis_definition request = {.form = form, .outcomes = {&names[i], 1}};
        const struct evd_analysis_definition *next = evd_definition_identify(&request, replaced, naming);
        const struct evd_term before = evd_named_outcome(EVD_NAMED_IDS(replaced), form, replaced->outcomes.items[0],
                                                         &memory),
                              after = evd_named_outcome(EVD_NAMED_IDS(next), form, next->outcomes.items[0], &memory);
        ck_assert_int_eq(evd_terms_equal(before, after), i < 2);
    }
    evd_arena_done(&memory);
}
END_TEST

EVD_TEST_MAIN("domain: corrected units", an_analysis_follows_the_corrections_of_its_unit_unless_it_may_mean_the_old_one,
              an_update_keeps_a_renamed_outcome_under_either_name)
