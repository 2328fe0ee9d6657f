#include "../growing_form.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/retention.h"

static struct evd_gold_answers retention_gold(const char *text, enum evd_gold_origin origin) {
    struct evd_gold_answers gold = {0};
    gold.answers = answers_of(text, &gold.count);
    gold.origins = EVD_NEW_ARRAY(&arena, enum evd_gold_origin, gold.count);
    gold.overrules = EVD_NEW_ARRAY(&arena, bool, gold.count);
    for (size_t i = 0; i < gold.count; i++)
        gold.origins[i] = origin;
    return gold;
}

#define RETENTION_STROKE                                                                                               \
    "'o=4':'Stroke','o=4/listed':'stroke','o=4/r=21':'R','o=4/r=21/of':['1'],'o=4/r=21/e':4,"                          \
    "'o=4/r=22':'R','o=4/r=22/of':['2']"

START_TEST(final_answers_retain_removed_items_unless_what_they_depend_on_is_gone) {
    static const struct {
        const char *next, *earlier, *retained;
    } cases[] = {
        {"{}", "{'funder':'A charity','dose':'1.5'}", "funder"},
        {"{}", "{'o=3':'Death','o=3/listed':'death'}", ""},
        {"{'a=1':'Drug','a=2':'Placebo'}", "{'a=1':'Drug','a=2':'Placebo'," RETENTION_STROKE "}",
         "o=4 o=4/listed o=4/r=21 o=4/r=21/e o=4/r=21/of o=4/r=22 o=4/r=22/of"},
        /* An arm is deleted. */
        {"{'a=2':'Placebo'}", "{'a=1':'Drug','a=2':'Placebo'," RETENTION_STROKE "}",
         "o=4 o=4/listed o=4/r=22 o=4/r=22/of"},
        {"{'a=2':'Placebo'}", "{'a=1':'Drug','a=1/age':50,'a=2':'Placebo','a=2/age':60}", "a=2/age"},
        /* A deleted reference takes no row with it that is still asked. */
        {"{'a=2':'Placebo'}", "{'a=1':'Drug','a=2':'Placebo','a=2/versus':['1'],'a=2/age':60}", "a=2/age"},
        /* The table now holds another outcome. */
        {"{'a=1':'Drug','a=2':'Placebo','o=4':'Death','o=4/listed':'death'}",
         "{'a=1':'Drug','a=2':'Placebo'," RETENTION_STROKE "}", ""},
    };
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_gold_answers next = retention_gold(cases[i].next, EVD_ORIGIN_UNANIMOUS),
                                      earlier = retention_gold(cases[i].earlier, EVD_ORIGIN_RECONCILED),
                                      all = evd_gold_retain(next, earlier, growing_form(4), &arena);
        ck_assert_str_eq(growing_places(all.answers, next.count), growing_places(next.answers, next.count));
        ck_assert_str_eq(growing_places(all.answers + next.count, all.count - next.count), cases[i].retained);
        for (size_t at = 0; at < all.count; at++)
            ck_assert_int_eq(all.origins[at], at < next.count ? EVD_ORIGIN_UNANIMOUS : EVD_ORIGIN_RECONCILED);
    }
    end();
}
END_TEST

START_TEST(a_reconciler_is_offered_the_final_answers_that_no_candidate_covers) {
    static const struct {
        int64_t sought_seq;
        const char *offered;
    } cases[] = {{1, "country o=5 o=5/listed o=5/r=31 o=5/r=31/e"}, {2, ""}};
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_candidate candidate = {.coverage.sought_seq = cases[i].sought_seq};
        const struct evd_comparison comparison = {.definition = growing_form(4),
                                                  .versions = growing_versions(3),
                                                  .candidates = &candidate,
                                                  .candidate_count = 1};
        const struct evd_gold_answers earlier = retention_gold(
            "{'dose':'1.5','funder':'A charity','country':'Peru'," GROWING_BLEEDING "}", EVD_ORIGIN_UNANIMOUS);
        struct evd_resolution resolution = {0};
        evd_resolution_add_uncovered(&resolution, &comparison, earlier, &arena);
        struct evd_answer *offered = EVD_NEW_ARRAY(&arena, struct evd_answer, earlier.count);
        for (size_t at = 0; at < resolution.answers.count; at++) {
            const struct evd_answer_change *choice = &resolution.answers.items[at];
            offered[at] = (struct evd_answer){
                .question = choice->question, .path = choice->path.items, .path_count = choice->path.count};
        }
        ck_assert_str_eq(growing_places(offered, resolution.answers.count), cases[i].offered);
    }
    end();
}
END_TEST

EVD_TEST_MAIN("domain: retention", final_answers_retain_removed_items_unless_what_they_depend_on_is_gone,
              a_reconciler_is_offered_the_final_answers_that_no_candidate_covers)
