/*
 * One job, one call at a time. runtime/job.h describes the three ways in which a project comes to be visited. Each
 * puts projects into the backlog. Searches go before visits, so that a new project never waits for a long backlog.
 */
#include "evidenced/base/clock.h"
#include "evidenced/runtime/level.h"
#include "operation/private.h"

#include <assert.h>

enum {
    MOST_FAILURES = 5,        /* in a row; then a periodic job leaves that project alone for a while */
    LONGEST_REST_MS = 300000, /* of such a project, unless the job's period is longer */
    IDLE_SEARCH_MS = 10000    /* between searches for due work while this daemon commits nothing */
};

static int64_t now_ms(const struct evd_scheduled_job *scheduled) {
    return evd_clock_monotonic_ms(scheduled->slot.driver->options.clock);
}

static struct evd_runtime *runtime_of(const struct evd_scheduled_job *scheduled) {
    return scheduled->slot.driver->options.runtime;
}

static bool has_due_conditions(const struct evd_job *job) {
    return job->due[0].when != EVD_DUE_NEVER;
}

static bool is_per_project(const struct evd_job *job) {
    return has_due_conditions(job) || job->follows != EVD_FOLLOWS_NOTHING || job->catches_up;
}

static int64_t earlier(int64_t a_ms, int64_t b_ms) {
    return a_ms < b_ms ? a_ms : b_ms;
}

/* The project's visit, which is added if there is none. */
static struct evd_job_visit *visit_of(struct evd_scheduled_job *scheduled, evd_uuid project) {
    struct evd_backlog *backlog = &scheduled->backlog;
    struct evd_job_visit *visit = evd_backlog_find(backlog, project);
    if (visit != NULL) return visit;
    evd_backlog_add(backlog, &(struct evd_job_visit){.project = project, .due_ms = now_ms(scheduled)});
    return &backlog->items[backlog->count - 1];
}

/* Rounds. */

static bool is_in_round(const struct evd_job_round *round) {
    return round->next_active < round->active.count || round->is_searching;
}

static void end_round(struct evd_scheduled_job *scheduled) {
    int64_t period_ms = scheduled->job->period_ms;
    free(scheduled->round.active.items);
    scheduled->round.active = (struct evd_active_projects){0};
    scheduled->round.next_active = 0;
    scheduled->round.due_ms = period_ms == 0 ? INT64_MAX : now_ms(scheduled) + period_ms;
}

static void begin_round(struct evd_scheduled_job *scheduled, int64_t at_ms) {
    const struct evd_job *job = scheduled->job;
    struct evd_job_round *round = &scheduled->round;
    if (!is_per_project(job)) (void)visit_of(scheduled, evd_uuid_nil());
    round->active = evd_activity_take(runtime_of(scheduled), job->follows, &round->position);
    bool may_have_work = evd_activity_any_ms(runtime_of(scheduled), EVD_ACTIVITY_LOCAL) >= round->searched_ms ||
                         at_ms - round->searched_ms >= IDLE_SEARCH_MS;
    round->is_searching = has_due_conditions(job) && may_have_work;
    round->source = EVD_JOB_SOURCE_DUE;
    round->after = evd_uuid_nil();
    if (round->is_searching) round->searched_ms = at_ms;
    if (!is_in_round(round)) end_round(scheduled);
}

/* Choosing the next call. */

/* The next page of a catch-up waits until each project of the last one has had a turn, which bounds the backlog. */
static bool has_catch_up_visit(const struct evd_backlog *backlog, bool only_new) {
    for (const struct evd_job_visit *visit = backlog->items; visit != backlog->items + backlog->count; visit++)
        if (visit->is_of_catch_up && !(only_new && visit->was_tried)) return true;
    return false;
}

static enum evd_job_action next_search(const struct evd_scheduled_job *scheduled, int64_t at_ms) {
    const struct evd_catch_up *catch_up = &scheduled->catch_up;
    if (scheduled->round.next_active < scheduled->round.active.count) return EVD_JOB_CHECK_ACTIVE;
    if (scheduled->round.is_searching) return EVD_JOB_FIND_DUE;
    if (catch_up->is_searching)
        return has_catch_up_visit(&scheduled->backlog, true) ? EVD_JOB_VISIT : EVD_JOB_FIND_CHANGED;
    if (scheduled->job->catches_up && catch_up->due_ms <= at_ms) return EVD_JOB_PLAN_CATCH_UP;
    return catch_up->is_unstored && !has_catch_up_visit(&scheduled->backlog, false) ? EVD_JOB_STORE_CHECKPOINT
                                                                                    : EVD_JOB_VISIT;
}

static void take_requests(struct evd_scheduled_job *scheduled) {
    struct evd_catch_up *catch_up = &scheduled->catch_up;
    uint64_t global_changes = evd_activity_global_changes(runtime_of(scheduled));
    const int level = evd_runtime_level(runtime_of(scheduled));
    bool has_new_input = scheduled->job->generation != NULL && (global_changes != catch_up->global_changes ||
                                                                (catch_up->level != 0 && level != catch_up->level));
    if (catch_up->is_requested || has_new_input) catch_up->due_ms = 0;
    catch_up->is_requested = false;
    catch_up->global_changes = global_changes;
    catch_up->level = level;
}

bool evd_job_is_due(struct evd_scheduled_job *scheduled, int64_t at_ms) {
    const struct evd_catch_up *catch_up = &scheduled->catch_up;
    take_requests(scheduled);
    if (scheduled->round.due_ms <= at_ms && !is_in_round(&scheduled->round)) begin_round(scheduled, at_ms);
    enum evd_job_action search = next_search(scheduled, at_ms);
    int64_t due_ms = evd_backlog_due_ms(&scheduled->backlog, at_ms);
    if (search != EVD_JOB_VISIT) due_ms = earlier(due_ms, scheduled->search_due_ms);
    if (!is_in_round(&scheduled->round)) due_ms = earlier(due_ms, scheduled->round.due_ms);
    if (scheduled->job->catches_up && catch_up->due_ms > at_ms) due_ms = earlier(due_ms, catch_up->due_ms);
    scheduled->action = scheduled->search_due_ms <= at_ms ? search : EVD_JOB_VISIT;
    scheduled->slot.due_ms = due_ms;
    return due_ms <= at_ms;
}

/* Calls. */

static void run(struct evd_scheduled_job *scheduled, const struct evd_command *command, evd_uuid project,
                void *request) {
    evd_call_slot_run(&scheduled->slot, command, (struct evd_ids){.project = project}, evd_uuid_nil(), evd_uuid_nil(),
                      request);
}

static void find(struct evd_scheduled_job *scheduled, enum evd_job_source source, evd_uuid after) {
    const struct evd_job_round *round = &scheduled->round;
    struct evd_job_search *search = &scheduled->search;
    *search = (struct evd_job_search){
        .job = scheduled->job, .source = source, .since_ms = scheduled->catch_up.plan.since_ms, .after = after};
    for (size_t i = round->next_active; i < round->active.count && search->given.count < EVD_PROJECT_PAGE; i++)
        search->given.items[search->given.count++] = round->active.items[i].id;
    run(scheduled, &evd_find_job_projects, evd_uuid_nil(), search);
}

static void begin_visit(struct evd_scheduled_job *scheduled) {
    scheduled->visit = evd_backlog_take(&scheduled->backlog, now_ms(scheduled));
    scheduled->visit.was_tried = scheduled->visit.has_begun = true;
    scheduled->visit.run.again = false;
    run(scheduled, scheduled->job->command, scheduled->visit.project, &scheduled->visit.run);
}

void evd_job_begin(struct evd_scheduled_job *scheduled) {
    struct evd_catch_up *catch_up = &scheduled->catch_up;
    scheduled->slot.uses_worker = scheduled->job->uses_worker && scheduled->slot.driver->options.has_thread;
    catch_up->history.job = scheduled->job;
    switch (scheduled->action) {
    case EVD_JOB_VISIT: begin_visit(scheduled); return;
    case EVD_JOB_CHECK_ACTIVE: find(scheduled, EVD_JOB_SOURCE_GIVEN, evd_uuid_nil()); return;
    case EVD_JOB_FIND_DUE: find(scheduled, scheduled->round.source, scheduled->round.after); return;
    case EVD_JOB_FIND_CHANGED: find(scheduled, catch_up->source, catch_up->after); return;
    case EVD_JOB_PLAN_CATCH_UP: run(scheduled, &evd_plan_catch_up, evd_uuid_nil(), &catch_up->history); return;
    case EVD_JOB_STORE_CHECKPOINT:
        run(scheduled, &evd_store_job_checkpoint, evd_uuid_nil(), &catch_up->history);
        return;
    }
}

/* Results of searches. */

/* A visit that has begun may already have passed the change. */
static struct evd_job_visit *visit_after_change(struct evd_scheduled_job *scheduled, evd_uuid project) {
    struct evd_job_visit *visit = visit_of(scheduled, project);
    visit->run.comes_back |= visit->has_begun;
    return visit;
}

static void settle_active(struct evd_scheduled_job *scheduled, const struct evd_job_projects *found) {
    struct evd_job_round *round = &scheduled->round;
    for (size_t i = 0; i < found->candidates.count; i++) {
        const struct evd_active_project *active = &round->active.items[round->next_active++];
        if (!found->exists[i]) continue;
        struct evd_job_visit *visit = visit_after_change(scheduled, active->id);
        visit->is_awaited |= active->is_awaited;
        if (!visit->has_begun) visit->due_ms = earlier(visit->due_ms, now_ms(scheduled));
    }
    if (!is_in_round(round)) end_round(scheduled);
}

static void settle_due(struct evd_scheduled_job *scheduled, const struct evd_job_projects *found) {
    for (size_t i = 0; i < found->candidates.count; i++) {
        scheduled->round.after = found->candidates.items[i];
        if (found->exists[i]) (void)visit_of(scheduled, found->candidates.items[i]);
    }
    scheduled->round.is_searching = !found->candidates.is_last;
    if (!is_in_round(&scheduled->round)) end_round(scheduled);
}

static void settle_plan(struct evd_scheduled_job *scheduled, const struct evd_catch_up_plan *plan) {
    struct evd_catch_up *catch_up = &scheduled->catch_up;
    catch_up->plan = *plan;
    catch_up->is_searching = plan->is_needed;
    catch_up->source = plan->since_ms == 0 ? EVD_JOB_SOURCE_ALL : EVD_JOB_SOURCE_CHANGED;
    catch_up->after = evd_uuid_nil();
    catch_up->due_ms = now_ms(scheduled) + EVD_CATCH_UP_MS;
}

/* While nothing changes, the stored checkpoint is as good as a newer one. */
static void settle_changed(struct evd_scheduled_job *scheduled, const struct evd_job_projects *found) {
    struct evd_catch_up *catch_up = &scheduled->catch_up;
    for (size_t i = 0; i < found->candidates.count; i++) {
        catch_up->after = found->candidates.items[i];
        if (found->exists[i]) visit_after_change(scheduled, catch_up->after)->is_of_catch_up = true;
        catch_up->is_unstored = true;
    }
    catch_up->is_searching = !found->candidates.is_last;
    if (!catch_up->is_searching) catch_up->history.known = catch_up->plan.next;
}

/* Results of visits. */

static void postpone(struct evd_scheduled_job *scheduled, int64_t pause_ms) {
    scheduled->visit.due_ms = now_ms(scheduled) + pause_ms;
    evd_backlog_add(&scheduled->backlog, &scheduled->visit);
}

/* Starts the visit afresh after a period, doubled for each time in a row that it has failed. */
static void come_back(struct evd_scheduled_job *scheduled, unsigned rests) {
    const struct evd_job_visit *visit = &scheduled->visit;
    int64_t period_ms = scheduled->job->period_ms == 0 ? EVD_CATCH_UP_MS : scheduled->job->period_ms;
    int64_t pause_ms = period_ms;
    for (unsigned i = 1; i < rests && pause_ms < LONGEST_REST_MS; i++)
        pause_ms = earlier(2 * pause_ms, LONGEST_REST_MS);
    scheduled->visit = (struct evd_job_visit){
        .project = visit->project, .rests = rests, .was_tried = true, .is_of_catch_up = visit->is_of_catch_up};
    postpone(scheduled, pause_ms);
}

static bool must_retry(const struct evd_scheduled_job *scheduled) {
    const struct evd_outcome *outcome = &scheduled->slot.call.outcome;
    if (outcome->for_now) return true;
    return evd_outcome_entry_of(outcome->code)->retryable &&
           (scheduled->job->period_ms == 0 || scheduled->visit.failures < MOST_FAILURES);
}

static void settle_failed_visit(struct evd_scheduled_job *scheduled) {
    const struct evd_driver_observer *observer = &scheduled->slot.driver->options.observer;
    const struct evd_call *call = &scheduled->slot.call;
    struct evd_job_visit *visit = &scheduled->visit;
    if (must_retry(scheduled)) {
        postpone(scheduled, evd_backoff_ms(visit->failures++));
        return;
    }
    bool is_of_project = !evd_uuid_is_nil(visit->project);
    if (is_of_project && call->outcome.code == EVD_NOT_FOUND) return; /* it was deleted */
    visit->failures = 0;
    if (visit->run.skipped == 0 && observer->job_failed != NULL) observer->job_failed(observer->self, call);
    if (evd_job_run_skip(&visit->run, call->outcome.code))
        postpone(scheduled, 0);
    else if (is_of_project)
        come_back(scheduled, visit->rests + 1);
}

static void settle_visit(struct evd_scheduled_job *scheduled) {
    const struct evd_driver_observer *observer = &scheduled->slot.driver->options.observer;
    const struct evd_call *call = &scheduled->slot.call;
    struct evd_job_visit *visit = &scheduled->visit;
    visit->failures = visit->rests = 0;
    evd_job_run_settle(&visit->run, &call->cut);
    if (observer->job_succeeded != NULL) observer->job_succeeded(observer->self, call);
    if (visit->run.again)
        postpone(scheduled, 0);
    else if (visit->run.comes_back)
        come_back(scheduled, 0);
}

/*
 * The search for projects to visit has failed, so retry it after a backoff. If it met corruption, the retry lists all
 * projects instead of using an index: one project's damaged entries must not hide the projects that sort after it.
 */
static void settle_failed_search(struct evd_scheduled_job *scheduled) {
    const struct evd_driver_observer *observer = &scheduled->slot.driver->options.observer;
    const struct evd_call *call = &scheduled->slot.call;
    scheduled->search_due_ms = now_ms(scheduled) + evd_backoff_ms(scheduled->slot.pauses++);
    if (call->outcome.code != EVD_STORE_IS_CORRUPT) return;
    if (observer->job_failed != NULL) observer->job_failed(observer->self, call);
    if (scheduled->action == EVD_JOB_FIND_DUE) scheduled->round.source = EVD_JOB_SOURCE_ALL;
    if (scheduled->action == EVD_JOB_FIND_CHANGED) scheduled->catch_up.source = EVD_JOB_SOURCE_ALL;
}

void evd_job_settle(struct evd_scheduled_job *scheduled) {
    const struct evd_call *call = &scheduled->slot.call;
    if (call->outcome.code != EVD_OK) {
        (scheduled->action == EVD_JOB_VISIT ? settle_failed_visit : settle_failed_search)(scheduled);
        return;
    }
    if (scheduled->action != EVD_JOB_VISIT) scheduled->slot.pauses = 0;
    switch (scheduled->action) {
    case EVD_JOB_VISIT: settle_visit(scheduled); return;
    case EVD_JOB_CHECK_ACTIVE: settle_active(scheduled, call->state); return;
    case EVD_JOB_FIND_DUE: settle_due(scheduled, call->state); return;
    case EVD_JOB_PLAN_CATCH_UP: settle_plan(scheduled, call->state); return;
    case EVD_JOB_FIND_CHANGED: settle_changed(scheduled, call->state); return;
    case EVD_JOB_STORE_CHECKPOINT: scheduled->catch_up.is_unstored = false; return;
    }
}

void evd_job_done(struct evd_scheduled_job *scheduled) {
    assert(!scheduled->slot.busy);
    free(scheduled->backlog.items);
    free(scheduled->round.active.items);
}
