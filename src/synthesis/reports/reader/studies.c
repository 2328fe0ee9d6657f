/* Which records a report must walk. Results need few, because screening excludes most. */
#include "evidenced/domain/stages/summary.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/inclusion_scan.h"
#include "synthesis/reports/reader/parts.h"

/*
 * Do all forms take only included studies? Every form matters, because a label's letter counts the namesakes in all of
 * them.
 */
static bool forms_need_inclusion(const struct evd_report *report) {
    const struct evd_workflow *workflow = report->workflow;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (!evd_uuid_is_nil(settings->form) && evd_uuid_is_nil(settings->requires_include) &&
            evd_uuid_is_nil(settings->profile))
            return false;
    }
    for (size_t i = 0; i < report->form_count; i++) {
        bool has_stage = false; /* without one, every study counts */
        for (size_t at = 0; at < workflow->count; at++)
            has_stage |= evd_uuid_equal(workflow->stages[at].settings->form, report->forms[i].results.id);
        if (!has_stage) return false;
    }
    return true;
}

static bool is_included_at(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *study,
                           evd_stamp stamp) {
    return evd_position_facts_if_listed_at(call, workflow, study, stamp).included_by.count > 0;
}

/* The index has today's outcomes. After more than a batch of changes, the answer is yes. */
static bool may_have_lost_inclusion(struct evd_call *call, const struct evd_report *report) {
    const evd_stamp stamp = report->request.stamp;
    if (stamp == UINT64_MAX) return false;
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = (int64_t)stamp};
    const struct evd_scan scan = {.index = EVD_INDEX_changed_studies, .after = &after, .limit = EVD_BATCH_RECORDS};
    const struct evd_study *const *changed;
    size_t count;
    struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    evd_reader_scan(call, &scan, &changed, &count);
    bool is_lost = count == scan.limit;
    for (size_t i = 0; i < count && !is_lost; i++)
        is_lost = !is_included_at(call, report->workflow, changed[i], UINT64_MAX) &&
                  is_included_at(call, report->workflow, changed[i], stamp);
    evd_reader_scope_end(call, &scope);
    return is_lost;
}

bool evd_report_is_of_inclusions(const struct evd_report *report) {
    return (report->request.parts & EVD_REPORT_INCLUDED_ONLY) != 0 && forms_need_inclusion(report);
}

bool evd_study_may_be_in_results(struct evd_call *call, const struct evd_report *report,
                                 const struct evd_study *study) {
    return evd_summary_of(study)->tasks.count > 0 ||
           is_included_at(call, report->workflow, study, report->request.stamp);
}

struct evd_copy_walk *evd_report_study_walk(struct evd_call *call, const struct evd_report *report) {
    if (!evd_report_is_of_inclusions(report) || may_have_lost_inclusion(call, report))
        return evd_copy_walk_new(call, EVD_COPY_OF_STUDIES, report->totals);
    struct evd_scan scan = evd_inclusion_scan(call);
    scan.limit = EVD_BATCH_RECORDS;
    return evd_copy_walk_of(call, (struct evd_batch){.scan = scan}, report->totals);
}
