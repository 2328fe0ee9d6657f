/*
 * A project of an earlier release may be blinded by role, and stays so while that release may share the store. From the
 * activation on, its head and memberships are read as strict. Nothing is migrated, so the same holds for a restored
 * backup.
 *
 * Work says whether it began after the activation, and counts as hidden from the start if it did. So no daemon may show
 * it by role, not even one that has not yet learned of the activation. Such a daemon reads the store's level together
 * with the caller's membership: a snapshot that holds the work also holds the activation.
 */
#include "evidenced/runtime/blinding.h"

#include "evidenced/domain/screening/independence.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/level.h"
#include "runtime/private.h"

bool evd_call_is_always_strict(const struct evd_call *call) {
    return evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS;
}

struct evd_work_start evd_call_work_start(const struct evd_call *call, evd_uuid author) {
    return (struct evd_work_start){.author = author, .at = call->stamp, .is_strict = evd_call_is_always_strict(call)};
}

void evd_blinding_apply_level(struct evd_call *call, evd_collection in, void *record) {
    if ((in != EVD_IN_PROJECT && in != EVD_IN_MEMBERSHIP) || !evd_call_is_always_strict(call)) return;
    if (in == EVD_IN_PROJECT)
        ((struct evd_project *)record)->is_strict = true;
    else
        evd_member_activate_strict(record, evd_call_arena(call));
}

void evd_blinding_want_level(struct evd_call *call) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    if (evd_call_is_always_strict(call) || fleet == NULL || fleet->is_alone(fleet->self)) return;
    EVD_WANT(call, SERVICE, evd_service_id(), &call->reads->service);
}

void evd_blinding_admit_level(struct evd_call *call) {
    const struct evd_service *service = call->reads->service;
    if (service == NULL || service->floor < EVD_LEVEL_SAFE_DEFAULTS) return;
    evd_runtime_raise_level(call->runtime, EVD_LEVEL_SAFE_DEFAULTS);
    call->conflicted = true; /* the next attempt has that level */
    evd_attempt_settle(call, evd_outcome_of(EVD_RETRYABLE_CONFLICT));
}
