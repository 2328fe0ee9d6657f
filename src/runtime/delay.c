#include "runtime/delay.h"

#include "evidenced/base/clock.h"
#include "runtime/private.h"

static int64_t time_ms(const struct evd_runtime *runtime) {
    return evd_clock_monotonic_ms(runtime->options.clock);
}

void evd_delay_note(struct evd_call *call, enum evd_delay_cause cause) {
    if (cause > call->delayed_by) call->delayed_by = cause;
}

/* A call that waited behind others is not told of a conflict if they were all waiting for a store that is down. */
static bool is_contended(const struct evd_call *call) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    if (fleet == NULL) return true;
    enum evd_lease_state lease = fleet->lease(fleet->self);
    bool is_store_up = lease == EVD_LEASE_HELD || lease == EVD_LEASE_LATE;
    return is_store_up && call->delayed_by != EVD_DELAY_STORE;
}

struct evd_outcome evd_delay_outcome(const struct evd_call *call) {
    if (!is_contended(call)) return evd_store_failure();
    return (struct evd_outcome){.code = EVD_RETRYABLE_CONFLICT,
                                .detail =
                                    EVD_TEXT("This request waited too long for other changes; please try again.")};
}

struct evd_outcome evd_store_failure(void) {
    return (struct evd_outcome){.code = EVD_STORE_IS_UNAVAILABLE,
                                .detail = EVD_TEXT("The store is slow or cannot be reached; please try again.")};
}

/* The write lease. */

void evd_delay_await_lease(struct evd_call *call) {
    struct evd_runtime *runtime = call->runtime;
    struct evd_delays *delays = &runtime->delays;
    evd_delay_note(call, EVD_DELAY_STORE);
    call->next_waiting = NULL;
    (void)pthread_mutex_lock(&runtime->mutex);
    *(delays->first == NULL ? &delays->first : &delays->last->next_waiting) = call;
    delays->last = call;
    (void)pthread_mutex_unlock(&runtime->mutex);
}

struct evd_call *evd_delay_take_due(struct evd_runtime *runtime, int64_t now_ms) {
    const struct evd_runtime_fleet *fleet = runtime->options.fleet;
    struct evd_delays *delays = &runtime->delays;
    struct evd_call *due = NULL, **due_end = &due;
    (void)pthread_mutex_lock(&runtime->mutex);
    /* The fleet is freed before the runtime, when no call is left. */
    enum evd_lease_state lease = delays->first == NULL ? EVD_LEASE_HELD : fleet->lease(fleet->self);
    for (struct evd_call **at = &delays->first; *at != NULL;) {
        struct evd_call *call = *at;
        if (lease == EVD_LEASE_HELD || lease == EVD_LEASE_ENDED || call->deadline_ms <= now_ms) {
            *at = call->next_waiting;
            *due_end = call;
            due_end = &call->next_waiting;
        } else {
            delays->last = call;
            at = &call->next_waiting;
        }
    }
    *due_end = NULL;
    (void)pthread_mutex_unlock(&runtime->mutex);
    return due;
}

/* Turns on a study. */

static bool writes_study(const struct evd_call *call) {
    for (size_t i = 0; i < call->writes->count; i++)
        if (call->writes->items[i].key.in == EVD_IN_STUDY) return true;
    return false;
}

void evd_delay_note_commit(struct evd_call *call, int64_t duration_ms) {
    struct evd_runtime *runtime = call->runtime;
    struct evd_delays *delays = &runtime->delays;
    if (duration_ms < EVD_TURN_SLOW_COMMIT_MS || evd_call_is_alone(call) || !writes_study(call)) return;
    int64_t pause_ms = duration_ms / EVD_TURN_PAUSE_DIVISOR;
    int64_t until_ms = time_ms(runtime) + (pause_ms < EVD_TURN_LONGEST_PAUSE_MS ? pause_ms : EVD_TURN_LONGEST_PAUSE_MS);
    (void)pthread_mutex_lock(&runtime->mutex);
    for (size_t lane = 0; lane < call->lane_count; lane++)
        delays->pauses[delays->pause_count++ % EVD_TURN_PAUSES] =
            (struct evd_study_pause){.study = call->lane_studies[lane], .until_ms = until_ms};
    if (until_ms > delays->paused_until_ms) delays->paused_until_ms = until_ms;
    (void)pthread_mutex_unlock(&runtime->mutex);
}

bool evd_delay_is_paused(struct evd_call *call) {
    struct evd_runtime *runtime = call->runtime;
    const struct evd_delays *delays = &runtime->delays;
    if (call->lane_count == 0 || delays->paused_until_ms == 0) return false;
    int64_t now_ms = time_ms(runtime), until_ms = now_ms;
    if (delays->paused_until_ms <= now_ms) return false;
    (void)pthread_mutex_lock(&runtime->mutex);
    for (const struct evd_study_pause *pause = delays->pauses; pause < delays->pauses + EVD_TURN_PAUSES; pause++)
        for (size_t lane = 0; lane < call->lane_count; lane++)
            if (pause->until_ms > until_ms && evd_uuid_equal(pause->study, call->lane_studies[lane]))
                until_ms = pause->until_ms;
    (void)pthread_mutex_unlock(&runtime->mutex);
    if (until_ms == now_ms) return false;
    call->due_ms = until_ms;
    return true;
}
