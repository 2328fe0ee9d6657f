#include "evidence.h"
#include "evidenced/domain/grade/proposals.h"
#include "evidenced/domain/manuscript/grade/statement.h"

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
    const struct evd_evidence evidence = evidence_of(&plain, pooling_of(EVD_META_RR, trials, COUNT(trials)));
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
    const struct evd_evidence evidence = evidence_of(&plain, pooling_of(EVD_META_RR, rows, COUNT(rows)));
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

enum { HIGH = EVD_CERTAINTY_HIGH, MODERATE = EVD_CERTAINTY_MODERATE, LOW = EVD_CERTAINTY_LOW };

static const char *statement_of(const struct evd_grade_row *row, const struct evd_pooling *pooling, int certainty) {
    const struct evd_evidence evidence = evidence_of(row, pooling);
    return string_of(evd_evidence_statement(&evidence, certainty, "0.3", test_arena()));
}

START_TEST(the_sentence_is_true_to_direction_size_and_certainty) {
    static const struct {
        enum evd_meta_measure measure;
        int certainty, better;
        bool is_event_free;
        double effect[3];
        const char *important, *sentence;
    } cases[] = {
        {EVD_META_RR, HIGH, 0, false, {0.5, 0.4, 0.6}, "", "Exercise affects pain, with fewer events."},
        {EVD_META_RR,
         MODERATE,
         EVD_BENEFIT_LOWER,
         false,
         {1.5, 1.4, 1.6},
         "",
         "Exercise probably has a harmful effect on pain, with more events."},
        {EVD_META_RR,
         LOW,
         EVD_BENEFIT_LOWER,
         false,
         {0.5, 0.4, 0.6},
         "150",
         "Exercise may have a beneficial effect on pain, with fewer events."},
        {EVD_META_RR,
         EVD_CERTAINTY_VERY_LOW,
         0,
         false,
         {0.5, 0.4, 0.6},
         "",
         "The evidence is very uncertain about the effect of exercise on pain."},
        {EVD_META_RR, HIGH, 0, true, {0.5, 0.4, 0.6}, "", "Exercise affects pain, with fewer events."},
        {EVD_META_RR, HIGH, 0, false, {0.95, 0.92, 0.98}, "30", "Exercise makes little or no difference to pain."},
        {EVD_META_RR,
         LOW,
         0,
         false,
         {0.95, 0.7, 1.3},
         "30",
         "Exercise may make little or no difference to pain, but the confidence interval includes an important "
         "effect."},
        {EVD_META_RR,
         MODERATE,
         0,
         false,
         {0.7, 0.4, 1.05},
         "30",
         "Exercise probably affects pain, with fewer events, but the confidence interval is also compatible with no "
         "effect."},
        {EVD_META_RR,
         HIGH,
         0,
         false,
         {0.7, 0.4, 1.05},
         "30",
         "The evidence shows no clear effect of exercise on pain: the confidence interval includes effects in both "
         "directions."},
        {EVD_META_OR,
         LOW,
         0,
         false,
         {1, 0.5, 2},
         "",
         "The evidence shows no clear effect of exercise on pain: the confidence interval includes effects in both "
         "directions."},
        {EVD_META_HR,
         HIGH,
         0,
         false,
         {0.7, 0.6, 0.8},
         "500",
         "Exercise affects pain, with a lower hazard of the event."},
        {EVD_META_MD, HIGH, EVD_BENEFIT_HIGHER, false, {6, 4, 8}, "", "Exercise improves pain."},
        {EVD_META_MD, HIGH, 0, false, {-6, -8, -4}, "5", "Exercise affects pain, with lower values."},
        {EVD_META_MD,
         MODERATE,
         0,
         false,
         {-3, -4, -2},
         "5",
         "Exercise probably makes little or no difference to pain."},
        {EVD_META_SMD, HIGH, EVD_BENEFIT_LOWER, false, {-0.5, -0.7, -0.3}, "0.2", "Exercise improves pain."},
        {EVD_META_SMD, LOW, EVD_BENEFIT_HIGHER, false, {-0.5, -0.7, -0.3}, "", "Exercise may worsen pain."},
        {EVD_META_SMD, HIGH, 0, false, {-0.5, -0.7, -0.3}, "", "Exercise affects pain."},
        {EVD_META_SMD, HIGH, 0, false, {-0.1, -0.15, -0.05}, "0.2", "Exercise makes little or no difference to pain."},
        {EVD_META_CORRELATION,
         MODERATE,
         0,
         false,
         {0.3, 0.2, 0.4},
         "",
         "The correlation for pain is probably about 0.3."},
        {EVD_META_PROPORTION,
         EVD_CERTAINTY_VERY_LOW,
         0,
         false,
         {0.3, 0.2, 0.4},
         "",
         "The evidence about pain is very uncertain."},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        struct evd_pooling *pooling = pooled_as(cases[i].measure, cases[i].effect);
        struct evd_grade_row row = plain;
        row.is_event_free = cases[i].is_event_free;
        row.important_per_1000 = row.important_difference = evd_text_from(cases[i].important);
        pooling->better = cases[i].better;
        ck_assert_str_eq(statement_of(&row, pooling, cases[i].certainty), cases[i].sentence);
    }
}
END_TEST

START_TEST(the_sentence_names_its_risk_if_another_would_give_another_size) {
    struct evd_assumed_risk risks[] = {{.label = TEXT("Low risk"), .per_1000 = TEXT("10")}, {.label = TEXT("Trials")}};
    const struct evd_grade_row row = {.outcome = TEXT("HIV"), .risks = {risks, 2}, .important_per_1000 = TEXT("20")};
    ck_assert_str_eq(statement_of(&row, pooled_as(EVD_META_RR, (double[]){0.5, 0.4, 0.6}), HIGH),
                     "Exercise makes little or no difference to HIV (Low risk).");
}
END_TEST

START_TEST(a_change_of_unknown_direction_and_a_missing_estimate_claim_no_direction) {
    const struct evd_meta_data change = {.kind = EVD_META_ESTIMATE, .estimate = 5, .se = 1, .is_change = true};
    const struct evd_meta_data empty = counts(0, 9, 0, 9), full = counts(9, 9, 9, 9);
    ck_assert_str_eq(statement_of(&plain, pooling_of(EVD_META_MD, &change, 1), HIGH), "Exercise affects pain.");
    ck_assert_str_eq(statement_of(&plain, pooling_of(EVD_META_RR, &empty, 1), LOW),
                     "No events occurred in 1 study with 18 participants.");
    ck_assert_str_eq(statement_of(&plain, pooling_of(EVD_META_RD, &empty, 1), LOW),
                     "No events occurred in 1 study with 18 participants.");
    ck_assert_str_eq(statement_of(&plain, pooling_of(EVD_META_OR, &full, 1), LOW), "");
}
END_TEST

START_TEST(the_sentence_is_true_whatever_the_names_are) {
    static const struct {
        enum evd_meta_measure measure;
        const char *intervention, *outcome, *sentence;
    } cases[] = {
        {EVD_META_RR, "Aspirin", "Death at 30 days", "Aspirin probably reduces death at 30 days."},
        {EVD_META_RR, "Aspirin", "Death from any cause at 1 to 2 years",
         "Aspirin probably reduces death from any cause at 1 to 2 years."},
        {EVD_META_RR, "Antibiotics", "Serious adverse events",
         "The use of antibiotics probably reduces serious adverse events."},
        {EVD_META_RR, "Diet and exercise", "Stroke", "The use of diet and exercise probably reduces stroke."},
        {EVD_META_RR, "Steroids (inhaled)", "Relapse", "The use of steroids (inhaled) probably reduces relapse."},
        {EVD_META_HR, "Aspirin", "All-cause mortality", "Aspirin probably reduces all-cause mortality."},
        {EVD_META_HR, "Aspirin", "Overall survival",
         "Aspirin probably has a beneficial effect on overall survival, with a lower hazard of the event."},
        {EVD_META_HR, "Aspirin", "Time to relapse",
         "Aspirin probably has a beneficial effect on time to relapse, with a lower hazard of the event."},
        {EVD_META_RR, "Aspirin", "Acceptability",
         "Aspirin probably has a beneficial effect on acceptability, with fewer events."},
        {EVD_META_RR, "Aspirin", "Infection control",
         "Aspirin probably has a beneficial effect on infection control, with fewer events."},
        {EVD_META_MD, "Aspirin", "Function", "Aspirin probably improves function."},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        bool is_ratio = cases[i].measure != EVD_META_MD;
        struct evd_pooling *pooling =
            pooled_as(cases[i].measure, is_ratio ? (double[]){0.5, 0.4, 0.6} : (double[]){-6, -8, -4});
        struct evd_grade_row row = {.outcome = evd_text_from(cases[i].outcome)};
        pooling->better = EVD_BENEFIT_LOWER;
        pooling->view.intervention = evd_text_from(cases[i].intervention);
        ck_assert_str_eq(statement_of(&row, pooling, MODERATE), cases[i].sentence);
        row.is_event_free = true;
        ck_assert_str_eq(statement_of(&row, pooling, MODERATE), cases[i].sentence);
    }
}
END_TEST

START_TEST(a_proposal_drops_the_numbers_of_analyses_and_totals_that_subgroups_repeat) {
    const struct evd_meta_data trials[] = {counts(5, 50, 10, 50), counts(9, 100, 40, 100)};
    const char *const names[] = {"1.1 Pain", "1.2 Pain by blinding", "2.5 mg or more"};
    struct evd_grade_proposal proposal = {0};
    struct evd_grade_summary summary = {.proposals.items = &proposal};
    struct evd_uuid_map totals;
    evd_uuid_map_init(&totals, test_arena(), COUNT(names));
    for (size_t i = 0; i < COUNT(names); i++) {
        struct evd_pooling *pooling = pooling_of(EVD_META_RR, trials, 2);
        pooling->view.analysis->definition->name = evd_text_from(names[i]);
        pooling->meta.settings.has_subgroups = i == 1;
        evd_grade_propose(&summary, pooling, &totals, test_arena());
    }
    ck_assert_uint_eq(proposal.definition->rows.count, 2);
    ck_assert_str_eq(string_of(proposal.definition->rows.items[0].outcome), "Pain");
    ck_assert_str_eq(string_of(proposal.definition->rows.items[1].outcome), "2.5 mg or more");
}
END_TEST

EVD_TEST_MAIN("domain: the evidence of a row", the_sentence_is_true_whatever_the_names_are,
              a_proposal_drops_the_numbers_of_analyses_and_totals_that_subgroups_repeat,
              trials_without_events_count_and_give_their_control_risk, a_divided_control_arm_counts_once,
              a_row_takes_the_total_or_one_subtotal, the_digest_follows_the_numbers_and_not_their_names_or_order,
              the_digest_is_that_which_stored_ratings_have, the_sentence_is_true_to_direction_size_and_certainty,
              the_sentence_names_its_risk_if_another_would_give_another_size,
              a_change_of_unknown_direction_and_a_missing_estimate_claim_no_direction)
