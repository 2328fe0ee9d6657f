#include "../../../support/test.h"

#include "evidenced/domain/identity/glossary.h"

static const evd_uuid form = {{1}};
static struct evd_arena memory;
static struct evd_glossary *glossary;

static void begin(void) {
    evd_arena_init(&memory, EVD_MIB);
    glossary = evd_glossary_new(&memory);
}

/* Each option is an id of one letter, and then a label. */
static void publish(int64_t seq, int measure, bool keeps_ids, const char *first, const char *second) {
    struct evd_listed_outcome listed = {0};
    const char *given[] = {first, second};
    struct evd_question_option options[2];
    struct evd_question question = {.id = EVD_TEXT("q"), .measures = evd_name_of(measure), .options.items = options};
    for (size_t i = 0; i < 2 && given[i] != NULL; i++)
        options[question.options.count++] =
            (struct evd_question_option){.id = {given[i], 1}, .label = evd_text_from(given[i] + 1), .outcome = &listed};
    const struct evd_form_version version = {
        .form = form, .seq = seq, .published_at = 10 * seq, .keeps_ids = keeps_ids, .questions = {&question, 1}};
    evd_glossary_add(glossary, &version, &memory);
}

static const struct evd_glossary_entry *entry(const char *option) {
    return evd_glossary_find(glossary, evd_glossary_id(form, EVD_TEXT("q"), evd_text_from(option)));
}

START_TEST(swapped_labels_stay_with_their_ids) {
    begin();
    publish(1, EVD_MEASURE_LISTED_OUTCOME, true, "aDeath", "bCure");
    publish(2, EVD_MEASURE_LISTED_OUTCOME, true, "aCure", "bDeath");
    evd_glossary_finish(glossary, &memory);
    ck_assert_str_eq(entry("a")->label.bytes, "Cure");
    ck_assert_str_eq(entry("a")->first_label.bytes, "Death");
    ck_assert(evd_glossary_holder(glossary, evd_outcome_scope(form), EVD_TEXT(" death"), &memory) == entry("b"));
    ck_assert(glossary->has_reused_names);
    evd_arena_done(&memory);
}
END_TEST

START_TEST(a_label_has_one_holder) {
    begin();
    publish(1, EVD_MEASURE_LISTED_OUTCOME, true, "aDeath", "bCure");
    publish(2, EVD_MEASURE_LISTED_OUTCOME, true, "bDeath", NULL);
    evd_glossary_finish(glossary, &memory);
    ck_assert_str_eq(entry("a")->label.bytes, "Death (removed)");
    ck_assert_str_eq(evd_typed_label(glossary, form, EVD_TEXT("Death"), &memory).bytes, "Death (typed)");
    ck_assert_str_eq(evd_typed_label(glossary, form, EVD_TEXT("Cure"), &memory).bytes, "Cure");
    evd_arena_done(&memory);
}
END_TEST

START_TEST(an_option_that_is_added_again_is_the_same_only_as_a_text_or_under_an_older_release) {
    static const struct {
        int measure;
        bool keeps_ids, is_same;
    } cases[] = {{EVD_NONE_OF_measure, true, false},
                 {EVD_NONE_OF_measure, false, true},
                 {EVD_MEASURE_TIME, true, true},
                 {EVD_MEASURE_LISTED_OUTCOME, false, false}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        begin();
        publish(1, cases[i].measure, cases[i].keeps_ids, "aLate", NULL);
        publish(2, cases[i].measure, cases[i].keeps_ids, "bLate", NULL);
        evd_glossary_finish(glossary, &memory);
        ck_assert_int_eq(entry("a") == entry("b"), cases[i].is_same);
        evd_arena_done(&memory);
    }
}
END_TEST

START_TEST(a_result_is_dropped_with_its_question_and_not_when_the_form_asks_for_outcomes) {
    struct evd_question questions[] = {
        {.id = EVD_TEXT("q"), .label = EVD_TEXT("Deaths"), .measures = evd_name_of(EVD_MEASURE_EVENTS)},
        {.id = EVD_TEXT("o"), .measures = evd_name_of(EVD_MEASURE_OUTCOME)}};
    struct evd_form_version version = {.form = form, .seq = 1, .published_at = 10, .questions = {questions, 1}};
    begin();
    evd_glossary_add(glossary, &version, &memory);
    version = (struct evd_form_version){.form = form, .seq = 2, .published_at = 20, .questions = {questions, 2}};
    evd_glossary_add(glossary, &version, &memory);
    ck_assert_int_eq(entry("")->dropped_ms, 0);
    version = (struct evd_form_version){.form = form, .seq = 3, .published_at = 30, .questions = {questions + 1, 1}};
    evd_glossary_add(glossary, &version, &memory);
    ck_assert_int_eq(entry("")->last_asked_seq, 2);
    ck_assert_int_eq(entry("")->dropped_ms, 30);
    evd_arena_done(&memory);
}
END_TEST

EVD_TEST_MAIN("domain: the glossary", swapped_labels_stay_with_their_ids, a_label_has_one_holder,
              an_option_that_is_added_again_is_the_same_only_as_a_text_or_under_an_older_release,
              a_result_is_dropped_with_its_question_and_not_when_the_form_asks_for_outcomes)
