/* The layouts and cells of result tables. The studies and numbers are invented. */
#include "../../../../support/test.h"
#include "evidenced/base/array.h"
#include "sheet_text.h"

#include <zip.h>

struct example {
    const char *file, *answers, *expected;
};

static void expect_content(struct evd_text content, const char *answers, const char *expected) {
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert_str_eq(sheet_text(content, answers, &arena), expected);
    evd_arena_done(&arena);
}

static void expect_all(const struct example *examples, size_t count) {
    for (size_t i = 0; i < count; i++)
        expect_content(evd_text_from(examples[i].file), examples[i].answers, examples[i].expected);
}

#define EXPECT_ALL(examples) expect_all((examples), EVD_COUNT_OF(examples))

#define LOWER  "direction=lower"
#define COUNTS "Lund 2020: Unnamed outcome events Intervention n=100 5; Unnamed outcome events Control* n=90 10;\n"
#define MEANS                                                                                                          \
    "Lund 2020: Unnamed outcome meanSd Intervention n=48 31.5 10.2; Unnamed outcome meanSd Control* n=50 38.2 11.1;\n"
#define NOT_TAKEN "The cell in row 2 is not taken. The row’s result is missing, or is taken from other numbers.\n"

START_TEST(arms_side_by_side_are_found_under_any_usual_headings) {
    static const char *const counts[] = {
        "study,ai,n1i,ci,n2i\nLund 2020,5,100,10,90",
        "author,year,tpos,tneg,cpos,cneg\nLund,2020,5,95,10,80",
        "studlab,event.e,n.e,event.c,n.c\nLund 2020,5,100,10,90",
        "Author,Ee,Ne,Ec,Nc\nLund 2020,5.0,100.0,10,90",
        "STUDY;EVENTS_CONTROL;TOTAL_CONTROL;EVENTS_TREATMENT;TOTAL_TREATMENT\nLund 2020;10;90;5;100",
        ("Study,No. events (intervention),No. of patients (intervention),No. events (control),N (control)\n"
         "Lund 2020,5,100,10,90"),
        "Study,Intervention,Control\nLund 2020,5/100,10 / 90 (11%)",
        "Study,Intervention n (%),Intervention N,Control n (%),Control N\nLund 2020,5 (5.0),100,10 (11%),90",
        "Table 2\n\n,Experimental,,Control,\nStudy or Subgroup,Events,Total,Events,Total\nLund 2020,5,100,10,90",
        "Study,Treatment,,Control,\n,n,N,n,N\nLund 2020,5,100,10,90",
    };
    static const char *const means[] = {
        "study,m1i,sd1i,n1i,m2i,sd2i,n2i\nLund 2020,31.5,10.2,48,38.2,11.1,50",
        "Study,Ne,Me,Se,Nc,Mc,Sc\nLund 2020,48,31.5,10.2,50,38.2,11.1",
        "Study\tmeanExp\tsdExp\tnExp\tmeanCtrl\tsdCtrl\tnCtrl\nLund 2020\t31,5\t10,2\t48\t38,2\t11,1\t50",
        "Study,Intervention mean,SD,N,Control mean,SD,N\nLund 2020,31.5,10.2,48,38.2,11.1,50",
        ("Study,Intervention mean (SD),n intervention,Control mean ± SD,n control\nLund 2020,31.5 (10.2),48,38.2 ± "
         "11.1,50"),
        "Study,IG_n,IG_Mean_post,IG_SD_post,CG_n,CG_Mean_post,CG_SD_post\nLund 2020,48,31.5,10.2,50,38.2,11.1",
    };
    for (size_t i = 0; i < EVD_COUNT_OF(counts); i++)
        expect_content(
            evd_text_from(counts[i]), LOWER,
            strstr(counts[i], "STUDY") == NULL
                ? COUNTS
                : "Lund 2020: Unnamed outcome events Control* n=90 10; Unnamed outcome events Intervention n=100 5;\n");
    for (size_t i = 0; i < EVD_COUNT_OF(means); i++)
        expect_content(evd_text_from(means[i]), LOWER, MEANS);
    expect_content(
        EVD_TEXT("study,m1i,sd1i,n1i,m2i,sd2i,n2i,Hedges_g,SE\nLund 2020,31.5,10.2,48,38.2,11.1,50,-0.6,0.2"), LOWER,
        MEANS "- Column 8 (Hedges_g): " NOT_TAKEN "- Column 9 (SE): " NOT_TAKEN);
}
END_TEST

START_TEST(arms_and_outcomes_are_named_by_cells_or_by_headings) {
    static const struct example examples[] = {
        {"Study,Treatment,Comparator,ai,n1i,ci,n2i\nLund 2020,Walking,Rest,5,100,10,90", LOWER,
         "Lund 2020: Unnamed outcome events Walking n=100 5; Unnamed outcome events Rest* n=90 10;\n"},
        {"Study,x.a,n.a,x.p,n.p\nLund 2020,5,100,10,90", LOWER "|control=p",
         "Lund 2020: Unnamed outcome events a n=100 5; Unnamed outcome events p* n=90 10;\n"},
        {"Study,Walking,Usual care\nLund 2020,5/100,10/90", LOWER "|control=usual care",
         "Lund 2020: Unnamed outcome events Walking n=100 5; Unnamed outcome events Usual care* n=90 10;\n"},
        {"Study,Mean,SD,Total,Mean,SD,Total\nLund 2020,1,2,3,4,5,6", LOWER,
         "Lund 2020: Unnamed outcome meanSd Group 1 n=3 1 2; Unnamed outcome meanSd Group 2 n=6 4 5;\n? control\n"},
        {"Study,n.e,n.c,Stroke events.e,Stroke events.c,Length of stay mean.e,Length of stay SD.e,Length of stay "
         "mean.c,"
         "Length of stay SD.c\nLund 2020,100,90,5,10,1,2,3,4",
         LOWER,
         "Lund 2020: Stroke events Intervention n=100 5; Stroke events Control* n=90 10; "
         "Length of stay meanSd Intervention n=100 1 2; Length of stay meanSd Control* n=90 3 4;\n"},
        {"Study,Outcome,Time,Arm,Events,n,Setting\nLund 2020,Death,1 year,Walking,5,100,Ward\n,,,Control,10,90,\n"
         ",Falls,,Walking,7,100,\n,,,Control,8,90,",
         LOWER,
         "Lund 2020: Death at 1 year events Walking n=100 5; Death at 1 year events Control* n=90 10; "
         "Falls events Walking n=100 7; Falls events Control* n=90 8; Setting=Ward\n"},
        {"Study,ai,n1i,ci,n2i\nLund 2020,5,100,10,90\nLund 2020,7,99,10,90", LOWER,
         "Lund 2020: Unnamed outcome events Intervention n=100 5; Unnamed outcome events Control* n=90 10; "
         "Unnamed outcome events Intervention (2) n=99 7;\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(estimates_are_stored_as_people_read_them) {
    static const struct example examples[] = {
        {"Study,Measure,Estimate,Lower,Upper\nLund 2020,HR,0.80,0.60,1.07", LOWER,
         "Lund 2020: Unnamed outcome estimate HR 0.80 0.60 1.07;\n"},
        {"Study,OR (90% CI)\nLund 2020,0.8 (0.6 to 1.1)\nEk 2018,\"0.7 [0.5,0.9]\"", LOWER,
         "Lund 2020: Unnamed outcome level 90 estimate OR 0.8 0.6 1.1;\nEk 2018: Unnamed outcome level 90 estimate OR "
         "0.7 0.5 0.9;\n"},
        {"Study,MD,95% CI\nLund 2020,−2,−3 to −1\nEk 2018,-2,-3--1\nBerg 2019,-2,-3-1", LOWER,
         "Lund 2020: Unnamed outcome estimate MD -2 -3 -1;\nEk 2018: Unnamed outcome estimate MD -2 -3 -1;\n"
         "Berg 2019: Unnamed outcome estimate MD -2 -3 1;\n"},
        {"Study,log[Hazard Ratio],SE\nLund 2020,0,0.2", LOWER, "Lund 2020: Unnamed outcome estimate HR 0.2 1;\n"},
        {"study,yi,vi\nLund 2020,1,0.04", LOWER "|measure=logRR",
         "Lund 2020: Unnamed outcome estimate RR 0.2 2.71828182846;\n"},
        {"study,TE,seTE\nLund 2020,-0.5,0.2", LOWER "|measure=SMD",
         "Lund 2020: Unnamed outcome estimate SMD 0.2 -0.5;\n"},
        {"study,N,beta,se_beta\nLund 2020,635.0000,-0.1,0.8", LOWER "|measure=MD",
         "Lund 2020: Unnamed outcome estimate MD n=635 0.8 -0.1;\n"},
        {"study,yi,vi\nLund 2020,0,0.04", "measure=ZCOR", "Lund 2020: Unnamed outcome correlation n=28 0;\n"},
        {"Study,Adjusted OR,Lower,Upper\nLund 2020,0.8,0.6,1.1", LOWER "|intervention=Statin",
         "Lund 2020: Unnamed outcome estimate OR Statin vs Control* 0.8 0.6 1.1;\n"},
        {"Study,OR,SE\nLund 2020,2,0.5", LOWER "|error=ratio", "Lund 2020: Unnamed outcome estimate OR 0.25 2;\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(a_limit_under_an_unknown_heading_is_no_second_effect) {
    static const char both[] =
        "Lund 2020: Unnamed outcome estimate HR 0.8 0.6 1.1;\nEk 2018: Unnamed outcome estimate HR 0.5 0.2 1.2;\n";
    static const struct example examples[] = {
        {"Study,HR,lowHR,uppHR\nLund 2020,0.8,0.6,1.1\nEk 2018,0.5,0.2,1.2", LOWER, both},
        {"Study,HR,HR_bottom,HR_high\nLund 2020,0.8,0.6,1.1\nEk 2018,0.5,0.2,1.2", LOWER, both},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(single_groups_and_risk_of_bias_are_read) {
    static const struct example examples[] = {
        {"Study,Drug,Cases,N,%\nLund 2020,A,0,18,0", "", "Lund 2020: Unnamed outcome proportion n=18 0; Drug=A %=0\n"},
        {"Study,Events,Person-years\nLund 2020,4,120.5", "", "Lund 2020: Unnamed outcome incidence 4 120.5;\n"},
        {"study,ri,ni\n1,-0.3,40", "", "Study 1: Unnamed outcome correlation n=40 -0.3;\n"},
        {"Study,TP,FP,FN,TN\nLund 2020,1,2,3,4", "", "Lund 2020: Unnamed outcome diagnostic 1 2 3 4;\n"},
        {"Study,D1,Support,D2,Overall\nLund 2020,Low risk,Sealed,some concerns,HIGH\nEk 2018,High,,Low.,High", "",
         "Lund 2020: D1:Low because Sealed D2:Some concerns Overall:High\nEk 2018: D1:High D2:Low Overall:High\n"},
        {"Study,D1,D2,D3\nA,Low,Low,Lo\nB,Low,Low,Hi\nC,Low,Low,High", "",
         "A: D1:Low D2:Low\nB: D1:Low D2:Low\nC: D1:Low D2:Low D3:High\n? unreadable\n"
         "- Row 2, column 4 (D3): “Lo” is no judgement, such as Low, Some concerns, Unclear or High.\n"
         "- Row 3, column 4 (D3): “Hi” is no judgement, such as Low, Some concerns, Unclear or High.\n"},
        {"Study,Cases,N,Dose,Risk of bias\nLund 2020,1,18,High,Low", "",
         "Lund 2020: Unnamed outcome proportion n=18 1; Risk of bias:Low Dose=High\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(full_width_text_is_read_and_a_superscript_is_no_digit) {
    static const struct example examples[] = {
        {"Study,D1,D2\nLund 2020,Ｌｏｗ,Ｓｏｍｅ　concerns", "", "Lund 2020: D1:Low D2:Some concerns\n"},
        {"Ｓｔｕｄｙ,Ｉｎｔｅｒｖｅｎｔｉｏｎ,Control\nLund ２０２０,５／１００,１０/9\u200B0 （１１％）", LOWER,
         COUNTS},
        {"Study,Cases,N,BMI (kg/m²),Dose\nMu\u0308ller 2020,1,18,2¹,1½ µg\nMüller 2020,1,18,,", "",
         "Müller 2020: Unnamed outcome proportion n=18 1; BMI (kg/m²)=2¹ Dose=1½ µg\n"
         "- Row 3: An earlier row has the same numbers.\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(an_upper_heading_covers_its_columns_from_any_of_them) {
    static const struct example examples[] = {
        {",,Intervention,,,Control,\nStudy,Mean,SD,N,Mean,SD,N\nLund 2020,31.5,10.2,48,38.2,11.1,50", LOWER, MEANS},
        {",Intervention,,Control,Study\nN,Mean (SD),N,Mean (SD),\n48,31.5 (10.2),50,38.2 (11.1),Lund 2020", LOWER,
         MEANS},
        {",,Intervention,,Control,\nStudy,N,Events,N,Events,N\nLund 2020,190,5,100,10,90", LOWER,
         "Lund 2020: Unnamed outcome events Intervention n=100 5; Unnamed outcome events Control* n=90 10; N=190\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(columns_that_get_one_heading_twice_are_asked_about) {
    const struct evd_text file = EVD_TEXT(",Intervention,Control,,\nStudy,Events,Events,N,N\nLund 2020,5,10,100,90");
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert_ptr_nonnull(strstr(sheet_text(file, LOWER, &arena), "? column:4\n? column:5\n"));
    evd_arena_done(&arena);
    expect_content(file, LOWER "|column:4=participants@treatment|column:5=participants@control", COUNTS);
}
END_TEST

START_TEST(an_unstated_value_in_a_column_of_numbers_keeps_its_text) {
    static const struct example examples[] = {
        {"Study,Cases,N,Age\nLund 2020,1,18,48\nEk 2018,2,20,NR", "",
         "Lund 2020: Unnamed outcome proportion n=18 1; Age=48\nEk 2018: Unnamed outcome proportion n=20 2; Age=NR\n"}};
    EXPECT_ALL(examples);
}
END_TEST

#define SIGNS "Study,Randomisation,Blinding,Attrition\nLund 2020,+,-,?\nEk 2018,+,−,NR"

START_TEST(the_meaning_of_signs_for_risk_of_bias_is_asked) {
    static const struct example examples[] = {
        {"Study,D1,D2\nLund 2020,+,+/-", "sign:plus=low|sign:plusMinus=moderate", "Lund 2020: D1:Low D2:Moderate\n"},
        {SIGNS, "", "Lund 2020:\nEk 2018:\n? sign:plus\n? sign:minus\n? sign:question\n"},
        {SIGNS, "sign:plus=low|sign:minus=high|sign:question=unclear",
         "Lund 2020: Randomisation:Low Blinding:High Attrition:Unclear\nEk 2018: Randomisation:Low Blinding:High\n"},
        {SIGNS, "sign:plus=critical|sign:minus=some|sign:question=none",
         "Lund 2020: Randomisation:Critical Blinding:Some concerns\nEk 2018: Randomisation:Critical Blinding:Some "
         "concerns\n"},
        {"Study,Cases,N,Blinding,Allocation\nLund 2020,1,18,-,?", "",
         "Lund 2020: Unnamed outcome proportion n=18 1;\n"},
        {"Study,Cases,N,HIV,HBV\nLund 2020,1,18,+,+", "",
         "Lund 2020: Unnamed outcome proportion n=18 1; HIV=+ HBV=+\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(no_arm_is_lost_to_the_words_of_its_name) {
    static const struct example examples[] = {
        {",Low dose,,High dose,,Placebo,\nStudy,Events,Total,Events,Total,Events,Total\nLund 2020,5,80,7,81,10,82",
         LOWER,
         "Lund 2020: Unnamed outcome events Placebo* n=82 10; Unnamed outcome events Low dose n=80 5; Unnamed outcome "
         "events High dose n=81 "
         "7;\n"},
        {"Study,Low fat events,Low fat N,High fat events,High fat N\nLund 2020,5,80,7,81", LOWER "|control=High fat",
         "Lund 2020: Unnamed outcome events Low fat n=80 5; Unnamed outcome events High fat* n=81 7;\n"},
        {"Study,Crude OR,Adjusted OR,Adjusted lower,Adjusted upper\nLund 2020,0.7,0.8,0.6,1.1", LOWER,
         "Lund 2020: Unnamed outcome estimate OR 0.8 0.6 1.1; Crude OR=0.7\n"
         "- The file: The numbers of “Crude OR” are in no result. They are read as a question about the study.\n"},
        {"Study,Walking mean (SD) at home,Walking N,Control mean (SD),Control N\nLund 2020,1 (2),48,3 (4),50", LOWER,
         "Lund 2020: Walking at home meanSd All participants 1 2; Unnamed outcome meanSd Control* n=50 3 4; Walking "
         "N=48\n? "
         "oneArm\n"},
        {"Study,Events I,N I,Events C,N C\nLund 2020,5,100,10,90", LOWER, COUNTS},
        {"Study,M I,SD I,N I,M C,SD C,N C\nLund 2020,31.5,10.2,48,38.2,11.1,50", LOWER, MEANS},
        {"Study,a,b,Control events,Control N\nLund 2020,5,100,10,90", LOWER,
         "Lund 2020: Unnamed outcome events Control* n=90 10; a=5 b=100\n? oneArm\n"},
        {"Study,Group,N,Mean T1,SD T1,Mean T2,SD T2\nLund 2020,Walking,48,1,2,3,4\nLund 2020,Control,50,5,6,7,8", LOWER,
         "Lund 2020: T1 meanSd Walking n=48 1 2; T2 meanSd Walking n=48 3 4; T1 meanSd Control* n=50 5 6; "
         "T2 meanSd Control* n=50 7 8;\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(a_percentage_is_no_count_and_a_missing_spread_keeps_its_mean) {
    static const struct example examples[] = {
        {"Study,Cases % (n),N\nLund 2020,5 (10),200", "", "Lund 2020: Unnamed outcome proportion n=200 10;\n"},
        {"Study,Cases,N\nLund 2020,5% (10),200", "", "Lund 2020: Unnamed outcome proportion n=200 10;\n"},
        {"Study,Intervention,Control\nLund 2020,5.0 (5/100),11% (10/90)", LOWER, COUNTS},
        {"Study,Cases n (%),N\nLund 2020,5 (10),200", "",
         "Lund 2020:\n? unreadable\n- Row 2, column 2 (Cases n (%)): “5 (10)” fits the participants only if the count "
         "and "
         "the percentage change places.\n"},
        {"Study,Arm,Mean (SD),N\nLund 2020,Walking,30 (NR),48\nLund 2020,Control,31 ± 2,50", LOWER,
         "Lund 2020: Unnamed outcome meanSd Walking n=48 30; Unnamed outcome meanSd Control* n=50 31 2;\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

#define SUMMED      "Study,Cases,N\nLund 2020,1,10\nEk 2018,2,25\n"
#define SUMMED_READ "Lund 2020: Unnamed outcome proportion n=10 1;\nEk 2018: Unnamed outcome proportion n=25 2;\n"

START_TEST(a_row_of_sums_is_asked_about_whatever_its_name) {
    static const struct example examples[] = {
        {SUMMED "Totalt,3,35", "", SUMMED_READ "? sum:4\n"},
        {SUMMED ",3,35", "sum=total",
         SUMMED_READ "- Row 4: The row is a total, which is computed here from the studies.\n"},
        {SUMMED "ZAP,3,35", "sum:4=data", SUMMED_READ "ZAP: Unnamed outcome proportion n=35 3;\n"},
        {SUMMED "ZAP,4,35", "", SUMMED_READ "ZAP: Unnamed outcome proportion n=35 4;\n"},
        {SUMMED "Summe,3,35\nA,1,7\nB,1,8\nSumme,2,15\nGesamt,5,50", "",
         SUMMED_READ
         "A: Unnamed outcome proportion n=7 1;\nB: Unnamed outcome proportion n=8 1;\n? sum:4\n? sum:7\n? sum:8\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

#define TWO_ARMS(first, second)                                                                                        \
    "Study," first " events," first " N," second " events," second " N\nLund 2020,5,100,10,90"
#define ASKED(first, second)                                                                                           \
    "Lund 2020: Unnamed outcome events " first " n=100 5; Unnamed outcome events " second " n=90 10;\n? control\n"

START_TEST(a_word_in_the_name_of_an_arm_does_not_make_it_the_control) {
    static const struct example examples[] = {
        {TWO_ARMS("Tight control", "Usual care"), LOWER, ASKED("Tight control", "Usual care")},
        {TWO_ARMS("Tight control", "Standard treatment"), LOWER, ASKED("Tight control", "Standard treatment")},
        {TWO_ARMS("Early treatment", "Late treatment"), LOWER, ASKED("Early treatment", "Late treatment")},
        {TWO_ARMS("Vitamin C", "Vitamin E"), LOWER, ASKED("Vitamin C", "Vitamin E")},
        {TWO_ARMS("Group A", "Group C"), LOWER, ASKED("Group A", "Group C")},
        {TWO_ARMS("Control of glucose", "Usual care"), LOWER, ASKED("Control of glucose", "Usual care")},
        {TWO_ARMS("Drug", "No treatment"), LOWER, ASKED("Drug", "No treatment")},
        {TWO_ARMS("Dose 1", "Dose 2"), LOWER, ASKED("Dose 1", "Dose 2")},
        {TWO_ARMS("B", "C"), LOWER, ASKED("B", "C")},
        {TWO_ARMS("Glucose control", "Placebo"), LOWER,
         "Lund 2020: Unnamed outcome events Placebo* n=90 10; Unnamed outcome events Glucose control n=100 5;\n"},
        {TWO_ARMS("Intervention", "Waitlist control"), LOWER,
         "Lund 2020: Unnamed outcome events Intervention n=100 5; Unnamed outcome events Waitlist* n=90 10;\n"},
        {TWO_ARMS("Pain treatment", "Pain control"), LOWER,
         "Lund 2020: Pain events Intervention n=100 5; Pain events Control* n=90 10;\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

#define ALIVE "Study,Intervention (yes/no),Control (yes/no)\nLund 2020,5/95,10/80"

START_TEST(a_fraction_under_other_words_is_asked_about) {
    static const struct example examples[] = {
        {"Study,Intervention (dead/alive),Control (dead/alive)\nLund 2020,5/95,10/80", LOWER,
         "Lund 2020:\n? fraction:dead\n"},
        {ALIVE, LOWER "|fraction=others|outcome=Unnamed outcome", COUNTS},
        {"Study,Intervention (N/events),Control (N/events)\nLund 2020,100/5,90/10", LOWER "|fraction=reversed", COUNTS},
        {"Study,Intervention n/N,Control (events/total)\nLund 2020,5/100,10/90", LOWER, COUNTS},
        {"Study,Cases,N\nLund 2020,100,5", "",
         "Lund 2020:\n? unreadable\n- Row 2, column 2 (Cases): “100” has more events than there are participants.\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(a_cluster_or_crossover_trial_is_found_among_other_designs) {
    static const char *const designs[] = {"cluster", "", "cluster", "crossover", ""};
    struct evd_arena arena;
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert(read_sheets(
        EVD_TEXT("Study,Design,ICC,Cases,N\nA,Stepped-wedge cluster RCT,,1,10\nB,RCT,0,1,20\nC,RCT,0.05,1,40\n"
                 "D,Cross-over trial,,1,80\nE,Non-cluster RCT,,1,90"),
        "", &arena, &review, &refusal));
    ck_assert_uint_eq(review.study_count, EVD_COUNT_OF(designs));
    for (size_t i = 0; i < review.study_count; i++)
        ck_assert_msg(evd_text_equal(review.studies[i].design, evd_text_from(designs[i])), "study %zu", i);
    evd_arena_done(&arena);
}
END_TEST

#define ARMS                                                                                                           \
    "Study,Arm,Events,n\nLund 2020,Walking,5,100\nLund 2020,Rest,10,90\nEk 2018,Walking,1,9\nEk 2018,Advice,2,8"
START_TEST(a_design_is_read_from_a_phrase_only_where_that_states_it) {
    static const struct {
        const char *text, *answers, *design;
        bool is_asked;
    } examples[] = {
        {"case-control", "", "caseControl", false},
        {"Nested case–control study", "", "caseControl", false},
        {"Prospective cohort", "", "cohort", false},
        {"Non-randomised cohort", "", "cohort", false},
        {"Cross sectional survey", "", "crossSectional", false},
        {"cohort", "column:2=design", "cohort", false},
        {"crossSectional", "column:2=design", "crossSectional", false},
        {"Cluster RCT, not blinded", "", "cluster", false},
        {"Cluster RCT without blinding", "", "cluster", false},
        {"Cluster-randomised feasibility trial in 12 villages", "", "cluster", false},
        {"Parallel cluster RCT", "", "cluster", false},
        {"Randomised, double-blind, 2x2 cross-over", "", "crossover", false},
        {"Parallel, no crossover", "", "", false},
        {"Parallel, no crossover", "column:2=design", "parallel", false},
        {"Not a cluster trial", "", "", false},
        {"Parallel, crossover allowed", "", "parallel", true},
        {"Cross-sectional, cluster sampling", "", "crossSectional", true},
        {"Cluster crossover trial", "", "crossover", true},
        {"RCT with crossover to surgery", "", "", true},
        {"RCT with crossover to surgery", "design:RCT with crossover to surgery=crossover", "crossover", true},
        {"Cluster headache trial", "", "", true},
        {"Case-crossover study", "", "", true},
        {"Case-cohort", "", "", true},
        {"Crossover design not used", "", "", true},
        {"Cluster (unclear)", "", "", true},
        {"RCT (cohort)", "", "", true},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(examples); i++) {
        struct evd_arena arena;
        struct evd_imported_review review;
        struct evd_table_refusal refusal;
        bool is_asked = false;
        evd_arena_init(&arena, 192 * EVD_MIB);
        const struct evd_text file = evd_text_print(&arena, "Study,Design,Cases,N\nA,\"%s\",1,10", examples[i].text);
        ck_assert(read_sheets(file, examples[i].answers, &arena, &review, &refusal));
        ck_assert_msg(evd_text_equal(review.studies[0].design, evd_text_from(examples[i].design)), "%s",
                      examples[i].text);
        for (size_t at = 0; at < review.question_count; at++) {
            ck_assert_msg(!review.questions[at].is_open, "%s", examples[i].text);
            is_asked |= evd_text_starts_with(review.questions[at].id, EVD_TEXT("design:"));
        }
        ck_assert_msg(is_asked == examples[i].is_asked, "asking about %s", examples[i].text);
        evd_arena_done(&arena);
    }
}
END_TEST

START_TEST(an_older_form_gets_another_design_and_covariates_as_a_question) {
    struct evd_review_file file = {.content = EVD_TEXT("Study,Design,OR,Lower,Upper,Adjusted for\nA,cohort,2,1,4,age")};
    struct evd_arena arena;
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert(evd_result_sheets_read(&file, &arena, &review, &refusal));
    ck_assert(evd_text_equal(review.studies[0].design, EVD_TEXT("other")));
    ck_assert_uint_eq(review.studies[0].results[0].adjusted_for.size_bytes, 0);
    ck_assert_uint_eq(review.characteristic_count, 2);

    file.needs_design = true;
    file.choices = &(struct evd_imported_choice){EVD_TEXT("design"), EVD_TEXT("parallel")};
    file.choice_count = 1;
    ck_assert(evd_result_sheets_read(&file, &arena, &review, &refusal));
    ck_assert(evd_text_equal(review.studies[0].design, EVD_TEXT("parallel")));
    evd_arena_done(&arena);
}
END_TEST

#define ADJUSTED "Study,OR,Lower,Upper,Adjusted for\nA,2,1,4,none\nA,3,1,9,age"

START_TEST(crude_and_adjusted_estimates_both_arrive) {
    static const struct example examples[] = {
        {ADJUSTED, LOWER,
         "A: Unnamed outcome estimate OR 2 1 4; Unnamed outcome adjusted for age estimate OR 3 1 9;\n"},
        {ADJUSTED, LOWER "|repeats=first",
         "A: Unnamed outcome estimate OR 2 1 4;\n- Row 3: An earlier row has this result.\n"},
        {"Study,OR,Lower,Upper,Model\nA,3,1,9,age", LOWER "|column:Model=adjustedFor",
         "A: Unnamed outcome adjusted for age estimate OR 3 1 9;\n"},
        {"Study,Cases,N,Covariates\nA,1,9,age", "", "A: Unnamed outcome proportion n=9 1; Covariates=age\n"},
        {"Study,ai,n1i,ci,n2i,OR,Lower,Upper,Adjusted for\nLund 2020,5,100,10,90,3,1,9,age", LOWER,
         COUNTS
         "- Row 2: The arms’ numbers are used. To import the adjusted estimate too, give it a row of its own.\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

#define NAMED(treated, control)                                                                                        \
    "Lund 2020: Unnamed outcome events " treated " n=100 5; Unnamed outcome events " control "* n=90 10;\n"
#define MIXED                                                                                                          \
    "Study,OR,Lower,Upper,Exposed events,Exposed total,Unexposed events,Unexposed total\nLund "                        \
    "2020,,,,5,100,10,90\nEk 2018,2,1,4,,,,"

START_TEST(arms_keep_the_names_in_their_headings) {
    static const struct example examples[] = {
        {TWO_ARMS("Exposed", "Unexposed"), LOWER, NAMED("Exposed", "Unexposed")},
        {TWO_ARMS("Exposed", "Non-exposed"), LOWER, NAMED("Exposed", "Non-exposed")},
        {TWO_ARMS("Treatment", "Sham"), LOWER, NAMED("Intervention", "Sham")},
        {TWO_ARMS("Drug", "Placebo"), LOWER,
         "Lund 2020: Unnamed outcome events Placebo* n=90 10; Unnamed outcome events Drug n=100 5;\n"},
        {MIXED, LOWER "|intervention=Smoke|comparator=Clean air",
         NAMED("Smoke", "Clean air") "Ek 2018: Unnamed outcome estimate OR Smoke vs Clean air* 2 1 4;\n"},
        {MIXED, LOWER "|intervention=Smoke",
         NAMED("Smoke", "Unexposed") "Ek 2018: Unnamed outcome estimate OR Smoke vs Unexposed* 2 1 4;\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

#define SPREADS "Study,Intervention,n.e,Control,n.c\nLund 2020,31.5 (10.2),48,38.2 (11.1),50"
#define REPEATS "Study,Cases,N\nLund 2020,1,10\nLund 2020,2,20"

START_TEST(what_the_file_does_not_say_is_asked) {
    static const struct example examples[] = {
        {ARMS, "control=Rest",
         "Lund 2020: Unnamed outcome events Walking n=100 5; Unnamed outcome events Rest* n=90 10;\n"
         "Ek 2018: Unnamed outcome events Walking n=9 1; Unnamed outcome events Advice n=8 2;\n? control2\n? "
         "direction:Unnamed outcome\n"},
        {ARMS, "control=(last)|direction=sideways",
         "Lund 2020: Unnamed outcome events Walking n=100 5; Unnamed outcome events Rest* n=90 10;\n"
         "Ek 2018: Unnamed outcome events Walking n=9 1; Unnamed outcome events Advice* n=8 2;\n? direction:Unnamed "
         "outcome\n"},
        {SPREADS, "", "Lund 2020:\n? spread:Unnamed outcome\n"},
        {SPREADS, LOWER "|spread=sd", MEANS},
        {SPREADS, LOWER "|spread=se",
         "Lund 2020: Unnamed outcome meanSe Intervention n=48 31.5 10.2; Unnamed outcome meanSe Control* n=50 38.2 "
         "11.1;\n"},
        {"Study,Median.e,n.e,Median.c,n.c\nLund 2020,5 (3-8),9,6 (4-9),8", "",
         "Lund 2020:\n? limits:Unnamed outcome\n"},
        {"Study,Intervention,n.e,Control,n.c\nLund 2020,5 (3-8),9,6 (4-9),8", "",
         "Lund 2020:\n? average:Unnamed outcome\n"},
        {"study,yi,vi\nLund 2020,1,0.04", "", "Lund 2020:\n? measure:Unnamed outcome\n"},
        {"study,measure,yi,sei\nLund 2020,OR,1,0.2", "", "Lund 2020:\n? scale:Unnamed outcome\n"},
        {"Study,OR,SE\nLund 2020,2,0.5", "", "Lund 2020:\n? error:Unnamed outcome\n"},
        {REPEATS, "", "Lund 2020: Unnamed outcome proportion n=10 1;\n? repeats\n"},
        {REPEATS, "repeats=studies",
         "Lund 2020: Unnamed outcome proportion n=10 1;\nLund 2020 (2): Unnamed outcome proportion n=20 2;\n"},
        {"Study,Cases,N\nAdults,,\nLund 2020,1,10", "", "Lund 2020: Unnamed outcome proportion n=10 1;\n? sections\n"},
        {"Study,Cases,N\nAdults,,\nLund 2020,1,10", "sections=subgroup",
         "Lund 2020: Unnamed outcome proportion n=10 1; Subgroup=Adults\n"},
        {"Study,exac,total\nLund 2020,1,10", "", "? columns\n"},
        {"Study,exac,total\nLund 2020,1,10", "column:2=events|outcome=Relapse",
         "Lund 2020: Relapse proportion n=10 1;\n"},
        {"Study,a1,b1,a2,b2\nLund 2020,5,100,10,90",
         LOWER "|column:a1=events@treatment|column:b1=participants@treatment|column:a2=events@control|"
               "column:b2=participants@control|outcome=Unnamed outcome",
         COUNTS},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(a_decimal_comma_is_decided_for_the_whole_file) {
    static const struct example examples[] = {
        {"Study;MD;SE;N\nLund 2020;7,163;0,5;1.200", LOWER,
         "Lund 2020: Unnamed outcome estimate MD n=1200 0.5 7.163;\n"},
        {"Study;MD;SE;N\nLund 2020;7.163;0.5;1,200", LOWER,
         "Lund 2020: Unnamed outcome estimate MD n=1200 0.5 7.163;\n"},
        {"Study;MD;SE\nLund 2020;7,163;2", LOWER, "Lund 2020:\n? separator:comma\n"},
        {"Study;MD;SE\nLund 2020;7,163;0.5", LOWER, "Lund 2020:\n? separator:comma\n"},
        {"Study;MD;SE\nLund 2020;7,163;2", LOWER "|separator=thousands",
         "Lund 2020: Unnamed outcome estimate MD 2 7163;\n"},
        {"Study;OR (95% CI)\nLund 2020;0,8 (0,6-1,125)", LOWER,
         "Lund 2020: Unnamed outcome estimate OR 0.8 0.6 1.125;\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(what_is_left_out_is_named_by_row_and_column) {
    static const struct example examples[] = {
        {"Study,Cases,N\nLund 2020,1,10\nEk 2018,1O,20", "",
         "Lund 2020: Unnamed outcome proportion n=10 1;\nEk 2018:\n? unreadable\n- Row 3, column 2 (Cases): “1O” is "
         "not a "
         "number.\n"},
        {"Study,Cases,N\nEk 2018,1.5,20", "unreadable=skip",
         "Ek 2018:\n- Row 2, column 2 (Cases): “1.5” is not a count, which is a whole number from 0 up.\n"},
        {"Study,MD (95% CI)\nLund 2020,1 (0 to 2)\nEk 2018,-2 (-3 -1)", LOWER "|unreadable=skip",
         "Lund 2020: Unnamed outcome estimate MD 1 0 2;\nEk 2018:\n- Row 3, column 2 (MD (95% CI)): “-2 (-3 -1)” is "
         "not a "
         "number.\n"},
        {"Study,Cases,N\nLund 2020,1,10\nNA,2,20", "unreadable=skip",
         "Lund 2020: Unnamed outcome proportion n=10 1;\n- Row 3, column 1 (Study): “NA” names no study.\n"},
        {"Study,Cases,N\nLund 2020,1,10\nEk, 2018,2,20", "unreadable=skip",
         "Lund 2020: Unnamed outcome proportion n=10 1;\n- Row 3, column 4: “20” is beyond the last heading. A cell of "
         "this "
         "row "
         "may lack its quotation marks.\n"},
        {"Study,Cases,N\nLund 2020,1,NR\nEk 2018,NR,20\nTotal (95% CI),1,30\nNR: not reported", "",
         "Lund 2020: Unnamed outcome proportion 1;\nEk 2018:\n- Row 3: The row has no result.\n"
         "- Row 4: The row is a total, which is computed here from the studies.\n- Row 5: The row is a note.\n"},
        {"Once upon\na time", "",
         "refused: The file has no table of results. That needs a row of headings such as Study, Events and Total, and "
         "rows of numbers below it.\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

#define TEXT(at, text)     "<c r='" at "' t='inlineStr'><is><t>" text "</t></is></c>"
#define NUMBER(at, number) "<c r='" at "'><v>" #number "</v></c>"
#define SHEET(rows, more)  "<worksheet><sheetData><row>" rows "</row></sheetData>" more "</worksheet>"
#define NEXT_ROW           "</row><row>"
#define DEATH                                                                                                          \
    SHEET(TEXT("A1", "Study") TEXT("B1", "Intervention") TEXT("D1", "Control") NEXT_ROW TEXT("B2", "Events")           \
              TEXT("C2", "Total") TEXT("D2", "Events") TEXT("E2", "Total") NEXT_ROW TEXT("A3", "Lund 2020")            \
                  NUMBER("B3", 5) NUMBER("C3", 100) "<c r='D3'><f>5+5</f><v>10</v></c>" NUMBER("E3", 90),              \
          "<mergeCell ref='A1:A2'/><mergeCell ref='B1:C1'/><mergeCell ref='D1:E1'/>")
#define DEATH_READ "Lund 2020: Death events Intervention n=100 5; Death events Control* n=90 10;"

/* The sheets are Death and Pain, and `macros` is a further entry. Valid until the next call. */
static struct evd_text workbook(const char *pain, const char *macros) {
    static char archive[256 * EVD_KIB];
    const char *const parts[][2] = {
        {"xl/workbook.xml", "<workbook><sheet name='Death' r:id='a'/><sheet name='Pain' r:id='b'/></workbook>"},
        {"xl/_rels/workbook.xml.rels",
         "<R><R Id='a' Type='/worksheet' Target='a'/><R Id='b' Type='/worksheet' Target='b'/></R>"},
        {"xl/a", DEATH},
        {"xl/b", pain},
        {"xl/vbaProject.bin", macros}};
    zip_source_t *file = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_t *zip = zip_open_from_source(file, ZIP_TRUNCATE, NULL);
    zip_source_keep(file);
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++)
        ck_assert_int_ge(zip_file_add(zip, parts[i][0], zip_source_buffer(zip, parts[i][1], strlen(parts[i][1]), 0), 0),
                         0);
    ck_assert_int_eq(zip_close(zip), 0);
    ck_assert_int_eq(zip_source_open(file), 0);
    zip_int64_t size = zip_source_read(file, archive, sizeof archive);
    zip_source_free(file);
    return (struct evd_text){archive, (size_t)size};
}

START_TEST(a_workbook_has_a_sheet_for_each_outcome) {
    static const char pain[] = SHEET(TEXT("A1", "STUDY") TEXT("B1", "MD") TEXT("C1", "SE")
                                         NEXT_ROW TEXT("A2", "lund 2020") NUMBER("B2", 7.163) TEXT("C2", "0,5"),
                                     "");
    static const char places[] = SHEET(TEXT("A1", "Study") TEXT("B1", "Country") NEXT_ROW TEXT("A2", "Lund 2020")
                                           TEXT("B2", "Norway") NEXT_ROW TEXT("A3", "Ek 2018") TEXT("B3", "Chile"),
                                       "");
    expect_content(workbook(pain, ""), LOWER, DEATH_READ " Pain estimate MD 0.5 7.163;\n");
    expect_content(workbook(pain, ""), LOWER "|sheet:Pain=ignore",
                   DEATH_READ "\n- Sheet Pain: The sheet is left out on request.\n");
    expect_content(workbook(places, ""), LOWER,
                   DEATH_READ " Country=Norway\n- Sheet Pain, row 3: Its study is in no sheet of results.\n");
}
END_TEST

START_TEST(macros_are_not_read_and_entities_and_oversized_entries_are_refused) {
    static char large[20 * EVD_MIB];
    struct evd_arena arena;
    evd_arena_init(&arena, 192 * EVD_MIB);
    memset(large, 'a', sizeof large - 1);
    expect_content(workbook(SHEET("", ""), "Sub Auto_Open()"), LOWER, DEATH_READ "\n");
    const char *entity = sheet_text(
        workbook("<!DOCTYPE w [<!ENTITY e SYSTEM 'other.txt'>]>" SHEET(TEXT("A1", "&e;"), ""), ""), LOWER, &arena);
    ck_assert_msg(strstr(entity, "refused: ") == entity && strstr(entity, "entit") != NULL, "%s", entity);
    const char *oversized = sheet_text(workbook(SHEET("", ""), large), LOWER, &arena);
    ck_assert_msg(strstr(oversized, "refused: The workbook exceeds the limit") == oversized, "%s", oversized);
    evd_arena_done(&arena);
}
END_TEST

#define OUT_OF_RANGE " is out of range: it is too large, too small, or has too many digits.\n"
#define OPEN_QUOTE   ": A quoted cell has no closing quotation mark.\n"

START_TEST(an_extreme_number_an_open_quote_and_a_cut_are_called_by_their_names) {
    static const struct example examples[] = {
        {"Study,MD,SE\nEk 2019,1e300,1", "unreadable=skip", "Ek 2019:\n- Row 2, column 2 (MD): “1e300”" OUT_OF_RANGE},
        {"Study,MD,SE\nEk 2019,1,-1E-9999", "unreadable=skip",
         "Ek 2019:\n- Row 2, column 3 (SE): “-1E-9999”" OUT_OF_RANGE},
        {"Study,MD,SE\nEk 2019,1.2.3,1", "unreadable=skip",
         "Ek 2019:\n- Row 2, column 2 (MD): “1.2.3” is not a number.\n"},
        {"Study,logOR,SE\nEk 2019,-800,1", "unreadable=skip",
         "Ek 2019:\n- Row 2, column 2 (logOR): “-800” is too large or too small for the logarithm of a ratio.\n"},
        {"\"Study,logOR,SE\nEk 2019,0.2,0.3\n", "", "refused: Row 1, column 1" OPEN_QUOTE},
        {"Study;\"logOR;SE\nEk 2019;0,2;0,3\n", "", "refused: Row 1, column 2" OPEN_QUOTE},
        {"Study,Cases,N,Year\nA,1,10,\nB,2,20,\nC,3,3", "",
         "A: Unnamed outcome proportion n=10 1;\nB: Unnamed outcome proportion n=20 2;\nC: Unnamed outcome proportion "
         "n=3 3;\n"
         "- Row 4: The file ends in the middle of this row, so it may be cut off.\n"},
    };
    EXPECT_ALL(examples);
}
END_TEST

START_TEST(too_many_studies_are_refused_with_the_limit) {
    struct evd_arena arena;
    struct evd_buffer file;
    evd_arena_init(&arena, 192 * EVD_MIB);
    evd_buffer_init(&file, &arena, 0);
    evd_buffer_print(&file, "Study,Cases,N\n");
    for (int i = 0; i <= EVD_IMPORTED_STUDIES; i++)
        evd_buffer_print(&file, "%d,1,2\n", i);
    expect_content(evd_buffer_text(&file), "", "refused: The file exceeds the limit of 5000 studies. Split it.\n");
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("formats: result sheets", arms_side_by_side_are_found_under_any_usual_headings,
              arms_and_outcomes_are_named_by_cells_or_by_headings, estimates_are_stored_as_people_read_them,
              a_limit_under_an_unknown_heading_is_no_second_effect, single_groups_and_risk_of_bias_are_read,
              full_width_text_is_read_and_a_superscript_is_no_digit,
              an_upper_heading_covers_its_columns_from_any_of_them, columns_that_get_one_heading_twice_are_asked_about,
              the_meaning_of_signs_for_risk_of_bias_is_asked, no_arm_is_lost_to_the_words_of_its_name,
              a_percentage_is_no_count_and_a_missing_spread_keeps_its_mean,
              a_row_of_sums_is_asked_about_whatever_its_name, a_word_in_the_name_of_an_arm_does_not_make_it_the_control,
              a_fraction_under_other_words_is_asked_about, a_cluster_or_crossover_trial_is_found_among_other_designs,
              a_design_is_read_from_a_phrase_only_where_that_states_it,
              an_older_form_gets_another_design_and_covariates_as_a_question, crude_and_adjusted_estimates_both_arrive,
              arms_keep_the_names_in_their_headings, what_the_file_does_not_say_is_asked,
              a_decimal_comma_is_decided_for_the_whole_file, what_is_left_out_is_named_by_row_and_column,
              a_workbook_has_a_sheet_for_each_outcome, an_unstated_value_in_a_column_of_numbers_keeps_its_text,
              macros_are_not_read_and_entities_and_oversized_entries_are_refused,
              too_many_studies_are_refused_with_the_limit,
              an_extreme_number_an_open_quote_and_a_cut_are_called_by_their_names)
