/* The phases of a bulk update after planning. */
#include "commands/bulk/bulk.h"
#include "evidenced/commands/plans.h"
#include "evidenced/domain/references/field_history.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/runtime/bulk_lock.h"

enum { QUARANTINE_POLL_MS = 2000, BLOCKER_POLL_MS = 250 };

static void digest_add(struct evd_phase_step *step, const struct evd_bulk_change *change) {
    struct evd_bulk_state *state = step->state;
    const struct evd_text parts[] = {evd_uuid_part(&state->digest), change->data_hash};
    state->digest = evd_uuid_derive("bulkPlan", parts, 2);
}

static void digest_finish(struct evd_phase_step *step) {
    struct evd_bulk_state *state = step->state;
    evd_bulk_report_of(step)->plan_digest = state->digest;
    state->digest = evd_uuid_nil();
}

static void stop_on_problems(struct evd_phase_step *step) {
    const struct evd_bulk_report *report = evd_bulk_report_of(step);
    if (report->refused + report->busy > 0)
        evd_bulk_stop(step, report->refused > 0 ? EVD_STOP_INVALID_ROWS : EVD_STOP_BUSY);
}

/* Verifying finds every problem without taking a lock. Locking repeats the checks in the transaction that takes it. */

static struct evd_bulk_batch *read_candidates(struct evd_call *call, struct evd_phase_step *step, size_t limit) {
    struct evd_bulk_batch *batch = evd_bulk_batch_read(call, step, call->ids.operation, limit);
    batch->obstacles = evd_bulk_lock_obstacles(call, step, batch->studies, batch->count);
    for (size_t i = 0; i < batch->count; i++)
        evd_bulk_want_deciders(call, batch, batch->changes[i].after);
    return batch;
}

static struct evd_bulk_problem *busy_problem(struct evd_call *call, const struct evd_lock_obstacle *obstacle,
                                             const struct evd_study *study) {
    const struct evd_claim *claim = obstacle->claim;
    enum evd_error_code code = claim != NULL ? EVD_ERROR_STUDY_CLAIMED : EVD_ERROR_STUDY_LOCKED;
    if (obstacle->is_future) code = EVD_ERROR_STUDY_IN_FUTURE;
    struct evd_bulk_problem *problem = evd_bulk_problem_new(evd_call_arena(call), code, NULL);
    problem->custom_id = study->custom_id;
    problem->locked_by = obstacle->locked_by;
    if (claim == NULL) return problem;
    problem->stage = claim->route_stage;
    problem->claimed_until = claim->expires_at;
    return problem;
}

/* True when the change can go ahead. problem: one that is already known, or NULL. */
static bool admit(struct evd_call *call, struct evd_phase_step *step, size_t at, struct evd_bulk_problem *problem) {
    struct evd_bulk_batch *batch = step->reads;
    struct evd_bulk_change *change = &batch->changes[at];
    const struct evd_lock_obstacle *obstacle = &batch->obstacles[at];
    int64_t planned_version = change->study_version;
    bool is_busy = obstacle->is_future || obstacle->claim != NULL || !evd_uuid_is_nil(obstacle->locked_by);
    if (obstacle->is_missing) problem = evd_bulk_problem_new(evd_call_arena(call), EVD_ERROR_NO_SUCH_STUDY, "studyId");
    if (problem == NULL && !is_busy) problem = evd_bulk_revalidate(call, step, change, batch->studies[at]);
    if (problem != NULL)
        evd_bulk_classify(call, step, change, EVD_BULK_REFUSED, problem);
    else if (is_busy)
        evd_bulk_classify(call, step, change, EVD_BULK_BUSY, busy_problem(call, obstacle, batch->studies[at]));
    bool is_admitted = change->result.value == EVD_BULK_CHANGED;
    if (!is_admitted || change->study_version != planned_version) EVD_REPLACE_RECORD(call, bulk_change, change);
    if (is_admitted) digest_add(step, change);
    return is_admitted;
}

static void verify_read(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_bulk_batch *batch = read_candidates(call, step, EVD_BULK_PLAN_BATCH);
    for (size_t i = 0; i < batch->count; i++)
        for (size_t at = 0; at < batch->changes[i].identifiers.count; at++)
            evd_bulk_want(call, batch, EVD_IN_BULK_IDENTIFIER, batch->changes[i].identifiers.items[at]);
    evd_bulk_identities_read(call, batch, false);
}

static bool verify_derive(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_bulk_problem **repeats = evd_bulk_identifiers_reserve(call, step->reads);
    for (size_t i = 0; i < step->count; i++)
        (void)admit(call, step, i,
                    repeats[i] != NULL ? repeats[i] : evd_bulk_identifier_conflict(call, step->reads, i));
    if (!evd_sweep_advance(call, step, 0, 0)) return false;
    digest_finish(step);
    stop_on_problems(step);
    return true;
}

/* The daemon starts these by itself, after an import and after a new stage. A script's next request must not fail. */
static bool waits_for(const struct evd_phase_step *step, const struct evd_operation *blocker) {
    const bool is_load = ((const struct evd_bulk_state *)step->state)->writer.value == EVD_WRITER_LOAD;
    return blocker->kind.value == EVD_OPERATION_DUPLICATE_SEARCH ||
           (blocker->kind.value == EVD_OPERATION_REEVALUATION && is_load);
}

static void lock_read(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_bulk_report *report = evd_bulk_report_of(step);
    if (step->operation->dry_run) return;
    bool is_first = report->deadline == 0;
    const struct evd_operation *blocker = is_first ? evd_bulk_lock_blocker(call) : NULL;
    if (blocker != NULL && waits_for(step, blocker)) return;
    if (is_first) step->operation->stalls_at = report->deadline = call->now_ms + evd_bulk_limits_of(call).ceiling_ms;
    if (blocker != NULL)
        evd_bulk_stop(step, EVD_STOP_OTHER_OPERATION);
    else if (call->now_ms >= report->deadline)
        evd_bulk_stop(step, EVD_STOP_TIME_LIMIT);
    else
        (void)read_candidates(call, step, EVD_BULK_BATCH);
}

static bool lock_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_bulk_batch *batch = step->reads;
    if (step->operation->dry_run) return true;
    if (batch == NULL) {
        evd_step_of(call)->pause_ms = BLOCKER_POLL_MS;
        return false;
    }
    for (size_t i = 0; i < batch->count; i++) {
        if (!admit(call, step, i, NULL)) continue;
        evd_bulk_lock_take(call, step, batch->studies[i]);
        evd_bulk_report_of(step)->locked++;
    }
    stop_on_problems(step);
    if (!evd_sweep_advance(call, step, 0, 0)) return false;
    digest_finish(step);
    ((struct evd_bulk_state *)step->state)->generation = step->operation->generation;
    return true;
}

/* Applying. The step that leaves this phase without failing is the commit. */

static bool is_ours(const struct evd_call *call, const struct evd_study *study) {
    return study != NULL && study->bulk_lock != NULL &&
           evd_uuid_equal(study->bulk_lock->operation, call->ids.operation);
}

static bool is_intact(struct evd_call *call, const struct evd_study *study, struct evd_text hash) {
    return is_ours(call, study) && evd_text_equal(evd_study_content_hash(study, evd_call_arena(call)), hash);
}

static void capture(struct evd_call *call, const struct evd_phase_step *step, const struct evd_study_patch *patch,
                    struct evd_study *study) {
    struct evd_capture_entry entry = {.operation = call->ids.operation,
                                      .writer = ((const struct evd_bulk_state *)step->state)->writer,
                                      .actor = step->operation->requested_by,
                                      .stamp = call->stamp,
                                      .decisions = {patch->decisions.items, patch->decisions.count},
                                      .values = (int64_t)patch->external.count};
    if (patch->decisions.count + patch->external.count == 0) return;
    if (step->operation->phase.value == EVD_PHASE_ROLLING_BACK)
        evd_capture_revert(study, entry.operation, evd_call_arena(call));
    else
        evd_capture_append(study, &entry, evd_call_arena(call));
}

static bool frees_identifier(const struct evd_bulk_change *change) {
    return change != NULL && evd_study_row_fields(change->before->values) & EVD_FIELDS_IDENTIFIERS;
}

/* Writes the study forwards or backwards, unless the hash at either end differs from the recorded one. */
static bool write_study(struct evd_call *call, struct evd_phase_step *step, size_t at, bool restores) {
    struct evd_bulk_batch *batch = step->reads;
    const struct evd_bulk_change *change = &batch->changes[at];
    if (!is_intact(call, batch->studies[at], restores ? change->after_hash : change->before_hash)) return false;
    struct evd_study *study =
        evd_study_patched(batch->studies[at], restores ? change->before : change->after, evd_call_arena(call));
    if (!is_intact(call, study, restores ? change->before_hash : change->after_hash)) return false;
    /* The study holds its old identifiers too until its release, so nobody can take one that a rollback needs. */
    if (change->after->fields != 0)
        evd_identities_move(&batch->identities, restores || !frees_identifier(change) ? batch->studies[at] : NULL,
                            study);
    ((struct evd_bulk_state *)step->state)->frees_identifiers |= frees_identifier(change);
    capture(call, step, change->after, study);
    evd_study_note_changes(study, batch->studies[at], call->stamp, evd_call_arena(call));
    EVD_REPLACE_RECORD(call, study, study);
    evd_statistics_record(call, batch->studies[at], study);
    return true;
}

static void apply_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_bulk_state *state = step->state;
    if (step->operation->dry_run) return;
    if (state->generation != step->operation->generation)
        evd_bulk_stop(step, EVD_STOP_INTERRUPTED);
    else if (call->now_ms >= evd_bulk_report_of(step)->deadline)
        evd_bulk_stop(step, EVD_STOP_TIME_LIMIT);
    else
        evd_bulk_identities_read(call, evd_bulk_batch_read(call, step, call->ids.operation, EVD_BULK_BATCH), true);
}

static bool apply_change(struct evd_call *call, struct evd_phase_step *step, size_t at) {
    struct evd_bulk_batch *batch = step->reads;
    struct evd_bulk_change *change = &batch->changes[at];
    /* Identifiers are not locked, so another study may have taken one since the plan was verified. */
    struct evd_bulk_problem *conflict = evd_bulk_identifier_conflict(call, batch, at);
    if (conflict != NULL) {
        evd_bulk_classify(call, step, change, EVD_BULK_REFUSED, conflict);
        EVD_REPLACE_RECORD(call, bulk_change, change);
    }
    if (conflict != NULL || !write_study(call, step, at, false)) {
        evd_bulk_stop(step, conflict != NULL ? EVD_STOP_INVALID_ROWS : EVD_STOP_HASH_MISMATCH);
        return false;
    }
    digest_add(step, change);
    evd_bulk_report_of(step)->applied++;
    evd_bulk_report_of(step)->last_applied_row = change->row;
    return true;
}

static bool apply_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_bulk_state *state = step->state;
    const struct evd_bulk_batch *batch = step->reads;
    if (step->operation->dry_run) return true;
    size_t applied = 0;
    while (applied < batch->count && apply_change(call, step, applied))
        applied++;
    evd_identities_write(&batch->identities);
    if (applied < batch->count || !evd_sweep_advance(call, step, 0, 0)) return false;
    if (!evd_uuid_equal(state->digest, evd_bulk_report_of(step)->plan_digest))
        evd_bulk_stop(step, EVD_STOP_HASH_MISMATCH);
    return true;
}

/* Committed: the effects that a rollback could not have reverted. */

struct effects {
    const struct evd_operation *undone;
    const struct evd_stage *stages[EVD_LIMIT_PAGE];
};

static void effects_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_bulk_state *state = step->state;
    struct effects *effects = EVD_PHASE_READS(call, step, effects);
    if (step->operation->dry_run) return;
    EVD_WANT(call, OPERATION, step->operation->undoes, &effects->undone);
    for (size_t i = 0; i < state->stages.count; i++)
        EVD_WANT(call, STAGE, state->stages.items[i], &effects->stages[i]);
}

static bool effects_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct effects *effects = step->reads;
    for (size_t i = 0; i < EVD_LIMIT_PAGE; i++) {
        if (effects->stages[i] == NULL || effects->stages[i]->has_external_data) continue;
        struct evd_stage *stage = EVD_CHANGE(call, stage, effects->stages[i]);
        stage->has_external_data = true;
        EVD_REPLACE_RECORD(call, stage, stage);
    }
    if (effects->undone != NULL) {
        struct evd_operation *undone = EVD_CHANGE(call, operation, effects->undone);
        undone->undone_by = call->ids.operation;
        EVD_REPLACE_RECORD(call, operation, undone);
    }
    step->operation->result->changed = evd_bulk_report_of(step)->applied;
    return true;
}

/* Rolling back. A study with an unexpected hash is left alone, and all locks stay until somebody releases them. */

static void restore_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_bulk_report *report = evd_bulk_report_of(step);
    if (report->reason.value == 0) /* the driver stopped it */
        evd_bulk_stop(step, evd_uuid_is_nil(step->operation->cancelled_by) ? EVD_STOP_DENIED : EVD_STOP_CANCELLED);
    if (report->locked > 0)
        evd_bulk_identities_read(call, evd_bulk_batch_read(call, step, call->ids.operation, EVD_BULK_BATCH), true);
}

static bool restore_change(struct evd_call *call, struct evd_phase_step *step, size_t at) {
    struct evd_bulk_report *report = evd_bulk_report_of(step);
    const struct evd_bulk_batch *batch = step->reads;
    const struct evd_bulk_change *change = &batch->changes[at];
    if (change->row > report->last_applied_row)
        return !is_ours(call, batch->studies[at]) || is_intact(call, batch->studies[at], change->before_hash);
    if (!write_study(call, step, at, true)) return false;
    report->restored++;
    report->first_restored_row = change->row;
    return true;
}

static bool restore_derive(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_bulk_report *report = evd_bulk_report_of(step);
    struct evd_bulk_batch *batch = step->reads;
    if (batch != NULL) {
        for (size_t i = 0; i < batch->count; i++) {
            if (restore_change(call, step, i)) continue;
            if (batch->changes[i].after->fields != 0) /* refreshes what shared identifiers cache about the study */
                evd_identities_move(&batch->identities, NULL, batch->studies[i]);
            evd_bulk_classify(call, step, &batch->changes[i], EVD_BULK_QUARANTINED,
                              evd_bulk_problem_new(evd_call_arena(call), EVD_ERROR_CHANGED_UNDER_LOCK, NULL));
            EVD_REPLACE_RECORD(call, bulk_change, &batch->changes[i]);
        }
        evd_identities_write(&batch->identities);
        if (!evd_sweep_advance(call, step, 0, 0)) return false;
    }
    if (report->quarantined == 0)
        step->operation->phase_index++; /* skips the quarantine */
    else
        step->operation->stalls_at = call->now_ms; /* logs the operation's id */
    return true;
}

/* It polls, because the release may be sent to another daemon. */
static bool quarantine_derive(struct evd_call *call, struct evd_phase_step *step) {
    bool is_released = evd_bulk_report_of(step)->released_at != 0;
    if (!is_released) evd_step_of(call)->pause_ms = QUARANTINE_POLL_MS;
    return is_released;
}

/* Also gives up the identifiers that the studies no longer have. */
static void release_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_bulk_change *changes[EVD_BULK_BATCH] = {NULL};
    evd_bulk_release_read(call, step);
    if (!((const struct evd_bulk_state *)step->state)->frees_identifiers) return;
    struct evd_identities *identities = EVD_PHASE_READS(call, step, evd_identities);
    const struct evd_study *const *studies = (const struct evd_study *const *)step->records;
    evd_identities_init(identities, call, step->count);
    for (size_t i = 0; i < step->count; i++)
        EVD_WANT(call, BULK_CHANGE, evd_bulk_change_id(call->ids.operation, studies[i]->base.id), &changes[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < step->count; i++)
        if (frees_identifier(changes[i])) evd_identities_want(identities, changes[i]->before->values);
    evd_identities_fetch(identities);
    for (size_t i = 0; i < step->count; i++) {
        if (!frees_identifier(changes[i])) continue;
        const struct evd_study_row *old = changes[i]->before->values, current = evd_study_row_of(studies[i]);
        struct evd_study freed = {.base = studies[i]->base};
        evd_study_set_fields(&freed, old, EVD_FIELDS_IDENTIFIERS & ~evd_study_row_equal_fields(old, &current));
        evd_identities_move(identities, &freed, NULL);
    }
}

/* The metadata version rises only here, so a rollback never has to lower it. */
static bool release_derive(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_bulk_report *report = evd_bulk_report_of(step);
    report->locked -= (int64_t)step->count;
    if (step->reads != NULL) evd_identities_write(step->reads);
    if (!evd_bulk_release(call, step, step->operation->result->changed > 0)) return false;
    report->locked = 0;
    report->retained_until = call->now_ms + EVD_BULK_RETENTION_MS;
    step->operation->visited = step->operation->row_count;
    step->operation->batch_count = ((const struct evd_bulk_state *)step->state)->chunk_count; /* for the purge */
    return true;
}

const struct evd_operation_plan evd_plan_bulk_update = {
    .kind = EVD_OPERATION_BULK_UPDATE,
    .state = &evd_type_bulk_state,
    .needs = EVD_CAN_ADMINISTER,
    .phases = EVD_PHASES(
        {EVD_PHASE_PLANNING, .cancellable = true, .read = evd_bulk_plan_read, .derive = evd_bulk_plan_derive},
        {EVD_PHASE_VERIFYING, .cancellable = true, .read = verify_read, .derive = verify_derive},
        {EVD_PHASE_LOCKING, .cancellable = true, .read = lock_read, .derive = lock_derive},
        {EVD_PHASE_APPLYING, .cancellable = true, .read = apply_read, .derive = apply_derive},
        {EVD_PHASE_COMMITTED, .read = effects_read, .derive = effects_derive},
        {EVD_PHASE_RELEASING, .read = release_read, .derive = release_derive}),
    .rollback = EVD_PHASES({EVD_PHASE_ROLLING_BACK, .read = restore_read, .derive = restore_derive},
                           {EVD_PHASE_QUARANTINED, .derive = quarantine_derive},
                           {EVD_PHASE_RELEASING, .read = release_read, .derive = release_derive}),
};
