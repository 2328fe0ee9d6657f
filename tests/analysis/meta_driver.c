/*
 * meta_driver numbers|forest|funnel|csv|methods|script
 *
 * Reads one analysis a line, as the JSON of cases.R, and writes the results with a line of one form feed between them.
 * The numbers are an R expression.
 */
#include "evidenced/base/arena.h"
#include "evidenced/formats/meta_write.h"

#include <assert.h>
#include <jansson.h>

static double number(const json_t *object, const char *key) {
    return json_number_value(json_object_get(object, key));
}

static struct evd_text text(const json_t *object, const char *key) {
    return evd_text_from(json_string_value(json_object_get(object, key)));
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
    return (struct evd_meta_row){.label = study,
                                 .study_id = evd_uuid_derive("study", &study, 1),
                                 .subgroup = text(json, "subgroup"),
                                 .judgements = judgement,
                                 .data = data};
}

static struct evd_meta_result analyse(const json_t *json, struct evd_arena *arena) {
    const json_t *given = json_object_get(json, "rows");
    struct evd_meta_settings settings = {
        .measure = (enum evd_meta_measure)number(json, "measure"),
        .model = (enum evd_meta_model)number(json, "model"),
        .is_hartung_knapp = number(json, "knha") > 0,
        .has_subgroups = json_object_get(json_array_get(given, 0), "subgroup") != NULL,
    };
    size_t size = json_array_size(given), count = 0;
    struct evd_meta_row *rows = EVD_NEW_ARRAY(arena, struct evd_meta_row, size);
    for (size_t i = 0, first = 0; i < size; i++) {
        rows[i] = read_row(json_array_get(given, i), settings.measure, arena);
        if (number(json_array_get(given, i), "row") == number(json_array_get(given, i + 1), "row")) continue;
        rows[count++] = evd_meta_rows_combine(&rows[first], i + 1 - first, arena);
        first = i + 1;
    }
    return evd_meta_analyse(settings, rows, count, arena);
}

static void write_fit(const struct evd_meta_fit *fit, struct evd_buffer *out) {
    assert(fit->status != EVD_META_NOT_CONVERGED);
    evd_buffer_print(out, "c(fitted=%d,b=%.17g,se=%.17g,zval=%.17g,pval=%.17g,ci.lb=%.17g,ci.ub=%.17g,",
                     fit->status == EVD_META_FITTED, fit->estimate, fit->se, fit->statistic, fit->p,
                     fit->interval.lower, fit->interval.upper);
    evd_buffer_print(out,
                     "QE=%.17g,QEp=%.17g,I2=%.17g,tau2=%.17g,tau2.lb=%.17g,tau2.ub=%.17g,pi.lb=%.17g,pi.ub=%.17g),\n",
                     fit->heterogeneity.q, fit->heterogeneity.p, fit->i2, fit->tau2, fit->tau2_interval.lower,
                     fit->tau2_interval.upper, fit->prediction.lower, fit->prediction.upper);
}

static void write_numbers(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct evd_meta_result *result = report->result;
    evd_buffer_print(out, "list(fit=");
    write_fit(&result->overall, out);
    evd_buffer_print(out, "rows=rbind(");
    for (const struct evd_meta_row_result *row = result->row_results; row < result->row_results + result->row_count;
         row++)
        if (row->effect.estimability == EVD_META_ESTIMABLE)
            evd_buffer_print(out, "c(yi=%.17g,vi=%.17g,weight=%.17g),\n", row->effect.estimate, row->effect.variance,
                             row->weight);
    evd_buffer_print(out, "NULL),without=rbind(");
    for (size_t i = 0; i < result->row_count; i++)
        if (result->row_results[i].without.row_count > 0) write_fit(&result->row_results[i].without, out);
    evd_buffer_print(out, "NULL),subtotals=rbind(");
    for (size_t i = 0; i < result->subgroup_count; i++)
        if (result->subgroups[i].fit.row_count > 0) write_fit(&result->subgroups[i].fit, out);
    evd_buffer_print(out, "NULL),between=c(%.17g,%.17g,%zu),egger=c(%.17g,%.17g,%.17g,%zu))\n", result->subgroup_test.q,
                     result->subgroup_test.p, result->subgroup_test.df, result->egger.intercept, result->egger.t,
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
    for (size_t i = 0; argc == 2 && i < sizeof formats / sizeof *formats; i++)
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
