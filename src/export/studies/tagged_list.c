#include "evidenced/export/studies/tagged_list.h"

#include "evidenced/domain/results/dataset.h"
#include "evidenced/formats/references/reference_write.h"
#include "export/studies/studies.h"

#include <assert.h>

/* Carried from run to run, in the call's arena. */
struct tagged_list {
    struct evd_export_sheet sheet;
    struct evd_study_cursor after;
    bool is_ris, has_started, has_sources;
};

struct evd_tagged_rows evd_tagged_list_read(struct evd_call *call) {
    struct tagged_list *list = call->stream.carried;
    evd_reader_fetch(call);
    if (list == NULL) {
        list = EVD_NEW(call->arena, struct tagged_list);
        list->is_ris = strcmp(call->command->content_type, EVD_EXPORT_RIS_TYPE) == 0;
        evd_sheet_init(&list->sheet, call);
        call->stream.carried = list;
    }
    if (list->sheet.is_staged) return (struct evd_tagged_rows){0};
    struct evd_study_batch batch = evd_study_batch_read(call, list->after);
    struct evd_tagged_row *rows = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_tagged_row, batch.count);
    for (size_t i = 0; i < batch.count; i++)
        rows[i].study = batch.items[i];
    for (size_t i = 0; list->is_ris && i < batch.count; i++)
        EVD_WANT(call, CITATION, rows[i].study->other_fields_from, &rows[i].citation);
    evd_reader_fetch(call);
    return (struct evd_tagged_rows){.items = rows, .count = batch.count, .has_more = batch.has_more};
}

struct evd_outcome evd_tagged_list_refuse(struct evd_call *call) {
    struct tagged_list *list = call->stream.carried;
    assert(list != NULL);
    return list->sheet.is_staged ? evd_sheet_refuse(&list->sheet, call) : evd_ok();
}

static void write_start(const struct tagged_list *list, struct evd_sheet_writer *writer) {
    evd_sheet_start(&list->sheet, writer->csv.buffer);
    if (list->is_ris) return;
    for (size_t i = 0; i < EVD_REFERENCE_COLUMNS; i++)
        evd_sheet_header(writer, evd_reference_column_name(i));
    evd_sheet_header(writer, list->has_sources ? "tags,sources" : "tags");
    evd_sheet_end_row(writer);
}

static void write_row(const struct tagged_list *list, struct evd_sheet_writer *writer,
                      const struct evd_tagged_row *row) {
    const struct evd_answer_value tags = {.kind = EVD_ANSWER_TEXTS, .texts = row->tags};
    const struct evd_texts lists[] = {row->tags, row->sources};
    struct evd_buffer *out = writer->csv.buffer;
    if (list->is_ris)
        evd_reference_write_ris(row->study, evd_other_fields_of(row->citation, row->shows_notes, out->arena),
                                evd_dataset_value_text(&tags, out->arena), out);
    else
        evd_export_reference_row(writer, row->study, lists, list->has_sources ? 2 : 1);
}

void evd_tagged_list_send(struct evd_call *call, struct evd_tagged_rows rows) {
    struct tagged_list *list = call->stream.carried;
    struct evd_buffer out;
    assert(list != NULL);
    evd_buffer_init(&out, evd_call_arena(call), 64 * EVD_KIB);
    struct evd_sheet_writer writer = evd_sheet_writer(&list->sheet, &out);
    list->has_sources = rows.has_sources;
    if (!list->has_started) write_start(list, &writer);
    list->has_started = true;
    size_t done = 0;
    for (; done < rows.count && out.size_bytes < EVD_LIMIT_EXPORT_PIECE; done++) {
        const struct evd_tagged_row *row = &rows.items[done];
        if (row->is_chosen) write_row(list, &writer, row);
        list->after = (struct evd_study_cursor){.added_at = row->study->added_at, .id = row->study->base.id};
    }
    evd_sheet_send(&list->sheet, call, evd_buffer_text(&out), done < rows.count || rows.has_more);
}
