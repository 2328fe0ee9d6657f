#include "synthesis/reports/analyses/analyses.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/synthesis/reports/stored/protocol.h"
#include "synthesis/reports/versions/parts.h"
#include "synthesis/reports/versions/versions.h"

static bool proposes(const struct evd_report *report) {
    return (report->request.parts & EVD_REPORT_PROPOSALS) != 0;
}

struct evd_outcome evd_report_analyses_read(struct evd_call *call, struct evd_report *report) {
    struct evd_report_analyses *analyses = report->analyses = EVD_NEW(report->totals, struct evd_report_analyses);
    const int64_t units_ms = report->request.glossary != NULL ? evd_stamp_ms(report->request.stamp) : INT64_MAX;
    struct evd_arena *arena = evd_call_arena(call); /* a comparison keeps the data while it reads another report */
    struct evd_doubtful_names doubts;
    const struct evd_analysis_plan *plan =
        evd_plan_labelled(report->stored_plan, report->glossary, units_ms, &doubts, arena);
    *analyses = (struct evd_report_analyses){
        .plan = plan, .items = plan->analyses.items, .count = plan->analyses.count, .data.arena = report->totals};
    analyses->data.glossary = report->glossary;
    analyses->data.doubts = doubts;
    analyses->data.memo = evd_result_cache_memo(call, arena);
    analyses->data.moved = evd_moved_exclusions_read(call, plan, report->request.stamp);
    analyses->finals = (struct evd_final_results){.arena = report->totals};
    struct evd_protocol protocol;
    const struct evd_outcome read = evd_protocol_read(call, report->request.stamp, EVD_PROTOCOL_STATEMENTS, &protocol);
    if (read.code != EVD_OK) return read;
    analyses->statements = protocol.statements;
    analyses->data.scope = evd_review_scope_of(protocol.statements, arena);
    if ((report->request.parts & EVD_REPORT_ONE_ANALYSIS) != 0) {
        analyses->items = evd_analysis_find(plan, call->ids.analysis);
        analyses->count = 1;
        analyses->data.keeps_sources = true;
        if (analyses->items == NULL)
            return evd_not_found("This project has no such analysis, or had none at that time.");
    }
    if (!proposes(report)) evd_review_data_restrict(&analyses->data, plan, analyses->items, analyses->count);
    return evd_ok();
}

bool evd_report_analyses_need(const struct evd_report *report, const struct evd_result_form *form) {
    if (proposes(report)) return form->effects.has_results || form->bias.count > 0;
    if (report->analyses != NULL && report->analyses->data.keeps_appraisals && form->bias.count > 0) return true;
    if (report->analyses != NULL && report->analyses->count > 0 && evd_bias_form_has_critical_rule(&form->bias))
        return true;
    for (size_t i = 0; report->analyses != NULL && i < report->analyses->count; i++) {
        const struct evd_analysis_definition *definition = report->analyses->items[i].definition;
        if (evd_uuid_equal(definition->form, form->id) || evd_uuid_equal(definition->bias_form, form->id)) return true;
    }
    return false;
}

struct evd_outcome evd_report_mark_new_studies(struct evd_call *call, const struct evd_report *report) {
    struct evd_review_data *data = &report->analyses->data;
    const struct evd_flow_report *version;
    struct evd_uuids included = {0};
    if (report->analyses->count == 0) return evd_ok();
    EVD_WANT(call, FLOW_REPORT, evd_previous_version_id(call, report->request.flow_time.searches), &version);
    evd_reader_fetch(call);
    if (version == NULL) return evd_ok();
    const struct evd_outcome outcome = evd_version_included_read(call, version, report->totals, &included);
    if (outcome.code != EVD_OK) return outcome;
    data->previous_name = version->name;
    if (included.count == 0) data->previous_until_ms = evd_flow_report_end_ms(version);
    evd_uuid_map_init(&data->previous_reports, report->totals, included.count + 1);
    for (size_t i = 0; i < included.count; i++)
        evd_uuid_map_put(&data->previous_reports, included.items[i], data);
    return outcome;
}
