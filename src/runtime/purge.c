#include "evidenced/runtime/purge.h"

#include "private.h"

void evd_call_start_purge(const struct evd_call *call) {
    evd_store_purge(call->runtime->options.store, 0);
    evd_store_purge_checkpoint(call->runtime->options.store);
}

struct evd_purge_state evd_call_purge_state(const struct evd_call *call) {
    return evd_store_purge_state(call->runtime->options.store);
}
