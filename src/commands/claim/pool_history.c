/* A study's entries to and exits from a stage's pool, derived on request so that no command has to record them. */
#include "evidenced/domain/pool_history.h"
#include "commands/support.h"
#include "evidenced/domain/study.h"
#include "evidenced/records/keys.h"

enum { MAX_RECORDS = 4000 };

struct history {
    struct evd_pool_records records;
    enum evd_outcome_code refusal;
};

static size_t scan_all(struct evd_call *call, enum evd_index_number index, evd_uuid id, void *ret_records) {
    struct history *state = call->state;
    const struct evd_value value = {.kind = EVD_VALUE_UUID, .uuid = id};
    const struct evd_scan scan = {.index = index, .equal = &value, .equal_count = 1, .limit = MAX_RECORDS + 1};
    size_t count;
    evd_reader_scan(call, &scan, ret_records, &count);
    if (count > MAX_RECORDS) state->refusal = EVD_SIZE_LIMIT_EXCEEDED;
    return count;
}

static void history_read(struct evd_call *call) {
    struct history *state = EVD_CALL_STATE(call, history);
    struct evd_pool_records *records = &state->records;
    const struct evd_stage *stage;
    EVD_WANT(call, STAGE, call->ids.stage, &stage);
    EVD_WANT(call, STUDY, call->ids.study, &records->study);
    evd_reader_fetch(call);
    state->refusal = EVD_NOT_FOUND;
    if (stage == NULL || !evd_study_exists(records->study)) return;
    records->settings_count = (size_t)stage->settings_seq;
    state->refusal = records->settings_count > MAX_RECORDS ? EVD_SIZE_LIMIT_EXCEEDED : EVD_OK;
    if (state->refusal != EVD_OK) return;
    records->settings =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_settings_version *, records->settings_count);
    for (size_t i = 0; i < records->settings_count; i++)
        EVD_WANT(call, SETTINGS_VERSION, evd_settings_version_id(call->ids.project, call->ids.stage, (int64_t)i + 1),
                 &records->settings[i]);
    evd_reader_fetch(call);
    records->outcome_count = scan_all(call, EVD_INDEX_outcome_versions, call->ids.study, &records->outcomes);
    records->event_count = scan_all(call, EVD_INDEX_events_of_study, call->ids.study, &records->events);
    records->ledger_count = scan_all(call, EVD_INDEX_pool_events, call->ids.stage, &records->ledger);
    for (size_t i = 0; i < records->settings_count; i++)
        if (records->settings[i] == NULL) state->refusal = EVD_STORE_IS_CORRUPT;
}

static struct evd_outcome history_refuse(struct evd_call *call) {
    const struct history *state = call->state;
    if (state->refusal != EVD_SIZE_LIMIT_EXCEEDED) return evd_outcome_of(state->refusal);
    return evd_size_exceeded(evd_call_arena(call), MAX_RECORDS, "records of one kind in a pool history");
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
