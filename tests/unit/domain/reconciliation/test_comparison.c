#include "../forms.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/definition.h"
#include "evidenced/domain/reconciliation/arm_lineup.h"
#include "evidenced/domain/reconciliation/rebase.h"

static const char outcomes[] =
    "[{'id':'arm','kind':'unit'},{'id':'outcome','kind':'unit'},"
    "{'id':'in','kind':'reference','unit':'outcome','target':'arm'},"
    "{'id':'mean','kind':'integer','unit':'outcome'},"
    "{'id':'week','kind':'integer','unit':'outcome'},"
    "{'id':'sample','kind':'unit','unit':'arm'},{'id':'n','kind':'integer','unit':'sample'}]";

static struct evd_candidate candidate_of(const char *answers) {
    json_t *object = quoted(answers), *value;
    const char *key;
    struct evd_candidate candidate = {
        .form_version_seq = 1,
        .revisions = EVD_NEW_ARRAY(&arena, const struct evd_annotation_revision *, json_object_size(object))};
    json_object_foreach(object, key, value) {
        struct place place = place_of(key);
        const struct evd_annotation_revision revision = {
            .question = place.question, .path = {place.path, place.path_count}, .value = *value_of(value)};
        candidate.revisions[candidate.count++] = evd_arena_copy(&arena, &revision, sizeof revision);
    }
    json_decref(object);
    return candidate;
}

static struct evd_comparison comparison_of(const char *questions, const char *first, const char *second) {
    struct evd_comparison comparison = {.candidates = EVD_NEW_ARRAY(&arena, struct evd_candidate, 2),
                                        .candidate_count = 2};
    comparison.definition = comparison.pinned = evd_definition_compile(form_of(questions), &arena);
    comparison.candidates[0] = candidate_of(first);
    comparison.candidates[1] = candidate_of(second);
    return comparison;
}

static int by_string(const void *a, const void *b) {
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The integers of each row, the smaller first and 0 for none, as `1:2 3:3`. */
static const char *numbers_of(struct evd_comparison *comparison, const struct evd_resolution *resolution) {
    struct evd_errors errors;
    evd_errors_init(&errors, &arena);
    evd_compare(comparison, resolution, &errors);
    if (errors.total > 0) return summary_of(&errors);
    const char **rows = EVD_NEW_ARRAY(&arena, const char *, comparison->row_count), *all = "";
    size_t count = 0;
    for (const struct evd_compared *row = comparison->rows; row < comparison->rows + comparison->row_count; row++) {
        if (row->first->value->kind != EVD_ANSWER_INTEGER) continue;
        long long a = row->answers[0] == NULL ? 0 : row->answers[0]->value->integer;
        long long b = row->answers[1] == NULL ? 0 : row->answers[1]->value->integer;
        rows[count++] = evd_text_print(&arena, "%lld:%lld", a < b ? a : b, a < b ? b : a).bytes;
    }
    qsort(rows, count, sizeof *rows, by_string);
    for (size_t i = 0; i < count; i++)
        all = evd_text_print(&arena, "%s%s%s", all, i == 0 ? "" : " ", rows[i]).bytes;
    return all;
}

#define ARMS        "'arm=1':'Control','arm=2':'Drug',"
#define PAIN(id, m) "'outcome=" #id "':'Pain','outcome=" #id "/mean':" #m
#define IN(id, arm) ",'outcome=" #id "/in':['" #arm "']"

static const struct {
    const char *first, *second, *rows;
} pairings[] = {
    /* By name. */
    {"{'outcome=1':'\\u00c9CHELLE','outcome=1/mean':1}", "{'outcome=2':' e\\u0301chelle','outcome=2/mean':2}", "1:2"},
    {"{'outcome=1':'Gr\\u00f6\\u00dfe','outcome=1/mean':1}", "{'outcome=2':'GR\\u00d6SSE','outcome=2/mean':2}", "1:2"},
    {"{'outcome=1':'cote','outcome=1/mean':1}", "{'outcome=2':'c\\u00f4te','outcome=2/mean':2}", "0:1 0:2"},
    /* By reference, although the ids and the numbers suggest the opposite. */
    {"{" ARMS PAIN(3, 5) IN(3, 1) "," PAIN(4, 7) IN(4, 2) "}", "{" ARMS PAIN(3, 5) IN(3, 2) "," PAIN(4, 8) IN(4, 1) "}",
     "5:7 5:8"},
    {"{" ARMS PAIN(3, 5) IN(3, 1) "," PAIN(4, 7) IN(4, 2) "}", "{" ARMS PAIN(3, 5) IN(3, 2) "}", "0:5 5:7"},
    /* By answers: equal ones, and then the most in common. */
    {"{" PAIN(1, 5) "," PAIN(2, 7) "}", "{" PAIN(1, 7) "," PAIN(2, 5) "}", "5:5 7:7"},
    {"{" PAIN(1, 5) ",'outcome=1/week':1," PAIN(2, 7) ",'outcome=2/week':2}",
     "{" PAIN(1, 8) ",'outcome=1/week':2," PAIN(2, 6) ",'outcome=2/week':1}", "1:1 2:2 5:6 7:8"},
    {"{" PAIN(1, 5) "," PAIN(2, 5) "}", "{" PAIN(1, 5) "," PAIN(2, 5) "}", "5:5 5:5"},
    /* Namesakes that refer to namesakes, which only their nested answers tell apart. */
    {"{'arm=1':'G','arm=1/sample=5':'S','arm=1/sample=5/n':1,'arm=2':'G','arm=2/sample=6':'S','arm=2/sample=6/"
     "n':2," PAIN(3, 5) IN(3, 1) "," PAIN(4, 7) IN(4, 2) "}",
     "{'arm=1':'G','arm=1/sample=5':'S','arm=1/sample=5/n':2,'arm=2':'G','arm=2/sample=6':'S','arm=2/sample=6/"
     "n':1," PAIN(3, 8) IN(3, 1) "," PAIN(4, 6) IN(4, 2) "}",
     "1:1 2:2 5:6 7:8"},
};

START_TEST(instances_pair_by_name_then_by_reference_then_by_answers) {
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(pairings); i++) {
        struct evd_comparison one = comparison_of(outcomes, pairings[i].first, pairings[i].second);
        struct evd_comparison other = comparison_of(outcomes, pairings[i].second, pairings[i].first);
        ck_assert_str_eq(numbers_of(&one, NULL), pairings[i].rows);
        ck_assert_str_eq(numbers_of(&other, NULL), pairings[i].rows);
        for (size_t at = 0; at < one.row_count; at++)
            ck_assert(evd_uuid_equal(one.rows[at].context, other.rows[at].context));
    }
    end();
}
END_TEST

static const char marked_arms[] =
    "[{'id':'arm','kind':'unit','measures':'arm'},{'id':'n','kind':'integer','unit':'arm'},"
    "{'id':'control','kind':'boolean','unit':'arm','measures':'control'}]";

/* An arm's n is its id, so the rows say which arms line up. */
#define TREATED(id, name)  "'arm=" #id "':'" name "','arm=" #id "/n':" #id
#define MARKED(id, name)   TREATED(id, name) ",'arm=" #id "/control':true"
#define TWO(first, second) "{" first "," second "}"

static const struct {
    const char *second, *rows;
} controls[] = {
    {TWO(TREATED(3, "Aspirin"), MARKED(4, "Control")), "0:1 0:3 2:4"},
    {TWO(TREATED(3, "Aspirin"), TREATED(4, "Control")), "0:1 0:2 0:3 0:4"},
    /* Names decide where the reviewers differ about the mark, or one has two controls. */
    {TWO(MARKED(3, "Drug"), TREATED(4, "Placebo")), "1:3 2:4"},
    {TWO(MARKED(3, "Sham"), TREATED(4, "Placebo")), "0:1 0:3 2:4"},
    {TWO(MARKED(3, "Sham"), MARKED(4, "Waiting list")), "0:1 0:2 0:3 0:4"},
};

#define FIRST_ARMS TWO(TREATED(1, "Drug"), MARKED(2, "Placebo"))

START_TEST(marked_controls_line_up_unless_the_lineup_is_older) {
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(controls); i++) {
        struct evd_comparison comparison = comparison_of(marked_arms, FIRST_ARMS, controls[i].second);
        comparison.arms = &(struct evd_arm_lineup){.by_control = true};
        ck_assert_str_eq(numbers_of(&comparison, NULL), controls[i].rows);
    }
    struct evd_comparison older = comparison_of(marked_arms, FIRST_ARMS, controls[0].second);
    ck_assert_str_eq(numbers_of(&older, NULL), "0:1 0:2 0:3 0:4");
    end();
}
END_TEST

/* What the second reviewer made of her "Drug" and "Placebo". */
static const struct {
    const char *second, *rows;
} renames[] = {
    {TWO(TREATED(3, "Drug 10 mg"), MARKED(4, "Dummy")), "1:3 2:4"},
    {TWO(MARKED(3, "Sham"), MARKED(4, "Placebo")), "0:1 0:3 2:4"},
    {TWO(TREATED(3, "Placebo"), MARKED(4, "Drug")), "1:4 2:3"},
    {TWO(TREATED(5, "Drug 10 mg"), MARKED(4, "Placebo")), "0:1 0:5 2:4"},
    {TWO(TREATED(3, "Drug 10 mg") "," TREATED(5, "Drug"), MARKED(4, "Placebo")), "0:3 1:5 2:4"},
};

static struct evd_comparison by_two_authors(const char *second) {
    struct evd_comparison comparison = comparison_of(marked_arms, FIRST_ARMS, second);
    comparison.candidates[1].author.bytes[0] = 1;
    return comparison;
}

START_TEST(a_renamed_arm_stays_lined_up_unless_it_has_become_another) {
    begin();
    struct evd_comparison before = by_two_authors(TWO(TREATED(3, "Drug"), MARKED(4, "Placebo")));
    ck_assert_str_eq(numbers_of(&before, NULL), "1:3 2:4");
    for (size_t i = 0; i < EVD_COUNT_OF(renames); i++) {
        struct evd_comparison after = by_two_authors(renames[i].second);
        struct evd_arm_lineup lineup = {0};
        evd_lineup_link(&lineup, &before, &after, &arena);
        after.arms = &lineup;
        ck_assert_str_eq(numbers_of(&after, NULL), renames[i].rows);
        for (size_t at = 0; at < before.row_count; at++)
            ck_assert_ptr_nonnull(evd_comparison_find(&after, before.rows[at].context));
    }
    end();
}
END_TEST

/* One "Pain" for each week. Its mean is the week plus `offset`. */
static const char *weekly_pain(int first, int last, int offset) {
    enum { WEEK_BYTES = 100 };
    char *text = evd_arena_alloc(&arena, (size_t)last * WEEK_BYTES), *at = text;
    for (int week = first; week <= last; week++)
        at += snprintf(at, WEEK_BYTES, ",'outcome=%d':'Pain','outcome=%d/week':%d,'outcome=%d/mean':%d", week, week,
                       week, week, week + offset);
    return evd_text_print(&arena, "{%s}", text + 1).bytes;
}

START_TEST(any_number_of_namesakes_pair_by_their_answers) {
    static const struct { int weeks, offset; } cases[] = {{256, 0}, {257, 0}, {257, 5000}, {1000, 5000}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        begin();
        struct evd_comparison comparison =
            comparison_of(outcomes, weekly_pain(1, cases[i].weeks, 0), weekly_pain(2, cases[i].weeks, cases[i].offset));
        struct evd_errors errors;
        int agreed_weeks = 0;
        evd_errors_init(&errors, &arena);
        evd_compare(&comparison, NULL, &errors);
        for (const struct evd_compared *row = comparison.rows; row < comparison.rows + comparison.row_count; row++)
            agreed_weeks += row->agreed && evd_text_equal(row->first->question, EVD_TEXT("week"));
        ck_assert_int_eq(agreed_weeks, cases[i].weeks - 1);
        end();
    }
}
END_TEST

START_TEST(gold_of_the_release_is_checked_under_its_pairing_by_id) {
    begin();
    struct evd_comparison comparison = comparison_of(outcomes, pairings[5].first, pairings[5].second);
    comparison.rules = EVD_RULES_0_2;
    ck_assert_str_eq(numbers_of(&comparison, NULL), "5:7 5:7");
    end();
}
END_TEST

START_TEST(an_unpaired_instance_stands_alone_and_can_be_paired_again) {
    begin();
    struct evd_comparison comparison = comparison_of(outcomes, "{" PAIN(1, 5) "}", "{" PAIN(2, 7) "}");
    ck_assert_str_eq(numbers_of(&comparison, NULL), "5:7");
    struct evd_unpairing unpairing = {.candidate = EVD_TEXT("B")};
    ck_assert(evd_uuid_parse(comparison.rows[0].first->path[0].element, &unpairing.instance));
    struct evd_resolution resolution = {.unpaired = {&unpairing, 1}};
    ck_assert_str_eq(numbers_of(&comparison, &resolution), "0:5 0:7");
    struct evd_instance_pair pair = {.same_as = unpairing.instance};
    const struct evd_compared *row = comparison.rows;
    while (row->answers[1] == NULL)
        row++;
    ck_assert(evd_uuid_parse(row->first->path[0].element, &pair.instance));
    resolution.pairs.items = &pair;
    resolution.pairs.count = 1;
    ck_assert_str_eq(numbers_of(&comparison, &resolution), "5:7");
    resolution.pairs.count = 0;
    unpairing.candidate = EVD_TEXT("C");
    ck_assert_str_eq(numbers_of(&comparison, &resolution), "/resolution/unpaired/0 unknownElement");
    end();
}
END_TEST

START_TEST(results_pair_by_time_point_and_never_across_arms) {
    static const char measured[] =
        "[{'id':'arm','kind':'unit'},{'id':'outcome','kind':'unit'},{'id':'mean','kind':'integer','unit':'outcome'},"
        "{'id':'at','kind':'text','unit':'outcome','measures':'time'},{'id':'row','kind':'unit','unit':'outcome'},"
        "{'id':'in','kind':'reference','unit':'row','target':'arm','measures':'arm'},"
        "{'id':'n','kind':'integer','unit':'row'}]";
    begin();
    struct evd_comparison times =
        comparison_of(measured, "{" PAIN(1, 5) ",'outcome=1/at':'Week 4'," PAIN(2, 7) ",'outcome=2/at':'Week 8'}",
                      "{" PAIN(1, 7) ",'outcome=1/at':'week 4'," PAIN(2, 5) ",'outcome=2/at':'week 8'}");
    ck_assert_str_eq(numbers_of(&times, NULL), "5:7 5:7");
#define ROW(arm)                                                                                                       \
    "{" ARMS "'outcome=3':'P','outcome=3/row=4':'R','outcome=3/row=4/n':9,'outcome=3/row=4/in':['" #arm "']}"
    struct evd_comparison same = comparison_of(measured, ROW(1), ROW(1));
    struct evd_comparison different = comparison_of(measured, ROW(1), ROW(2));
    ck_assert_str_eq(numbers_of(&same, NULL), "9:9");
    ck_assert_str_eq(numbers_of(&different, NULL), "0:9 0:9");
    end();
}
END_TEST

START_TEST(equal_numbers_agree_and_gold_takes_the_more_precise) {
    static const struct {
        const char *short_form, *long_form;
        bool agrees;
    } cases[] = {
        {"{'d':'1.5'}", "{'d':'1.50'}", true},
        {"{'d':'-0'}", "{'d':'0.0'}", true},
        {"{'d':'0010'}", "{'d':'10.0'}", true},
        {"{'d':'1'}", "{'d':'10'}", false},
        {"{'t':'1.5'}", "{'t':'1.50'}", false},
        {"{'s':[{'time':'1','average':'2'}]}", "{'s':[{'time':'1','average':'2.0'}]}", true},
        {"{'s':[{'time':'1','average':'2'}]}", "{'s':[{'time':'1','average':'2','error':'0'}]}", false},
    };
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_comparison comparison =
            comparison_of("[{'id':'d','kind':'decimal'},{'id':'t','kind':'text'},{'id':'s','kind':'series'}]",
                          cases[i].short_form, cases[i].long_form);
        const struct evd_answer_value *precise = &comparison.candidates[1].revisions[0]->value;
        struct evd_errors errors;
        evd_errors_init(&errors, &arena);
        evd_compare(&comparison, NULL, &errors);
        struct evd_gold_answers gold = evd_resolve(&comparison, NULL, true, &errors);
        ck_assert_uint_eq(gold.count, cases[i].agrees);
        ck_assert(gold.count == 0 || evd_answer_value_equal(gold.answers[0].value, precise));
    }
    end();
}
END_TEST

static struct evd_comparison authored(const char *first, const char *second) {
    struct evd_comparison comparison = comparison_of(outcomes, first, second);
    comparison.candidates[1].author.bytes[0] = 1;
    return comparison;
}

START_TEST(an_unpairing_follows_its_reviewer_when_labels_change) {
    begin();
    for (int mean = 8; mean < 16; mean++) {
        struct evd_comparison before = authored("{" PAIN(1, 5) "}", "{" PAIN(2, 7) "}");
        struct evd_comparison after = authored(
            "{" PAIN(1, 5) "}", evd_text_print(&arena, "{'outcome=2':'Pain','outcome=2/mean':%d}", mean).bytes);
        ck_assert_str_eq(numbers_of(&before, NULL), "5:7");
        struct evd_unpairing unpairing = {.candidate = EVD_TEXT("B")};
        ck_assert(evd_uuid_parse(before.rows[0].first->path[0].element, &unpairing.instance));
        const struct evd_based_resolution stored = {.resolution.unpaired = {&unpairing, 1}};
        struct evd_resolution carried = evd_resolution_rebase(&stored, false, &before, &after, &arena).resolution;
        ck_assert_uint_eq(carried.unpaired.count, 1);
        ck_assert(evd_text_equal(carried.unpaired.items[0].candidate,
                                 evd_comparison_candidate(&after, before.candidates[1].author)->label));
    }
    end();
}
END_TEST

START_TEST(gold_is_contradicted_also_in_a_renamed_instance) {
    static const char renamed[] = "{" ARMS "'outcome=1':'Ache','outcome=1/mean':44" IN(1, 2) "}";
    begin();
    struct evd_comparison before = authored("{" PAIN(1, 40) "}", "{" PAIN(1, 44) "}"),
                          after = authored(renamed, renamed);
    ck_assert_str_eq(numbers_of(&before, NULL), "40:44");
    const char *id = before.rows[0].first->path[0].element.bytes;
    struct evd_candidate gold = candidate_of(evd_text_print(&arena, "{'outcome=%s/mean':40}", id).bytes);
    struct evd_contradictions found = evd_gold_contradictions(&gold, NULL, &before, &after, &arena);
    ck_assert_uint_eq(found.count, 1);
    ck_assert_int_eq(found.items[0].agreed->integer, 44);
    ck_assert_str_eq(found.items[0].place.bytes, ", Drug, Ache");
    end();
}
END_TEST

#define CHOICE(x, y, z) "[{'id':'q','kind':'choice','options':[{'id':'" x "'},{'id':'" y "'},{'id':'" z "'}]}]"

/* Version 2 maps `a` to `new`, and removes `b`. */
START_TEST(options_are_mapped_and_gold_takes_no_removed_one) {
    static const struct {
        const char *first, *second, *chosen, *result;
    } cases[] = {
        {"{'q':'a'}", "{'q':'a'}", NULL, "new"},
        {"{'q':'c'}", "{'q':'c'}", NULL, "c"},
        {"{'q':'b'}", "{'q':'b'}", NULL, " unresolved"},
        {"{'q':'b'}", "{'q':'b'}", "new", "new"},
        {"{'q':'a'}", "{'q':'c'}", "a", "/resolution/answers/0/value unknownOption"},
        {"{'q':'c'}", "{'q':'c'}", "a", "/resolution/answers/0/value optionRemoved"},
    };
    struct evd_option_mapping mapping = {.question = EVD_TEXT("q"), .from = EVD_TEXT("a"), .to = EVD_TEXT("new")};
    struct evd_version_policy policy = {.seq = 2};
    const struct evd_definition_event event = {.seq = 2, .policy = &policy, .mappings = {&mapping, 1}},
                                      *events[] = {&event};
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_comparison comparison = comparison_of(CHOICE("a", "b", "c"), cases[i].first, cases[i].second);
        struct evd_answer_change chosen = {.question = EVD_TEXT("q")};
        const struct evd_resolution resolution = {.answers = {&chosen, cases[i].chosen != NULL}};
        struct evd_errors errors;
        if (cases[i].chosen != NULL) chosen.value = text_value(cases[i].chosen);
        comparison.published = evd_definition_compile(form_of(CHOICE("new", "c", "d")), &arena);
        comparison.history = (struct evd_form_history){events, 1};
        comparison.mapped_seq = 2;
        comparison.definition = evd_comparison_definition(&comparison, &arena);
        evd_errors_init(&errors, &arena);
        evd_compare(&comparison, &resolution, &errors);
        struct evd_gold_answers gold = evd_resolve(&comparison, &resolution, true, &errors);
        ck_assert_str_eq(errors.total > 0 ? summary_of(&errors)
                                          : evd_text_copy(&arena, gold.answers->value->text).bytes,
                         cases[i].result);
    }
    end();
}
END_TEST

EVD_TEST_MAIN("domain: comparison", instances_pair_by_name_then_by_reference_then_by_answers,
              any_number_of_namesakes_pair_by_their_answers, gold_of_the_release_is_checked_under_its_pairing_by_id,
              an_unpaired_instance_stands_alone_and_can_be_paired_again,
              results_pair_by_time_point_and_never_across_arms, equal_numbers_agree_and_gold_takes_the_more_precise,
              an_unpairing_follows_its_reviewer_when_labels_change, gold_is_contradicted_also_in_a_renamed_instance,
              options_are_mapped_and_gold_takes_no_removed_one, marked_controls_line_up_unless_the_lineup_is_older,
              a_renamed_arm_stays_lined_up_unless_it_has_become_another)
