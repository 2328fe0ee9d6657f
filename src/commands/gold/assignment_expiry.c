/* The job that expires the assignments of reconciliation tasks. */
#include "commands/gold/gold.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"

enum { EXPIRY_BATCH = 32 };

/* An assignment gets one warning, and then expires. Both write the Study, so they conflict with starting the task. */

struct due {
    evd_uuid former_owner; /* nil unless this run releases the tasks of somebody who lost the role */
    const struct evd_study *studies[EXPIRY_BATCH];
    struct evd_study_update *updates;
    size_t count;
};

/* The first task owner after `previous` who has lost the right to reconcile, or nil. Reads one entry per owner. */
static evd_uuid find_former_owner(struct evd_call *call, evd_uuid previous) {
    struct evd_value after[] = {
        {.kind = EVD_VALUE_UUID, .uuid = previous}, {.kind = EVD_VALUE_UUID}, {.kind = EVD_VALUE_UUID}};
    const struct evd_scan scan = {.index = EVD_INDEX_tasks_of_owner, .after = after, .limit = 1};
    const struct evd_membership *membership;
    memset(&after[1].uuid, UINT8_MAX, sizeof after[1].uuid);
    do {
        const struct evd_task_entry *const *entries;
        size_t count;
        evd_reader_scan(call, &scan, &entries, &count);
        if (count == 0) return evd_uuid_nil();
        after[0].uuid = entries[0]->owner;
        EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, after[0].uuid), &membership);
        evd_reader_fetch(call);
    } while (evd_authority_has(membership, EVD_CAN_SEE_OTHERS));
    return after[0].uuid;
}

/* Returns the page's last entry if all its studies are blocked and more may be due. */
static const struct evd_task_entry *read_page(struct evd_call *call, struct due *state, const struct evd_scan *scan,
                                              int64_t due_by_ms) {
    const struct evd_task_entry *const *entries;
    const struct evd_study *found[EXPIRY_BATCH] = {NULL};
    size_t count;
    evd_reader_fetch(call);
    evd_reader_tolerate_future(call);
    evd_reader_scan(call, scan, &entries, &count);
    for (size_t i = 0; i < count && entries[i]->due_at <= due_by_ms; i++)
        EVD_WANT(call, STUDY, entries[i]->study, &found[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        size_t first = 0;
        while (found[first] != found[i])
            first++;
        if (first == i && found[i] != NULL && !evd_study_is_blocked(call, found[i]))
            state->studies[state->count++] = found[i];
    }
    return state->count == 0 && found[EXPIRY_BATCH - 1] != NULL ? entries[EXPIRY_BATCH - 1] : NULL;
}

static void read_batch(struct evd_call *call, struct due *state, const struct evd_scan *first, int64_t due_by_ms) {
    for (const struct evd_task_entry *last = read_page(call, state, first, due_by_ms); last != NULL;) {
        const struct evd_value due = {.kind = EVD_VALUE_TIME, .i64 = last->due_at};
        const struct evd_value task[] = {{.kind = EVD_VALUE_UUID, .uuid = last->form},
                                         {.kind = EVD_VALUE_UUID, .uuid = last->study}};
        struct evd_scan scan = *first;
        scan.after = scan.index == EVD_INDEX_due_assignments ? &due : task;
        scan.after_id = last->base.id;
        last = read_page(call, state, &scan, due_by_ms);
    }
    if (state->count > 0)
        state->updates = evd_study_updates_read(call, evd_workflow_read(call), state->studies, state->count);
}

static void due_read(struct evd_call *call) {
    struct due *state = EVD_CALL_STATE(call, due);
    read_batch(call, state, &(struct evd_scan){.index = EVD_INDEX_due_assignments, .limit = EXPIRY_BATCH},
               call->now_ms);
    while (state->count == 0) {
        state->former_owner = find_former_owner(call, state->former_owner);
        if (evd_uuid_is_nil(state->former_owner)) return;
        const struct evd_value owner = {.kind = EVD_VALUE_UUID, .uuid = state->former_owner};
        const struct evd_scan owned = {
            .index = EVD_INDEX_tasks_of_owner, .equal = &owner, .equal_count = 1, .limit = EXPIRY_BATCH};
        read_batch(call, state, &owned, INT64_MAX);
    }
}

static void warn_or_expire(struct evd_call *call, struct evd_study *study, struct evd_gold_task *task) {
    if (task->assignment == NULL) return;
    if (!evd_assignment_is_live(task->assignment, call->now_ms)) {
        evd_notify(call, EVD_TASK_NOTICE(ASSIGNMENT_EXPIRED, study->base.id, task->form), task->assignment->assignee);
        task->assignment = NULL;
    } else if (task->assignment->warn_at != 0 && task->assignment->warn_at <= call->now_ms) {
        evd_notify(call, EVD_TASK_NOTICE(ASSIGNMENT_EXPIRING, study->base.id, task->form), task->assignment->assignee);
        task->assignment = EVD_CHANGE(call, assignment, task->assignment);
        task->assignment->warn_at = 0;
    }
}

static void due_derive(struct evd_call *call) {
    const struct due *state = call->state;
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_canonical_summary *stored = evd_summary_of(state->studies[i]);
        struct evd_study *study = state->updates[i].study;
        for (size_t at = 0; at < stored->tasks.count; at++) {
            struct evd_gold_task *task = evd_task_change(study, stored->tasks.items[at].form, evd_call_arena(call));
            evd_task_release_owner(task, state->former_owner);
            warn_or_expire(call, study, task);
        }
        study->maintenance_sequence++;
        evd_study_update_write(call, &state->updates[i]);
    }
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = state->count > 0;
}

static const struct evd_command expire_assignments = {EVD_JOB_COMMAND("ExpireAssignments"), .read = due_read,
                                                      .derive = due_derive};

/* The job also follows commits, because no index shows that a task's owner has lost the reconciler's role. */
const struct evd_job evd_job_expire_assignments = {
    .command = &expire_assignments,
    .period_ms = EVD_MINUTE_MS,
    .due = {{.when = EVD_DUE_AT_TIME, .index = EVD_INDEX_due_assignments}},
    .follows = EVD_FOLLOWS_COMMITS,
    .catches_up = true};
