/* Starting a model's run, storing its readings, and recording a person's second look. None of them writes a Study. */
#include "commands/reading/reading.h"

#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/forms.h"

#include <assert.h>

#define READING_COMMAND(command_name, command_path, request_type, receipt_type)                                        \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = (command_path), .needs = EVD_CAN_SEE_OTHERS,           \
    .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_READINGS, .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,          \
    .request = &evd_type_##request_type, .answer = &evd_type_##receipt_type

void evd_path_run_read(struct evd_call *call, struct evd_path_run *at) {
    EVD_WANT(call, MODEL_RUN, call->ids.run, &at->run);
    evd_reader_fetch(call);
    if (at->run != NULL) at->workflow = evd_workflow_read(call);
}

struct evd_outcome evd_path_run_refuse(struct evd_call *call, const struct evd_path_run *at) {
    if (at->run == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (!evd_model_run_is_outdated(at->run, at->workflow)) return evd_ok();
    const struct evd_stage_rules *rules = evd_workflow_stage(at->workflow, at->run->stage);
    const int64_t current = rules == NULL || rules->profile == NULL ? 0 : rules->profile->published_seq;
    struct evd_outcome stale = evd_stale_number(call, "profileVersion", at->run->profile_seq, current);
    stale.detail = EVD_TEXT("The criteria have changed since this run began. Start a new run.");
    return stale;
}

static void write_receipt(struct evd_call *call) {
    const struct evd_readings_receipt receipt = {.command_id = call->command_id, .stamp = call->stamp};
    evd_call_receipt(call, &evd_type_readings_receipt, &receipt);
}

/* Starting. */

struct starting {
    const struct evd_stage_rules *rules;
    const struct evd_definition_guard *guard;
    size_t run_count;
};

static void start_read(struct evd_call *call) {
    struct starting *state = EVD_CALL_STATE(call, starting);
    const struct evd_model_run *const *runs;
    EVD_WANT(call, DEFINITION_GUARD, call->ids.project, &state->guard);
    state->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    state->run_count = evd_model_runs_read(call, &runs);
}

static struct evd_outcome start_refuse(struct evd_call *call) {
    const struct starting *state = call->state;
    const struct evd_start_model_run_request *request = call->request;
    if (state->rules == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    const struct evd_profile *profile = state->rules->profile;
    if (profile == NULL || profile->published_seq == 0)
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This stage has no published screening profile."));
    if (state->rules->stage->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (request->profile_version != profile->published_seq)
        return evd_stale_number(call, "profileVersion", request->profile_version, profile->published_seq);
    if (state->run_count >= EVD_MOST_MODEL_RUNS)
        return evd_size_exceeded(evd_call_arena(call), EVD_MOST_MODEL_RUNS, "runs in a project");
    if (evd_text_is_blank(request->model)) return evd_invalid(call, "/model", EVD_ERROR_EMPTY);
    if (evd_text_is_blank(request->prompt)) return evd_invalid(call, "/prompt", EVD_ERROR_EMPTY);
    return evd_text_is_origin(request->origin) ? evd_ok() : evd_invalid(call, "/origin", EVD_ERROR_NOT_AN_ORIGIN);
}

static void start_derive(struct evd_call *call) {
    const struct starting *state = call->state;
    const struct evd_start_model_run_request *request = call->request;
    struct evd_model_run run = {.base.id = evd_made_id("modelRun", call->ids.project, call->command_id, 0),
                                .stage = call->ids.stage,
                                .profile = state->rules->profile->base.id,
                                .profile_seq = request->profile_version,
                                .model = evd_text_trim(request->model),
                                .origin = request->origin,
                                .prompt = request->prompt,
                                .is_temperature_zero = request->is_temperature_zero,
                                .started_by = call->caller,
                                .started_at = call->now_ms};
    EVD_INSERT_RECORD(call, model_run, &run);
    evd_definition_guard_write(call, state->guard); /* of two concurrent starts, the second then counts the first */
    call->effects.is_audited = true;
    evd_receipt_of_record(call, &run.base);
}

const struct evd_command evd_command_start_model_run = {
    READING_COMMAND("StartModelRun", "/v1/projects/{project}/stages/{stage}/model-runs", start_model_run_request,
                    record_receipt),
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STALE_BASE, EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED),
    .read = start_read,
    .refuse = start_refuse,
    .derive = start_derive,
};

/* Readings. */

struct read_study {
    const struct evd_study *study;
    const struct evd_reading *stored;
    enum evd_screening_result result;
};

struct reading_studies {
    struct evd_path_run at;
    struct read_study *studies;
};

static void read_studies(struct evd_call *call, const struct evd_reading_input *inputs, size_t count) {
    struct reading_studies *state = EVD_CALL_STATE(call, reading_studies);
    state->studies = EVD_NEW_ARRAY(evd_call_arena(call), struct read_study, count);
    for (size_t i = 0; i < count; i++) {
        EVD_WANT(call, STUDY, inputs[i].study, &state->studies[i].study);
        EVD_WANT(call, READING, evd_reading_id(call->ids.run, inputs[i].study), &state->studies[i].stored);
    }
    evd_path_run_read(call, &state->at);
    for (size_t i = 0; state->at.run != NULL && i < count; i++)
        state->studies[i].result =
            evd_model_run_result(state->at.run, state->at.workflow, state->studies[i].study, evd_call_arena(call));
}

static void add_read(struct evd_call *call) {
    const struct evd_add_readings_request *request = call->request;
    read_studies(call, request->readings.items, request->readings.count);
}

static struct evd_outcome invalid(struct evd_call *call, size_t at, const char *member, enum evd_error_code code) {
    return evd_invalid(call, evd_text_print(evd_call_arena(call), "/readings/%zu/%s", at, member).bytes, code);
}

static struct evd_outcome refuse_input(struct evd_call *call, const struct evd_reading_input *inputs, size_t at,
                                       const struct read_study *read) {
    const struct evd_reading_input *input = &inputs[at];
    bool is_read = read->stored != NULL;
    for (size_t i = 0; i < at; i++)
        is_read |= evd_uuid_equal(inputs[i].study, input->study);
    if (!evd_result_is_decided(read->result)) return invalid(call, at, "studyId", EVD_ERROR_NOT_DECIDED);
    if (is_read) return invalid(call, at, "studyId", EVD_ERROR_ALREADY_READ);
    if ((input->answer.value == 0) == (input->failure.value == 0))
        return invalid(call, at, "answer", EVD_ERROR_ANSWER_OR_FAILURE);
    if ((size_t)input->sentence > evd_abstract_sentences(read->study->abstract, evd_call_arena(call)).count)
        return invalid(call, at, "sentence", EVD_ERROR_UNKNOWN_SENTENCE);
    return evd_ok();
}

static struct evd_outcome add_refuse(struct evd_call *call) {
    const struct reading_studies *state = call->state;
    const struct evd_add_readings_request *request = call->request;
    struct evd_outcome outcome = evd_path_run_refuse(call, &state->at);
    for (size_t i = 0; outcome.code == EVD_OK && i < request->readings.count; i++)
        outcome = refuse_input(call, request->readings.items, i, &state->studies[i]);
    return outcome;
}

static void insert_reading(struct evd_call *call, const struct evd_reading_input *input,
                           const struct read_study *read) {
    const struct evd_texts sentences = evd_abstract_sentences(read->study->abstract, evd_call_arena(call));
    assert((size_t)input->sentence <= sentences.count); /* refuse_input checked it */
    struct evd_reading reading = {.base.id = evd_reading_id(call->ids.run, input->study),
                                  .run = call->ids.run,
                                  .study = input->study,
                                  .random_key = read->study->random_key,
                                  .outcome = evd_name_of((int)read->result),
                                  .model = input->model,
                                  .read_at = call->now_ms,
                                  .answer = input->answer,
                                  .reason = input->reason,
                                  .failure = input->failure,
                                  .tokens = input->tokens};
    if (input->sentence > 0) reading.sentence = sentences.items[input->sentence - 1];
    EVD_INSERT_RECORD(call, reading, &reading);
    call->effects.answered_readings += input->answer.value != 0;
    call->effects.failed_readings += input->failure.value != 0;
}

static void add_derive(struct evd_call *call) {
    const struct reading_studies *state = call->state;
    const struct evd_add_readings_request *request = call->request;
    for (size_t i = 0; i < request->readings.count; i++)
        insert_reading(call, &request->readings.items[i], &state->studies[i]);
    write_receipt(call);
}

const struct evd_command evd_command_add_readings = {
    READING_COMMAND("AddReadings", EVD_MODEL_RUN_PATH "/readings", add_readings_request, readings_receipt),
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .read = add_read,
    .refuse = add_refuse,
    .derive = add_derive,
};

/* The second look. */

static void review_read(struct evd_call *call) {
    read_studies(call, &(struct evd_reading_input){.study = call->ids.study}, 1);
}

static bool changes_look(const struct evd_review_reading_request *request, const struct reading_studies *state) {
    const struct read_study *read = &state->studies[0];
    if (evd_uuid_is_nil(read->stored->reviewed_by)) return request->is_reviewed;
    return !request->is_reviewed || evd_reading_result_at_look(read->stored) != read->result;
}

static struct evd_outcome review_refuse(struct evd_call *call) {
    const struct reading_studies *state = call->state;
    const struct read_study *read = &state->studies[0];
    if (state->at.run == NULL || read->stored == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_second_look_of(read->stored, read->result) == 0) return evd_outcome_of(EVD_NOT_FOUND);
    if (changes_look(call->request, state) && read->stored->looks.count == EVD_LIMIT_LOOK_CHANGES)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_LOOK_CHANGES, "changes of one second look");
    return evd_ok();
}

static void review_derive(struct evd_call *call) {
    const struct reading_studies *state = call->state;
    const struct evd_review_reading_request *request = call->request;
    const struct evd_reading *stored = state->studies[0].stored;
    const bool has_new_note = request->note.size_bytes > 0 && !evd_text_equal(request->note, stored->review_note);
    if (changes_look(request, state) || has_new_note) {
        struct evd_reading *reading = EVD_CHANGE(call, reading, stored);
        reading->reviewed_by = request->is_reviewed ? call->caller : evd_uuid_nil();
        reading->review_note = request->note;
        const struct evd_second_look_change look = {.stamp = call->stamp,
                                                    .reviewed_by = reading->reviewed_by,
                                                    .outcome = evd_name_of((int)state->studies[0].result)};
        if (changes_look(request, state)) EVD_LIST_PUT(evd_call_arena(call), reading->looks, NULL, &look);
        EVD_REPLACE_RECORD(call, reading, reading);
    }
    write_receipt(call);
}

const struct evd_command evd_command_review_reading = {
    READING_COMMAND("ReviewReading", EVD_MODEL_RUN_PATH "/readings/{study}/review", review_reading_request,
                    readings_receipt),
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED),
    .read = review_read,
    .refuse = review_refuse,
    .derive = review_derive,
};
