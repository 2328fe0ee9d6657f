/*
 * One periodic job: a round visits each project in turn, one call at a time.
 */
#include "evidenced/base/clock.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/runtime.h"
#include "operation/private.h"

enum { MOST_PAUSES = 5 }; /* then a periodic job leaves that project to its next round */
struct project_list {
    const struct evd_known_project *const *found;
    size_t count;
};

static void list_read(struct evd_call *call) {
    const struct evd_project_batch *batch = call->request;
    struct project_list *list = EVD_CALL_STATE(call, project_list);
    struct evd_value after = {.kind = EVD_VALUE_TEXT, .text = {batch->last_name, batch->last_name_bytes}};
    struct evd_scan scan = {.index = EVD_INDEX_known_projects, .limit = EVD_PROJECT_BATCH};
    if (batch->count > 0) {
        scan.after = &after;
        scan.after_id = batch->ids[batch->count - 1];
    }
    evd_reader_fetch(call);
    evd_reader_scan(call, &scan, &list->found, &list->count);
}

static void list_derive(struct evd_call *call) {
    (void)call; /* take_projects copies the result, once the runtime has confirmed the snapshot */
}

/* Not a view: it must wait until this daemon may write, because until then an older one can still add projects. */
static const struct evd_command list_projects = {
    EVD_JOB_COMMAND("ListJobProjects"),
    .read = list_read,
    .derive = list_derive,
};

static void take_projects(struct evd_project_batch *batch, const struct project_list *list) {
    *batch = (struct evd_project_batch){.count = list->count};
    for (size_t i = 0; i < list->count; i++)
        batch->ids[i] = list->found[i]->project;
    if (list->count == 0) return;
    struct evd_text name = list->found[list->count - 1]->name;
    batch->last_name_bytes = name.size_bytes;
    if (name.size_bytes > 0) memcpy(batch->last_name, name.bytes, name.size_bytes);
}

void evd_job_begin(struct evd_scheduled_job *scheduled) {
    struct evd_project_batch *batch = &scheduled->projects;
    struct evd_ids ids = {.project = evd_uuid_nil()};
    if (scheduled->job->per_project && batch->next == batch->count) {
        evd_hand_run(&scheduled->hand, &list_projects, ids, evd_uuid_nil(), evd_uuid_nil(), batch);
        return;
    }
    if (scheduled->job->per_project) ids.project = batch->ids[batch->next];
    scheduled->run.again = false;
    evd_hand_run(&scheduled->hand, scheduled->job->command, ids, evd_uuid_nil(), evd_uuid_nil(), &scheduled->run);
}

static bool must_retry(const struct evd_scheduled_job *scheduled) {
    const struct evd_call *call = &scheduled->hand.call;
    if (call->outcome.code == EVD_OK) return false;
    if (call->command == &list_projects || call->outcome.for_now) return true;
    return evd_outcome_entry_of(call->outcome.code)->retryable &&
           (scheduled->job->period_ms == 0 || scheduled->hand.pauses < MOST_PAUSES);
}

static bool is_skipped(const struct evd_scheduled_job *scheduled, evd_uuid project) {
    unsigned rounds = scheduled->job->idle_rounds;
    return rounds > 0 && scheduled->round % rounds != 0 &&
           evd_runtime_last_commit_ms(scheduled->hand.driver->options.runtime, project) < scheduled->active_since_ms;
}

void evd_job_settle(struct evd_scheduled_job *scheduled) {
    struct evd_hand *hand = &scheduled->hand;
    struct evd_project_batch *batch = &scheduled->projects;
    const struct evd_driver_options *options = &hand->driver->options;
    bool failed = hand->call.outcome.code != EVD_OK;
    if (must_retry(scheduled)) {
        evd_hand_pause(hand);
        return;
    }
    hand->pauses = 0;
    if (failed && scheduled->run.skipped == 0 && options->observer.job_failed != NULL)
        options->observer.job_failed(options->observer.self, &hand->call);
    if (hand->call.command == &list_projects)
        take_projects(batch, hand->call.state);
    else if (failed ? evd_job_run_skip(&scheduled->run, hand->call.outcome.code) : scheduled->run.again)
        return;
    else
        batch->next++;
    scheduled->run.skipped = 0;
    while (batch->next < batch->count && is_skipped(scheduled, batch->ids[batch->next]))
        batch->next++;
    if (batch->next < batch->count || batch->count == EVD_PROJECT_BATCH) return;
    batch->next = batch->count = 0;
    scheduled->round++;
    scheduled->active_since_ms = scheduled->last_end_ms;
    scheduled->last_end_ms = evd_clock_monotonic_ms(options->clock);
    int64_t period_ms = scheduled->job->period_ms;
    hand->due_ms = period_ms == 0 ? INT64_MAX : scheduled->last_end_ms + period_ms;
}
