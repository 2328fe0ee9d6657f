#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/late_items.h"

START_TEST(a_study_counts_under_each_version_that_fewer_people_answered) {
    int64_t seqs[] = {2, 3, 4};
    struct evd_late_items by_seq[7] = {0};
    evd_late_items_count(by_seq, 6, &(struct evd_answered_versions){.of_reviewers = {seqs, 3}, .reconciled = 5});
    ck_assert_int_eq(evd_late_items_study_count(&by_seq[2]), 0);
    ck_assert_int_eq(by_seq[3].by_several, 1);
    ck_assert_int_eq(by_seq[4].by_one, 1);
    ck_assert_int_eq(by_seq[5].by_reconciler, 1);
    ck_assert_int_eq(by_seq[6].by_nobody, 1);
}
END_TEST

START_TEST(an_import_holds_nothing_that_was_added_after_it) {
    int64_t importer = 3;
    struct evd_partial_load load = {.after_seq = 2, .last_seq = 3};
    struct evd_late_items by_seq[5] = {0};
    evd_late_items_count(by_seq, 4, &(struct evd_answered_versions){.of_reviewers = {&importer, 1}, .imported = 2});
    ck_assert_int_eq(evd_late_items_study_count(&by_seq[2]), 0);
    ck_assert_int_eq(by_seq[3].by_one, 1);
    ck_assert_int_eq(by_seq[4].by_nobody, 1);
    evd_late_items_count(
        by_seq, 4,
        &(struct evd_answered_versions){.imported = 2, .loaded_after = 2, .loaded = 3, .partial_loads = {&load, 1}});
    ck_assert_int_eq(by_seq[3].by_file_in_part, 1);
    ck_assert_int_eq(by_seq[4].by_nobody, 2);
}
END_TEST

START_TEST(what_a_load_left_to_the_reconciler_is_not_called_uncollected) {
    struct evd_partial_load load = {.after_seq = 1, .last_seq = 2};
    const struct evd_answered_versions study = {
        .imported = 1, .loaded_after = 1, .loaded = 2, .partial_loads = {&load, 1}, .reconciled = 2};
    struct evd_late_items by_seq[3] = {0};
    evd_late_items_count(by_seq, 2, &study);
    ck_assert_int_eq(by_seq[2].by_reconciler, 1);
}
END_TEST

START_TEST(a_reviewer_was_not_alone_on_the_versions_that_a_load_answered_in_part) {
    int64_t seqs[] = {2, 4};
    struct evd_partial_load load = {.after_seq = 2, .last_seq = 3};
    struct evd_late_items by_seq[5] = {0};
    evd_late_items_count(by_seq, 4,
                         &(struct evd_answered_versions){.of_reviewers = {seqs, 2}, .partial_loads = {&load, 1}});
    ck_assert_int_eq(evd_late_items_study_count(&by_seq[2]), 0);
    ck_assert_int_eq(by_seq[3].by_one_and_file, 1);
    ck_assert_int_eq(evd_late_items_study_count(&by_seq[3]), 1);
    ck_assert_int_eq(by_seq[4].by_one, 1);
}
END_TEST

START_TEST(new_outcomes_subgroups_and_groups_are_named_unless_they_were_removed_again) {
    struct evd_text children = EVD_TEXT("Children");
    struct evd_listed_outcome plain = {0}, divided = {.subgroups = {&children, 1}};
    struct evd_question_option first[] = {{.id = EVD_TEXT("a"), .label = EVD_TEXT("Pain"), .outcome = &plain}};
    struct evd_question_option second[] = {{.id = EVD_TEXT("a"), .label = EVD_TEXT("Pain"), .outcome = &divided},
                                           {.id = EVD_TEXT("b"), .label = EVD_TEXT("Death"), .outcome = &plain}};
    struct evd_question list = {
        .id = EVD_TEXT("listed"), .measures = evd_name_of(EVD_MEASURE_LISTED_OUTCOME), .options = {first, 1}};
    struct evd_question questions[] = {list,
                                       {.id = EVD_TEXT("site"), .label = EVD_TEXT("Site")},
                                       {.id = EVD_TEXT("town"), .label = EVD_TEXT("Town"), .unit = EVD_TEXT("site")},
                                       {.id = EVD_TEXT("gone"), .label = EVD_TEXT("Gone")}};
    questions[0].options.items = second;
    questions[0].options.count = EVD_COUNT_OF(second);
    const struct evd_form_version before = {.questions = {&list, 1}}, after = {.questions = {questions, 4}},
                                  newest = {.questions = {questions, 3}};
    struct evd_arena memory;
    evd_arena_init(&memory, EVD_MIB);
    const struct evd_texts labels = evd_late_items_between(&before, &after, &newest, &memory);
    ck_assert_uint_eq(labels.count, 3);
    ck_assert_str_eq(labels.items[0].bytes, "Pain: Children");
    ck_assert_str_eq(labels.items[1].bytes, "Death");
    ck_assert_str_eq(labels.items[2].bytes, "Site");

    struct evd_text lower_case = EVD_TEXT("children");
    first[0].outcome = &(struct evd_listed_outcome){.subgroups = {&lower_case, 1}};
    ck_assert_str_eq(evd_late_items_between(&before, &after, &newest, &memory).items[0].bytes, "Death");
    evd_arena_done(&memory);
}
END_TEST

START_TEST(only_an_earlier_question_that_became_and_stayed_required_is_named_as_such) {
    struct evd_question first[] = {
        {.id = EVD_TEXT("always"), .required = true}, {.id = EVD_TEXT("later")}, {.id = EVD_TEXT("once")}};
    struct evd_question second[] = {first[0],
                                    {.id = EVD_TEXT("later"), .label = EVD_TEXT("Later"), .required = true},
                                    {.id = EVD_TEXT("once"), .required = true},
                                    {.id = EVD_TEXT("new"), .required = true}};
    struct evd_question third[] = {second[0], second[1], first[2], second[3]};
    const struct evd_form_version before = {.questions = {first, 3}}, after = {.questions = {second, 4}},
                                  newest = {.questions = {third, 4}};
    struct evd_arena memory;
    evd_arena_init(&memory, EVD_MIB);
    const struct evd_texts labels = evd_late_items_required(&before, &after, &newest, &memory);
    ck_assert_uint_eq(labels.count, 1);
    ck_assert_str_eq(labels.items[0].bytes, "Later");
    evd_arena_done(&memory);
}
END_TEST

EVD_TEST_MAIN("domain: late items", only_an_earlier_question_that_became_and_stayed_required_is_named_as_such,
              a_study_counts_under_each_version_that_fewer_people_answered,
              an_import_holds_nothing_that_was_added_after_it,
              what_a_load_left_to_the_reconciler_is_not_called_uncollected,
              a_reviewer_was_not_alone_on_the_versions_that_a_load_answered_in_part,
              new_outcomes_subgroups_and_groups_are_named_unless_they_were_removed_again)
