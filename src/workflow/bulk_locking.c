#include "evidenced/workflow/bulk_locking.h"

#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/open_operations.h"
#include "evidenced/workflow/study_update.h"

static const struct evd_claim *first_visible_claim(const struct evd_membership *viewer,
                                                   const struct evd_study_update *update) {
    const struct evd_canonical_summary *summary = evd_summary_of(update->study);
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (!evd_blinding_is_strict(viewer) || claim->kind.value != EVD_SLOT_FORM ||
            evd_uuid_equal(claim->reviewer, viewer->investigator) ||
            evd_form_work_is_visible(viewer, update->workflow, update->study, claim->scope))
            return claim;
    }
    return NULL;
}

const struct evd_lock_obstacle *evd_bulk_lock_obstacles(struct evd_call *call, const struct evd_phase_step *step,
                                                        const struct evd_study *const *studies, size_t count) {
    struct evd_lock_obstacle *obstacles = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_lock_obstacle, count);
    const struct evd_study **claimed = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, count);
    size_t claimed_count = 0;
    for (size_t i = 0; i < count; i++) {
        if (!evd_study_is_there(studies[i]))
            obstacles[i].is_missing = true;
        else if (studies[i]->bulk_lock != NULL)
            obstacles[i].locked_by = studies[i]->bulk_lock->operation;
        else if (evd_stamp_is_future(studies[i]->base.stamp, call->now_ms))
            obstacles[i].is_future = true;
        else if (evd_summary_of(studies[i])->claims.count > 0)
            claimed[claimed_count++] = studies[i];
    }
    if (claimed_count == 0) return obstacles;
    const struct evd_study_update *current =
        evd_study_updates_read(call, evd_workflow_read(call), claimed, claimed_count);
    for (size_t i = 0, next = 0; next < claimed_count; i++) {
        if (studies[i] != claimed[next]) continue;
        obstacles[i].claim = first_visible_claim(step->requester, &current[next++]);
    }
    return obstacles;
}

static bool is_project_wide(const struct evd_operation *operation) {
    bool is_hidden = operation->requested_at == 0;
    if (is_hidden || operation->dry_run) return false;
    return !evd_uuid_is_nil(operation->scope) || operation->phase.value == EVD_PHASE_UNDOING ||
           operation->phase.value == EVD_PHASE_SWEEPING;
}

/*
 * Two operations that start at the same time can both pass this check. That is safe, because the guard on every write
 * of a locked study then makes the other operation wait.
 */
const struct evd_operation *evd_bulk_lock_blocker(struct evd_call *call) {
    return evd_open_operation_find(call, is_project_wide, call->ids.operation);
}

/*
 * Takes a locked study out of the index of the job that moves capture logs, and puts it back on release. So that job
 * never waits for a lock.
 */
static void schedule_capture(struct evd_call *call, struct evd_study *study) {
    if (study->capture_log == NULL) return;
    study->capture_log = EVD_CHANGE(call, capture_log, study->capture_log);
    study->capture_log->due_at = study->bulk_lock == NULL ? call->now_ms : 0;
}

void evd_bulk_lock_take(struct evd_call *call, const struct evd_phase_step *step, const struct evd_study *study) {
    struct evd_bulk_lock lock = {.operation = call->ids.operation, .since = step->operation->requested_at};
    struct evd_study locked = *study;
    locked.bulk_lock = &lock;
    schedule_capture(call, &locked);
    locked.maintenance_sequence++;
    EVD_REPLACE_RECORD(call, study, &locked);
}

void evd_bulk_release_read(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_value operation = {.kind = EVD_VALUE_UUID, .uuid = call->ids.operation};
    evd_sweep_read(call, step,
                   (struct evd_scan){
                       .index = EVD_INDEX_bulk_locks, .equal = &operation, .equal_count = 1, .limit = EVD_BULK_BATCH});
}

static void record_update(struct evd_study *study, evd_uuid operation, struct evd_arena *arena) {
    study->metadata_seq++;
    if (study->bulk_updates.count == EVD_LIMIT_STUDY_BULK_UPDATES)
        EVD_LIST_PUT(arena, study->bulk_updates, &study->bulk_updates.items[0], NULL);
    EVD_LIST_PUT(arena, study->bulk_updates, NULL, &operation);
}

bool evd_bulk_release(struct evd_call *call, struct evd_phase_step *step, bool metadata_changed) {
    for (size_t i = 0; i < step->count; i++) {
        struct evd_study *study = EVD_CHANGE(call, study, step->records[i]);
        study->bulk_lock = NULL;
        schedule_capture(call, study);
        study->maintenance_sequence++;
        if (metadata_changed) record_update(study, call->ids.operation, evd_call_arena(call));
        EVD_REPLACE_RECORD(call, study, study);
    }
    return evd_sweep_advance(call, step, 0, 0);
}
