/* Recipes that a person sends, and those that headings propose. The studies and numbers are invented. */
#include "../../../../support/test.h"
#include "evidenced/base/array.h"
#include "sheet_text.h"

/* Recipes have ' for ". */
struct example {
    const char *file, *recipes, *expected, *answers;
};

static struct evd_review_file file_of(const struct example *example, struct evd_arena *arena) {
    char *json =
        example->recipes == NULL ? NULL : evd_arena_copy(arena, example->recipes, strlen(example->recipes) + 1);
    for (size_t i = 0; json != NULL && json[i] != '\0'; i++)
        if (json[i] == '\'') json[i] = '"';
    const char *answers =
        evd_text_print(arena, "%s%sdirection=lower|outcome=Pain", example->answers != NULL ? example->answers : "",
                       example->answers != NULL ? "|" : "")
            .bytes;
    struct evd_review_file file = sheet_file(evd_text_from(example->file), answers, json, arena);
    file.takes_fractional_sizes = file.takes_ratios_of_means = true;
    return file;
}

static struct evd_imported_review review_of(struct example example, bool shows_cells, struct evd_arena *arena) {
    struct evd_review_file file = file_of(&example, arena);
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    file.shows_cells = shows_cells;
    if (!read_review_file(file, arena, &review, &refusal)) ck_abort_msg("%s", refusal.message.bytes);
    return review;
}

static void expect_all(const struct example *examples, size_t count) {
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (size_t i = 0; i < count; i++) {
        evd_arena_reset(&arena);
        ck_assert_str_eq(file_text(file_of(&examples[i], &arena), &arena), examples[i].expected);
    }
    evd_arena_done(&arena);
}

#define EXPECT_ALL(...)                                                                                                \
    do {                                                                                                               \
        static const struct example examples[] = {__VA_ARGS__};                                                        \
        expect_all(examples, EVD_COUNT_OF(examples));                                                                  \
    } while (0)
#define EXAMPLE(file_, recipes_, ...)                                                                                  \
    { .file = (file_), .recipes = (recipes_), .expected = __VA_ARGS__ }

#define CASES(more)  "[{'slots':{'study':'A','events':'B','participants':'C'}" more "}]"
#define COUNTS       "'arms':[{'events':'B','participants':'C'},{'events':'D','participants':'E'}]"
#define ESTIMATE(of) "[{'slots':{'study':'A','estimate':'B'," of "}}]"

START_TEST(only_the_slots_decide_a_result) {
    EXPECT_ALL(
        /* The headings say the opposite of the recipe. */
        EXAMPLE("Study,Control N,Control events,Treatment mean,Treatment SD\nA,1,9,2,8",
                "[{'slots':{'study':'A'}," COUNTS "}]",
                "A: Pain events Intervention n=9 1; Pain events Control* n=8 2;\n"),
        EXAMPLE("Study,Cases,N,OR,Lower,Upper\nA,1,9,2,1,4", CASES(""),
                "A: Pain proportion n=9 1; OR=2 Lower=1 Upper=4\n"),
        EXAMPLE("p,q,r\nA,1,9", CASES(""), "A: Pain proportion n=9 1;\n"),
        EXAMPLE("A,1,9\nB,2,9", CASES(",'rows':[1]"), "A: Pain proportion n=9 1;\nB: Pain proportion n=9 2;\n"),
        EXAMPLE("p,q,r,s,t\nA,1,9,2,8",
                "[{'slots':{'study':'A'},'arms':[{'arm':{'text':'Rest'},'isControl':{'text':'yes'},'events':'B',"
                "'participants':'C'},{'arm':{'text':'Yoga'},'events':'D','participants':'C'}]}]",
                "A: Pain events Rest* n=9 1; Pain events Yoga n=9 2; t=8\n"),
        EXAMPLE("p,q,r,s,t\nA,x,1,3,9\n,y,0,4,9",
                "[{'slots':{'study':'A'},'arms':[{'arm':'B','isControl':{'column':'C','map':{'1':'treatment','*':"
                "'control'}},'events':'D','participants':'E'}]}]",
                "A: Pain events x n=9 3; Pain events y* n=9 4;\n"));
}
END_TEST

START_TEST(names_join_columns_texts_and_titles) {
    EXPECT_ALL(
        EXAMPLE("p,q,r,s,t\nLund,1,9,2020,Knee",
                "[{'slots':{'study':['A','D'],'outcome':['E',{'text':'at rest'}],'time':{'text':'1 year'},"
                "'events':'B','participants':'C'}}]",
                "Lund 2020: Knee, at rest at 1 year proportion n=9 1;\n"),
        EXAMPLE("p,q,r,s\nA,1,9,k\nB,2,9,h",
                "[{'slots':{'study':'A','outcome':{'column':'D','map':{'k':'Knee'}},'events':'B','participants':'C'}}]",
                "A: Knee proportion n=9 1;\nB: h proportion n=9 2;\n"),
        EXAMPLE("p,q,r\nKnee\nA,1,9\nHip\nA,2,9",
                "[{'slots':{'study':'A','outcome':'title','events':'B','participants':'C'}}]",
                "A: Knee proportion n=9 1; Hip proportion n=9 2;\n"));
}
END_TEST

START_TEST(a_filter_leaves_rows_out_and_keeps_the_names_that_they_pass_on) {
    EXPECT_ALL(
        EXAMPLE("p,q,r,s\nA,1,9,no\n,2,9,Yes\nB,x,9,", CASES(",'where':[{'column':'D','not':['NO','']}]"),
                "A: Pain proportion n=9 2; s=Yes\n- The file: Rows that recipe 1 does not take: 2, from row 2 on.\n"),
        EXAMPLE("p,q,r,s\nA,1,9,1.0\nB,2,9,10", CASES(",'where':[{'column':'D','is':[1]}]"),
                "A: Pain proportion n=9 1; s=1.0\n- The file: Rows that recipe 1 does not take: 1, from row 3 on.\n"),
        EXAMPLE("p,q,r\nA,1,9\nB,2,9\nC,3,9\nD,4,9\nE,5,9", CASES(",'rows':[3,5],'skip':[4]"),
                "B: Pain proportion n=9 2;\nD: Pain proportion n=9 4;\n"
                "- The file: Rows that recipe 1 does not take: 3, from row 2 on.\n"),
        /* A second table below the first has headings of its own. */
        EXAMPLE("p,q,r\nA,1,9\ns,t,u\nB,9,2",
                "[{'rows':[2,2],'slots':{'study':'A','outcome':{'text':'X'},'events':'B','participants':'C'}},"
                "{'rows':[4],'slots':{'study':'A','outcome':{'text':'Y'},'events':'C','participants':'B'}}]",
                "A: X proportion n=9 1;\nB: Y proportion n=9 2;\n"));
}
END_TEST

START_TEST(cells_and_spreads_are_what_the_recipe_says) {
#define MEAN(slots, more) "[{'slots':{'study':'A','mean':'B','participants':'C'" slots "}" more "}]"
    EXPECT_ALL(
        EXAMPLE("Study,Mean (SD),N\nA,5 (2),9", MEAN("", ",'cells':{'B':['mean','se']}"),
                "A: Pain meanSe All participants n=9 5 2;\n"),
        EXAMPLE("Study,Mean (SE),N\nA,5 (2),9", MEAN(",'sd':'B'", ""), "A: Pain meanSd All participants n=9 5 2;\n"),
        EXAMPLE("Study,Mean (SD),N\nA,5 (2),9", MEAN("", ""), "A:\n? spread:Pain\n"),
        EXAMPLE("p,q,r,s,t\nA,5,9,2,0\nB,5,9,2,1\nC,5,7.5,2,7",
                MEAN(",'spread':'D','spreadKind':{'column':'E','map':{'0':'se','1':'sd','*':'fullCi'}}", ""),
                "A: Pain meanSe All participants n=9 5 2;\nB: Pain meanSd All participants n=9 5 2;\n"
                "C: Pain meanCi All participants n=7.5 5 4 6;\n"),
        EXAMPLE("Study,n/N\nA,9/2", "[{'slots':{'study':'A','events':'B'},'cells':{'B':['participants','events']}}]",
                "A: Pain proportion n=9 2;\n"),
        EXAMPLE("p,q,r\nA,25%,40\nB,0.5,40", "[{'slots':{'study':'A','proportion':'B','participants':'C'}}]",
                "A: Pain proportion n=40 10;\nB: Pain proportion n=40 20;\n"),
        EXAMPLE("p,q,r\nA,25,400\nB,0.5,400", "[{'slots':{'study':'A','proportion':'B','participants':'C'}}]",
                "A: Pain proportion n=400 100;\nB: Pain proportion n=400 2;\n"));
}
END_TEST

START_TEST(an_estimate_has_the_measure_of_its_recipe) {
    EXPECT_ALL(
        EXAMPLE("Study,log OR,SE\nA,0.5,0.2", ESTIMATE("'se':'C','measure':{'text':'MD'}"),
                "A: Pain estimate MD 0.2 0.5;\n"),
        EXAMPLE("Study,OR,SE\nA,0.5,0.2", ESTIMATE("'se':'C'"), "A:\n? measure:Pain\n"),
        EXAMPLE("p,q,r\nA,0,0.04", ESTIMATE("'variance':'C','measure':{'text':'logROM'}"),
                "A: Pain estimate SMD 0.2 1;\n"),
        EXAMPLE("p,q,r,s\nA,2,1 to 4,Odds ratio", ESTIMATE("'ci':'C','measure':'D'"), "A: Pain estimate OR 2 1 4;\n"),
        EXAMPLE("p,q,r,s\nA,0,8,8",
                "[{'slots':{'study':'A','estimate':'B','measure':{'text':'SMD'}},'arms':[{'participants':'C'},"
                "{'participants':'D'}]}]",
                "A: Pain estimate SMD n=16 0.5 0;\n"));
}
END_TEST

START_TEST(effects_keep_their_arms_and_get_numbers) {
    EXPECT_ALL(EXAMPLE("p,q,r,s,t\nA,1,9,2,8\nA,3,9,2,8", "[{'slots':{'study':'A'},'repeats':'effects'," COUNTS "}]",
                       "A: Pain at Effect 1 events Intervention n=9 1; Pain at Effect 1 events Control* n=8 2; "
                       "Pain at Effect 2 events Intervention n=9 3; Pain at Effect 2 events Control* n=8 2;\n"),
               EXAMPLE("p,q,r\nA,1,9\nA,2,9", CASES(",'repeats':'studies'"),
                       "A: Pain proportion n=9 1;\nA (2): Pain proportion n=9 2;\n", .answers = "repeats=first"));
}
END_TEST

START_TEST(effects_with_a_row_for_each_arm_pair_by_their_names_or_by_an_order_that_is_confirmed) {
#define ARM_ROWS                                                                                                       \
    "[{'slots':{'study':'A','unit':'E'},'arms':[{'arm':'B','events':'C','participants':'D'}],'repeats':'effects'}]"
    EXPECT_ALL(EXAMPLE("p,q,r,s,t\nA,Drug,1,9,x\nA,Drug,2,9,y\nA,Sham,3,9,y\nA,Sham,4,9,x", ARM_ROWS,
                       "A: Pain at Effect 1 events Drug n=9 1; Pain at Effect 2 events Drug n=9 2; Pain at Effect 2 "
                       "events Sham* n=9 3; "
                       "Pain at Effect 1 events Sham* n=9 4;\n"),
               EXAMPLE("p,q,r,s,t\nA,Drug,1,9,x\nA,Drug,2,9,x\nA,Sham,3,9,x", ARM_ROWS,
                       "A: Pain at Effect 1 events Drug n=9 1; Pain at Effect 1 events Sham* n=9 3;\n? pairing\n"
                       "- Row 3: An earlier row has this result.\n"),
               EXAMPLE("p,q,r,s,t\nA,Drug,1,9,x\nA,Sham,3,9,x\nA,Drug,2,9,x\nA,Sham,3,9,x", ARM_ROWS,
                       "A: Pain at Effect 1 events Drug n=9 1; Pain at Effect 1 events Sham* n=9 3; "
                       "Pain at Effect 2 events Drug n=9 2; Pain at Effect 2 events Sham* n=9 3;\n",
                       .answers = "pairing=order"));
}
END_TEST

START_TEST(an_order_pairs_only_arms_with_equally_many_results) {
    static const char *const files[] = {
        "p,q,r,s,t\nA,Drug,,,x\nA,Sham,3,9,x\nA,Drug,2,9,x\nA,Sham,4,9,x",
        "p,q,r,s,t\nA,Drug,1,9,x\nA,Sham,3,9,x\nA,Yoga,2,9,x\nA,Sham,4,9,x",
        "p,q,r,s,t\nA,Drug,,,x\nA,Sham,3,9,x\nA,Drug,2,9,x\nA,Sham,4,9,x\nA,Drug,1,9,x\nA,Sham,,,x"};
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(files); i++) {
        const struct example example = {.file = files[i], .recipes = ARM_ROWS, .answers = "pairing=order"};
        ck_assert_ptr_nonnull(
            strstr(file_text(file_of(&example, &arena), &arena), "refused: The order cannot pair the rows of A"));
    }
    evd_arena_done(&arena);
}
END_TEST

static bool has_doubt(struct example example, const char *id) {
    struct evd_arena arena;
    bool is_found = false;
    evd_arena_init(&arena, 192 * EVD_MIB);
    const struct evd_imported_review review = review_of(example, false, &arena);
    for (size_t i = 0; i < review.question_count; i++)
        is_found |= review.questions[i].is_doubt && evd_text_equal(review.questions[i].id, evd_text_from(id));
    evd_arena_done(&arena);
    return is_found;
}

START_TEST(a_description_that_pairs_rows_against_their_order_is_a_doubt) {
#define DESCRIBED_ARM_ROWS                                                                                             \
    "[{'slots':{'study':'A'},'arms':[{'arm':'B','events':'C','participants':'D'}],'repeats':'effects'}]"
#define CROSSED  "Study,Arm,Events,N,Room\nA,Drug,1,9,x\nA,Drug,2,9,y\nA,Sham,3,9,y\nA,Sham,4,9,x"
#define IN_ORDER "Study,Arm,Events,N,Room\nA,Drug,1,9,x\nA,Drug,2,9,y\nA,Sham,3,9,x\nA,Sham,4,9,y"
    ck_assert(has_doubt((struct example){.file = CROSSED, .recipes = DESCRIBED_ARM_ROWS}, "describedPairs"));
    ck_assert(!has_doubt((struct example){.file = IN_ORDER, .recipes = DESCRIBED_ARM_ROWS}, "describedPairs"));
    EXPECT_ALL(EXAMPLE(CROSSED, DESCRIBED_ARM_ROWS,
                       "A: Pain at Effect 1 events Drug n=9 1 Room=x; Pain at Effect 2 events Drug n=9 2 Room=y; "
                       "Pain at Effect 1 events Sham* n=9 3 Room=y; Pain at Effect 2 events Sham* n=9 4 Room=x;\n",
                       .answers = "describedPairs=chance|pairing=order"));
}
END_TEST

START_TEST(one_column_of_sizes_may_count_the_same_participants_twice) {
#define BEFORE_AND_AFTER "p,q,r,s,t,u,v\nA,5,1,7,2,9,9"
#define SIZES(control)                                                                                                 \
    "[{'slots':{'study':'A'},'arms':[{'mean':'B','sd':'C','participants':'F'},{'mean':'D','sd':'E','participants':"    \
    "'" control "'}]}]"
    ck_assert(has_doubt((struct example){.file = BEFORE_AND_AFTER, .recipes = SIZES("F")}, "paired:Pain"));
    ck_assert(!has_doubt((struct example){.file = BEFORE_AND_AFTER, .recipes = SIZES("G")}, "paired:Pain"));
    const struct example same = {.file = BEFORE_AND_AFTER, .recipes = SIZES("F"), .answers = "paired=same"};
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    const struct evd_imported_review review = review_of(same, false, &arena);
    ck_assert_uint_eq(review.studies->result_count, 0);
    ck_assert(evd_text_equal(review.omissions->where, EVD_TEXT("Pain")));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_ratio_beside_means_may_be_of_means) {
#define RESPONSE_RATIOS "Study,mean.e,sd.e,n.e,mean.c,sd.c,n.c,lnRR,Variance\nA,,,,,,,0,0.04\nB,5,1,9,5,1,9,0,0.04"
    ck_assert(has_doubt((struct example){.file = RESPONSE_RATIOS}, "ratio:Pain"));
    ck_assert(!has_doubt((struct example){.file = "Study,lnRR,Variance\nA,0,0.04"}, "ratio:Pain"));
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    const struct evd_imported_review unanswered = review_of((struct example){.file = RESPONSE_RATIOS}, false, &arena),
                                     answered =
                                         review_of((struct example){.file = RESPONSE_RATIOS, .answers = "ratio=means"},
                                                   false, &arena);
    ck_assert(unanswered.outcomes->estimate_type == EVD_EFFECT_RR && !unanswered.outcomes->is_ratio_of_means);
    ck_assert(answered.outcomes->is_ratio_of_means);
    ck_assert(
        has_doubt((struct example){.file = RESPONSE_RATIOS, .recipes = evd_text_copy(&arena, unanswered.recipes).bytes},
                  "ratio:Pain"));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(sizes_that_add_up_beside_other_means_are_no_total) {
#define TWO_STUDIES "p,q,r,s,t\nA,5,4,6,4\nB,7,1,8,1\n"
#define MEANS       "[{'slots':{'study':'A'},'arms':[{'mean':'B','participants':'C'},{'mean':'D','participants':'E'}]}]"
    static const struct {
        const char *file;
        size_t study_count;
    } examples[] = {{TWO_STUDIES "C,2,5,7,5", 3},
                    {TWO_STUDIES "C,4.4,5,5.6,5", 2},
                    {TWO_STUDIES "C,6,5,7,5", 2},
                    {TWO_STUDIES "C,12,5,14,5", 2},
                    {TWO_STUDIES "C,,5,,5", 2}};
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(examples); i++)
        ck_assert_uint_eq(
            review_of((struct example){.file = examples[i].file, .recipes = MEANS}, false, &arena).study_count,
            examples[i].study_count);
    const struct example answered = {.file = examples[0].file, .recipes = MEANS, .answers = "sum:4=total"};
    ck_assert_uint_eq(review_of(answered, false, &arena).study_count, 2);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(every_proposed_recipe_can_be_sent_back) {
    enum { TABLES = 3, OUTCOMES = 90 };
    struct evd_arena arena;
    struct evd_buffer file = {.arena = &arena};
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (int table = 0; table < TABLES; table++) {
        evd_buffer_print(&file, "Study,N");
        for (int i = 0; i < OUTCOMES; i++)
            evd_buffer_print(&file, ",Zq%c%c%c events", 'a' + table, 'a' + i / 26, 'a' + i % 26);
        evd_buffer_print(&file, "\nLund 2020,9");
        for (int i = 0; i < OUTCOMES; i++)
            evd_buffer_print(&file, ",1");
        evd_buffer_print(&file, "\n\n");
    }
    struct example example = {.file = evd_text_copy(&arena, evd_buffer_text(&file)).bytes};
    const struct evd_imported_review proposed = review_of(example, false, &arena);
    ck_assert_uint_eq(proposed.recipe_count, (size_t)TABLES * OUTCOMES);
    example.recipes = evd_text_copy(&arena, proposed.recipes).bytes;
    ck_assert_uint_eq(review_of(example, false, &arena).studies->result_count, proposed.studies->result_count);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_row_shares_the_first_parts_of_a_name_with_the_row_above) {
    EXPECT_ALL(EXAMPLE("p,q,r,s,t\nA,1,9,Knee,rest\n,2,9,,move\n,3,9,Hip,",
                       "[{'slots':{'study':'A','outcome':['D','E'],'events':'B','participants':'C'}}]",
                       "A: Knee, rest proportion n=9 1; Knee, move proportion n=9 2; Hip proportion n=9 3;\n"),
               EXAMPLE("p,q,r,s\nAas,1,9,2001\n,2,9,2003",
                       "[{'slots':{'study':['A','D'],'events':'B','participants':'C'}}]",
                       "Aas 2001: Pain proportion n=9 1;\nAas 2003: Pain proportion n=9 2;\n"),
               EXAMPLE("p,q,r\nSum (2019),1,9", CASES(""), "Sum (2019): Pain proportion n=9 1;\n"));
}
END_TEST

START_TEST(a_number_in_a_map_or_a_filter_is_the_same_however_it_is_written) {
    EXPECT_ALL(
        EXAMPLE("p;q;r;s\nA;1;9;0,50\nB;2;9;5", CASES(",'where':[{'column':'D','not':[7,0.5,'x']}]"),
                "B: Pain proportion n=9 2; s=5\n- The file: Rows that recipe 1 does not take: 1, from row 2 on.\n"),
        EXAMPLE("p,q,r,s\nA,1,9,1.0",
                "[{'slots':{'study':'A','outcome':{'column':'D','map':{'1':'Knee','*':'Hip'}},'events':'B','"
                "participants':'C'}}]",
                "A: Knee proportion n=9 1;\n"));
}
END_TEST

START_TEST(each_recipe_keeps_its_own_members) {
    EXPECT_ALL(
        EXAMPLE(
            "p,q,r\nA,5 (2),9",
            "[{'slots':{'study':'A','outcome':{'text':'X'},'mean':'B','participants':'C'},'cells':{'B':['mean','sd']}},"
            "{'slots':{'study':'A','outcome':{'text':'Y'},'mean':'B','participants':'C'},'cells':{'B':['mean','se']}}]",
            "A: X meanSd All participants n=9 5 2; Y meanSe All participants n=9 5 2;\n"),
        EXAMPLE("p,q,r,s,t,u\nA,2,1 to 4,RR,,90",
                ESTIMATE("'ci':'C','measure':['D',{'text':'logOR'}],'ciLevel':['E','F']"),
                "A: Pain level 90 estimate RR 2 1 4;\n"),
        /* The headings show two tables, and the recipe reads both. */
        EXAMPLE("Study,Events,N\nA,1,9\n\nStudy,Deaths,N\nB,2,9", CASES(""),
                "A: X proportion n=9 1;\nB: X proportion n=9 2;\n", .answers = "outcome:Table (1)=X"));
}
END_TEST

START_TEST(a_person_chooses_between_the_arms_and_an_estimate_that_differs) {
#define BOTH "[{'slots':{'study':'A','estimate':'F','ci':'G','measure':{'text':'OR'}}," COUNTS "}]"
#define SIZE "[{'slots':{'study':'A','estimate':'B','participants':'C','measure':{'text':'SMD'}}}]"
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    static const char *const files[] = {"p,q,r,s,t,u,v\nA,2,10,5,10,0.25,0.1 to 2",
                                        "p,q,r,s,t,u,v\nA,2,10,5,10,1.1,1 to 2"};
    for (size_t differs = 0; differs < 2; differs++) {
        const struct evd_imported_review review =
            review_of((struct example){.file = files[differs], .recipes = BOTH}, false, &arena);
        size_t doubts = 0;
        for (size_t i = 0; i < review.question_count; i++)
            doubts += review.questions[i].is_doubt && evd_text_equal(review.questions[i].id, EVD_TEXT("both:Pain"));
        ck_assert(doubts == differs && review.studies->result_count == 2);
    }
    const struct evd_imported_review chosen =
        review_of((struct example){.file = files[1], .recipes = BOTH, .answers = "both=estimates"}, false, &arena);
    ck_assert_str_eq(results_text(&chosen, &arena), "\nA Pain estimate OR Intervention vs Control* n=20 1.1 1 2;");
    evd_arena_done(&arena);
    EXPECT_ALL(EXAMPLE("p,q,r\nA,0,16", SIZE, "A: Pain estimate SMD n=16 0;\n"),
               EXAMPLE("p,q,r\nA,0,16", SIZE, "A: Pain estimate SMD n=16 0.5 0;\n", .answers = "sizes=equal"));
}
END_TEST

START_TEST(what_no_recipe_reads_asks_nothing_and_is_listed_once) {
    EXPECT_ALL(EXAMPLE("p,q,r,s\nA,1,9,\nB,,9,2\nC,,9,",
                       "[{'slots':{'study':'A','events':'B','participants':'C'}},{'rows':[2,9],'slots':{'study':'A','"
                       "events':'D','participants':'C'}}]",
                       "A: Pain proportion n=9 1;\nB: Pain proportion n=9 2;\nC:\n- Row 4: The row has no result.\n"),
               EXAMPLE("Study,Cases,N\nA,1,9\n\nCodes\nName,Year,Note\nx,2020,a\nlone\ny,2021,b",
                       CASES(",'rows':[2,2]"),
                       "A: Pain proportion n=9 1;\n- Sheet Codes: No row names a study of the results.\n"));
}
END_TEST

START_TEST(a_recipe_notices_that_its_columns_or_skipped_rows_have_moved) {
#define KEPT    CASES(",'skip':[3],'madeFor':{'A':'Study','B':'Cases','C':'N','3':'B'}")
#define SKIPPED "- The file: Rows that recipe 1 does not take: 1, from row 3 on.\n"
    EXPECT_ALL(EXAMPLE("Study,Cases,N\nA,1,9\nB,2,9", KEPT, "A: Pain proportion n=9 1;\n" SKIPPED),
               EXAMPLE("Study,Zq,N\nA,1,9\nB,2,9", KEPT, "A: Pain proportion n=9 1;\n" SKIPPED),
               EXAMPLE("Study,N,Cases\nA,9,9\nB,9,2", KEPT, "A: Pain proportion n=9 9;\n? changed:1\n" SKIPPED),
               EXAMPLE("Study,Cases,N\nB,1,9\nA,2,9", KEPT, "B: Pain proportion n=9 1;\n? changed:1\n" SKIPPED),
               EXAMPLE("Study,Cases,N\nB,1,9\nA,2,9", KEPT, "B: Pain proportion n=9 1;\n" SKIPPED,
                       .answers = "changed:1=right"));
}
END_TEST

START_TEST(a_recipe_notices_a_block_that_repeats_its_headings) {
#define ONCE  CASES(",'madeFor':{'A':'Study','B':'Cases','C':'N'}")
#define TWICE CASES(",'madeFor':{'A':'Study','B':'Cases (1 of 2)','C':'N (1 of 2)'}")
    static const struct example examples[] = {
        EXAMPLE("Study,Cases,N,Cases,N\nA,1,9,2,9", TWICE, ""),
        EXAMPLE("Study,Cases,N,Cases,N\nA,1,9,2,9", ONCE, "changed:1"),
        EXAMPLE("Study,Cases,N,Cases,N,Cases,N\nA,3,9,1,9,2,9", TWICE, "changed:1"),
        EXAMPLE("Study,Cases,N\nA,2,9", TWICE, "changed:1")};
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(examples); i++)
        ck_assert_int_eq(strstr(file_text(file_of(&examples[i], &arena), &arena), "? changed:1\n") != NULL,
                         examples[i].expected[0] != '\0');
    evd_arena_done(&arena);
}
END_TEST

START_TEST(recipes_that_are_too_long_to_keep_are_named) {
    struct evd_arena arena;
    struct evd_buffer recipes = {.arena = &arena};
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (int i = 0; i < 100; i++) {
        evd_buffer_print(&recipes, "%c{'slots':{'study':'A','events':'B','participants':'C'},", i == 0 ? '[' : ',');
        for (int at = 0; at < 40; at++)
            evd_buffer_print(&recipes, "%s'%0300d'", at == 0 ? "'where':[{'column':'A','not':[" : ",", at);
        evd_buffer_print(&recipes, "]}]}");
    }
    evd_buffer_print(&recipes, "]");
    const struct example example = {.file = "Study,Cases,N\nA,1,9",
                                    .recipes = evd_text_copy(&arena, evd_buffer_text(&recipes)).bytes};
    const struct evd_imported_review review = review_of(example, false, &arena);
    ck_assert_uint_gt(review.recipes.size_bytes, EVD_LIMIT_IMPORT_LINE_BYTES);
    ck_assert_ptr_nonnull(strstr(review.omissions[review.omission_count - 1].reason.bytes, "does not keep them"));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(only_a_slot_gives_a_design) {
    static const char file[] = "Study,Cases,N,Design\nA,1,9,Crossover trial in adults";
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    const struct evd_imported_review proposed = review_of((struct example){.file = file}, false, &arena);
    ck_assert(evd_text_equal(proposed.studies->design, EVD_TEXT("crossover")) && proposed.studies->value_count == 1);
    ck_assert(strstr(evd_text_copy(&arena, proposed.recipes).bytes, "\"design\":{\"column\":\"D\",\"lenient\":true}") !=
              NULL);
    ck_assert_uint_eq(
        review_of((struct example){.file = file, .recipes = CASES("")}, false, &arena).studies->design.size_bytes, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_wrong_recipe_is_refused_by_its_member) {
    static const char *const faults[][2] = {
        {"{}", "recipes: it must be a list"},
        {CASES(",'formula':'B/C'"), "recipes[0].formula: there is no such member"},
        {"[{'slots':{'study':'A','biasDomain':'B'}}]", "recipes[0].slots.biasDomain: there is no such slot"},
        {"[{'slots':{'study':'A','events':'Cases'}}]", "recipes[0].slots.events: a column is given by its letter"},
        {"[{'slots':{'study':'A','events':['B','C']}}]", "recipes[0].slots.events: it takes one source"},
        {"[{'slots':{'study':'A','events':'B','participants':'Z'}}]",
         "recipes[0].slots.participants: column Z is beyond"},
        {CASES(",'where':[{'column':'D','is':['x']}]"), "recipes[0].where: column D is beyond"},
        {ESTIMATE("'measure':{'text':'NNT'}"), "recipes[0].slots.measure: a measure is MD"},
        {"[{'slots':{'study':'A','participants':'C'}}]", "add columns for the estimate and its standard error"},
        {"[{'slots':{'events':'B'}}]", "recipes[0]: no column names the studies"},
        {"[{'slots':{'study':'A'},'arms':[{'mean':'B'},{'sd':'C'}]}]", "recipes[0].arms[1]: an arm needs its events"},
        {CASES(",'cells':{'B':['sd','mean']}"), "recipes[0].cells.B: a cell holds a value"},
        {CASES(",'pool':'MD'"), "recipes[0]: its numbers cannot give the measure"},
        {ESTIMATE("'ciLevel':{'text':'0.9'}"), "recipes[0].slots.ciLevel: a level is a percentage"},
        {CASES(",'pool':'HR'"), "recipes[0].pool: it must be one of"},
        {CASES(",'sheet':'Other'"), "recipes[0].sheet: the file has no such sheet"},
        {CASES(",'rows':[9]"), "recipes[0].rows: the sheet has nothing there"},
        {CASES(",'rows':[3,2]"), "recipes[0].rows: the last row is above the first"}};
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(faults); i++) {
        const char *text =
            file_text(file_of(&(struct example){.file = "p,q,r\nA,1,9", .recipes = faults[i][0]}, &arena), &arena);
        ck_assert_msg(strstr(text, "refused: ") == text && strstr(text, faults[i][1]) != NULL, "%s: %s", faults[i][0],
                      text);
    }
    const struct example answered = {.file = "p,q,r\nA,1,9", .recipes = CASES(""), .answers = "column:2=mean"};
    ck_assert(strstr(file_text(file_of(&answered, &arena), &arena), "refused: The answer to “column:2”") != NULL);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_preview_counts_each_recipes_rows) {
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    const struct evd_imported_review review =
        review_of((struct example){.file = "p,q,r,s\nA,1,9,Knee\n,2,9,Hip\nB,3,,Knee\nC,4,9,Toe",
                                   .recipes = "[{'slots':{'study':'A','outcome':'D','events':'B','participants':'C'},"
                                              "'where':[{'column':'D','not':['Toe']}]}]"},
                  true, &arena);
    const struct evd_imported_yield *yield = review.yields;
    ck_assert(yield->taken == 2 && yield->continued == 1 && yield->incomplete == 1 && yield->filtered == 1);
    ck_assert(yield->outcomes.count == 2 && yield->first_row_count == 2 && yield->untaken_count == 2);
    ck_assert(yield->untaken[1].number == 5 && yield->untaken[1].is_filtered);
    ck_assert(evd_text_equal(yield->first_rows[1].slots[0].text, EVD_TEXT("A")));
    ck_assert(review.tables->shown_row_count == 5 && review.tables->columns[3].value_count == 3);
    const struct evd_imported_review unknown = review_of((struct example){.file = "zp,zq,zr\nA,1,9"}, true, &arena);
    ck_assert(unknown.obstacle.size_bytes > 0 && unknown.table_count == 1 && !unknown.tables->is_read);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_proposal_gives_each_spread_to_one_result) {
    EXPECT_ALL(EXAMPLE("Study,Group,Pain mean,SD,Sleep mean,SD,N\nA,Drug,5,1,7,2,9\nA,Control,6,3,8,4,9", NULL,
                       "A: Pain meanSd Drug n=9 5 1; Sleep meanSd Drug n=9 7 2; Pain meanSd Control* n=9 6 3; "
                       "Sleep meanSd Control* n=9 8 4;\n"),
               EXAMPLE("Study,Final mean.e,Change mean.e,sd.e,n.e,Final mean.c,Change "
                       "mean.c,sd.c,n.c\nA,5,,2,9,6,,3,9\nB,,1,2,9,,4,3,9",
                       NULL,
                       "A: Pain meanSd Intervention n=9 5 2; Pain meanSd Control* n=9 6 3;\nB: Pain change meanSd "
                       "Intervention n=9 1 2; Pain change meanSd Control* n=9 4 3;\n"),
               EXAMPLE("Study,SMD,Variance,Upper\nA,1,0.04,2", NULL,
                       "A: Pain estimate SMD 0.2 1;\n- Column 4 (Upper): The cell in row 2 is not taken. The row’s "
                       "result is missing, or is taken from other numbers.\n"),
               EXAMPLE("Study,HR,Lower,Upper,HR largest\nA,2,1,4,3", NULL,
                       "A: Pain estimate HR 2 1 4; HR largest=3\n- The file: The numbers of “HR largest” are in no "
                       "result. They are read as a question about the study.\n"));
}
END_TEST

START_TEST(descriptions_that_no_form_has_room_for_are_listed) {
    struct evd_arena arena;
    struct evd_buffer file = {.arena = &arena};
    evd_arena_init(&arena, 192 * EVD_MIB);
    evd_buffer_print(&file, "Study,Cases,N");
    for (int i = 0; i <= EVD_IMPORTED_QUESTIONS; i++)
        evd_buffer_print(&file, ",Zq%c%c", 'a' + i / 26, 'a' + i % 26);
    evd_buffer_print(&file, "\nA,1,9");
    for (int i = 0; i <= EVD_IMPORTED_QUESTIONS; i++)
        evd_buffer_print(&file, ",x");
    const struct evd_imported_review review =
        review_of((struct example){.file = evd_text_copy(&arena, evd_buffer_text(&file)).bytes}, false, &arena);
    ck_assert(review.characteristic_count == EVD_IMPORTED_QUESTIONS && review.omission_count == 1);
    ck_assert(evd_text_equal(review.omissions->where, EVD_TEXT("Column 204 (Zqhs)")));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_study_with_too_many_effects_is_named) {
    struct evd_arena arena;
    struct evd_buffer rows = {.arena = &arena};
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    evd_arena_init(&arena, 192 * EVD_MIB);
    evd_buffer_print(&rows, "p,q,r");
    for (int i = 0; i <= 500; i++)
        evd_buffer_print(&rows, "\nLund 2020,%d,999", i);
    const struct example example = {.file = evd_text_copy(&arena, evd_buffer_text(&rows)).bytes,
                                    .recipes = CASES(",'repeats':'effects'")};
    ck_assert(!read_review_file(file_of(&example, &arena), &arena, &review, &refusal));
    ck_assert_ptr_nonnull(strstr(refusal.message.bytes, "Lund 2020 has more than 500 rows for one outcome"));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(estimates_are_of_the_arms_whose_control_was_answered) {
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    const struct evd_imported_review review = review_of(
        (struct example){
            .file = "p,q,r,s,t,u,v\nA,1,9,2,9,,\nB,,,,,0.5,0.2",
            .recipes = "[{'slots':{'study':'A','estimate':'F','se':'G','measure':{'text':'logOR'}},'arms':["
                       "{'arm':{'text':'Long'},'isControl':{'text':'unknown'},'events':'B','participants':'C'},"
                       "{'arm':{'text':'Short'},'isControl':{'text':'unknown'},'events':'D','participants':'E'}]}]",
            .answers = "control=Long"},
        false, &arena);
    const struct evd_imported_study *study = &review.studies[1];
    ck_assert_uint_eq(study->arm_count, 2);
    for (size_t i = 0; i < 2; i++)
        ck_assert(evd_text_equal(study->arms[i].name, evd_text_from(study->arms[i].is_control ? "Long" : "Short")));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("formats: recipes", estimates_are_of_the_arms_whose_control_was_answered,
              a_study_with_too_many_effects_is_named, only_the_slots_decide_a_result,
              names_join_columns_texts_and_titles, a_filter_leaves_rows_out_and_keeps_the_names_that_they_pass_on,
              cells_and_spreads_are_what_the_recipe_says, an_estimate_has_the_measure_of_its_recipe,
              effects_keep_their_arms_and_get_numbers,
              effects_with_a_row_for_each_arm_pair_by_their_names_or_by_an_order_that_is_confirmed,
              a_description_that_pairs_rows_against_their_order_is_a_doubt,
              one_column_of_sizes_may_count_the_same_participants_twice, a_ratio_beside_means_may_be_of_means,
              an_order_pairs_only_arms_with_equally_many_results, sizes_that_add_up_beside_other_means_are_no_total,
              every_proposed_recipe_can_be_sent_back, a_row_shares_the_first_parts_of_a_name_with_the_row_above,
              a_number_in_a_map_or_a_filter_is_the_same_however_it_is_written, each_recipe_keeps_its_own_members,
              a_recipe_notices_that_its_columns_or_skipped_rows_have_moved,
              a_recipe_notices_a_block_that_repeats_its_headings, recipes_that_are_too_long_to_keep_are_named,
              only_a_slot_gives_a_design, a_person_chooses_between_the_arms_and_an_estimate_that_differs,
              what_no_recipe_reads_asks_nothing_and_is_listed_once, a_wrong_recipe_is_refused_by_its_member,
              a_preview_counts_each_recipes_rows, a_proposal_gives_each_spread_to_one_result,
              descriptions_that_no_form_has_room_for_are_listed)
