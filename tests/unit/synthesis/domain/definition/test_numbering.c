/* Which name gives an analysis a number. */
#include "../../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/definition/numbering.h"

static void assert_number(struct evd_text number, const char *expected, const char *name) {
    ck_assert_msg(evd_text_equal(number, evd_text_from(expected)), "%s", name);
}

START_TEST(a_name_gives_only_a_free_number_that_is_no_dose) {
    static const struct {
        const char *name, *if_new, *if_renamed;
    } cases[] = {{"1.2 Pain", "1.2", "1.2"}, {"1.7 Pain", "1.7", "1.7"}, {"2.1 Pain", "2.1", "2.1"},
                 {"7.5 Gy", "", "1.3"},      {"0.5 L", "", "1.3"},       {"1.1 Pain", "", "1.3"},
                 {"1.3 Pain", "", "1.3"},    {"1.4 mg", "", "1.3"},      {"2.1 mg", "", "1.3"},
                 {"Pain", "", "1.3"}};
    struct evd_analysis_definition definition = {.name = EVD_TEXT("Quinsy")};
    struct evd_analysis analyses[] = {{.number = EVD_TEXT("1.1"), .definition = &definition},
                                      {.number = EVD_TEXT("1.3"), .definition = &definition}};
    const struct evd_analysis_plan plan = {.analyses = {.items = analyses, .count = EVD_COUNT_OF(analyses)}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_text name = evd_text_from(cases[i].name);
        assert_number(evd_analysis_number_for(&plan, NULL, name), cases[i].if_new, cases[i].name);
        assert_number(evd_analysis_number_for(&plan, &analyses[1], name), cases[i].if_renamed, cases[i].name);
    }
}
END_TEST

START_TEST(only_the_first_analysis_begins_a_numbering) {
    struct evd_analysis_definition definition = {.name = EVD_TEXT("Pain")};
    struct evd_analysis first = {.definition = &definition};
    const struct evd_analysis_plan empty = {0}, plan = {.analyses = {.items = &first, .count = 1}};
    assert_number(evd_analysis_number_for(&empty, NULL, EVD_TEXT("1.1 Pain")), "1.1", "new");
    assert_number(evd_analysis_number_for(&empty, NULL, EVD_TEXT("2.5 mg")), "", "a dose");
    assert_number(evd_analysis_number_for(&empty, NULL, EVD_TEXT("1.5 Tesla")), "", "not the first number");
    assert_number(evd_analysis_number_for(&plan, &first, EVD_TEXT("1.1 Pain")), "1.1", "renamed");
    assert_number(evd_analysis_number_for(&plan, NULL, EVD_TEXT("1.1 Sleep")), "", "second");
}
END_TEST

EVD_TEST_MAIN("domain: the numbers of analyses", a_name_gives_only_a_free_number_that_is_no_dose,
              only_the_first_analysis_begins_a_numbering)
