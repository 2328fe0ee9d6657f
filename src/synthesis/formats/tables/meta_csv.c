/* Only rows have yi and vi. Where they may share participants, in_total marks those that can be pooled. */
#include "evidenced/synthesis/formats/tables/meta_csv.h"
#include "evidenced/formats/csv_write.h"
#include "evidenced/synthesis/domain/conversion/choices.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"

#include <math.h>

/* The heading goes through the same code as the other lines, so their columns cannot differ. */
struct table {
    struct evd_csv_writer writer;
    const struct evd_meta_report *report;
    bool is_heading, has_figures, has_stated_sizes, has_covariates, has_conversions;
};

struct line {
    const char *type;
    struct evd_text label, reason;
    const struct evd_meta_row *row; /* each of these may be NULL */
    const struct evd_meta_data *data;
    const struct evd_meta_row_result *computed;
    const struct evd_meta_row_detail *detail;
    struct evd_text time;
    bool is_in_total;
};

static void put_text(struct table *table, const char *column, struct evd_text text) {
    evd_csv_write_cell(&table->writer, table->is_heading ? evd_text_from(column) : text);
}

static void put_number(struct table *table, const char *column, bool is_present, double number) {
    char digits[32] = "";
    if (is_present && isfinite(number)) (void)snprintf(digits, sizeof digits, "%.12g", evd_meta_bounded(number));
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
    const struct evd_meta_row_result *row =
        line->computed != NULL ? line->computed
                               : &(struct evd_meta_row_result){.effect.estimability = EVD_META_UNUSABLE};
    bool has_effect = row->effect.estimability == EVD_META_ESTIMABLE, has_rest = row->without.status == EVD_META_FITTED;
    put_number(table, "zero_cell_corrected", has_effect, row->effect.is_corrected);
    put_number(table, "yi", has_effect, row->effect.estimate);
    put_number(table, "vi", has_effect, row->effect.variance);
    put_number(table, "estimate", has_effect, row->shown.estimate);
    put_number(table, "ci_lower", has_effect, row->shown.lower);
    put_number(table, "ci_upper", has_effect, row->shown.upper);
    put_number(table, "weight_percent", row->has_weight, row->weight);
    put_number(table, "without_estimate", has_rest, row->without.shown.estimate);
    put_number(table, "without_ci_lower", has_rest, row->without.shown.lower);
    put_number(table, "without_ci_upper", has_rest, row->without.shown.upper);
}

static void put_moderators(struct table *table, const struct evd_meta_row *row) {
    const struct evd_meta_settings *settings = &table->report->result->settings;
    struct evd_arena *arena = table->writer.buffer->arena;
    for (size_t i = 0; i < settings->moderator_count; i++) {
        const struct evd_meta_moderator *moderator = &settings->moderators[i];
        const char *column =
            table->is_heading ? EVD_META_PRINT(arena, "moderator: %s", evd_meta_name(moderator->name, "", arena)) : "";
        const struct evd_meta_value value =
            row == NULL || row->moderators == NULL ? ((struct evd_meta_value){0}) : row->moderators[i];
        if (moderator->is_numeric)
            put_number(table, column, value.is_present, value.number);
        else
            put_text(table, column, value.is_present ? value.choice : EVD_TEXT(""));
    }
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
    if (report->result->is_within_subgroups) {
        put_text(table, "time", line.time);
        put_number(table, "in_total", line.computed != NULL, line.is_in_total);
    }
    put_moderators(table, line.row);
    const struct evd_meta_row_detail detail = line.detail != NULL ? *line.detail : (struct evd_meta_row_detail){0};
    if (table->has_stated_sizes) put_number(table, "reported_n", detail.stated_size > 0, detail.stated_size);
    if (table->has_covariates) put_text(table, "adjusted_for", detail.adjusted_for);
    if (table->has_conversions)
        put_text(table, "conversions",
                 evd_conversion_cell(line.computed != NULL && line.row != NULL ? line.row->conversions : 0, arena));
    if (evd_meta_model_of(&report->result->settings)->is_correlated)
        put_number(table, "sample", line.row != NULL, line.row != NULL ? (double)line.row->sample : 0);
    evd_csv_write_end(&table->writer);
}

/* The row, and then any experiments that it combines. */
static void put_row(struct table *table, struct line line) {
    const struct evd_meta_row *row = line.row;
    enum evd_meta_estimability estimability = line.computed->effect.estimability;
    line.label = row->label;
    line.reason = evd_text_from(evd_meta_estimability_reason(estimability));
    line.data = &row->data;
    line.is_in_total &= estimability == EVD_META_ESTIMABLE;
    put_line(table, line);
    for (size_t i = 0; i < row->experiment_count; i++)
        put_line(table,
                 (struct line){.type = "experiment", .label = row->label, .row = row, .data = &row->experiments[i]});
}

void evd_meta_write_csv(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct table table = {.report = report,
                          .is_heading = true,
                          .has_figures = evd_meta_has_mark(report, EVD_META_MARK_FIGURE),
                          .has_conversions = evd_meta_has_mark(report, EVD_META_MARK_CONVERTED)};
    for (size_t i = 0; report->details != NULL && i < report->result->row_count; i++) {
        table.has_stated_sizes |= report->details[i].stated_size > 0;
        table.has_covariates |= report->details[i].adjusted_for.size_bytes > 0;
    }
    evd_csv_writer_init(&table.writer, out, true);
    table.writer.is_printable = true;
    put_line(&table, (struct line){0});
    table.is_heading = false;
    const struct evd_meta_result *result = report->result;
    for (size_t i = 0; i < result->row_count; i++)
        put_row(&table, (struct line){.type = "row",
                                      .row = &result->rows[i],
                                      .computed = &result->row_results[i],
                                      .detail = report->details == NULL ? NULL : &report->details[i],
                                      .time = evd_text_from(evd_meta_row_times(report, i, out->arena)),
                                      .is_in_total = !result->is_within_subgroups});
    for (size_t i = 0; result->total_row_results != result->row_results && i < result->total_row_count; i++)
        put_row(&table, (struct line){.type = "totalRow",
                                      .row = &result->total_rows[i],
                                      .computed = &result->total_row_results[i],
                                      .is_in_total = true});
    for (size_t i = 0; i < report->omission_count; i++)
        put_line(&table, (struct line){.type = "omitted",
                                       .label = report->omissions[i].label,
                                       .reason = report->omissions[i].reason});
    for (size_t i = 0; i < report->note_count; i++)
        put_line(&table,
                 (struct line){.type = "note", .label = report->notes[i].label, .reason = report->notes[i].reason});
}
