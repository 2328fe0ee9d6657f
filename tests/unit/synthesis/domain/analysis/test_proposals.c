#include "../../../../support/test.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/proposals.h"

static struct evd_arena arena;

static struct evd_term term(const char *name) {
    return evd_term_of(evd_text_from(name), &arena);
}

/* For one study that reports pain at two times and in two units. `first` is the result that arrives first. */
static struct evd_analysis_proposals propose(size_t first) {
    static const char *const times[] = {"4 weeks", "12 weeks"}, *const units[] = {"cm", "mm"};
    struct evd_study_arm arms[] = {{.name = term("Aspirin")}, {.name = term("Placebo"), .is_control = true}};
    struct evd_study_result results[8];
    for (size_t i = 0; i < EVD_COUNT_OF(results); i++) {
        const size_t at = first + i;
        results[i] = (struct evd_study_result){.type = EVD_RESULT_CONTINUOUS,
                                               .arm = &arms[at / 4 % 2],
                                               .outcome = term("Pain"),
                                               .time = evd_term_of_time(evd_text_from(times[at % 2]), &arena),
                                               .unit = term(units[at / 2 % 2])};
    }
    struct evd_study_data study = {
        .id = {{1}}, .arms = arms, .arm_count = 2, .results = results, .result_count = EVD_COUNT_OF(results)};
    struct evd_form_data form = {.id = {{2}}, .has_results = true, .studies = &study, .study_count = 1};
    struct evd_arm_sorting sorting = {0};
    const struct evd_analysis_plan plan = {.sorting = &sorting};
    return evd_analyses_propose(&plan, &(struct evd_review_data){.arena = &arena, .forms = &form}, &arena);
}

START_TEST(tied_times_and_units_do_not_follow_the_order_of_a_studys_results) {
    evd_arena_init(&arena, 16 * EVD_MIB);
    for (size_t first = 0; first < 4; first++) {
        const struct evd_analysis_proposals view = propose(first);
        ck_assert_uint_eq(view.proposals.count, 1);
        const struct evd_analysis_proposal *proposal = view.proposals.items;
        const struct evd_reported_outcome *outcome = view.forms.items[0].outcomes.items;
        ck_assert(evd_text_equal(proposal->definition->name, EVD_TEXT("Pain at 4 weeks")));
        ck_assert(evd_text_equal(proposal->definition->unit, EVD_TEXT("cm")));
        ck_assert(evd_text_equal(proposal->times.items[0].name, EVD_TEXT("4 weeks")));
        ck_assert(evd_text_equal(proposal->units.items[0].name, EVD_TEXT("cm")));
        ck_assert(evd_text_equal(outcome->times.items[0].name, EVD_TEXT("4 weeks")));
        ck_assert(evd_text_equal(outcome->units.items[0].name, EVD_TEXT("cm")));
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: proposed analyses", tied_times_and_units_do_not_follow_the_order_of_a_studys_results)
