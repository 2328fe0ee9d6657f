#include "evidenced/runtime/format.h"

#include "evidenced/store/embedded.h"
#include "evidenced/store/level.h"
#include "runtime/private.h"

static_assert((int)EVD_EMBEDDED_FORMAT == EVD_RECORDS_LEVEL + EVD_EMBEDDED_FORMAT_ABOVE_LEVEL &&
                  (int)EVD_EMBEDDED_FLOOR_FORMAT == EVD_RECORDS_FLOOR + EVD_EMBEDDED_FORMAT_ABOVE_LEVEL,
              "each level has its embedded format");

int evd_call_format_level(const struct evd_call *call) {
    return evd_store_format_level(call->runtime->options.store);
}

void evd_call_raise_format(struct evd_call *call, int level) {
    if (evd_call_format_level(call) == 0) return;
    enum evd_store_status status = evd_store_raise_format(call->runtime->options.store, level).status;
    if (status != EVD_STORE_OK) evd_attempt_settle_store(call, status);
    evd_runtime_raise_level(call->runtime, level);
}
