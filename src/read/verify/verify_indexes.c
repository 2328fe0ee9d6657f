/*
 * Compares the indexes with the records. This part runs first, because the other parts find records through indexes.
 */
#include "read/verify/verify.h"

static void read_page(struct evd_call *call, struct evd_verification *verification) {
    /* A copy, so that a retried attempt starts at the same position. */
    call->state = evd_arena_copy(evd_call_arena(call), &verification->audit, sizeof verification->audit);
    evd_reader_fetch(call);
    evd_reader_audit_indexes(call, call->state);
}

static void report_page(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_index_audit *audit = call->state;
    for (size_t i = 0; i < audit->mismatch_count; i++) {
        const struct evd_index_mismatch *mismatch = &audit->mismatches[i];
        struct evd_text expected =
            evd_text_print(evd_call_arena(call), "matching entries in index %s", mismatch->index->name);
        evd_verify_note(call, EVD_CHECK_INDEX, mismatch->index->on, mismatch->id, expected,
                        evd_text_from(mismatch->missing ? "a missing entry" : "a stale entry"));
        verification->indexes_differ = true;
    }
    verification->audit = *audit;
    /* The other parts would skip records or fail on a stale entry, so a damaged index ends the verification. */
    if (audit->complete) verification->part = verification->indexes_differ ? SIZE_MAX : verification->part + 1;
}

const struct evd_verify_part evd_verify_indexes = {read_page, report_page};
