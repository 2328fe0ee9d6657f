/*
 * Applies the pacing rule (pacer.h) to calls. A background call that may not begin is parked, first in, first out, and
 * takes no worker. The runtime's mutex guards the list and the pacer.
 */
#include "evidenced/runtime/pacing.h"
#include "evidenced/base/clock.h"
#include "runtime/private.h"

static int64_t now_us(const struct evd_runtime *runtime) {
    return evd_clock_monotonic_us(runtime->options.clock);
}

/* Jobs, steps of operations, and the parts of an upload or a load. Heartbeats and locks are none of these. A call that
 * holds a lane is not parked, because commands on its study would wait with it. */
static bool is_background(const struct evd_call *call) {
    if (call->lane_count > 0) return false;
    if (call->command->path != NULL)
        return call->command->references && (call->parts.committed > 0 || call->command->outside);
    return call->is_background || !evd_uuid_is_nil(call->ids.operation);
}

/* Background work must not pace itself, so starting it does not count, and neither do the views that watch it. */
bool evd_command_is_interactive(const struct evd_command *command) {
    return command->path != NULL && !command->references &&
           (command->commit == EVD_COMMIT_TXN || command->commit == EVD_COMMIT_SWAP);
}

static void begin_locked(struct evd_pacing *pacing, const struct evd_call *call, int64_t now) {
    evd_pacer_begin(&pacing->pacer, now);
    pacing->running = call;
}

bool evd_pacing_enter(struct evd_runtime *runtime, struct evd_call *call) {
    struct evd_pacing *pacing = &runtime->pacing;
    if (!runtime->options.paces_background) return true;
    int64_t now = now_us(runtime);
    if (evd_command_is_interactive(call->command)) evd_pacer_note_interactive(&pacing->pacer, now);
    if (!is_background(call) || !evd_pacer_is_active(&pacing->pacer, now)) return true;
    (void)pthread_mutex_lock(&runtime->mutex);
    bool may_begin = pacing->first == NULL && evd_pacer_wait_us(&pacing->pacer, now) == 0;
    if (may_begin) {
        begin_locked(pacing, call, now);
    } else {
        call->due_ms = now / 1000;
        call->next_waiting = NULL;
        *(pacing->first == NULL ? &pacing->first : &pacing->last->next_waiting) = call;
        pacing->last = call;
        (void)pthread_cond_signal(&runtime->timer);
    }
    (void)pthread_mutex_unlock(&runtime->mutex);
    return may_begin;
}

void evd_pacing_leave(struct evd_runtime *runtime, const struct evd_call *call) {
    struct evd_pacing *pacing = &runtime->pacing;
    if (!is_background(call)) return;
    (void)pthread_mutex_lock(&runtime->mutex);
    if (pacing->running == call) {
        pacing->running = NULL;
        evd_pacer_end(&pacing->pacer);
        if (pacing->first != NULL) (void)pthread_cond_signal(&runtime->timer);
    }
    (void)pthread_mutex_unlock(&runtime->mutex);
}

int64_t evd_pacing_wait_ms_locked(const struct evd_runtime *runtime) {
    const struct evd_pacing *pacing = &runtime->pacing;
    return pacing->first == NULL ? INT64_MAX : (evd_pacer_wait_us(&pacing->pacer, now_us(runtime)) + 999) / 1000;
}

struct evd_call *evd_pacing_take_locked(struct evd_runtime *runtime) {
    struct evd_pacing *pacing = &runtime->pacing;
    struct evd_call *call = pacing->first;
    if (evd_pacing_wait_ms_locked(runtime) > 0) return NULL;
    int64_t now = now_us(runtime);
    pacing->first = call->next_waiting;
    call->deadline_ms += now / 1000 - call->due_ms; /* the time parked does not count */
    begin_locked(pacing, call, now);
    return call;
}

bool evd_call_is_paced(const struct evd_call *call) {
    return evd_pacer_is_active(&call->runtime->pacing.pacer, now_us(call->runtime));
}

bool evd_pacing_applies(const struct evd_call *call) {
    return is_background(call) && evd_call_is_paced(call);
}

size_t evd_call_batch_size(const struct evd_call *call, size_t most) {
    return evd_call_is_paced(call) ? (most + EVD_PACED_BATCH_DIVISOR - 1) / EVD_PACED_BATCH_DIVISOR : most;
}
