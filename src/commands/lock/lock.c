/*
 * Acquire, renew, release and inspect a study's lock. Each command runs an attempt that authorises the caller, then
 * submits a request to the coordinator. Only an acquisition can write: the first one of a process obtains an
 * incarnation, and one that follows an unclean handoff stores its token in the study (the recovery barrier).
 */
#include "evidenced/domain/studies/study.h"
#include "homes.h"

enum { DEFAULT_LEASE_MS = 15000 };
enum phase { AUTHORISING, SUBMITTED, BARRIER };

struct lock_state {
    const struct evd_study *study;
    struct evd_lock_homes *homes; /* NULL unless an incarnation is needed */
};

static struct evd_locks *locks_of(const struct evd_call *call) {
    return evd_runtime_locks(call->runtime);
}

static bool caller_can(const struct evd_call *call, enum evd_capability capability) {
    return call->is_operator || evd_authority_has(call->membership, capability);
}

static void read_study(struct evd_call *call) {
    struct lock_state *state = EVD_CALL_STATE(call, lock_state);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
}

static bool has_study(const struct evd_call *call) {
    return evd_study_is_there(((const struct lock_state *)call->state)->study);
}

static struct evd_outcome refuse_missing(struct evd_call *call) {
    return evd_outcome_of(has_study(call) ? EVD_OK : EVD_NOT_FOUND);
}

static struct evd_outcome refuse_role(const struct evd_call *call) {
    if (caller_can(call, EVD_CAN_EXTRACT) || caller_can(call, EVD_CAN_SEE_OTHERS)) return evd_ok();
    return evd_refused(EVD_REASON_PERMISSION,
                       EVD_TEXT("Only administrators, reviewers and reconcilers may lock a study."));
}

static struct evd_outcome refuse_reader(struct evd_call *call) {
    struct evd_outcome outcome = refuse_role(call);
    return outcome.code == EVD_OK ? refuse_missing(call) : outcome;
}

static enum evd_next_step submit(struct evd_call *call) {
    call->locking.lock.node_scope |= !evd_runtime_is_clustered(call->runtime);
    call->locking.phase = SUBMITTED;
    return EVD_NEXT_SUBMIT_LOCK;
}

static enum evd_next_step respond(struct evd_call *call, enum evd_lock_status status, int64_t lease_ms) {
    struct evd_lock_receipt receipt = {.token = evd_locking_token_text(call), .lease_ms = lease_ms};
    call->outcome = evd_lock_outcome(status);
    if (status == EVD_LOCK_OK) evd_call_receipt(call, &evd_type_lock_receipt, &receipt);
    return EVD_NEXT_RESPOND;
}

static enum evd_next_step respond_with_lease(struct evd_call *call) {
    enum evd_lock_status status = call->locking.lock.status;
    int64_t lease_ms = evd_locking_remaining_ms(call);
    return respond(call, status == EVD_LOCK_OK && lease_ms == 0 ? EVD_LOCK_EXPIRED : status, lease_ms);
}

#define LOCK_PATH "/v1/projects/{project}/studies/{study}/lock"
#define LOCK_CHANGE                                                                                                    \
    .method = EVD_COMMAND_POST, .needs = EVD_CAN_NOTHING, .operator_may = true, .commit = EVD_COMMIT_SWAP,             \
    .scope = EVD_WRITES_LOCKS, .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .answer = &evd_type_lock_receipt

/* Acquire. */

static struct evd_outcome acquire_parse(struct evd_call *call) {
    const struct evd_acquire_lock_request *request = call->request;
    call->locking.lock = (struct evd_lock_request){
        .action = EVD_LOCK_ACQUIRE,
        .node_scope = request->node_scope,
        .wait_ms = request->wait_ms,
        .handle = {.lock_id = request->lock_id,
                   .scoped = request->scoped,
                   .lease_ms = request->lease_ms == 0 ? DEFAULT_LEASE_MS : request->lease_ms}};
    return evd_ok();
}

static void acquire_read(struct evd_call *call) {
    read_study(call);
    struct lock_state *state = call->state;
    if (evd_locks_stats(locks_of(call)).incarnation == 0) state->homes = evd_lock_homes_read(call);
}

static struct evd_outcome acquire_refuse(struct evd_call *call) {
    const struct evd_study *study = ((const struct lock_state *)call->state)->study;
    struct evd_outcome outcome = refuse_reader(call);
    if (outcome.code != EVD_OK || call->locking.phase != BARRIER) return outcome;
    if (study->bulk_lock != NULL)
        return (struct evd_outcome){.code = EVD_LOCK_HELD, .detail = EVD_TEXT("A bulk update holds this study.")};
    return evd_lock_outcome(evd_locking_is_superseded(call, study) ? EVD_LOCK_SUPERSEDED : EVD_LOCK_OK);
}

static void acquire_derive(struct evd_call *call) {
    const struct lock_state *state = call->state;
    if (state->homes != NULL) {
        (void)evd_lock_homes_next_incarnation(call, state->homes);
        evd_lock_homes_write(call, state->homes);
    }
    if (call->locking.phase != BARRIER) return;
    struct evd_study *study = EVD_CHANGE(call, study, state->study);
    study->lock_token = evd_locking_token_text(call);
    study->maintenance_sequence++;
    EVD_REPLACE_RECORD(call, study, study);
}

static enum evd_next_step acquire_then(struct evd_call *call) {
    const struct evd_lock_homes *homes = ((const struct lock_state *)call->state)->homes;
    const struct evd_lock_request *lock = &call->locking.lock;
    switch ((enum phase)call->locking.phase) {
    case AUTHORISING:
        if (homes == NULL) return submit(call);
        evd_coordinator_set_incarnation(evd_locks_enter(locks_of(call)), homes->incarnation);
        evd_locks_leave(locks_of(call));
        return submit(call);
    case SUBMITTED:
        if (lock->status != EVD_LOCK_OK || !lock->handle.needs_barrier) break;
        call->locking.phase = BARRIER;
        return EVD_NEXT_ATTEMPT;
    case BARRIER:
        evd_coordinator_pass_barrier(evd_locks_enter(locks_of(call)), lock);
        evd_locks_leave(locks_of(call));
        break;
    }
    return respond_with_lease(call);
}

const struct evd_command evd_command_acquire_lock = {
    LOCK_CHANGE,
    .name = "AcquireLock",
    .path = LOCK_PATH,
    .request = &evd_type_acquire_lock_request,
    .outcomes = EVD_OUTCOMES(EVD_LOCK_HELD, EVD_LOCK_NOT_HELD, EVD_LOCK_UNAVAILABLE, EVD_BUSY),
    .parse = acquire_parse,
    .read = acquire_read,
    .refuse = acquire_refuse,
    .derive = acquire_derive,
    .then = acquire_then,
};

/* Renew and release. */

static struct evd_outcome refuse_token(struct evd_call *call, struct evd_text token) {
    struct evd_lock_request *lock = &call->locking.lock;
    struct evd_outcome outcome = evd_ok();
    if (!evd_lock_token_parse(token, &lock->handle.token)) {
        outcome = evd_lock_outcome(EVD_LOCK_UNKNOWN);
        outcome.detail = EVD_TEXT("This is not a lock token. Send the token that acquiring the lock returned.");
    }
    lock->node_scope = lock->handle.token.generation == 0;
    return outcome;
}

static struct evd_outcome renew_refuse(struct evd_call *call) {
    struct evd_outcome outcome = refuse_reader(call);
    if (outcome.code != EVD_OK) return outcome;
    return refuse_token(call, ((const struct evd_renew_lock_request *)call->request)->token);
}

static void renew_derive(struct evd_call *call) {
    const struct evd_renew_lock_request *request = call->request;
    call->locking.lock.action = request->ignore_recall ? EVD_LOCK_RENEW_PAST_RECALL : EVD_LOCK_RENEW;
    call->locking.lock.handle.lease_ms = request->lease_ms;
}

static enum evd_next_step renew_then(struct evd_call *call) {
    return call->locking.phase == AUTHORISING ? submit(call) : respond_with_lease(call);
}

const struct evd_command evd_command_renew_lock = {
    LOCK_CHANGE,
    .name = "RenewLock",
    .path = LOCK_PATH "/renew",
    .request = &evd_type_renew_lock_request,
    .outcomes = EVD_OUTCOMES(EVD_LOCK_NOT_HELD, EVD_LOCK_UNAVAILABLE, EVD_BUSY),
    .read = read_study,
    .refuse = renew_refuse,
    .derive = renew_derive,
    .then = renew_then,
};

/* A study can be removed while it is locked, so a missing study is reported only if there is no lock to release. */
static struct evd_outcome release_refuse(struct evd_call *call) {
    struct evd_outcome outcome = refuse_role(call);
    if (outcome.code != EVD_OK) return outcome;
    outcome = refuse_token(call, ((const struct evd_release_lock_request *)call->request)->token);
    return outcome.code == EVD_OK || has_study(call) ? outcome : refuse_missing(call);
}

static void release_derive(struct evd_call *call) {
    call->locking.lock.action = caller_can(call, EVD_CAN_ADMINISTER) ? EVD_LOCK_REVOKE : EVD_LOCK_RELEASE;
}

static enum evd_next_step release_then(struct evd_call *call) {
    enum evd_lock_status status = call->locking.lock.status;
    if (call->locking.phase == AUTHORISING) return submit(call);
    if (status != EVD_LOCK_UNKNOWN || has_study(call))
        return respond(call, status == EVD_LOCK_RELEASED ? EVD_LOCK_OK : status, 0);
    call->outcome = refuse_missing(call);
    return EVD_NEXT_RESPOND;
}

const struct evd_command evd_command_release_lock = {
    LOCK_CHANGE,
    .name = "ReleaseLock",
    .path = LOCK_PATH "/release",
    .request = &evd_type_release_lock_request,
    .outcomes = EVD_OUTCOMES(EVD_LOCK_NOT_HELD, EVD_LOCK_UNAVAILABLE, EVD_BUSY),
    .read = read_study,
    .refuse = release_refuse,
    .derive = release_derive,
    .then = release_then,
};

/* Inspect. */

static void inspect_derive(struct evd_call *call) {
    call->locking.lock.action = EVD_LOCK_INSPECT;
}

static enum evd_next_step inspect_then(struct evd_call *call) {
    const struct evd_lock_request *lock = &call->locking.lock;
    if (call->locking.phase == AUTHORISING) return submit(call);
    struct evd_home_map map = *evd_coordinator_map(evd_locks_enter(locks_of(call)));
    evd_locks_leave(locks_of(call));
    struct evd_lock_view view = {.held = lock->status == EVD_LOCK_OK};
    if (map.count > 0) view.home = evd_text_from(map.nodes[evd_home_map_route(&map, &lock->key)].name);
    if (view.held) view.lease_ms = evd_locking_remaining_ms(call);
    if (view.held && (caller_can(call, EVD_CAN_SEE_OTHERS) || evd_uuid_equal(call->caller, lock->handle.caller))) {
        view.holder = lock->handle.caller;
        view.token = evd_locking_token_text(call);
    }
    if (lock->status != EVD_LOCK_UNKNOWN) call->outcome = evd_lock_outcome(lock->status);
    evd_call_receipt(call, &evd_type_lock_view, &view);
    return EVD_NEXT_RESPOND;
}

const struct evd_command evd_command_get_lock = {
    .name = "GetLock",
    .path = LOCK_PATH,
    .needs = EVD_CAN_READ,
    .operator_may = true,
    .commit = EVD_COMMIT_READ,
    .answer = &evd_type_lock_view,
    .outcomes = EVD_OUTCOMES(EVD_LOCK_UNAVAILABLE, EVD_BUSY),
    .read = read_study,
    .refuse = refuse_missing,
    .derive = inspect_derive,
    .then = inspect_then,
};
