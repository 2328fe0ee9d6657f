/* The numbers of analyses: which are accepted, their order, and what becomes of a name. */
#include "../../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/outcome.h"
#include "evidenced/synthesis/domain/definition/numbering.h"

#define MALFORMED "An analysis's number is two whole numbers from 1 to 9999 joined by a point, such as 1.2."

static struct evd_arena arena;

static void assert_text(struct evd_text text, const char *expected, size_t row) {
    ck_assert_msg(evd_text_equal(text, evd_text_from(expected)), "row %zu: " EVD_TEXT_FMT, row, EVD_TEXT_ARG(text));
}

START_TEST(a_number_is_refused_if_it_is_malformed_or_taken) {
    struct evd_analysis_definition pain = {.name = EVD_TEXT("Pain")}, sleep = {.name = EVD_TEXT("Sleep")};
    struct evd_analysis analyses[] = {{.number = EVD_TEXT("1.1"), .definition = &pain},
                                      {.number = EVD_TEXT("1.1"), .definition = &sleep},
                                      {.number = EVD_TEXT("1.2.3"), .definition = &sleep},
                                      {.definition = &sleep}};
    const struct evd_analysis_plan plan = {.analyses = {.items = analyses, .count = EVD_COUNT_OF(analyses)}};
    const struct {
        const char *number;
        const struct evd_analysis *stored;
        const char *message;
    } cases[] = {
        {"1.2", NULL, ""},
        {"1.10", NULL, ""},
        {"7.5", NULL, ""},
        {"9999.9999", NULL, ""},
        {"1.1", &analyses[1], ""},
        {"1.2.3", &analyses[2], ""},
        {"1.1", NULL, "“Pain” already has the number 1.1."},
        {"01.01", NULL, "“Pain” already has the number 1.1."},
        {"1.1", &analyses[3], "“Pain” already has the number 1.1."},
        {"", NULL, MALFORMED},
        {"", &analyses[3], MALFORMED},
        {"1", NULL, MALFORMED},
        {"1.", NULL, MALFORMED},
        {".2", NULL, MALFORMED},
        {"1,2", NULL, MALFORMED},
        {"0.5", NULL, MALFORMED},
        {"1.0", NULL, MALFORMED},
        {"1.2.4", NULL, MALFORMED},
        {"1.2 ", NULL, MALFORMED},
        {"-1.2", NULL, MALFORMED},
        {"10000.1", NULL, MALFORMED},
        {"1.99999999999999999999999", NULL, MALFORMED},
    };
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_errors errors;
        evd_errors_init(&errors, &arena);
        evd_analysis_number_check(evd_text_from(cases[i].number), &plan, cases[i].stored, &errors);
        assert_text(errors.total == 0 ? EVD_TEXT("") : errors.items[0].message, cases[i].message, i);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_name_loses_only_the_old_number_that_an_import_put_there) {
    const struct evd_analysis imported = {.number = EVD_TEXT("2.5"), .name_has_number = true},
                              typed = {.number = EVD_TEXT("2.5")};
    const struct {
        const struct evd_analysis *stored;
        const char *number, *name, *stored_name;
        bool name_has_number;
    } cases[] = {
        {NULL, "", "1.1 Pain", "1.1 Pain", false},         {NULL, "2.5", "2.5 Gy", "2.5 Gy", false},
        {&typed, "2.5", "2.5 Gy", "2.5 Gy", false},        {&typed, "3.1", "2.5 Gy", "2.5 Gy", false},
        {&imported, "2.5", "2.5 Pain", "2.5 Pain", true},  {&imported, "2.5", "Pain", "Pain", false},
        {&imported, "2.5", "2.55 Gy", "2.55 Gy", false},   {&imported, "3.1", "2.5 Pain", "Pain", false},
        {&imported, "3.1", "3.1 Ache", "3.1 Ache", true},  {&imported, "", "2.5 Pain", "Pain", false},
        {&imported, "2.5", "2.5 Ache", "2.5 Ache", true},  {&imported, "3.1", "2.5 Ache", "Ache", false},
        {&imported, "3.1", "2.5 2.5 Gy", "2.5 Gy", false}, {&imported, "2.5", "2.5 2.5 Gy", "2.5 2.5 Gy", true},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_numbered_name next =
            evd_numbered_name_of(cases[i].stored, evd_text_from(cases[i].number), evd_text_from(cases[i].name));
        assert_text(next.number, cases[i].number, i);
        assert_text(next.name, cases[i].stored_name, i);
        ck_assert_msg(next.name_has_number == cases[i].name_has_number, "row %zu", i);
    }
}
END_TEST

START_TEST(numbers_sort_part_by_part_and_equal_ones_keep_their_order) {
    struct {
        size_t place;
        struct evd_text number;
    } items[] = {{6, EVD_TEXT("")},    {5, EVD_TEXT("10.1")}, {3, EVD_TEXT("1.10")}, {2, EVD_TEXT("1.2.3")},
                 {0, EVD_TEXT("1.2")}, {7, EVD_TEXT("")},     {4, EVD_TEXT("2.1")},  {1, EVD_TEXT("1.2")}};
    evd_arena_init(&arena, EVD_MIB);
    EVD_SORT_BY_NUMBER(items, EVD_COUNT_OF(items), number, &arena);
    evd_arena_done(&arena);
    for (size_t i = 0; i < EVD_COUNT_OF(items); i++)
        ck_assert_uint_eq(items[i].place, i);
}
END_TEST

EVD_TEST_MAIN("domain: the numbers of analyses", a_number_is_refused_if_it_is_malformed_or_taken,
              a_name_loses_only_the_old_number_that_an_import_put_there,
              numbers_sort_part_by_part_and_equal_ones_keep_their_order)
