/* Layouts, headings and formats that say more than a table's words. The studies and numbers are invented. */
#include "../../../../support/test.h"
#include "evidenced/base/array.h"
#include "sheet_text.h"

#include <zip.h>

static struct evd_arena arena;

/* What sheet_text prints, and then the doubts that the layout raises. */
static const char *reading_of(struct evd_text content, const char *answers) {
    static const char *const topics[] = {
        "hidden",        "struck",    "ratings",   "means",       "totals", "direction", "which", "pair", "namesakes",
        "equalControls", "subgroups", "judgement", "experiments", "raised", "marks",     "na",    "key"};
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    const char *text = sheet_text(content, answers, &arena);
    ck_assert_msg(read_sheets(content, answers, &arena, &review, &refusal), "%s", text);
    for (const struct evd_imported_question *each = review.questions; each < review.questions + review.question_count;
         each++)
        for (size_t i = 0; i < EVD_COUNT_OF(topics); i++)
            if (each->is_doubt && evd_text_starts_with(each->id, evd_text_from(topics[i])))
                text = evd_text_print(&arena, "%sdoubt " EVD_TEXT_FMT "%s%.*s\n", text, EVD_TEXT_ARG(each->id),
                                      each->proposal.size_bytes > 0 ? " proposes " : "", (int)each->proposal.size_bytes,
                                      each->proposal.size_bytes > 0 ? each->proposal.bytes : "")
                           .bytes;
    return text;
}

/* Each line of `parts` must be in the reading, or not be in it if it starts with an exclamation mark. */
static void expect_content(struct evd_text content, const char *answers, const char *parts) {
    evd_arena_init(&arena, 192 * EVD_MIB);
    const char *text = reading_of(content, answers);
    while (*parts != '\0') {
        const bool is_absent = *parts == '!';
        const size_t size = strcspn(parts, "\n");
        const struct evd_text part = evd_text_copy(&arena, (struct evd_text){parts + is_absent, size - is_absent});
        ck_assert_msg((strstr(text, part.bytes) == NULL) == is_absent, "%s “%s” in:\n%s", is_absent ? "found" : "no",
                      part.bytes, text);
        parts += size + (parts[size] == '\n');
    }
    evd_arena_done(&arena);
}

static void expect(const char *file, const char *answers, const char *parts) {
    expect_content(evd_text_from(file), answers, parts);
}

#define LOWER  "direction=lower"
#define COUNTS "Study,Intervention events,Intervention N,Control events,Control N"

START_TEST(an_estimate_that_the_arms_cannot_give_is_kept_beside_them) {
    expect(COUNTS ",HR (95% CI)\nEk 2019,5,50,9,50,0.8 (0.5 to 1.3)", LOWER,
           "events Intervention n=50 5;\nestimate HR Intervention vs Control* n=100 0.8 0.5 1.3;\n!? ");
    expect(COUNTS ",RR,Lower,Upper\nEk 2019,5,50,9,50,0.56,0.2,1.5", LOWER,
           "events Intervention n=50 5;\n!estimate RR");
    expect(COUNTS ",HR,SE\nEk 2019,5,50,9,50,0.8,0.2", LOWER, "“HR” is not taken from rows\n!estimate HR\n!? ");
}
END_TEST

START_TEST(a_chosen_column_beats_a_guess_and_two_of_one_meaning_are_asked_about) {
    static const char sizes[] = "Study,num_tot,num_anr,rupt\nAa 2001,100,200,2",
                      twice[] = "Study,Cases,N,Total\nAa 2001,2,100,200",
                      years[] = "Author,Year,Begun,Cases,N\nAa,2001,1995,2,100";
    expect(sizes, "column:rupt=events|column:num_anr=participants", "proportion n=200 2; num_tot=100\n!doubt which");
    expect(sizes, "column:4=events|column:3=participants|column:2=participants", "n=100 2;\ndoubt which:2:3\n!? ");
    expect(sizes, "column:4=events|column:3=participants|column:2=participants|which:2:3=second",
           "n=200 2;\n!doubt which");
    expect("Study,Pain cases,Pain N,N itt\nAa 2001,2,100,200", "column:4=participants", "n=200 2;");
    expect("Study,Cases,N,N post\nAa 2001,2,100,90", "column:4=participants", "n=90 2;");
    expect(twice, "", "n=100 2;\ndoubt which:3:4\n!? ");
    expect(twice, "which=second", "n=200 2; N=100");
    expect("Study,Cases,N,Total\nAa 2001,2,100,100", "", "!doubt which");
    static const char guessed[] = "Author,Year of study,Publication year,Cases,N\nAa,1995,2001,2,100";
    expect(guessed, "", "Aa 1995:\ndoubt which:2:3\n!? ");
    expect(guessed, "which=second", "Aa 2001:\nYear of study=1995\n!doubt which");
    expect(years, "column:3=year", "Aa 1995:\nYear=2001\n!doubt which");
    expect(years, "column:2=year|column:3=year", "Aa 2001:\ndoubt which:2:3");
    expect(years, "column:2=year|column:3=year|which=second", "Aa 1995:");
    expect("Study,D1,D2,Overall,Final\nAa 2001,Low,Low,Low,High", "column:5=biasOverall", "Final:High\nOverall=Low");
}
END_TEST

#define DOMAINS "Study,D1,D2,Overall\nAa 2001,Low,High,High\n"

START_TEST(a_domain_that_does_not_apply_is_a_judgement) {
    expect(DOMAINS "Bb 2002,Low,Not applicable,Low", "", "D2:Not applicable\n!doubt\n!? ");
    expect(DOMAINS "Bb 2002,Low,N/A,Low", "", "doubt na\n!Not applicable\n!? ");
    expect(DOMAINS "Bb 2002,Low,N/A,Low", "na=notApplicable", "D2:Not applicable\n!doubt");
    expect(DOMAINS "Bb 2002,Low,NA,Low", "na=missing", "!Not applicable\n!doubt");
    expect("Study,D1,D2,Blinding\nAa 2001,Low,High,Not applicable", "", "Blinding:Not applicable\n!doubt\n!? ");
    expect(DOMAINS "Bb 2002,NA,NA,NA", "", "!Not applicable\n!doubt");
    expect(DOMAINS "Aa 2001,Low,Not applicable,High", "", "D2:High\n!Not applicable\n!? ");
    expect(DOMAINS "Bb 2002,Low,Not applicable,Low\nBb 2002,Low,Low,Low", "", "D2:Low\n!Not applicable\n!? ");
}
END_TEST

START_TEST(the_words_of_newer_tools_raise_no_question) {
    expect(DOMAINS "Bb 2002,Low risk of bias (except for concerns about uncontrolled confounding),Low,Low", "",
           "!doubt\n!? \n!except");
    expect("Study,D1a,D1b,DS,D2\nAa 2001,Low,High,Low,Low", "", "D1b:High\nDS:Low\n!doubt\n!? ");
}
END_TEST

START_TEST(a_column_of_only_bad_signs_is_not_blank) {
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert(
        read_sheets(EVD_TEXT("Study,D1,D2,D3,D4\nAa 2001,+,?,,+\nBb 2002,+,-,,-"), "", &arena, &review, &refusal));
    ck_assert(!review.bias_domains[1].is_blank);
    ck_assert(review.bias_domains[2].is_blank);
    evd_arena_done(&arena);
}
END_TEST

#define MICE "Study,Test,m1i,sd1i,n1i,m2i,sd2i,n2i\nEk 2019,a,10,2,8,15,3,8\n"

START_TEST(a_column_or_each_row_can_be_an_experiment) {
    static const char two[] = MICE "Ek 2019,b,11,2,6,16,3,6\nMoe 2020,a,9,2,5,12,3,5",
                      shared[] = MICE "Ek 2019,b,11,2,6,15,3,8",
                      linked[] = "Intervention (1)>Control (1) n=8 10 2;\nIntervention (2)>Control (2) n=6 11 2;\n"
                                 "Control (2)* n=6 16 3;\nMoe 2020: Unnamed outcome meanSd Intervention n=5\n!? \n!- ";
    expect(two, LOWER, "? repeats");
    expect(two, LOWER "|repeats=experiments", linked);
    expect(two, LOWER "|column:Test=experiment",
           "Intervention (a)>Control (a) n=8 10 2;\nIntervention (b)>Control (b) n=6 11 2;\n!? \n!- ");
    expect(shared, LOWER "|repeats=experiments", "Control (2)* n=8 15 3;\ndoubt equalControls");
    expect(shared, LOWER "|repeats=experiments|equalControls=shared", "n=6 11 2;\n!Control (2)\n!Control (1) (2)");
    expect(
        "Study,Test,Arm,Events,N\nEk 2019,1,Control,5,9\nEk 2019,,Drug,1,9\nEk 2019,2,Drug,2,8\nEk 2019,,Control,6,8",
        LOWER "|column:Test=experiment", "Drug (1)>Control (1) n=9 1;\nDrug (2)>Control (2) n=8 2;\n!? ");
    expect("Study,Cases,N\nEk 2019,1,9\nEk 2019,2,8", "repeats=experiments",
           "in Experiment 1 proportion n=9 1;\nin Experiment 2 proportion n=8 2;");
}
END_TEST

START_TEST(papers_of_one_author_and_year_stay_apart) {
    static const char papers[] = "Authors,Year,Title,Cases,N\nW. Ji; S. Wang,2014,Oil in mice,1,8\n"
                                 "W. Ji; R. Li,2014,Oil in rats,2,9\nA. Lund,2003,Third,3,8",
                      named[] = "Study,Title,Outcome,Cases,N\nEk 2019,Design,Pain,1,8\nEk 2019,Results,Falls,2,8";
    expect(papers, "", "Ji 2014:\n? repeats\ndoubt namesakes proposes apart");
    expect(papers, "namesakes=apart",
           "Ji 2014a: Unnamed outcome proportion n=8 1;\nJi 2014b: Unnamed outcome proportion n=9 2;\n!? ");
    expect(papers, "namesakes=same", "Ji 2014:\n? repeats");
    expect("Authors,Year,Title,Outcome,Cases,N\nEk,2019,Oil in mice.,Pain,1,8\nEk,2019,Oil in Mice,Falls,2,8", "",
           "Ek 2019:\n!2019b\n!doubt namesakes");
    expect("Authors,Year,Cases,N\nA. Lund,2003,1,8\nB. Lund,2003,2,9", "",
           "A. Lund 2003:\nB. Lund 2003:\n!doubt namesakes\n!? ");
    expect(named, "", "Ek 2019:\n!2019b\ndoubt namesakes");
    expect(named, "namesakes=apart", "Ek 2019b: Falls");
}
END_TEST

#define TWO_SPELLINGS                                                                                                  \
    "Author,Year,Title,Arm,Events,N\nEk,2019,A randomised trial,Drug,5,50\nEk,2019,A randomized trial,Placebo,9,50\n"

START_TEST(spellings_of_a_title_do_not_part_the_arms_of_a_trial) {
    expect(TWO_SPELLINGS, LOWER,
           "Ek 2019: Unnamed outcome events Drug n=50 5; Unnamed outcome events Placebo* n=50 9;\ndoubt "
           "namesakes\n!proposes\n!? ");
    expect(TWO_SPELLINGS "Ek,2019,A randomised trial,Placebo,7,50\nEk,2019,A randomized trial,Drug,3,50", LOWER,
           "doubt namesakes proposes apart");
}
END_TEST

START_TEST(a_written_label_is_not_given_to_another_paper) {
    expect(
        "Author,Year,Title,Outcome,Cases,N\nJi,2014,One,Death,5,50\nJi,2014,Two,Death,7,80\nJi,2014b,Three,Stroke,3,30",
        "namesakes=apart",
        "Ji 2014a: Death proportion n=50 5;\nJi 2014c: Death proportion n=80 7;\nJi 2014b: Stroke proportion n=30 "
        "3;\n!? ");
}
END_TEST

START_TEST(titles_are_compared_in_any_script) {
    expect("Author,Year,Title,Cases,N\nJi,2014,2型糖尿病的运动,5,50\nJi,2014,2型糖尿病的饮食,7,80", "namesakes=apart",
           "Ji 2014a: Unnamed outcome proportion n=50 5;\nJi 2014b: Unnamed outcome proportion n=80 7;\n!? ");
    expect("Author,Year,Title,Outcome,Cases,N\nEk,2019,Crohn’s – a trial,Pain,1,8\nEk,2019,Crohn's - a trial,Falls,2,8",
           "", "Ek 2019:\n!doubt namesakes");
}
END_TEST

#define SPECIES "Study,Outcome,Species,m1i,sd1i,n1i,m2i,sd2i,n2i\nEk 2019,Pain,Mouse,10,2,8,15,3,8\n"
#define BY_ROW  LOWER "|repeats=experiments"

START_TEST(a_row_joins_the_experiment_whose_characteristics_it_shares) {
    static const char alike[] = SPECIES "Ek 2019,Pain,Mouse,14,2,6,16,3,6\nEk 2019,Sleep,Mouse,4,2,6,6,3,6";
    expect(SPECIES "Ek 2019,Pain,Rat,14,2,6,16,3,6\nEk 2019,Sleep,Rat,4,2,6,6,3,6\nEk 2019,Sleep,Dog,5,2,3,7,3,3",
           BY_ROW,
           "Sleep meanSd Intervention (2)>Control (2) n=6 4 2;\nSleep meanSd Intervention (3)>Control (3) n=3 5 "
           "2;\n!doubt experiments\n!? ");
    expect(alike, BY_ROW, "Sleep meanSd Intervention (1)\ndoubt experiments\n!? ");
    expect(alike, BY_ROW "|experiments=order", "Sleep meanSd Intervention (1)\n!doubt experiments\n!? ");
    expect(SPECIES "Ek 2019,Sleep,Mouse,4,2,6,6,3,6\nEk 2019,Pain,Mouse,14,2,6,16,3,6", BY_ROW, "doubt experiments");
    expect(SPECIES "Ek 2019,Pain,Mouse,14,2,6,16,3,6", BY_ROW, "Control (2)\n!doubt experiments");
}
END_TEST

START_TEST(an_experiment_keeps_its_name) {
    expect("Study,Exp,m1i,sd1i,n1i,m2i,sd2i,n2i\nEk 2019,2,10,2,8,15,3,8\nEk 2019,1,14,2,6,16,3,6",
           LOWER "|column:Exp=experiment",
           "Intervention (2)>Control (2) n=8 10 2;\nIntervention (1)>Control (1) n=6 14 2;");
    expect("Study,Exp,Cases,N\nEk 2019,1,1,9\nEk 2019,3,2,8", "column:Exp=experiment",
           "in Experiment 1 proportion n=9 1 Exp=1;\nin Experiment 3 proportion n=8 2 Exp=3;");
}
END_TEST

START_TEST(a_chosen_spread_displaces_a_guessed_one) {
    static const char file[] = "Study,Mean,SD,N,Extra\nEk 2019,10,6,9,2\nMoe 2020,11,5,9,";
    expect(file, LOWER, "meanSd All participants n=9 10 6;");
    expect(file, LOWER "|column:Extra=se", "meanSe All participants n=9 10 2;\nmeanSd All participants n=9 11 5;\n!? ");
    expect(file, LOWER "|column:Extra=variance", "meanSd All participants n=9 10 1.41421356237;");
}
END_TEST

static enum evd_question_kind kind_with_31_values(size_t rows) {
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    struct evd_buffer file;
    evd_arena_init(&arena, 192 * EVD_MIB);
    evd_buffer_init(&file, &arena, 0);
    evd_buffer_print(&file, "Study,Cases,N,Country\n");
    for (size_t i = 0; i < rows; i++)
        evd_buffer_print(&file, "Ek %zu,2,50,Land%zu\n", 1900 + i, i % 31);
    ck_assert(read_sheets(evd_buffer_text(&file), "", &arena, &review, &refusal));
    ck_assert_uint_eq(review.characteristic_count, 1);
    const enum evd_question_kind kind = review.characteristics[0].kind;
    evd_arena_done(&arena);
    return kind;
}

START_TEST(many_values_are_a_choice_if_each_has_three_rows) {
    ck_assert_int_eq(kind_with_31_values(93), EVD_QUESTION_CHOICE);
    ck_assert_int_eq(kind_with_31_values(92), EVD_QUESTION_TEXT);
}
END_TEST

START_TEST(the_arms_sizes_are_an_estimates_participants) {
    static const char file[] = "Study,e1,n1,e2,n2,n,hr,hr_lb,hr_ub\nA,4,50,7,50,.,0.6,0.4,0.9\n"
                               "B,9,50,8,50,.,1,0.5,2\nC,3,100,5,100,.,1,0.5,2\nD,.,.,.,.,70,1,0.5,2";
    expect(file, LOWER,
           "A: Unnamed outcome estimate HR n=100 0.6\nC: Unnamed outcome estimate HR n=200\nHR n=70\n!n1=\n!? ");
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert(read_sheets(evd_text_from(file), LOWER, &arena, &review, &refusal));
    ck_assert(evd_text_equal(review.questions[1].proposal, EVD_TEXT("events@1")));
    ck_assert(evd_text_equal(review.questions[3].proposal, EVD_TEXT("events@2")));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_person_says_which_risk_a_word_stands_for) {
    static const char file[] = COUNTS ",rob1,rob2,rob10,quality1\nEk 2019,5,50,9,50,Unclear,Unclear,Yes,Yes\n"
                                      "Moe 2020,1,20,2,20,Yes,No,No,No";
    expect(file, LOWER, "? unreadable\ndoubt judgement:Yes\ndoubt judgement:No");
    expect(file, LOWER "|unreadable=skip", "rob1:Unclear\n!? ");
    expect(file, LOWER "|judgement:Yes=low|judgement:No=high",
           "rob2:Unclear rob10:Low quality1=Yes\nrob1:Low rob2:High rob10:High quality1=No\n!? \n!- ");
    expect(file, LOWER "|judgement:Yes=low|judgement:No=none", "rob1:Low quality1=No\n!? ");
}
END_TEST

START_TEST(structure_and_values_correct_what_headings_suggest) {
    static const char rodents[] =
        "Study,ctr_mean,ctr_sd,ctr_n_corr,atd_mean,atd_sd,atd_n_round,N,comparator,positive_control\n"
        "Ek 2019,150,25,4,100,20,6,10,vehicle,0\nMoe 2020,140,22,8,110,21,7,15,saline,1\nMoe "
        "2020,140,22,8,90,21,9,17,saline,1";
    expect(rodents, LOWER, "doubt pair\n!events\n!? control");
    expect(rodents, LOWER "|pair=arms|control=ctr",
           "meanSd ctr* n=4 150 25;\nmeanSd atd n=6 100 20; [atd N=10] comparator=vehicle positive_control=0\n!? ");
    expect("Study,m1i,sd1i,n1i,m2i,sd2i,n2i,positive_control\nEk 2019,10,2,8,15,3,8,1", LOWER, "positive_control=1");
    expect("Study: A vs B,HR,Lower 95% CI Bound on HR,Upper 95% CI Bound on HR,Source\n"
           "Ek 2019,0.6,0.4,0.9,Fig. 3\nMoe 2020,1,0.5,2,Tab. 2",
           LOWER, "Ek 2019: Unnamed outcome estimate HR 0.6 0.4 0.9; Source=Fig. 3\n!? ");
    expect("Study,HR,Lower bound on cost,Upper bound on cost\nEk 2019,0.6,40,90\nMoe 2020,1,50,200", LOWER,
           "? columns");
}
END_TEST

START_TEST(limits_are_known_by_their_numbers) {
    expect("Study,OR,OR_a,OR_b\nEk 2019,2,4,1\nMoe 2020,0.5,1,0.25", LOWER,
           "Ek 2019: Unnamed outcome estimate OR 2 1 4;\n!? ");
    expect("Study;MD;von;bis\nEk 2019;2,5;1,5;3,5\nMoe 2020;0,5;-1;2", LOWER, "estimate MD 2.5 1.5 3.5;");
    expect("Study,Pain MD,Pain SE,Mood MD,Sleep MD,Mood SE,Sleep SE\nEk 2019,2,1,1,7,1,1\nMoe 2020,1,1,3,2,1,1", LOWER,
           "Mood estimate MD\nSleep estimate MD");
}
END_TEST

START_TEST(a_value_without_a_name_is_known_by_its_spread) {
    static const char both[] =
        COUNTS ",BMI intervention,BMI intervention SD,BMI control,BMI control SD\nEk 2019,5,50,9,50,25,3,26,4";
    expect("Study,Intervention,SD,N,Control,SD,N\nEk 2019,21,6,40,25,7,41", LOWER,
           "meanSd Intervention n=40 21 6;\nmeanSd Control* n=41 25 7;\n!doubt");
    expect("Study,Arm,n,Yield,SD\nEk 2019,Manure,4,21,6\nEk 2019,Control,4,25,7", LOWER,
           "Yield meanSd Manure n=4 21 6;");
    expect(both, LOWER, "!meanSd\ndoubt means\n!? ");
    expect(both, LOWER "|means=results", "BMI meanSd Intervention n=50 25 3;");
    expect("Study,n,Zr,v\nEk 2019,103,0.549306144334,0.01\nMoe 2020,53,0,0.02", "", "correlation n=103 0.5;");
    expect("Study,N,Fisher's z\nEk 2019,103,0.549306144334", "", "correlation n=103 0.5;");
    expect("Study,n,Wirkung,v\nEk 2019,103,0.5,0.3\nMoe 2020,53,0,0.2", "", "? measure");
}
END_TEST

START_TEST(weight_and_rate_can_name_an_outcome) {
    expect("Study,Arm,Heart rate mean,Heart rate SD,Heart rate N\nEk 2019,Yoga,61,6,40\nEk 2019,Control,65,7,41", LOWER,
           "Heart rate meanSd Yoga n=40 61 6;");
    expect("Study,Weight MD,Weight SE,Waist MD,Waist SE\nEk 2019,-2,1,-3,1", "direction:Waist=lower",
           "Weight estimate MD\n? direction:Weight");
    expect(COUNTS ",Weight\nEk 2019,5,50,9,50,100", LOWER, "Unnamed outcome events\nWeight=100");
}
END_TEST

START_TEST(columns_that_a_person_put_in_arms_are_paired) {
    expect("Study,oa_grip_m,oa_grip_sd,oa_gait_m,oa_gait_sd,oa_n,uc_gait_m,uc_gait_sd,uc_grip_m,uc_grip_sd,uc_n\n"
           "Ek 2019,1,2,3,4,50,5,6,7,8,60",
           LOWER "|column:2=mean@treatment|column:3=sd@treatment|column:4=mean@treatment|column:5=sd@treatment"
                 "|column:6=participants@treatment|column:7=mean@control|column:8=sd@control|column:9=mean@control"
                 "|column:10=sd@control|column:11=participants@control",
           "grip meanSd Intervention n=50 1 2;\ngrip meanSd Control* n=60 7 8;\ngait meanSd Control* n=60 5 6;");
    expect("Study,Qa,Qb,Qc,Qd,N intervention,N control\nEk 2019,1,2,3,4,50,60",
           LOWER "|column:2=events@treatment|column:3=events@control|column:4=events@treatment|column:5=events@control",
           "Unnamed outcome events Control* n=60 2;\nOutcome 2 events Intervention n=50 3;");
}
END_TEST

START_TEST(stacked_tables_keep_their_titles_and_headings) {
    expect("Pain\nStudy,MD,SE\nEk 2019,2,1\n\nFalls\n,Intervention,,Control,\nStudy,Events,Total,Events,Total\nEk "
           "2019,5,50,9,50",
           LOWER, "Ek 2019: Pain estimate MD 1 2; Falls events Intervention n=50 5;\n!? \n!- ");
    expect("Study,MD,SE\nEk 2019,2,1\nStudy,SE,MD\nMoe 2020,1,3", LOWER, "Table (2) estimate MD 1 3;");
    expect("Pain\nStudy,MD,SE\nEk 2019,2,1\n\nMood\nStudy,MD,SE\nEk 2019,3,1", LOWER "|sections=outcome",
           "Ek 2019: Pain estimate MD 1 2; Mood estimate MD 1 3;");
}
END_TEST

START_TEST(totals_above_their_rows_and_filling_zeros_are_left_out) {
    static const char file[] =
        "Name,Events 1,Mean 1,SD 1,Total 1,Events 2,Mean 2,SD 2,Total 2\nFalls,12,,,110,20,,,120\n"
        "Ek 2019,5,0,0,50,9,0,0,50\nMoe 2020,7,0,0,60,11,0,0,70";
    expect(file, LOWER "|control=Group 2|totals=total", "!Falls:\nevents Group 1 n=50 5;\nRow 2: The row is a total");
    expect(file, LOWER "|control=Group 2", "Falls:\ndoubt totals");
}
END_TEST

START_TEST(a_joined_spelling_holds_for_experiments_and_judgements) {
    expect(COUNTS ",Outcome\nEk 2019,1,9,2,9,Pain\nEk 2019,3,8,4,8,Pain.", BY_ROW "|spelling=same",
           "Intervention (2)>Control (2) n=8 3\n!Pain.\n!- ");
    const struct evd_text file = EVD_TEXT(COUNTS ",Outcome,Risk of bias\nEk 2019,1,9,2,9,Pain,Low\n"
                                                 "Moe 2020,3,8,4,8,Pain.,High\nMoe 2020,1,8,2,8,Falls,Low");
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert(read_sheets(file, LOWER "|spelling=same", &arena, &review, &refusal));
    ck_assert_uint_eq(review.studies[1].judgement_count, 2);
    ck_assert_uint_eq(review.studies[1].judgements[0].outcome, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(only_a_risk_of_bias_becomes_a_judgement) {
    static const char reversed[] = "Study,D1,D2,Overall\nEk 2019,Low,Low,High\nMoe 2020,High,Low,Low";
    expect(reversed, "", "Overall:High\ndoubt ratings");
    expect(reversed, "ratings=other", "D2:Low Overall=High");
    expect("Study,D1,D2,Overall\nEk 2019,Low,Low,Low\nMoe 2020,Very high risk,Low,Very high", "",
           "Overall:Critical\n!doubt");
    expect(COUNTS ",Income\nEk 2019,5,50,9,50,Low", LOWER, "Income=Low\n!doubt");
    expect(COUNTS ",Overall quality\nEk 2019,5,50,9,50,High", LOWER, "Overall quality=High\n!doubt");
    expect(COUNTS ",RoB\nEk 2019,5,50,9,50,High\nMoe 2020,5,50,9,50,Low\nBo 2021,5,50,9,50,Mixed", LOWER,
           "RoB:High\n“Mixed” is no judgement\n!? ");
}
END_TEST

START_TEST(na_and_nan_are_authors) {
    expect("Author,Year,Cases,N\nNa,2019,1,10\nNan,2020,2,Na\nNA,2021,3,30", "",
           "Na 2019:\nNan 2020:\n“NA” names no study");
    expect("Study,Year,Cases,N\nNa,2019,1,10", "", "Na 2019:\n!? ");
}
END_TEST

#define TEXT(text)               "<c t='inlineStr'><is><t>" text "</t></is></c>"
#define NUMBER(value)            "<c><v>" #value "</v></c>"
#define RUNS(style, runs)        "<c s='" #style "' t='inlineStr'><is>" runs "</is></c>"
#define RUN(text)                "<r><t>" text "</t></r>"
#define STYLED(properties, text) "<r><rPr>" properties "</rPr><t>" text "</t></r>"
#define RAISED(text)             STYLED("<vertAlign val='superscript'/>", text)
#define SHEET(rows)                                                                                                    \
    "<w><row>" TEXT("Study") TEXT("Cases") TEXT("N") "</row><row>" TEXT("Ek 2019") NUMBER(1) NUMBER(10) "</row>" rows  \
                                                                                                        "</w>"
#define MOE(cells) SHEET("<row>" TEXT("Moe 2020") cells "</row>")

/* Style 1 is struck out, and style 2 is raised. */
static void expect_workbook(const char *sheet, const char *answers, const char *parts) {
    static char archive[16 * EVD_KIB];
    const char *const entries[][2] = {
        {"xl/workbook.xml", "<workbook><sheet name='Falls' r:id='a'/></workbook>"},
        {"xl/_rels/workbook.xml.rels", "<R><R Id='a' Type='/worksheet' Target='a'/><R Type='/styles' Target='f'/></R>"},
        {"xl/f", "<s><fonts><font><strike val='0'/></font><font><strike/></font>"
                 "<font><vertAlign val='superscript'/></font></fonts>"
                 "<cellXfs><xf fontId='0'/><xf fontId='1'/><xf fontId='2'/></cellXfs></s>"},
        {"xl/a", sheet}};
    zip_source_t *file = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_t *zip = zip_open_from_source(file, ZIP_TRUNCATE, NULL);
    zip_source_keep(file);
    for (size_t i = 0; i < EVD_COUNT_OF(entries); i++)
        ck_assert_int_ge(
            zip_file_add(zip, entries[i][0], zip_source_buffer(zip, entries[i][1], strlen(entries[i][1]), 0), 0), 0);
    ck_assert_int_eq(zip_close(zip), 0);
    ck_assert_int_eq(zip_source_open(file), 0);
    const zip_int64_t size = zip_source_read(file, archive, sizeof archive);
    zip_source_free(file);
    expect_content((struct evd_text){archive, (size_t)size}, answers, parts);
}

START_TEST(hidden_and_struck_rows_are_in_doubt) {
    static const char hidden[] = SHEET("<row hidden='1'>" TEXT("Moe 2020") NUMBER(2) NUMBER(20) "</row>");
    static const char struck[] = SHEET("<row>" RUNS(1, "<t>Moe 2020</t>") NUMBER(2) NUMBER(20) "</row>");
    expect_workbook(hidden, "", "Moe 2020: Falls\ndoubt hidden:Falls\n!? ");
    expect_workbook(hidden, "hidden=skip", "!Moe 2020\nrow 3: The row is hidden.\n!doubt");
    static const char column[] = "<w><cols><col min='2' max='2' hidden='1'/></cols><row>" TEXT("Study") TEXT("Cases")
        TEXT("N") "</row><row>" TEXT("Ek 2019") NUMBER(1) NUMBER(10) "</row></w>";
    expect_workbook(column, "", "n=10 1\ndoubt hiddenColumns:Falls\n!? ");
    expect_workbook(column, "hiddenColumns=skip", "!n=10\nThe column is hidden.");
    expect_workbook(struck, "", "Moe 2020: Falls\ndoubt struck:Falls\n!? ");
    expect_workbook(struck, "struck=skip", "!Moe 2020\nrow 3: The row is struck out.");
    expect_workbook(MOE("<c s='1'><v>2</v></c>" NUMBER(20)), "struck=skip", "!n=20\nColumn 2 (Cases) is struck out.");
}
END_TEST

START_TEST(raised_marks_and_struck_parts_are_no_digits) {
    expect_workbook(MOE(NUMBER(2) RUNS(0, RUN("20") RAISED("1"))), "", "n=20 2;\nwithout its raised mark\n!doubt");
    expect_workbook(MOE(NUMBER(2) RUNS(1, RUN("21") STYLED("", "20"))), "",
                    "n=20 2;\nwithout the part that is struck out\n!doubt");
    expect_workbook(
        SHEET("<row>" RUNS(0, RUN("Moe 2020") RAISED("12")) NUMBER(2) NUMBER(20) "</row>"), "",
        "Moe 2020: Falls\nrow 3: Column 1 (Study) is read without its raised mark: “Moe 2020¹²” as “Moe 2020”.\n"
        "doubt raised:Falls:1 proposes marks\n!? ");
    expect_workbook(SHEET("<row>" RUNS(0, RUN("2") RAISED("nd") RUN(" trial")) NUMBER(2) NUMBER(20) "</row>"), "",
                    "2nd trial:");
}
END_TEST

#define ROW(cells)           "<row>" cells "</row>"
#define MARKED(text, raised) RUNS(0, RUN(text) RAISED(raised))
#define MEANS(unit, mean)                                                                                              \
    "<w>" ROW(TEXT("Study") TEXT("Unit") TEXT("Mean") TEXT("SD") TEXT("N"))                                            \
        ROW(TEXT("Ek 2019") TEXT("g") NUMBER(4) NUMBER(1) NUMBER(10))                                                  \
            ROW(TEXT("Moe 2020") unit mean NUMBER(1) NUMBER(20)) "</w>"

START_TEST(a_mark_after_words_is_listed_and_can_be_kept) {
    static const char headings[] = "<w>" ROW(TEXT("Study") MARKED("Mean", "a") MARKED("SD", "3") MARKED("N", "1,2"))
        ROW(TEXT("Ek 2019") NUMBER(4) NUMBER(1) NUMBER(10)) "</w>";
    static const char papers[] = SHEET(ROW(MARKED("Moe 2020", "a") NUMBER(2) NUMBER(20))
                                           ROW(MARKED("Moe 2020", "b") NUMBER(3) MARKED("30", "c")));
    expect_workbook(headings, "", "n=10 4 1;\n“Meanᵃ” as “Mean”\n“SD³” as “SD”\n“N^(1,2)” as “N”\n!doubt raised");
    expect_workbook(papers, "raised:Falls:1=keep", "Moe 2020ᵃ:\nMoe 2020ᵇ:\nn=30 3;\n!Column 1\n“30ᶜ” as “30”\n!? ");
    expect_workbook(MOE(NUMBER(2) MARKED("NR", "a")), "", "“NRᵃ” as “NR”\n!doubt raised\n!? ");
    expect_workbook(MEANS(MARKED("inch", "2"), NUMBER(5)), "", "!raised");
}
END_TEST

#define LOWERED(text) STYLED("<vertAlign val='subscript'/>", text)

START_TEST(shifted_digits_before_a_number_are_no_part_of_it) {
    expect_workbook(MEANS(TEXT("g"), RUNS(2, RUN("1") STYLED("", "200"))), "", "“¹200” is not a number\n!1200");
    expect_workbook(MEANS(TEXT("g"), RUNS(0, LOWERED("1") RUN("200"))), "", "“₁200” is not a number\n!1200");
    expect_workbook(MEANS(TEXT("g"), RUNS(0, RUN("200") RAISED("a") LOWERED("1"))), "", "is not a number\n!2001");
    expect_workbook(MEANS(TEXT("g"), RUNS(2, "<t>200</t>")), "", "n=20 200 1;\n!raised");
}
END_TEST

START_TEST(every_row_that_lost_a_mark_is_listed) {
    static char sheet[16 * EVD_KIB];
    int size = snprintf(sheet, sizeof sheet, "<w>" ROW(TEXT("Study") TEXT("Cases") TEXT("N")));
    for (int row = 2; row <= 63; row++)
        size += snprintf(sheet + size, sizeof sheet - (size_t)size, ROW(TEXT("Ek %d") NUMBER(1) MARKED("20", "a")),
                         1950 + row);
    (void)snprintf(sheet + size, sizeof sheet - (size_t)size, "</w>");
    expect_workbook(sheet, "", "row 21: Column 3\nmark: 22, 23,\n60, 61.\nmark: 62, 63.");
}
END_TEST

START_TEST(a_power_of_ten_is_a_number_or_is_asked_about) {
    expect_workbook(MEANS(TEXT("g"), MARKED("2.5×10", "5")), "", "n=20 250000 1;\n!raised\n!unreadable");
    expect_workbook(MEANS(TEXT("g"), RUNS(0, RUN("2.5 x 10") RAISED("−") RAISED("3"))), "", "n=20 0.0025 1;");
    expect_workbook(
        MEANS(TEXT("g"), RUNS(0, RUN("2×10") STYLED("<strike/><vertAlign val='superscript'/>", "6") RAISED("3"))), "",
        "n=20 2000 1;\nwithout the part that is struck out");
    expect_workbook(MEANS(TEXT("g"), MARKED("10", "5")), "",
                    "? unreadable\n“10⁵” has a power of ten or a footnote mark");
    expect_workbook(MEANS(TEXT("g"), RUNS(0, RUN("12") STYLED("<vertAlign val='subscript'/>", "1"))), "",
                    "“12₁” is not a number");
    expect("Study,Mean,SD,N\nEk 2019,2.5×10⁵,3*10^4,20", "", "n=20 250000 30000;\n!doubt marks");
    expect("Study,Mean (SD),N\nEk 2019,2.5×10⁵ (3×10⁴),20\nLi 2020,4 (1),20\nMoe 2020,2.5 ± 0.3 ×10⁵,20", "",
           "n=20 250000 30000;\n“2.5 ± 0.3 ×10⁵” has a power");
}
END_TEST

START_TEST(powers_of_ten_in_headings_name_different_outcomes) {
    expect("Study,N,Cells ×10³ mean,Cells ×10³ SD,Cells ×10¹² mean,Cells ×10¹² SD\nEk 2019,20,4,1,5,2", "",
           "Cells ×10³ meanSd\nCells ×10¹² meanSd");
}
END_TEST

START_TEST(an_outcome_in_a_heading_keeps_its_powers) {
    static const char raised[] = "<w>" ROW(TEXT("Study") RUNS(0, RUN("Area (cm") RAISED("2") RUN(") mean")) TEXT("SD")
                                               TEXT("N")) ROW(TEXT("Ek 2019") NUMBER(4) NUMBER(1) NUMBER(10)) "</w>";
    expect_workbook(raised, "", "Area cm² meanSd All participants n=10 4 1;\n!raised");
    expect("Study,N,Wound cm² mean,Wound cm² SD,Wound cm³ mean,Wound cm³ SD\nEk 2019,20,4,1,5,2", "",
           "Wound cm² meanSd All participants n=20 4 1;\nWound cm³ meanSd All participants n=20 5 2;\n!raised");
    expect("Study,N,BMI (kg/m²) mean,BMI (kg/m²) SD\nEk 2019,20,4,1", "",
           "BMI kg m² meanSd All participants n=20 4 1;\n!raised");
    expect("Study,N,Flow L·kg⁻¹ mean,Flow L·kg⁻¹ SD\nEk 2019,20,4,1", "",
           "Flow L kg⁻¹ meanSd All participants n=20 4 1;");
    expect("Study,N,Ca²⁺ mean,Ca²⁺ SD,CD4⁺ mean,CD4⁺ SD\nEk 2019,20,4,1,5,2", "",
           "Ca²⁺ meanSd All participants n=20 4 1;\nCD4⁺ meanSd All participants n=20 5 2;");
    expect("Study,N¹,Pain² mean,Pain SD\nEk 2019,20,4,1", "",
           "Pain meanSd All participants n=20 4 1;\n(N¹): The heading is read without\n(Pain² mean): The heading is "
           "read without");
}
END_TEST

START_TEST(a_squared_spread_is_asked_about) {
    static const char sd[] = "Study,Mean,SD²,N\nEk 2019,4,9,20",
                      sem[] = "<w>" ROW(TEXT("Study") TEXT("Mean") MARKED("SEM", "2") TEXT("N"))
                          ROW(TEXT("Ek 2019") NUMBER(4) NUMBER(0.25) NUMBER(10)) "</w>";
    expect(sd, "", "? squared\n!n=20");
    expect(sd, "squared=square", "meanSd All participants n=20 4 3;\n!? squared");
    expect(sd, "squared=mark", "meanSd All participants n=20 4 9;\n!? squared");
    expect("Study,Mean (SD^2),N\nEk 2019,4 (9),20", "squared=square", "meanSd All participants n=20 4 3;");
    expect("Study,MD,SE²\nEk 2019,4,0.04", "squared=square", "estimate MD 0.2 4;");
    expect("Study,MD,SE,SE²\nEk 2019,4,0.2,0.04", "", "estimate MD 0.2 4;\n!? squared\n!? which");
    expect("Study,Mean,SD²,N\nEk 2019,4,-9,20", "squared=square", "“-9” cannot be the square");
    expect("Study,MD,(SE)²\nEk 2019,4,0.04", "squared=square", "estimate MD 0.2 4;\n!raised");
    expect("Study,logOR,SE(logOR)²\nEk 2019,0,0.04", "squared=square", "estimate OR 0.2 1;");
    expect("Study,Mean1,SD1²,N1,Mean2,SD2²,N2\nEk 2019,4,9,20,5,4,30", "squared=square", "n=20 4 3;\nn=30 5 2;");
    expect("Study,Mean (SD)²,N\nEk 2019,4 (9),20", "", "n=20 4 9;\nwithout its raised mark\n!squared");
    expect("Study,Mean (cm²),SD (cm²),N\nEk 2019,4,9,20", "", "n=20 4 9;\n!squared");
    expect_workbook(sem, "", "? squared:Falls\n!n=10");
    expect_workbook(sem, "squared=square", "meanSe All participants n=10 4 0.5;");
}
END_TEST

START_TEST(a_chosen_column_of_units_keeps_its_raised_text) {
    static const char sheet[] = "<w>" ROW(TEXT("Study") TEXT("Given in") TEXT("Mean") TEXT("SD") TEXT("N"))
        ROW(TEXT("Ek 2019") MARKED("inch", "2") NUMBER(4) NUMBER(1) NUMBER(10)) "</w>";
    expect_workbook(sheet, "", "“inch²” as “inch”");
    expect_workbook(sheet, "column:Given in=unit", "n=10 4 1;\n!raised");
}
END_TEST

START_TEST(an_exponent_after_a_letter_is_one_unit_in_both_spellings) {
    static const char file[] =
        "Study,Unit,Mean,SD,N\nA 2001,kg/m²,4,1,9\nB 2002,kg/m2,4,1,9\nC 2003,kg/m³,4,1,9\n"
        "D 2004,min-1,4,1,9\nE 2005,min⁻¹,4,1,9\nF 2006,×10⁹/L,4,1,9\nG 2007,×10⁶/L,4,1,9\nH 2008,×109/L,4,1,9\n"
        "I 2009,x10⁹/L,4,1,9\nJ 2010,×10^9/L,4,1,9\nK 2011,ᵒC,4,1,9\nL 2012,oC,4,1,9";
    static const char *const units[] = {"kg/m²",  "kg/m²",  "kg/m³",  "min-1",  "min-1", "×10⁹/L",
                                        "×10⁶/L", "×109/L", "×10⁹/L", "×10⁹/L", "ᵒC",    "ᵒC"};
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    evd_arena_init(&arena, 192 * EVD_MIB);
    ck_assert(read_sheets(evd_text_from(file), "", &arena, &review, &refusal));
    ck_assert_uint_eq(review.study_count, EVD_COUNT_OF(units));
    for (size_t i = 0; i < review.study_count; i++)
        ck_assert_str_eq(evd_text_copy(&arena, review.outcomes[review.studies[i].results[0].outcome].unit).bytes,
                         units[i]);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(names_that_differ_only_in_raised_text_are_one) {
    static const char *const same[][2] = {
        {"BMI (kg/m²)", "BMI (kg/m2)"},       {"CD4+", "CD4⁺"},          {"Ca²⁺", "Ca2+"},
        {"¹⁸F-FDG uptake", "18F-FDG uptake"}, {"ApoE-/-", "ApoE^(-/-)"}, {"CD56ᵈⁱᵐ", "CD56dim"},
        {"Flow min–1", "Flow min⁻¹"}};
    static const char *const apart[][2] = {{"Cells 10⁹", "Cells 10⁶"},
                                           {"Cells 10⁹", "Cells 109"},
                                           {"Dose 10⁻³", "Dose 10-3"},
                                           {"CD4⁺", "CD4⁻"},
                                           {"Area m²", "Area m³"}};
    static const char layout[] = "Study,Outcome,Mean,SD,N\nLund 2020,%s,21.4,6.2,40\nBerg 2019,%s,22,6,50";
    char file[EVD_KIB], parts[EVD_KIB];
    for (size_t i = 0; i < EVD_COUNT_OF(same); i++) {
        (void)snprintf(file, sizeof file, layout, same[i][0], same[i][1]);
        (void)snprintf(parts, sizeof parts, "Berg 2019: %s meanSd All participants n=50 22 6;", same[i][0]);
        expect(file, "", parts);
    }
    for (size_t i = 0; i < EVD_COUNT_OF(apart); i++) {
        (void)snprintf(file, sizeof file, layout, apart[i][0], apart[i][1]);
        (void)snprintf(parts, sizeof parts, "Berg 2019: %s meanSd", apart[i][1]);
        expect(file, "", parts);
    }
    expect("Study,Outcome,Time,Subgroup,Arm,Events,N\nLund 2020,Death,T⁰,CD4⁺,Ca²⁺,5,40\nLund "
           "2020,Death,T0,CD4+,Placebo,9,40\n"
           "Berg 2019,Death,T0,CD4+,Ca2+,4,50\nBerg 2019,Death,T0,CD4+,Placebo,8,50",
           "column:Subgroup=subgroup", "Berg 2019: Death at T⁰ in CD4⁺ events Ca²⁺ n=50 4;\n!T0\n!CD4+");
}
END_TEST

START_TEST(a_unit_in_a_heading_keeps_its_power_whatever_its_letters) {
    static const char *const units[] = {"\u00b5m", "\u03bcm", "in", "m"};
    char file[EVD_KIB], parts[EVD_KIB];
    for (size_t i = 0; i < EVD_COUNT_OF(units); i++) {
        const char *unit = units[i];
        (void)snprintf(file, sizeof file,
                       "Study,N,Area %s² mean,Area %s² SD,Area %s³ mean,Area %s³ SD\nEk 2019,20,4,1,5,2", unit, unit,
                       unit, unit);
        (void)snprintf(
            parts, sizeof parts,
            "Area %s² meanSd All participants n=20 4 1;\nArea %s³ meanSd All participants n=20 5 2;\n!raised", unit,
            unit);
        expect(file, "", parts);
    }
    expect("Study,n,m²,sd\nEk 2019,20,4,1", "", "meanSd All participants n=20 4 1;\nwithout its raised mark");
}
END_TEST

START_TEST(a_power_in_a_heading_names_no_number_and_no_arm) {
    static const char *const units[][2] = {{"g/m^(2.7)", "g m^(2.7)"},
                                           {"g/m^(1.7)", "g m^(1.7)"},
                                           {"g/m^2.7", "g m^2.7"},
                                           {"g/m^(2)", "g m^(2)"},
                                           {"g·m⁻²", "g m⁻²"},
                                           {"L·min^-1", "L min^-1"},
                                           {"L·s^(-1)", "L s^(-1)"},
                                           {"(g/cm)^(2.7)", "g cm ^(2.7)"},
                                           {"Hb^S", "Hb^S"}};
    char file[EVD_KIB], parts[EVD_KIB];
    for (size_t i = 0; i < EVD_COUNT_OF(units); i++) {
        (void)snprintf(file, sizeof file, "Study,N,LVMI (%s) mean,LVMI (%s) SD\nEk 2019,20,4,1", units[i][0],
                       units[i][0]);
        (void)snprintf(parts, sizeof parts, "LVMI %s meanSd All participants n=20 4 1;\n!raised", units[i][1]);
        expect(file, "", parts);
    }
    expect("Study,N,Mean,\"SD^(1,2)\"\nEk 2019,20,4,1", "", "All participants n=20 4 1;\nwithout its raised mark");
    expect("Study,N,\"Mean (SD)^(1,2)\"\nEk 2019,20,4 (1)", "", "All participants n=20 4 1;\nwithout its raised mark");
    expect("Study,MD,SE^(2)\nEk 2019,4,0.04", "squared=square", "estimate MD 0.2 4;");
}
END_TEST

START_TEST(a_mark_after_a_unit_that_is_no_power_is_asked_about) {
    expect_workbook(MEANS(MARKED("g", "a"), NUMBER(5)), "", "“gᵃ” as “g”\ndoubt raised:Falls:2 proposes marks");
    expect_workbook(MEANS(MARKED("g", "*"), NUMBER(5)), "", "“g*” as “g”\ndoubt raised:Falls:2");
    expect_workbook(MEANS(MARKED("g", "1"), NUMBER(5)), "", "“g¹” as “g”\ndoubt raised:Falls:2");
    expect_workbook(MEANS(MARKED("g", "23"), NUMBER(5)), "", "“g²³” as “g”\ndoubt raised:Falls:2");
    expect_workbook(MEANS(MARKED("g", "a"), NUMBER(5)), "raised=keep", "!raised");
    expect_workbook(MEANS(MARKED("cm", "5"), NUMBER(5)), "", "!raised");
    expect_workbook(MEANS(MARKED("cm", "2,a"), NUMBER(5)), "", "!raised");
    expect_workbook(MEANS(RUNS(0, RUN("inch") RAISED("2") RUN("·s")), NUMBER(5)), "", "!raised");
}
END_TEST

START_TEST(ten_with_a_raised_one_is_ten) {
    static const char timed[] = "<w>" ROW(TEXT("Study") TEXT("Time") TEXT("Cases") TEXT("N"))
        ROW(TEXT("Ek 2019") MARKED("10", "1") NUMBER(1) NUMBER(30))
            ROW(TEXT("Moe 2020") NUMBER(10) NUMBER(2) NUMBER(20)) "</w>";
    expect_workbook(timed, "", "Ek 2019: Falls at 10 \n“10¹” as “10”");
    expect_workbook(MOE(NUMBER(2) MARKED("10", "1")), "", "n=10 2;\n“10¹” as “10”\n!unreadable");
    expect_workbook(MEANS(TEXT("g"), MARKED("2.14×10", "1")), "", "n=20 21.4 1;\n!raised");
}
END_TEST

START_TEST(arms_with_different_powers_in_their_headings_are_not_compared_unasked) {
#define WITH_UNITS(treatment, control)                                                                                 \
    "Study,Intervention mean (" treatment "),Intervention SD,Intervention N,Control mean (" control                    \
    "),Control SD,Control N\nLund 2020,21.4,6.2,40,25,6.8,41"
    expect(WITH_UNITS("×10⁹/L", "×10⁶/L"), "", "? powers");
    expect(WITH_UNITS("×10⁹/L", "×10⁶/L"), "powers=units",
           "×10⁹ L meanSd Intervention n=40 21.4 6.2;\n×10⁶ L meanSd Control* n=41 25 6.8;\n!? powers");
    expect(WITH_UNITS("10⁹ CFU", "10⁶ CFU"), "powers=arms",
           "meanSd 10⁹ CFU n=40 21.4 6.2;\nmeanSd 10⁶ CFU* n=41 25 6.8;");
    expect(WITH_UNITS("×10⁹/L", "×109/L"), "", "? powers");
    expect(WITH_UNITS("mg", "g"), "", "? powers");
    expect(WITH_UNITS("10 mL", "5 mL"), "", "meanSd 10 mL n=40 21.4 6.2;\n!? powers");
    expect(WITH_UNITS("mg/dL", "mmol/L"), "", "? powers");
    expect(WITH_UNITS("mL", "L"), "", "? powers");
    expect(WITH_UNITS("mL", "L"), "powers=units",
           "mL meanSd Intervention n=40 21.4 6.2;\n L meanSd Control* n=41 25 6.8;\n!? powers");
    expect(WITH_UNITS("ng/mL", "ng/L"), "", "? powers");
    expect(WITH_UNITS("µg", "g"), "", "? powers");
    expect("Study,Flow mL Intervention mean,Intervention SD,Intervention N,Flow L Control mean,Control SD,Control N\n"
           "Lund 2020,21.4,6.2,40,25,6.8,41",
           "", "? columns");
    expect("Study,Flow mL MD,Lower reported,Upper reported\nLund 2020,2,1,3\nEk 2019,4,2,6", "direction:Flow mL=lower",
           "Flow mL estimate MD\n2 1 3;\n!? direction:Flow");
    expect(WITH_UNITS("µL", "L"), "", "? powers");
    expect(WITH_UNITS("ng/mL", "ng/mL"), "",
           ": ng mL meanSd Intervention n=40 21.4 6.2; ng mL meanSd Control*\n!? powers");
    expect(WITH_UNITS("µg", "µg"), "", ": µg meanSd Intervention n=40 21.4 6.2; µg meanSd Control*\n!? powers");
    expect(WITH_UNITS("m", "km"), "", "? powers");
    expect(WITH_UNITS("mL", "ml"), "", "!? powers");
    expect(WITH_UNITS("week", "weeks"), "", "!? powers");
    expect("Study,Intervention (walking) mean (kg),Intervention SD,Intervention N,Control (usual care) mean (kg),"
           "Control SD,Control N\nLund 2020,21.4,6.2,40,25,6.8,41",
           "", "n=40 21.4 6.2;\n!? powers");
    expect(WITH_UNITS("10 mg", "5 mg"), "", "meanSd 10 mg n=40 21.4 6.2;\n!? powers");
    expect("Study,WBC (×10⁹/L) Intervention mean,Intervention SD,Intervention N,WBC (×10⁶/L) Control mean,Control "
           "SD,Control N\n"
           "Lund 2020,21.4,6.2,40,25,6.8,41",
           "", "? powers");
    expect(WITH_UNITS("10⁹ CFU", "placebo"), "", "meanSd 10⁹ CFU n=40 21.4 6.2;\n!? powers");
    expect(WITH_UNITS("kg/m²", "kg/m2"), "",
           "kg m² meanSd Intervention n=40 21.4 6.2; kg m² meanSd Control* n=41 25 6.8;\n!? powers");
    expect(WITH_UNITS("g/m^(2.7)", "g/m^(1.7)"), "", "? powers");
    expect(WITH_UNITS("g/m^(2.7)", "g/m2.7"), "",
           "g m^(2.7) meanSd Intervention n=40 21.4 6.2; g m^(2.7) meanSd Control* n=41 25 6.8;\n!? powers");
    expect(WITH_UNITS("kg/m2", "kg/m²"), "",
           "kg m² meanSd Intervention n=40 21.4 6.2; kg m² meanSd Control* n=41 25 6.8;\n!? powers");
}
END_TEST

START_TEST(a_formula_without_a_saved_value_is_listed) {
    expect_workbook(MOE(NUMBER(2) "<c r='C3'><f>5+5</f><v/></c>"), "",
                    "row 3: Column 3 (N) has a formula without a saved value\n!? ");
    expect_workbook(SHEET("<row><c r='A3'><f>A2</f></c></row>"), "", "row 3: The row has only formulas\n!? ");
    expect_workbook(SHEET("<row><c r='A3' t='str'><f>\"\"</f><v></v></c></row>"), "", "!formula");
}
END_TEST

#define KEYED(first, second)                                                                                           \
    "Study,Test,Events,N,Code,In full,Uses\nLund 2020,OF,1,10," first "\nBerg 2019,OF,2,20," second                    \
    "\nMoe 2021,EPM,3,30\nVik 2018,OF,4,40\n"

START_TEST(a_key_beside_the_table_describes_no_row) {
    const struct evd_text key = EVD_TEXT(KEYED("EPM,Plus maze,1", "OF,Open field,3"));
    expect_content(
        key, "",
        "Test=OF\n!Code=\n!In full=\n!Uses=\n(Uses): The column is part of a key\ndoubt key:5 proposes ignore");
    expect_content(key, "key:5=read", "Code=EPM In full=Plus maze\n!part of a key");
    expect_content(key, "column:5=characteristic", "Code=EPM In full=Plus maze\n!doubt key");
    expect_content(EVD_TEXT(KEYED("EPM = plus maze", "OF = open field")), "", "!Code=\ndoubt key:5 proposes ignore");
    expect_content(EVD_TEXT("Study,Test,Events,N,Code,In full\nLund 2020,OF,1,10,EPM,Plus maze\n"
                            "Berg 2019,EPM,2,20,OF,Open field\n,,,,LD,Light-dark box\n"),
                   "", "!Code=\ndoubt key:5 proposes ignore");
    evd_arena_init(&arena, 192 * EVD_MIB);
    const char *recipe = "[{\"slots\": {\"study\": \"A\", \"events\": \"C\", \"participants\": \"D\"}}]";
    ck_assert_ptr_null(strstr(file_text(sheet_file(key, "", recipe, &arena), &arena), "Code="));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_list_that_explains_no_column_stays_and_is_in_doubt) {
    const struct evd_text list = EVD_TEXT(KEYED("SD,Sprague-Dawley", "LE,Long-Evans"));
    expect_content(list, "", "Code=SD\ndoubt key:5\n!key:5 proposes");
    expect_content(list, "key:5=ignore", "!Code=\n!In full=");
    expect_content(EVD_TEXT(KEYED("SD,Sprague-Dawley", "SD,Sprague-Dawley")), "", "Code=SD\n!doubt key");
    expect_content(EVD_TEXT(KEYED("Asked the authors", "From a figure")), "", "Code=From a figure\n!doubt key");
}
END_TEST

EVD_TEST_MAIN("formats: layouts of sheets", an_estimate_that_the_arms_cannot_give_is_kept_beside_them,
              a_chosen_column_beats_a_guess_and_two_of_one_meaning_are_asked_about,
              a_column_or_each_row_can_be_an_experiment, papers_of_one_author_and_year_stay_apart,
              spellings_of_a_title_do_not_part_the_arms_of_a_trial, a_written_label_is_not_given_to_another_paper,
              titles_are_compared_in_any_script, a_row_joins_the_experiment_whose_characteristics_it_shares,
              an_experiment_keeps_its_name, a_chosen_spread_displaces_a_guessed_one,
              many_values_are_a_choice_if_each_has_three_rows, the_arms_sizes_are_an_estimates_participants,
              a_person_says_which_risk_a_word_stands_for, structure_and_values_correct_what_headings_suggest,
              limits_are_known_by_their_numbers, a_value_without_a_name_is_known_by_its_spread,
              weight_and_rate_can_name_an_outcome, columns_that_a_person_put_in_arms_are_paired,
              stacked_tables_keep_their_titles_and_headings, totals_above_their_rows_and_filling_zeros_are_left_out,
              a_joined_spelling_holds_for_experiments_and_judgements, only_a_risk_of_bias_becomes_a_judgement,
              na_and_nan_are_authors, hidden_and_struck_rows_are_in_doubt, raised_marks_and_struck_parts_are_no_digits,
              a_mark_after_words_is_listed_and_can_be_kept, every_row_that_lost_a_mark_is_listed,
              shifted_digits_before_a_number_are_no_part_of_it, a_power_in_a_heading_names_no_number_and_no_arm,
              a_power_of_ten_is_a_number_or_is_asked_about, powers_of_ten_in_headings_name_different_outcomes,
              an_outcome_in_a_heading_keeps_its_powers, a_squared_spread_is_asked_about,
              a_chosen_column_of_units_keeps_its_raised_text, an_exponent_after_a_letter_is_one_unit_in_both_spellings,
              names_that_differ_only_in_raised_text_are_one, a_unit_in_a_heading_keeps_its_power_whatever_its_letters,
              a_mark_after_a_unit_that_is_no_power_is_asked_about, ten_with_a_raised_one_is_ten,
              arms_with_different_powers_in_their_headings_are_not_compared_unasked,
              a_formula_without_a_saved_value_is_listed, a_domain_that_does_not_apply_is_a_judgement,
              the_words_of_newer_tools_raise_no_question, a_column_of_only_bad_signs_is_not_blank,
              a_key_beside_the_table_describes_no_row, a_list_that_explains_no_column_stays_and_is_in_doubt)
