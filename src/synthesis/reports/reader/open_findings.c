#include "evidenced/synthesis/reports/reader/open_findings.h"

#include "evidenced/migrations/readers/workflow/dismissals.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/result_cache.h"
#include "synthesis/reports/reader/checks.h"

#include <assert.h>

/* Editing an analysis changes no revision. */
static evd_uuid cache_id(const struct evd_call *call, const struct evd_analysis_head *analyses) {
    return evd_made_id("openFindings", call->ids.project, call->caller, analyses == NULL ? 0 : analyses->base.stamp);
}

/* A blank finding follows the cached ones, because an empty result is a miss. */
struct evd_open_findings evd_open_findings_cached(struct evd_call *call, const struct evd_analysis_head *analyses) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_text packed = evd_result_cache_get_current(call, cache_id(call, analyses), arena);
    if (packed.size_bytes == 0) return (struct evd_open_findings){0};
    return (struct evd_open_findings){.is_known = true,
                                      .items = evd_arena_copy(arena, packed.bytes, packed.size_bytes),
                                      .count = packed.size_bytes / sizeof(struct evd_open_finding) - 1};
}

struct evd_open_findings evd_open_findings_keep(struct evd_call *call, const struct evd_report *report,
                                                struct evd_review_checks checks) {
    struct evd_open_finding *items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_open_finding, checks.findings.count + 1);
    const struct evd_checklist *checklist = report->checks->checks.checklist;
    size_t count = 0, at = 0;
    for (size_t kind = 0; kind < EVD_CHECKLIST_KINDS; kind++)
        for (size_t i = 0; i < checklist->counts[kind]; i++, at++) {
            const struct evd_checklist_finding *finding = checklist->findings[kind][i];
            assert(at < checks.findings.count &&
                   evd_uuid_equal(checks.findings.items[at].key, evd_finding_ids_at_level(call, finding->ids).key));
            if (checks.findings.items[at].accepted != NULL) continue;
            items[count++] = (struct evd_open_finding){
                .kind = (enum evd_checklist_kind)kind, .form = finding->form, .waits_for = finding->waits_for};
        }
    const struct evd_analysis_head *analyses;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &analyses);
    evd_reader_fetch(call);
    /* An export read the analyses at its cut, and they may have been edited since. */
    if (analyses == NULL || analyses->base.stamp <= report->request.stamp)
        evd_result_cache_put_current(call, cache_id(call, analyses),
                                     (struct evd_text){(const char *)items, (count + 1) * sizeof *items});
    return (struct evd_open_findings){.is_known = true, .items = items, .count = count};
}

struct evd_outcome evd_open_findings_read(struct evd_call *call, struct evd_open_findings *ret_findings) {
    /* An attempt reads one snapshot, which is already consistent, so the report needs no sealed stamp. */
    const struct evd_report_request request = {.parts = EVD_REPORT_RESULTS | EVD_REPORT_ANALYSES | EVD_REPORT_CHECKS,
                                               .stamp = INT64_MAX - 1,
                                               .flow_time = {.studies = UINT64_MAX, .searches = UINT64_MAX},
                                               .arena = &call->parts.arenas[1]};
    struct evd_report *report = NULL;
    struct evd_outcome outcome = evd_report_read(call, request, &report);
    for (size_t i = 0; outcome.code == EVD_OK && i < report->form_count; i++)
        outcome = evd_report_visit(call, report, &report->forms[i], (struct evd_study_visitor){0});
    if (outcome.code != EVD_OK) return outcome;
    *ret_findings = evd_open_findings_keep(call, report, evd_report_findings(call, report));
    return evd_ok();
}
