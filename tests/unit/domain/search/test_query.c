#include "../../../support/search_table.h"
#include "../../../support/test.h"

#include <string.h>

enum { ARENA_BYTES = 64 << 20 };

struct example {
    const char *text, *found;
};

static const struct example queries[] = {
    {"aspirin NOT rats", "0"},
    {"aspirin AND NOT rats", "0"},
    {"NOT rats", "0234"},
    {"NOT rats NOT mice", "034"},
    {"rats OR NOT aspirin", "1234"},
    {"NOT (NOT rats)", "1"},
    {"rats or mice", "12"},
    {"(rats or mice) not aspirin", "2"},
    {"heart attack", "01"},
    {"mice OR heart attack", "012"},
    {"“heart attack”", "0"},
    {"\"do not resuscitate?\"", "2"},
    {"random", "1"},
    {"random*", "01"},
    {"\"random* trial\"", "0"},
    {"title:heart", "0"},
    {"Title: (rats OR stroke)", "1"},
    {"abstract:heart", "1"},
    {"author:lund", "02"},
    {"author:Li", ""},
    {"journal:lancet", "0"},
    {"lancet", ""},
    {"keyword:covid-19", "2"},
    {"year:2020", "0"},
    {"year:2009–2019", "12"},
    {"year:1990..2009", "13"},
    {"year:>2015", "0"},
    {"year:>=2015", "02"},
    {"year:<2009", "3"},
    {"year:-2009", "13"},
    {"year:(1999 OR 2016-)", "03"},
    {"NOT year:1000-9999", "4"},
    {"2009:2015[dp]", "12"},
    {"heart attack[tiab] OR stroke [Title/Abstract]", "02"},
    {"Lund A[au]", "0"},
    {"Lund AB[au]", "0"},
    {"Lund X[au]", ""},
    {"Yildiz L[au]", "1"},
    {"Lund A et al. 2020", "0"},
    {"19 AND covid", "2"},
    {"(19 or 20).kw.", "2"},
    {"(heart attack or stroke).ti,ab.", "0"},
    {"random$.tw.", "01"},
    {"(rats OR stroke):ti,ab,kw", "12"},
    {"Lund et al. 2020", "0"},
    {"Lund et al., (2015)", "2"},
    {"Lund et al. 2020a", "0"},
    {"author:\"C Lund\"", "2"},
    {"Lund & Sorensen 2020", "0"},
    {"lukasz yildiz dorde muller", "1"},
    {"oedema", "2"},
    {"co2 tnf-alpha trial", "0"},
    {"Aspirin: a trial", "0"},
    {"阿司匹林", "3"},
    {"（治疗　ami） 아스피린", "3"},
    {"(10.1016/S0140-6736(20)30183-5 OR 31986264)", "01"},
    {"https://doi.org/10.1016/S0140-6736(20)30183-5", "0"},
    {"PMID: 31986264", "1"},
    {"0all OR y2020", ""},
    {"″heart attack″", "0"},
    {"heart attack.ti, ab.", "0"},
    {"(rats or stroke). ti,\r\nab, kw.", "12"},
    {"heart. tw.", "01"},
    {"heart.ti. AND 2020", "0"},
    {"heart[ti] 2020[dp]", "0"},
    {"\"heart- and attack\" OR PK/PD OR \"rats:\".tw.", "1"},
    {"治疗，阿司匹林", "3"},
    {"31986264\n10.1016/S0140-6736(20)30183-5", "01"},
    {"11111111,31986264; 22222222", "1"},
    {"31986264 heart", "1"},
    {"as\u200Bpi\u00ADrin \u200BNOT\u2060 rats", "0"},
    {"\uFEFFti\u00ADtle:hea\u200D* \u200E", "0"},
    {"10.1016/\u200BS0140-6736(20)30183-5", "0"},
};

static const struct example plain_queries[] = {
    {"aspirin NOT rats", ""}, {"not the mice", "2"},     {"\"attack-heart\"", "01"}, {"random*", "1"},
    {"lund 2020", "1"},       {"Lund et al. 2020", "0"}, {"sorensen", "0"},          {"lancet", ""},
    {"阿司匹林", "3"},        {"阿 林", "34"},
};

static const struct {
    const char *text;
    size_t position;
    const char *message;
} errors[] = {
    {"ø AND", 6, "missing"},
    {"a\u200Bb \u200B(c", 6, "never closed"},
    {"OR a", 1, "term before"},
    {"a (b", 3, "never closed"},
    {"a) b", 2, "never opened"},
    {"a “b", 3, "never closed"},
    {"a ()", 4, "term before"},
    {"a OR b AND c", 8, "parentheses"},
    {"a OR b NOT c", 8, "parentheses"},
    {"a OR b year:2020", 8, "parentheses"},
    {"a NOT b c", 7, "how much"},
    {"do not resuscitate", 4, "Write NOT"},
    {"a adj3 b", 3, "“adj3” is a proximity"},
    {"a NEAR/2 b", 3, "proximity"},
    {"a NEXT b", 3, "proximity"},
    {"a N3 b", 3, "proximity"},
    {"\"a b\"[tiab:~3]", 6, "[tiab:~3]"},
    {"\"a b\"~3", 6, "operator"},
    {"stroke[MeSH Terms]", 7, "[MeSH Terms]"},
    {"trial.pt.", 6, ".pt."},
    {"exp Stroke/", 5, "subject heading"},
    {"'heart attack'", 1, "double quotes"},
    {"#1 AND #2", 1, "history"},
    {"(1 or 2) and 13", 1, "history"},
    {"or/1-3", 1, "history"},
    {"2. (a or b).ti,ab.", 1, "line number"},
    {"(1 or 2) and stroke", 2, "line number"},
    {"3 and 4 NOT rats", 1, "line number"},
    {"12 remind*.tw.", 1, "line number"},
    {"a.tw. and (1 or 2)", 12, "line number"},
    {"limit 3 to humans", 7, "line number"},
    {"a.mp. [mp=title]", 7, "Delete it"},
    {"titel:stroke", 1, "field"},
    {"TS=(a)", 1, "field"},
    {"TITLE-ABS-KEY(a)", 1, "field"},
    {"(MH \"Stroke+\")", 2, "field"},
    {"title:(author:a)", 8, "second field"},
    {"a -rats", 3, "Use NOT"},
    {"a | b", 3, "operator"},
    {"wom?n", 4, "wildcard"},
    {"random!", 1, "wildcard"},
    {"random%", 1, "wildcard"},
    {"aspirin ANDNOT rats", 9, "operator"},
    {"\"wom#n\"", 5, "wildcard"},
    {"*statin", 1, "truncated"},
    {"an*emia", 1, "truncated"},
    {"dog$1", 1, "truncated"},
    {"a*", 1, "truncated"},
    {"\"heart att\"*", 12, "truncated"},
    {"year:2020-2010", 6, "range"},
    {"year:2010 - 2020", 6, "range"},
    {"year:20", 6, "range"},
    {"doi:x", 5, "DOI"},
    {"a AND %", 7, "no letter"},
    {"``heart attack''", 1, "double quotes"},
    {"trial. pt.", 6, "field tag"},
    {"random:.tw.", 1, "colon"},
    {"(a or placebo:).mp.", 7, "colon"},
    {"a.tw. (1234)", 8, "number of results"},
    {"a.tw. 12", 7, "number of results"},
    {"(a[ti] OR b[ti])\t1,234", 18, "number of results"},
    {"Health Care/ec, mt", 8, "subject heading"},
    {"Stroke/dt,th", 1, "subject heading"},
    {"ti(a)", 1, "field"},
    {"a OR randomi-\r\nzed", 6, "line break"},
    {"\"a randomi\u00AD zed trial\"", 4, "line break"},
};

static void expect_found(struct example example, bool is_plain) {
    struct evd_arena arena;
    struct evd_search_error error = {.message = EVD_TEXT_INIT("no words")};
    evd_arena_init(&arena, ARENA_BYTES);
    struct evd_text text = evd_text_from(example.text);
    const struct evd_search_query *query =
        is_plain ? evd_search_query_of_words(text, &arena) : evd_search_query_parse(text, &arena, &error);
    ck_assert_msg(query != NULL, "%s: %s", example.text, error.message.bytes);
    sqlite3 *db = search_table_open(&arena);
    const char *found = search_table_find(db, query, &arena);
    ck_assert_msg(strcmp(found, example.found) == 0, "%s finds %s", example.text, found);
    ck_assert_str_eq(search_table_scan(query, &arena), found);
    sqlite3_close(db);
    evd_arena_done(&arena);
}

START_TEST(a_query_finds_the_same_studies_in_fts5_and_by_a_scan) {
    for (size_t i = 0; i < sizeof queries / sizeof *queries; i++)
        expect_found(queries[i], false);
}
END_TEST

START_TEST(plain_words_have_no_operators) {
    for (size_t i = 0; i < sizeof plain_queries / sizeof *plain_queries; i++)
        expect_found(plain_queries[i], true);
}
END_TEST

START_TEST(an_error_names_its_position_and_cause) {
    struct evd_arena arena;
    evd_arena_init(&arena, ARENA_BYTES);
    for (size_t i = 0; i < sizeof errors / sizeof *errors; i++) {
        struct evd_search_error error;
        ck_assert_msg(evd_search_query_parse(evd_text_from(errors[i].text), &arena, &error) == NULL, "%s",
                      errors[i].text);
        ck_assert_msg(error.position == errors[i].position && strstr(error.message.bytes, errors[i].message) != NULL,
                      "%s: %s", errors[i].text, error.message.bytes);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(fts5_accepts_the_largest_queries) {
    static const char *const shapes[][3] = {{"a b NOT c NOT (", ")", "deeply"},
                                            {"a OR NOT (", ")", "deeply"},
                                            {"(", " OR a)", "deeply"},
                                            {"", " NOT x", "500 words"},
                                            {"", " OR resuscitate", "4,000 bytes"}};
    for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++) {
        struct evd_arena arena;
        struct evd_search_error error;
        evd_arena_init(&arena, ARENA_BYTES);
        struct evd_text text = EVD_TEXT("year:1001-9998");
        for (;;) {
            struct evd_text longer = evd_text_print(&arena, "%s%s%s", shapes[i][0], text.bytes, shapes[i][1]);
            struct evd_arena_mark mark = evd_arena_mark(&arena);
            if (evd_search_query_parse(longer, &arena, &error) == NULL) break;
            evd_arena_rewind(&arena, mark);
            text = longer;
        }
        ck_assert_ptr_nonnull(strstr(error.message.bytes, shapes[i][2]));
        expect_found(
            (struct example){text.bytes, search_table_scan(evd_search_query_parse(text, &arena, &error), &arena)},
            false);
        evd_arena_done(&arena);
    }
}
END_TEST

START_TEST(hits_are_the_phrases_sought_in_that_field) {
    struct evd_arena arena;
    struct evd_search_error error;
    struct evd_search_span spans[4];
    evd_arena_init(&arena, ARENA_BYTES);
    const struct evd_search_query *query =
        evd_search_query_parse(EVD_TEXT("oed* \"a b\" author:c NOT d"), &arena, &error);
    ck_assert_uint_eq(evd_search_query_hits(query, EVD_SEARCH_TITLE, EVD_TEXT("<i>Œdema</i> a c d A-b"), 4, spans), 2);
    ck_assert(spans[0].start == 3 && spans[0].end == 9 && spans[1].start == 20 && spans[1].end == 23);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(invisible_characters_do_not_split_a_word) {
    static const struct evd_study study = {
        .title = EVD_TEXT_INIT("\uFEFFRan\u200Bdo\u00ADmi\u2060s\u200Ced \u200B tri\u00AD\r\nal of as&shy;pirin")};
    struct evd_arena arena;
    evd_arena_init(&arena, ARENA_BYTES);
    ck_assert(
        evd_text_equal(evd_search_column(&study, EVD_SEARCH_TITLE, &arena), EVD_TEXT("randomised trial of aspirin")));
    expect_found((struct example){"as\u200Bpi\u00ADrin", "01"}, true);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: search query", invisible_characters_do_not_split_a_word,
              a_query_finds_the_same_studies_in_fts5_and_by_a_scan, plain_words_have_no_operators,
              an_error_names_its_position_and_cause, fts5_accepts_the_largest_queries,
              hits_are_the_phrases_sought_in_that_field)
