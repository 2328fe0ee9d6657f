#include "export/studies/studies.h"

#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/formats/references/reference_write.h"
#include "evidenced/formats/spreadsheet.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/screening_history.h"

static const struct evd_study_removal *removal_at_cut(struct evd_call *call, const struct evd_study *study) {
    if (study->event_count == 0) return NULL;
    if (evd_cut_holds(call, &study->base)) return study->removed;
    struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study->base.id};
    struct evd_scan scan = {.index = EVD_INDEX_events_of_study, .equal = &id, .equal_count = 1};
    const struct evd_study_event *event = evd_cut_latest(call, scan, offsetof(struct evd_record, stamp));
    return event == NULL ? NULL : evd_study_removal_of(event, evd_call_arena(call));
}

static bool follows(struct evd_study_cursor study, struct evd_study_cursor after) {
    if (evd_uuid_is_nil(after.id)) return true;
    return study.added_at != after.added_at ? study.added_at > after.added_at
                                            : evd_uuid_compare(study.id, after.id) > 0;
}

/* The next studies that may have a row. */
static struct evd_study_batch candidates_read(struct evd_call *call, const struct evd_export_stream *stream) {
    const struct evd_notable_studies *notable = stream->archive == NULL ? NULL : evd_archive_notable_studies(stream);
    if (!stream->part.source->table->is_sparse || notable == NULL || !notable->is_complete)
        return evd_study_batch_read(call, stream->part.after);
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, call->page.limit);
    size_t at = 0, count = 0;
    for (; at < notable->count && count < call->page.limit; at++)
        if (follows(notable->items[at], stream->part.after))
            EVD_WANT(call, STUDY, notable->items[at].id, &studies[count++]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (studies[i] == NULL) return evd_study_batch_read(call, stream->part.after); /* deleted since */
    return (struct evd_study_batch){.items = studies, .count = count, .has_more = at < notable->count};
}

static bool notes_studies(const struct evd_export_stream *stream) {
    return stream->archive != NULL && stream->part.source->table->notes_studies;
}

static void note(struct evd_call *call, struct evd_notable_studies *notable, const struct evd_study_entry *entry) {
    enum { MOST_NOTABLE = 16384 };
    if (entry->removal == NULL && evd_uuid_is_nil(entry->main_report) && !entry->has_rare_decisions &&
        entry->retrieval.value == EVD_NONE_OF_retrieval_status)
        return;
    notable->has_overflowed |= notable->count == MOST_NOTABLE;
    if (!notable->has_overflowed)
        *EVD_LIST_APPEND(call->arena, *notable) =
            (struct evd_study_cursor){entry->study->added_at, entry->study->base.id};
}

void evd_study_table_read(struct evd_call *call, const struct evd_export_stream *stream) {
    const struct evd_study_table *table = stream->part.source->table;
    struct evd_study_export_page *page = EVD_CALL_STATE(call, evd_study_export_page);
    struct evd_study_batch batch = candidates_read(call, stream);
    int64_t cut_ms = evd_stamp_ms(call->cut.stamp);
    page->entries = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_study_entry, batch.count);
    for (; page->count < batch.count && batch.items[page->count]->added_at <= cut_ms; page->count++) {
        struct evd_study_entry *entry = &page->entries[page->count];
        entry->study = batch.items[page->count];
        if (entry->study->extended_at > cut_ms || entry->study->described_at > cut_ms) {
            const struct evd_study earlier = evd_study_extended_by(entry->study, cut_ms);
            entry->study = evd_arena_copy(evd_call_arena(call), &earlier, sizeof earlier);
        }
        entry->removal = removal_at_cut(call, entry->study);
        entry->main_report = evd_link_main_at(entry->study, call->cut.stamp);
        if (notes_studies(stream)) entry->retrieval = evd_study_retrieval_at(call, entry->study, call->cut.stamp);
        entry->is_exported =
            !evd_study_was_undone(entry->study, cut_ms) && (entry->removal == NULL || table->lists_removed);
    }
    page->has_more = batch.has_more && page->count == batch.count;
    if (table->read != NULL) table->read(call, &stream->part, page);
}

struct evd_outcome evd_study_table_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct evd_study_export_page *page = call->state;
    (void)stream;
    return evd_outcome_of(page->is_corrupt ? EVD_STORE_IS_CORRUPT : EVD_OK);
}

bool evd_study_table_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    struct evd_study_export_page *page = call->state;
    struct evd_export_part *part = page->part = &stream->part;
    const struct evd_study_table *table = part->source->table;
    struct evd_notable_studies *notable = notes_studies(stream) ? evd_archive_notable_studies(stream) : NULL;
    size_t done = 0;
    stream->sheet.is_editable = table->is_editable;
    page->writer = evd_sheet_writer(&stream->sheet, out);
    if (!part->has_header) evd_sheet_start(&stream->sheet, out);
    if (!part->has_header && table->header != NULL) {
        table->header(page);
        evd_sheet_end_row(&page->writer);
    }
    part->has_header = true;
    for (; done < page->count && out->size_bytes < EVD_LIMIT_EXPORT_PIECE; done++) {
        const struct evd_study_entry *entry = &page->entries[done];
        if (entry->is_exported) part->records += (int64_t)table->rows(page, entry);
        if (notable != NULL) note(call, notable, entry);
        part->after = (struct evd_study_cursor){entry->study->added_at, entry->study->base.id};
    }
    const bool has_more = done < page->count || page->has_more;
    if (notable != NULL) notable->is_complete = !has_more && !notable->has_overflowed;
    return has_more;
}

static void references_header(struct evd_study_export_page *page) {
    for (size_t i = 0; i < EVD_REFERENCE_COLUMNS; i++)
        evd_sheet_header(&page->writer, evd_reference_column_name(i));
}

/* Writes what fits in a cell, and returns the text of the cell that must continue it, if any. */
static struct evd_text write_start(struct evd_sheet_writer *writer, const char *column, struct evd_text text) {
    struct evd_arena *arena = writer->csv.buffer->arena;
    if (evd_sheet_fitting(writer, text, 0).size_bytes == text.size_bytes) {
        evd_sheet_text(writer, text);
        return EVD_TEXT("");
    }
    struct evd_text start = evd_sheet_fitting(writer, text, strlen(EVD_CELL_CONTINUES));
    struct evd_text rest = {text.bytes + start.size_bytes, text.size_bytes - start.size_bytes};
    evd_sheet_text(writer, evd_text_print(arena, EVD_TEXT_FMT EVD_CELL_CONTINUES, EVD_TEXT_ARG(start)));
    return evd_text_print(arena, EVD_CELL_CONTINUATION EVD_TEXT_FMT, column, EVD_TEXT_ARG(rest));
}

void evd_export_reference_row(struct evd_sheet_writer *writer, const struct evd_study *study,
                              const struct evd_texts *lists, size_t list_count) {
    struct evd_text continuations[EVD_REFERENCE_COLUMNS] = {{0}};
    writer->csv.is_reversible = true;
    for (size_t i = 0; i < EVD_REFERENCE_COLUMNS; i++) {
        struct evd_text cell = evd_reference_cell(study, i, writer->csv.buffer->arena);
        if (strcmp(evd_reference_column_name(i), "year") == 0)
            evd_sheet_number(writer, cell);
        else
            continuations[i] = write_start(writer, evd_reference_column_name(i), cell);
    }
    for (size_t i = 0; i < list_count; i++)
        evd_sheet_list(writer, lists[i]);
    for (size_t i = 0; i < EVD_REFERENCE_COLUMNS; i++)
        while (continuations[i].size_bytes > 0)
            continuations[i] = write_start(writer, evd_reference_column_name(i), continuations[i]);
    evd_sheet_end_row(writer);
}

static size_t reference_row(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    evd_export_reference_row(&page->writer, entry->study, NULL, 0);
    return 1;
}

static size_t removed_reference_row(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    return entry->removal == NULL ? 0 : reference_row(page, entry);
}

static void ris_read(struct evd_call *call, const struct evd_export_part *part, struct evd_study_export_page *page) {
    (void)part;
    /* Not by each study's outcome, because an export as of one time must keep its bytes. */
    page->shows_notes = evd_open_work_is_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil());
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, CITATION, page->entries[i].study->other_fields_from, &page->entries[i].citation);
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++)
        if (page->entries[i].citation != NULL && page->entries[i].citation->added_at > evd_stamp_ms(call->cut.stamp))
            page->entries[i].citation = NULL;
}

static size_t ris_record(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    struct evd_buffer *out = page->writer.csv.buffer;
    evd_reference_write_ris(entry->study, evd_other_fields_of(entry->citation, page->shows_notes, out->arena),
                            EVD_TEXT(""), out);
    return 1;
}

static void status_header(struct evd_study_export_page *page) {
    evd_export_study_header(&page->writer, page->part);
    evd_sheet_header(&page->writer, "addedAt,importId,status,mergedInto,reason");
}

static size_t status_row(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    static const struct evd_study_removal none;
    const struct evd_study_removal *removal = entry->removal == NULL ? &none : entry->removal;
    const char *status = evd_uuid_is_nil(removal->merged_into) ? "removed" : "merged";
    evd_export_study_cells(&page->writer, page->part, entry->study);
    evd_sheet_time(&page->writer, entry->study->added_at);
    evd_sheet_id(&page->writer, entry->study->imported_by);
    evd_sheet_text(&page->writer, evd_text_from(entry->removal == NULL ? "active" : status));
    evd_sheet_id(&page->writer, removal->merged_into);
    evd_sheet_text(&page->writer, removal->reason);
    evd_sheet_end_row(&page->writer);
    return 1;
}

EVD_STUDY_SOURCE(references, .is_editable = true, .header = references_header, .rows = reference_row);
EVD_STUDY_SOURCE(removed_references, .is_sparse = true, .lists_removed = true, .header = references_header,
                 .rows = removed_reference_row);
EVD_STUDY_SOURCE(references_ris, .read = ris_read, .rows = ris_record);
EVD_STUDY_SOURCE(studies, .lists_removed = true, .header = status_header, .rows = status_row);
