/* The included studies and the full-text exclusions. The first run reads the report, and each run sends one batch. */
#include "evidenced/base/array.h"
#include "evidenced/domain/references/retraction_status.h"
#include "evidenced/formats/references/reference_write.h"
#include "evidenced/synthesis/domain/manuscript/retractions.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/reader/export_read.h"

#include <assert.h>

static void write_citation(struct evd_sheet_writer *writer, const struct evd_study *study, struct evd_text retraction) {
    const struct evd_text cells[] = {study->title, study->journal, study->volume, study->issue,
                                     study->pages, study->doi,     study->pmid,   retraction};
    evd_sheet_text(writer, study->authors);
    if (study->year == 0)
        evd_sheet_text(writer, EVD_TEXT(""));
    else
        evd_sheet_integer(writer, study->year);
    for (size_t i = 0; i < EVD_COUNT_OF(cells); i++)
        evd_sheet_text(writer, cells[i]);
    evd_sheet_end_row(writer);
}

static void write_label(struct evd_sheet_writer *writer, const struct evd_report_list *list,
                        const struct evd_labelled_study *study) {
    evd_sheet_text(writer, study->label);
    if (!list->is_of_exclusions) {
        evd_sheet_text(writer, evd_text_from(evd_uuid_is_nil(study->main_report) ? "Main" : "Additional"));
        return;
    }
    const struct evd_text *reason = evd_uuid_map_get(&list->reasons, study->id);
    assert(reason != NULL);
    evd_sheet_text(writer, evd_flow_label(*reason));
    evd_sheet_integer(writer, 1);
}

void evd_list_write_table(const struct evd_report_list *list, const struct evd_list_batch *batch,
                          struct evd_sheet_writer *writer) {
    static const struct evd_study no_study;
    if (batch->first == 0) {
        evd_sheet_header(writer, list->is_of_exclusions ? "Study,Reason for exclusion,Reports" : "Study,Report");
        evd_sheet_header(writer, "Authors,Year,Title,Journal,Volume,Issue,Pages,DOI,PMID,Retraction");
        evd_sheet_end_row(writer);
    }
    for (size_t i = 0; i < batch->count; i++) {
        write_label(writer, list, &list->studies.items[batch->first + i]);
        const struct evd_retraction_status status = evd_retraction_status_at(&batch->studies[i], batch->cut_ms);
        write_citation(writer, &batch->studies[i], evd_retraction_of_reference(status));
    }
    if (batch->first + batch->count < list->studies.count) return;
    for (const struct evd_external_exclusion *step = list->elsewhere; step != NULL; step = step->next) {
        evd_sheet_text(writer, EVD_TEXT("[Excluded elsewhere: add the references]"));
        evd_sheet_text(writer, step->reason);
        evd_sheet_integer(writer, step->count);
        write_citation(writer, &no_study, EVD_TEXT(""));
    }
}

void evd_list_write_ris(const struct evd_list_batch *batch, struct evd_buffer *out) {
    for (size_t i = 0; i < batch->count; i++)
        evd_reference_write_ris(&batch->studies[i], evd_other_fields_of(batch->citations[i], false, out->arena),
                                EVD_TEXT(""), out);
}

struct listing {
    struct evd_report *report;
    const struct evd_report_list *list;
    struct evd_list_batch batch;
};

static void list_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct listing *state = EVD_CALL_STATE(call, listing);
    state->report = stream->part.report;
    if (state->report == NULL) state->batch.outcome = evd_export_report_read(call, EVD_REPORT_LISTS, &state->report);
    if (state->batch.outcome.code != EVD_OK) return;
    state->list = stream->part.source == &evd_source_excluded ? &state->report->excluded : &state->report->included;
    if (stream->part.source == &evd_source_dropped) state->list = &state->report->dropped;
    state->batch = evd_list_batch_read(call, state->report, state->list, (size_t)stream->part.records);
}

static struct evd_outcome list_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct listing *state = call->state;
    (void)stream;
    return state->batch.outcome;
}

static bool list_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct listing *state = call->state;
    struct evd_sheet_writer writer = evd_sheet_paper_writer(&stream->sheet, out);
    if (state->batch.first == 0) evd_sheet_start(&stream->sheet, out);
    if (stream->part.source == &evd_source_included_ris)
        evd_list_write_ris(&state->batch, out);
    else
        evd_list_write_table(state->list, &state->batch, &writer);
    stream->part.report = state->report;
    stream->part.records += (int64_t)state->batch.count;
    return (size_t)stream->part.records < state->list->studies.count;
}

#define LIST                                                                                                           \
    { .read = list_read, .refuse = list_refuse, .write = list_write, .is_report = true }

const struct evd_export_source evd_source_included = LIST, evd_source_included_ris = LIST, evd_source_excluded = LIST,
                               evd_source_dropped = LIST;
