/* Which parts of a form wait for a level of the store. */
#include "../forms.h"

#include "evidenced/domain/forms/form_level.h"
#include "evidenced/records/level.h"

#define ITEM(more) "[{'id':'a','kind':'choice','measures':'biasDomain','toolId':'t'," more "}]"

static void expect_to_wait(const char *questions) {
    const struct evd_form_version *form = form_of(questions);
    ck_assert_int_eq(evd_questions_level(form->questions.items, 1), EVD_LEVEL_EDITIONS);
    ck_assert_uint_eq(evd_questions_keep_usable(form->questions.items, 1, EVD_LEVEL_APPRAISAL), 1);
    ck_assert_int_eq(evd_questions_level(form->questions.items, 1), EVD_LEVEL_APPRAISAL);
}

START_TEST(an_edition_and_a_code_wait_for_their_level_and_the_tool_works_without_them) {
    begin();
    expect_to_wait(ITEM("'tool':{'name':'Tool','rates':'bias','edition':'2016 edition'}"));
    expect_to_wait(ITEM("'itemCode':'D1b'"));
    end();
}
END_TEST

START_TEST(a_teams_own_tips_wait_for_their_level_even_if_they_are_empty) {
    begin();
    ck_assert_int_eq(evd_questions_level(form_of(ITEM("'guide':{}"))->questions.items, 1), EVD_LEVEL_READING_GUIDES);
    end();
}
END_TEST

START_TEST(participants_as_a_decimal_wait_for_their_level) {
    begin();
    const struct evd_form_version *form = form_of("[{'id':'a','kind':'integer','measures':'participants'},"
                                                  "{'id':'b','kind':'decimal','measures':'participants'}]");
    ck_assert_int_eq(evd_questions_level(form->questions.items, 1), EVD_RECORDS_FLOOR);
    ck_assert_int_eq(evd_questions_level(form->questions.items, 2), EVD_LEVEL_FRACTIONAL_SIZES);
    end();
}
END_TEST

START_TEST(an_option_that_only_its_rating_explains_goes_with_the_tool) {
    begin();
    const struct evd_form_version *form = form_of(
        "[{'id':'d1','label':'D1','kind':'choice','measures':'biasDomain','options':[{'id':'low','label':'Low'},"
        "{'id':'high','label':'High'},{'id':'na','label':'Not applicable','rating':{'countsAs':'notApplicable'}}]}]");
    ck_assert_uint_eq(evd_questions_keep_usable(form->questions.items, 1, EVD_LEVEL_APPRAISAL - 1), 1);
    ck_assert_uint_eq(form->questions.items[0].options.count, 2);
    end();
}
END_TEST

EVD_TEST_MAIN("form level", participants_as_a_decimal_wait_for_their_level,
              a_teams_own_tips_wait_for_their_level_even_if_they_are_empty,
              an_option_that_only_its_rating_explains_goes_with_the_tool,
              an_edition_and_a_code_wait_for_their_level_and_the_tool_works_without_them)
