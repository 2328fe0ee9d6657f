#include "evidenced/runtime/study_index.h"

#include "evidenced/runtime/pacing.h"
#include "runtime/private.h"

enum { TIMEOUT_MS = 1000, LONG_TIMEOUT_MS = 10000 };

struct evd_index_access evd_call_index(const struct evd_call *call) {
    return (struct evd_index_access){.index = call->runtime->study_index,
                                     .project = call->ids.project,
                                     .is_paced = evd_call_is_paced(call),
                                     .timeout_ms = call->long_read.is_open ? LONG_TIMEOUT_MS : TIMEOUT_MS};
}

void evd_call_check_index(struct evd_call *call, enum evd_index_status status) {
    struct evd_outcome outcome = {.code = EVD_STORE_IS_UNAVAILABLE};
    switch (status) {
    case EVD_INDEXED_OK: return;
    case EVD_INDEXED_OUTDATED: evd_attempt_settle_store(call, EVD_STORE_CONFLICT);
    case EVD_INDEXED_TIMEOUT:
        if (!call->command->of_service) evd_reader_begin_long(call);
        outcome.detail = EVD_TEXT("The search took longer than 10 seconds. Use fewer terms or longer prefixes.");
        break;
    case EVD_INDEXED_FULL: outcome.detail = EVD_TEXT("The server's disk is too full for the study index."); break;
    case EVD_INDEXED_FAILED: outcome.detail = EVD_TEXT("The server cannot read or write its study index."); break;
    }
    evd_attempt_settle(call, outcome);
}
