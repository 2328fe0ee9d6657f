/*
 * Adds the entries of the task queues for studies that have none. It does not write studies. A race can leave an entry
 * for a task that is not open; Next checks the study.
 *
 * Needed for studies of release 0.1.0.
 */
#include "commands/support.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/workflow/tasks.h"

enum { BACKFILL_BATCH = 200 };

struct backfill {
    struct evd_task_backfill progress;
    const struct evd_study *const *studies;
    size_t count;
};

static void backfill_read(struct evd_call *call) {
    struct backfill *state = EVD_CALL_STATE(call, backfill);
    const struct evd_task_backfill *stored;
    EVD_WANT(call, TASK_BACKFILL, call->ids.project, &stored);
    evd_reader_fetch(call);
    state->progress = stored != NULL ? *stored : (struct evd_task_backfill){.base.id = call->ids.project};
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = state->progress.after_key};
    const struct evd_scan scan = {
        .index = EVD_INDEX_studies, .after = &after, .after_id = state->progress.after_study, .limit = BACKFILL_BATCH};
    if (!state->progress.is_done) evd_reader_scan(call, &scan, &state->studies, &state->count);
}

static void backfill_derive(struct evd_call *call) {
    struct backfill *state = call->state;
    evd_job_run_of(call)->again = state->count == BACKFILL_BATCH;
    if (state->progress.is_done) return;
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_canonical_summary *summary = evd_summary_of(state->studies[i]);
        for (size_t at = 0; summary->tasks.count == 0 && at < summary->forms.count; at++) {
            struct evd_task_entry *entry =
                evd_task_entry_of(state->studies[i], summary->forms.items[at].form, evd_call_arena(call));
            if (entry != NULL) EVD_INSERT_ONCE(call, task_entry, entry);
        }
        state->progress.after_key = state->studies[i]->random_key;
        state->progress.after_study = state->studies[i]->base.id;
    }
    state->progress.is_done = state->count < BACKFILL_BATCH;
    EVD_PUT_RECORD(call, task_backfill, &state->progress);
}

static const struct evd_command backfill_tasks = {EVD_JOB_COMMAND("BackfillTasks"), .read = backfill_read,
                                                  .derive = backfill_derive};
const struct evd_job evd_job_backfill_tasks = {.command = &backfill_tasks, .catches_up = true};
