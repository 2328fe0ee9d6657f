#include "synthesis/reports/analyses/not_pooled.h"

#include "evidenced/base/array.h"
#include "evidenced/records/json.h"
#include "synthesis/reports/analyses/accounts.h"
#include "synthesis/reports/reader/export_read.h"
#include "synthesis/reports/results/results.h"

#define HEADER "study,design,outcome,time,subgroup,unit,change,type,result,n,adjusted_for,reason,explanation,study_id"

enum { ROWS_IN_BATCH = 500 };

static void write_row(struct evd_sheet_writer *writer, const struct evd_result_not_pooled *result) {
    const struct evd_text first[] = {result->label,
                                     result->design,
                                     result->outcome,
                                     result->time,
                                     result->subgroup,
                                     result->unit,
                                     evd_text_from(result->is_change ? "true" : "false"),
                                     result->type,
                                     result->numbers},
                          last[] = {result->adjusted_for, result->reason, result->explanation};
    for (size_t i = 0; i < EVD_COUNT_OF(first); i++)
        evd_sheet_text(writer, first[i].size_bytes > 0 ? evd_sheet_fitting(writer, first[i], 0) : EVD_TEXT(""));
    if (result->participants > 0)
        evd_sheet_integer(writer, result->participants);
    else
        evd_sheet_text(writer, EVD_TEXT(""));
    for (size_t i = 0; i < EVD_COUNT_OF(last); i++)
        evd_sheet_text(writer, last[i].size_bytes > 0 ? last[i] : EVD_TEXT(""));
    evd_sheet_id(writer, result->study);
    evd_sheet_end_row(writer);
}

/* The routes. */

struct file {
    struct evd_outcome outcome;
    const struct evd_results_not_pooled *list;
};

/* A file cannot say that it is incomplete. */
static struct evd_outcome refuse_incomplete(const struct evd_results_not_pooled *list, struct evd_arena *arena) {
    return list->unread_studies == 0
               ? evd_ok()
               : evd_size_exceeded(arena, EVD_MOST_ANALYSED_ITEMS,
                                   "results, or 16 MiB of their text, in the table of those not pooled");
}

static void file_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct file *file = EVD_CALL_STATE(call, file);
    struct evd_report *report = NULL;
    (void)stream;
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    file->outcome = evd_export_report_read(
        call, EVD_REPORT_RESULTS | EVD_REPORT_INCLUDED_ONLY | EVD_REPORT_ANALYSES | EVD_REPORT_FINAL_RESULTS, &report);
    for (size_t i = 0; file->outcome.code == EVD_OK && i < report->form_count; i++)
        if (report->forms[i].results.effects.has_results || evd_report_analyses_need(report, &report->forms[i].results))
            file->outcome = evd_report_visit(call, report, &report->forms[i], (struct evd_study_visitor){0});
    if (file->outcome.code == EVD_OK)
        file->outcome = evd_review_data_refuse(&report->analyses->data, evd_call_arena(call));
    if (file->outcome.code == EVD_OK) file->list = evd_report_accounts(call, report)->not_pooled;
}

static struct evd_outcome file_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct file *file = call->state;
    if (file->outcome.code != EVD_OK || stream->part.source != &evd_source_not_pooled_table) return file->outcome;
    return refuse_incomplete(file->list, evd_call_arena(call));
}

static bool json_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct file *file = call->state;
    (void)stream;
    evd_json_write(&evd_type_results_not_pooled, file->list, out);
    return false;
}

static bool table_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct file *file = call->state;
    (void)evd_export_page_start(stream, out, HEADER);
    struct evd_sheet_writer writer = evd_sheet_paper_writer(&stream->sheet, out);
    for (size_t i = 0; i < file->list->results.count; i++)
        write_row(&writer, &file->list->results.items[i]);
    return false;
}

const struct evd_export_source evd_source_not_pooled = {
    .read = file_read, .refuse = file_refuse, .write = json_write, .is_report = true};
const struct evd_export_source evd_source_not_pooled_table = {
    .read = file_read, .refuse = file_refuse, .write = table_write, .is_report = true};

/* paper.zip */

static void add_file(struct evd_paper *paper, struct evd_paper_file file, const struct evd_results_not_pooled *list) {
    struct evd_arena *scratch = evd_call_arena(paper->call);
    struct evd_export_sheet *sheet = evd_paper_open(paper, file);
    sheet->error = refuse_incomplete(list, paper->arena);
    for (size_t first = 0; first < list->results.count && sheet->error.code == EVD_OK; first += ROWS_IN_BATCH) {
        struct evd_arena_mark mark = evd_arena_mark(scratch);
        struct evd_buffer out;
        evd_buffer_init(&out, scratch, 8 * EVD_KIB);
        struct evd_sheet_writer writer = evd_sheet_paper_writer(sheet, &out);
        if (first == 0) {
            evd_sheet_header(&writer, HEADER);
            evd_sheet_end_row(&writer);
        }
        for (size_t i = first; i < list->results.count && i < first + ROWS_IN_BATCH; i++)
            write_row(&writer, &list->results.items[i]);
        evd_sheet_stage(sheet, paper->call, evd_buffer_text(&out));
        evd_arena_rewind(scratch, mark);
    }
    evd_paper_close(paper, file, sheet);
}

void evd_paper_add_not_pooled(struct evd_paper *paper) {
    static const struct evd_paper_file files[] = {
        {.name = "not-pooled.xlsx", .about = "The results that are in no analysis, as reported, with the reasons."},
        {.name = "not-pooled.csv", .about = "The same table as CSV."}};
    if (evd_review_data_refuse(&paper->report->analyses->data, evd_call_arena(paper->call)).code != EVD_OK) return;
    const struct evd_results_not_pooled *list = evd_report_accounts(paper->call, paper->report)->not_pooled;
    if (list->results.count == 0 && list->unread_studies == 0) return;
    for (size_t i = 0; i < EVD_COUNT_OF(files); i++)
        add_file(paper, files[i], list);
}
