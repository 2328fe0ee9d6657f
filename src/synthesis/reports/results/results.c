#include "synthesis/reports/results/results.h"
#include "evidenced/synthesis/reports/stored/protocol.h"
#include "synthesis/reports/reader/export_read.h"

#include <assert.h>

enum { MOST_FIGURE_JUDGEMENTS = 50000 };

struct evd_outcome evd_results_begin(struct evd_results *results, struct evd_arena *scratch) {
    const struct evd_result_format *format = results->format;
    const struct evd_result_form *form = results->form;
    if (format->needs_effects && !form->effects.has_results)
        return evd_not_found("No question of this form measures events or a mean, or another result. Set what its "
                             "questions measure, and publish it again.");
    if (format->needs_judgements && form->bias.count == 0)
        return evd_not_found(
            "No question of this form is a risk-of-bias judgement. Set what its questions measure, and "
            "publish it again.");
    if (format->needs_columns && !evd_result_columns(&form->dataset, form->definition, &results->columns))
        return evd_size_exceeded(scratch, EVD_LIMIT_EXPORT_COLUMNS, "columns in an export");
    return evd_ok();
}

struct evd_outcome evd_results_refuse_size(const struct evd_results *results, struct evd_arena *scratch) {
    if (results->figure_judgements <= MOST_FIGURE_JUDGEMENTS) return evd_ok();
    return evd_size_exceeded(scratch, MOST_FIGURE_JUDGEMENTS, "judgements in a figure");
}

bool evd_results_next_row(struct evd_results_page *page) {
    if (page->row++ < page->results->rows_written) return false;
    page->is_full = page->writer.csv.buffer->size_bytes >= EVD_LIMIT_EXPORT_PIECE;
    page->results->rows_written += !page->is_full;
    return !page->is_full;
}

bool evd_results_add(struct evd_results *results, const struct evd_result_study *study,
                     const struct evd_export_sheet *sheet, struct evd_buffer *out) {
    const struct evd_result_format *format = results->format;
    struct evd_results_page page = {
        .results = results, .form = results->form, .arena = out->arena, .writer = evd_sheet_paper_writer(sheet, out)};
    if (!results->has_header && format->header != NULL) {
        evd_sheet_start(sheet, out);
        format->header(&page);
        evd_sheet_end_row(&page.writer);
    }
    results->has_header = true;
    if (study != NULL && format->study != NULL) format->study(&page, study);
    if (study == NULL && format->end != NULL) format->end(&page);
    if (!page.is_full) results->rows_written = 0;
    return !page.is_full;
}

/* A file on its own. The first run reads the report, each run sends a batch, and a last one ends the file. */

struct sending {
    struct evd_report *report;
    struct evd_results *results;
    struct evd_gold_batch batch;
};

static struct evd_outcome begin(struct evd_call *call, const struct evd_result_format *format, struct sending *state) {
    /* The studies decide whether there are columns for figures and marks. */
    bool needs_studies = format->study != NULL || format->needs_columns;
    unsigned parts = needs_studies ? EVD_REPORT_RESULTS : EVD_REPORT_COLUMNS;
    if (needs_studies && !format->names_others) parts |= EVD_REPORT_INCLUDED_ONLY;
    if (needs_studies && (format->needs_effects || format->needs_columns)) parts |= EVD_REPORT_MARKS;
    if (needs_studies && format->needs_effects) parts |= EVD_REPORT_CRITICAL_EFFECTS;
    if (evd_uuid_is_nil(call->ids.form)) return evd_outcome_of(EVD_NOT_FOUND);
    struct evd_outcome outcome = evd_export_report_read(call, parts, &state->report);
    if (outcome.code != EVD_OK) return outcome;
    assert(state->report->form_count >= 1);
    struct evd_arena *arena = state->report->request.arena;
    state->results = EVD_NEW(arena, struct evd_results);
    *state->results = (struct evd_results){.format = format, .form = &state->report->forms->results, .arena = arena};
    if (format->study == NULL) state->results->cursor.next = state->report->forms->studies.count;
    state->results->is_for_journal = evd_call_argument(call, &evd_parameter_journal).number != 0;
    if (format->needs_scope) {
        struct evd_protocol protocol;
        outcome = evd_protocol_read(call, state->report->request.stamp, EVD_PROTOCOL_STATEMENTS, &protocol);
        if (outcome.code != EVD_OK) return outcome;
        state->results->scope = evd_review_scope_of(protocol.statements, arena);
    }
    return evd_results_begin(state->results, evd_call_arena(call));
}

void evd_results_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct sending *state = EVD_CALL_STATE(call, sending);
    *state = (struct sending){.report = stream->part.report, .results = stream->part.results};
    state->batch.outcome = state->report == NULL ? begin(call, stream->part.source->results, state)
                                                 : evd_results_refuse_size(state->results, evd_call_arena(call));
    if (state->batch.outcome.code == EVD_OK)
        state->batch = evd_gold_batch_read(call, state->report, state->report->forms, state->results->cursor);
}

struct evd_outcome evd_results_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct sending *state = call->state;
    (void)stream;
    return state->batch.outcome;
}

bool evd_results_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct sending *state = call->state;
    struct evd_results *results = stream->part.results = state->results;
    stream->part.report = state->report;
    if (state->batch.count == 0) return !evd_results_add(results, NULL, &stream->sheet, out);
    for (size_t i = 0; i < state->batch.count; i++)
        if (!evd_results_add(results, &state->batch.studies[i], &stream->sheet, out)) {
            results->cursor = (struct evd_gold_cursor){.next = results->cursor.next + i};
            return true;
        }
    results->cursor = state->batch.after;
    return true;
}
