#include "runtime/revision.h"

#include "evidenced/base/clock.h"
#include "runtime/private.h"

#include <assert.h>
#include <stdatomic.h>

static size_t bucket_of(evd_uuid project) {
    return ((size_t)project.bytes[14] << 8U | project.bytes[15]) % EVD_REVISION_SHARED;
}

/*
 * No cached result depends on these collections, unless the command calls evd_writes_raise_revision. Most are written
 * while people only type or read. A report's cache id has the version of the analyses instead, so that editing an
 * analysis does not make it read the gold again.
 */
static bool is_ignored(evd_collection in) {
    return in >= EVD_COLLECTION_OUTSIDE || in == EVD_IN_COMMAND_LEDGER || in == EVD_IN_STREAM_TICKETS ||
           in == EVD_IN_SESSION_DRAFT || in == EVD_IN_INBOX_ITEM || in == EVD_IN_PENDING_PROGRESS ||
           in == EVD_IN_STAGE_TOTALS || in == EVD_IN_RETRACTION_CURSOR || in == EVD_IN_ANALYSIS_HEAD ||
           in == EVD_IN_ANALYSIS_PLAN;
}

/* The bucket whose revision the writes change, or EVD_REVISION_BUCKETS if they affect no cached result. */
static size_t bucket_of_writes(const struct evd_call *call) {
    size_t bucket = EVD_REVISION_BUCKETS;
    for (size_t i = 0; i < call->writes->count; i++) {
        const struct evd_key *key = &call->writes->items[i].key;
        if (key->in == EVD_IN_PERSON) return EVD_REVISION_SHARED; /* the checks compare names */
        if (is_ignored(key->in) && !call->writes->raises_revision) continue;
        if (!evd_uuid_equal(key->project, call->ids.project)) return EVD_REVISION_SHARED;
        bucket = bucket_of(key->project);
    }
    return bucket;
}

void evd_revision_begin_commit(struct evd_call *call) {
    assert(call->reads->committing == NULL);
    size_t bucket = bucket_of_writes(call);
    if (bucket == EVD_REVISION_BUCKETS) return;
    /* Also when alone: a daemon may join and read before this commit lands. */
    if (call->runtime->options.fleet != NULL) evd_stored_revision_raise(call, bucket);
    call->reads->committing = &call->runtime->revisions.counters[bucket];
    call->reads->committing->begun++;
}

void evd_revision_end_attempt(struct evd_call *call) {
    struct evd_commit_counter *counter = call->reads == NULL ? NULL : call->reads->committing;
    if (counter == NULL) return;
    if (call->outcome.code == EVD_OUTCOME_UNKNOWN) {
        const struct evd_runtime_options *options = &call->runtime->options;
        int64_t until_ms = evd_clock_monotonic_ms(options->clock) + evd_store_lands_within_ms(options->store);
        int64_t known_ms = counter->unknown_until_ms;
        while (known_ms < until_ms)
            if (atomic_compare_exchange_weak(&counter->unknown_until_ms, &known_ms, until_ms)) break;
    }
    counter->ended++;
}

/* Returns 0 during a commit, because readers can see its writes before it returns. */
static uint64_t revision_of(const struct evd_commit_counter *counter, int64_t now_ms) {
    uint64_t ended = counter->ended;
    return counter->begun == ended && now_ms >= counter->unknown_until_ms ? ended + 1 : 0;
}

uint64_t evd_revision_get(const struct evd_runtime *runtime, evd_uuid project) {
    const struct evd_runtime_fleet *fleet = runtime->options.fleet;
    const struct evd_revisions *revisions = &runtime->revisions;
    if (fleet != NULL && !fleet->is_alone(fleet->self)) return 0;
    int64_t now_ms = evd_clock_monotonic_ms(runtime->options.clock);
    uint64_t own = revision_of(&revisions->counters[bucket_of(project)], now_ms);
    uint64_t shared = revision_of(&revisions->counters[EVD_REVISION_SHARED], now_ms);
    /* All three only rise. The epoch accounts for a daemon that joined, wrote and left. */
    return own == 0 || shared == 0 ? 0 : own + shared + (uint64_t)revisions->epoch;
}

static uint64_t revision_of_records(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    if (reads->may_read_revision) {
        reads->may_read_revision = false;
        reads->stored_revision = evd_stored_revision_read(call, bucket_of(call->ids.project));
    }
    if (reads->stored_revision != 0) return reads->stored_revision;
    return reads->revision == evd_revision_get(call->runtime, call->ids.project) ? reads->revision : 0;
}

/* An activation writes none of a project's records, but changes what its members may see. Both numbers only rise. */
uint64_t evd_call_revision(struct evd_call *call) {
    const uint64_t revision = revision_of_records(call);
    return revision == 0 ? 0 : revision + (uint64_t)call->level;
}
