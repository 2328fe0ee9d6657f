/*
 * meta_driver numbers|forest|funnel|csv|methods|script
 *
 * Reads one analysis a line, as the JSON of cases.R, and writes the results with a line of one form feed between them.
 * The numbers are an R expression.
 */
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/grade/number_needed.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/manuscript/methods/synthesis.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "evidenced/synthesis/formats/script/meta_script.h"
#include "evidenced/synthesis/formats/tables/meta_csv.h"

#include <assert.h>
#include <jansson.h>

enum { MODERATORS = 3 };
/* An analysis regresses on as many of them as its `moderators` says. The second is a choice. */
static const char *const moderator_columns[MODERATORS] = {"dose", "kind", "year"};

static double number(const json_t *object, const char *key) {
    return json_number_value(json_object_get(object, key));
}

static struct evd_text text(const json_t *object, const char *key) {
    return evd_text_from(json_string_value(json_object_get(object, key)));
}

/* Its name in metafor, unless that is "GEN", which several measures share. */
static const char *name_of(const struct evd_meta_measure_info *info) {
    return strcmp(info->metafor, "GEN") == 0 ? info->abbreviation : info->metafor;
}

static enum evd_meta_measure read_measure(const json_t *json) {
    const char *name = json_string_value(json_object_get(json, "measure"));
    assert(name != NULL);
    enum evd_meta_measure measure = 0;
    while (strcmp(name_of(evd_meta_measure_info(measure)), name) != 0)
        measure++;
    return measure;
}

static struct evd_meta_row read_row(const json_t *json, enum evd_meta_measure measure, struct evd_arena *arena) {
    struct evd_text study = text(json, "study");
    enum evd_judgement *judgement = EVD_NEW(arena, enum evd_judgement);
    *judgement = (enum evd_judgement)number(json, "bias");
    struct evd_meta_data data = {
        .kind = number(json, "se") > 0 ? EVD_META_ESTIMATE : evd_meta_measure_info(measure)->kind,
        .intervention = {number(json, "e1"), number(json, "n1"), number(json, "m1"), number(json, "s1"),
                         number(json, "t1")},
        .comparator = {number(json, "e2"), number(json, "n2"), number(json, "m2"), number(json, "s2"),
                       number(json, "t2")},
        .r = number(json, "cor"),
        .estimate = number(json, "estimate"),
        .se = number(json, "se"),
        .is_reversed = number(json, "sign") < 0,
    };
    struct evd_meta_value *moderators = EVD_NEW_ARRAY(arena, struct evd_meta_value, MODERATORS);
    for (size_t i = 0; i < MODERATORS; i++) {
        const json_t *value = json_object_get(json, moderator_columns[i]);
        moderators[i] = (struct evd_meta_value){.is_present = json_is_number(value) || json_is_string(value),
                                                .number = json_number_value(value),
                                                .choice = text(json, moderator_columns[i])};
    }
    return (struct evd_meta_row){.label = study,
                                 .moderators = moderators,
                                 .study_id = evd_uuid_derive("study", &study, 1),
                                 .subgroup = text(json, "subgroup"),
                                 .judgements = judgement,
                                 .sample = (size_t)number(json, "sample"),
                                 .data = data};
}

static size_t read_rows(const json_t *given, enum evd_meta_measure measure, struct evd_arena *arena,
                        const struct evd_meta_row **ret_rows) {
    size_t size = json_array_size(given), count = 0;
    struct evd_meta_row *rows = EVD_NEW_ARRAY(arena, struct evd_meta_row, size);
    for (size_t i = 0, first = 0; i < size; i++) {
        rows[i] = read_row(json_array_get(given, i), measure, arena);
        if (number(json_array_get(given, i), "row") == number(json_array_get(given, i + 1), "row")) continue;
        rows[count++] = evd_meta_rows_combine(&rows[first], i + 1 - first, arena);
        first = i + 1;
    }
    *ret_rows = rows;
    return count;
}

static struct evd_meta_result analyse(const json_t *json, struct evd_arena *arena) {
    const json_t *given = json_object_get(json, "rows");
    struct evd_meta_moderator *moderators = EVD_NEW_ARRAY(arena, struct evd_meta_moderator, MODERATORS);
    static const struct evd_text kinds[] = {{"a", 1}, {"b", 1}, {"c", 1}};
    for (size_t i = 0; i < MODERATORS; i++)
        moderators[i] = (struct evd_meta_moderator){
            .name = evd_text_from(moderator_columns[i]), .is_numeric = i != 1, .choices = kinds, .choice_count = 3};
    struct evd_meta_settings settings = {
        .measure = read_measure(json),
        .model = (enum evd_meta_model)number(json, "model"),
        .conventions = number(json, "revman") > 0 ? EVD_META_REVMAN_5 : EVD_META_METAFOR,
        .is_hartung_knapp = number(json, "knha") > 0,
        .has_subgroups = json_object_get(json_array_get(given, 0), "subgroup") != NULL,
        .totals = (enum evd_meta_totals)number(json, "totals"),
        .requests_funnel = number(json, "funnel") > 0,
        .asymmetry = {.has_begg = true,
                      .has_trim_fill = true,
                      .trims_by_r0 = number(json, "r0") > 0,
                      .prefers_peters = number(json, "peters") > 0},
        .correlation = number(json, "rho"),
        .predicts_by_t = number(json, "byT") > 0,
        .omits_leave_one_out = number(json, "quick") > 0,
        .moderators = moderators,
        .moderator_count = (size_t)number(json, "moderators"),
    };
    const struct evd_meta_row *rows;
    size_t count = read_rows(given, settings.measure, arena, &rows);
    settings.total_row_count =
        read_rows(json_object_get(json, "totalRows"), settings.measure, arena, &settings.total_rows);
    return evd_meta_analyse(settings, rows, count, arena);
}

static void write_fit(const struct evd_meta_fit *fit, struct evd_buffer *out) {
    assert(fit->status != EVD_META_NOT_CONVERGED);
    evd_buffer_print(out, "c(fitted=%d,b=%.17g,se=%.17g,zval=%.17g,pval=%.17g,ci.lb=%.17g,ci.ub=%.17g,",
                     fit->status == EVD_META_FITTED, fit->estimate, fit->se, fit->statistic, fit->p,
                     fit->interval.lower, fit->interval.upper);
    evd_buffer_print(out, "shown=c(%.17g,%.17g,%.17g),exact=%d,between=%.17g,within=%.17g,disagrees=%d,",
                     fit->shown.estimate, fit->shown.lower, fit->shown.upper, fit->shown.is_exact,
                     fit->tau2_between_studies, fit->tau2_within_studies, fit->fragility.models_disagree);
    evd_buffer_print(out, "other=c(%.17g,%.17g,%.17g),events=c(%.17g,%.17g),n=c(%.17g,%.17g),",
                     fit->fragility.other.estimate, fit->fragility.other.lower, fit->fragility.other.upper,
                     fit->sums.intervention.events, fit->sums.comparator.events, fit->sums.intervention.n,
                     fit->sums.comparator.n);
    evd_buffer_print(out, "df=%.17g,predicts=%d,prediction=c(%.17g,%.17g),", fit->robust_df, fit->has_prediction,
                     fit->shown_prediction.lower, fit->shown_prediction.upper);
    evd_buffer_print(out,
                     "QE=%.17g,QEp=%.17g,I2=%.17g,tau2=%.17g,tau2.lb=%.17g,tau2.ub=%.17g,pi.lb=%.17g,pi.ub=%.17g),\n",
                     fit->heterogeneity.q, fit->heterogeneity.p, fit->i2, fit->tau2, fit->tau2_interval.lower,
                     fit->tau2_interval.upper, fit->prediction.lower, fit->prediction.upper);
}

static void write_regression(const struct evd_meta_regression *regression, struct evd_buffer *out) {
    assert(regression->status != EVD_META_REGRESSION_NOT_CONVERGED);
    evd_buffer_print(out, "regression=list(fitted=%d,k=%zu,coefficients=rbind(",
                     regression->status == EVD_META_REGRESSION_FITTED, regression->row_count);
    for (size_t i = 0; i < regression->coefficient_count; i++) {
        const struct evd_meta_coefficient *each = &regression->coefficients[i];
        evd_buffer_print(out, "c(%.17g,%.17g,%.17g,%.17g,%.17g,%.17g),\n", each->estimate, each->se, each->statistic,
                         each->p, each->interval.lower, each->interval.upper);
    }
    evd_buffer_print(out, "NULL),joint_df=%.17g,df=c(", regression->joint.robust_df);
    for (size_t i = 0; i < regression->coefficient_count; i++)
        evd_buffer_print(out, "%.17g,", regression->coefficients[i].robust_df);
    evd_buffer_print(out, "NULL),line=rbind(");
    for (size_t i = 0; regression->has_bubbles && i < EVD_META_BUBBLE_LINE_POINTS; i += 10)
        evd_buffer_print(out, "c(%.17g,%.17g,%.17g,%.17g),\n", regression->line[i].x, regression->line[i].effect,
                         regression->line[i].interval.lower, regression->line[i].interval.upper);
    evd_buffer_print(out,
                     "NULL),fit=c(QM=%.17g,QMp=%.17g,QE=%.17g,QEp=%.17g,tau2=%.17g,between=%.17g,within=%.17g)),\n",
                     regression->joint.q, regression->joint.p, regression->residual.q, regression->residual.p,
                     regression->tau2, regression->tau2_between_studies, regression->tau2_within_studies);
}

static void write_rows(const struct evd_meta_row_result *rows, size_t count, const char *name, struct evd_buffer *out) {
    evd_buffer_print(out, "%s=rbind(", name);
    for (const struct evd_meta_row_result *row = rows; row < rows + count; row++)
        if (row->effect.estimability == EVD_META_ESTIMABLE)
            evd_buffer_print(out, "c(yi=%.17g,vi=%.17g,weight=%.17g,shown=c(%.17g,%.17g,%.17g)),\n",
                             row->effect.estimate, row->effect.variance, row->weight, row->shown.estimate,
                             row->shown.lower, row->shown.upper);
    evd_buffer_print(out, "NULL),without_%s=rbind(", name);
    for (size_t i = 0; i < count; i++)
        if (rows[i].without.row_count > 0) write_fit(&rows[i].without, out);
    evd_buffer_print(out, "NULL),cook_%s=c(", name);
    for (size_t i = 0; i < count; i++)
        if (rows[i].has_cook_distance) evd_buffer_print(out, "%.17g,", rows[i].cook_distance);
    evd_buffer_print(out, "NULL),");
}

static void write_small_studies(const struct evd_small_studies *tests, struct evd_buffer *out) {
    const struct evd_trim_fill *fit = &tests->trim_fill;
    if (tests->begg.is_defined) evd_buffer_print(out, "begg=c(%.17g,%.17g),", tests->begg.tau, tests->begg.p);
    evd_buffer_print(out, "trim_fill=list(status=%d,right=%d,k0=%zu,shown=c(%.17g,%.17g,%.17g),filled=c(", fit->status,
                     fit->is_right, fit->filled_count, fit->shown.estimate, fit->shown.lower, fit->shown.upper);
    for (size_t i = 0; i < fit->filled_count; i++)
        evd_buffer_print(out, "%.17g,", fit->filled[i].estimate);
    evd_buffer_print(out, "NULL)),\n");
}

/* At the risks that further.R assumes. */
static void write_numbers_needed(const struct evd_meta_report *report, struct evd_buffer *out) {
    static const double risks[] = {0.02, 0.3};
    const struct evd_meta_result *result = report->result;
    const int better = report->direction == EVD_META_LOWER_IS_BETTER ? EVD_BENEFIT_LOWER : EVD_BENEFIT_HIGHER;
    evd_buffer_print(out, "needed=rbind(");
    for (size_t i = 0; i < EVD_COUNT_OF(risks); i++) {
        const struct evd_number_needed needed = evd_number_needed_of(
            evd_absolute_effect_of(result->settings.measure, result->overall.shown, risks[i]).difference, better);
        evd_buffer_print(out, "as.numeric(c(\"%.17g\",\"%.17g\",\"%.17g\")),", needed.estimate, needed.best,
                         needed.worst);
    }
    evd_buffer_print(out, "NULL),\n");
}

static void write_numbers(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct evd_meta_result *result = report->result;
    evd_buffer_print(out, "list(fit=");
    write_fit(&result->overall, out);
    write_rows(result->row_results, result->row_count, "rows", out);
    write_rows(result->total_row_results, result->total_row_count, "total", out);
    if (result->regression != NULL) write_regression(result->regression, out);
    if (report->small_studies != NULL) write_small_studies(report->small_studies, out);
    if (report->direction != EVD_META_DIRECTION_UNKNOWN) write_numbers_needed(report, out);
    evd_buffer_print(out, "robust_df=c(subgroups=%.17g,asymmetry=%.17g),others=rbind(", result->subgroup_test.robust_df,
                     result->egger.robust_df);
    for (size_t i = 0; i < result->other_correlation_count; i++)
        write_fit(&result->other_correlations[i].fit, out);
    evd_buffer_print(out, "NULL),subtotals=rbind(");
    for (size_t i = 0; i < result->subgroup_count; i++)
        if (result->subgroups[i].fit.row_count > 0) write_fit(&result->subgroups[i].fit, out);
    evd_buffer_print(out, "NULL),between=c(%.17g,%zu,%.17g),egger=c(%.17g,%.17g,%.17g,%zu))\n", result->subgroup_test.q,
                     result->subgroup_test.df, result->subgroup_test.p, result->egger.intercept, result->egger.t,
                     result->egger.p, result->egger.df);
}

typedef void writer(const struct evd_meta_report *report, struct evd_buffer *out);

static void run(const json_t *json, writer *write) {
    struct evd_arena arena;
    evd_arena_init(&arena, 64 << 20);
    struct evd_meta_result result = analyse(json, &arena);
    struct evd_text bias = text(json, "bias");
    struct evd_meta_omission omission = {.label = text(json, "omitted"), .reason = text(json, "reason")};
    struct evd_meta_report report = {
        .result = &result,
        .small_studies = evd_small_studies_of(&result, &arena),
        .outcome = text(json, "outcome"),
        .intervention = text(json, "intervention"),
        .comparator = text(json, "comparator"),
        .direction = (enum evd_meta_direction)number(json, "direction"),
        .bias_columns = &bias,
        .bias_column_count = bias.size_bytes > 0,
        .omissions = &omission,
        .omission_count = omission.label.size_bytes > 0,
    };
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 4096);
    write(&report, &out);
    printf(EVD_TEXT_FMT "\n", EVD_TEXT_ARG(evd_buffer_text(&out)));
    evd_arena_done(&arena);
}

int main(int argc, char **argv) {
    static const struct {
        const char *name;
        writer *write;
    } formats[] = {{"numbers", write_numbers},  {"forest", evd_meta_write_forest},   {"funnel", evd_meta_write_funnel},
                   {"csv", evd_meta_write_csv}, {"methods", evd_meta_write_methods}, {"script", evd_meta_write_script}};
    writer *write = NULL;
    for (size_t i = 0; argc == 2 && i < EVD_COUNT_OF(formats); i++)
        if (strcmp(argv[1], formats[i].name) == 0) write = formats[i].write;
    if (write == NULL) return 2;
    json_t *json;
    for (size_t i = 0; (json = json_loadf(stdin, JSON_DISABLE_EOF_CHECK, NULL)) != NULL; i++) {
        if (i > 0) puts("\f");
        run(json, write);
        json_decref(json);
    }
    return !feof(stdin);
}
