#include "synthesis/reports/analyses/grade.h"

#include "evidenced/synthesis/domain/identity/findings.h"
#include "evidenced/synthesis/domain/manuscript/grade/summary.h"
#include "evidenced/synthesis/reports/analyses/grade_result.h"
#include "evidenced/synthesis/reports/stored/grade_set.h"
#include "evidenced/synthesis/reports/stored/protocol.h"
#include "evidenced/workflow/flow_profiles.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/data_key.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/reader/export_read.h"

#include <assert.h>

enum { PARTS = EVD_REPORT_RESULTS | EVD_REPORT_INCLUDED_ONLY | EVD_REPORT_ANALYSES };

static struct evd_grade_sources sources_of(const struct evd_report *report) {
    assert(report->analyses != NULL);
    return (struct evd_grade_sources){.plan = report->analyses->plan, .data = &report->analyses->data};
}

static bool has_outside_result(const struct evd_grade_set *set) {
    for (size_t i = 0; set != NULL && i < set->tables.count; i++)
        if (evd_grade_has_outside_result(set->tables.items[i].definition)) return true;
    return false;
}

/* Nil with an outside result, which the key would have to cover too. */
static evd_uuid key_of(struct evd_call *call, const struct evd_report *report, struct evd_grade_sources sources) {
    if (has_outside_result(sources.set)) return evd_uuid_nil();
    const int64_t included = sources.included_count == NULL ? -1 : *sources.included_count;
    evd_uuid key = evd_report_data_key(call, report);
    key = evd_data_key_with_record(key, &evd_type_grade_set, sources.set, evd_call_arena(call));
    key = evd_data_key_with_record(key, &evd_type_protocol_statements, sources.protocol, evd_call_arena(call));
    key = evd_data_key_with(key, "population", sources.population);
    return evd_data_key_with(key, "included", (struct evd_text){(const char *)&included, sizeof included});
}

static struct evd_outcome summarise(struct evd_call *call, const struct evd_report *report,
                                    const struct evd_protocol_statements *protocol, const int64_t *included_count,
                                    struct evd_grade_summary *ret_summary) {
    struct evd_grade_sources sources = sources_of(report);
    sources.set = evd_grade_set_read(call, report->request.stamp);
    sources.protocol = protocol;
    if (protocol == NULL && report->methods.protocol != NULL) protocol = report->methods.protocol->statements;
    if (protocol != NULL) sources.population = protocol->population;
    sources.included_count = included_count;
    if (sources.set == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_outcome outcome =
        has_outside_result(sources.set) ? evd_report_outside_results(report, &sources.syntheses) : evd_ok();
    if (outcome.code != EVD_OK) return outcome;
    const evd_uuid key =
        sources.set->tables.count > 0 || sources.protocol != NULL ? key_of(call, report, sources) : evd_uuid_nil();
    const struct evd_grade_summary *known =
        evd_cached_view_get(call, key, &evd_type_grade_summary, evd_call_arena(call));
    *ret_summary = known != NULL ? *known : evd_grade_summary_of(sources, evd_call_arena(call));
    if (known == NULL) evd_cached_view_put(call, key, &evd_type_grade_summary, ret_summary);
    return evd_ok();
}

struct evd_outcome evd_report_grade(struct evd_call *call, const struct evd_report *report,
                                    struct evd_grade_summary *ret_summary) {
    const struct evd_flow *flow = report->counted.flow;
    const int64_t included = flow == NULL ? 0 : evd_flow_reportable_studies(flow);
    return summarise(call, report, NULL, flow == NULL ? NULL : &included, ret_summary);
}

/* Before any report is read, because both use the first of the parts' arenas. */
static const int64_t *read_included(struct evd_call *call, struct evd_flow_time time) {
    struct evd_flow_rules rules = {0};
    if (evd_flow_rules_read(call, time.studies, &rules).code != EVD_OK) return NULL;
    const struct evd_flow_reads counted = evd_flow_read_at(call, &rules, time);
    if (counted.outcome.code != EVD_OK) return NULL;
    const int64_t included = evd_flow_reportable_studies(counted.flow);
    return evd_arena_copy(evd_call_arena(call), &included, sizeof included);
}

const int64_t *evd_grade_included_read(struct evd_call *call) {
    call->attempt_arena.cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    return read_included(call, (struct evd_flow_time){.studies = UINT64_MAX, .searches = UINT64_MAX});
}

struct evd_outcome evd_grade_result_read(struct evd_call *call, const struct evd_grade_table *table,
                                         const struct evd_grade_row *row, struct evd_grade_result **ret_result) {
    struct evd_grade_sources sources = {0};
    const bool is_outside = !evd_uuid_is_nil(row->outside);
    if (is_outside || !evd_uuid_is_nil(row->analysis)) {
        /* An attempt reads one snapshot, which is already consistent, so the report needs no sealed stamp. */
        const struct evd_report_request request = {.parts = PARTS | (is_outside ? EVD_REPORT_SYNTHESES : 0),
                                                   .stamp = INT64_MAX - 1,
                                                   .flow_time = {.studies = UINT64_MAX, .searches = UINT64_MAX},
                                                   .arena = &call->parts.arenas[1]};
        struct evd_report *report = NULL;
        call->attempt_arena.cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
        struct evd_outcome outcome = evd_report_read(call, request, &report);
        if (outcome.code == EVD_OK) outcome = evd_report_visit_needed(call, report);
        if (outcome.code == EVD_OK) sources = sources_of(report);
        if (outcome.code == EVD_OK && is_outside) outcome = evd_report_outside_results(report, &sources.syntheses);
        if (outcome.code != EVD_OK) return outcome;
    }
    *ret_result = evd_grade_result_of(sources, table, row, evd_call_arena(call));
    return evd_ok();
}

/* The source of the route. */

/*
 * The number of included studies, or NULL. Counting the flow is slow, so it is done only for a narrative with a number
 * of studies, or an outside result.
 */
static const int64_t *read_included_at_cut(struct evd_call *call) {
    const struct evd_grade_set *set = evd_grade_set_read(call, call->cut.stamp);
    bool is_past = evd_call_argument(call, &evd_parameter_as_of).count > 0;
    for (size_t i = 0; set != NULL && i < set->tables.count; i++)
        if (evd_grade_claims_more(set->tables.items[i].definition, NULL) ||
            evd_grade_has_outside_result(set->tables.items[i].definition))
            return read_included(call, (struct evd_flow_time){.studies = call->cut.stamp,
                                                              .searches = is_past ? call->cut.stamp : UINT64_MAX});
    return NULL;
}

static void summary_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    struct evd_grade_summary *view = EVD_NEW(evd_call_arena(call), struct evd_grade_summary);
    *file = (struct evd_whole_file){.type = &evd_type_grade_summary, .view = view};
    struct evd_report *report = NULL;
    struct evd_protocol protocol = {0};
    (void)stream;
    const int64_t *included = read_included_at_cut(call);
    const bool has_outside = has_outside_result(evd_grade_set_read(call, call->cut.stamp));
    file->outcome = evd_export_report_read(call, PARTS | (has_outside ? EVD_REPORT_SYNTHESES : 0), &report);
    if (file->outcome.code == EVD_OK) file->outcome = evd_report_visit_needed(call, report);
    if (file->outcome.code == EVD_OK)
        file->outcome = evd_protocol_read(call, report->request.stamp, EVD_PROTOCOL_STATEMENTS, &protocol);
    if (file->outcome.code == EVD_OK) file->outcome = summarise(call, report, protocol.statements, included, view);
}

const struct evd_export_source evd_source_grade_summary = EVD_WHOLE_FILE_SOURCE(summary_read);
