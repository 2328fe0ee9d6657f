/* Driving one operation: choosing its next call, and handling that call's result. */
#include "evidenced/base/clock.h"
#include "evidenced/base/crash.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/runtime.h"
#include "operation/private.h"

enum { FIRST_PAUSE_MS = 50, LONGEST_PAUSE_MS = 30000, MOST_DOUBLINGS = 10 };

static int64_t now_ms(const struct evd_driver *driver) {
    return evd_clock_monotonic_ms(driver->options.clock);
}

static void start_call(struct evd_task *task) {
    struct evd_call_slot *slot = (struct evd_call_slot *)((char *)task - offsetof(struct evd_call_slot, task));
    // NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): the task is a member of its slot
    evd_runtime_run(slot->driver->options.runtime, &slot->call);
}

void evd_call_slot_run(struct evd_call_slot *slot, const struct evd_command *command, struct evd_ids ids,
                       evd_uuid caller, evd_uuid command_id, void *request) {
    slot->call = (struct evd_call){.command = command,
                                   .arena = &slot->arena,
                                   .ids = ids,
                                   .caller = caller,
                                   .command_id = command_id,
                                   .request = request,
                                   .is_background = slot->is_background,
                                   .deadline_ms = now_ms(slot->driver) + EVD_LIMIT_DEADLINE_MS,
                                   .done = evd_call_slot_done,
                                   .owner = slot};
    evd_arena_init(&slot->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_arena_init(&slot->call.attempt_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    slot->account.budget = evd_runtime_budget(slot->driver->options.runtime);
    slot->arena.account = &slot->account;
    slot->task = (struct evd_task){.run = start_call};
    if (slot->uses_worker)
        evd_runtime_go_on(slot->driver->options.runtime, &slot->task);
    else
        start_call(&slot->task);
}

void evd_call_slot_free(struct evd_call_slot *slot) {
    /* A job or a step may begin an operation. If the commit's outcome is unknown, the lease check finds it later. */
    if (slot->call.outcome.code == EVD_OK && !evd_uuid_is_nil(slot->call.made))
        evd_driver_poke(slot->driver, slot->call.ids.project, slot->call.made);
    evd_arena_done(&slot->call.attempt_arena);
    evd_arena_done(&slot->arena);
}

int64_t evd_backoff_ms(unsigned pauses) {
    int64_t pause_ms = (int64_t)FIRST_PAUSE_MS << (pauses < MOST_DOUBLINGS ? pauses : MOST_DOUBLINGS);
    return pause_ms < LONGEST_PAUSE_MS ? pause_ms : LONGEST_PAUSE_MS;
}

void evd_call_slot_pause(struct evd_call_slot *slot) {
    slot->due_ms = now_ms(slot->driver) + evd_backoff_ms(slot->pauses++);
}

/* Starting a call. */

static void run_step(struct evd_running *running, evd_uuid caller, evd_uuid command_id) {
    struct evd_ids ids = {.project = running->driven.project, .operation = running->driven.operation};
    evd_call_slot_run(&running->slot, running->step.command, ids, caller, command_id, &running->step);
}

/* Lets the plan choose the next step. False: memory ran out. */
static bool plan_step(struct evd_running *running) {
    jmp_buf escape;
    running->driven.arena.escape = &escape;
    volatile bool planned = false;
    if (setjmp(escape) == 0) {
        const struct evd_operation_plan *plan = running->driven.plan;
        (plan->phases != NULL ? evd_phase_next : plan->next)(&running->driven, &running->step);
        planned = true;
    }
    running->driven.arena.escape = NULL;
    return planned;
}

void evd_running_begin(struct evd_running *running) {
    struct evd_driven *driven = &running->driven;
    running->step = (struct evd_step){.driven = driven, .retries = running->slot.pauses, .after = driven->stand};
    switch (running->need) {
    case EVD_RUNNING_NEEDS_TAKE_OVER:
        running->step.command = &evd_command_take_over_operation;
        run_step(running, evd_uuid_nil(), evd_uuid_nil());
        return;
    case EVD_RUNNING_NEEDS_READ:
        running->step.command = &evd_command_look_at_operation;
        run_step(running, evd_uuid_nil(), evd_uuid_nil());
        return;
    case EVD_RUNNING_NEEDS_STEP: break;
    }
    if (!plan_step(running)) {
        running->slot.call = (struct evd_call){.outcome = evd_outcome_of(EVD_OUT_OF_MEMORY), .owner = &running->slot};
        evd_call_slot_done(&running->slot.call);
        return;
    }
    if (!running->slot.is_background) EVD_CRASH_POINT(STEP_CHOSEN);
    run_step(running, driven->stand.requested_by,
             evd_operation_step_id(driven->operation, running->step.name, running->step.number));
}

/* Handling a result. */

static const struct evd_operation_plan *plan_of(const struct evd_driver *driver, enum evd_operation_kind kind) {
    for (size_t i = 0; i < driver->options.plan_count; i++)
        if (driver->options.plans[i]->kind == kind) return driver->options.plans[i];
    return NULL;
}

static void report_stuck(const struct evd_running *running, enum evd_outcome_code code) {
    const struct evd_driver_observer *observer = &running->slot.driver->options.observer;
    if (observer->stuck != NULL) observer->stuck(observer->self, &running->driven, running->step.command, code);
}

static bool get_stuck(struct evd_running *running, enum evd_outcome_code code) {
    running->is_stuck = true;
    report_stuck(running, code);
    return false;
}

/* After a read or takeover of the operation's record. True: this driver has no more to do for it. */
static bool apply_record(struct evd_running *running) {
    const struct evd_driver_observer *observer = &running->slot.driver->options.observer;
    const struct evd_operation_stand *seen = &running->step.after;
    bool is_lost = running->is_known && running->need == EVD_RUNNING_NEEDS_READ &&
                   seen->generation != running->driven.stand.generation;
    if (is_lost) return true; /* another driver has taken it over */
    bool is_new = !running->is_known;
    running->is_known = true;
    running->driven.stand = *seen;
    if (seen->status != EVD_OPERATION_RUNNING) return true;
    running->slot.is_background = seen->requested_at == 0;
    running->driven.plan = plan_of(running->slot.driver, seen->kind);
    if (running->driven.plan == NULL) return get_stuck(running, EVD_OK);
    /* A phase may hold a fence or locks, so it must not wait behind downloads. */
    running->slot.account.is_never_large = running->driven.plan->phases != NULL;
    if (running->need == EVD_RUNNING_NEEDS_TAKE_OVER && !running->slot.is_background) EVD_CRASH_POINT(TAKEN_OVER);
    running->was_taken_over = running->need == EVD_RUNNING_NEEDS_TAKE_OVER;
    if (is_new && observer->begun != NULL) observer->begun(observer->self, &running->driven, running->was_taken_over);
    running->need = EVD_RUNNING_NEEDS_STEP;
    return false;
}

static bool apply_success(struct evd_running *running) {
    running->slot.pauses = 0;
    running->slot.due_ms = running->step.pause_ms > 0 ? now_ms(running->slot.driver) + running->step.pause_ms : 0;
    if (running->need != EVD_RUNNING_NEEDS_STEP) return apply_record(running);
    if (!running->slot.is_background) EVD_CRASH_POINT(STEP_ANSWERED);
    running->driven.stopped_by = EVD_OK;
    running->lacks_memory = false;
    if (running->slot.call.replayed) /* a replay runs no derive, so `after` is not set */
        running->need = EVD_RUNNING_NEEDS_READ;
    else
        running->driven.stand = running->step.after;
    return running->driven.stand.status != EVD_OPERATION_RUNNING;
}

/* A refusal because a newer version wrote the records does not end the operation: that version can resume it. */
static bool refused(struct evd_running *running, enum evd_outcome_code code) {
    if (running->slot.call.outcome.for_now) {
        evd_call_slot_pause(&running->slot);
        return false;
    }
    bool is_too_old = running->slot.call.outcome.reason == EVD_REASON_WRITER_FLOOR;
    bool can_be_ended = running->need == EVD_RUNNING_NEEDS_STEP && !running->step.command->of_service && !is_too_old;
    if (!can_be_ended) return get_stuck(running, code);
    running->driven.stopped_by = code;
    return false;
}

/* For an expected operation that was not found. True: its commit can no longer land. Otherwise polls again. */
static bool is_missing(struct evd_running *running) {
    if (now_ms(running->slot.driver) >= running->expected_until_ms) return true;
    evd_call_slot_pause(&running->slot);
    return false;
}

/*
 * For a step that can never fit in memory. An import is ended. A phase may be past its point of no return, so it is
 * reported as stuck, and keeps retrying so that it notices a cancel.
 */
static void note_lack_of_memory(struct evd_running *running) {
    const struct evd_command *command = running->step.command; /* NULL: there was no memory to choose it */
    if (running->need == EVD_RUNNING_NEEDS_STEP && (command == NULL || !command->of_service)) {
        running->driven.stopped_by = EVD_OUT_OF_MEMORY;
    } else if (!running->lacks_memory) {
        running->lacks_memory = true;
        report_stuck(running, EVD_OUT_OF_MEMORY);
    }
}

/*
 * Frees the plan's memory before the pause: it may be half built, and operations that all kept theirs would deadlock.
 * The plan rebuilds it, as after a takeover.
 */
static bool wait_for_memory(struct evd_running *running) {
    running->driven.memory = NULL;
    evd_arena_done(&running->driven.arena);
    if (running->slot.account.refusal == EVD_BUDGET_TOO_SMALL) note_lack_of_memory(running);
    running->slot.due_ms = now_ms(running->slot.driver) + evd_backoff_ms(running->memory_pauses++);
    return false;
}

bool evd_running_settle(struct evd_running *running) {
    enum evd_outcome_code code = running->slot.call.outcome.code;
    const struct evd_driver_observer *observer = &running->slot.driver->options.observer;
    if (running->need == EVD_RUNNING_NEEDS_STEP && observer->stepped != NULL)
        observer->stepped(observer->self, &running->driven, running->step.command, code);
    if (code == EVD_OK) return apply_success(running);
    if (running->slot.account.refusal != EVD_BUDGET_NOT_REFUSED) return wait_for_memory(running);
    if (code == EVD_NOT_FOUND && running->may_be_missing && !running->is_known) return is_missing(running);
    if (code == EVD_NOT_FOUND && running->driven.plan != NULL && running->driven.plan->leaves_no_record) return true;
    if (code == EVD_STALE_BASE && running->need == EVD_RUNNING_NEEDS_STEP)
        running->need = EVD_RUNNING_NEEDS_READ;
    else if (!evd_outcome_entry_of(code)->retryable)
        return refused(running, code);
    evd_call_slot_pause(&running->slot);
    return false;
}
