#include "evidenced/domain/integrity.h"

enum evd_integrity_state evd_check_state(const struct evd_project_check *check) {
    if (!evd_uuid_is_nil(check->closed_by)) return EVD_INTEGRITY_READ_ONLY;
    if (check->checked_at == 0) return EVD_INTEGRITY_UNCHECKED;
    if (check->findings > check->overdue) return EVD_INTEGRITY_FAILED;
    return check->overdue > 0 ? EVD_INTEGRITY_OVERDUE : EVD_INTEGRITY_PASSED;
}

bool evd_check_is_due(const struct evd_project_check *check, int64_t created_at_ms, struct evd_check_schedule schedule,
                      int64_t now_ms) {
    if (!evd_uuid_is_nil(check->closed_by) && check->checked_at < schedule.started_at_ms) return true;
    if (schedule.interval_ms == 0) return false;
    if (check->started_at != 0) return now_ms >= check->started_at + EVD_RECHECK_MS;
    if (check->findings > 0 && now_ms >= check->checked_at + EVD_RECHECK_MS) return true;
    return now_ms >= (check->checked_at == 0 ? created_at_ms : check->checked_at) + schedule.interval_ms;
}

enum evd_check_end evd_check_end_of(enum evd_outcome_code code, bool is_restored) {
    if (code == EVD_OK) return EVD_CHECK_COMPLETE;
    if (code == EVD_STORE_IS_UNAVAILABLE || code == EVD_RETRYABLE_CONFLICT || code == EVD_BUSY || code == EVD_DRAINING)
        return EVD_CHECK_INTERRUPTED;
    return code == EVD_OUT_OF_MEMORY && !is_restored ? EVD_CHECK_UNFINISHED : EVD_CHECK_DAMAGED;
}
