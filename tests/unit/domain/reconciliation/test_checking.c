#include "../growing_form.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/records/list.h"

static const evd_uuid checking_ada = {{1}}, checking_ben = {{2}}, checking_cleo = {{3}};

static struct evd_checkables checking_items(const struct evd_comparison *comparison, const char *changes) {
    const struct growing_answers given = growing_answers(changes);
    return evd_checkables_of(comparison, given.answers, given.count, &arena);
}

/* Final answers in which Ben has confirmed every item. */
static struct evd_gold_snapshot checking_gold(const struct evd_comparison *comparison, const char *changes) {
    const struct evd_checkables items = checking_items(comparison, changes);
    struct evd_confirmation confirmed = {.checker = checking_ben};
    struct evd_gold_snapshot gold = {0};
    for (size_t i = 0; i < items.count; i++)
        *EVD_LIST_APPEND(&arena, confirmed.digests) = items.items[i].digest;
    evd_checkables_match(items, comparison, NULL, confirmed, &arena);
    evd_checkables_record(items, &gold, &arena);
    ck_assert(gold.is_checked);
    return gold;
}

/* The names of the items that `gold` leaves open, sorted. */
static const char *checking_open(const struct evd_comparison *comparison, const struct evd_gold_snapshot *gold,
                                 const char *changes) {
    const struct evd_checkables items = checking_items(comparison, changes);
    struct evd_texts names = {0};
    evd_checkables_match(items, comparison, gold, (struct evd_confirmation){0}, &arena);
    for (const struct evd_checkable *item = items.items; item < items.items + items.count; item++)
        if (evd_checkable_is_open(item))
            *EVD_LIST_APPEND(&arena, names) = item->outcome.size_bytes > 0 ? item->outcome : item->question;
    evd_texts_sort(names);
    return evd_text_print(&arena, EVD_TEXT_FMT, EVD_TEXT_ARG(evd_texts_join(names, " ", &arena))).bytes;
}

#define CHECKING_NO_STROKE                                                                                             \
    "'o=4':null,'o=4/listed':null,'o=4/r=21':null,'o=4/r=21/of':null,'o=4/r=21/e':null,'o=4/r=21/n':null,"             \
    "'o=4/r=22':null,'o=4/r=22/of':null,'o=4/r=22/e':null,'o=4/r=22/n':null"

START_TEST(only_the_items_whose_values_change_lose_their_checks) {
    static const struct {
        const char *changes, *open;
    } cases[] = {
        {"{}", ""},
        {"{'dose':'2'}", "dose"},
        {"{'funder':null}", "funder"},
        {"{'o=3/r=11/e':11}", "death"},
        {"{'o=3/r=11/e':20,'o=3/r=12/e':10}", "death"},
        {"{'o=3/r=11/of':['2'],'o=3/r=12/of':['1']}", "death"},
        {"{'a=1/control':true,'a=2/control':false}", "control"},
        {"{'a=1':'Aspirin'}", "a control death stroke"},
        {"{'a=9':'Sham'}", "a control"},
        {"{" CHECKING_NO_STROKE "}", "stroke"},
        {"{'o=7':'Falls'}", "Falls o"},
        /* Other ids for the same arm and row. */
        {"{'a=1':null,'a=1/control':null,'a=8':'Drug','a=8/control':false,'o=3/r=11/of':['8'],'o=4/r=21':null,"
         "'o=4/r=21/of':null,'o=4/r=21/e':null,'o=4/r=21/n':null,'o=4/r=29':'R','o=4/r=29/of':['8'],'o=4/r=29/e':4,"
         "'o=4/r=29/n':100}",
         ""},
    };
    begin();
    const struct evd_comparison comparison = {.definition = growing_form(1)};
    const struct evd_gold_snapshot gold = checking_gold(&comparison, "{}");
    ck_assert_str_eq(checking_open(&comparison, NULL, "{}"), "a control death dose funder o stroke");
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(checking_open(&comparison, &gold, cases[i].changes), cases[i].open);
    end();
}
END_TEST

START_TEST(arms_of_one_name_are_told_apart_by_their_answers) {
    begin();
    const struct evd_comparison comparison = {
        .definition = evd_definition_compile(
            form_of("[{'id':'a','kind':'unit'},{'id':'x','unit':'a','kind':'integer'},"
                    "{'id':'y','unit':'a','kind':'integer'},{'id':'why','kind':'text','parent':{'questionId':'x'}}]"),
            &arena)};
    const struct evd_gold_snapshot gold =
        checking_gold(&comparison, "{'a=1':'A','a=2':'A','a=1/x':1,'a=1/y':2,'a=2/x':3,'a=2/y':4}");
    ck_assert_str_eq(checking_open(&comparison, &gold, "{'a=1':'A','a=2':'A','a=1/x':3,'a=1/y':2,'a=2/x':1,'a=2/y':4}"),
                     "why x y");
    end();
}
END_TEST

START_TEST(a_question_is_an_item_only_where_it_is_asked) {
    begin();
    const struct evd_comparison comparison = {
        .definition = evd_definition_compile(
            form_of("[{'id':'blind','kind':'boolean'},"
                    "{'id':'how','kind':'text','parent':{'questionId':'blind','anyOf':['true']}}]"),
            &arena)};
    ck_assert_str_eq(checking_open(&comparison, NULL, "{}"), "blind");
    ck_assert_str_eq(checking_open(&comparison, NULL, "{'blind':false,'how':'Left over'}"), "blind");
    ck_assert_str_eq(checking_open(&comparison, NULL, "{'blind':true}"), "blind how");
    end();
}
END_TEST

START_TEST(new_items_are_unchecked_and_removed_ones_need_no_check) {
    begin();
    const struct evd_comparison first = {.definition = growing_form(1)}, second = {.definition = growing_form(2)},
                                last = {.definition = growing_form(4)},
                                outdated = {.definition = growing_form(1), .published = growing_form(4)};
    const struct evd_gold_snapshot gold = checking_gold(&first, "{}");
    ck_assert_str_eq(checking_open(&second, &gold, "{}"), "bleeding country");
    ck_assert_str_eq(checking_open(&last, NULL, "{}"), "a bleeding control country death dose o");
    ck_assert_str_eq(checking_open(&outdated, NULL, "{}"), "a control death dose o");
    const struct evd_checkables items = checking_items(&last, "{}");
    struct evd_gold_snapshot next = {0};
    evd_checkables_match(items, &last, &gold, (struct evd_confirmation){0}, &arena);
    evd_checkables_record(items, &next, &arena);
    ck_assert_uint_eq(next.checks.count, gold.checks.count);
    ck_assert(!next.is_checked);
    ck_assert_uint_eq(evd_gold_checkers(&next, (struct evd_uuids){0}, &arena).count, 0);
    end();
}
END_TEST

START_TEST(unchecked_answers_of_a_removed_item_count_once_it_is_restored) {
    begin();
    const struct evd_form_version *first = evd_definition_version(growing_form(1)),
                                  *last = evd_definition_version(growing_form(4));
    const struct evd_comparison outdated = {.definition = growing_form(1), .published = growing_form(4)};
    const struct evd_checkables items = checking_items(&outdated, "{}");
    struct evd_gold_snapshot gold = {0};
    struct evd_form form = {0};
    for (size_t i = 0; i < items.count; i++)
        if (!items.items[i].is_removed) items.items[i].checker = checking_ben;
    evd_checkables_record(items, &gold, &arena);
    ck_assert(evd_gold_is_checked(&gold, evd_form_item_keys(last, &arena)));
    ck_assert(!evd_gold_is_checked(&gold, evd_form_item_keys(first, &arena)));
    evd_form_set_checking(&form, true, 10, &arena);
    evd_form_note_added_items(&form, last, first, &arena);
    evd_form_note_added_items(&form, first, first, &arena);
    ck_assert(!evd_gold_is_checked(&gold, form.added_items));
    evd_form_note_added_items(&form, first, last, &arena);
    ck_assert(evd_gold_is_checked(&gold, form.added_items));
    end();
}
END_TEST

START_TEST(a_check_ends_once_the_checker_is_among_the_extractors) {
    begin();
    struct evd_candidate candidates[] = {{.author = checking_ada}, {.author = checking_ben}};
    struct evd_comparison comparison = {.definition = growing_form(1), .candidates = candidates, .candidate_count = 1};
    const struct evd_gold_snapshot gold = checking_gold(&comparison, "{}");
    const struct evd_checkables items = checking_items(&comparison, "{}");
    const struct evd_uuids first = {&items.items[0].digest, 1};
    evd_checkables_match(items, &comparison, &gold, (struct evd_confirmation){checking_cleo, first}, &arena);
    ck_assert(evd_uuid_equal(items.items[0].checker, checking_ben));
    comparison.candidate_count = 2;
    evd_checkables_match(items, &comparison, &gold, (struct evd_confirmation){checking_cleo, first}, &arena);
    ck_assert(evd_uuid_equal(items.items[0].checker, checking_cleo));
    ck_assert(evd_checkable_is_open(&items.items[1]));
    evd_checkables_match(items, &comparison, NULL, (struct evd_confirmation){checking_ada, first}, &arena);
    ck_assert(evd_checkable_is_open(&items.items[0]));
    end();
}
END_TEST

START_TEST(a_form_remembers_when_it_asked_for_checks) {
    struct evd_form form = {0};
    begin();
    evd_form_set_checking(&form, true, 10, &arena);
    evd_form_set_checking(&form, true, 15, &arena);
    evd_form_set_checking(&form, false, 20, &arena);
    ck_assert(!evd_form_has_asked_checks(&form, 9));
    ck_assert(evd_form_asks_checks_at(&form, 10));
    ck_assert(!evd_form_asks_checks_at(&form, 20));
    ck_assert(evd_form_has_asked_checks(&form, 20));
    for (evd_stamp stamp = 30; stamp <= 30 + 4 * EVD_LIMIT_CHECKING_PERIODS; stamp++)
        evd_form_set_checking(&form, stamp % 2 == 0, stamp, &arena);
    ck_assert_uint_eq(form.checking_periods.count, EVD_LIMIT_CHECKING_PERIODS);
    ck_assert(evd_form_asks_checks_at(&form, UINT64_MAX));
    end();
}
END_TEST

EVD_TEST_MAIN("checking", only_the_items_whose_values_change_lose_their_checks,
              arms_of_one_name_are_told_apart_by_their_answers, a_question_is_an_item_only_where_it_is_asked,
              new_items_are_unchecked_and_removed_ones_need_no_check,
              unchecked_answers_of_a_removed_item_count_once_it_is_restored,
              a_check_ends_once_the_checker_is_among_the_extractors, a_form_remembers_when_it_asked_for_checks)
