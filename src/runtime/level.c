#include "evidenced/runtime/level.h"

#include "runtime/private.h"

#include <assert.h>
#include <stdatomic.h>

int evd_runtime_level(const struct evd_runtime *runtime) {
    return runtime->level;
}

int evd_call_level(const struct evd_call *call) {
    assert(call->level >= EVD_RECORDS_FLOOR); /* an attempt has begun */
    return call->level;
}

struct evd_outcome evd_call_require_level(const struct evd_call *call, int level) {
    assert(level <= EVD_RECORDS_LEVEL);
    if (evd_call_level(call) >= level) return evd_ok();
    return evd_refused(EVD_REASON_NOT_ACTIVATED,
                       EVD_TEXT("This feature becomes available when the server's upgrade is activated. Nothing was "
                                "changed. Ask the server's operator."));
}

void evd_runtime_raise_level(struct evd_runtime *runtime, int level) {
    int known = runtime->level;
    while (known < level)
        if (atomic_compare_exchange_weak(&runtime->level, &known, level)) return;
}
