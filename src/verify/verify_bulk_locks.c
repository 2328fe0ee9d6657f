/* Every bulk lock belongs to a running operation; nothing else would ever release it. */
#include "verify/verify.h"

static void locks_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_bulk_locks, call->page.limit);
    const struct evd_operation **owners = page->extra =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_operation *, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, OPERATION, ((const struct evd_study *)page->records[i])->bulk_lock->operation, &owners[i]);
    evd_reader_fetch(call);
}

static void locks_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct evd_operation *const *owners = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        if (owners[i] == NULL || owners[i]->status.value != EVD_OPERATION_RUNNING)
            evd_verify_note(call, EVD_CHECK_OPERATION, EVD_IN_STUDY, study->base.id,
                            EVD_TEXT("a bulk lock of a running operation"),
                            evd_verify_id_text(call, "operation", study->bulk_lock->operation));
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_bulk_locks = {locks_read, locks_check};
