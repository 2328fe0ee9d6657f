/*
 * One periodic job, one call at a time. A round gives each project one batch. A project that has work left, or failed,
 * joins the backlog, whose entries take turns between the rounds. So no project waits for another to finish.
 */
#include "evidenced/base/clock.h"
#include "evidenced/runtime/activity.h"
#include "operation/private.h"

#include <assert.h>

enum { MOST_FAILURES = 5 }; /* then a periodic job leaves that project to its next round */

static int64_t now_ms(const struct evd_scheduled_job *scheduled) {
    return evd_clock_monotonic_ms(scheduled->hand.driver->options.clock);
}

static void list_read(struct evd_call *call) {
    evd_projects_read(call, call->request, EVD_CALL_STATE(call, evd_listed_projects));
}

static void list_derive(struct evd_call *call) {
    (void)call; /* settle_listing copies the result, once the runtime has confirmed the snapshot */
}

/* Not a view: it must wait until this daemon may write, because until then an older one can still add projects. */
static const struct evd_command list_projects = {
    EVD_JOB_COMMAND("ListJobProjects"),
    .read = list_read,
    .derive = list_derive,
};

/* The backlog. */

static void postpone(struct evd_scheduled_job *scheduled, int64_t due_ms) {
    scheduled->backlog = reallocarray(scheduled->backlog, scheduled->backlog_count + 1, sizeof *scheduled->backlog);
    if (scheduled->backlog == NULL) abort();
    scheduled->visit.due_ms = due_ms;
    scheduled->backlog[scheduled->backlog_count++] = scheduled->visit;
}

/* Among equals the first, which has waited longest. NULL if there is none. */
static struct evd_job_visit *earliest(const struct evd_scheduled_job *scheduled) {
    struct evd_job_visit *first = NULL;
    for (size_t i = 0; i < scheduled->backlog_count; i++)
        if (first == NULL || scheduled->backlog[i].due_ms < first->due_ms) first = &scheduled->backlog[i];
    return first;
}

static void resume_earliest(struct evd_scheduled_job *scheduled) {
    struct evd_job_visit *first = earliest(scheduled);
    assert(first != NULL); /* otherwise only a round makes the job due */
    scheduled->visit = *first;
    scheduled->backlog_count--;
    memmove(first, first + 1, (size_t)(scheduled->backlog + scheduled->backlog_count - first) * sizeof *first);
}

/* Rounds. */

static enum evd_activity_scope scope_of(const struct evd_scheduled_job *scheduled) {
    return scheduled->job->follows_fleet ? EVD_ACTIVITY_FLEET : EVD_ACTIVITY_LOCAL;
}

static bool is_idle(const struct evd_scheduled_job *scheduled, int64_t last_commit_ms) {
    unsigned rounds = scheduled->job->idle_rounds;
    return rounds > 0 && scheduled->round % rounds != 0 && last_commit_ms < scheduled->active_since_ms;
}

static bool needs_visit(const struct evd_scheduled_job *scheduled, evd_uuid project) {
    for (size_t i = 0; i < scheduled->backlog_count; i++)
        if (evd_uuid_equal(scheduled->backlog[i].project, project)) return false;
    return !is_idle(scheduled,
                    evd_activity_project_ms(scheduled->hand.driver->options.runtime, scope_of(scheduled), project));
}

static void end_round(struct evd_scheduled_job *scheduled) {
    int64_t period_ms = scheduled->job->period_ms;
    scheduled->projects = (struct evd_project_batch){0};
    scheduled->round++;
    scheduled->active_since_ms = scheduled->last_end_ms;
    scheduled->last_end_ms = now_ms(scheduled);
    scheduled->round_due_ms = period_ms == 0 ? INT64_MAX : scheduled->last_end_ms + period_ms;
}

static void reschedule(struct evd_scheduled_job *scheduled) {
    const struct evd_project_batch *batch = &scheduled->projects;
    if (batch->is_last && batch->next == batch->count) end_round(scheduled);
    const struct evd_job_visit *first = earliest(scheduled);
    scheduled->hand.due_ms = scheduled->round_due_ms;
    if (first != NULL && first->due_ms < scheduled->round_due_ms) scheduled->hand.due_ms = first->due_ms;
}

bool evd_job_is_due(struct evd_scheduled_job *scheduled, int64_t at_ms) {
    struct evd_project_batch *batch = &scheduled->projects;
    if (scheduled->round_due_ms <= at_ms && batch->next == batch->count) {
        if (scheduled->job->per_project) {
            batch->is_last =
                is_idle(scheduled, evd_activity_any_ms(scheduled->hand.driver->options.runtime, scope_of(scheduled)));
        } else {
            *batch = (struct evd_project_batch){.count = needs_visit(scheduled, evd_uuid_nil()), .is_last = true};
        }
        reschedule(scheduled);
    }
    scheduled->is_in_round = scheduled->round_due_ms <= at_ms;
    return scheduled->hand.due_ms <= at_ms;
}

void evd_job_begin(struct evd_scheduled_job *scheduled) {
    struct evd_project_batch *batch = &scheduled->projects;
    struct evd_ids ids = {.project = evd_uuid_nil()};
    scheduled->hand.uses_worker = scheduled->job->uses_worker && scheduled->hand.driver->options.has_thread;
    if (!scheduled->is_in_round) {
        resume_earliest(scheduled);
    } else if (batch->next < batch->count) {
        scheduled->visit = (struct evd_job_visit){.project = batch->ids[batch->next++]};
    } else {
        evd_hand_run(&scheduled->hand, &list_projects, ids, evd_uuid_nil(), evd_uuid_nil(), &batch->cursor);
        return;
    }
    ids.project = scheduled->visit.project;
    scheduled->visit.run.again = false;
    evd_hand_run(&scheduled->hand, scheduled->job->command, ids, evd_uuid_nil(), evd_uuid_nil(), &scheduled->visit.run);
}

static void settle_listing(struct evd_scheduled_job *scheduled) {
    if (scheduled->hand.call.outcome.code != EVD_OK) {
        scheduled->round_due_ms = now_ms(scheduled) + evd_backoff_ms(scheduled->hand.pauses++);
        return;
    }
    const struct evd_listed_projects *page = scheduled->hand.call.state;
    struct evd_project_batch *batch = &scheduled->projects;
    scheduled->hand.pauses = 0;
    *batch = (struct evd_project_batch){.cursor = page->next, .is_last = page->count < EVD_PROJECT_PAGE};
    for (size_t i = 0; i < page->count; i++)
        if (needs_visit(scheduled, page->items[i]->project)) batch->ids[batch->count++] = page->items[i]->project;
}

static bool must_retry(const struct evd_scheduled_job *scheduled) {
    const struct evd_outcome *outcome = &scheduled->hand.call.outcome;
    if (outcome->code == EVD_OK) return false;
    if (outcome->for_now) return true;
    return evd_outcome_entry_of(outcome->code)->retryable &&
           (scheduled->job->period_ms == 0 || scheduled->visit.failures < MOST_FAILURES);
}

static void settle_visit(struct evd_scheduled_job *scheduled) {
    const struct evd_driver_observer *observer = &scheduled->hand.driver->options.observer;
    const struct evd_call *call = &scheduled->hand.call;
    struct evd_job_visit *visit = &scheduled->visit;
    if (must_retry(scheduled)) {
        postpone(scheduled, now_ms(scheduled) + evd_backoff_ms(visit->failures++));
        return;
    }
    bool failed = call->outcome.code != EVD_OK;
    visit->failures = 0;
    if (!failed) evd_job_run_settle(&visit->run, &call->cut);
    if (!failed && observer->job_succeeded != NULL) observer->job_succeeded(observer->self, call);
    if (failed && visit->run.skipped == 0 && observer->job_failed != NULL) observer->job_failed(observer->self, call);
    if (failed ? evd_job_run_skip(&visit->run, call->outcome.code) : visit->run.again)
        postpone(scheduled, now_ms(scheduled));
}

void evd_job_settle(struct evd_scheduled_job *scheduled) {
    if (scheduled->hand.call.command == &list_projects)
        settle_listing(scheduled);
    else
        settle_visit(scheduled);
    reschedule(scheduled);
}
