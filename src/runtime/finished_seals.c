#include "runtime/finished_seals.h"

#include "evidenced/runtime/watermark.h"
#include "runtime/private.h"

static struct evd_finished_seal *slot_of(struct evd_finished_seals *seals, evd_uuid project) {
    return &seals->slots[((size_t)project.bytes[14] << 8U | project.bytes[15]) % EVD_FINISHED_SEAL_SLOTS];
}

/* A seal above the watermark was made under a wrong date, or by age. New stamps may fall below it. */
static evd_stamp if_held(const struct evd_call *call, evd_stamp sealed) {
    return sealed <= evd_watermark_get(call->runtime, call->now_ms) ? sealed : 0;
}

void evd_finished_seals_note(struct evd_call *call) {
    struct evd_finished_seals *seals = &call->runtime->finished_seals;
    struct evd_finished_seal *slot = slot_of(seals, call->ids.project);
    const evd_stamp stamp = if_held(call, call->cut.stamp);
    (void)pthread_mutex_lock(&seals->mutex);
    if (!evd_uuid_equal(slot->project, call->ids.project) || stamp > if_held(call, slot->stamp))
        *slot = (struct evd_finished_seal){.project = call->ids.project, .stamp = stamp};
    (void)pthread_mutex_unlock(&seals->mutex);
}

void evd_finished_seals_forget(struct evd_finished_seals *seals) {
    (void)pthread_mutex_lock(&seals->mutex);
    seals->at_start = 0;
    memset(seals->slots, 0, sizeof seals->slots);
    (void)pthread_mutex_unlock(&seals->mutex);
}

evd_stamp evd_finished_seals_get(const struct evd_call *call) {
    struct evd_finished_seals *seals = &call->runtime->finished_seals;
    const struct evd_finished_seal *slot = slot_of(seals, call->ids.project);
    (void)pthread_mutex_lock(&seals->mutex);
    const evd_stamp noted = evd_uuid_equal(slot->project, call->ids.project) ? if_held(call, slot->stamp) : 0;
    const evd_stamp at_start = if_held(call, seals->at_start);
    (void)pthread_mutex_unlock(&seals->mutex);
    return noted > at_start ? noted : at_start;
}
