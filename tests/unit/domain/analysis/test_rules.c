#include "../../../support/test.h"
#include "domain/analysis/rules.h"

enum { NAMES = 40, STUDIES = 3, ASSIGNMENTS = 30, OUTCOMES = 2 };

static struct evd_arena arena = {.cap_bytes = 64 << 20};
static struct evd_test_random seeded;

static size_t below(size_t bound) {
    uint32_t number;
    seeded.random.fill(seeded.random.self, (uint8_t *)&number, sizeof number);
    return number % bound;
}

static struct evd_text name_of(size_t number) {
    return evd_text_print(&arena, "Outcome %zu", number);
}

/* Number 0 is the nil id, which stands for all studies. */
static evd_uuid study_of(size_t number) {
    return (evd_uuid){.bytes = {(uint8_t)number}};
}

static struct evd_analysis_rules random_rules(void) {
    static const struct evd_form_data form;
    static const struct evd_review_data data;
    static struct evd_arm_sorting arms;
    static struct evd_name_assignment assignments[ASSIGNMENTS];
    static struct evd_outcome_sorting sorting = {.outcomes = {assignments, ASSIGNMENTS}};
    static struct evd_text outcomes[OUTCOMES];
    static struct evd_analysis_definition definition = {.outcomes = {outcomes, OUTCOMES},
                                                        .measure.value = EVD_EFFECT_MD};
    static struct evd_analysis analysis = {.definition = &definition};
    static const struct evd_analysis_plan plan = {
        .sorting = &arms, .outcome_sorting = &sorting, .analyses = {&analysis, 1}};
    for (size_t i = 0; i < OUTCOMES; i++)
        outcomes[i] = name_of(below(NAMES));
    for (size_t i = 0; i < ASSIGNMENTS; i++)
        assignments[i] =
            (struct evd_name_assignment){.name = name_of(below(NAMES)),
                                         .study = study_of(below(STUDIES)),
                                         .sorted_as = below(4) == 0 ? EVD_TEXT("") : name_of(below(NAMES))};
    return evd_analysis_rules_of(&definition, &plan, &form, &data, &arena);
}

START_TEST(the_filter_of_outcomes_changes_no_answer) {
    size_t found_count = 0;
    evd_test_random_init(&seeded, 1);
    for (size_t round = 0; round < 100; round++) {
        const struct evd_analysis_rules rules = random_rules();
        struct evd_analysis_rules unfiltered = rules;
        unfiltered.outcome_bits = UINT64_MAX;
        for (size_t i = 0; i < (size_t)NAMES * STUDIES; i++) {
            const struct evd_term name = evd_term_of(name_of(i % NAMES), &arena);
            const bool is_found = evd_analysis_has_outcome(&unfiltered, study_of(i / NAMES), name);
            ck_assert(evd_analysis_has_outcome(&rules, study_of(i / NAMES), name) == is_found);
            found_count += is_found;
        }
    }
    ck_assert_uint_gt(found_count, (size_t)100 * OUTCOMES * STUDIES / 2);
}
END_TEST

EVD_TEST_MAIN("domain: the rules of an analysis", the_filter_of_outcomes_changes_no_answer)
