/*
 * An attempt, with its ledger record and its retries.
 *
 * The problem. A command must take effect at most once, and never overwrite a change that it has not seen. But commands
 * race, a daemon can crash at any point, and a client that gets no response cannot know whether its command committed.
 * All it can do is send the request again.
 *
 * The idea. An attempt computes its writes from the request and one snapshot, and commits them in one transaction:
 *
 *   open a snapshot ► read ► check the caller ► check the ledger ► refuse ► derive ► add the ledger record ► commit
 *
 * The two checks run inside the read hook's first fetch, so that they cost no store call of their own.
 *
 * Nothing is visible before the commit, so an attempt can be discarded and run again. The ledger record's id is a hash
 * of the project and the request's Idempotency-Key. The record holds the receipt, and a digest of the request. It
 * commits with the work, so it exists exactly if the command took effect. A later attempt that finds it returns that
 * receipt, which is called a replay. If the digests differ, the key was reused, and the call gets
 * CommandDigestMismatch. A refusal leaves no ledger record, so a refused request is decided afresh when it is repeated.
 *
 * A commit can end in three ways that matter here:
 *
 *   - It succeeds, and the client gets the receipt.
 *   - It conflicts: another commit has written one of its records since the snapshot. Nothing was written, so runtime.c
 *     starts a new attempt after a random backoff. It gives up at the call's deadline. On the embedded store, and
 *     for a long read, it also gives up after EVD_LIMIT_ATTEMPTS conflicts.
 *   - Its outcome is unknown, for example because the connection broke. The same commit is asked for again a few times,
 *     but no new attempt is made. If that settles nothing, the client gets OutcomeUnknown, and retries with its key.
 *
 * An example. Ada saves with key K, on version 3 of her session. Ben saves the same study through another daemon.
 *
 *   1. Her first attempt finds no ledger record for K. It derives version 4, and a new Study record.
 *   2. Ben commits first. Both replace the Study, so her commit conflicts.
 *   3. Her second attempt reads Ben's Study, and checks every rule again. Had he taken the last reviewer slot, she
 *      would now be refused. She is not, and version 4 commits with the ledger record. But the response is lost.
 *   4. Her browser sends K again, to any daemon. That attempt finds the ledger record, and replays the receipt for
 *      version 4. The ledger is checked before `refuse`, which would call version 3 a StaleBase by now.
 *
 * If the repeated request overtakes the first, neither finds a ledger record, and both try to insert it. Only one can
 * commit. The other conflicts, runs again and replays.
 *
 * What it assumes.
 *
 *   - The store gives snapshot isolation, and commits atomically and durably. Only writes conflict, so commands that
 *     must exclude each other have to write a common record, which is usually the Study. A change that writes none,
 *     such as a revocation, waits for the attempts in flight instead (inflight.h).
 *   - Hooks can be repeated, and hold nothing that needs releasing. evd_attempt_settle and an exhausted arena leave
 *     them by longjmp, and attempt_guarded then cleans up.
 *   - A ledger record is never changed, and is deleted only with its project.
 *   - A client that retries still has access. That is checked before the ledger, so a removed member gets no replay.
 *   - Commands without a ledger record (EVD_COMMIT_SWAP) are safe to repeat by their own rules. A command in several
 *     parts (evd_call_continue) writes the record with its last part.
 */
#include "evidenced/base/clock.h"
#include "evidenced/base/crash.h"
#include "evidenced/base/limits.h"
#include "evidenced/base/stamp.h"
#include "evidenced/base/thread.h"
#include "evidenced/domain/people/account.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/access_log.h"
#include "evidenced/runtime/optional_part.h"
#include "runtime/private.h"

#include <assert.h>

enum { COMMIT_RETRIES = 3 };

_Noreturn void evd_attempt_settle(struct evd_call *call, struct evd_outcome outcome) {
    call->outcome = outcome;
    evd_memory_own_response(call);
    longjmp(*call->reads->escape, EVD_JUMP_SETTLED);
}

_Noreturn void evd_attempt_settle_size(struct evd_call *call, size_t limit, const char *what) {
    evd_attempt_settle(call, evd_size_exceeded(evd_call_arena(call), limit, what));
}

static struct evd_outcome outcome_of_store(enum evd_store_status status) {
    switch (status) {
    case EVD_STORE_OK: return evd_ok();
    case EVD_STORE_CONFLICT:
    case EVD_STORE_DUPLICATE: return evd_outcome_of(EVD_RETRYABLE_CONFLICT);
    case EVD_STORE_UNKNOWN: return evd_outcome_of(EVD_OUTCOME_UNKNOWN);
    case EVD_STORE_UNAVAILABLE: return evd_store_failure();
    case EVD_STORE_FULL: return evd_outcome_of(EVD_STORE_IS_FULL);
    case EVD_STORE_TOO_LARGE:
        return (struct evd_outcome){.code = EVD_SIZE_LIMIT_EXCEEDED,
                                    .detail =
                                        EVD_TEXT("This request is too large for the database's cache. Nothing was "
                                                 "changed. Split it, or ask the operator to enlarge the cache.")};
    case EVD_STORE_CORRUPT: return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    }
    return evd_outcome_of(EVD_STORE_IS_CORRUPT);
}

/* The store reports a lost snapshot as a conflict, so the call is retried on a new one. */
_Noreturn void evd_attempt_settle_store(struct evd_call *call, enum evd_store_status status) {
    static const struct evd_text too_slow =
        EVD_TEXT_INIT("Reading this project took longer than the database keeps a snapshot. Try again, or ask the "
                      "operator to raise MongoDB's minSnapshotHistoryWindowInSeconds.");
    if (status == EVD_STORE_TOO_LARGE && call->long_read.is_open)
        evd_attempt_settle(call, (struct evd_outcome){.code = EVD_STORE_IS_UNAVAILABLE, .detail = too_slow});
    call->conflicted = status == EVD_STORE_CONFLICT;
    evd_attempt_settle(call, outcome_of_store(status));
}

static bool is_ledgered(const struct evd_call *call) {
    return evd_command_is_ledgered(call->command);
}

/* The operator needs no membership for a command that has `operator_may`. */
static bool acts_as_operator(const struct evd_call *call) {
    return call->is_operator && call->command->operator_may;
}

static bool needs_no_membership(const struct evd_command *command) {
    return command->makes_project || command->outside || command->of_service;
}

/* These are named before the command's own reads, so that they share its first store call. */
void evd_attempt_want_admission(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    if (is_ledgered(call)) {
        reads->ledger_id = evd_ledger_id(call->ids.project, call->command_id);
        EVD_WANT(call, COMMAND_LEDGER, reads->ledger_id, &reads->ledger);
    }
    evd_restore_gate_want(call);
    evd_access_hold_want(call);
    EVD_WANT(call, ACCOUNT, call->account, &reads->account);
    if (needs_no_membership(call->command)) return;
    evd_blinding_want_level(call);
    if (acts_as_operator(call))
        EVD_WANT(call, PROJECT, call->ids.project, &reads->project);
    else
        EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, call->caller), &reads->membership);
}

/* Ends the attempt with the stored receipt, even if the command would be refused by now. */
static void replay(struct evd_call *call, const struct evd_command_ledger *ledger) {
    struct evd_text digest = {(const char *)call->digest.bytes, sizeof call->digest.bytes};
    bool same = evd_text_equal(ledger->digest, digest);
    if (!same) evd_attempt_settle(call, evd_outcome_of(EVD_COMMAND_DIGEST_MISMATCH));
    call->receipt = ledger->receipt;
    call->stamp = ledger->base.stamp;
    call->replayed = true;
    evd_attempt_settle(call, evd_ok());
}

void evd_attempt_admit(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    reads->admitted = true;
    evd_access_hold_admit(call);
    evd_blinding_admit_level(call);
    evd_attempt_admit_token(call);
    call->membership = reads->membership;
    bool belongs = needs_no_membership(call->command) ||
                   (acts_as_operator(call) ? reads->project != NULL : evd_member_admit(call));
    if (!belongs) evd_attempt_settle(call, evd_outcome_of(EVD_NOT_FOUND));
    if (reads->ledger != NULL) replay(call, reads->ledger);
    if (!evd_uuid_is_nil(call->sign_in.session) &&
        !evd_account_has_session(reads->account, call->sign_in.session, call->now_ms))
        evd_attempt_settle(call,
                           evd_refused(EVD_REASON_PERMISSION,
                                       EVD_TEXT("This browser was signed out. Reload the page and sign in again.")));
}

static const struct evd_study *lane_study(const struct evd_call *call, size_t lane) {
    struct evd_key key = {.project = call->ids.project, .id = call->lane_studies[lane], .in = EVD_IN_STUDY};
    const struct evd_read_entry *read = evd_reads_find(call->reads, key);
    return read == NULL ? NULL : read->record;
}

/*
 * A retry is free, and does not count towards EVD_LIMIT_ATTEMPTS, if its studies changed only through folds and
 * maintenance. Those change nothing that a command decides on.
 */
static bool retry_was_free(const struct evd_call *call) {
    for (size_t lane = 0; lane < call->lane_count; lane++) {
        const struct evd_study *study = lane_study(call, lane);
        const struct evd_seen_study *seen = &call->seen[lane];
        if (study == NULL || seen->version == 0) return false;
        int64_t moved = study->base.version - seen->version;
        int64_t maintained =
            (study->fold_sequence - seen->fold_sequence) + (study->maintenance_sequence - seen->maintenance_sequence);
        if (moved <= 0 || moved != maintained) return false;
    }
    return call->lane_count > 0;
}

static struct evd_seen_study seen_of(const struct evd_study *study) {
    struct evd_seen_study seen = {0};
    if (study == NULL) return seen;
    seen.version = study->base.version;
    seen.fold_sequence = study->fold_sequence;
    seen.maintenance_sequence = study->maintenance_sequence;
    return seen;
}

static void account_retry(struct evd_call *call) {
    if (call->attempts_charged > 0 && retry_was_free(call)) {
        call->attempts_charged--;
        call->attempts_free++;
    }
    for (size_t lane = 0; lane < call->lane_count; lane++)
        call->seen[lane] = seen_of(lane_study(call, lane));
}

/* Checked first, so that Locked precedes other refusals. The guard in writes.c covers studies without a lane. */
static struct evd_outcome refuse_locked(const struct evd_call *call) {
    struct evd_outcome outcome = evd_ok();
    for (size_t lane = 0; lane < call->lane_count && outcome.code == EVD_OK; lane++)
        outcome = evd_study_refuse_locked(call, lane_study(call, lane));
    return outcome;
}

/* Internal commands have no path. They continue, so that no operation is left half applied. */
static bool is_blocked_by_archive(const struct evd_call *call) {
    const struct evd_command *command = call->command;
    if (call->membership == NULL || !call->membership->archived) return false;
    return command->commit != EVD_COMMIT_READ && command->path != NULL && !command->operator_may &&
           !command->when_archived;
}

/* Uploads stop well before the disk is full, so that they cannot stop other work. A body that is yet to come needs
 * room in the spool too. */
static struct evd_outcome refuse_upload(const struct evd_call *call) {
    if (!call->command->references || call->command->commit == EVD_COMMIT_READ) return evd_ok();
    uint64_t size_bytes = call->parts.committed > 0 ? 0 : call->body.size_bytes + 2 * (uint64_t)call->precheck_bytes;
    if (evd_store_has_room(call->runtime->options.store, size_bytes)) return evd_ok();
    return (struct evd_outcome){.code = EVD_STORE_IS_FULL,
                                .detail = EVD_TEXT("The server's disk has too little space for uploads and imports. "
                                                   "Ask the operator to free some.")};
}

static struct evd_outcome refuse(struct evd_call *call) {
    const struct evd_command *command = call->command;
    struct evd_outcome outcome = refuse_locked(call);
    if (outcome.code != EVD_OK) return outcome;
    bool allowed =
        acts_as_operator(call) || needs_no_membership(command) || evd_authority_has(call->membership, command->needs);
    if (!allowed) return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Your roles in this project do not allow this."));
    if (call->command->commit != EVD_COMMIT_READ && call->reads->met_unknown_name)
        return evd_refused(
            EVD_REASON_WRITER_FLOOR,
            EVD_TEXT("A newer version of the service wrote records that this version does not support."));
    if (is_blocked_by_archive(call))
        return evd_refused(EVD_REASON_ENROLMENT,
                           EVD_TEXT("This project is archived and read-only. An administrator can unarchive it."));
    outcome = evd_call_require_level(call, command->level);
    if (outcome.code == EVD_OK) outcome = refuse_upload(call);
    if (outcome.code == EVD_OK) outcome = evd_locking_refuse(call);
    if (outcome.code != EVD_OK) return outcome;
    return command->refuse == NULL ? evd_ok() : command->refuse(call);
}

static void write_ledger(struct evd_call *call) {
    struct evd_command_ledger *ledger = EVD_NEW(evd_call_arena(call), struct evd_command_ledger);
    assert(call->receipt.size_bytes > 0);
    if (call->receipt.size_bytes > EVD_LIMIT_RECEIPT_BYTES) /* a request can cause this, so no assert */
        evd_attempt_settle_size(call, EVD_LIMIT_RECEIPT_BYTES, "bytes in a receipt; send fewer changes at once");
    ledger->base.id = call->reads->ledger_id;
    ledger->command = evd_text_from(call->command->name);
    ledger->command_id = call->command_id;
    ledger->caller = call->caller;
    if (!evd_uuid_equal(call->account, call->caller)) ledger->account = call->account;
    ledger->digest = (struct evd_text){(const char *)call->digest.bytes, sizeof call->digest.bytes};
    ledger->receipt = call->receipt;
    evd_audit_describe(call, ledger);
    EVD_INSERT_RECORD(call, command_ledger, ledger);
}

static bool is_late(const struct evd_call *call) {
    return evd_clock_monotonic_ms(call->runtime->options.clock) >= call->deadline_ms;
}

static int64_t content_bytes(struct evd_call *call, struct evd_image image) {
    struct evd_file_content content = {0};
    int64_t chunked_bytes = 0;
    if (image.size_bytes == 0 ||
        evd_bson_decode(&evd_type_file_content, image.bson, image.size_bytes, evd_call_arena(call), &content) !=
            EVD_DECODED ||
        __builtin_mul_overflow(content.chunk_count, content.chunk_bytes, &chunked_bytes))
        return 0;
    return chunked_bytes < content.size_bytes ? chunked_bytes : content.size_bytes;
}

/* By how much the writes change the bytes of stored files. */
static int64_t file_growth(struct evd_call *call) {
    int64_t growth_bytes = 0;
    for (size_t i = 0; i < call->writes->count; i++) {
        const struct evd_write *write = &call->writes->items[i];
        if (write->key.in == EVD_IN_FILE_CONTENT)
            growth_bytes += content_bytes(call, write->after) - content_bytes(call, write->before);
    }
    return growth_bytes;
}

static bool is_conflict(enum evd_store_status status) {
    return status == EVD_STORE_CONFLICT || status == EVD_STORE_DUPLICATE;
}

/* Gives up at the deadline even if the commit's outcome is unknown, because other calls wait for this lane. */
static enum evd_store_status commit(struct evd_call *call) {
    struct evd_txn *txn = call->reads->txn;
    int64_t growth_bytes = file_growth(call);
    if (call->command->uses_reserve || call->command->uses_sign_in) evd_txn_use_reserve(txn);
    evd_revision_begin_commit(call);
    evd_overdue_watch(call);
    int64_t begun_ms = evd_clock_monotonic_ms(call->runtime->options.clock);
    struct evd_store_result result = evd_txn_commit(txn, call->writes->items, call->writes->count);
    for (unsigned again = 0; result.status == EVD_STORE_UNKNOWN && again < COMMIT_RETRIES && !is_late(call); again++)
        result = evd_txn_commit_again(txn, call->deadline_ms);
    if (result.status == EVD_STORE_OK) EVD_CALL_CRASH_POINT(call, COMMIT_KNOWN);
    if (result.status == EVD_STORE_OK && growth_bytes > 0) call->runtime->file_bytes_stored += (uint64_t)growth_bytes;
    if (result.status == EVD_STORE_OK && growth_bytes < 0) call->runtime->file_bytes_freed += (uint64_t)-growth_bytes;
    if (result.status == EVD_STORE_OK)
        evd_delay_note_commit(call, evd_clock_monotonic_ms(call->runtime->options.clock) - begun_ms);
    if (is_conflict(result.status) && !result.is_outage) evd_delay_note(call, EVD_DELAY_CONTENTION);
    evd_activity_note_commit(call);
    return result.status;
}

static bool is_of_fleet(const struct evd_call *call) {
    return call->command->scope == EVD_WRITES_INSTANCES;
}

/* The fleet's own commands need no lease, because they are what obtains it. */
static struct evd_outcome check_write_lease(struct evd_call *call) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    if (fleet == NULL || is_of_fleet(call)) return evd_ok();
    struct evd_outcome allowed = fleet->may_write(fleet->self, call->place);
    call->awaits_writing = allowed.code == EVD_STORE_IS_UNAVAILABLE && fleet->lease(fleet->self) != EVD_LEASE_ENDED;
    return allowed;
}

struct evd_outcome evd_attempt_drift(const struct evd_call *call) {
    const struct evd_runtime_observer *observer = &call->runtime->options.observer;
    if (observer->drifted != NULL) observer->drifted(observer->self);
    return evd_outcome_of(EVD_CLOCK_DRIFT);
}

/*
 * Checks that this daemon may write, and makes the attempt's stamp. It must follow the opening of the snapshot. False:
 * the daemon may not write, or its clock is too far behind a stamp that was read. The outcome is then set.
 */
static bool begin_writing(struct evd_call *call) {
    struct evd_outcome allowed = check_write_lease(call);
    if (allowed.code == EVD_OK) allowed = evd_restore_gate_refuse(call);
    if (allowed.code == EVD_OK && !is_of_fleet(call) &&
        !(call->long_read.is_needed ? call->long_read.may_stamp : evd_watermark_allows(call->runtime, call->now_ms)))
        allowed = evd_store_failure();
    if (allowed.code != EVD_OK) {
        call->outcome = allowed;
        return false;
    }
    call->writes = EVD_NEW(evd_call_arena(call), struct evd_writes);
    evd_stamp largest = call->reads->largest;
    evd_stamp watermark =
        call->long_read.is_needed ? call->long_read.watermark : evd_watermark_get(call->runtime, call->now_ms);
    if (watermark > largest) largest = watermark;
    int64_t ahead_ms =
        is_of_fleet(call) ? INT64_MAX : EVD_LIMIT_CLOCK_AHEAD_MS; /* heartbeats must work with any clock */
    if (evd_stamp_next(call->now_ms, largest, ahead_ms, &call->stamp)) return true;
    call->outcome = evd_attempt_drift(call);
    return false;
}

static void log_losses(const struct evd_call *call, struct evd_text lines) {
    const struct evd_runtime_options *options = &call->runtime->options;
    if (options->data_directory == NULL || evd_access_log_append(options->data_directory, lines)) return;
    if (options->observer.lost_access_line != NULL) options->observer.lost_access_line(options->observer.self);
}

static enum evd_store_status commit_checked(struct evd_call *call) {
    if (call->runtime->options.conformance) evd_conformance_check(call);
    evd_member_confirm(call);
    evd_memory_own_response(call); /* now, so that nothing is left to fail after the commit */
    /* Tests count these to reach one step, so a retry after a conflict with a job must not count. */
    if (call->attempts_charged + call->attempts_free == 0) EVD_CALL_CRASH_POINT(call, DERIVED);
    if (call->writes->count == 0) return EVD_STORE_OK;
    const struct evd_text losses = evd_access_log_lines(call);
    evd_thread_give_way(false); /* other commits queue behind this one */
    enum evd_store_status status = commit(call);
    if (losses.size_bytes > 0 && (status == EVD_STORE_OK || status == EVD_STORE_UNKNOWN)) log_losses(call, losses);
    return status;
}

static bool writes_to_project(const struct evd_call *call) {
    for (size_t i = 0; i < call->writes->count; i++) {
        evd_collection in = call->writes->items[i].key.in;
        if (in < EVD_COLLECTION_OUTSIDE || in == EVD_IN_PROJECT_CHECK) return true;
    }
    return false;
}

/* A job may have listed a project before its deletion, and would leave records behind. Most runs write nothing. */
static void stop_job_of_deleted_project(struct evd_call *call) {
    const struct evd_project_deletion *deletion;
    if (!call->command->of_service || !evd_uuid_is_nil(call->ids.operation) || !writes_to_project(call)) return;
    if (evd_reader_has(call, EVD_IN_PROJECT_LOAD, call->ids.project)) return; /* it erases an abandoned load */
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &deletion);
    evd_reader_fetch(call);
    if (deletion != NULL) evd_attempt_settle(call, evd_outcome_of(EVD_NOT_FOUND));
}

/* Derives and commits; true when another commit came first. */
static bool take_effect(struct evd_call *call) {
    if (!begin_writing(call)) return false;
    call->effects = (struct evd_call_effects){0};
    call->command->derive(call);
    if (call->effects.flush != NULL) call->effects.flush(call);
    stop_job_of_deleted_project(call);
    if (is_ledgered(call) && !call->parts.more) write_ledger(call);
    if (!is_ledgered(call)) evd_audit_unledgered(call);
    enum evd_store_status status = commit_checked(call);
    call->outcome = outcome_of_store(status);
    return is_conflict(status);
}

/* Commits what a refused command keeps of its request. The outcome stays the refusal, unless that write fails. */
static bool keep(struct evd_call *call) {
    if (!begin_writing(call)) return false;
    call->command->keep(call);
    enum evd_store_status status = commit_checked(call);
    if (status != EVD_STORE_OK) call->outcome = outcome_of_store(status);
    return is_conflict(status);
}

/*
 * Runs a view. The snapshot is confirmed first, because a failover could undo it, and a streamed view cannot take back
 * the position that its derive has advanced. True: a conflict.
 */
static bool show(struct evd_call *call) {
    enum evd_store_status status = evd_txn_confirm(call->reads->txn).status;
    call->outcome = outcome_of_store(status);
    if (call->outcome.code == EVD_OK) call->outcome = refuse(call);
    if (call->outcome.code == EVD_OK) call->command->derive(call);
    return is_conflict(status);
}

static bool attempt(struct evd_call *call) {
    evd_attempt_want_admission(call);
    call->reads->may_read_revision = call->command->commit == EVD_COMMIT_READ && !evd_call_is_alone(call);
    if (call->command->read != NULL) call->command->read(call);
    call->reads->may_read_revision = false;
    evd_reader_fetch(call);
    if (call->long_read.is_open) evd_long_read_end(call);
    EVD_CALL_CRASH_POINT(call, SNAPSHOT_READ);
    account_retry(call);
    if (call->command->commit == EVD_COMMIT_READ) return show(call);
    call->outcome = refuse(call);
    if (call->outcome.code != EVD_OK) return call->command->keep != NULL && keep(call);
    return call->precheck_bytes == 0 && take_effect(call);
}

void evd_call_exchange(struct evd_call *call, struct evd_invocation *other) {
    struct evd_invocation current = {call->command, call->request,    call->state,    call->ids,
                                     call->caller,  call->membership, call->approved, call->was_requested_with_token};
    call->command = other->command;
    call->request = other->request;
    call->state = other->state;
    call->ids = other->ids;
    call->caller = other->caller;
    call->membership = other->membership;
    call->approved = other->approved;
    call->was_requested_with_token = other->was_requested_with_token;
    call->outer = call->outer == NULL ? other : NULL;
    *other = current;
}

void evd_call_mark_optional(struct evd_call *call, bool *has_failed) {
    assert(!*has_failed); /* or the part would be skipped again for ever */
    call->reads->optional_failure = has_failed;
}

static void skip_optional_part(struct evd_call *call, bool *has_failed) {
    *has_failed = true;
    call->outcome = evd_ok();
    call->parts.more = true;
    call->parts.pause = NULL;
}

/* What must be learnt before the snapshot is opened, to hold for it. */
struct prior {
    uint64_t revision;
    evd_stamp final;
};

static bool attempt_guarded(struct evd_call *call, struct prior prior, bool **ret_optional_failure) {
    jmp_buf escape;
    call->parts.more = false;
    call->parts.pause = NULL;
    call->conflicted = false; /* not a local variable, whose value longjmp could lose */
    evd_memory_enter(call, &escape);
    switch (setjmp(escape)) {
    case 0:
        evd_reads_begin(call, call->txn, &escape);
        call->reads->revision = prior.revision;
        call->reads->final = prior.final;
        if (call->long_read.is_open) call->reads->kept_images = evd_kept_images_new(evd_call_arena(call));
        call->conflicted = attempt(call);
        evd_memory_own_response(call);
        break;
    case EVD_JUMP_SETTLED: break;
    default: call->outcome = evd_memory_exhaustion(call); break;
    }
    if (call->outer != NULL) evd_call_exchange(call, call->outer); /* a jump left a nested command */
    if (call->reads != NULL) *ret_optional_failure = call->reads->optional_failure;
    evd_revision_end_attempt(call);
    evd_reads_end(call);
    evd_memory_leave(call);
    return call->conflicted;
}

/* Does this outcome depend on records that were read? */
static bool rests_on_reads(enum evd_outcome_code code) {
    return code != EVD_STORE_IS_UNAVAILABLE && code != EVD_STORE_IS_FULL && code != EVD_STORE_IS_CORRUPT &&
           code != EVD_OUTCOME_UNKNOWN && code != EVD_OUT_OF_MEMORY;
}

/*
 * Confirms the snapshot, so that no refusal or replayed receipt rests on data that a failover could undo. True: run the
 * attempt again.
 */
static bool must_read_again(struct evd_call *call) {
    if (call->txn == NULL || call->member.must_restart || !rests_on_reads(call->outcome.code)) return false;
    struct evd_store_result result = evd_txn_confirm(call->txn);
    if (result.status != EVD_STORE_OK) call->outcome = outcome_of_store(result.status);
    return is_conflict(result.status);
}

static enum evd_read_kind read_kind_of(const struct evd_call *call) {
    return call->long_read.is_open ? EVD_READ_LONG : EVD_READ_SNAPSHOT;
}

static bool open_and_attempt(struct evd_runtime *runtime, struct evd_call *call) {
    const struct evd_runtime_fleet *fleet = runtime->options.fleet;
    jmp_buf escape;
    evd_arena_reset(&call->attempt_arena);
    /* These point into that arena, and a replay would otherwise send those of an attempt that lost. */
    call->effects = (struct evd_call_effects){};
    call->receipt = call->sign_in.new_cookie = (struct evd_text){};
    call->replayed = call->takes_nothing_away = call->awaits_writing = false;
    if (call->command->commit != EVD_COMMIT_OPERATION) call->made = evd_uuid_nil();
    call->now_ms = evd_clock_wall_ms(runtime->options.clock);
    call->place = fleet == NULL ? 0 : fleet->place(fleet->self);
    call->level = evd_runtime_level(runtime);
    call->attempt_arena.escape = &escape;
    if (setjmp(escape) != 0) { /* opening allocates; nothing is held yet when that fails */
        call->attempt_arena.escape = NULL;
        call->outcome = evd_memory_exhaustion(call);
        return false;
    }
    call->long_read.watermark = evd_watermark_get(runtime, call->now_ms);
    call->long_read.may_stamp = call->long_read.is_needed && evd_watermark_allows(runtime, call->now_ms);
    const struct prior prior = {
        .revision = call->command->commit == EVD_COMMIT_READ ? evd_revision_get(runtime, call->ids.project) : 0,
        .final = call->long_read.is_needed ? evd_finished_seals_get(call) : 0};
    struct evd_store_result opened =
        evd_txn_open(runtime->options.store, read_kind_of(call), call->deadline_ms, &call->attempt_arena, &call->txn);
    if (opened.status != EVD_STORE_OK) {
        call->attempt_arena.escape = NULL;
        call->outcome = outcome_of_store(opened.status);
        return is_conflict(opened.status);
    }
    bool *optional_failure = NULL;
    bool again = attempt_guarded(call, prior, &optional_failure) || must_read_again(call);
    evd_txn_close(call->txn);
    call->txn = NULL;
    if (optional_failure != NULL && call->outcome.code == EVD_OUT_OF_MEMORY) skip_optional_part(call, optional_failure);
    return again;
}

bool evd_attempt_run(struct evd_runtime *runtime, struct evd_call *call) {
    if (evd_delay_is_clock_in_doubt(call)) return false;
    const int64_t begun_ms = evd_clock_monotonic_ms(runtime->options.clock);
    evd_watermark_record_set_back(call);
    bool again = open_and_attempt(runtime, call);
    bool timed_out = call->outcome.code == EVD_STORE_IS_UNAVAILABLE && runtime->options.fleet != NULL && is_late(call);
    if (!again && rests_on_reads(call->outcome.code)) evd_delay_note_response(runtime);
    if (again || timed_out) evd_delay_note_failure(call, evd_clock_monotonic_ms(runtime->options.clock) - begun_ms);
    /* Conflicts used up most of the time, so report those and not the last attempt's timeout. */
    if (timed_out && call->delayed_by == EVD_DELAY_CONTENTION && !call->long_read.is_needed)
        call->outcome = evd_delay_outcome(call);
    return again;
}
