/* Only the lines of rows have yi and vi, so pooling the whole file counts nobody twice. */
#include "evidenced/formats/csv_write.h"
#include "formats/meta_text.h"

#include <math.h>

/* The heading goes through the same code as the other lines, so their columns cannot differ. */
struct table {
    struct evd_csv_writer writer;
    const struct evd_meta_report *report;
    bool is_heading, has_figures;
};

struct line {
    const char *type;
    struct evd_text label, reason;
    const struct evd_meta_row *row; /* each of these may be NULL */
    const struct evd_meta_data *data;
    const struct evd_meta_row_result *computed;
};

static void put_text(struct table *table, const char *column, struct evd_text text) {
    evd_csv_write_cell(&table->writer, table->is_heading ? evd_text_from(column) : text);
}

static void put_number(struct table *table, const char *column, bool is_present, double number) {
    char digits[32] = "";
    if (is_present && isfinite(number)) (void)snprintf(digits, sizeof digits, "%.12g", number);
    table->writer.as_shown = false; /* -1e-05 is no formula */
    put_text(table, column, evd_text_from(digits));
    table->writer.as_shown = true;
}

static void put_data(struct table *table, const struct line *line) {
    const struct evd_meta_data *data = line->data != NULL ? line->data : &(struct evd_meta_data){0};
    bool is_row = line->computed != NULL, has_data = line->data != NULL;
    size_t combined = is_row ? line->row->experiment_count : 0;
    bool is_raw = has_data && combined == 0, is_reported = is_raw && data->kind == EVD_META_ESTIMATE;
    struct evd_meta_input inputs[EVD_META_MAX_INPUTS];
    size_t count = evd_meta_inputs(table->report->result->settings.measure, data, inputs);
    for (size_t i = 0; i < count; i++)
        put_number(table, inputs[i].name, is_raw, inputs[i].value);
    put_number(table, "reported_yi", is_reported, data->estimate);
    put_number(table, "reported_sei", is_reported, data->se);
    put_number(table, "reversed", has_data, data->is_reversed);
    put_number(table, "combined_arms", has_data, data->has_combined_arms);
    put_number(table, "design_effect", is_raw && data->design_effect > 0, data->design_effect);
    put_number(table, "experiments", is_row, fmax((double)combined, 1));
}

static void put_effect(struct table *table, const struct line *line) {
    const struct evd_meta_result *result = table->report->result;
    const struct evd_meta_row_result *row =
        line->computed != NULL ? line->computed
                               : &(struct evd_meta_row_result){.effect.estimability = EVD_META_UNUSABLE};
    enum evd_meta_measure measure = result->settings.measure;
    bool has_effect = row->effect.estimability == EVD_META_ESTIMABLE, has_rest = row->without.status == EVD_META_FITTED;
    put_number(table, "zero_cell_corrected", has_effect, row->effect.is_corrected);
    put_number(table, "yi", has_effect, row->effect.estimate);
    put_number(table, "vi", has_effect, row->effect.variance);
    put_number(table, "estimate", has_effect, evd_meta_to_natural(measure, row->effect.estimate));
    put_number(table, "ci_lower", has_effect, evd_meta_to_natural(measure, row->interval.lower));
    put_number(table, "ci_upper", has_effect, evd_meta_to_natural(measure, row->interval.upper));
    put_number(table, "weight_percent", has_effect && result->overall.status == EVD_META_FITTED, row->weight);
    put_number(table, "without_estimate", has_rest, evd_meta_to_natural(measure, row->without.estimate));
    put_number(table, "without_ci_lower", has_rest, evd_meta_to_natural(measure, row->without.interval.lower));
    put_number(table, "without_ci_upper", has_rest, evd_meta_to_natural(measure, row->without.interval.upper));
}

static void put_line(struct table *table, struct line line) {
    const struct evd_meta_report *report = table->report;
    struct evd_arena *arena = table->writer.buffer->arena;
    char id[EVD_UUID_TEXT_BYTES + 1] = "";
    if (line.row != NULL) evd_uuid_format(line.row->study_id, id);
    put_text(table, "type", evd_text_from(line.type));
    put_text(table, "study_id", evd_text_from(id));
    put_text(table, "study", line.label);
    put_text(table, "subgroup", line.row != NULL ? line.row->subgroup : EVD_TEXT(""));
    put_text(table, "measure", evd_text_from(evd_meta_measure_info(report->result->settings.measure)->name));
    put_data(table, &line);
    put_effect(table, &line);
    put_text(table, "reason", line.reason);
    for (size_t i = 0; i < report->bias_column_count; i++) {
        const char *column = table->is_heading
                                 ? EVD_META_PRINT(arena, "bias: %s", evd_meta_name(report->bias_columns[i], "", arena))
                                 : "";
        bool is_judged = line.row != NULL && line.row->judgements != NULL;
        put_text(table, column, evd_text_from(is_judged ? evd_judgement_name(line.row->judgements[i]) : ""));
    }
    if (table->has_figures)
        put_number(table, "from_figure", line.computed != NULL, line.row != NULL && line.row->is_from_figure);
    evd_csv_write_end(&table->writer);
}

void evd_meta_write_csv(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct table table = {
        .report = report, .is_heading = true, .has_figures = evd_meta_has_mark(report, EVD_META_MARK_FIGURE)};
    evd_csv_writer_init(&table.writer, out, true);
    put_line(&table, (struct line){0});
    table.is_heading = false;
    for (size_t i = 0; i < report->result->row_count; i++) {
        const struct evd_meta_row *row = &report->result->rows[i];
        const struct evd_meta_row_result *computed = &report->result->row_results[i];
        struct evd_text reason = evd_text_from(evd_meta_estimability_reason(computed->effect.estimability));
        put_line(&table, (struct line){.type = "row",
                                       .label = row->label,
                                       .reason = reason,
                                       .row = row,
                                       .data = &row->data,
                                       .computed = computed});
        for (size_t at = 0; at < row->experiment_count; at++)
            put_line(&table, (struct line){
                                 .type = "experiment", .label = row->label, .row = row, .data = &row->experiments[at]});
    }
    for (size_t i = 0; i < report->omission_count; i++)
        put_line(&table, (struct line){.type = "omitted",
                                       .label = report->omissions[i].label,
                                       .reason = report->omissions[i].reason});
    for (size_t i = 0; i < report->note_count; i++)
        put_line(&table,
                 (struct line){.type = "note", .label = report->notes[i].label, .reason = report->notes[i].reason});
}
