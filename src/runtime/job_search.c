#include "evidenced/runtime/job_search.h"

#include "evidenced/domain/as_of.h"
#include "runtime/private.h"

#include <assert.h>

/* Merges a page into the union. The union stops at the end of a page that is not its index's last. */
static void merge(struct evd_project_ids *all, const struct evd_project_ids *page) {
    struct evd_project_ids merged = {0};
    size_t a = 0, b = 0;
    while (merged.count < EVD_PROJECT_PAGE && (a < all->count || all->is_last) && (b < page->count || page->is_last)) {
        merged.is_last = a == all->count && b == page->count;
        if (merged.is_last) break;
        int order = a == all->count ? 1 : -1;
        if (a < all->count && b < page->count) order = evd_uuid_compare(all->items[a], page->items[b]);
        merged.items[merged.count++] = order <= 0 ? all->items[a] : page->items[b];
        a += order <= 0;
        b += order >= 0;
    }
    assert(merged.is_last || merged.count > 0);
    *all = merged;
}

static void add_from_index(struct evd_call *call, enum evd_index_number index, const struct evd_value *least,
                           const struct evd_value *most, struct evd_project_ids *all) {
    const struct evd_job_search *request = call->request;
    const struct evd_project_search search = {
        .index = evd_index_of(index), .after = request->after, .least = least, .most = most};
    struct evd_project_ids page;
    struct evd_store_result result = evd_txn_find_projects(call->reads->txn, &search, &page);
    if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
    merge(all, &page);
}

/* These records are stored outside the projects. */
static void add_with_open_operations(struct evd_call *call, struct evd_project_ids *all) {
    const struct evd_job_search *request = call->request;
    const struct evd_value after = {.kind = EVD_VALUE_UUID, .uuid = request->after};
    struct evd_scan scan = {.index = EVD_INDEX_open_operations_of_project, .after = &after, .limit = EVD_PROJECT_PAGE};
    const struct evd_open_operation *const *open;
    size_t count;
    memset(&scan.after_id, UINT8_MAX, sizeof scan.after_id);
    evd_reader_scan(call, &scan, &open, &count);
    struct evd_project_ids page = {.is_last = count < scan.limit};
    for (size_t i = 0; i < count; i++)
        if (i == 0 || !evd_uuid_equal(open[i]->project, open[i - 1]->project))
            page.items[page.count++] = open[i]->project;
    merge(all, &page);
}

static void add_due(struct evd_call *call, const struct evd_due *due, struct evd_project_ids *all) {
    const struct evd_value most = {.kind = EVD_VALUE_TIME, .i64 = call->now_ms - due->delay_ms};
    switch (due->when) {
    case EVD_DUE_NEVER: return;
    case EVD_DUE_WITH_ENTRY: add_from_index(call, due->index, NULL, NULL, all); return;
    case EVD_DUE_AT_TIME: add_from_index(call, due->index, NULL, &most, all); return;
    case EVD_DUE_DURING_OPERATION: add_with_open_operations(call, all); return;
    }
}

static void add_all(struct evd_call *call, struct evd_project_ids *all) {
    const struct evd_job_search *request = call->request;
    const struct evd_scan scan = {.all_of = EVD_IN_KNOWN_PROJECT,
                                  .after = &(struct evd_value){0},
                                  .after_id = request->after,
                                  .limit = EVD_PROJECT_PAGE};
    const struct evd_known_project *const *known;
    evd_reader_scan(call, &scan, &known, &all->count);
    for (size_t i = 0; i < all->count; i++)
        all->items[i] = known[i]->base.id;
    all->is_last = all->count < scan.limit;
}

/* The audit log covers memberships, definitions and loaded dumps. Operations change definitions after their entry. */
static void add_changed(struct evd_call *call, int64_t since_ms, struct evd_project_ids *all) {
    const struct evd_value time = {.kind = EVD_VALUE_TIME, .i64 = since_ms};
    const struct evd_value stamp = {.kind = EVD_VALUE_I64, .i64 = (int64_t)evd_as_of_time(since_ms - 1)};
    add_from_index(call, EVD_INDEX_changed_studies, &stamp, NULL, all);
    add_from_index(call, EVD_INDEX_audit_log, &time, NULL, all);
    add_from_index(call, EVD_INDEX_definition_events, &stamp, NULL, all);
}

static void find_candidates(struct evd_call *call, struct evd_project_ids *all) {
    const struct evd_job_search *request = call->request;
    *all = (struct evd_project_ids){.is_last = true};
    switch (request->source) {
    case EVD_JOB_SOURCE_GIVEN: *all = request->given; return;
    case EVD_JOB_SOURCE_DUE:
        for (size_t i = 0; i < EVD_DUE_CONDITIONS; i++)
            add_due(call, &request->job->due[i], all);
        return;
    case EVD_JOB_SOURCE_CHANGED: add_changed(call, request->since_ms, all); return;
    case EVD_JOB_SOURCE_ALL: add_all(call, all); return;
    }
}

static void find_read(struct evd_call *call) {
    struct evd_job_projects *found = EVD_CALL_STATE(call, evd_job_projects);
    const struct evd_known_project **known =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_known_project *, EVD_PROJECT_PAGE);
    evd_reader_fetch(call);
    find_candidates(call, &found->candidates);
    for (size_t i = 0; i < found->candidates.count; i++)
        EVD_WANT(call, KNOWN_PROJECT, found->candidates.items[i], &known[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < found->candidates.count; i++)
        found->exists[i] = known[i] != NULL;
}

static void derive_nothing(struct evd_call *call) {
    (void)call; /* the driver takes the state, once the runtime has confirmed the snapshot */
}

const struct evd_command evd_find_job_projects = {.name = "FindJobProjects",
                                                  .commit = EVD_COMMIT_READ,
                                                  .of_service = true,
                                                  .read = find_read,
                                                  .derive = derive_nothing};

static evd_uuid checkpoint_id(const struct evd_job *job) {
    const struct evd_text name = evd_text_from(job->command->name);
    return evd_uuid_derive("jobCheckpoint", &name, 1);
}

/* Progress that lies in the future was made under a wrong date. */
static int64_t usable_since_ms(struct evd_job_progress progress, evd_uuid generation, int64_t now_ms) {
    return evd_uuid_equal(progress.generation, generation) && progress.since_ms <= now_ms ? progress.since_ms : 0;
}

static bool is_future_dated(const struct evd_call *call, const struct evd_job_checkpoint *checkpoint) {
    return checkpoint != NULL && evd_stamp_is_future(checkpoint->base.stamp, call->now_ms);
}

/* A checkpoint that was stored under a wrong date must not stop catch-ups with ClockDrift. */
static const struct evd_job_checkpoint *read_checkpoint(struct evd_call *call, const struct evd_job *job) {
    const struct evd_job_checkpoint *stored;
    EVD_WANT(call, JOB_CHECKPOINT, checkpoint_id(job), &stored);
    evd_reader_fetch(call);
    if (is_future_dated(call, stored)) call->reads->largest = 0;
    return stored;
}

static void plan_read(struct evd_call *call) {
    const struct evd_job_history *history = call->request;
    struct evd_catch_up_plan *plan = EVD_CALL_STATE(call, evd_catch_up_plan);
    const evd_uuid generation = history->job->generation == NULL ? evd_uuid_nil() : history->job->generation(call);
    const struct evd_job_checkpoint *stored = read_checkpoint(call, history->job);
    struct evd_job_progress shared = {0};
    if (stored != NULL) shared = (struct evd_job_progress){.generation = stored->generation, .since_ms = stored->since};
    int64_t own_ms = usable_since_ms(history->known, generation, call->now_ms);
    int64_t shared_ms = usable_since_ms(shared, generation, call->now_ms);
    *plan = (struct evd_catch_up_plan){
        .is_needed = history->job->generation == NULL || !evd_uuid_is_nil(generation),
        .since_ms = own_ms > shared_ms ? own_ms : shared_ms,
        .next = {.generation = generation, .since_ms = evd_stamp_ms(evd_watermark_final_by_age(call))}};
}

/* Not a view: it must wait until this daemon may write, because until then an older one can still add projects. */
const struct evd_command evd_plan_catch_up = {EVD_JOB_COMMAND("PlanCatchUp"), .read = plan_read,
                                              .derive = derive_nothing};

static void store_read(struct evd_call *call) {
    const struct evd_job_history *history = call->request;
    const struct evd_job_checkpoint *stored = read_checkpoint(call, history->job);
    const struct evd_job_checkpoint fresh = {.base.id = checkpoint_id(history->job)};
    call->state = EVD_CHANGE(call, job_checkpoint, stored == NULL ? &fresh : stored);
}

/* Overwriting another daemon's later checkpoint only makes the next catch-up longer. */
static void store_derive(struct evd_call *call) {
    const struct evd_job_history *history = call->request;
    struct evd_job_checkpoint *checkpoint = call->state;
    if (is_future_dated(call, checkpoint)) { /* a replacement would need a later stamp */
        EVD_DELETE_RECORD(call, job_checkpoint, checkpoint);
        return;
    }
    checkpoint->job = evd_text_from(history->job->command->name);
    checkpoint->generation = history->known.generation;
    checkpoint->since = history->known.since_ms;
    EVD_PUT_RECORD(call, job_checkpoint, checkpoint);
}

const struct evd_command evd_store_job_checkpoint = {EVD_JOB_COMMAND("StoreJobCheckpoint"), .read = store_read,
                                                     .derive = store_derive};
