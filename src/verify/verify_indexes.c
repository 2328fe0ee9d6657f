/*
 * Compares the indexes with the records. This comes before the parts, because they find records through indexes.
 */
#include "verify/verify.h"

enum { LISTED_KEYS = 65536 };

bool evd_verify_indexes_read(struct evd_call *call, struct evd_verification *verification) {
    if (verification->audit.complete) return false;
    evd_reader_fetch(call);
    if (verification->audit.keys == NULL) {
        verification->audit.keys = EVD_NEW_ARRAY(call->arena, struct evd_audit_key, LISTED_KEYS);
        verification->audit.key_capacity = LISTED_KEYS;
    }
    /* A copy, so that a retried attempt starts at the same position. */
    struct evd_index_audit *audit = evd_arena_copy(evd_call_arena(call), &verification->audit, sizeof *audit);
    call->state = audit;
    evd_reader_audit_indexes(call, audit);
    verification->audit.complete =
        audit->complete && audit->mismatch_count == 0 && audit->damage[0] == '\0' && verification->sum.findings == 0;
    return !verification->audit.complete;
}

bool evd_verify_indexes_report(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_index_audit *audit = call->state;
    for (size_t i = 0; i < audit->mismatch_count; i++) {
        const struct evd_index_mismatch *mismatch = &audit->mismatches[i];
        struct evd_text expected =
            evd_text_print(evd_call_arena(call), "matching entries in index %s", mismatch->index->name);
        evd_verify_note(call, EVD_CHECK_INDEX, mismatch->index->on, mismatch->id, expected,
                        evd_text_from(mismatch->missing ? "a missing entry" : "a stale entry"));
    }
    if (audit->damage[0] != '\0')
        evd_verify_note(call, EVD_CHECK_FILE, EVD_IN_PROJECT, call->ids.project,
                        EVD_TEXT("intact files on the store's disk"), evd_text_from(audit->damage));
    verification->audit = *audit;
    return !audit->complete;
}
