/* A pool's records, and its background work: filling the entries, and removing expired claims. */
#include "commands/claim/claim.h"
#include "evidenced/effects/notice.h"
#include "evidenced/operation/phase.h"
#include "evidenced/runtime/job.h"

enum { FILL_BATCH = 200, EXPIRY_BATCH = 32 };

size_t evd_pool_scan(struct evd_call *call, const struct evd_stage *stage, int64_t key, size_t limit,
                     void *ret_records) {
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = key};
    const struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = stage == NULL ? evd_uuid_nil() : stage->base.id};
    struct evd_scan scan = {.index = stage == NULL ? EVD_INDEX_studies : EVD_INDEX_pool_entries,
                            .equal = &equal,
                            .equal_count = stage != NULL,
                            .after = &after,
                            .limit = limit};
    size_t count;
    memset(&scan.after_id, UINT8_MAX, sizeof scan.after_id);
    evd_reader_scan(call, &scan, ret_records, &count);
    return count;
}

/* One conflict may be with a background write. After two, start lower down, or the losers would keep meeting. */
size_t evd_pool_deferral(const struct evd_call *call, evd_uuid seed) {
    enum { SPREAD = 16 };
    if (call->attempts_charged <= 1) return 0;
    return evd_made_id("rankedWalk", call->caller, seed, call->attempts_charged).bytes[0] % SPREAD;
}

struct evd_stage_pool *evd_pool_change(struct evd_call *call, const struct evd_stage_rules *rules) {
    const struct evd_stage_pool fresh = {.base.id = rules->stage->base.id};
    return EVD_CHANGE(call, stage_pool, rules->pool == NULL ? &fresh : rules->pool);
}

void evd_pool_log(struct evd_call *call, struct evd_pool_event event, bool notifies) {
    event.base.id = evd_made_id("poolEvent", call->ids.project, call->command_id,
                                evd_command_is_ledgered(call->command) ? 0 : (uint64_t)call->stamp);
    event.actor = call->caller;
    event.at = call->now_ms;
    EVD_INSERT_RECORD(call, pool_event, &event);
    if (!notifies) return;
    struct evd_notice notice = {.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = event.stage, .study = call->ids.study};
    if (event.kind.value == EVD_POOL_CLAIM_RELEASED) notice.kind = EVD_NOTICE_CLAIM_RELEASED;
    if (event.kind.value == EVD_POOL_BATCH_OPENED)
        evd_notify_members(call, notice, EVD_CAN_EXTRACT);
    else
        evd_notify(call, notice, event.reviewer);
}

struct fill {
    const struct evd_stage_rules *rules; /* NULL: the definitions changed, and a later Next starts a new fill */
    const struct evd_pool_entry *stored[FILL_BATCH];
};

static void fill_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_pool_fill *state = step->state;
    struct fill *fill = EVD_PHASE_READS(call, step, fill);
    const struct evd_stage_rules *rules = evd_workflow_stage(evd_workflow_read(call), state->stage);
    if (rules == NULL || !evd_uuid_equal(evd_pool_fingerprint(rules), state->fingerprint)) return;
    fill->rules = rules;
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_studies, .limit = FILL_BATCH});
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_study *study = step->records[i];
        EVD_WANT(call, POOL_ENTRY, evd_pool_entry_id(state->stage, study->base.id), &fill->stored[i]);
    }
}

/* One pass is enough: after the drain, every command maintains the entries of the studies it writes. */
static bool fill_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct fill *fill = step->reads;
    if (fill->rules == NULL) return true;
    for (size_t i = 0; i < step->count; i++) {
        struct evd_pool_entry *entry = evd_pool_entry_of(fill->rules, step->records[i], evd_call_arena(call));
        if (!evd_pool_entry_matches(fill->stored[i], entry)) evd_pool_entry_write(call, fill->stored[i], entry);
    }
    if (!evd_sweep_advance(call, step, 0, 0)) return false;
    struct evd_stage_pool *pool = evd_pool_change(call, fill->rules);
    pool->filled_under = evd_pool_fingerprint(fill->rules);
    EVD_PUT_RECORD(call, stage_pool, pool);
    return true;
}

const struct evd_operation_plan evd_plan_pool_fill = {
    .kind = EVD_OPERATION_POOL_FILL,
    .state = &evd_type_pool_fill,
    .phases = EVD_PHASES(EVD_DRAIN(false), {.name = EVD_PHASE_SWEEPING, .read = fill_read, .derive = fill_derive}),
};

/*
 * The operation scope that allows one fill at a time. It is not the stage's id, or a fill would block a settings
 * change.
 */
static evd_uuid fill_scope(const struct evd_stage_rules *rules) {
    return evd_pool_entry_id(rules->stage->base.id, evd_uuid_nil());
}

bool evd_pool_needs_fill(struct evd_call *call, const struct evd_workflow *workflow,
                         const struct evd_stage_rules *rules) {
    const struct evd_operation_scope *running;
    size_t indexed = 0;
    for (size_t i = 0; i < workflow->count; i++)
        indexed += evd_pool_is_indexed(&workflow->stages[i]);
    if (evd_pool_is_filled(rules) || (!evd_pool_is_indexed(rules) && indexed >= EVD_INDEXED_POOLS)) return false;
    EVD_WANT(call, OPERATION_SCOPE, fill_scope(rules), &running);
    evd_reader_fetch(call);
    return running == NULL;
}

void evd_pool_begin_fill(struct evd_call *call, const struct evd_stage_rules *rules) {
    const struct evd_pool_fill state = {.stage = rules->stage->base.id, .fingerprint = evd_pool_fingerprint(rules)};
    struct evd_stage_pool *pool = evd_pool_change(call, rules);
    pool->indexed = true;
    EVD_PUT_RECORD(call, stage_pool, pool);
    (void)evd_operation_begin(
        call, &evd_plan_pool_fill,
        (struct evd_operation_start){.state = &state, .scope = fill_scope(rules), .hidden = true});
}

/* Admission already treats an expired claim as free. Removing it keeps lists and stage completion accurate. */
struct expiry {
    struct evd_study_update *updates;
    size_t count;
    bool has_more;
};

static void expire_read(struct evd_call *call) {
    struct expiry *state = EVD_CALL_STATE(call, expiry);
    struct evd_scan scan = {.index = EVD_INDEX_claim_expiries, .limit = EXPIRY_BATCH};
    struct evd_value expiry = {.kind = EVD_VALUE_TIME};
    const struct evd_study **studies;
    size_t count;
    evd_reader_fetch(call);
    evd_reader_tolerate_future(call);
    do { /* skip pages that have only locked or future-dated studies */
        evd_reader_scan(call, &scan, &studies, &count);
        scan.after = &expiry;
        for (size_t i = 0; i < count; i++) {
            expiry.i64 = evd_summary_of(studies[i])->first_expiry;
            scan.after_id = studies[i]->base.id;
            if (expiry.i64 <= call->now_ms && !evd_study_is_blocked(call, studies[i]))
                studies[state->count++] = studies[i];
        }
        state->has_more = count == EXPIRY_BATCH && expiry.i64 <= call->now_ms;
    } while (state->has_more && state->count == 0);
    if (state->count > 0) state->updates = evd_study_updates_read(call, evd_workflow_read(call), studies, state->count);
}

static void expire_derive(struct evd_call *call) {
    const struct expiry *state = call->state;
    for (size_t i = 0; i < state->count; i++) {
        state->updates[i].study->maintenance_sequence++;
        evd_study_update_write(call, &state->updates[i]);
    }
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = state->has_more;
}

static const struct evd_command expire_claims = {EVD_JOB_COMMAND("ExpireClaims"), .read = expire_read,
                                                 .derive = expire_derive};

const struct evd_job evd_job_expire_claims = {.command = &expire_claims,
                                              .period_ms = EVD_MINUTE_MS,
                                              .due = {{.when = EVD_DUE_AT_TIME, .index = EVD_INDEX_claim_expiries}}};
