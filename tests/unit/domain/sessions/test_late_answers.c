#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/sessions/late_answers.h"

static const evd_uuid form = {{1}}, other_form = {{2}};

START_TEST(a_source_that_was_ever_visible_leaves_late_answers_unknown) {
    enum { WRITTEN = 20, BEFORE = 10, AFTER = 30 };
    static const struct {
        evd_stamp others, open_answers; /* until when she could read that */
        struct evd_late_source source;
        bool has_asked, read_by_role;
        enum evd_exposure_class expected;
    } table[] = {
        {.others = AFTER, .expected = EVD_EXPOSURE_INDEPENDENT},
        {.others = AFTER, .source.was_handed_in = true, .expected = EVD_EXPOSURE_UNKNOWN},
        {.others = AFTER, .source.was_settled = true, .expected = EVD_EXPOSURE_UNKNOWN},
        {.others = AFTER, .open_answers = AFTER, .expected = EVD_EXPOSURE_UNKNOWN},
        {.others = AFTER, .open_answers = BEFORE, .expected = EVD_EXPOSURE_INDEPENDENT},
        {.others = AFTER, .has_asked = true, .expected = EVD_EXPOSURE_INFORMED},
        {.others = BEFORE, .source.was_handed_in = true, .has_asked = true, .expected = EVD_EXPOSURE_INDEPENDENT},
        {.others = UINT64_MAX, .read_by_role = true, .expected = EVD_EXPOSURE_UNKNOWN},
        {.others = UINT64_MAX, .read_by_role = true, .source.is_strict = true, .expected = EVD_EXPOSURE_INDEPENDENT},
        {.source = {.kind = EVD_SOURCE_IS_MESSAGE, .was_handed_in = true}, .expected = EVD_EXPOSURE_UNKNOWN},
        {.source = {.kind = EVD_SOURCE_IS_MESSAGE, .was_settled = true}, .expected = EVD_EXPOSURE_INDEPENDENT},
    };
    const struct evd_study study = {0};
    struct evd_disclosed_work work = {.form = form};
    for (size_t i = 0; i < EVD_COUNT_OF(table); i++) {
        struct evd_past_access access = {.others = table[i].others,
                                         .open_answers = table[i].open_answers,
                                         .read_answers_by_role = table[i].read_by_role};
        const struct evd_membership author = {
            .is_strict = true, .past_access = &access, .disclosed = {&work, table[i].has_asked}};
        struct evd_late_source source = table[i].source;
        source.written = WRITTEN;
        ck_assert_msg(evd_late_source_class(&author, &study, form, source) == table[i].expected, "row %zu", i);
    }
}
END_TEST

START_TEST(visibility_can_change_with_a_later_policy_target_or_complete) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_definition_event earlier = {.base.stamp = 5}, later = {.base.stamp = 20};
    const struct evd_definition_event *events[] = {&earlier, &later};
    const struct evd_form_session_version save = {.base.stamp = 30, .kind = evd_name_of(EVD_VERSION_SAVE)},
                                          completed = {.base.stamp = 40, .kind = evd_name_of(EVD_VERSION_COMPLETE)};
    const struct evd_form_session_version *own[] = {&save, &completed};
    struct evd_ready_period periods[] = {{.from = 50}, {.from = 60}};
    struct evd_step_history steps[] = {{.scope = form, .ready = {periods, 1}},
                                       {.scope = other_form, .ready = {periods + 1, 1}}};
    const struct evd_study study = {.steps = {steps, EVD_COUNT_OF(steps)}};
    const struct evd_stamps stamps = evd_visibility_changes(&study, form, (struct evd_form_history){events, 2},
                                                            (struct evd_session_versions){own, 2}, 10, &arena);
    const evd_stamp expected[] = {10, 20, 40, 50};
    ck_assert_uint_eq(stamps.count, EVD_COUNT_OF(expected));
    ck_assert_mem_eq(stamps.items, expected, sizeof expected);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(answers_go_further_with_more_of_them_to_a_requested_question) {
    struct evd_text ids[] = {EVD_TEXT_INIT("design"), EVD_TEXT_INIT("events"), EVD_TEXT_INIT("events")};
    const struct evd_answered_questions one_outcome = {.ids = {ids, 2}}, two_outcomes = {.ids = {ids, 3}};
    const struct evd_texts design = {ids, 1}, events = {ids + 1, 1};
    ck_assert(evd_answers_go_further(two_outcomes, one_outcome, events));
    ck_assert(!evd_answers_go_further(two_outcomes, one_outcome, design));
    ck_assert(!evd_answers_go_further(one_outcome, one_outcome, events));
}
END_TEST

START_TEST(answers_name_others_with_a_typed_name_that_differs_in_more_than_case) {
    struct evd_text names[] = {EVD_TEXT_INIT("Sleep"), EVD_TEXT_INIT("sleep"), EVD_TEXT_INIT("Pain")};
    const struct evd_answered_questions own = {.typed_names = {names, 1}}, same = {.typed_names = {names + 1, 1}},
                                        other = {.typed_names = {names + 2, 1}};
    ck_assert(evd_answers_name_others(other, own));
    ck_assert(!evd_answers_name_others(same, own));
    ck_assert(!evd_answers_name_others((struct evd_answered_questions){0}, own));
}
END_TEST

START_TEST(a_form_regains_only_an_item_that_the_oldest_version_had) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_question questions[] = {
        {.id = EVD_TEXT_INIT("funder")}, {.id = EVD_TEXT_INIT("design")}, {.id = EVD_TEXT_INIT("setting")}};
    const struct evd_form_version with_funder = {.questions = {questions, 2}},
                                  plain = {.questions = {questions + 1, 1}},
                                  with_setting = {.questions = {questions + 1, 2}};
    ck_assert(evd_form_regains_items(&with_funder, &plain, &with_funder, &arena));
    ck_assert(!evd_form_regains_items(&with_funder, &plain, &with_setting, &arena));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("late_answers", a_source_that_was_ever_visible_leaves_late_answers_unknown,
              visibility_can_change_with_a_later_policy_target_or_complete,
              answers_go_further_with_more_of_them_to_a_requested_question,
              answers_name_others_with_a_typed_name_that_differs_in_more_than_case,
              a_form_regains_only_an_item_that_the_oldest_version_had)
