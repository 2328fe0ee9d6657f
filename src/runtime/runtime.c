/*
 * Scheduling: a call's way through the queue, its lanes and its attempts. The workers are in threads.c, and the timer
 * in timer.c.
 *
 * A call is posted, prepared by a worker, admitted to its lanes, attempted until it has an outcome, and then done. A
 * call that must wait is parked in a list, and its worker takes other work. The code that ends the wait posts the
 * call's task again.
 *
 * The runtime's mutex guards the queue, and the calls that wait for a time or the lease. Lanes, shares and the
 * in-flight registry have their own mutexes. None is held while another is taken.
 */
#include "evidenced/runtime/runtime.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/crash.h"
#include "evidenced/base/limits.h"
#include "evidenced/base/random.h"
#include "evidenced/base/thread.h"
#include "evidenced/records/json.h"
#include "evidenced/runtime/seal.h"
#include "runtime/private.h"

#include <assert.h>

static void restart(struct evd_runtime *runtime, struct evd_call *call);
static void resume_until(struct evd_call *call, int64_t deadline_ms);
static void enter_lanes(struct evd_runtime *runtime, struct evd_call *call);
static void run_attempt(struct evd_runtime *runtime, struct evd_call *call);

size_t evd_lane_of_study(const struct evd_call *call, evd_uuid ret_studies[EVD_COMMAND_LANES]) {
    ret_studies[0] = call->ids.study;
    return 1;
}

bool evd_command_is_ledgered(const struct evd_command *command) {
    return command->commit == EVD_COMMIT_TXN || command->commit == EVD_COMMIT_OPERATION;
}

bool evd_command_may_return(const struct evd_command *command, enum evd_outcome_code code) {
    const enum evd_outcome_code *any = EVD_OUTCOMES(EVD_MALFORMED, EVD_NOT_FOUND, EVD_REFUSED, EVD_STORE_IS_UNAVAILABLE,
                                                    EVD_STORE_IS_CORRUPT, EVD_OUT_OF_MEMORY, EVD_RETRYABLE_CONFLICT);
    if (code == EVD_OK || evd_outcomes_contain(any, code) || evd_outcomes_contain(command->outcomes, code)) return true;
    if (code == EVD_BODY_TOO_LARGE) return command->takes_import_line; /* the edge limits only the sum */
    if (command->commit == EVD_COMMIT_READ) return false;
    if (code == EVD_COMMAND_DIGEST_MISMATCH) return evd_command_is_ledgered(command);
    if (code == EVD_PRECONDITION_FAILED || code == EVD_PRECONDITION_REQUIRED) return command->conditional;
    if (code == EVD_LOCK_NOT_HELD || code == EVD_LOCK_UNAVAILABLE) return evd_command_is_fenceable(command);
    if (code == EVD_LOCKED && (command->scope == EVD_WRITES_OPERATION || command->scope == EVD_WRITES_DEFINITIONS))
        return !command->makes_project;
    if (code == EVD_LOCKED) return command->lanes != NULL && command->scope != EVD_WRITES_INSTANCES;
    if (code == EVD_BUSY) return command->lanes != NULL;
    return code == EVD_OUTCOME_UNKNOWN || code == EVD_STORE_IS_FULL || code == EVD_CLOCK_DRIFT ||
           code == EVD_SIZE_LIMIT_EXCEEDED;
}

void evd_call_receipt(struct evd_call *call, const struct evd_type *type, const void *view) {
    struct evd_buffer out;
    assert(type == call->command->answer); /* the API description promises this type */
    evd_buffer_init(&out, evd_call_arena(call), 1024);
    evd_json_write(type, view, &out);
    call->receipt = evd_buffer_text(&out);
}

static int64_t now_ms(const struct evd_runtime *runtime) {
    return evd_clock_monotonic_ms(runtime->options.clock);
}

/* The queue. */

/* Best called after the mutex is released, because a worker that is woken earlier only waits for it. */
static void wake_worker(struct evd_runtime *runtime) {
    (void)pthread_cond_signal(&runtime->work);
}

/* The clock is read under the mutex, so that the queue never sees time go back. */
bool evd_runtime_post(struct evd_runtime *runtime, struct evd_task *task) {
    struct evd_task *displaced = NULL;
    (void)pthread_mutex_lock(&runtime->mutex);
    bool is_admitted = evd_queue_admit(&runtime->queue, task, now_ms(runtime), &displaced);
    (void)pthread_mutex_unlock(&runtime->mutex);
    if (is_admitted) wake_worker(runtime);
    if (displaced != NULL) displaced->drop(displaced, EVD_TASK_DISPLACED);
    return is_admitted;
}

static void add_task(struct evd_runtime *runtime, struct evd_task *task) {
    (void)pthread_mutex_lock(&runtime->mutex);
    evd_queue_add(&runtime->queue, task, now_ms(runtime));
    (void)pthread_mutex_unlock(&runtime->mutex);
    wake_worker(runtime);
}

void evd_runtime_go_on(struct evd_runtime *runtime, struct evd_task *task) {
    task->drop = NULL;
    add_task(runtime, task);
}

/* Queues an admitted call again. The queue never refuses or drops it, because it may hold a lane. */
static void post_again(struct evd_runtime *runtime, struct evd_call *call, void (*run)(struct evd_task *)) {
    call->task.run = run;
    evd_runtime_go_on(runtime, &call->task);
}

static struct evd_call *call_of_task(struct evd_task *task) {
    return (struct evd_call *)((char *)task - offsetof(struct evd_call, task));
}

static void task_expires(struct evd_task *task, enum evd_task_drop why) {
    struct evd_call *call = call_of_task(task);
    assert(why == EVD_TASK_EXPIRED);
    evd_call_expire(call);
}

static struct evd_task *expiring_task(struct evd_call *call, void (*run)(struct evd_task *)) {
    call->task.run = run;
    call->task.drop = task_expires;
    call->task.deadline_ms = call->deadline_ms;
    return &call->task;
}

void evd_call_post(struct evd_call *call, void (*run)(struct evd_task *)) {
    add_task(call->runtime, expiring_task(call, run));
}

static void task_is_head(struct evd_task *task) {
    struct evd_call *call = call_of_task(task);
    evd_delay_note(call, EVD_DELAY_CONTENTION);
    enter_lanes(call->runtime, call);
}

static void task_tries_again(struct evd_task *task) {
    struct evd_call *call = call_of_task(task);
    run_attempt(call->runtime, call);
}

/* The end of a call. */

static void leave_lanes(struct evd_runtime *runtime, struct evd_call *call) {
    while (call->lanes_held > 0) {
        struct evd_call *next = evd_lanes_leave(runtime->lanes, call, call->lane_studies[--call->lanes_held]);
        if (next == NULL) continue;
        next->lanes_held++;
        evd_call_post(next, task_is_head);
    }
}

/* Runs the call again after evd_reader_seal. A view keeps its deadline. False: that has passed, and the call fails. */
static bool resume_after_seal(struct evd_call *call) {
    if (call->command->commit != EVD_COMMIT_READ) {
        evd_call_resume(call);
        return true;
    }
    if (now_ms(call->runtime) < call->deadline_ms) {
        resume_until(call, call->deadline_ms);
        return true;
    }
    call->outcome = evd_seal_failure();
    return false;
}

static void respond(struct evd_call *call) {
    if (call->parts.pause == evd_runtime_finish && call->outcome.code == EVD_OK && resume_after_seal(call)) return;
    EVD_CALL_CRASH_POINT(call, ANSWER_BEFORE);
    if (!evd_uuid_is_nil(call->account)) call->caller = call->account;
    call->done(call);
}

bool evd_call_is_alone(const struct evd_call *call) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    return fleet == NULL || fleet->is_alone(fleet->self);
}

/* Have all earlier attempts ended? If not, the registry or the fleet keeps the call, and responds to it later. */
static bool is_drained(struct evd_runtime *runtime, struct evd_call *call) {
    const struct evd_runtime_fleet *fleet = runtime->options.fleet;
    if (evd_call_is_alone(call)) return evd_inflight_drained(runtime->in_flight, call);
    fleet->await(fleet->self, call);
    return false;
}

/* Reports a new operation to the driver, so that it runs even if the client never sends another request. */
static void report_begun(const struct evd_runtime *runtime, const struct evd_call *call) {
    const struct evd_runtime_observer *observer = &runtime->options.observer;
    enum evd_outcome_code code = call->outcome.code;
    if (evd_uuid_is_nil(call->made) || call->command->of_service) return; /* the driver sees its own calls */
    if (code == EVD_OK && observer->began != NULL) observer->began(observer->self, call->ids.project, call->made);
    if (code == EVD_OUTCOME_UNKNOWN && observer->may_have_begun != NULL)
        observer->may_have_begun(observer->self, call->ids.project, call->made);
}

/* What remains once the call has its outcome: the seal that it requested, and the wait for earlier attempts. */
static void conclude(struct evd_runtime *runtime, struct evd_call *call) {
    bool done = call->outcome.code == EVD_OK;
    bool awaits = done && call->command->awaits_earlier_attempts && !call->takes_nothing_away;
    if (done && evd_watermark_finish(call)) awaits = true;
    if (done && call->cut.is_requested)
        evd_delay_await_writing(call);
    else if (!awaits)
        respond(call);
    else if (is_drained(runtime, call))
        evd_runtime_answer(call, true);
}

static void task_concludes(struct evd_task *task) {
    struct evd_call *call = call_of_task(task);
    conclude(call->runtime, call);
}

static void finish(struct evd_runtime *runtime, struct evd_call *call) {
    evd_memory_release_parts(call);
    leave_lanes(runtime, call);
    if (!evd_locking_finish(call)) return;
    if (call->member.must_restart) {
        restart(runtime, call);
        return;
    }
    report_begun(runtime, call);
    conclude(runtime, call);
}

void evd_runtime_finish(struct evd_call *call) {
    finish(call->runtime, call);
}

static void finish_with(struct evd_runtime *runtime, struct evd_call *call, struct evd_outcome outcome) {
    call->outcome = outcome;
    finish(runtime, call);
}

void evd_call_expire(struct evd_call *call) {
    finish_with(call->runtime, call, evd_delay_outcome(call));
}

/* Attempts. */

/* Full jitter: anything up to a bound that doubles with each charged attempt. */
static int64_t backoff_ms(const struct evd_runtime *runtime, unsigned attempts) {
    int64_t bound_ms = EVD_LIMIT_BACKOFF_FIRST_MS;
    int64_t largest_ms = runtime->options.fleet == NULL ? EVD_LIMIT_BACKOFF_LARGEST_MS : EVD_TURN_LONGEST_BACKOFF_MS;
    while (--attempts > 0 && bound_ms < largest_ms)
        bound_ms *= 2;
    if (bound_ms > largest_ms) bound_ms = largest_ms;
    return (int64_t)evd_random_below(runtime->options.random, (uint64_t)bound_ms + 1);
}

static void retry(struct evd_runtime *runtime, struct evd_call *call) {
    const struct evd_runtime_observer *observer = &runtime->options.observer;
    call->attempts_charged++; /* until the next attempt finds that it was free */
    if (observer->retried != NULL) observer->retried(observer->self, call->command, true);
    call->due_ms = now_ms(runtime) + backoff_ms(runtime, call->attempts_charged);
    /* On a shared store, one slow commit can defeat any number of attempts. Each long read sets a new deadline. */
    bool is_counted = runtime->options.fleet == NULL || call->long_read.is_needed;
    bool spent =
        (is_counted && call->attempts_charged >= EVD_LIMIT_ATTEMPTS) || call->attempts_free >= EVD_LIMIT_FREE_ATTEMPTS;
    if (spent || call->due_ms >= call->deadline_ms) {
        evd_call_expire(call);
        return;
    }
    evd_timer_schedule(runtime, call);
}

static void task_stores_seal(struct evd_task *task) {
    struct evd_call *call = call_of_task(task);
    evd_watermark_store_seal(call);
    respond(call);
}

/* The change is stored even if the wait timed out. A retry replays the receipt, and waits again. */
void evd_runtime_answer(struct evd_call *call, bool is_over) {
    static const struct evd_text not_yet = EVD_TEXT_INIT("The change is stored, but earlier requests are still "
                                                         "running.");
    if (!is_over && call->cut.is_sealed)
        call->cut.is_sealed = false;
    else if (!is_over)
        call->outcome = (struct evd_outcome){.code = EVD_OUTCOME_UNKNOWN, .detail = not_yet};
    if (call->cut.is_sealed && call->runtime->options.fleet == NULL) evd_finished_seals_note(call);
    if (call->cut.is_sealed && call->runtime->options.fleet != NULL)
        post_again(call->runtime, call, task_stores_seal);
    else
        respond(call);
}

void evd_runtime_end_drains(struct evd_call *waiting) {
    while (waiting != NULL) {
        struct evd_call *next = waiting->next_waiting;
        evd_runtime_answer(waiting, waiting->barrier.remaining == 0);
        waiting = next;
    }
}

/* A commit with an unknown outcome may still land, so its attempt stays registered until that is impossible. */
static void leave_registry(struct evd_runtime *runtime, struct evd_call *call) {
    int64_t lands_within_ms = evd_store_lands_within_ms(runtime->options.store);
    bool is_fleets = call->command->scope == EVD_WRITES_INSTANCES; /* no drain needs to wait for the fleet's writes */
    bool may_land = call->outcome.code == EVD_OUTCOME_UNKNOWN && lands_within_ms > 0 && !is_fleets;
    if (may_land)
        evd_inflight_linger(runtime->in_flight, call, now_ms(runtime) + lands_within_ms);
    else
        evd_runtime_end_drains(evd_inflight_leave(runtime->in_flight, call));
}

/* Goes to the back of the queue, so that other calls run in between. */
static void resume_until(struct evd_call *call, int64_t deadline_ms) {
    call->parts.committed++;
    call->is_step = call->command->commit == EVD_COMMIT_READ;
    call->long_read.is_needed = false;
    call->attempts_charged = call->attempts_free = 0;
    call->delayed_by = EVD_DELAY_NONE;
    call->deadline_ms = deadline_ms;
    if (call->locking.fenced && !call->locking.checked)
        evd_runtime_start(call);
    else
        evd_call_post(call, task_tries_again);
}

void evd_call_resume(struct evd_call *call) {
    resume_until(call, now_ms(call->runtime) + call->parts.timeout_ms);
}

/* The share of the workers that the call must run in, or NULL if it may use any worker. */
static struct evd_share *share_of(struct evd_runtime *runtime, const struct evd_call *call) {
    assert(runtime != NULL);
    if (call->long_read.is_needed) return &runtime->long_reads;
    return call->is_step ? &runtime->read_steps : NULL;
}

/* Runs one attempt, registered as in flight. True: it met a conflict. */
static bool attempt_once(struct evd_runtime *runtime, struct evd_call *call) {
    call->long_read.is_open = call->long_read.is_needed;
    if (!call->long_read.is_open) evd_inflight_enter(runtime->in_flight, call);
    EVD_CALL_CRASH_POINT(call, ATTEMPT_REGISTERED);
    evd_crash_points_mute(call->is_background); /* for the points inside the store */
    /* While interactive commands are arriving, background work lets other threads preempt it, up to its commit. */
    evd_thread_give_way(evd_pacing_applies(call));
    bool again = evd_attempt_run(runtime, call);
    evd_overdue_unwatch(call);
    evd_thread_give_way(false);
    evd_crash_points_mute(false);
    evd_locking_end_attempt(call);
    if (!call->long_read.is_open) leave_registry(runtime, call);
    return again;
}

static void task_has_slot(struct evd_task *task);

/* Runs an attempt, and chooses what follows it. The call already has a slot in its share, if it needs one. */
static void run_admitted(struct evd_runtime *runtime, struct evd_call *call) {
    struct evd_share *share = share_of(runtime, call);
    bool is_late = now_ms(runtime) >= call->deadline_ms, was_long = call->long_read.is_needed;
    bool again = !is_late && attempt_once(runtime, call);
    evd_pacing_leave(runtime, call);
    struct evd_call *next = share == NULL ? NULL : evd_share_leave(share, call);
    if (next != NULL) post_again(runtime, next, task_has_slot);
    if (is_late)
        evd_call_expire(call);
    else if (call->awaits_writing && was_long && ++call->attempts_charged >= EVD_LIMIT_ATTEMPTS)
        finish_with(runtime, call, evd_store_failure());
    else if (call->awaits_writing)
        evd_delay_await_writing(call);
    else if (call->long_read.is_needed && !was_long)
        run_attempt(runtime, call);
    else if (again)
        retry(runtime, call);
    else if (call->parts.more && call->outcome.code == EVD_OK)
        (call->parts.pause != NULL ? call->parts.pause : evd_call_resume)(call);
    else
        finish(runtime, call);
}

static void task_has_slot(struct evd_task *task) {
    struct evd_call *call = call_of_task(task);
    call->deadline_ms += now_ms(call->runtime) - call->parked_since_ms;
    run_admitted(call->runtime, call);
}

static void enter_share(struct evd_runtime *runtime, struct evd_call *call) {
    struct evd_share *share = share_of(runtime, call);
    if (share != NULL) call->parked_since_ms = now_ms(runtime);
    if (share == NULL || evd_share_enter(share, call)) run_admitted(runtime, call);
}

static void task_may_begin(struct evd_task *task) {
    struct evd_call *call = call_of_task(task);
    enter_share(call->runtime, call);
}

static void run_attempt(struct evd_runtime *runtime, struct evd_call *call) {
    if (evd_pacing_enter(runtime, call)) enter_share(runtime, call);
}

/* Enters the call's lanes in ascending order, which prevents deadlock, and then runs an attempt. */
static void enter_lanes(struct evd_runtime *runtime, struct evd_call *call) {
    while (call->lanes_held < call->lane_count) {
        switch (evd_lanes_enter(runtime->lanes, call, call->lane_studies[call->lanes_held])) {
        case EVD_LANE_HEAD: call->lanes_held++; break;
        case EVD_LANE_PARKED: return; /* leave_lanes posts it when it becomes the head */
        case EVD_LANE_FULL: finish_with(runtime, call, evd_outcome_of(EVD_BUSY)); return;
        }
    }
    if (evd_delay_is_paused(call))
        evd_timer_schedule(runtime, call);
    else
        run_attempt(runtime, call);
}

void evd_runtime_start(struct evd_call *call) {
    if (evd_locking_start(call)) enter_lanes(call->runtime, call);
}

static void begin(struct evd_runtime *runtime, struct evd_call *call) {
    call->caller = call->member.id;
    call->is_step = call->long_read.is_needed = false;
    call->parts = (struct evd_parts){.timeout_ms = call->deadline_ms - now_ms(runtime)};
    for (size_t i = 0; i < EVD_PART_ARENAS; i++)
        evd_arena_init(&call->parts.arenas[i], EVD_LIMIT_CALL_ARENA_BYTES);
    if (!evd_call_prepare(call)) {
        evd_memory_release_parts(call);
        respond(call);
        return;
    }
    /* Hashing a large file must not use up the deadline. */
    if (call->command->references) call->deadline_ms = now_ms(runtime) + call->parts.timeout_ms;
    if (call->command->lanes != NULL) call->lane_count = call->command->lanes(call, call->lane_studies);
    assert(call->lane_count < EVD_COMMAND_LANES || evd_uuid_compare(call->lane_studies[0], call->lane_studies[1]) < 0);
    evd_runtime_start(call);
}

/* Starts the call again after a wrong guess of its member. The digest, `parse` and the lock check all depend on it. */
static void restart(struct evd_runtime *runtime, struct evd_call *call) {
    assert(call->lanes_held == 0 && call->parts.committed == 0);
    call->member.must_restart = false;
    call->stream = (struct evd_stream){0};
    call->locking =
        (struct evd_call_locking){.fenced = call->locking.fenced, .lock.handle.token = call->locking.lock.handle.token};
    evd_arena_reset(&call->attempt_arena);
    begin(runtime, call);
}

void evd_runtime_run(struct evd_runtime *runtime, struct evd_call *call) {
    call->runtime = runtime;
    call->task.project = call->ids.project;
    evd_member_guess(call);
    begin(runtime, call);
}

void evd_runtime_run_again(struct evd_runtime *runtime, struct evd_call *call) {
    assert(call->command->streamed && call->lane_count == 0 && call->stream.more);
    call->caller = call->member.id;
    call->stream.more = call->long_read.is_needed = false;
    call->is_step = !call->command->endless && !call->command->sends_file; /* a reviewer is waiting for those */
    call->attempts_charged = call->attempts_free = 0; /* each piece has its own limit of attempts */
    call->delayed_by = EVD_DELAY_NONE;
    run_attempt(runtime, call);
}

/* Resuming the calls that the timer finds due. */

void evd_call_end_backoff_locked(struct evd_call *call) {
    struct evd_runtime *runtime = call->runtime;
    evd_queue_add(&runtime->queue, expiring_task(call, task_tries_again), now_ms(runtime));
    wake_worker(runtime);
}

void evd_call_end_pacing(struct evd_call *call) {
    post_again(call->runtime, call, task_may_begin);
}

/* Repeats an attempt that could not write, or continues a seal that had no lease. */
void evd_call_end_write_wait(struct evd_call *call, int64_t now) {
    if (call->awaits_writing) {
        evd_call_post(call, task_tries_again);
    } else if (now < call->deadline_ms) {
        post_again(call->runtime, call, task_concludes);
    } else {
        call->cut.is_requested = false; /* it stays unsealed */
        conclude(call->runtime, call);
    }
}
