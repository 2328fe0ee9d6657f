#include "evidenced/runtime/bulk_lock.h"

#include "evidenced/base/clock.h"
#include "evidenced/domain/studies/external.h"
#include "runtime/private.h"

enum { DEFAULT_MAX_STUDIES = 10000, DEFAULT_CEILING_MS = 30 * 60 * 1000 };

struct evd_bulk_limits evd_bulk_limits_of(const struct evd_call *call) {
    struct evd_bulk_limits limits = call->runtime->options.bulk;
    if (limits.max_studies == 0) limits.max_studies = DEFAULT_MAX_STUDIES;
    if (limits.ceiling_ms == 0) limits.ceiling_ms = DEFAULT_CEILING_MS;
    return limits;
}

struct evd_outcome evd_study_refuse_locked(const struct evd_call *call, const struct evd_study *study) {
    if (study == NULL || study->bulk_lock == NULL) return evd_ok();
    if (call->command->of_service && evd_uuid_equal(study->bulk_lock->operation, call->ids.operation)) return evd_ok();
    char since[EVD_TIME_TEXT_BYTES + 1];
    evd_time_format(study->bulk_lock->since, since);
    return (struct evd_outcome){.code = EVD_LOCKED,
                                .members =
                                    evd_text_print(call->arena, "\"reason\":\"bulkUpdate\",\"since\":\"%s\"", since)};
}

struct evd_outcome evd_bulk_lock_refuse_project(struct evd_call *call) {
    const struct evd_study *const *locked;
    const struct evd_project *project;
    size_t count;
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_bulk_locks, .limit = 1}, &locked, &count);
    if (count == 0 && project != NULL && project->fence != NULL)
        return (struct evd_outcome){
            .code = EVD_FENCED,
            .detail = EVD_TEXT("This change affects the whole project, so it must wait until the adoption ends.")};
    if (count == 0) return evd_ok();
    struct evd_outcome outcome = evd_study_refuse_locked(call, locked[0]);
    outcome.detail =
        EVD_TEXT("This change affects the whole project, so it must wait until the running bulk update ends.");
    return outcome;
}

void evd_bulk_lock_guard(struct evd_call *call, const struct evd_study *stored, const struct evd_study *written) {
    struct evd_outcome outcome = evd_study_refuse_locked(call, stored);
    if (outcome.code == EVD_OK && written != NULL) outcome = evd_ownership_refuse(stored, written);
    if (outcome.code != EVD_OK) evd_attempt_settle(call, outcome);
}
