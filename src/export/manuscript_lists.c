/*
 * The included studies and the full-text exclusions, in the order of their labels.
 *
 * The runs count the flow if it is an update, read the labels, then the listed studies a page at a time, then the
 * exclusions that were made elsewhere.
 */
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/formats/reference_write.h"
#include "evidenced/records/bson.h"
#include "evidenced/workflow/screening_history.h"
#include "export/manuscript.h"
#include "export/study_labels.h"

#include <assert.h>

#define CITATION_COLUMNS "Authors,Year,Title,Journal,Volume,Issue,Pages,DOI,PMID"

/* Tags. */
enum { INCLUDED = 1, EXCLUDED, EXCLUDED_PREVIOUSLY };

/* Carried from run to run, in the file's arena. */
struct evd_study_list {
    struct evd_flow_reads update; /* zeroed unless there is a previous version */
    struct evd_study_labels labels;
    size_t next; /* among the labels */
};

struct row {
    size_t at; /* among the labels */
    const struct evd_study *study;
    struct evd_text reason;
};

struct list_page {
    struct evd_outcome outcome;
    struct evd_flow_rules rules;
    struct evd_flow_reads update; /* in the first run */
    struct evd_label_page labels;
    struct row *rows;
    size_t row_count, end;
    const struct evd_external_step *const *steps;
    bool *is_listed; /* parallel to `steps` */
    size_t step_count;
};

static uint8_t tag_of(const struct evd_export_stream *stream) {
    return stream->part.source == &evd_source_excluded ? EXCLUDED : INCLUDED;
}

static struct evd_flow_result classify(struct evd_call *call, const struct evd_flow_rules *rules,
                                       const struct evd_study *study) {
    if (evd_study_exists(study)) study = evd_screened_study_at(call, rules->workflow, study, call->cut.stamp);
    if (!evd_study_exists(study) || evd_study_is_merged(study)) return (struct evd_flow_result){.key = EVD_FLOW_NONE};
    return evd_flow_classify(rules, study, evd_call_arena(call));
}

static int compare_entries(const void *study, const void *entry) {
    return memcmp(study, entry, sizeof(evd_uuid));
}

/* Only what later runs need is copied: the tally is large, and a slow download would hold it outside any share. */
struct evd_flow_reads evd_manuscript_flow_read(struct evd_call *call, const struct evd_flow_rules *rules) {
    struct evd_arena *arena = &((struct evd_export_stream *)call->stream.carried)->part_arena;
    struct evd_flow_reads reads = evd_flow_read_at(call, rules, evd_manuscript_time(call));
    if (reads.outcome.code != EVD_OK) return reads;
    evd_arena_reset(arena);
    struct evd_image flow = evd_bson_encode(&evd_type_flow, reads.flow, arena);
    reads.flow = EVD_NEW(arena, struct evd_flow);
    if (evd_bson_decode(&evd_type_flow, flow.bson, flow.size_bytes, arena, reads.flow) != EVD_DECODED) abort();
    reads.entries = reads.previous_end_ms == 0 ? EVD_TEXT("") : evd_text_copy(arena, reads.entries);
    return reads;
}

bool evd_manuscript_is_previous(const struct evd_flow_reads *counted, evd_uuid study) {
    static const enum evd_flow_key totals[] = {EVD_FLOW_UNSCREENED, EVD_FLOW_SCREENED, EVD_FLOW_OTHER_UNSCREENED,
                                               EVD_FLOW_OTHER_SCREENED_OUT, EVD_FLOW_OTHER_SOUGHT};
    if (counted->previous_end_ms == 0) return false;
    const struct evd_flow_entry *first = (const void *)counted->entries.bytes;
    size_t count = counted->entries.size_bytes / sizeof *first;
    const struct evd_flow_entry *entry =
        count == 0 ? NULL : bsearch(&study, first, count, sizeof *first, compare_entries);
    if (entry == NULL) return true;
    while (entry > first && evd_uuid_equal(entry[-1].study, study))
        entry--;
    for (; entry < first + count && evd_uuid_equal(entry->study, study); entry++)
        for (size_t i = 0; i < sizeof totals / sizeof *totals; i++)
            if (evd_flow_adds_to(entry->key, totals[i])) return false;
    return true;
}

static void read_labels(struct evd_call *call, const struct evd_study_list *list, struct list_page *page) {
    page->labels = evd_study_labels_read(call, &list->labels);
    for (size_t i = 0; i < page->labels.count; i++) {
        struct evd_label_candidate *each = &page->labels.items[i];
        enum evd_flow_key key = classify(call, &page->rules, each->study).key;
        if (key == EVD_FLOW_INCLUDED) {
            each->tag = INCLUDED;
            each->main_report = evd_link_main_at(each->study, call->cut.stamp);
        }
        if (key == EVD_FLOW_EXCLUDED)
            each->tag =
                evd_manuscript_is_previous(&list->update, each->study->base.id) ? EXCLUDED_PREVIOUSLY : EXCLUDED;
    }
}

static void read_rows(struct evd_call *call, const struct evd_study_list *list, uint8_t tag, struct list_page *page) {
    page->rows = EVD_NEW_ARRAY(evd_call_arena(call), struct row, call->page.limit);
    for (page->end = list->next; page->end < list->labels.count && page->row_count < call->page.limit; page->end++) {
        if (list->labels.items[page->end].tag != tag) continue;
        struct row *row = &page->rows[page->row_count++];
        row->at = page->end;
        EVD_WANT(call, STUDY, list->labels.items[page->end].id, &row->study);
    }
    evd_reader_fetch(call);
    for (struct row *row = page->rows; row < page->rows + page->row_count; row++) {
        if (row->study == NULL) page->outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
        if (tag == EXCLUDED) row->reason = classify(call, &page->rules, row->study).reason;
    }
}

static void read_steps(struct evd_call *call, const struct evd_study_list *list, struct evd_study_cursor after,
                       struct list_page *page) {
    const struct evd_value time = {.kind = EVD_VALUE_TIME, .i64 = after.added_at};
    const struct evd_scan scan = {.index = EVD_INDEX_external_steps,
                                  .after = evd_uuid_is_nil(after.id) ? NULL : &time,
                                  .after_id = after.id,
                                  .limit = EVD_LIMIT_PAGE_DEFAULT};
    evd_reader_scan(call, &scan, &page->steps, &page->step_count);
    page->is_listed = EVD_NEW_ARRAY(evd_call_arena(call), bool, page->step_count);
    for (size_t i = 0; i < page->step_count; i++) {
        const struct evd_external_step *step = page->steps[i];
        int64_t begun_ms;
        page->is_listed[i] = step->kind.value == EVD_EXTERNAL_EXCLUDED && step->count > 0 &&
                             evd_flow_step_is_current(call, step, evd_manuscript_time(call).searches, &begun_ms) &&
                             begun_ms > list->update.previous_end_ms;
    }
}

static void read_update(struct evd_call *call, struct list_page *page) {
    if (evd_call_argument(call, &evd_parameter_previous).count == 0) return;
    page->update = evd_manuscript_flow_read(call, &page->rules);
    page->outcome = page->update.outcome;
}

static void list_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct list_page *page = EVD_CALL_STATE(call, list_page);
    const struct evd_study_list *list = stream->part.list;
    page->outcome = evd_flow_rules_read(call, call->cut.stamp, &page->rules);
    if (page->outcome.code != EVD_OK) return;
    if (list == NULL)
        read_update(call, page);
    else if (!list->labels.is_complete)
        read_labels(call, list, page);
    else if (list->next < list->labels.count)
        read_rows(call, list, tag_of(stream), page);
    else if (tag_of(stream) == EXCLUDED)
        read_steps(call, list, stream->part.after, page);
}

static struct evd_outcome list_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct list_page *page = call->state;
    if (page->outcome.code != EVD_OK || stream->part.list == NULL) return page->outcome;
    return evd_study_labels_refuse(call, &stream->part.list->labels, &page->labels);
}

static void write_citation(struct evd_sheet_writer *writer, const struct evd_study *study) {
    const struct evd_text cells[] = {study->title, study->journal, study->volume, study->issue,
                                     study->pages, study->doi,     study->pmid};
    evd_sheet_text(writer, study->authors);
    if (study->year == 0)
        evd_sheet_text(writer, EVD_TEXT(""));
    else
        evd_sheet_integer(writer, study->year);
    for (size_t i = 0; i < sizeof cells / sizeof *cells; i++)
        evd_sheet_text(writer, cells[i]);
    evd_sheet_end_row(writer);
}

static void write_reason(struct evd_sheet_writer *writer, struct evd_text reason, int64_t reports) {
    evd_sheet_text(writer, evd_flow_label(reason));
    evd_sheet_integer(writer, reports);
}

static void write_rows(struct evd_export_stream *stream, const struct list_page *page, int64_t cut_ms,
                       struct evd_sheet_writer *writer) {
    struct evd_study_list *list = stream->part.list;
    for (const struct row *row = page->rows; row < page->rows + page->row_count; row++) {
        list->next = row->at;
        if (writer->csv.buffer->size_bytes >= EVD_LIMIT_EXPORT_PIECE) return;
        if (stream->part.source == &evd_source_included_ris) {
            const struct evd_study study = evd_study_extended_by(row->study, cut_ms);
            evd_reference_write_ris(&study, writer->csv.buffer);
            continue;
        }
        evd_sheet_text(writer, list->labels.items[row->at].label);
        if (tag_of(stream) == EXCLUDED)
            write_reason(writer, row->reason, 1);
        else
            evd_sheet_text(
                writer,
                evd_text_from(evd_uuid_is_nil(list->labels.items[row->at].main_report) ? "Main" : "Additional"));
        write_citation(writer, row->study);
    }
    list->next = page->end;
}

static void write_steps(struct evd_export_stream *stream, const struct list_page *page,
                        struct evd_sheet_writer *writer) {
    static const struct evd_study no_study;
    for (size_t i = 0; i < page->step_count; i++) {
        stream->part.after = (struct evd_study_cursor){page->steps[i]->at, page->steps[i]->base.id};
        if (!page->is_listed[i]) continue;
        evd_sheet_text(writer, EVD_TEXT("[Excluded elsewhere: add the references]"));
        write_reason(writer, page->steps[i]->reason, page->steps[i]->count);
        write_citation(writer, &no_study);
    }
}

static void write_header(struct evd_export_stream *stream, struct evd_sheet_writer *writer) {
    stream->part.has_header = true;
    evd_sheet_start(&stream->sheet, writer->csv.buffer);
    if (stream->part.source == &evd_source_included_ris) return;
    evd_sheet_header(writer, tag_of(stream) == EXCLUDED ? "Study,Reason for exclusion,Reports" : "Study,Report");
    evd_sheet_header(writer, CITATION_COLUMNS);
    evd_sheet_end_row(writer);
}

static bool list_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct list_page *page = call->state;
    struct evd_study_list *list = stream->part.list;
    if (list == NULL) {
        stream->part.list = EVD_NEW(&stream->part_arena, struct evd_study_list);
        stream->part.list->labels.keeps_gone = true;
        stream->part.list->update = page->update;
        return true;
    }
    if (!list->labels.is_complete) {
        evd_study_labels_add(&list->labels, &page->labels, &stream->part_arena);
        if (list->labels.is_complete)
            evd_study_labels_group(list->labels.items, list->labels.count, evd_call_arena(call));
        return true;
    }
    struct evd_sheet_writer writer = evd_sheet_writer(&stream->sheet, out);
    if (!stream->part.has_header) write_header(stream, &writer);
    if (list->next < list->labels.count) {
        assert(page->end > list->next);
        write_rows(stream, page, evd_stamp_ms(call->cut.stamp), &writer);
        return true;
    }
    write_steps(stream, page, &writer);
    return page->step_count == EVD_LIMIT_PAGE_DEFAULT;
}

#define LIST                                                                                                           \
    { .read = list_read, .refuse = list_refuse, .write = list_write, .follows_flow = true }

const struct evd_export_source evd_source_included = LIST, evd_source_included_ris = LIST, evd_source_excluded = LIST;
