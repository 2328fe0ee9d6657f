#include "evidenced/runtime/activity.h"

#include "evidenced/base/clock.h"
#include "evidenced/runtime/job.h"
#include "runtime/private.h"

enum { ENCODED_BYTES = EVD_ACTIVITY_BUCKETS / 8 };

static size_t bucket_of(evd_uuid project) {
    return ((size_t)project.bytes[14] << 8U | project.bytes[15]) % EVD_ACTIVITY_BUCKETS;
}

static void note(struct evd_activity *activity, size_t bucket, int64_t now_ms) {
    activity->project_ms[bucket] = now_ms;
    activity->any_ms = now_ms;
}

int64_t evd_activity_project_ms(const struct evd_runtime *runtime, enum evd_activity_scope scope, evd_uuid project) {
    return runtime->activity[scope].project_ms[bucket_of(project)];
}

int64_t evd_activity_any_ms(const struct evd_runtime *runtime, enum evd_activity_scope scope) {
    return runtime->activity[scope].any_ms;
}

void evd_call_wake_jobs(struct evd_call *call) {
    if (evd_uuid_is_nil(call->ids.project)) return;
    int64_t now_ms = evd_clock_monotonic_ms(call->runtime->options.clock);
    for (size_t scope = 0; scope < EVD_ACTIVITY_SCOPES; scope++)
        note(&call->runtime->activity[scope], bucket_of(call->ids.project), now_ms);
}

void evd_call_wake_jobs_everywhere(struct evd_call *call) {
    int64_t now_ms = evd_clock_monotonic_ms(call->runtime->options.clock);
    for (size_t bucket = 0; bucket < EVD_ACTIVITY_BUCKETS; bucket++)
        note(&call->runtime->activity[EVD_ACTIVITY_LOCAL], bucket, now_ms);
}

struct evd_text evd_activity_encode(struct evd_call *call, int64_t period_ms) {
    const struct evd_activity *local = &call->runtime->activity[EVD_ACTIVITY_LOCAL];
    int64_t now_ms = evd_clock_monotonic_ms(call->runtime->options.clock);
    int64_t since_ms = now_ms > period_ms ? now_ms - period_ms : 0;
    if (local->any_ms <= since_ms) return (struct evd_text){0};
    uint8_t *bits = EVD_NEW_ARRAY(evd_call_arena(call), uint8_t, ENCODED_BYTES);
    for (size_t bucket = 0; bucket < EVD_ACTIVITY_BUCKETS; bucket++)
        if (local->project_ms[bucket] > since_ms) bits[bucket / 8] |= (uint8_t)(1U << bucket % 8);
    return (struct evd_text){(const char *)bits, ENCODED_BYTES};
}

void evd_activity_merge(struct evd_runtime *runtime, struct evd_text bits) {
    if (bits.size_bytes != ENCODED_BYTES) return;
    int64_t now_ms = evd_clock_monotonic_ms(runtime->options.clock);
    for (size_t bucket = 0; bucket < EVD_ACTIVITY_BUCKETS; bucket++)
        if (((uint8_t)bits.bytes[bucket / 8] & 1U << bucket % 8) != 0)
            note(&runtime->activity[EVD_ACTIVITY_FLEET], bucket, now_ms);
}
