/* readings.csv: one row for each reading of a language model that is not hidden. */
#include "evidenced/workflow/readings.h"
#include "evidenced/workflow/study_update.h"
#include "export/stream/stream.h"

enum { PAGE_RECORDS = 100 };

struct page {
    const struct evd_reading *const *readings;
    size_t count;
    const struct evd_study *studies[PAGE_RECORDS];
    const struct evd_model_run *runs[PAGE_RECORDS];
    enum evd_screening_result results[PAGE_RECORDS];
};

/* The cursor holds the last reading's run and random key. */
static void readings_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct page *page = EVD_CALL_STATE(call, page);
    const struct evd_study_cursor after = stream->part.after;
    const struct evd_value position[] = {{.kind = EVD_VALUE_UUID, .uuid = after.id},
                                         {.kind = EVD_VALUE_I64, .i64 = after.added_at}};
    const struct evd_scan scan = {
        .index = EVD_INDEX_readings, .after = evd_uuid_is_nil(after.id) ? NULL : position, .limit = PAGE_RECORDS};
    evd_reader_scan(call, &scan, &page->readings, &page->count);
    for (size_t i = 0; i < page->count; i++) {
        EVD_WANT(call, STUDY, page->readings[i]->study, &page->studies[i]);
        EVD_WANT(call, MODEL_RUN, page->readings[i]->run, &page->runs[i]);
    }
    const struct evd_workflow *workflow = evd_workflow_read(call);
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_model_run *run = page->runs[i];
        if (run == NULL) continue;
        const enum evd_screening_result result =
            evd_model_run_result(run, workflow, page->studies[i], evd_call_arena(call));
        page->results[i] = evd_reading_result(page->readings[i], result);
    }
}

static void write_row(struct evd_sheet_writer *writer, const struct evd_model_run *run,
                      const struct evd_reading *reading, enum evd_screening_result result) {
    evd_sheet_id(writer, run->base.id);
    evd_sheet_text(writer, reading->model.size_bytes > 0 ? reading->model : run->model);
    evd_sheet_time(writer, reading->read_at);
    evd_sheet_text(writer, evd_name_text(&evd_names_screening_result, reading->outcome));
    evd_sheet_text(writer, evd_name_text(&evd_names_reading_answer, reading->answer));
    evd_sheet_text(writer, reading->reason);
    evd_sheet_text(writer, reading->sentence);
    evd_sheet_text(writer, evd_name_text(&evd_names_reading_failure, reading->failure));
    evd_sheet_text(writer,
                   evd_name_text(&evd_names_second_look, evd_name_of((int)evd_second_look_of(reading, result))));
    evd_sheet_id(writer, reading->reviewed_by);
    evd_sheet_text(writer, reading->review_note);
    evd_sheet_end_row(writer);
}

static bool readings_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct page *page = call->state;
    struct evd_export_part *part = &stream->part;
    struct evd_sheet_writer writer = evd_export_study_page_start(
        stream, out, "runId,model,readAt,outcomeBefore,answer,reason,sentence,failure,secondLook,reviewedBy,note");
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_reading *reading = page->readings[i];
        part->after = (struct evd_study_cursor){.id = reading->run, .added_at = reading->random_key + 1};
        if (page->runs[i] == NULL || page->results[i] == EVD_SCREENING_PENDING) continue;
        evd_export_study_cells(&writer, part, page->studies[i]);
        write_row(&writer, page->runs[i], reading, page->results[i]);
        part->records++;
    }
    return page->count == PAGE_RECORDS;
}

const struct evd_export_source evd_source_readings = {.read = readings_read, .write = readings_write};
