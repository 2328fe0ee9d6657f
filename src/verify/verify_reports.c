/* Every frozen PRISMA report and version matches its digests, and the versions that were updated exist. */
#include "evidenced/workflow/version.h"
#include "verify/verify.h"

struct findings {
    bool has_lists, has_files;
    const struct evd_update_history *history; /* only after the last report */
    const struct evd_flow_report **updated;   /* parallel to its changes */
};

static void history_read(struct evd_call *call, struct findings *found) {
    EVD_WANT(call, UPDATE_HISTORY, call->ids.project, &found->history);
    evd_reader_fetch(call);
    if (found->history == NULL) return;
    found->updated = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_flow_report *, found->history->changes.count);
    for (size_t i = 0; i < found->history->changes.count; i++)
        EVD_WANT(call, FLOW_REPORT, found->history->changes.items[i].report, &found->updated[i]);
}

static void reports_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_flow_reports, 1);
    struct findings *found = page->extra = EVD_NEW(evd_call_arena(call), struct findings);
    if (page->count == 0) {
        history_read(call, found);
        return;
    }
    const struct evd_flow_report *report = page->records[0];
    found->has_lists = evd_flow_report_read(call, report).outcome.code == EVD_OK;
    found->has_files = true;
    for (size_t i = 0; i < report->files.count; i++)
        found->has_files &= evd_version_file_read(call, report, &report->files.items[i], NULL);
}

static void reports_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct findings *found = page->extra;
    if (page->count > 0 && !(found->has_lists && found->has_files))
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_FLOW_REPORT, ((const struct evd_record *)page->records[0])->id,
                        found->has_lists ? EVD_TEXT("files that match their digests")
                                         : EVD_TEXT("counts and study lists that match their digests"),
                        EVD_TEXT("changed or missing content"));
    for (size_t i = 0; found->history != NULL && i < found->history->changes.count; i++)
        if (!evd_uuid_is_nil(found->history->changes.items[i].report) && found->updated[i] == NULL)
            evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_UPDATE_HISTORY, found->history->base.id,
                            EVD_TEXT("the version that an update names"), EVD_TEXT("none"));
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_reports = {reports_read, reports_check};
