/* An imported review still has the studies that its file had, even if they were removed or merged since. */
#include "verify/verify.h"

static void origins_read(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_project *project;
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    if (project == NULL || project->origin == NULL)
        EVD_CALL_STATE(call, evd_verify_page)->ends = true;
    else
        evd_verify_scan(call, verification, EVD_INDEX_all_studies, call->page.limit)->extra = project->origin;
}

/* Each report of a study has its origin, so there may be more records than the file had studies. */
static int64_t count_missing(const struct evd_project_origin *origin, const int64_t *counted) {
    const int64_t imported[EVD_END_OF_origin_status] = {[EVD_ORIGIN_INCLUDED] = origin->included,
                                                        [EVD_ORIGIN_EXCLUDED] = origin->excluded,
                                                        [EVD_ORIGIN_AWAITING] = origin->awaiting,
                                                        [EVD_ORIGIN_ONGOING] = origin->ongoing};
    int64_t missing = 0;
    for (int status = 0; status < EVD_END_OF_origin_status; status++)
        if (counted[status] < imported[status]) missing += imported[status] - counted[status];
    return missing;
}

static void origins_check(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = call->state;
    const struct evd_project_origin *origin = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        if (study->origin != NULL) verification->imported[study->origin->status.value]++;
    }
    int64_t missing = origin == NULL ? 0 : count_missing(origin, verification->imported);
    if (page->ends && missing > 0)
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_PROJECT, call->ids.project,
                        EVD_TEXT("every study of the imported file"),
                        evd_text_print(evd_call_arena(call), "%lld fewer", (long long)missing));
    page->ends |= missing == 0; /* they are the oldest, so the rest need not be read */
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_origins = {.read = origins_read, .judge = origins_check};
