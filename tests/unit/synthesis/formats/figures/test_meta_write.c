#include "../../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/methods/synthesis.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "evidenced/synthesis/formats/script/meta_script.h"
#include "evidenced/synthesis/formats/tables/meta_csv.h"
#include "synthesis/formats/figures/plot.h"

#include <expat.h>
#include <float.h>
#include <math.h>

#define HAS(text, part)   ck_assert_msg(strstr(text, part) != NULL, "lacks %s", part)
#define LACKS(text, part) ck_assert_msg(strstr(text, part) == NULL, "has %s", part)

static struct evd_arena arena = {.cap_bytes = 16 << 20};
static struct evd_meta_result result;
static struct evd_meta_report report = {.result = &result,
                                        .scope.subjects = EVD_SUBJECTS_PEOPLE,
                                        .intervention = EVD_TEXT_INIT("drug"),
                                        .comparator = EVD_TEXT_INIT("placebo")};
static struct evd_meta_row rows[14];
static struct evd_meta_row_detail details[14];

static const char *written(void (*write)(const struct evd_meta_report *, struct evd_buffer *)) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 4096);
    write(&report, &out);
    if (write == evd_meta_write_forest || write == evd_meta_write_funnel || write == evd_meta_write_bubble) {
        XML_Parser parser = XML_ParserCreate("UTF-8");
        ck_assert_int_eq(XML_Parse(parser, (const char *)out.bytes, (int)out.size_bytes, true), XML_STATUS_OK);
        XML_ParserFree(parser);
    }
    return evd_text_copy(&arena, evd_buffer_text(&out)).bytes;
}

/* Each study has 10/100 against 20/100. */
static void analyse_trials(size_t count) {
    for (size_t i = 0; i < count; i++)
        rows[i] = (struct evd_meta_row){
            .label = EVD_TEXT("Trial"),
            .study_id = {{(uint8_t)i}},
            .data = {.intervention = {.events = 10, .n = 100}, .comparator = {.events = 20, .n = 100}}};
    result = evd_meta_analyse((struct evd_meta_settings){.measure = EVD_META_RR}, rows, count, &arena);
}

static void analyse_again(void) {
    result = evd_meta_analyse(result.settings, rows, result.row_count, &arena);
}

static void set_counts(size_t row, double events, double n, double control_events, double control_n) {
    rows[row].data.intervention = (struct evd_meta_arm){.events = events, .n = n};
    rows[row].data.comparator = (struct evd_meta_arm){.events = control_events, .n = control_n};
}

static void set_estimate(size_t row, double estimate, double se) {
    rows[row].data = (struct evd_meta_data){.kind = EVD_META_ESTIMATE, .estimate = estimate, .se = se};
}

/* Without markup, and with wrapped lines joined again. */
static const char *words_of(void (*write)(const struct evd_meta_report *, struct evd_buffer *)) {
    const char *svg = written(write);
    char *words = evd_arena_alloc(&arena, strlen(svg) + 1), *end = words;
    for (bool is_tag = false; *svg != '\0'; svg++) {
        is_tag |= *svg == '<';
        bool is_space = is_tag || *svg == ' ' || *svg == '\n';
        if (!is_space || (end > words && end[-1] != ' ')) *end++ = (char)(is_space ? ' ' : *svg);
        is_tag &= *svg != '>';
    }
    return words;
}

#define FOREST  words_of(evd_meta_write_forest)
#define METHODS written(evd_meta_write_methods)

START_TEST(only_a_pooled_estimate_has_a_diamond) {
    analyse_trials(1);
    HAS(written(evd_meta_write_forest), ">0.50 [0.25, 1.01]<");
    LACKS(written(evd_meta_write_forest), "<polygon");
    HAS(written(evd_meta_write_methods), "nothing was pooled");
    analyse_trials(2);
    HAS(written(evd_meta_write_forest), ">0.50 [0.30, 0.82]<");
    HAS(written(evd_meta_write_forest), "<polygon");
    result.overall.status = EVD_META_NOT_CONVERGED;
    LACKS(written(evd_meta_write_forest), "<polygon");
    HAS(written(evd_meta_write_forest), "Did not converge");
    HAS(written(evd_meta_write_methods), "did not converge");
}
END_TEST

START_TEST(the_label_left_of_no_effect_follows_the_direction) {
    static const char *const labels[] = {[EVD_META_DIRECTION_UNKNOWN] = "Lower frequency with drug",
                                         [EVD_META_LOWER_IS_BETTER] = "Favours drug",
                                         [EVD_META_HIGHER_IS_BETTER] = "Favours placebo"};
    analyse_trials(2);
    for (size_t i = 0; i < 3; i++) {
        report.direction = (enum evd_meta_direction)i;
        HAS(written(evd_meta_write_forest),
            evd_text_print(&arena, "\"end\"><text x=\"0\" y=\"13\">%s<", labels[i]).bytes);
    }
}
END_TEST

START_TEST(a_diamond_lies_on_the_tick_of_its_value) {
    analyse_trials(2);
    const char *svg = written(evd_meta_write_forest), *tick = strstr(svg, ">0.5</text>");
    ck_assert_ptr_nonnull(tick);
    while (*tick != '<')
        tick--;
    const char *second_corner = strchr(strstr(svg, "points="), ' ');
    ck_assert_double_eq_tol(strtod(second_corner, NULL), strtod(tick + strlen("<text x=\""), NULL), 0.6);
}
END_TEST

START_TEST(every_study_is_pooled_or_listed_with_its_reason) {
    analyse_trials(4);
    rows[1].study_id = rows[0].study_id;
    rows[3].data.intervention.events = rows[3].data.comparator.events = 0;
    analyse_again();
    report.omissions = &(struct evd_meta_omission){.label = EVD_TEXT("Other"), .reason = EVD_TEXT("medians only")};
    report.notes = &(struct evd_meta_omission){.label = EVD_TEXT("Trial"), .reason = EVD_TEXT("unit converted")};
    report.omission_count = report.note_count = 1;
    const char *svg = written(evd_meta_write_forest), *csv = written(evd_meta_write_csv);
    HAS(svg, ">3 comparisons from 2 studies<");
    HAS(strstr(svg, "<g data-row=\"3\">"), "<g data-part=\"comparator\"><rect");
    HAS(csv, ",Trial,,risk ratio,10,100,20,100,,,0,0,,1,0,-0.69314718056,0.13,0.5,");
    static const char *const reasons[] = {"no events in either arm", "medians only", "unit converted"};
    for (size_t i = 0; i < 3; i++) {
        HAS(svg, reasons[i]);
        HAS(csv, reasons[i]);
    }
}
END_TEST

START_TEST(names_stay_text_in_every_file) {
    const struct evd_text name = EVD_TEXT("=<b>&\"\\\nq()\0王");
    analyse_trials(10);
    rows[0].label = rows[0].subgroup = name;
    result.settings.has_subgroups = true;
    analyse_again();
    report.title = report.intervention = report.comparator = report.subgroup_by = name;
    report.bias_columns = &name;
    report.omissions = &(struct evd_meta_omission){.label = name, .reason = name};
    report.bias_column_count = report.omission_count = 1;
    LACKS(written(evd_meta_write_forest), "<b>");
    HAS(written(evd_meta_write_funnel), "<title>=&lt;b&gt;&amp;\"\\ q() 王</title><circle");
    HAS(written(evd_meta_write_csv), ",\"'=<b>");
    HAS(written(evd_meta_write_script), "study = \"=<b>&\\\"\\\\ q() \\U{738b}\"");
    LACKS(written(evd_meta_write_script), "\nq()");
}
END_TEST

static const struct evd_meta_time weeks_36 = {.name = EVD_TEXT_INIT("36 weeks"), .has_days = true, .days = 252},
                                  years_3 = {.name = EVD_TEXT_INIT("3 years"), .has_days = true, .days = 1096},
                                  months_36 = {.name = EVD_TEXT_INIT("36 months"), .has_days = true, .days = 1096},
                                  day_7 = {.name = EVD_TEXT_INIT("7")},
                                  weeks_8 = {.name = EVD_TEXT_INIT("8 weeks"), .has_days = true, .days = 56},
                                  months_2 = {.name = EVD_TEXT_INIT("2 months"), .has_days = true, .days = 61},
                                  discharge = {.name = EVD_TEXT_INIT("discharge")};

static void set_times(const struct evd_meta_time *first, const struct evd_meta_time *second) {
    details[0] = (struct evd_meta_row_detail){.times = first, .time_count = first != NULL};
    details[1] = (struct evd_meta_row_detail){.times = second, .time_count = second != NULL};
    report.details = details;
}

START_TEST(a_title_names_the_times_that_were_pooled) {
    static const struct {
        const char *name;
        const struct evd_meta_time *first, *second;
        const char *title;
    } cases[] = {
        {"Death at 3 years", &years_3, &years_3, "Death at 3 years"},
        {"Death at 3 years", &years_3, &months_36, "Death at 3 years"},
        {"Death at 3 years", &years_3, &weeks_36, "Death at 36 weeks to 3 years"},
        {"Death at 3 years (copy)", &weeks_36, &weeks_36, "Death at 36 weeks (copy)"},
        {"Death at 3 years", &years_3, NULL, "Death at 3 years or an unstated time"},
        {"Death at 36 weeks to 3 years", &years_3, &weeks_36, "Death at 36 weeks to 3 years"},
        {"Death at home", &discharge, &weeks_36, "Death at home (time points: 36 weeks or discharge)"},
        {"Death", &years_3, &years_3, "Death"},
        {"Weight at 7", &day_7, &day_7, "Weight (time 7)"},
        {"Pain", &weeks_36, &weeks_8, "Pain at 8 to 36 weeks"},
        {"Pain at 8 weeks", &months_2, &weeks_8, "Pain at 8 weeks or 2 months"},
        {"Death", NULL, NULL, "Death"},
    };
    analyse_trials(2);
    report.listed_times = &years_3.name;
    report.listed_time_count = 1;
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        report.title = evd_text_from(cases[i].name);
        set_times(cases[i].first, cases[i].second);
        ck_assert_str_eq(evd_meta_title(&report, &arena), cases[i].title);
    }

    /* What we add to a title states neither its sides nor its time. */
    report.restricted_to = evd_text_print(&arena, "Trial: %s; Treated for: 8 weeks",
                                          evd_comparison_name(report.intervention, report.comparator, &arena).bytes);
    set_times(&weeks_8, &weeks_8);
    ck_assert(!evd_meta_title_states_sides(&report, &arena));
    ck_assert(!evd_meta_title_states_times(&report, &arena));
}
END_TEST

START_TEST(rows_show_their_times_only_when_these_differ) {
    analyse_trials(2);
    report.outcome = EVD_TEXT("Death");
    set_times(&years_3, &years_3);
    LACKS(FOREST, "Trial, ");
    HAS(FOREST, "Time point: 3 years.");
    HAS(METHODS, "Death at 3 years: the effect measure (drug versus placebo)");
    set_times(&years_3, &weeks_36);
    HAS(FOREST, "Trial, 3 years");
    HAS(FOREST, "Trial, 36 weeks");
    HAS(METHODS, "Death at 36 weeks to 3 years: the effect measure (drug versus placebo)");
}
END_TEST

START_TEST(a_change_and_a_reversed_scale_have_their_own_marks) {
    analyse_trials(3);
    for (size_t i = 0; i < 3; i++)
        rows[i].data = (struct evd_meta_data){.kind = EVD_META_MEANS,
                                              .intervention = {.mean = 20, .sd = 10, .n = 50},
                                              .comparator = {.mean = 12, .sd = 10, .n = 50},
                                              .is_change = i == 0,
                                              .is_reversed = i < 2};
    details[0].is_change_negated = true;
    report.details = details;
    result.settings.measure = EVD_META_MD;
    analyse_again();
    HAS(FOREST, "Trial Δ~ 20 10 50 12 10 50 −8.00");
    HAS(FOREST, "Trial ‡ 20 10 50 12 10 50 −8.00");
    HAS(FOREST, "Δ Changes from baseline.");
    HAS(METHODS, "We used both final scores and changes from baseline.");
}
END_TEST

/* Two studies, each in the subgroups "early" and "late". */
static void analyse_subgroups(enum evd_meta_totals totals) {
    analyse_trials(4);
    for (size_t i = 0; i < 4; i++) {
        rows[i].study_id = rows[i % 2].study_id;
        rows[i].subgroup = evd_text_from(i < 2 ? "early" : "late");
        set_counts(i, 10 + (double)i, 100, 20, 100);
    }
    result.settings.has_subgroups = true;
    result.settings.totals = totals;
    analyse_again();
}

START_TEST(the_words_follow_the_totals_that_are_drawn) {
    analyse_subgroups(EVD_META_ALL_TOTALS);
    report.subgroup_by = EVD_TEXT("Dose or arm");
    HAS(METHODS, "Subgroups (Dose or arm) were pooled separately");
    HAS(FOREST, "Weights and totals are from");
    HAS(METHODS, "We pooled 4 comparisons from 2 studies");
    HAS(METHODS, "treated as independent");
    analyse_subgroups(EVD_META_SUBTOTALS_ONLY);
    result.settings.omits_subgroup_test = report.has_overlap = true;
    analyse_again();
    HAS(FOREST, "Subtotal (2 studies)");
    HAS(FOREST, "The weights are those within each subgroup.");
    HAS(FOREST, "not combined or compared");
    LACKS(written(evd_meta_write_forest), "fill=\"#000\" stroke");
    HAS(METHODS, "calculated no overall total. Within subgroups, we pooled on the log scale");
    LACKS(METHODS, "treated as independent");
    analyse_subgroups(EVD_META_NO_TOTALS);
    LACKS(written(evd_meta_write_forest), "<polygon");
    LACKS(FOREST, "Weight");
    HAS(METHODS, "without pooling them");
    LACKS(METHODS, "heterogeneity");
}
END_TEST

START_TEST(a_total_says_what_it_leaves_out) {
    analyse_trials(3);
    set_counts(2, 0, 30, 0, 40);
    analyse_again();
    HAS(FOREST, "Total (2 studies) 20 200 40 200");
    HAS(FOREST, "The total leaves out 1 study with 70 participants.");
    HAS(METHODS, "We did not pool 1 study with no events in either arm.");
    result.settings.conventions = EVD_META_REVMAN_5;
    analyse_again();
    HAS(FOREST, "Total (2 studies) 20 230 40 240");
    HAS(FOREST, "The pooled estimate leaves out 1 study with 70 participants.");
    result.settings.model = EVD_META_DERSIMONIAN_LAIRD;
    HAS(METHODS, "Calculations follow the conventions of RevMan 5");
    result.settings.model = EVD_META_REML;
    HAS(METHODS, "The effect of each row follows the conventions of RevMan 5");
    result.settings.model = EVD_META_THREE_LEVEL;
    HAS(METHODS, "The effect of each row follows the conventions of RevMan 5");
}
END_TEST

START_TEST(the_methods_name_the_model_that_was_fitted) {
    analyse_trials(2);
    result.settings = (struct evd_meta_settings){.measure = EVD_META_PETO_OR, .model = EVD_META_INVERSE_VARIANCE};
    analyse_again();
    HAS(METHODS, "common-effect model (Peto)");
    result.settings = (struct evd_meta_settings){.measure = EVD_META_RR, .model = EVD_META_THREE_LEVEL};
    analyse_again();
    HAS(METHODS, "in a random-effects model (REML), with a 95% Wald confidence interval. Three levels were not used");
    set_counts(0, 0, 100, 5, 100);
    set_counts(1, 0, 120, 6, 118);
    result.settings.model = EVD_META_MANTEL_HAENSZEL;
    analyse_again();
    HAS(FOREST, "its sums include 0.5");
    LACKS(METHODS, "uncorrected");
}
END_TEST

START_TEST(three_levels_show_both_variances) {
    static const double effects[] = {0, 0.2, 1, 1.2, 2, 2.2};
    analyse_trials(6);
    for (size_t i = 0; i < 6; i++) {
        rows[i].study_id = rows[i - i % 2].study_id;
        set_estimate(i, effects[i], 0.1);
    }
    result.settings = (struct evd_meta_settings){.measure = EVD_META_MD, .model = EVD_META_THREE_LEVEL};
    analyse_again();
    /* Balanced, so these are the moment estimates: 1 − 0.02 / 2, and 0.02 − 0.1². */
    HAS(FOREST, "τ² = 0.990 between studies and 0.0100 within them");
    HAS(METHODS, "nested within their studies");
    LACKS(METHODS, "treated as independent");
}
END_TEST

START_TEST(a_proportion_is_shown_as_observed_and_has_no_p) {
    analyse_trials(2);
    set_counts(0, 0, 18, 0, 0);
    set_counts(1, 0, 81, 0, 0);
    result.settings.measure = EVD_META_PROPORTION;
    analyse_again();
    HAS(FOREST, "Trial 0 18 0.0% [0.0%, 18.5%]");
    HAS(FOREST, "0 99 0.0% [0.0%, 3.7%]");
    LACKS(METHODS, "0.5");
    LACKS(METHODS, "REML");
    set_counts(1, 9, 81, 0, 0);
    analyse_again();
    LACKS(FOREST, "Test for effect");
    HAS(METHODS, "0.5 was added to both counts for pooling");
}
END_TEST

START_TEST(a_fragile_result_gives_the_other_numbers) {
    analyse_trials(2);
    ck_assert_str_eq(written(evd_meta_write_cautions), "");
    set_counts(0, 172, 4687, 137, 2333);
    set_counts(1, 2, 52, 0, 53);
    analyse_again();
    HAS(FOREST, "common-effect model (Mantel-Haenszel) gives 0.64 (0.51 to 0.79)");
    HAS(METHODS, "common-effect model (Mantel-Haenszel) gives 0.64 (0.51 to 0.79)");
    set_estimate(0, -2.01, 1);
    set_estimate(1, -1.99, 1);
    result.settings = (struct evd_meta_settings){.measure = EVD_META_MD, .is_hartung_knapp = true};
    analyse_again();
    HAS(FOREST, "may be too narrow: Wald's gives −2.00 (−3.39 to −0.61)");
}
END_TEST

START_TEST(too_many_rows_name_the_limit) {
    analyse_trials(0);
    report.excess_row_count = 5001;
    HAS(FOREST, "5,001 rows, more than the limit of 5,000");
    HAS(METHODS, "5,001 rows, more than the limit of 5,000");
    LACKS(METHODS, "No study");
}
END_TEST

START_TEST(the_axis_suits_the_rows_with_weight_unless_its_ends_are_set) {
    analyse_trials(3);
    set_estimate(0, log(0.8), 0.15);
    set_estimate(1, log(0.7), 0.17);
    set_estimate(2, log(4500), 7.5);
    result.settings.measure = EVD_META_HR;
    analyse_again();
    HAS(FOREST, " 0.4 0.6 0.8 1 1.2 Lower hazard with drug");
    HAS(strstr(written(evd_meta_write_forest), "data-row=\"2\""), "v-4l6 4l-6 4z");
    report.axis = (struct evd_meta_axis_ends){.has_lower = true, .lower = 0.25, .has_upper = true, .upper = 4};
    HAS(FOREST, " 0.25 0.5 1 2 4 Lower hazard with drug");
    report.axis = (struct evd_meta_axis_ends){.has_lower = true, .lower = 1.5, .has_upper = true, .upper = 4};
    LACKS(written(evd_meta_write_forest), "<polygon");
}
END_TEST

static const char *row_order(enum evd_meta_order order) {
    report.order = order;
    char *digits = evd_arena_alloc(&arena, result.row_count + 1), *end = digits;
    for (const char *at = written(evd_meta_write_forest); (at = strstr(at, "data-row=\"")) != NULL; at++)
        *end++ = at[strlen("data-row=\"")];
    return digits;
}

START_TEST(rows_are_ordered_within_their_subgroups) {
    analyse_subgroups(EVD_META_ALL_TOTALS);
    set_counts(0, 15, 100, 20, 100);
    analyse_again();
    details[3].year = 1999;
    report.details = details;
    ck_assert_str_eq(row_order(EVD_META_ORDER_GIVEN), "0123");
    ck_assert_str_eq(row_order(EVD_META_ORDER_YEAR), "0132");
    ck_assert_str_eq(row_order(EVD_META_ORDER_EFFECT), "1023");
    ck_assert_str_eq(row_order(EVD_META_ORDER_WEIGHT), "0132");
    report.subgroup_order = &rows[2].subgroup;
    report.subgroup_order_count = 1;
    ck_assert_str_eq(row_order(EVD_META_ORDER_GIVEN), "2301");
}
END_TEST

static const struct evd_meta_moderator dose = {.name = EVD_TEXT_INIT("Dose"), .is_numeric = true};
static struct evd_meta_value doses[14];

START_TEST(a_regression_is_reported_with_a_bubble_for_each_row) {
    analyse_trials(5);
    LACKS(written(evd_meta_write_bubble), "<circle");
    for (size_t i = 0; i < 5; i++) {
        set_estimate(i, 1 + 0.5 * (double)i, 1);
        doses[i] = (struct evd_meta_value){.is_present = i < 4, .number = (double)i};
        rows[i].moderators = &doses[i];
    }
    result.settings = (struct evd_meta_settings){.measure = EVD_META_MD, .moderators = &dose, .moderator_count = 1};
    analyse_again();
    LACKS(FOREST, "Dose");
    HAS(written(evd_meta_write_bubble), "Dose, for each unit: 0.500 [−0.377, 1.38], p = 0.26");
    HAS(written(evd_meta_write_bubble), "Left out for lack of a value: Trial");
    HAS(METHODS, "mixed-effects meta-regression (REML) on “Dose” to 4 studies");
    HAS(METHODS, "fewer than ten studies for each coefficient");
    HAS(written(evd_meta_write_bubble), "data-row=\"3\"");
    LACKS(written(evd_meta_write_bubble), "data-row=\"4\"");
    doses[1].number = doses[2].number = doses[3].number = 0;
    analyse_again();
    ck_assert(!evd_meta_has_bubble(&report));
    HAS(METHODS, "was not fitted, because “Dose” is the same in all rows");
}
END_TEST

static unsigned short seed[3] = {1, 2, 3};

static size_t pick(size_t count) {
    return (size_t)nrand48(seed) % count;
}

static double any_number(size_t rarity) {
    static const double odd[] = {0, 0, 1, -1, 0.5, 1e-300, 1e300, INFINITY, NAN};
    if (pick(rarity) > 0) return (double)pick(4);
    return pick(4) == 0 ? odd[pick(EVD_COUNT_OF(odd))] : pow(10, erand48(seed) * 62 - 31);
}

static struct evd_meta_row any_row(enum evd_meta_kind kind, size_t rarity) {
    struct evd_meta_row row = {.study_id = {{(uint8_t)pick(256)}}, .subgroup = {"ab", pick(3)}};
    struct evd_meta_data *data = &row.data;
    data->kind = pick(30) == 0 ? EVD_META_ESTIMATE : kind;
    double *numbers[] = {&data->intervention.events,
                         &data->intervention.n,
                         &data->intervention.mean,
                         &data->intervention.sd,
                         &data->intervention.time,
                         &data->comparator.events,
                         &data->comparator.n,
                         &data->comparator.mean,
                         &data->comparator.sd,
                         &data->comparator.time,
                         &data->r,
                         &data->estimate,
                         &data->se};
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++)
        *numbers[i] = any_number(rarity);
    data->intervention.n += data->intervention.events;
    data->comparator.n += data->comparator.events;
    data->r = 1 - data->r;
    data->estimate *= pick(2) == 0 ? 1 : -1;
    return row;
}

START_TEST(any_numbers_give_a_finite_result_and_valid_files) {
    for (int run = 0; run < 2000 / EVD_TEST_STRIDE; run++) {
        evd_arena_reset(&arena);
        struct evd_meta_settings settings = {.measure = run % EVD_META_MEASURE_COUNT,
                                             .model = run / EVD_META_MEASURE_COUNT % 6,
                                             .is_hartung_knapp = run % 7 < 3,
                                             .has_subgroups = pick(3) == 0,
                                             .totals = pick(2) * pick(3),
                                             .conventions = pick(2),
                                             .moderators = &dose,
                                             .moderator_count = pick(2)};
        report.order = pick(4);
        report.axis = (struct evd_meta_axis_ends){
            .has_lower = pick(3) == 0, .lower = any_number(2), .has_upper = pick(3) == 0, .upper = any_number(2)};
        size_t count = pick(4) == 0 ? 14 : pick(4), rarity = 1 + pick(8);
        for (size_t i = 0; i < count; i++) {
            struct evd_meta_row experiments[2];
            for (size_t at = 0; at < 2; at++)
                experiments[at] = any_row(evd_meta_measure_info(settings.measure)->kind, rarity);
            rows[i] = evd_meta_rows_combine(experiments, pick(8) == 0 ? 2 : 1, &arena);
            doses[i] = (struct evd_meta_value){.is_present = pick(9) > 0, .number = any_number(rarity)};
            rows[i].moderators = &doses[i];
        }
        settings.requests_funnel = true;
        result = evd_meta_analyse(settings, rows, count, &arena);
        report.small_studies = evd_small_studies_of(&result, &arena);
        const struct evd_meta_fit *fit = &result.overall;
        ck_assert_msg(fit->status != EVD_META_NOT_CONVERGED || settings.model == EVD_META_THREE_LEVEL, "run %d", run);
        ck_assert(isfinite(fit->interval.lower + fit->p + fit->i2 + fit->tau2_interval.upper + fit->prediction.upper +
                           result.egger.t + result.subgroup_test.p));
        const char *files = evd_text_print(&arena, "%s%s%s%s%s%s", written(evd_meta_write_forest),
                                           written(evd_meta_write_leave_one_out), written(evd_meta_write_bubble),
                                           METHODS, written(evd_meta_write_funnel), written(evd_meta_write_script))
                                .bytes;
        ck_assert_msg(strstr(files, "nan") == NULL && strstr(files, "inf") == NULL, "run %d", run);
    }
}
END_TEST

START_TEST(an_axis_has_ascending_ticks_for_any_range) {
    static const double ends[] = {-INFINITY, -DBL_MAX, -70, 0, DBL_MIN, 1, 70, 1e99, DBL_MAX, INFINITY, NAN};
    const size_t count = EVD_COUNT_OF(ends);
    for (size_t i = 0; i < 3 * count * count; i++) {
        struct evd_axis axis = {.is_logarithmic = i / (count * count) == 1, .is_logit = i / (count * count) == 2};
        evd_axis_cover(&axis, ends[i % count], ends[i / count % count]);
        for (size_t tick = 1; tick < axis.tick_count; tick++)
            ck_assert(isfinite(axis.ticks[tick]) && axis.ticks[tick] > axis.ticks[tick - 1]);
    }
}
END_TEST

START_TEST(rounding_leaves_no_false_sign_digits_or_zero) {
    ck_assert_str_eq(evd_meta_fixed(1.0071e10, 2, &arena), "1.01×10¹⁰");
    ck_assert_str_eq(evd_meta_fixed(-2.5e-9, 11, &arena), "−2.5×10⁻⁹");
    ck_assert_str_eq(evd_meta_fixed(-0.0004, 3, &arena), "0.000");
    ck_assert_str_eq(evd_meta_fixed(-0.0006, 3, &arena), "−0.001");
    ck_assert_str_eq(evd_meta_number(1200 * 0.0833333, &arena), "100.0");
    ck_assert_str_eq(evd_meta_significant(0.99999, &arena), "1.00");
    ck_assert_str_eq(evd_meta_number(12345.67, &arena), "12345.67");
    ck_assert_str_eq(evd_meta_number(0.00025, &arena), "0.00025");
    analyse_trials(2);
    rows[0].data.intervention = (struct evd_meta_arm){.events = 1, .n = 43};
    rows[1].data.intervention = (struct evd_meta_arm){.events = 42, .n = 43};
    result.settings.measure = EVD_META_PROPORTION;
    analyse_again();
    HAS(written(evd_meta_write_forest), ">2.3% [0.06%, 12.3%]<");
    HAS(written(evd_meta_write_forest), ">97.7% [87.7%, 99.94%]<");
}
END_TEST

START_TEST(the_words_follow_the_kind_of_review_and_its_subjects) {
    const struct evd_meta_report usual = report;
    analyse_trials(4);
    set_counts(2, 0, 30, 0, 40);
    set_counts(3, 5, 5, 6, 6);
    rows[0].data.design_effect = 2;
    result.settings.measure = EVD_META_OR;
    analyse_again();
    report.direction = EVD_META_LOWER_IS_BETTER;
    report.scope = (struct evd_review_scope){0};
    HAS(FOREST, "The total leaves out 2 studies (n = 81).");
    HAS(FOREST, "Favours drug");
    HAS(FOREST, "Cluster trial");
    report.scope = (struct evd_review_scope){.kind = EVD_REVIEW_OF_INTERVENTION, .subjects = EVD_SUBJECTS_ANIMALS};
    HAS(FOREST, "The total leaves out 2 studies with 81 animals.");
    HAS(METHODS, "in which every animal had the event");
    HAS(METHODS, "Cluster studies were adjusted");
    report.scope.kind = EVD_REVIEW_OF_ASSOCIATION;
    HAS(FOREST, "Lower odds with drug");
    result.settings.measure = EVD_META_RR;
    analyse_again();
    HAS(FOREST, "Lower risk with drug Higher risk with drug");
    HAS(FOREST, "no events in either group");
    HAS(FOREST, "Test for association");
    report.event = EVD_TEXT("Recovery");
    report.direction = EVD_META_HIGHER_IS_BETTER;
    HAS(FOREST, "Higher chance with drug");
    LACKS(FOREST, "Favours");
    report = usual;
}
END_TEST

EVD_TEST_MAIN("formats: meta-analysis", rounding_leaves_no_false_sign_digits_or_zero,
              only_a_pooled_estimate_has_a_diamond, the_label_left_of_no_effect_follows_the_direction,
              a_diamond_lies_on_the_tick_of_its_value, every_study_is_pooled_or_listed_with_its_reason,
              names_stay_text_in_every_file, a_title_names_the_times_that_were_pooled,
              rows_show_their_times_only_when_these_differ, a_change_and_a_reversed_scale_have_their_own_marks,
              the_words_follow_the_totals_that_are_drawn, a_total_says_what_it_leaves_out,
              the_words_follow_the_kind_of_review_and_its_subjects, the_methods_name_the_model_that_was_fitted,
              three_levels_show_both_variances, a_proportion_is_shown_as_observed_and_has_no_p,
              a_fragile_result_gives_the_other_numbers, too_many_rows_name_the_limit,
              the_axis_suits_the_rows_with_weight_unless_its_ends_are_set, rows_are_ordered_within_their_subgroups,
              a_regression_is_reported_with_a_bubble_for_each_row, any_numbers_give_a_finite_result_and_valid_files,
              an_axis_has_ascending_ticks_for_any_range)
