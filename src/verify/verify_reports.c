/* Every frozen PRISMA report matches its digests. */
#include "evidenced/workflow/flow_report.h"
#include "verify/verify.h"

static void reports_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_flow_reports, 1);
    struct evd_flow_reads *reads = page->extra = EVD_NEW(evd_call_arena(call), struct evd_flow_reads);
    if (page->count > 0) *reads = evd_flow_report_read(call, page->records[0]);
}

static void reports_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct evd_flow_reads *reads = page->extra;
    if (page->count > 0 && reads->outcome.code != EVD_OK)
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_FLOW_REPORT, reads->report->base.id,
                        EVD_TEXT("counts and study lists that match their digests"),
                        EVD_TEXT("changed or missing content"));
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_reports = {reports_read, reports_check};
