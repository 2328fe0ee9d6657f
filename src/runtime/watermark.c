#include "evidenced/runtime/watermark.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/crash.h"
#include "evidenced/domain/results/as_of.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"
#include "runtime/private.h"

#include <stdatomic.h>

/* Well above any permitted clock skew. A stamp older than this plus the longest transaction is final already. */
enum { LAG_MS = 5 * EVD_LIMIT_CLOCK_AHEAD_MS };

static bool is_plausible(evd_stamp stamp, int64_t now_ms) {
    return evd_stamp_ms(stamp) - now_ms < EVD_LIMIT_CLOCK_AHEAD_MS;
}

evd_stamp evd_watermark_get(const struct evd_runtime *runtime, int64_t now_ms) {
    evd_stamp stamp = runtime->watermark;
    return is_plausible(stamp, now_ms) ? stamp : 0;
}

void evd_watermark_raise(struct evd_runtime *runtime, evd_stamp stamp, int64_t now_ms) {
    evd_stamp known = runtime->watermark;
    while (known < stamp || !is_plausible(known, now_ms))
        if (atomic_compare_exchange_weak(&runtime->watermark, &known, stamp)) return;
}

/* One compare-and-set. A stamp of 0 only reads. */
static enum evd_store_status swap(struct evd_runtime *runtime, evd_stamp stamp, int64_t deadline_ms,
                                  struct evd_arena *arena, struct evd_txn **txn) {
    struct evd_write write = {.kind = EVD_REPLACE, .key = {.id = evd_service_id(), .in = EVD_IN_SERVICE}};
    struct evd_service service = {0};
    enum evd_store_status status =
        evd_txn_open(runtime->options.store, EVD_READ_LATEST, deadline_ms, arena, txn).status;
    if (status == EVD_STORE_OK) status = evd_txn_get(*txn, &write.key, 1, &write.before).status;
    evd_txn_close(*txn);
    *txn = NULL;
    if (status != EVD_STORE_OK) return status;
    if (write.before.size_bytes == 0) {
        write.kind = EVD_INSERT;
        service =
            (struct evd_service){.base = {.id = write.key.id, .stamp = stamp}, .floor = EVD_RECORDS_FLOOR, .epoch = 1};
    } else if (evd_bson_decode(&evd_type_service, write.before.bson, write.before.size_bytes, arena, &service) !=
               EVD_DECODED) {
        return EVD_STORE_CORRUPT;
    }
    int64_t now_ms = evd_clock_wall_ms(runtime->options.clock);
    bool is_covered = stamp == 0 || (service.watermark >= stamp && is_plausible(service.watermark, now_ms));
    if (!is_covered) service.watermark = stamp;
    evd_watermark_raise(runtime, service.watermark, now_ms);
    if (is_covered) return EVD_STORE_OK;
    service.base.version++;
    write.after = evd_bson_encode(&evd_type_service, &service, arena);
    return evd_store_swap(runtime->options.store, &write, deadline_ms).status;
}

static enum evd_store_status swap_guarded(struct evd_runtime *runtime, evd_stamp stamp, int64_t deadline_ms,
                                          struct evd_arena *arena, struct evd_txn **txn) {
    jmp_buf escape;
    volatile enum evd_store_status status = EVD_STORE_UNAVAILABLE;
    arena->escape = &escape;
    if (setjmp(escape) == 0) status = swap(runtime, stamp, deadline_ms, arena, txn);
    arena->escape = NULL;
    return status;
}

static bool store(struct evd_runtime *runtime, evd_stamp stamp, int64_t deadline_ms) {
    for (unsigned attempt = 0; attempt < EVD_LIMIT_ATTEMPTS; attempt++) {
        struct evd_arena arena;
        struct evd_txn *txn = NULL;
        evd_arena_init(&arena, EVD_MIB);
        evd_crash_points_mute(true);
        enum evd_store_status status = swap_guarded(runtime, stamp, deadline_ms, &arena, &txn);
        evd_crash_points_mute(false);
        evd_txn_close(txn);
        evd_arena_done(&arena);
        if (status != EVD_STORE_CONFLICT && status != EVD_STORE_DUPLICATE) return status == EVD_STORE_OK;
    }
    return false;
}

void evd_watermark_load(struct evd_runtime *runtime) {
    if (runtime->options.fleet == NULL)
        (void)store(runtime, 0, evd_clock_monotonic_ms(runtime->options.clock) + EVD_LIMIT_DEADLINE_MS);
}

void evd_call_seal(struct evd_call *call, evd_stamp stamp) {
    call->cut = (struct evd_call_cut){.stamp = stamp, .is_requested = true};
}

bool evd_watermark_finish(struct evd_call *call) {
    struct evd_call_cut *cut = &call->cut;
    if (!cut->is_requested) return false;
    const struct evd_runtime_options *options = &call->runtime->options;
    const struct evd_runtime_fleet *fleet = options->fleet;
    cut->is_requested = false;
    cut->is_sealed = call->now_ms - evd_stamp_ms(cut->stamp) > LAG_MS + evd_store_lands_within_ms(options->store);
    if (cut->is_sealed) return fleet == NULL; /* a commit to the embedded store has no time limit */
    evd_stamp whole_ms = evd_as_of_time(evd_stamp_ms(cut->stamp)); /* studies record only when they were added */
    bool may_write = fleet == NULL || fleet->may_write(fleet->self, call->place).code == EVD_OK;
    cut->is_sealed =
        may_write && is_plausible(cut->stamp, call->now_ms) && store(call->runtime, whole_ms, call->deadline_ms);
    return cut->is_sealed;
}
