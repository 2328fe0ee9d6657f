#include "../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/formats/meta_write.h"
#include "formats/meta_text.h"

#include <expat.h>
#include <math.h>

#define HAS(text, part)   ck_assert_msg(strstr(text, part) != NULL, "lacks %s", part)
#define LACKS(text, part) ck_assert_msg(strstr(text, part) == NULL, "has %s", part)

static struct evd_arena arena = {.cap_bytes = 16 << 20};
static struct evd_meta_result result;
static struct evd_meta_report report = {
    .result = &result, .intervention = EVD_TEXT_INIT("drug"), .comparator = EVD_TEXT_INIT("placebo")};
static struct evd_meta_row rows[14];

static const char *written(void (*write)(const struct evd_meta_report *, struct evd_buffer *)) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 4096);
    write(&report, &out);
    if (write == evd_meta_write_forest || write == evd_meta_write_funnel) {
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
    static const char *const labels[] = {[EVD_META_DIRECTION_UNKNOWN] = "Lower with drug",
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

static unsigned short seed[3] = {1, 2, 3};

static size_t pick(size_t count) {
    return (size_t)nrand48(seed) % count;
}

static double any_number(size_t rarity) {
    static const double odd[] = {0, 0, 1, -1, 0.5, 1e-300, 1e300, INFINITY, NAN};
    if (pick(rarity) > 0) return (double)pick(4);
    return pick(4) == 0 ? odd[pick(sizeof odd / sizeof *odd)] : pow(10, erand48(seed) * 62 - 31);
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
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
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
        struct evd_meta_settings settings = {
            .measure = run % 10, .model = run / 10 % 4, .is_hartung_knapp = run % 7 < 3, .has_subgroups = run % 3 == 0};
        size_t count = pick(4) == 0 ? 14 : pick(4), rarity = 1 + pick(8);
        for (size_t i = 0; i < count; i++) {
            struct evd_meta_row experiments[2];
            for (size_t at = 0; at < 2; at++)
                experiments[at] = any_row(evd_meta_measure_info(settings.measure)->kind, rarity);
            rows[i] = evd_meta_rows_combine(experiments, pick(8) == 0 ? 2 : 1, &arena);
        }
        result = evd_meta_analyse(settings, rows, count, &arena);
        const struct evd_meta_fit *fit = &result.overall;
        ck_assert_msg(fit->status != EVD_META_NOT_CONVERGED, "run %d", run);
        ck_assert(isfinite(fit->interval.lower + fit->p + fit->i2 + fit->tau2_interval.upper + fit->prediction.upper +
                           result.egger.t + result.subgroup_test.p));
        const char *files = evd_text_print(&arena, "%s%s%s", written(evd_meta_write_forest),
                                           written(evd_meta_write_funnel), written(evd_meta_write_script))
                                .bytes;
        ck_assert_msg(strstr(files, "nan") == NULL && strstr(files, "inf") == NULL, "run %d", run);
    }
}
END_TEST

START_TEST(rounding_leaves_no_false_sign_digits_or_zero) {
    ck_assert_str_eq(evd_meta_fixed(-0.0004, 3, &arena), "0.000");
    ck_assert_str_eq(evd_meta_fixed(-0.0006, 3, &arena), "−0.001");
    ck_assert_str_eq(evd_meta_number(1200 * 0.0833333, &arena), "100.0");
    ck_assert_str_eq(evd_meta_number(12345.67, &arena), "12345.67");
    ck_assert_str_eq(evd_meta_number(0.00025, &arena), "0.00025");
    analyse_trials(2);
    rows[0].data.intervention = (struct evd_meta_arm){.events = 1, .n = 43};
    rows[1].data.intervention = (struct evd_meta_arm){.events = 42, .n = 43};
    result.settings.measure = EVD_META_PROPORTION;
    analyse_again();
    HAS(written(evd_meta_write_forest), ">0.02 [0.003, 0.15]<");
    HAS(written(evd_meta_write_forest), ">0.98 [0.85, 0.997]<");
}
END_TEST

EVD_TEST_MAIN("formats: meta-analysis", rounding_leaves_no_false_sign_digits_or_zero,
              only_a_pooled_estimate_has_a_diamond, the_label_left_of_no_effect_follows_the_direction,
              a_diamond_lies_on_the_tick_of_its_value, every_study_is_pooled_or_listed_with_its_reason,
              names_stay_text_in_every_file, any_numbers_give_a_finite_result_and_valid_files)
