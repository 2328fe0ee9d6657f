/* paper.zip: every format of one report. One long read builds the archive, and later runs only send it. */
#include "synthesis/reports/paper/paper.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/formats/figures/flow_write.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/not_pooled.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/reader/export_read.h"
#include "synthesis/reports/results/results.h"
#include "synthesis/reports/versions/versions.h"

#define AS_CSV "The same table as CSV."

static const struct {
    const struct evd_export_source *source;
    struct evd_paper_file file;
} form_files[] = {
    {&evd_source_characteristics,
     {.name = "characteristics.xlsx", .about = "One row per study, for the table of study characteristics."}},
    {&evd_source_characteristics, {.name = "characteristics.csv", .about = AS_CSV, .has_bom = true}},
    {&evd_source_results, {.name = "results.xlsx", .about = "All final answers as one flat table."}},
    {&evd_source_results, {.name = "results.csv", .about = AS_CSV}},
    {&evd_source_codebook, {.name = "results-codebook.xlsx", .about = "What each column of the results means."}},
    {&evd_source_codebook, {.name = "results-codebook.csv", .about = AS_CSV}},
    {&evd_source_effects, {.name = "effects.xlsx", .about = "One row per comparison, outcome and time."}},
    {&evd_source_effects, {.name = "effects.csv", .about = AS_CSV}},
    {&evd_source_bias_table, {.name = "risk-of-bias.xlsx", .about = "The risk-of-bias judgements."}},
    {&evd_source_bias_table, {.name = "risk-of-bias.csv", .about = AS_CSV}},
    {&evd_source_bias_robvis,
     {.name = "risk-of-bias-robvis.csv", .about = "The judgements as robvis 0.3.0 reads them."}},
    {&evd_source_traffic_light, {.name = "risk-of-bias-traffic-light.svg", .about = "A figure of each judgement."}},
    {&evd_source_bias_summary,
     {.name = "risk-of-bias-summary.svg", .about = "A figure of the judgements in each domain."}},
    {&evd_source_left_out,
     {.name = "left-out.xlsx", .about = "Each study or result that these files leave out, and why."}},
    {&evd_source_left_out, {.name = "left-out.csv", .about = AS_CSV}},
};

enum { FORM_FILES = EVD_COUNT_OF(form_files) };
enum { WORKBOOK, TABLE, REFERENCES, LIST_FILES };

static const struct evd_paper_file included_files[LIST_FILES] = {
    [WORKBOOK] = {.name = "included.xlsx", .about = "The included reports, with their citations."},
    [TABLE] = {.name = "included.csv", .about = AS_CSV, .has_bom = true},
    [REFERENCES] = {.name = "included.ris", .about = "The same reports for a reference manager."}};
static const struct evd_paper_file excluded_files[REFERENCES] = {
    [WORKBOOK] = {.name = "excluded.xlsx", .about = "The reports that were excluded at full text, with the reasons."},
    [TABLE] = {.name = "excluded.csv", .about = AS_CSV, .has_bom = true}};
static const struct evd_paper_file dropped_files[REFERENCES] = {
    [WORKBOOK] = {.name = "dropped.xlsx", .about = "The previous version's reports that are no longer included."},
    [TABLE] = {.name = "dropped.csv", .about = AS_CSV, .has_bom = true}};
static const struct evd_paper_file diagram_file = {.name = "prisma.svg", .about = "The PRISMA 2020 flow diagram."};
static const struct evd_paper_file flow_file = {.name = "prisma.csv",
                                                .about = "Its numbers, for the R package PRISMA2020."};

static struct evd_buffer empty_buffer(const struct evd_paper *paper) {
    return evd_buffer_of(evd_call_arena(paper->call), 8 * EVD_KIB);
}

static void add_flow(struct evd_paper *paper, bool is_earlier) {
    struct evd_buffer diagram = empty_buffer(paper), table = empty_buffer(paper);
    struct evd_flow flow = *paper->report->counted.flow;
    if (is_earlier) flow.as_of = evd_stamp_ms(paper->call->cut.stamp);
    evd_flow_write_svg(&flow, &diagram);
    evd_flow_write_csv(&flow, &table);
    evd_paper_add(paper, diagram_file, evd_buffer_text(&diagram));
    evd_paper_add(paper, flow_file, evd_buffer_text(&table));
}

static void add_list(struct evd_paper *paper, const struct evd_report_list *list, const struct evd_paper_file *files,
                     size_t file_count) {
    struct evd_export_sheet *sheets[LIST_FILES];
    struct evd_list_batch batch = {0};
    for (size_t i = 0; i < file_count; i++)
        sheets[i] = evd_paper_open(paper, files[i]);
    do {
        struct evd_reader_scope scope = evd_reader_scope_inherit(paper->call);
        batch = evd_list_batch_read(paper->call, paper->report, list, batch.first + batch.count);
        for (size_t i = 0; i < file_count; i++) {
            struct evd_buffer out = empty_buffer(paper);
            struct evd_sheet_writer writer = evd_sheet_paper_writer(sheets[i], &out);
            if (i == REFERENCES)
                evd_list_write_ris(&batch, &out);
            else
                evd_list_write_table(list, &batch, &writer);
            evd_sheet_stage(sheets[i], paper->call, evd_buffer_text(&out));
        }
        evd_reader_scope_end(paper->call, &scope);
    } while (batch.outcome.code == EVD_OK && batch.first + batch.count < list->studies.count);
    if (batch.outcome.code != EVD_OK) paper->outcome = batch.outcome;
    for (size_t i = 0; i < file_count; i++)
        evd_paper_close(paper, files[i], sheets[i]);
}

/* The files of one form, parallel to form_files. */
struct folder {
    struct evd_paper *paper;
    struct evd_results results[FORM_FILES];
    struct evd_export_sheet *sheets[FORM_FILES];
};

/* A NULL study ends the files. */
static void add_study(void *self, const struct evd_result_form *form, const struct evd_result_study *study) {
    struct folder *folder = self;
    struct evd_call *call = folder->paper->call;
    struct evd_arena_mark mark = evd_arena_mark(evd_call_arena(call));
    if (study != NULL) evd_manuscript_add_study(folder->paper->manuscript, form, study);
    for (size_t i = 0; i < FORM_FILES; i++) {
        struct evd_export_sheet *sheet = folder->sheets[i];
        for (bool is_written = false; !is_written && sheet->error.code == EVD_OK;) {
            struct evd_buffer out = empty_buffer(folder->paper);
            is_written = evd_results_add(&folder->results[i], study, sheet, &out);
            sheet->error = evd_results_refuse_size(&folder->results[i], folder->paper->arena);
            evd_sheet_stage(sheet, call, evd_buffer_text(&out));
            evd_arena_rewind(evd_call_arena(call), mark);
        }
    }
}

static void add_form(struct evd_paper *paper, const struct evd_report_form *form) {
    struct folder folder = {.paper = paper};
    for (size_t i = 0; i < FORM_FILES; i++) {
        folder.results[i] = (struct evd_results){.format = form_files[i].source->results,
                                                 .form = &form->results,
                                                 .arena = paper->arena,
                                                 .scope = paper->report->analyses->data.scope};
        folder.sheets[i] = evd_paper_open(paper, form_files[i].file);
        folder.sheets[i]->error = evd_results_begin(&folder.results[i], paper->arena);
    }
    paper->outcome = evd_report_visit(paper->call, paper->report, form,
                                      (struct evd_study_visitor){.visit = add_study, .self = &folder});
    add_study(&folder, &form->results, NULL);
    for (size_t i = 0; i < FORM_FILES && paper->outcome.code == EVD_OK; i++)
        if (folder.sheets[i]->error.code != EVD_NOT_FOUND) evd_paper_close(paper, form_files[i].file, folder.sheets[i]);
}

/* The number keeps forms of one name apart. It is their place in the list of forms. */
static struct evd_text folder_of(const struct evd_report *report, size_t at, struct evd_arena *arena) {
    const struct evd_text name = report->forms[at].results.name, safe = evd_paper_safe_name(name, arena);
    size_t number = 1;
    for (size_t i = 0; i < report->form_count; i++) {
        int order = evd_text_compare(report->forms[i].results.name, name);
        number += order < 0 || (order == 0 && i < at);
    }
    return evd_text_print(arena, "%zu%s%s/", number, safe.size_bytes > 0 ? " " : "", safe.bytes);
}

static void add_files(struct evd_paper *paper, bool is_earlier) {
    const struct evd_report *report = paper->report;
    add_list(paper, &report->included, included_files, LIST_FILES);
    add_list(paper, &report->excluded, excluded_files, REFERENCES);
    if (report->dropped.studies.count > 0) add_list(paper, &report->dropped, dropped_files, REFERENCES);
    for (size_t i = 0; i < report->form_count && paper->outcome.code == EVD_OK; i++) {
        paper->folder = folder_of(report, i, paper->arena);
        add_form(paper, &report->forms[i]);
    }
    if (paper->outcome.code != EVD_OK) return;
    evd_paper_add_analyses(paper);
    evd_paper_add_syntheses(paper);
    evd_report_count_pooled(paper->call, paper->report);
    paper->folder = EVD_TEXT("");
    evd_paper_add_not_pooled(paper);
    add_flow(paper, is_earlier);
}

static void paper_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_paper *paper = EVD_CALL_STATE(call, evd_paper);
    bool is_earlier = evd_call_argument(call, &evd_parameter_as_of).count > 0;
    struct evd_report *report = NULL;
    (void)stream;
    paper->outcome = evd_export_report_read(
        call, evd_export_manuscript_parts(call) | EVD_REPORT_MARKS | EVD_REPORT_CRITICAL_EFFECTS, &report);
    if (paper->outcome.code != EVD_OK) return;
    struct evd_arena *arena = report->totals;
    *paper = (struct evd_paper){.call = call,
                                .report = report,
                                .arena = arena,
                                .manuscript = evd_manuscript_begin(call, report),
                                .zip = evd_zip_new(arena, EVD_ZIP_BELOW_4_GIB),
                                .staged = evd_sheet_new(arena),
                                .folder = EVD_TEXT("")};
    evd_buffer_init(&paper->contents, arena, 4 * EVD_KIB);
    evd_buffer_init(&paper->left_out, arena, EVD_KIB);
    add_files(paper, is_earlier);
    if (paper->outcome.code != EVD_OK) return;
    const struct evd_review_checks checks =
        is_earlier ? ((struct evd_review_checks){0}) : evd_report_findings(call, report);
    evd_paper_add_manuscript(paper, is_earlier ? NULL : &checks);
    if (paper->outcome.code != EVD_OK) return;
    evd_paper_finish(paper, is_earlier ? NULL : &checks);
    paper->outcome = paper->staged->error;
}

/* The stream takes the staged archive, and sends it as it does a workbook. So this source has no `write`. */
static struct evd_outcome paper_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct evd_paper *paper = call->state;
    struct evd_outcome outcome = paper->outcome;
    if (outcome.code == EVD_OK) {
        stream->sheet = (struct evd_export_sheet){.cells = paper->staged->cells, .is_staged = true};
        paper->staged->cells = NULL;
        outcome = evd_sheet_refuse(&stream->sheet, call);
    }
    if (outcome.code == EVD_STORE_IS_UNAVAILABLE)
        outcome.detail = EVD_TEXT(
            "The server's disk is full, and the archive does not fit in its memory. Export single CSV files instead.");
    return outcome;
}

const struct evd_export_source evd_source_paper = {.read = paper_read, .refuse = paper_refuse, .is_report = true};
