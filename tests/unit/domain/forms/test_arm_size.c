#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/forms/marks.h"
#include "evidenced/migrations/readers/old_notes.h"

#define SIZED(name, its_kind, its_measure, its_unit)                                                                   \
    {                                                                                                                  \
        .id = EVD_TEXT_INIT(name), .label = EVD_TEXT_INIT(name), .kind.value = EVD_QUESTION_##its_kind,                \
        .measures.value = EVD_MEASURE_##its_measure, .unit = EVD_TEXT_INIT(its_unit)                                   \
    }
#define SIZED_ARMS                                                                                                     \
    { .id = EVD_TEXT_INIT("arm"), .kind.value = EVD_QUESTION_UNIT, .measures.value = EVD_MEASURE_ARM }

START_TEST(arms_get_one_question_for_their_n_if_results_count_people) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_question questions[] = {SIZED_ARMS, SIZED("outcome", UNIT, OUTCOME, "arm"),
                                       SIZED("n", INTEGER, PARTICIPANTS, "outcome")};
    size_t count = 3;
    struct evd_question *added = evd_questions_add_arm_sizes(questions, &count, &arena);
    ck_assert_uint_eq(count, 4);
    ck_assert(evd_text_equal(added[1].id, EVD_TEXT("arm.n")) && evd_question_is_optional_arm_size(&added[1]));
    ck_assert_ptr_eq(evd_questions_add_arm_sizes(added, &count, &arena), added);

    count = 2;
    ck_assert_ptr_eq(evd_questions_add_arm_sizes(questions, &count, &arena), questions);
    count = 3;
    questions[2].unit = EVD_TEXT("arm");
    ck_assert_ptr_eq(evd_questions_add_arm_sizes(questions, &count, &arena), questions);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(marks_that_are_printed_into_an_old_note_are_read_back) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_text doubts[] = {EVD_TEXT("Which week?"), EVD_TEXT("A footnote")};
    const struct evd_answer_marks marks = {.is_from_arm = true, .doubts = {doubts, 2}, .percent = EVD_TEXT("8.3")};
    const struct evd_answer_value five = {.kind = EVD_ANSWER_INTEGER, .integer = 5},
                                  six = {.kind = EVD_ANSWER_INTEGER, .integer = 6};
    const struct evd_remarks old = {.notes = evd_marks_print(EVD_TEXT("Table 2"), &marks, &five, &arena)};
    const struct evd_remarks read = evd_remarks_show(old, &five, &arena), retyped = evd_remarks_show(old, &six, &arena);
    ck_assert(evd_text_equal(read.notes, EVD_TEXT("Table 2")) && evd_marks_equal(read.marks, &marks));
    ck_assert(evd_text_equal(retyped.notes, EVD_TEXT("Table 2\nPrinted as 5 (8.3%)")));
    ck_assert_uint_eq(retyped.marks->percent.size_bytes, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(an_agreed_n_is_a_copy_only_if_everybodys_is) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_answer_marks copy = {.is_from_arm = true}, *each[] = {&copy, &copy, NULL};
    ck_assert(evd_marks_say_copy(evd_marks_merge(each, 2, &arena)));
    ck_assert(!evd_marks_say_copy(evd_marks_merge(each, 3, &arena)));
    ck_assert_ptr_null(evd_marks_merge(each + 2, 1, &arena));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: an arm's n and marks", arms_get_one_question_for_their_n_if_results_count_people,
              marks_that_are_printed_into_an_old_note_are_read_back, an_agreed_n_is_a_copy_only_if_everybodys_is)
