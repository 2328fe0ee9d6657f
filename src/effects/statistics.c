#include "evidenced/effects/statistics.h"

#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"

enum { RECORD_WEIGHT = 128 }; /* entries plus facts, after which a new record is started */

struct evd_progress_batch {
    evd_uuid id;
    size_t count, weight;
    struct evd_progress_entry entries[RECORD_WEIGHT + 1];
};

static void flush(struct evd_call *call) {
    struct evd_progress_batch *batch = call->effects.progress;
    struct evd_pending_progress record = {.base.id = batch->id, .entries = {batch->entries, batch->count}};
    if (batch->count > 0) EVD_INSERT_RECORD(call, pending_progress, &record);
    batch->count = batch->weight = 0;
}

static void append(struct evd_progress_batch *batch, struct evd_progress_entry entry) {
    if (entry.key == 0) return;
    batch->entries[batch->count++] = entry;
    batch->weight += 1 + entry.facts.count + entry.grants.count;
}

void evd_statistics_record(struct evd_call *call, const struct evd_study *before, const struct evd_study *after) {
    struct evd_progress_entry removed = evd_progress_entry_of(before, evd_call_arena(call));
    struct evd_progress_entry added = evd_progress_entry_of(after, evd_call_arena(call));
    if (evd_progress_entries_equal(&removed, &added)) return;
    if (call->effects.progress == NULL) {
        call->effects.progress = EVD_NEW(evd_call_arena(call), struct evd_progress_batch);
        call->effects.flush = flush;
    }
    struct evd_progress_batch *batch = call->effects.progress;
    if (batch->count == 0)
        batch->id = evd_made_id("pendingProgress", call->ids.project, after->base.id, (uint64_t)after->base.version);
    removed.subtract = true;
    append(batch, removed);
    append(batch, added);
    if (batch->weight >= RECORD_WEIGHT) flush(call);
}

struct evd_pending evd_statistics_pending(struct evd_call *call, size_t limit) {
    enum { USUAL = 128 }; /* a scan allocates for its limit */
    struct evd_pending pending;
    struct evd_scan scan = {.index = EVD_INDEX_pending_progress, .limit = USUAL};
    evd_reader_fetch(call);
    evd_reader_scan(call, &scan, &pending.records, &pending.count);
    if (pending.count == USUAL) {
        scan.limit = limit;
        evd_reader_scan(call, &scan, &pending.records, &pending.count);
    }
    pending.more = pending.count == scan.limit;
    return pending;
}

struct evd_stage_totals *evd_statistics_fold(struct evd_call *call, const struct evd_stage_totals *stored,
                                             const struct evd_stage_rules *rules, struct evd_pending pending) {
    struct evd_stage_totals *totals = evd_totals_resume(stored, rules, evd_call_arena(call));
    for (size_t i = 0; i < pending.count; i++)
        for (size_t at = 0; at < pending.records[i]->entries.count; at++)
            evd_totals_apply(totals, rules, &pending.records[i]->entries.items[at], evd_call_arena(call));
    return totals;
}

static void count_batch(struct evd_call *call, struct evd_stage_totals *const *totals,
                        const struct evd_stage_rules *const *rules, size_t stage_count,
                        struct evd_arena *totals_arena) {
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = totals[0]->counted_to};
    struct evd_scan scan = {.index = EVD_INDEX_studies, .after = &after, .limit = EVD_RECOUNT_STUDIES + 1};
    const struct evd_study *const *studies;
    size_t count;
    memset(&scan.after_id, UINT8_MAX, sizeof scan.after_id);
    evd_reader_scan(call, &scan, &studies, &count);
    /* The last key read is left for the next batch, so studies with equal keys stay together. */
    for (size_t at = 0; at < stage_count; at++)
        totals[at]->counted_to = count < scan.limit ? INT64_MAX : studies[count - 1]->random_key - 1;
    for (size_t i = 0; i < count; i++) {
        struct evd_progress_entry entry = evd_progress_entry_of(studies[i], evd_call_arena(call));
        for (size_t at = 0; at < stage_count; at++)
            evd_totals_apply(totals[at], rules[at], &entry, totals_arena);
    }
}

void evd_statistics_recount(struct evd_call *call, struct evd_stage_totals *totals,
                            const struct evd_stage_rules *rules) {
    count_batch(call, &totals, &rules, 1, evd_call_arena(call));
}

void evd_statistics_recount_together(struct evd_call *call, struct evd_stage_totals *const *totals,
                                     const struct evd_stage_rules *const *rules, size_t count) {
    if (count > 0) count_batch(call, totals, rules, count, evd_call_arena(call));
}

struct evd_stage_totals *evd_statistics_count(struct evd_call *call, const struct evd_stage_rules *rules) {
    evd_reader_begin_long(call);
    struct evd_stage_totals *totals = evd_totals_resume(NULL, rules, call->arena);
    while (!evd_totals_are_complete(totals)) {
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        count_batch(call, &totals, &rules, 1, call->arena);
        evd_reader_scope_end(call, &scope);
    }
    return totals;
}

bool evd_statistics_are_off(const struct evd_workflow *workflow) {
    for (size_t i = 0; i < workflow->count; i++)
        if (!workflow->stages[i].stage->pending_off) return false;
    return workflow->count > 0;
}

struct evd_stage_totals *evd_statistics_read(struct evd_call *call, const struct evd_stage_rules *rules,
                                             bool *ret_is_complete) {
    const struct evd_stage_totals *stored;
    EVD_WANT(call, STAGE_TOTALS, rules->stage->base.id, &stored);
    struct evd_pending pending = evd_statistics_pending(call, EVD_PENDING_READ);
    if (rules->stage->fold_off) {
        *ret_is_complete = true;
        return evd_statistics_count(call, rules);
    }
    struct evd_stage_totals *totals = evd_statistics_fold(call, stored, rules, pending);
    if (!pending.more && !evd_totals_are_complete(totals)) evd_statistics_recount(call, totals, rules);
    *ret_is_complete = !pending.more && evd_totals_are_complete(totals);
    if (!*ret_is_complete) evd_call_wake_jobs(call);
    return totals;
}
