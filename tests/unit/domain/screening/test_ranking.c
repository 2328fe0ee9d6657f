#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/screening/stopping.h"
#include "evidenced/domain/screening/stopping_text.h"
#include "evidenced/ranking/model.h"

#include <jansson.h>
#include <math.h>

static struct evd_arena arena = {.cap_bytes = SIZE_MAX};

static struct evd_terms terms_of(const char *text) {
    return evd_ranking_terms(evd_text_from(text), EVD_TEXT(""), &arena);
}

static size_t shared_terms(struct evd_terms a, struct evd_terms b) {
    size_t shared = 0;
    for (size_t i = 0; i < a.count; i++)
        for (size_t at = 0; at < b.count; at++)
            shared += a.items[i].hash == b.items[at].hash && a.items[i].count == b.items[at].count;
    return shared;
}

START_TEST(terms_are_words_and_word_pairs_in_any_script) {
    static const struct {
        const char *text, *other;
        size_t count, shared;
    } rows[] = {{"Aspirin, a drug", "aspirin DRUG", 3, 3},
                {"to be to be", "be to", 4, 1},
                {"a - b", "", 0, 0},
                {"Лечение ИНСУЛЬТА", "лечение инсульта", 3, 3},
                {"脑卒中。MRI", "卒中", 7, 3},
                {"हिन्दी पाठ", "हिन्दी", 3, 1},
                {"ab\xFF"
                 "cd",
                 "ab cd", 3, 3}};
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        struct evd_terms terms = terms_of(rows[i].text);
        ck_assert_msg(terms.count == rows[i].count, "row %zu: %zu terms", i, terms.count);
        ck_assert_msg(shared_terms(terms, terms_of(rows[i].other)) == rows[i].shared, "row %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(the_model_ranks_by_the_query_and_then_by_the_labels) {
    static const char *const texts[] = {"knee surgery", "aspirin after stroke", "aspirin dose", "hip surgery", ""};
    const struct evd_ranking_row rows[5] = {{.label = EVD_LABEL_EXCLUDED}, {.label = EVD_LABEL_INCLUDED}};
    struct evd_model *model = evd_model_new();
    for (size_t i = 0; i < 5; i++)
        ck_assert(evd_model_put(model, i, terms_of(texts[i])));
    evd_model_fit_query(model, terms_of("Surgery of the hip"));
    ck_assert(evd_model_score(model, 3) > evd_model_score(model, 0) && evd_model_score(model, 2) == 0);
    evd_model_fit_labels(model, rows, 5);
    ck_assert(evd_model_score(model, 2) > 0 && evd_model_score(model, 4) == 0 && evd_model_score(model, 3) < 0);
    ck_assert(evd_model_put(model, 3, terms_of("stroke")));
    evd_model_fit_labels(model, rows, 5);
    ck_assert(evd_model_score(model, 3) > 0);
    evd_model_free(model);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_label_is_the_settled_outcome_or_else_any_include) {
    static const struct {
        const char *votes; /* by one reviewer each; A and a adjudicate to include and to exclude */
        enum evd_label label;
        bool is_undecided, is_offered;
    } cases[] = {{"", EVD_UNLABELLED, false, true},        {"e", EVD_LABEL_EXCLUDED, true, true},
                 {"i", EVD_LABEL_INCLUDED, true, true},    {"ee", EVD_LABEL_EXCLUDED, false, false},
                 {"ei", EVD_LABEL_INCLUDED, true, false},  {"eia", EVD_LABEL_EXCLUDED, false, false},
                 {"eiA", EVD_LABEL_INCLUDED, false, false}};
    struct evd_agreement dual = {.mode = evd_name_of(EVD_AGREEMENT_DUAL)};
    const struct evd_profile profile = {.base.id = {{1}}, .published_seq = 1, .agreement = &dual};
    const struct evd_stage stage = {.base.id = {{2}}};
    const struct evd_settings_version settings = {.stage = stage.base.id, .profile = profile.base.id};
    struct evd_stage_rules rules = {.stage = &stage, .settings = &settings, .profile = &profile};
    const struct evd_workflow workflow = {.stages = &rules, .count = 1};
    rules.workflow = &workflow;
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_study study = {.base.id = {{3}}, .random_key = 1};
        for (uint8_t at = 0; cases[i].votes[at] != '\0'; at++) {
            char vote = cases[i].votes[at];
            struct evd_decision decision = {
                .base.id = {{4, at}},
                .author = {{5, at}},
                .profile_seq = 1,
                .verdict = evd_name_of(vote == 'i' || vote == 'A' ? EVD_VERDICT_INCLUDE : EVD_VERDICT_EXCLUDE)};
            decision.drawn_at = at == 0 ? 7 : evd_ranking_drawn_at(&study, &profile, decision.author, 9);
            if (vote == 'a' || vote == 'A')
                decision.inputs = evd_screening_find(&study, profile.base.id)->outcome->inputs;
            evd_screening_apply(&study, &profile, &decision, &arena);
        }
        struct evd_ranking_row row = evd_ranking_row_of(&rules, &study, &arena);
        ck_assert_msg(row.label == cases[i].label && row.is_undecided == cases[i].is_undecided &&
                          row.is_offered == cases[i].is_offered && row.drawn_at == (i == 0 ? 0 : 7),
                      "case %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(started_studies_come_first_in_an_order_that_hides_their_votes) {
    enum { STARTED = 100, COUNT = 400 };
    static struct evd_ranking_row rows[COUNT];
    for (int i = 0; i < COUNT; i++) {
        rows[i] = (struct evd_ranking_row){.random_key = COUNT - i, .score = (float)i, .is_offered = true};
        memcpy(rows[i].study.bytes, &i, sizeof i);
        rows[i].label = i >= STARTED ? EVD_UNLABELLED : EVD_LABEL_EXCLUDED + i % 2;
        rows[i].drawn_at = i >= STARTED ? 0 : i + 1;
    }
    struct evd_text packed = evd_ranking_candidates(rows, COUNT, true, &arena);
    const struct evd_ranking_candidate *candidates = (const void *)packed.bytes;
    ck_assert_uint_eq(packed.size_bytes, (EVD_RANKING_STARTED + EVD_RANKING_BEST) * sizeof *candidates);
    for (int i = 0; i < EVD_RANKING_STARTED + EVD_RANKING_BEST; i++) {
        int expected = i < EVD_RANKING_STARTED ? EVD_RANKING_STARTED - 1 - i : COUNT - 1 - (i - EVD_RANKING_STARTED);
        ck_assert(evd_uuid_equal(candidates[i].study, rows[expected].study));
    }
    ck_assert_uint_eq(evd_ranking_candidates(rows, COUNT, false, &arena).size_bytes,
                      EVD_RANKING_STARTED * sizeof *candidates);
    evd_arena_done(&arena);
}
END_TEST

/* Label i is drawn at millisecond i + 1. */
static struct evd_ranking_row *rows_of(const json_t *runs, size_t records) {
    struct evd_ranking_row *rows = EVD_NEW_ARRAY(&arena, struct evd_ranking_row, records);
    size_t count = 0;
    for (size_t i = 0; i < records; i++)
        rows[i].is_record = true;
    for (size_t i = 0; i < json_array_size(runs); i++)
        for (json_int_t n = json_integer_value(json_object_get(json_array_get(runs, i), "times")); n > 0;
             n--, count++) {
            rows[count].label =
                EVD_LABEL_EXCLUDED + json_integer_value(json_object_get(json_array_get(runs, i), "label"));
            rows[count].drawn_at = (count + 1) << EVD_STAMP_COUNTER_BITS;
        }
    return rows;
}

static void check_cases(const char *path) {
    json_t *cases = json_load_file(path, 0, NULL);
    ck_assert_msg(json_array_size(cases) > 0, "%s", path);
    for (size_t i = 0; i < json_array_size(cases); i++) {
        const json_t *one = json_array_get(cases, i);
        size_t records = (size_t)json_integer_value(json_object_get(one, "records"));
        const struct evd_ranking_tally *tally =
            evd_ranking_tally_of(rows_of(json_object_get(one, "labelsInOrder"), records), records, 0, &arena);
        struct evd_stopping test =
            evd_stopping_test(tally, lround(json_number_value(json_object_get(one, "recallTarget")) * 1000));
        double expected = json_number_value(json_object_get(one, "p"));
        ck_assert_msg(fabs(test.p - expected) <= expected * 1e-8, "%s, case %zu: %.17g", path, i, test.p);
        ck_assert(test.can_stop == (expected < 0.05));
    }
    json_decref(cases);
    evd_arena_done(&arena);
}

START_TEST(the_stopping_test_gives_the_reference_values) {
    check_cases("tests/fixtures/stopping.json"); /* from scipy.stats.hypergeom, over every tail */
    const char *data = getenv("EVIDENCED_TEST_DATA");
    if (data != NULL)
        check_cases(evd_text_print(&arena, "%s/screening/stopping.json", data).bytes);
    else
        puts("skipped: screening/stopping.json is not here (EVIDENCED_TEST_DATA)");
}
END_TEST

START_TEST(only_labels_drawn_from_the_present_population_allow_stopping) {
    json_t *runs = json_loads("[{\"label\":1,\"times\":10},{\"label\":0,\"times\":86}]", 0, NULL);
    struct evd_ranking_row *rows = rows_of(runs, 100);
    ck_assert(evd_stopping_test(evd_ranking_tally_of(rows, 100, 0, &arena), 950).can_stop);
    struct evd_stopping batched = evd_stopping_test(evd_ranking_tally_of(rows, 100, 91, &arena), 950);
    ck_assert(!batched.can_stop && fabs(batched.p - 4.0 / 90) < 1e-12 && fabs(batched.p_since_arrival - 0.4) < 1e-12);
    rows[99].added_at = 91;
    ck_assert(!evd_stopping_test(evd_ranking_tally_of(rows, 100, 0, &arena), 950).can_stop);
    rows[99] = (struct evd_ranking_row){.is_record = true, .is_unavailable = true};
    ck_assert(!evd_stopping_test(evd_ranking_tally_of(rows, 100, 0, &arena), 950).can_stop);
    for (size_t i = 26; i < 96; i++)
        rows[i].drawn_at = 0;
    ck_assert_double_eq_tol(evd_stopping_test(evd_ranking_tally_of(rows, 100, 0, &arena), 950).p, 0.2, 1e-12);
    json_decref(runs);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_recall_target_is_a_short_decimal) {
    static const struct {
        const char *text;
        int64_t permille;
    } rows[] = {{"0.95", 950}, {"0.5", 500}, {"0.999", 999}, {"0.499", 0}, {"0.9999", 0},
                {"1", 0},      {"95", 0},    {"0.", 0},      {"", 0}};
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++)
        ck_assert_int_eq(evd_recall_target_parse(evd_text_from(rows[i].text)), rows[i].permille);
}
END_TEST

START_TEST(the_methods_claim_no_stop_and_no_p_that_does_not_apply) {
    struct evd_screening_closure closure = {.target_permille = 950, .p = EVD_TEXT("0.01"), .records = 9, .labels = 9};
    struct evd_stopping_report report = {.closure = &closure, .labels = 9};
    evd_ranking_counter_init(&report.tested, &arena);
    ck_assert_ptr_null(evd_stopping_methods(&report, &arena).bytes);
    closure.records = 12;
    closure.set_aside = report.set_aside = 3;
    ck_assert_str_eq(evd_text_copy(&arena, evd_stopping_methods(&report, &arena)).bytes,
                     "Screening stopped after 9 of 12 records, although the statistical stopping criterion of "
                     "Callaghan and Müller-Hansen (2020) did not apply, because some records were unavailable, "
                     "skipped or undecided. The unscreened records (n = 3) were set aside.");
    report.is_outdated = true;
    ck_assert(evd_text_starts_with(evd_stopping_methods(&report, &arena), EVD_TEXT("[Priority screening was stopped")));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: ranking", terms_are_words_and_word_pairs_in_any_script,
              the_model_ranks_by_the_query_and_then_by_the_labels, a_label_is_the_settled_outcome_or_else_any_include,
              started_studies_come_first_in_an_order_that_hides_their_votes,
              the_stopping_test_gives_the_reference_values,
              only_labels_drawn_from_the_present_population_allow_stopping, a_recall_target_is_a_short_decimal,
              the_methods_claim_no_stop_and_no_p_that_does_not_apply)
