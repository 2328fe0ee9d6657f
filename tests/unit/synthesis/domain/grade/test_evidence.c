#include "evidence.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/grade/proposals.h"

static const struct evd_grade_row plain = {.outcome = TEXT("Pain")};

static struct evd_evidence evidence_of(const struct evd_grade_row *row, const struct evd_pooling *pooling) {
    return evd_evidence_of(row, pooling, test_arena());
}

START_TEST(trials_without_events_count_and_give_their_control_risk) {
    const struct evd_meta_data trials[] = {counts(5, 50, 10, 50),
                                           counts(0, 30, 0, 30),
                                           counts(9, 100, 40, 100),
                                           counts(1, 10, 1, 10),
                                           {.kind = EVD_META_ESTIMATE, .se = 1}};
    const struct evd_evidence evidence = evidence_of(&plain, pooling_of(EVD_META_RR, trials, EVD_COUNT_OF(trials)));
    ck_assert_uint_eq(evidence.study_count, 5);
    ck_assert_uint_eq(evidence.unestimated_count, 1);
    ck_assert_uint_eq(evidence.unsized_count, 1);
    ck_assert_double_eq(evidence.participants, 380);
    ck_assert_double_eq_tol(evidence.effects[0].absolute.comparator, 0.15, 1e-12);
}
END_TEST

START_TEST(a_divided_control_arm_counts_once) {
    struct evd_meta_data rows[] = {counts(5, 50, 10, 25), counts(6, 50, 10, 25), counts(5, 100, 10, 100)};
    rows[0].has_divided_arm = rows[1].has_divided_arm = true;
    const struct evd_evidence evidence = evidence_of(&plain, pooling_of(EVD_META_RR, rows, EVD_COUNT_OF(rows)));
    ck_assert_uint_eq(evidence.study_count, 2);
    ck_assert_double_eq(evidence.participants, 350);
    ck_assert_double_eq_tol(evidence.effects[0].absolute.comparator, 0.25, 1e-12);
}
END_TEST

START_TEST(a_row_takes_the_total_or_one_subtotal) {
    const struct evd_meta_data trials[] = {counts(5, 50, 10, 50), counts(9, 100, 40, 100)};
    struct evd_pooling *pooling = pooling_of(EVD_META_RR, trials, 2);
    struct evd_meta_row rows[] = {pooling->meta.rows[0], pooling->meta.rows[1]};
    struct evd_meta_settings settings = {.has_subgroups = true, .totals = EVD_META_SUBTOTALS_ONLY};
    rows[0].subgroup = EVD_TEXT("Men");
    rows[1].subgroup = EVD_TEXT("Women");
    pooling->meta = evd_meta_analyse(settings, rows, 2, test_arena());
    const struct evd_grade_row women = {.subgroup = TEXT("Women")}, children = {.subgroup = TEXT("Children")};
    ck_assert_double_eq(evidence_of(&women, pooling).participants, 200);
    ck_assert_double_eq_tol(evidence_of(&women, pooling).effects[0].absolute.intervention.estimate, 0.09, 1e-9);
    ck_assert_str_eq(evidence_of(&children, pooling).problem, "The analysis has no such subgroup.");
    ck_assert_str_eq(evidence_of(&plain, pooling).problem, "The analysis pools only within subgroups.");
    settings.totals = EVD_META_NO_TOTALS;
    pooling->meta = evd_meta_analyse(settings, rows, 2, test_arena());
    ck_assert_str_eq(evidence_of(&women, pooling).problem, "The analysis does not pool its studies.");
}
END_TEST

static bool has_digest(const struct evd_grade_row *row, const struct evd_pooling *pooling, evd_uuid digest) {
    const struct evd_evidence evidence = evidence_of(row, pooling);
    return evd_uuid_equal(evd_evidence_digest(&evidence, test_arena()), digest);
}

START_TEST(the_digest_follows_the_numbers_and_not_their_names_or_order) {
    const struct evd_meta_data a = counts(5, 50, 10, 50), b = counts(9, 100, 40, 100), empty = counts(0, 9, 0, 9);
    struct evd_pooling *pooling = pooling_of(EVD_META_RR, (struct evd_meta_data[]){a, b}, 2);
    const struct evd_evidence evidence = evidence_of(&plain, pooling);
    const evd_uuid digest = evd_evidence_digest(&evidence, test_arena());
    struct evd_assumed_risk risk = {.per_1000 = TEXT("100"), .source = TEXT("A registry")};
    ck_assert(has_digest(&(struct evd_grade_row){.outcome = TEXT("Ache")}, pooling, digest));
    ck_assert(has_digest(&plain, pooling_of(EVD_META_RR, (struct evd_meta_data[]){b, a}, 2), digest));
    ck_assert(!has_digest(&plain, pooling_of(EVD_META_RR, (struct evd_meta_data[]){a, b, empty}, 3), digest));
    ck_assert(!has_digest(&(struct evd_grade_row){.risks = {&risk, 1}}, pooling, digest));
    ck_assert(!has_digest(&(struct evd_grade_row){.important_per_1000 = TEXT("5")}, pooling, digest));
    pooling->view.rows.items[1].risk = EVD_TEXT("High");
    ck_assert(!has_digest(&plain, pooling, digest));
}
END_TEST

START_TEST(the_digest_is_that_which_stored_ratings_have) {
    const struct evd_evidence evidence = evidence_of(&plain, pooled_as(EVD_META_RR, (double[]){0.5, 0.4, 0.6}));
    char text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(evd_evidence_digest(&evidence, test_arena()), text);
    ck_assert_str_eq(text, "cf801da9-4a15-8071-805d-d9c597b9895f");
}
END_TEST

static struct evd_assumed_risk overall = {.is_overall = true};
static const struct evd_grade_row of_overall = {.risks = {&overall, 1}};

static double per_1000(const struct evd_grade_row *row, const struct evd_pooling *pooling) {
    return 1000 * evidence_of(row, pooling).effects[0].absolute.comparator;
}

START_TEST(one_more_trial_without_events_hardly_moves_the_overall_risk) {
    const struct evd_meta_data trials[] = {counts(20, 1000, 50, 1000), counts(9, 700, 20, 700), counts(0, 300, 1, 300),
                                           counts(0, 500, 0, 500),     counts(0, 400, 0, 400),  counts(0, 400, 0, 400),
                                           counts(0, 20, 0, 20)};
    ck_assert_double_eq_tol(per_1000(&plain, pooling_of(EVD_META_RR, trials, 6)), 1.7, 0.05);
    ck_assert_double_eq_tol(per_1000(&plain, pooling_of(EVD_META_RR, trials, 7)), 21.4, 0.05);
    ck_assert_double_eq_tol(per_1000(&of_overall, pooling_of(EVD_META_RR, trials, 6)), 21.5, 0.05);
    ck_assert_double_eq_tol(per_1000(&of_overall, pooling_of(EVD_META_RR, trials, 7)), 21.4, 0.05);
}
END_TEST

START_TEST(a_case_control_study_gives_no_risk) {
    const struct evd_meta_data studies[] = {counts(120, 200, 95, 200), counts(9, 100, 4, 100), counts(9, 100, 6, 100)};
    const struct evd_pooled_row details[3] = {{.design = EVD_DESIGN_CASE_CONTROL}};
    struct evd_pooling *alone = pooling_of(EVD_META_OR, studies, 1), *all = pooling_of(EVD_META_OR, studies, 3);
    alone->details = all->details = details;
    ck_assert_int_eq(evidence_of(&plain, alone).effects[0].obstacle, EVD_ABSOLUTE_CASE_CONTROL);
    ck_assert_double_eq_tol(per_1000(&plain, all), 50, 1e-9);
    ck_assert_double_eq_tol(per_1000(&of_overall, all), 50, 1e-9);
}
END_TEST

START_TEST(counts_of_a_minority_give_no_risk_and_stated_sizes_add_up_but_the_digest_stays) {
    const struct evd_meta_data adjusted = {.kind = EVD_META_ESTIMATE, .estimate = 0.4, .se = 0.1};
    const struct evd_meta_data studies[] = {counts(120, 200, 95, 200), adjusted, adjusted, adjusted};
    const struct evd_pooled_row details[] = {
        {.year = 0}, {.stated_size = 1000}, {.stated_size = 2000}, {.stated_size = 3000}};
    struct evd_assumed_risk same = {.per_1000 = TEXT("475"), .source = TEXT("A registry")};
    struct evd_pooling *pooling = pooling_of(EVD_META_OR, studies, EVD_COUNT_OF(studies));
    const struct evd_grade_row stated = {.risks = {&same, 1}};
    const struct evd_evidence as_released = evidence_of(&stated, pooling);
    const evd_uuid digest = evd_evidence_digest(&as_released, test_arena());
    pooling->details = details;
    const struct evd_evidence evidence = evidence_of(&plain, pooling);
    ck_assert_int_eq(evidence.effects[0].obstacle, EVD_ABSOLUTE_FEW_COUNTS);
    ck_assert(!evidence.effects[0].absolute.has_comparator);
    ck_assert_double_eq(evidence.participants, 6400);
    ck_assert_uint_eq(evidence.unsized_count, 0);
    ck_assert(has_digest(&plain, pooling, digest));
}
END_TEST

START_TEST(a_proposal_drops_the_numbers_of_analyses_and_totals_that_subgroups_repeat) {
    const struct evd_meta_data trials[] = {counts(5, 50, 10, 50), counts(9, 100, 40, 100)};
    const char *const names[] = {"1.1 Pain", "1.2 Pain by blinding", "2.5 Gy or more"}, *const numbers[] = {
                                                                                            "1.1", "1.2", "2.5"};
    struct evd_grade_proposal proposal = {0};
    struct evd_grade_summary summary = {.proposals.items = &proposal};
    struct evd_uuid_map totals;
    evd_uuid_map_init(&totals, test_arena(), EVD_COUNT_OF(names));
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++) {
        struct evd_pooling *pooling = pooling_of(EVD_META_RR, trials, 2);
        pooling->view.analysis->definition->name = evd_text_from(names[i]);
        pooling->view.analysis->number = evd_text_from(numbers[i]);
        pooling->view.analysis->name_has_number = i < 2;
        pooling->meta.settings.has_subgroups = i == 1;
        evd_grade_propose(&summary, pooling, &totals, test_arena());
    }
    ck_assert_uint_eq(proposal.definition->rows.count, 2);
    ck_assert_str_eq(string_of(proposal.definition->rows.items[0].outcome), "Pain");
    ck_assert_str_eq(string_of(proposal.definition->rows.items[1].outcome), "2.5 Gy or more");
}
END_TEST

EVD_TEST_MAIN("domain: the evidence of a row", one_more_trial_without_events_hardly_moves_the_overall_risk,
              a_proposal_drops_the_numbers_of_analyses_and_totals_that_subgroups_repeat,
              trials_without_events_count_and_give_their_control_risk, a_divided_control_arm_counts_once,
              a_row_takes_the_total_or_one_subtotal, the_digest_follows_the_numbers_and_not_their_names_or_order,
              the_digest_is_that_which_stored_ratings_have, a_case_control_study_gives_no_risk,
              counts_of_a_minority_give_no_risk_and_stated_sizes_add_up_but_the_digest_stays)
