#include "commands/support.h"
#include "evidenced/domain/studies/search.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/pacing.h"
#include "evidenced/workflow/indexing.h"
#include "evidenced/workflow/search_queue.h"

enum { PERIOD_MS = 2000, IDLE_ROUNDS = 150, QUIET_MS = 1000 };

struct indexing {
    struct evd_search_backfill backfill;
    const struct evd_search_backlog *backlog;
    const struct evd_study *studies[EVD_SEARCH_BATCH];
    const struct evd_search_entry *entries[EVD_SEARCH_BATCH];
    size_t batch, count;
    bool has_work, goes_on;
};

static const struct evd_search_backlog *backlog_end(struct evd_call *call, bool newest) {
    const struct evd_scan scan = {.index = EVD_INDEX_search_backlog, .descending = newest, .limit = 1};
    const struct evd_search_backlog *const *found;
    size_t count;
    evd_reader_scan(call, &scan, &found, &count);
    return count == 0 ? NULL : found[0];
}

/* Waits for a pause in the changes, so that it does not compete with a running import. */
static void read_backlog(struct evd_call *call, struct indexing *state) {
    const struct evd_search_backlog *newest = backlog_end(call, true);
    if (newest != NULL && llabs(call->now_ms - newest->queued_at) < QUIET_MS &&
        call->now_ms - state->backlog->queued_at < EVD_INDEXING_DELAY_MS)
        return;
    state->has_work = true;
    state->count = state->backlog->studies.count < state->batch ? state->backlog->studies.count : state->batch;
    for (size_t i = 0; i < state->count; i++) {
        EVD_WANT(call, STUDY, state->backlog->studies.items[i], &state->studies[i]);
        EVD_WANT(call, SEARCH_ENTRY, state->backlog->studies.items[i], &state->entries[i]);
    }
}

static void read_older_studies(struct evd_call *call, struct indexing *state) {
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = state->backfill.after_key};
    const struct evd_scan scan = {
        .index = EVD_INDEX_studies, .after = &after, .after_id = state->backfill.after_study, .limit = state->batch};
    const struct evd_study *const *found;
    evd_reader_scan(call, &scan, &found, &state->count);
    state->has_work = true;
    state->backfill.is_done = state->count < state->batch;
    for (size_t i = 0; i < state->count; i++) {
        state->studies[i] = found[i];
        state->backfill.after_key = found[i]->random_key;
        state->backfill.after_study = found[i]->base.id;
        EVD_WANT(call, SEARCH_ENTRY, found[i]->base.id, &state->entries[i]);
    }
}

static void index_read(struct evd_call *call) {
    struct indexing *state = EVD_CALL_STATE(call, indexing);
    const struct evd_search_backfill *stored;
    EVD_WANT(call, SEARCH_BACKFILL, call->ids.project, &stored);
    evd_reader_fetch(call);
    if (stored != NULL) state->backfill = *stored;
    if (!state->backfill.has_abstracts)
        state->backfill = (struct evd_search_backfill){.base = state->backfill.base, .has_abstracts = true};
    state->backfill.base.id = call->ids.project;
    /* Every word of a study is an index entry, so a paced batch is smaller still. */
    state->batch = evd_call_batch_size(call, evd_call_batch_size(call, EVD_SEARCH_BATCH));
    state->backlog = backlog_end(call, false);
    if (state->backlog != NULL)
        read_backlog(call, state);
    else if (!state->backfill.is_done)
        read_older_studies(call, state);
    state->goes_on = state->has_work && !evd_indexing_yields(call);
}

static void write_entry(struct evd_call *call, const struct evd_study *study, const struct evd_search_entry *stored) {
    struct evd_search_entry entry = {.terms = evd_search_terms_of(study, evd_call_arena(call))};
    if (evd_search_entry_holds(stored, entry.terms)) return;
    if (stored != NULL) entry.base = stored->base;
    if (entry.terms.count == 0) {
        EVD_DELETE_RECORD(call, search_entry, &entry);
        return;
    }
    entry.base.id = study->base.id;
    EVD_PUT_RECORD(call, search_entry, &entry);
}

static void dequeue(struct evd_call *call, const struct evd_search_backlog *backlog, size_t count) {
    struct evd_search_backlog *rest = EVD_CHANGE(call, search_backlog, backlog);
    rest->studies.items += count;
    rest->studies.count -= count;
    if (rest->studies.count == 0)
        EVD_DELETE_RECORD(call, search_backlog, backlog);
    else
        EVD_REPLACE_RECORD(call, search_backlog, rest);
}

static void index_derive(struct evd_call *call) {
    struct indexing *state = call->state;
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = state->goes_on;
    if (!state->has_work) return;
    /* Always written, so that a run on an older snapshot conflicts instead of storing outdated words. */
    EVD_PUT_RECORD(call, search_backfill, &state->backfill);
    if (state->backlog != NULL) dequeue(call, state->backlog, state->count);
    for (size_t i = 0; i < state->count; i++)
        write_entry(call, state->studies[i], state->entries[i]);
}

static const struct evd_command index_studies = {EVD_JOB_COMMAND("IndexStudies"), .read = index_read,
                                                 .derive = index_derive};

const struct evd_job evd_job_index_studies = {
    .command = &index_studies, .period_ms = PERIOD_MS, .per_project = true, .idle_rounds = IDLE_ROUNDS};
