/* A finished comparison with the list of retractions has the record that the manuscript's methods cite. */
#include "verify/verify.h"

struct comparison {
    const struct evd_retraction_cursor *cursor;
    const struct evd_retraction_check *check;
};

static void retractions_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = EVD_CALL_STATE(call, evd_verify_page);
    struct comparison *read = page->extra = EVD_NEW(evd_call_arena(call), struct comparison);
    (void)verification;
    page->ends = true;
    EVD_WANT(call, RETRACTION_CURSOR, call->ids.project, &read->cursor);
    evd_reader_fetch(call);
    if (read->cursor != NULL) EVD_WANT(call, RETRACTION_CHECK, read->cursor->generation, &read->check);
}

static void retractions_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct comparison *read = page->extra;
    if (read->cursor != NULL && read->cursor->has_reached_end && read->check == NULL)
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_RETRACTION_CURSOR, call->ids.project,
                        EVD_TEXT("the record of the comparison that has ended"), EVD_TEXT("none"));
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_retractions = {.read = retractions_read, .judge = retractions_check};
