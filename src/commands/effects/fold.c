/* The writers of stage totals: the periodic fold, and the request for a recount. */
#include "commands/support.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/runtime/job.h"
#include "evidenced/workflow/study_update.h"

enum { FOLD_RECORDS = 1000, FOLD_PERIOD_MS = 2000 };
static_assert(EVD_LIMIT_READ_KEYS + FOLD_RECORDS <= EVD_LIMIT_WRITES, "a fold fits one commit");

struct fold {
    struct evd_pending pending;
    struct evd_stage_totals **changed;
    size_t count;
    bool again, too_many_stages;
};

static void fold_read(struct evd_call *call) {
    struct fold *fold = EVD_CALL_STATE(call, fold);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    fold->too_many_stages = workflow->count > EVD_LIMIT_READ_KEYS;
    if (fold->too_many_stages) return;
    const struct evd_stage_totals **stored =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_stage_totals *, workflow->count);
    fold->changed = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_stage_totals *, workflow->count);
    for (size_t i = 0; i < workflow->count; i++)
        EVD_WANT(call, STAGE_TOTALS, workflow->stages[i].stage->base.id, &stored[i]);
    fold->pending = evd_statistics_pending(call, FOLD_RECORDS);
    fold->again = fold->pending.more;
    for (size_t i = 0; i < workflow->count; i++) {
        if (workflow->stages[i].stage->fold_off) continue;
        const struct evd_stage_rules *rules = &workflow->stages[i];
        struct evd_stage_totals *totals = evd_statistics_fold(call, stored[i], rules, fold->pending);
        bool recounts = !fold->again && !evd_totals_are_complete(totals); /* one stage per run */
        if (recounts) evd_statistics_recount(call, totals, rules);
        fold->again |= recounts;
        /* Even unchanged totals are written with a fold, so that it conflicts with another daemon's recount. */
        if (recounts || fold->pending.count > 0) fold->changed[fold->count++] = totals;
    }
}

static struct evd_outcome fold_refuse(struct evd_call *call) {
    const struct fold *fold = call->state;
    return evd_outcome_of(fold->too_many_stages ? EVD_SIZE_LIMIT_EXCEEDED : EVD_OK);
}

static void fold_derive(struct evd_call *call) {
    const struct fold *fold = call->state;
    for (size_t i = 0; i < fold->count; i++)
        EVD_PUT_RECORD(call, stage_totals, fold->changed[i]);
    for (size_t i = 0; i < fold->pending.count; i++)
        EVD_DELETE_RECORD(call, pending_progress, fold->pending.records[i]);
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = fold->again;
}

static const struct evd_command fold_statistics = {EVD_JOB_COMMAND("FoldStatistics"),
                                                   .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED),
                                                   .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES,
                                                   .read = fold_read,
                                                   .refuse = fold_refuse,
                                                   .derive = fold_derive};

/* A change of settings needs a recount, and leaves no pending record. */
const struct evd_job evd_job_fold_statistics = {
    .command = &fold_statistics,
    .period_ms = FOLD_PERIOD_MS,
    .due = {{.when = EVD_DUE_WITH_ENTRY, .index = EVD_INDEX_pending_progress}},
    .follows = EVD_FOLLOWS_COMMITS,
    .catches_up = true};

struct rebuild {
    const struct evd_stage *stage;
    const struct evd_stage_totals *totals;
};

static void rebuild_read(struct evd_call *call) {
    struct rebuild *state = EVD_CALL_STATE(call, rebuild);
    EVD_WANT(call, STAGE, call->ids.stage, &state->stage);
    EVD_WANT(call, STAGE_TOTALS, call->ids.stage, &state->totals);
}

static struct evd_outcome rebuild_refuse(struct evd_call *call) {
    const struct rebuild *state = call->state;
    return evd_outcome_of(state->stage == NULL ? EVD_NOT_FOUND : EVD_OK);
}

static void rebuild_derive(struct evd_call *call) {
    const struct rebuild *state = call->state;
    if (state->totals != NULL) {
        struct evd_stage_totals *totals = EVD_CHANGE(call, stage_totals, state->totals);
        totals->fingerprint = totals->base.id; /* matches no settings */
        EVD_REPLACE_RECORD(call, stage_totals, totals);
    }
    evd_receipt_of_record(call, &state->stage->base);
}

const struct evd_command evd_command_rebuild_progress = {
    .name = "RebuildProgress",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/stages/{stage}/progress/rebuild",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .answer = &evd_type_record_receipt,
    .read = rebuild_read,
    .refuse = rebuild_refuse,
    .derive = rebuild_derive,
};
