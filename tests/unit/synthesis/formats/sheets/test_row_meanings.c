/* The columns that change what a row's numbers mean, and the doubts about them. The studies and numbers are invented.
 */
#include "../../../../support/test.h"
#include "evidenced/base/array.h"
#include "sheet_text.h"

struct example {
    const char *file, *answers, *expected;
};

static struct evd_imported_review review_of(const char *file, const char *answers, struct evd_arena *arena) {
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    ck_assert(read_sheets(evd_text_from(file), answers, arena, &review, &refusal));
    return review;
}

/* Each doubt as "id=proposal". */
static const char *doubts_of(const char *file, const char *answers, struct evd_arena *arena) {
    const struct evd_imported_review review = review_of(file, answers, arena);
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    for (size_t i = 0; i < review.question_count; i++) {
        if (!review.questions[i].is_doubt) continue;
        print_part(&out, out.size_bytes > 0 ? " " : "", review.questions[i].id);
        print_part(&out, "=", review.questions[i].proposal);
    }
    evd_buffer_add_byte(&out, '\0');
    return (const char *)out.bytes;
}

static const char *studies_of(const char *file, const char *answers, struct evd_arena *arena) {
    return sheet_text(evd_text_from(file), answers, arena);
}

static void expect_all(const char *(*print)(const char *, const char *, struct evd_arena *),
                       const struct example *examples, size_t count) {
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    for (size_t i = 0; i < count; i++) {
        evd_arena_reset(&arena);
        ck_assert_str_eq(print(examples[i].file, examples[i].answers, &arena), examples[i].expected);
    }
    evd_arena_done(&arena);
}

#define EXPECT_ALL(print, examples) expect_all((print), (examples), EVD_COUNT_OF(examples))

#define LOWER  "direction=lower|outcome=Pain"
#define COUNTS "Study,ai,n1i,ci,n2i"
#define MEANS  "Study,m1i,sd1i,n1i,m2i,sd2i,n2i"
#define SPREAD "Study,Treatment mean,Treatment spread,Treatment N,Control mean,Control spread,Control N"

START_TEST(a_differing_column_is_doubted_under_any_heading) {
    static const struct example examples[] = {
        {COUNTS ",Zq\nA,1,9,2,9,p\nB,1,9,3,9,p", LOWER, ""},
        {COUNTS ",Zq\nA,1,9,2,9,p\nB,1,9,3,9,q", LOWER, "differences=describe"},
        {COUNTS ",Zq\nA,1,9,2,9,\nB,1,9,3,9,x", LOWER, "differences=describe"},
        {COUNTS ",,Zq\nA,1,9,2,9,p,1\nB,1,9,3,9,q,1", LOWER, "differences=describe"},
        {COUNTS ",Zq\nA,1,9,2,9,1\nB,1,9,3,9,1\nC,2,9,3,9,-1", LOWER, "differences=describe"},
        {COUNTS ",Zq\nA,1,9,2,9,p\nB,1,9,3,9,q", LOWER "|column:Zq=characteristic", ""},
        {COUNTS ",Zq\nA,1,9,2,9,p\nB,1,9,3,9,q", LOWER "|differences=describe", ""},
        {COUNTS
         ",Zq\nA,1,9,2,9,1\nB,1,9,3,9,1\nC,2,9,3,9,2\nD,1,8,2,9,2\nE,1,7,2,9,3\nF,1,6,2,9,4\nG,1,5,2,9,5\nH,1,4,2,9,5",
         LOWER, "differences=describe"},
        /* Measurements describe a study, and a column that differs only between outcomes changes no plot. */
        {COUNTS ",Zq\nA,1,9,2,9,41.5\nB,1,9,3,9,38\nC,2,9,3,9,52", LOWER, ""},
        {COUNTS ",Outcome,Zq\nA,1,9,2,9,Falls,p\nB,1,9,3,9,Falls,p\nA,2,9,3,9,Death,q", LOWER, ""},
        {COUNTS ",Time,Zq\nA,1,9,2,9,12,weeks\nB,1,9,3,9,12,months", LOWER, "column:7=timeUnit"},
        {COUNTS ",Zq\nA,1,9,2,9,included\nB,1,9,3,9,excluded", LOWER, "column:6"},
        {COUNTS ",Include\nA,1,9,2,9,yes\nB,1,9,3,9,no", LOWER, "column:6=exclusion"},
        {COUNTS ",Time,Unit\nA,1,9,2,9,12,weeks\nB,1,9,3,9,12,months", LOWER, "column:7=timeUnit"},
        /* One click must not confirm a column whose heading or values hint at a meaning. */
        {COUNTS ",Direction\nA,1,9,2,9,normal\nB,1,9,3,9,reversed", LOWER, "column:6"},
        {COUNTS ",Zq\nA,1,9,2,9,weeks\nB,1,9,3,9,months", LOWER, "column:6"},
        {COUNTS ",Outcome type\nA,1,9,2,9,Primary\nB,1,9,3,9,Secondary", LOWER, "column:6"},
        {COUNTS ",Cardiovascular risk\nA,1,9,2,9,High\nB,1,9,3,9,Low", LOWER, "ratings=other"},
        {COUNTS ",Cochrane risk of bias\nA,1,9,2,9,High\nB,1,9,3,9,Low", LOWER, "ratings=risk"},
        {MEANS ",Assessment tool\nA,1,4,9,2,5,9,HAM-D\nB,1,6,9,2,5,9,BDI", LOWER, "column:8 scales:Pain"},
        {COUNTS ",Zq\nA,1,9,2,9,Baseline\nA,3,9,4,9,8 weeks", LOWER, "column:6=time"},
        {SPREAD ",Zq\nA,1,1,9,2,1,9,SEM\nB,1,3,9,2,3,9,SD", LOWER, "column:8=spreadKind"},
        /* The same word in each row contradicts the heading, or only says what the SDs were computed from. */
        {MEANS ",Zq\nA,1,1,9,2,1,9,SE\nB,1,2,9,2,2,9,SE", LOWER "|scales=MD", "column:8"},
    };
    EXPECT_ALL(doubts_of, examples);
}
END_TEST

#define WIDE                                                                                                           \
    COUNTS ",Notes,Town,Funder,Zq,Zr,Zs\nA,1,9,5,9,n1,t1,f1,p,u,s1\nB,2,9,6,9,n2,t2,f2,p,v,s2\n"                       \
           "C,7,9,2,9,n3,t3,f3,q,u,s3\nD,8,9,3,9,n4,t4,f4,q,v,s4"

START_TEST(columns_are_ranked_by_their_values_and_asked_about_once) {
    static const struct example examples[] = {
        {WIDE, LOWER, "differences=describe"},
        {WIDE, LOWER "|column:9=characteristic|column:7=ignore|column:8=ignore", "differences=describe"},
        {WIDE, LOWER "|differences=describe", ""},
    };
    EXPECT_ALL(doubts_of, examples);
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    const struct evd_imported_review review = review_of(WIDE, LOWER, &arena);
    ck_assert_uint_eq(review.difference_count, 6);
    const struct evd_imported_difference *first = review.differences; /* its values part the benefits from the harms */
    ck_assert(evd_text_equal(first->heading, EVD_TEXT("Zq")) && evd_text_equal(first->outcome, EVD_TEXT("Pain")));
    ck_assert(first->value_count == 2 && first->values[1].row_count == 2);
    ck_assert(evd_text_equal(first->values[1].text, EVD_TEXT("q")) && evd_text_equal(first[1].heading, EVD_TEXT("Zr")));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_spread_is_what_its_cell_or_its_row_calls_it) {
    static const struct example examples[] = {
        {MEANS "\nA,1,0.5 (SE),9,2,0.5 SEM,9", LOWER,
         "A: Pain meanSe Intervention n=9 1 0.5; Pain meanSe Control* n=9 2 0.5;\n"},
        {MEANS "\nA,1,4 (IQR),9,2,3,9", LOWER,
         "A: Pain meanSd Intervention n=9 1; Pain meanSd Control* n=9 2 3;\n"
         "- Row 2, column 3 (sd1i): “4 (IQR)” is another kind of spread than its column.\n"},
        {MEANS ",Zq\nA,1,4,9,2,9,9,1\nB,1,4,9,2,9,9,2", LOWER "|column:Zq=spreadKind",
         "A:\nB:\n? value:8:1\n? value:8:2\n"},
        {MEANS ",Zq\nA,1,4,9,2,9,9,1\nB,1,4,9,2,9,9,2\nC,1,4,9,2,9,9,SEM",
         LOWER "|column:Zq=spreadKind|value:8:1=variance|value:8:2=halfCi",
         "A: Pain meanSd Intervention n=9 1 2; Pain meanSd Control* n=9 2 3;\n"
         "B: Pain meanCi Intervention n=9 1 -3 5; Pain meanCi Control* n=9 2 -7 11;\n"
         "C: Pain meanSe Intervention n=9 1 4; Pain meanSe Control* n=9 2 9;\n"},
        {MEANS ",Zq\nA,1,4,9,2,9,9,SE", LOWER "|column:Zq=spreadKind|value:8:SE=sd",
         "A: Pain meanSd Intervention n=9 1 4; Pain meanSd Control* n=9 2 9;\n"},
        {"Study,Arm,Mean (SD),N,Zq\nA,Drug,1 (4),9,SE\n,Control,2 (5),9,", LOWER "|column:Zq=spreadKind",
         "A: Pain meanSe Drug n=9 1 4; Pain meanSe Control* n=9 2 5;\n"},
    };
    EXPECT_ALL(studies_of, examples);
}
END_TEST

START_TEST(a_person_can_make_any_column_a_time_an_outcome_or_an_exclusion) {
    static const struct example examples[] = {
        {"Study,Cases,N,Time,Zq\nA,1,9,12,weeks\nB,2,9,1 year,weeks", LOWER "|column:Zq=timeUnit",
         "A: Pain at 12 weeks proportion n=9 1;\nB: Pain at 1 year proportion n=9 2;\n"},
        {"Study,Cases,N,Zq\nA,1,9,T0\nA,2,9,T1", LOWER "|column:Zq=score|value:4:T0=baseline|value:4:T1=final",
         "A: Pain at Baseline proportion n=9 1; Pain proportion n=9 2;\n"},
        {"Study,Cases,N,Outcome,Zq\nA,1,9,Pain,at rest\nA,2,9,Pain,walking", "column:4=outcome|column:5=outcome",
         "A: Pain, at rest proportion n=9 1; Pain, walking proportion n=9 2;\n"},
        {"Study,Cases,N,Zq\nA,1,9,\nB,2,9,a=b", LOWER "|column:Zq=exclusion|value:4:(empty)=keep|value:4:a:b=leaveOut",
         "A: Pain proportion n=9 1;\n- Row 3: Column 4 marks this row of B as left out.\n"},
        {"Study,Events,N,Zq\nA,1,9,T\nA,2,9,K", LOWER "|column:Zq=isControl|value:4:K=control",
         "A: Pain events Intervention n=9 1; Pain events Control* n=9 2;\n"},
    };
    EXPECT_ALL(studies_of, examples);
}
END_TEST

START_TEST(a_direction_is_read_from_the_whole_value) {
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    static const char file[] = COUNTS ",Zq\nA,1,9,2,9,Higher is worse\nB,1,9,3,9,Lower is better";
    const struct evd_imported_review review = review_of(file, "column:Zq=direction", &arena);
    ck_assert_uint_eq(review.outcome_count, 1);
    ck_assert_int_eq(review.outcomes[0].better, EVD_BENEFIT_LOWER);
    ck_assert_str_eq(doubts_of(COUNTS ",Zq\nA,1,9,2,9,Higher pain", "column:Zq=direction", &arena),
                     "value:6:Higher pain");
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_bad_estimate_beside_counts_does_not_hold_up_a_script) {
    static const struct example examples[] = {{COUNTS ",HR,Lower,Upper\nA,0,9,2,9,0,0,1.1", LOWER,
                                               "A: Pain events Intervention n=9 0; Pain events Control* n=9 2;\n"
                                               "- Row 2, column 6 (HR): “0” cannot be a ratio with these limits. If it "
                                               "is a logarithm, choose a measure such as logOR.\n"}};
    EXPECT_ALL(studies_of, examples);
}
END_TEST

START_TEST(what_real_workbooks_hide_is_named) {
    static const struct example doubts[] = {
        {"Study,Cases,N,Design\nA,1,1,Case report\nB,2,90,Survey", LOWER, "differences=describe"},
        {"Study,Cases,N\nA,1,9\nA,1,9", LOWER "|repeats=studies", "equalRows"},
        {"Study,Arm,Events,N\nA,Writing,1,9\nA,Control (diary),2,9\nA,Control,3,9", LOWER "|arms=together",
         "arm:Control diary=Control"},
    };
    static const struct example studies[] = {
        {"Study,Cases,N\nA,1,9\nA,1,9", LOWER "|repeats=studies|equalRows=keep",
         "A: Pain proportion n=9 1;\nA (2): Pain proportion n=9 1;\n"},
        {"Study,Arm,n,mean_pre,mean_post,sd_post\nA,Drug,9,5,4,2\nA,Control,9,5,6,2", LOWER,
         "A: Pain meanSd Drug n=9 4 2; Pain meanSd Control* n=9 6 2; mean_pre=5\n"
         "- Column 4 (mean_pre): Means at baseline are read as questions about the study. No change from baseline is "
         "computed from them.\n"},
        {"Study,hr,p,q,hr_late\nA,2,1,9,3", LOWER "|column:2=estimate|column:3=ciLower|column:4=ciUpper",
         "A: Pain estimate HR 2 1 9; hr_late=3\n"
         "- The file: The numbers of “hr_late” are in no result. They are read as a question about the study.\n"},
    };
    EXPECT_ALL(doubts_of, doubts);
    EXPECT_ALL(studies_of, studies);
}
END_TEST

START_TEST(outcomes_that_differ_in_punctuation_are_one_if_a_person_says_so) {
    static const struct example doubts[] = {
        {"Study,Outcome,Cases,N\nA,Pain,1,9\nB,Pain.,2,9", LOWER, "spelling:Pain.=same"},
        {"Study,Outcome,Cases,N\nA,Self-harm,1,9\nB,Self harm,2,9", LOWER, "spelling:Self harm=same"},
        {"Study,Outcome,Cases,N\nA,Pain,1,9\nB,PAIN,2,9", LOWER, ""},
        {"Study,Outcome,Cases,N\nA,Grade 1-2,1,9\nB,Grade 12,2,9", LOWER, ""},
    };
    static const struct example studies[] = {
        {"Study,Outcome,Cases,N\nA,Pain,1,9\nB,Pain.,2,9", LOWER,
         "A: Pain proportion n=9 1;\nB: Pain. proportion n=9 2;\n"},
        {"Study,Outcome,Cases,N\nA,Pain,1,9\nB,Pain.,2,9", LOWER "|spelling=same",
         "A: Pain proportion n=9 1;\nB: Pain proportion n=9 2;\n"},
    };
    EXPECT_ALL(doubts_of, doubts);
    EXPECT_ALL(studies_of, studies);
}
END_TEST

#define ONE_SE "Study,Control mean difference,Effect direction,Hedges' g,SE\nA,7,3,0.5,0.2"

START_TEST(a_lone_se_is_proposed_for_the_estimate_before_it) {
    static const struct example doubts[] = {
        {ONE_SE, LOWER, "spreadOwner=adjacent"},
        {ONE_SE "\nB,8,3,0.7,0.3\nC,9,3,0.7,0.4", LOWER, "spreadOwner=adjacent"},
        {ONE_SE "\nB,8,3,,0.3", LOWER, "spreadOwner"},
        {ONE_SE, LOWER "|column:4=ignore", ""},
        {"Study,SE,Hedges' g,Control mean difference\nA,0.2,0.5,7", LOWER, "spreadOwner"},
        {"Study,Control mean difference,Effect direction,Hedges' g,N,SE\nA,7,3,0.5,40,0.2", LOWER, "spreadOwner"},
        {"Study,MD,Hedges' g,SE\nA,7,0.5 points,0.2", LOWER, "spreadOwner"},
        {"Study,MD,Effect direction,SE\nA,7,positive,0.2", LOWER, ""},
        {"Study,OR,log OR,SE\nA,2,0.69,0.2", LOWER, ""},
        {"Study,Pain MD,Pain SE,Sleep MD,Sleep SE\nA,2,1,3,1", LOWER, "recipes=confirm"},
    };
    static const struct example studies[] = {
        {"Study,SE,Hedges' g,Control mean difference\nA,0.2,0.5,7", LOWER "|spreadOwner=adjacent",
         "A: Pain estimate SMD 0.2 0.5; Control mean difference=7\n"},
        {ONE_SE, LOWER "|spreadOwner=adjacent",
         "A: Pain estimate SMD 0.2 0.5; Control mean difference=7 Effect direction=3\n"}};
    EXPECT_ALL(doubts_of, doubts);
    EXPECT_ALL(studies_of, studies);
}
END_TEST

#define KNEES "Study,Cases,N\nLund 2020 left,1,9\nLund 2020 (right),2,9\nBerg 2020 left,4,9"

START_TEST(labels_that_differ_after_the_year_are_one_study_if_a_person_says_so) {
    static const struct example doubts[] = {
        {KNEES, LOWER, "suffixes=experiments"},
        {"Pain\nStudy,Cases,N\nLund 2020 left,1,9\nBerg 2019,2,9\n\nFalls\nStudy,Events,Total\nLund 2020 "
         "right,2,9\nBerg 2019,3,9",
         LOWER, "recipes=confirm suffixes=experiments"},
        {"Author,Cases,N\nLund 2020 left,1,9\nLund 2020 right,2,9", LOWER, "suffixes=experiments"},
        {"Study,Cases,N\nLund 2020,1,9\nLund 2020 per protocol,1,8", LOWER, "suffixes=experiments"},
        {"Study,Cases,N\nLund_2020,1,9\nLÜND et al. (2020),2,9", LOWER, "suffixes=experiments"},
        {"Study,Cases,N\nLund 2020-1,1,9\nLund 2020-2,2,9", LOWER, "suffixes=experiments"},
        {"Study,Cases,N\nLund 2020a left,1,9\nLund 2020b right,2,9", LOWER, ""},
        {"Study,Cases,N\nLund 2020 a,1,9\nLund 2020 (b),2,9", LOWER, ""},
    };
    static const struct example studies[] = {
        {KNEES, LOWER,
         "Lund 2020 left: Pain proportion n=9 1;\nLund 2020 (right): Pain proportion n=9 2;\nBerg 2020 left: Pain "
         "proportion n=9 4;\n"},
        {KNEES, LOWER "|suffixes=same",
         "Lund 2020: Pain in left proportion n=9 1; Pain in right proportion n=9 2;\nBerg 2020 left: Pain proportion "
         "n=9 4;\n"},
    };
    EXPECT_ALL(doubts_of, doubts);
    EXPECT_ALL(studies_of, studies);
}
END_TEST

START_TEST(two_knees_of_one_experiment_are_not_combined_unasked) {
    static const char file[] = "Study,Experiment,SMD,SE\nLund 2020 left,1,0.5,0.2\nLund 2020 right,1,0.7,0.2";
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert(review_of(file, LOWER "|column:2=experiment", &arena).has_disjoint_subgroups);
    ck_assert(!review_of(file, LOWER "|column:2=experiment|suffixes=same", &arena).has_disjoint_subgroups);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(the_measure_of_means_is_asked_unless_one_unit_is_named) {
    static const struct example examples[] = {
        {MEANS "\nA,1,4,9,2,5,9\nB,1,6,9,2,5,9", LOWER, "scales:Pain=MD"},
        {MEANS "\nA,1,4,9,2,5,9\nB,10,60,9,20,50,9", LOWER, "scales:Pain"},
        {MEANS ",Unit\nA,1,4,9,2,5,9,mm\nB,1,6,9,2,5,9,cm", LOWER, "scales:Pain=SMD"},
        {MEANS ",Unit\nA,1,4,9,2,5,9,mm\nB,10,60,9,20,50,9,mm", LOWER, ""},
        {MEANS ",Scale\nA,1,4,9,2,5,9,VAS\nB,1,6,9,2,5,9,NRS", LOWER, "column:8=unit scales:Pain=SMD"},
        {MEANS "\nA,1,4,9,2,5,9\nB,1,6,9,2,5,9", LOWER "|scales=SMD", ""},
        {MEANS "\nA,1,4,9,2,5,9", LOWER, ""},
    };
    EXPECT_ALL(doubts_of, examples);
}
END_TEST

START_TEST(codes_marks_and_repeated_people_are_doubts) {
    static const struct example doubts[] = {
        {MEANS "\nA,-99,4,9,2,5,9\nB,1,6,9,2,5,9", LOWER "|scales=MD", "code:-99=missing"},
        {MEANS "\nA,-9,4,9,2,5,9\nB,-7,6,9,2,5,9", LOWER "|scales=MD", ""},
        {COUNTS "\nA,1,999,2,9\nB,1,9,3,9", LOWER, "code:999:3"},
        {COUNTS "\nA,1,999,2,9\nB,1,9,3,999", LOWER "|code:999:3=missing", "code:999:5"},
        {COUNTS "\nA,1,999,2,9\nB,1,9,3,999", LOWER "|code:999=missing", ""},
        {COUNTS "\nA,1,999,2,990\nB,1,800,3,810", LOWER, ""},
        {COUNTS "\nA,1*,9,2,9", LOWER, "marks=ignore"},
        {COUNTS "\nA,1,9,2,8\nA,5,9,2,8", LOWER, "sharedControl"},
        {COUNTS "\nA,1,9,2,8\nA,5,10,2,8", LOWER, ""},
        /* The second placebo arm is the sum of the rows below by chance. */
        {"Study,Arm,Events,N\nAas 2020,Drug,5,50\n,Placebo,9,50\nBerg 2019,Drug,7,100\n,Placebo,12,100\n"
         "Chen 2018,Drug,4,50\n,Placebo,8,50",
         LOWER, ""},
        {MEANS "\nA,1,4,40,2,5,40\nB,1,6,20,2,5,20\nC,1,6,20,2,5,20", LOWER "|scales=MD", "totals twice:C"},
    };
    static const struct example studies[] = {
        {"Study,Arm,Mean,SD,N\nA,Drug,-8,-9,9\nA,Control,-9,2,9\nB,Drug,-12,2,9", LOWER "|code=missing",
         "A: Pain meanSd Drug n=9 -8; Pain meanSd Control* n=9 -9 2;\nB: Pain meanSd Drug n=9 -12 2;\n"
         "- Pain: B is imported, but not pooled. It has a row only for the arm “Drug”.\n"
         "- Row 2: -9 in column 4 stands for a missing value.\n"},
        {"Study,Cases,N\nA,1,9\nB,-99,9", LOWER "|code=missing",
         "A: Pain proportion n=9 1;\nB:\n- Row 3: -99 in column 2 stands for a missing value.\n"
         "- Row 3: The row has no result.\n"},
        {COUNTS "\nA,,9,2,8\nB,1,9,2,8", LOWER,
         "A: Pain events Control* n=8 2;\nB: Pain events Intervention n=9 1; Pain events Control* n=8 2;\n"
         "- Row 2: A: only the arm “Control” has a result for Pain in this row.\n"
         "- Column 3 (n1i): The cell in row 2 is not taken. The row’s result is missing, or is taken from other "
         "numbers.\n"},
    };
    EXPECT_ALL(doubts_of, doubts);
    EXPECT_ALL(studies_of, studies);
}
END_TEST

static const char *interventions_of(const char *file, const char *answers, struct evd_arena *arena) {
    const struct evd_imported_review review = review_of(file, answers, arena);
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    for (size_t at = 0; at < review.study_count; at++)
        for (size_t i = 0; i < review.studies[at].arm_count; i++) {
            const struct evd_imported_arm *arm = &review.studies[at].arms[i];
            print_part(&out, out.size_bytes > 0 ? ", " : "",
                       arm->intervention.size_bytes > 0 ? arm->intervention : arm->name);
        }
    evd_buffer_add_byte(&out, '\0');
    return (const char *)out.bytes;
}

#define OWN_WORDS COUNTS ",Treatment,Comparator\nA,1,9,2,9,Tai chi,Advice\nB,1,9,3,9,Dance,Waiting"

START_TEST(arms_in_each_studys_own_words_can_be_grouped) {
    static const struct example doubts[] = {
        {OWN_WORDS, LOWER, "arms"},
        {OWN_WORDS "\nC,1,9,4,9,Dance,Waiting", LOWER, "arms=apart"},
        {COUNTS ",Treatment,Comparator\nA,1,9,2,9,Drug 5 mg,Placebo\nB,1,9,3,9,Drug 10 mg,Placebo", LOWER, ""},
    };
    static const struct example groups[] = {
        {OWN_WORDS, LOWER, "Tai chi, Advice, Dance, Waiting"},
        {OWN_WORDS, LOWER "|arms=together", "Intervention, Control, Intervention, Control"},
        {OWN_WORDS, LOWER "|arms=controls|arm:Dance=Tai chi", "Tai chi, Control, Tai chi, Control"},
        /* Each group could reverse one of the two studies of Dance. */
        {OWN_WORDS "\nC,1,9,4,9,Tai chi,Dance", LOWER "|arms=together",
         "Intervention, Control, Dance, Control, Intervention, Dance"},
    };
    EXPECT_ALL(doubts_of, doubts);
    EXPECT_ALL(interventions_of, groups);
}
END_TEST

/* Every cell is used, kept or listed: changing it changes the review, or else its row or its column is listed. */

enum { MOST_COLUMNS = 24, ROWS = 4, CELL_BYTES = 24 };

/* A column's cells are `prefix`, and then a number from `least` up. */
struct column {
    const char *heading, *prefix;
    int least;
};

struct table {
    struct column columns[MOST_COLUMNS];
    size_t column_count;
    int cells[ROWS][MOST_COLUMNS]; /* 0: empty */
};

static struct table random_table(const struct evd_random *random) {
    static const struct column layouts[][7] = {
        {{"ai", "", 1}, {"n1i", "", 40}, {"ci", "", 1}, {"n2i", "", 40}},
        {{"m1i", "", 20}, {"sd1i", "", 3}, {"n1i", "", 40}, {"m2i", "", 20}, {"sd2i", "", 3}, {"n2i", "", 40}},
        {{"Arm", "Arm ", 1}, {"Mean", "", 20}, {"SD", "", 3}, {"N", "", 40}},
        {{"OR", "", 12}, {"Lower", "", 1}, {"Upper", "", 30}},
        {{"Cases", "", 1}, {"N", "", 40}}};
    static const struct column extras[] = {{"Outcome", "Outcome ", 1},
                                           {"Time", "Week ", 1},
                                           {"Unit", "Scale ", 1},
                                           {"Town", "Town ", 1},
                                           {"", "Remark ", 1},
                                           {"Mean age", "", 30},
                                           {"SE", "", 1},
                                           {"Control SE", "", 1},
                                           {"Hedges g", "", 1},
                                           {"Median", "", 10},
                                           {"Title", "Trial of ", 1},
                                           {"Journal", "Journal ", 1},
                                           {"Author", "Author ", 1},
                                           {"DOI", "10.1000/x", 1},
                                           {"Person-years", "", 100},
                                           {"Control events", "", 1}};
    struct table table = {.columns = {{"Study", "Trial ", 1}}, .column_count = 1};
    for (const struct column *column = layouts[evd_random_below(random, EVD_COUNT_OF(layouts))];
         column->heading != NULL; column++)
        table.columns[table.column_count++] = *column;
    for (size_t i = 0; i < EVD_COUNT_OF(extras); i++)
        if (evd_random_below(random, 4) == 0) table.columns[table.column_count++] = extras[i];
    table.columns[table.column_count++] = (struct column){"Funder", "Fund ", 1};
    for (size_t row = 0; row < ROWS; row++)
        for (size_t i = 0; i < table.column_count; i++)
            table.cells[row][i] = i > 0 && evd_random_below(random, 8) == 0
                                      ? 0
                                      : table.columns[i].least + (int)evd_random_below(random, i == 0 ? 3 : 8);
    return table;
}

static const char *file_of(const struct table *table, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    for (size_t i = 0; i < table->column_count; i++)
        evd_buffer_print(&out, "%s%s", i > 0 ? "," : "", table->columns[i].heading);
    for (size_t row = 0; row < ROWS; row++)
        for (size_t i = 0; i < table->column_count; i++) {
            evd_buffer_print(&out, i > 0 ? "," : "\n");
            if (table->cells[row][i] != 0)
                evd_buffer_print(&out, "%s%d", table->columns[i].prefix, table->cells[row][i]);
        }
    evd_buffer_add_byte(&out, '\0');
    return (const char *)out.bytes;
}

static struct evd_text content_of(const struct evd_imported_review *review, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    for (const struct evd_imported_study *study = review->studies; study < review->studies + review->study_count;
         study++) {
        print_study(&out, review, study);
        for (size_t i = 0; i < study->result_count; i++)
            print_part(&out, " ", review->outcomes[study->results[i].outcome].unit);
        if (study->reference_count == 0) continue;
        const struct evd_text parts[] = {study->references->title, study->references->authors,
                                         study->references->journal, study->references->doi};
        for (size_t i = 0; i < EVD_COUNT_OF(parts); i++)
            print_part(&out, " ", parts[i]);
    }
    return evd_buffer_text(&out);
}

static bool lists(const struct evd_imported_review *review, size_t row, size_t column) {
    char name[CELL_BYTES];
    const size_t size = (size_t)snprintf(name, sizeof name, "Column %zu", column + 1);
    for (size_t i = 0; i < review->omission_count; i++) {
        const struct evd_text where = review->omissions[i].where;
        if (review->omissions[i].row == (int64_t)row + 2 ||
            (where.size_bytes >= size && memcmp(where.bytes, name, size) == 0 &&
             (where.size_bytes == size || where.bytes[size] == ' ')))
            return true;
    }
    return false;
}

START_TEST(every_cell_is_used_kept_or_listed) {
    enum { SEEDS = 150, UNSEEN = 9 };
    static const char answers[] =
        LOWER "|repeats=studies|unreadable=skip|error=log|control=(first)|oneArm=yes|measure=MD|sum=data";
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    size_t used = 0, listed = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed += EVD_TEST_STRIDE) {
        struct evd_test_random random;
        evd_test_random_init(&random, seed);
        evd_arena_reset(&arena);
        struct table table = random_table(&random.random);
        const char *file = file_of(&table, &arena);
        const struct evd_imported_review review = review_of(file, answers, &arena);
        const struct evd_text content = content_of(&review, &arena);
        bool is_open = false; /* then nothing is imported */
        for (size_t i = 0; i < review.question_count; i++)
            is_open |= review.questions[i].is_open;
        for (size_t i = 0; i < table.column_count && !is_open; i++) {
            const size_t row = evd_random_below(&random.random, ROWS);
            if (table.cells[row][i] == 0) continue;
            listed += lists(&review, row, i);
            if (lists(&review, row, i)) continue;
            const struct evd_arena_mark mark = evd_arena_mark(&arena);
            table.cells[row][i] += UNSEEN;
            const struct evd_imported_review changed = review_of(file_of(&table, &arena), answers, &arena);
            table.cells[row][i] -= UNSEEN;
            /* A cell that repeats an earlier row's is listed once it differs. */
            ck_assert_msg(!evd_text_equal(content, content_of(&changed, &arena)) || lists(&changed, row, i),
                          "seed %d: row %zu, column %zu is lost in\n%s", (int)seed, row + 2, i + 1, file);
            evd_arena_rewind(&arena, mark);
            used++;
        }
    }
    ck_assert_uint_gt(used, SEEDS / EVD_TEST_STRIDE);
    ck_assert_uint_gt(used, listed);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("formats: the meaning of rows", a_differing_column_is_doubted_under_any_heading,
              columns_are_ranked_by_their_values_and_asked_about_once, a_spread_is_what_its_cell_or_its_row_calls_it,
              a_person_can_make_any_column_a_time_an_outcome_or_an_exclusion,
              outcomes_that_differ_in_punctuation_are_one_if_a_person_says_so,
              a_lone_se_is_proposed_for_the_estimate_before_it, two_knees_of_one_experiment_are_not_combined_unasked,
              labels_that_differ_after_the_year_are_one_study_if_a_person_says_so,
              the_measure_of_means_is_asked_unless_one_unit_is_named, codes_marks_and_repeated_people_are_doubts,
              arms_in_each_studys_own_words_can_be_grouped, every_cell_is_used_kept_or_listed,
              what_real_workbooks_hide_is_named, a_direction_is_read_from_the_whole_value,
              a_bad_estimate_beside_counts_does_not_hold_up_a_script)
