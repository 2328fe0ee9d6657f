/* The checks of the analyses. They pool each analysis, so their cases are cached under a digest of the pooled data. */
#include "evidenced/synthesis/domain/checks/analyses.h"
#include "evidenced/synthesis/domain/checks/other_forms.h"
#include "synthesis/reports/analyses/accounts.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/data_key.h"
#include "synthesis/reports/reader/checks.h"

struct checked {
    struct evd_recorded_cases cases;
    struct evd_review_size size;
};

static void account(const void *report, size_t at, const struct evd_pooling *pooling, struct evd_arena *scratch) {
    evd_report_account(report, at, pooling, scratch);
}

static struct evd_review_size check(const struct evd_report *report) {
    const bool has_finals = (report->request.parts & EVD_REPORT_FINAL_RESULTS) != 0;
    return evd_check_analyses(&report->checks->checks, report->analyses->plan, &report->analyses->data,
                              (struct evd_pooling_observer){.see = has_finals ? account : NULL, .self = report});
}

static const struct checked *check_and_cache(struct evd_call *call, const struct evd_report *report, evd_uuid key) {
    struct evd_checklist *checklist = report->checks->checks.checklist;
    struct evd_cached_part *part = evd_cached_part_new(call, report->totals);
    struct checked *checked = EVD_NEW(evd_cached_part_arena(part), struct checked);
    checked->cases.arena = evd_cached_part_arena(part);
    checklist->recording = &checked->cases;
    checked->size = check(report);
    checklist->recording = NULL;
    evd_cached_part_share(call, key, part, checked);
    return checked;
}

struct evd_review_size evd_report_check_analyses(struct evd_call *call, const struct evd_report *report) {
    const evd_uuid others = evd_other_forms_digest(&report->checks->checks);
    const evd_uuid key = evd_data_key_with(evd_report_data_key(call, report), "analysisChecks", evd_uuid_part(&others));
    if (evd_uuid_is_nil(key)) return check(report);
    const struct checked *checked = evd_cached_part_borrow(call, key, report->totals);
    if (checked == NULL) checked = check_and_cache(call, report, key);
    evd_checklist_add_recorded(report->checks->checks.checklist, &checked->cases);
    return checked->size;
}
