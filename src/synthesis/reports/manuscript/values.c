#include "synthesis/reports/manuscript/values.h"

#include "evidenced/records/json.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/migrations/readers/outside_results.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "synthesis/reports/analyses/grade.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/reader/export_read.h"
#include "synthesis/reports/versions/analyses.h"
#include "synthesis/reports/versions/versions.h"

const struct evd_parameter evd_parameter_saved_version = {.name = "version", .kind = EVD_PARAMETER_UUID};

static struct evd_outcome add_runs(const struct evd_report *report, struct evd_value_lists *lists) {
    struct evd_synthesis_results results = {0};
    const struct evd_outcome outcome = evd_report_outside_results(report, &results);
    for (size_t i = 0; i < results.count; i++) {
        const struct evd_synthesis *synthesis = results.items[i].synthesis;
        const struct evd_script_result *script = results.items[i].script;
        if (script != NULL)
            evd_value_lists_add_run(lists, synthesis->id, synthesis->definition->name, script->values.items,
                                    script->values.count, script->is_outdated);
    }
    return outcome;
}

/* A version stores an old outside result only as text, but definitions are kept for every time. */
static struct evd_outcome add_stored_runs(struct evd_call *call, const struct evd_version_content *content,
                                          evd_stamp cut, struct evd_value_lists *lists) {
    const struct evd_synthesis_set *set = evd_synthesis_set_read(call, cut);
    if (set == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    for (size_t i = 0; i < set->syntheses.count; i++) {
        const struct evd_synthesis *synthesis = &set->syntheses.items[i];
        const struct evd_synthesis_summary *summary = EVD_LIST_FIND(content->syntheses, id, synthesis->id);
        const struct evd_run_summary *run = summary == NULL ? NULL : summary->run;
        struct evd_run_values values = {0};
        if (run != NULL) values = (struct evd_run_values){run->values.items, run->values.count};
        if (synthesis->definition->outside != NULL)
            values = evd_outside_values(synthesis->definition->outside, lists->arena);
        evd_value_lists_add_run(lists, synthesis->id, synthesis->definition->name, values.items, values.count,
                                run != NULL && run->is_outdated);
    }
    return evd_ok();
}

static struct evd_outcome read_at_cut(struct evd_call *call, struct evd_value_lists *lists) {
    enum { PARTS = EVD_REPORT_RESULTS | EVD_REPORT_ANALYSES | EVD_REPORT_METHODS | EVD_REPORT_SYNTHESES };
    struct evd_report *report = NULL;
    struct evd_grade_summary findings;
    struct evd_outcome outcome = evd_export_report_read(call, PARTS, &report);
    for (size_t i = 0; outcome.code == EVD_OK && i < report->form_count; i++)
        outcome = evd_report_visit(call, report, &report->forms[i], (struct evd_study_visitor){0});
    if (outcome.code == EVD_OK) outcome = evd_review_data_refuse(&report->analyses->data, lists->arena);
    if (outcome.code != EVD_OK) return outcome;
    evd_report_count_pooled(call, report);
    outcome = evd_report_grade(call, report, &findings);
    if (outcome.code != EVD_OK) return outcome;
    lists->view.as_of = evd_stamp_ms(call->cut.stamp);
    lists->glossary = report->glossary;
    for (size_t i = 0; i < report->analyses->count; i++) {
        struct evd_arena *scratch = evd_version_scratch(call);
        evd_value_lists_add_analysis(lists, evd_analysis_quick_result(report->analyses, i, scratch), scratch);
    }
    for (size_t i = 0; i < findings.tables.count; i++)
        evd_value_lists_add_findings(lists, &findings.tables.items[i]);
    evd_value_lists_set_flow(lists, report->counted.flow);
    return add_runs(report, lists);
}

static struct evd_outcome read_version(struct evd_call *call, evd_uuid id, struct evd_value_lists *lists) {
    const struct evd_flow_report *version = NULL;
    struct evd_version_content content = {0};
    struct evd_report *forms = NULL;
    struct evd_outcome outcome = evd_version_record_read(call, id, &version);
    if (outcome.code == EVD_OK) outcome = evd_version_stored_content_read(call, version, &content);
    if (outcome.code != EVD_OK) return outcome;
    const evd_stamp cut = evd_version_cut(version);
    const struct evd_report_request request = {
        .parts = EVD_REPORT_COLUMNS, .stamp = cut, .arena = &call->parts.arenas[EVD_ARENA_OF_REPORT]};
    outcome = evd_report_read(call, request, &forms);
    if (outcome.code != EVD_OK) return outcome;
    lists->view.as_of = content.as_of;
    lists->glossary = forms->glossary;
    for (size_t i = 0; i < content.analyses.count; i++)
        evd_value_lists_add_analysis(lists, &content.analyses.items[i], evd_version_scratch(call));
    for (size_t i = 0; i < content.findings.count; i++)
        evd_value_lists_add_findings(lists, &content.findings.items[i]);
    evd_value_lists_set_flow(lists, content.flow);
    return add_stored_runs(call, &content, cut, lists);
}

static struct evd_outcome read_values(struct evd_call *call, struct evd_value_lists *lists) {
    const struct evd_argument version = evd_call_argument(call, &evd_parameter_saved_version);
    if (version.count == 0) return read_at_cut(call, lists);
    if (evd_call_argument(call, &evd_parameter_as_of).count == 0) return read_version(call, version.id, lists);
    return evd_misuse(EVD_TEXT("Give `asOf` or `version`, but not both."), EVD_TEXT("\"parameter\":\"version\""));
}

static void values_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    struct evd_value_lists lists = {.arena = evd_call_arena(call)};
    (void)stream;
    lists.arena->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    file->outcome = read_values(call, &lists);
    if (file->outcome.code == EVD_OK) file->content = evd_json_text(&evd_type_review_values, &lists.view, lists.arena);
}

const struct evd_export_source evd_source_values = EVD_WHOLE_FILE_SOURCE(values_read);
