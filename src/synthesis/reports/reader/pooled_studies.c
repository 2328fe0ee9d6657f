#include "evidenced/synthesis/reports/reader/pooled_studies.h"

#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/workflow/batch.h"
#include "synthesis/reports/analyses/accounts.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/versions/parts.h"
#include "synthesis/reports/versions/versions.h"

/* In report->totals. */
static struct evd_pooled_studies pooled_of(struct evd_call *call, const struct evd_report *report) {
    const struct evd_report_analyses *analyses = report->analyses;
    struct evd_arena *scratch = evd_call_arena(call);
    if (analyses->count == 0 || evd_review_data_refuse(&analyses->data, scratch).code != EVD_OK)
        return (struct evd_pooled_studies){0};
    return (struct evd_pooled_studies){.is_known = true, .ids = evd_report_accounts(call, report)->pooled};
}

/* The ids, and then a nil one if they are known. So it is never empty, which would be a miss of the cache. */
static struct evd_text pack(struct evd_pooled_studies pooled, struct evd_arena *arena) {
    const evd_uuid end = evd_uuid_nil();
    struct evd_buffer out;
    evd_buffer_init(&out, arena, (pooled.ids.count + 1) * sizeof end);
    evd_buffer_add(&out, pooled.ids.items, pooled.ids.count * sizeof end);
    evd_buffer_add(&out, &end, pooled.is_known ? sizeof end : 1);
    return evd_buffer_text(&out);
}

struct evd_outcome evd_pooled_studies_read(struct evd_call *call, evd_stamp stamp,
                                           struct evd_pooled_studies *ret_pooled) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_analysis_plan *plan = evd_analysis_plan_read(call, stamp);
    if (plan == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (plan->analyses.count == 0) {
        *ret_pooled = (struct evd_pooled_studies){0};
        return evd_ok();
    }
    /* Editing an analysis changes no revision. */
    const evd_uuid id = evd_made_id("pooledStudies", call->ids.project, plan->base.id, stamp);
    struct evd_text packed = evd_result_cache_get_current(call, id, arena);
    if (packed.size_bytes == 0) {
        const struct evd_analysed_request request = {.stamp = stamp == UINT64_MAX ? EVD_SNAPSHOT_STAMP : stamp};
        struct evd_report *report = NULL;
        const struct evd_outcome outcome = evd_analysed_report_read(call, request, &report);
        if (outcome.code != EVD_OK && outcome.code != EVD_SIZE_LIMIT_EXCEEDED) return outcome;
        packed = pack(report == NULL ? ((struct evd_pooled_studies){0}) : pooled_of(call, report), arena);
        evd_result_cache_put_current(call, id, packed);
    }
    size_t count = packed.size_bytes / sizeof(evd_uuid);
    *ret_pooled = (struct evd_pooled_studies){
        .is_known = count > 0,
        .ids = {evd_arena_copy(arena, packed.bytes, packed.size_bytes), count > 0 ? count - 1 : 0}};
    return evd_ok();
}

/*
 * The ids of these studies and of their additional reports. Records are read only if there are additional reports,
 * because such a record names its study.
 */
static struct evd_uuids reports_of(struct evd_call *call, struct evd_uuids studies, evd_stamp stamp,
                                   const struct evd_flow_reads *counted) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_uuids included = evd_flow_studies_of(counted->entries, EVD_FLOW_TOTAL_REPORTS, arena);
    bool has_links = included.count > evd_flow_studies_of(counted->entries, EVD_FLOW_TOTAL_STUDIES, arena).count;
    struct evd_uuids reports = {EVD_NEW_ARRAY(arena, evd_uuid, studies.count + included.count), 0};
    struct evd_uuid_map pooled;
    evd_uuid_map_init(&pooled, arena, studies.count + 1);
    for (size_t i = 0; i < studies.count; i++)
        evd_uuid_map_put(&pooled, reports.items[reports.count++] = studies.items[i], &pooled);
    for (size_t first = 0; has_links && first < included.count; first += EVD_BATCH_RECORDS) {
        const struct evd_study *records[EVD_BATCH_RECORDS] = {0};
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS && first + i < included.count; i++)
            if (evd_uuid_map_get(&pooled, included.items[first + i]) == NULL)
                EVD_WANT(call, STUDY, included.items[first + i], &records[i]);
        evd_reader_fetch(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS; i++)
            if (records[i] != NULL && evd_uuid_map_get(&pooled, evd_link_main_at(records[i], stamp)) != NULL)
                reports.items[reports.count++] = records[i]->base.id;
        evd_reader_scope_end(call, &scope);
    }
    return reports;
}

void evd_flow_count_pooled(struct evd_call *call, struct evd_pooled_studies pooled, evd_stamp stamp,
                           struct evd_flow_reads *counted) {
    if (!pooled.is_known || !counted->flow->counts.items[EVD_FLOW_POOLED_STUDIES].is_unknown) return;
    const struct evd_uuids reports = reports_of(call, pooled.ids, stamp, counted);
    counted->flow = evd_flow_with_pooled(counted->flow, pooled.ids, reports, &counted->entries, &call->parts.arenas[0]);
}

void evd_report_count_pooled(struct evd_call *call, struct evd_report *report) {
    if (report->counted.flow == NULL || !report->counted.flow->counts.items[EVD_FLOW_POOLED_STUDIES].is_unknown) return;
    evd_flow_count_pooled(call, pooled_of(call, report), report->request.stamp, &report->counted);
    report->methods.flow = report->counted.flow;
}
