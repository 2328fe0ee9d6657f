#include "../../../domain/forms.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/studies/quoted_number.h"
#include "evidenced/synthesis/domain/results/analysis_groups.h"

START_TEST(a_number_is_found_in_any_spelling_but_not_inside_another) {
    static const struct {
        const char *quote, *number;
        bool is_found;
    } cases[] = {
        {"27/138 died", "138", true},
        {"27/138 died", "13", false},
        {"27/138 died", "38", false},
        {"12.1 (3.40)", "3.4", true},
        {"12.1", "12", false},
        {"12.1", "1", false},
        {"n = 44.", "44", true},
        {"71·5", "71.5", true},
        {"71,5", "71.5", true},
        {"r = .45", "0.45", true},
        {"r = .45", "45", false},
        {"−3.2", "-3.2", true},
        {"−3.2", "3.2", false},
        {"3.2", "-3.2", false},
        {"1.2–3.4", "3.4", true},
        {"1.2–3.4", "-3.4", false},
        {"5%-9%", "9", true},
        {"1,234,567", "1234567", true},
        {"1,234", "234", false},
        {"1.234", "1234", false},
        {"954 412", "954412", true},
        {"954 412", "412", true},
        {"954 412", "954", true},
        {"p=1e-04", "0.0001", true},
        {"30.5±7.5", "7.5", true},
        {"Forty-two men", "42", true},
        {"Forty-two men", "2", false},
        {"One hundred and twenty-one", "121", true},
        {"One hundred twenty", "20", false},
        {"Two hundred and no more", "200", true},
        {"Twelve", "12", true},
        {"no deaths", "0", true},
        {"often", "10", false},
        {"a word", "-1", false},
        {"", "0", false},
    };
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_msg(evd_text_has_number(evd_text_from(cases[i].quote), evd_text_from(cases[i].number), &arena) ==
                          cases[i].is_found,
                      "%s in %s", cases[i].number, cases[i].quote);
    end();
}
END_TEST

START_TEST(a_retraction_needs_the_mark_of_a_publisher_or_database) {
    static const struct {
        const char *title, *keywords;
        bool is_retracted;
    } cases[] = {
        {" RETRACTED: A trial", "", true},
        {"RETRACTED ARTICLE: A trial", "", true},
        {"WITHDRAWN: A trial", "", true},
        {"A trial (Retracted article. See vol. 3)", "", true},
        {"A trial [Retracted]", "", true},
        {"RETRACTED A trial", "", true},
        {"A trial – RETRACTED", "", true},
        {"RETRACTED ROTATOR CUFF TEARS", "", false},
        {"A trial", "Humans; Retracted Publication", true},
        {"A survey", "retracted publication; Retracted articles", false},
        {"Retracted rotator cuff tears", "retraction", false},
        {"Retraction of canines: a trial", "", false},
        {NULL, NULL, false},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_study_row row = {.title = evd_text_from(cases[i].title),
                                          .keywords = evd_text_from(cases[i].keywords)};
        ck_assert_msg(evd_reference_is_retracted(&row) == cases[i].is_retracted, "case %zu", i);
    }
}
END_TEST

/* The last finding, after a case for each study from `first` to `last`. */
static const struct evd_checklist_finding *last_finding(enum evd_checklist_kind kind, int first, int last) {
    struct evd_checklist *checklist = evd_checklist_new(&arena);
    for (int step = first < last ? 1 : -1, i = first; i != last + step; i += step) {
        struct evd_checklist_case observed = {.kind = kind};
        evd_checklist_add_fact(&observed.study, evd_text_print(&arena, "%d", i));
        evd_checklist_add(checklist, observed);
    }
    return checklist->findings[kind][checklist->counts[kind] - 1];
}

START_TEST(an_id_covers_the_cases_beyond_the_limits_in_any_order) {
    begin();
    const struct evd_checklist_finding *group = last_finding(EVD_CHECKLIST_UNDECIDED, 1, 400);
    ck_assert_int_eq(group->study_count, 400);
    ck_assert_uint_eq(group->studies.count, EVD_MOST_NAMED_STUDIES);
    ck_assert(evd_uuid_equal(group->ids.key, last_finding(EVD_CHECKLIST_UNDECIDED, 400, 1)->ids.key));
    ck_assert(!evd_uuid_equal(group->ids.key, last_finding(EVD_CHECKLIST_UNDECIDED, 1, 401)->ids.key));
    const struct evd_checklist_finding *rest = last_finding(EVD_CHECKLIST_LEFT_OUT, 1, 400);
    ck_assert_int_eq(rest->study_count, 400 - EVD_MOST_FINDINGS_OF_KIND);
    ck_assert(!evd_uuid_equal(rest->ids.key, last_finding(EVD_CHECKLIST_LEFT_OUT, 1, 401)->ids.key));
    end();
}
END_TEST

START_TEST(no_word_is_part_of_a_key) {
    begin();
    for (enum evd_checklist_kind kind = 0; kind < EVD_CHECKLIST_KINDS; kind++) {
        struct evd_checklist_case observed = {.kind = kind, .cause = "a", .detail = EVD_TEXT("Death: too few.")};
        const struct evd_finding_ids ids = evd_checklist_finding_ids(observed);
        observed.detail = observed.outcome = EVD_TEXT("Twas brillig.");
        ck_assert(evd_uuid_equal(evd_checklist_finding_ids(observed).key, ids.key));
        observed.old_detail = EVD_TEXT("Death: too few.");
        ck_assert(evd_uuid_equal(evd_checklist_finding_ids(observed).old_id, ids.old_id));
        evd_checklist_add_number(&observed.subjects, "n", 1);
        ck_assert(!evd_uuid_equal(evd_checklist_finding_ids(observed).key, ids.key));
    }
    end();
}
END_TEST

/* Two studies in one analysis, which a case each names. */
static const struct evd_checklist *checklist_of(struct evd_checklist_case first, struct evd_checklist_case second) {
    struct evd_checklist *checklist = evd_checklist_new(&arena);
    first.kind = second.kind = EVD_CHECKLIST_ANALYSIS;
    first.study = (evd_uuid){{1}};
    second.study = (evd_uuid){{2}};
    evd_checklist_add(checklist, first);
    evd_checklist_add(checklist, second);
    evd_checklist_finish(checklist);
    return checklist;
}

START_TEST(records_group_the_cases_and_words_do_not) {
    const struct evd_checklist_case arm = {.cause = "arm", .detail = EVD_TEXT("A.")},
                                    reworded = {.cause = "arm", .detail = EVD_TEXT("B.")},
                                    time = {.cause = "time", .detail = EVD_TEXT("A.")},
                                    own = {.subjects = {{3}}, .likeness = {{9}}},
                                    alike = {.subjects = {{4}}, .likeness = {{9}}},
                                    unlike = {.subjects = {{3}}, .likeness = {{8}}};
    begin();
    ck_assert_uint_eq(checklist_of(arm, reworded)->counts[EVD_CHECKLIST_ANALYSIS], 1);
    ck_assert_uint_eq(checklist_of(arm, time)->counts[EVD_CHECKLIST_ANALYSIS], 2);
    ck_assert_uint_eq(checklist_of(own, alike)->counts[EVD_CHECKLIST_ANALYSIS], 1);
    ck_assert_uint_eq(checklist_of(own, unlike)->counts[EVD_CHECKLIST_ANALYSIS], 2);
    ck_assert(evd_uuid_equal(checklist_of(arm, reworded)->findings[EVD_CHECKLIST_ANALYSIS][0]->ids.key,
                             checklist_of(arm, arm)->findings[EVD_CHECKLIST_ANALYSIS][0]->ids.key));
    end();
}
END_TEST

START_TEST(the_parts_of_a_released_finding_keep_its_id) {
    const struct evd_checklist_case arm = {.cause = "arm", .detail = EVD_TEXT("A.")},
                                    time = {.cause = "time", .detail = EVD_TEXT("A.")};
    begin();
    const struct evd_finding_ids whole = checklist_of(arm, arm)->findings[EVD_CHECKLIST_ANALYSIS][0]->ids;
    struct evd_checklist_finding *const *parts = checklist_of(arm, time)->findings[EVD_CHECKLIST_ANALYSIS];
    ck_assert(evd_uuid_is_nil(whole.joint_id));
    ck_assert(evd_uuid_equal(parts[0]->ids.joint_id, whole.old_id));
    ck_assert(evd_uuid_equal(parts[1]->ids.joint_id, whole.old_id));
    ck_assert(!evd_uuid_equal(parts[0]->ids.old_id, parts[1]->ids.old_id));
    end();
}
END_TEST

START_TEST(groups_of_one_type_without_a_common_study_may_be_one) {
    static const struct {
        uint8_t study;
        enum evd_result_type type;
        const char *outcome, *time;
        bool is_first_split;
    } steps[] = {{1, EVD_RESULT_RATE, "Falls", "12 weeks", false},
                 {1, EVD_RESULT_RATE, "Falls", "1 year", false},
                 {2, EVD_RESULT_MEDIAN, "Pain", "12 weeks", false},
                 {2, EVD_RESULT_RATE, "Falls", "Week 12", true},
                 {2, EVD_RESULT_RATE, "Falls", "12 weeks", false}};
    struct evd_arena memory = {.cap_bytes = SIZE_MAX};
    struct evd_analysis_groups groups = {0};
    for (size_t i = 0; i < EVD_COUNT_OF(steps); i++) {
        const struct evd_result_subject subject = {.outcome = evd_text_from(steps[i].outcome),
                                                   .time = evd_text_from(steps[i].time)};
        evd_analysis_groups_add(&groups, (evd_uuid){{steps[i].study}}, steps[i].type, subject, evd_text_from(""),
                                &memory);
        ck_assert_int_eq(evd_analysis_group_may_be_split(&groups, 0), steps[i].is_first_split);
    }
    evd_arena_done(&memory);
}
END_TEST

START_TEST(two_outcomes_that_the_review_lists_are_not_one) {
    const struct evd_text outcomes[] = {EVD_TEXT("Death"), EVD_TEXT("Stroke")};
    struct evd_arena memory = {.cap_bytes = SIZE_MAX};
    struct evd_analysis_groups groups = {0};
    for (uint8_t i = 0; i < 2; i++)
        evd_analysis_groups_add(&groups, (evd_uuid){{i + 1}}, EVD_RESULT_RATE,
                                (struct evd_result_subject){.outcome = outcomes[i], .time = EVD_TEXT("")}, EVD_TEXT(""),
                                &memory);
    evd_analysis_groups_mark_listed(&groups, outcomes[0], &memory);
    ck_assert(evd_analysis_group_may_be_split(&groups, 0));
    evd_analysis_groups_mark_listed(&groups, outcomes[1], &memory);
    ck_assert(!evd_analysis_group_may_be_split(&groups, 0));
    evd_arena_done(&memory);
}
END_TEST

START_TEST(outcomes_that_differ_only_at_the_end_of_a_long_name_are_two) {
    struct evd_arena memory = {.cap_bytes = SIZE_MAX};
    struct evd_analysis_groups groups = {0};
    for (uint8_t study = 1; study <= 2; study++) {
        const struct evd_result_subject subject = {
            .outcome = evd_text_print(&memory, "%0*d", EVD_LIMIT_RESULT_NAME_BYTES, study), .time = EVD_TEXT("")};
        evd_analysis_groups_add(&groups, (evd_uuid){{study}}, EVD_RESULT_RATE, subject, EVD_TEXT(""), &memory);
    }
    ck_assert_uint_eq(groups.count, 2);
    evd_arena_done(&memory);
}
END_TEST

START_TEST(units_are_compared_in_lower_case) {
    static const struct {
        const char *units[2];
        size_t groups;
    } table[] = {{{"mmHg", "MMHG"}, 1}, {{"År", "år"}, 1},           {{"ДНИ", "дни"}, 1},  {{"\u2126", "ω"}, 1},
                 {{"år", "ar"}, 2},     {{"\u00b5g", "\u03bcg"}, 2}, {{"Maß", "MASS"}, 2}, {{"day", "days"}, 2}};
    const struct evd_result_subject subject = {.outcome = EVD_TEXT("Stay"), .time = EVD_TEXT("")};
    struct evd_arena memory = {.cap_bytes = SIZE_MAX};
    for (size_t i = 0; i < EVD_COUNT_OF(table); i++) {
        struct evd_analysis_groups groups = {0};
        for (uint8_t study = 1; study <= 2; study++)
            evd_analysis_groups_add(&groups, (evd_uuid){{study}}, EVD_RESULT_CONTINUOUS, subject,
                                    evd_text_from(table[i].units[study - 1]), &memory);
        ck_assert_msg(groups.count == table[i].groups, "%s", table[i].units[0]);
    }
    evd_arena_done(&memory);
}
END_TEST

EVD_TEST_MAIN("domain: checks before publishing", two_outcomes_that_the_review_lists_are_not_one,
              outcomes_that_differ_only_at_the_end_of_a_long_name_are_two, units_are_compared_in_lower_case,
              groups_of_one_type_without_a_common_study_may_be_one,
              a_number_is_found_in_any_spelling_but_not_inside_another,
              a_retraction_needs_the_mark_of_a_publisher_or_database, no_word_is_part_of_a_key,
              records_group_the_cases_and_words_do_not, the_parts_of_a_released_finding_keep_its_id,
              an_id_covers_the_cases_beyond_the_limits_in_any_order)
