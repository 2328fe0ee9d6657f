/* An analysis's result and files, alone and in the archives. */
#include "synthesis/reports/analyses/analyses.h"

#include "evidenced/base/array.h"
#include "evidenced/records/json.h"
#include "evidenced/runtime/level.h"
#include "evidenced/synthesis/domain/analysis/proposals.h"
#include "evidenced/synthesis/domain/identity/findings.h"
#include "evidenced/synthesis/domain/manuscript/methods/synthesis.h"
#include "evidenced/synthesis/formats/figures/figure_pages.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "evidenced/synthesis/formats/script/meta_script.h"
#include "evidenced/synthesis/formats/tables/meta_csv.h"
#include "evidenced/synthesis/formats/tables/network_csv.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/synthesis/reports/stored/grade_set.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "synthesis/reports/analyses/accounts.h"
#include "synthesis/reports/analyses/analysis_report.h"
#include "synthesis/reports/reader/export_read.h"
#include "synthesis/reports/results/results.h"

typedef struct evd_figure_pages page_maker(const struct evd_meta_report *report, struct evd_arena *arena);

static struct evd_pooling *pool(const struct evd_report_analyses *analyses, size_t at, struct evd_arena *arena) {
    return evd_analysis_pool(&analyses->items[at], analyses->plan, &analyses->data, arena);
}

/* Single files. They are made in the read hook, which as a long read has no deadline. */

struct file {
    struct evd_outcome outcome;
    struct evd_text content;
    struct evd_labelled_plan labelled;
    const struct evd_grade_set *grade;
    const struct evd_synthesis_set *syntheses;
};

/* NULL after a refusal. */
static struct evd_report_analyses *read_analyses(struct evd_call *call, unsigned parts, struct file *file) {
    struct evd_report *report = NULL;
    file->outcome = evd_export_report_read(
        call, EVD_REPORT_RESULTS | EVD_REPORT_INCLUDED_ONLY | EVD_REPORT_ANALYSES | parts, &report);
    for (size_t i = 0; file->outcome.code == EVD_OK && i < report->form_count; i++)
        if (evd_report_analyses_need(report, &report->forms[i].results))
            file->outcome = evd_report_visit(call, report, &report->forms[i], (struct evd_study_visitor){0});
    if (file->outcome.code == EVD_OK)
        file->outcome = evd_review_data_refuse(&report->analyses->data, evd_call_arena(call));
    return file->outcome.code == EVD_OK ? report->analyses : NULL;
}

static struct evd_text json_of(const struct evd_type *type, const void *view, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, EVD_KIB);
    evd_json_write(type, view, &out);
    return evd_buffer_text(&out);
}

static struct evd_text pages_of(page_maker *make_pages, const struct evd_meta_report *report, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 16 * EVD_KIB);
    evd_figure_pages_write(make_pages(report, arena), &out);
    return evd_buffer_text(&out);
}

static void add_ids(struct evd_call *call, const struct evd_report_analyses *analyses,
                    const struct evd_analysis_proposals *view) {
    const struct evd_request_naming naming = {
        .glossary = analyses->data.glossary, .plan = analyses->plan, .arena = evd_call_arena(call)};
    for (size_t i = 0; i < view->proposals.count; i++)
        view->proposals.items[i].definition =
            evd_definition_identify(view->proposals.items[i].definition, NULL, naming);
}

/* Without a writer: the whole result, as JSON. Only a figure has `make_pages`. */
static void read_file(struct evd_call *call, evd_meta_writer *write, page_maker *make_pages) {
    struct file *file = EVD_CALL_STATE(call, file);
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_report_analyses *analyses = read_analyses(call, EVD_REPORT_ONE_ANALYSIS, file);
    if (analyses == NULL) return;
    struct evd_pooling *pooling = pool(analyses, 0, arena);
    const struct evd_meta_report report = evd_analysis_report(pooling, arena);
    if (make_pages != NULL && evd_call_argument(call, &evd_parameter_journal).number != 0)
        file->content = pages_of(make_pages, &report, arena);
    else
        file->content = write == NULL
                            ? json_of(&evd_type_analysis_result, evd_analysis_result_of(pooling, arena), arena)
                            : evd_meta_written(write, &report, arena);
}

const struct evd_parameter evd_parameter_with_protocol = {.name = "withProtocol", .kind = EVD_PARAMETER_FLAG};
const struct evd_parameter evd_parameter_protocol_apart = {.name = "protocolApart", .kind = EVD_PARAMETER_FLAG};

static struct evd_analysis_proposals propose(struct evd_call *call, const struct evd_report_analyses *analyses) {
    struct evd_arena *arena = evd_call_arena(call);
    if (evd_call_argument(call, &evd_parameter_with_protocol).is_false)
        return evd_analyses_propose(analyses->plan, &analyses->data, arena);
    const struct evd_analysis_proposals merged = evd_analyses_propose_with_protocol(
        analyses->plan, &analyses->data, analyses->statements, evd_call_level(call), arena);
    if (merged.protocol == NULL || evd_call_argument(call, &evd_parameter_protocol_apart).number == 0) return merged;
    struct evd_analysis_proposals apart = evd_analyses_propose(analyses->plan, &analyses->data, arena);
    apart.protocol = merged.protocol;
    return apart;
}

static void proposals_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct file *file = EVD_CALL_STATE(call, file);
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_report_analyses *analyses = read_analyses(call, EVD_REPORT_PROPOSALS, file);
    (void)stream;
    if (analyses == NULL) return;
    struct evd_analysis_proposals view = propose(call, analyses);
    for (size_t i = 0; i < view.proposals.count; i++)
        evd_analysis_definition_keep_usable(view.proposals.items[i].definition, evd_call_level(call));
    add_ids(call, analyses, &view);
    if (view.sorting->arms.count > EVD_LIMIT_ARM_NAMES)
        file->outcome = evd_size_exceeded(arena, EVD_LIMIT_ARM_NAMES, "names of arms in a review's analyses");
    else
        file->content = json_of(&evd_type_analysis_proposals, &view, arena);
}

static void network_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct file *file = EVD_CALL_STATE(call, file);
    struct evd_arena *scratch = evd_call_arena(call), *arena = EVD_NEW(scratch, struct evd_arena);
    const struct evd_report_analyses *analyses = read_analyses(call, EVD_REPORT_ONE_ANALYSIS, file);
    (void)stream;
    if (analyses == NULL) return;
    evd_arena_init_child(arena, scratch, EVD_LIMIT_CALL_ARENA_BYTES);
    const struct evd_network network = evd_network_of(analyses->items, analyses->plan, &analyses->data, arena, scratch);
    struct evd_buffer out;
    evd_buffer_init(&out, scratch, 16 * EVD_KIB);
    evd_network_write_csv(&network, &out);
    file->content = evd_buffer_text(&out);
    if (network.problem != NULL)
        file->outcome = (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = evd_text_from(network.problem)};
}

static struct evd_outcome file_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct file *file = call->state;
    (void)stream;
    return file->outcome;
}

static bool file_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct file *file = call->state;
    evd_sheet_start(&stream->sheet, out);
    evd_buffer_add_text(out, file->content);
    return false;
}

#define SOURCE(name)                                                                                                   \
    const struct evd_export_source evd_source_analysis_##name = {                                                      \
        .read = name##_read, .refuse = file_refuse, .write = file_write, .is_report = true}
#define FILE_SOURCE(name, writer, pages)                                                                               \
    static void name##_read(struct evd_call *call, const struct evd_export_stream *stream) {                           \
        (void)stream;                                                                                                  \
        read_file(call, (writer), (pages));                                                                            \
    }                                                                                                                  \
    SOURCE(name)

SOURCE(proposals);
SOURCE(network);
FILE_SOURCE(result, NULL, NULL);
FILE_SOURCE(forest, evd_meta_write_forest, evd_meta_forest_pages);
FILE_SOURCE(funnel, evd_meta_write_funnel, evd_meta_funnel_pages);
FILE_SOURCE(bubble, evd_meta_write_bubble, evd_meta_bubble_pages);
FILE_SOURCE(leave_one_out, evd_meta_write_leave_one_out, evd_meta_leave_one_out_pages);
FILE_SOURCE(csv, evd_meta_write_csv, NULL);
FILE_SOURCE(methods, evd_meta_write_methods, NULL);
FILE_SOURCE(metafor, evd_meta_write_script, NULL);

/* analyses.csv of review.zip: each setting as JSON, in a row of its own. */

static void definitions_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct file *file = EVD_CALL_STATE(call, file);
    (void)stream;
    file->labelled = evd_labelled_plan_read(call, call->cut.stamp);
    file->grade = evd_grade_set_read(call, call->cut.stamp);
    file->syntheses = evd_synthesis_set_read(call, call->cut.stamp);
    if (file->labelled.plan == NULL || file->grade == NULL || file->syntheses == NULL)
        file->outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
}

static int64_t add_rows(struct evd_sheet_writer *writer, const char *kind, const struct evd_type *type,
                        const void *items, size_t count, struct evd_arena *arena) {
    for (size_t i = 0; i < count; i++) {
        evd_sheet_text(writer, evd_text_from(kind));
        evd_sheet_text(writer, json_of(type, (const char *)items + i * type->size_bytes, arena));
        evd_sheet_end_row(writer);
    }
    return (int64_t)count;
}

static bool definitions_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct file *file = call->state;
    const struct evd_analysis_plan *plan = evd_plan_without_ids(file->labelled.plan, out->arena);
    const struct evd_grade_table *tables =
        evd_grade_tables_shown(file->grade, file->labelled.plan, file->labelled.glossary, false, out->arena);
    const struct evd_arm_sorting *sorting = plan->sorting;
    const struct evd_outcome_sorting *names = evd_outcome_sorting_of(plan);
    struct evd_sheet_writer writer = evd_export_page_start(stream, out, "kind,json");
    int64_t *rows = &stream->part.records;
    *rows += add_rows(&writer, "analysis", &evd_type_analysis, plan->analyses.items, plan->analyses.count, out->arena);
    *rows += add_rows(&writer, "intervention", &evd_type_intervention, sorting->interventions.items,
                      sorting->interventions.count, out->arena);
    *rows += add_rows(&writer, "arm_assignment", &evd_type_arm_assignment, sorting->arms.items, sorting->arms.count,
                      out->arena);
    *rows += add_rows(&writer, "outcome_assignment", &evd_type_name_assignment, names->outcomes.items,
                      names->outcomes.count, out->arena);
    *rows += add_rows(&writer, "time_assignment", &evd_type_name_assignment, names->times.items, names->times.count,
                      out->arena);
    *rows += add_rows(&writer, "grade_table", &evd_type_grade_table, tables, file->grade->tables.count, out->arena);
    *rows += add_rows(&writer, "synthesis", &evd_type_synthesis, file->syntheses->syntheses.items,
                      file->syntheses->syntheses.count, out->arena);
    return false;
}

const struct evd_export_source evd_source_analysis_definitions = {
    .read = definitions_read, .refuse = file_refuse, .write = definitions_write};

/* paper.zip */

static bool has_file(evd_meta_writer *write, const struct evd_meta_report *report) {
    if (write == evd_meta_write_bubble) return evd_meta_has_bubble(report);
    if (write == evd_meta_write_leave_one_out) return evd_meta_leave_one_out_count(report->result) > 0;
    return write != evd_meta_write_funnel || report->result->has_funnel;
}

void evd_paper_add_analyses(struct evd_paper *paper) {
    static const struct {
        evd_meta_writer *write;
        struct evd_paper_file file;
    } files[] = {
        {evd_meta_write_forest,
         {.name = "forest.svg", .about = "The forest plot, with the studies that it leaves out."}},
        {evd_meta_write_funnel, {.name = "funnel.svg", .about = "The funnel plot, with its test of asymmetry."}},
        {evd_meta_write_bubble, {.name = "bubble.svg", .about = "The meta-regression on its first numeric moderator."}},
        {evd_meta_write_leave_one_out,
         {.name = "leave-one-out.svg", .about = "The pooled estimate without each result in turn."}},
        {evd_meta_write_methods, {.name = "methods.txt", .about = "How this analysis was pooled.", .has_bom = true}},
        {evd_meta_write_csv, {.name = "rows.csv", .about = "The numbers, effect and weight of each row."}},
        {evd_meta_write_script, {.name = "metafor.R", .about = "Repeats this analysis with metafor."}},
    };
    struct evd_report_analyses *analyses = paper->report->analyses;
    struct evd_arena *arena = evd_call_arena(paper->call);
    struct evd_outcome refusal = evd_review_data_refuse(&analyses->data, arena);
    if (refusal.code != EVD_OK)
        evd_buffer_print(&paper->left_out, "The analyses are left out. " EVD_TEXT_FMT "\n\n",
                         EVD_TEXT_ARG(refusal.detail));
    for (size_t i = 0; refusal.code == EVD_OK && i < analyses->count; i++) {
        struct evd_arena_mark mark = evd_arena_mark(arena);
        const struct evd_pooling *pooling = pool(analyses, i, arena);
        const struct evd_meta_report report = evd_analysis_report(pooling, arena);
        evd_report_account(paper->report, i, pooling, arena);
        struct evd_text name = evd_paper_safe_name(evd_text_from(evd_meta_numbered_title(&report, arena)), arena);
        paper->folder =
            evd_text_print(paper->arena, "Analyses/%zu%s%s/", i + 1, name.size_bytes > 0 ? " " : "", name.bytes);
        for (size_t at = 0; at < EVD_COUNT_OF(files); at++)
            if (has_file(files[at].write, &report))
                evd_paper_add(paper, files[at].file, evd_meta_written(files[at].write, &report, arena));
        evd_arena_rewind(arena, mark);
    }
}
