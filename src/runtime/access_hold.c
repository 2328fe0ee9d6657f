/*
 * After a restore that may have given access back, only the operator is served until they confirm. Requests read the
 * stored hold only while it may be on, so a confirmation reaches every daemon at once and costs nothing afterwards.
 */
#include "evidenced/records/keys.h"
#include "runtime/private.h"

void evd_runtime_hold_access(struct evd_runtime *runtime) {
    runtime->may_hold_access = true;
}

void evd_access_hold_want(struct evd_call *call) {
    if (!call->runtime->may_hold_access || call->is_operator || call->command->path == NULL) return;
    EVD_WANT(call, ACCESS_CHECK, evd_service_id(), &call->reads->access);
}

void evd_access_hold_admit(struct evd_call *call) {
    static const struct evd_text detail =
        EVD_TEXT_INIT("This server was restored from a backup. It opens when its operator has checked who may have "
                      "access, and has run `evidencectl access confirm`.");
    const struct evd_access_check *access = call->reads->access;
    if (access == NULL) return;
    if (access->is_held)
        evd_attempt_settle(call, (struct evd_outcome){.code = EVD_STORE_IS_UNAVAILABLE, .detail = detail});
    call->runtime->may_hold_access = false;
}
