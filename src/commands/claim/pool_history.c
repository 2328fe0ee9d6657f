/* A study's entries to and exits from a stage's pool, derived on request so that no command has to record them. */
#include "commands/support.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/pool_records.h"

struct history {
    struct evd_pool_records records;
    enum evd_outcome_code refusal;
};

static void history_read(struct evd_call *call) {
    struct history *state = EVD_CALL_STATE(call, history);
    const struct evd_study *study;
    EVD_WANT(call, STUDY, call->ids.study, &study);
    const struct evd_stage_rules *rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    state->refusal = EVD_NOT_FOUND;
    if (rules != NULL && evd_study_exists(study))
        state->refusal = evd_pool_records_read_settings(call, rules, &state->records);
    if (state->refusal == EVD_OK) state->refusal = evd_pool_records_read_study(call, study, &state->records);
    if (state->refusal == EVD_OK) state->refusal = evd_pool_records_read_ledger(call, &state->records);
}

static struct evd_outcome history_refuse(struct evd_call *call) {
    const struct history *state = call->state;
    if (state->refusal != EVD_SIZE_LIMIT_EXCEEDED) return evd_outcome_of(state->refusal);
    return evd_size_exceeded(evd_call_arena(call), EVD_POOL_RECORDS, "records of one kind in a pool history");
}

static void history_derive(struct evd_call *call) {
    const struct history *state = call->state;
    size_t count;
    const struct evd_pool_transition *history = evd_pool_history(&state->records, evd_call_arena(call), &count);
    struct evd_pool_history_entry *items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_pool_history_entry, count);
    for (size_t i = 0; i < count; i++)
        items[i] = (struct evd_pool_history_entry){.at = history[i].at_ms,
                                                   .is_in_pool = history[i].is_in_pool,
                                                   .cause = evd_text_from(history[i].cause),
                                                   .source = history[i].source};
    evd_call_receipt(call, &evd_type_pool_history_view, &(struct evd_pool_history_view){.items = {items, count}});
}

const struct evd_command evd_command_get_pool_history = {
    EVD_VIEW("GetPoolHistory", "/v1/projects/{project}/stages/{stage}/studies/{study}/pool-history",
             EVD_CAN_ADMINISTER),
    .answer = &evd_type_pool_history_view,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED),
    .read = history_read,
    .refuse = history_refuse,
    .derive = history_derive,
};
