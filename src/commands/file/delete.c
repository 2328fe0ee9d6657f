/* Deleting a file, and the job that frees contents without one: those of deleted files and of abandoned uploads. */
#include "commands/support.h"
#include "evidenced/domain/studies/file.h"

enum { SWEEP_CHUNKS = 16, SWEEP_PERIOD_MS = 2000, SWEEP_IDLE_ROUNDS = 300 };

struct deletion {
    const struct evd_study_file *file;
    const struct evd_study *study;
    const struct evd_file_content *content;
    const struct evd_file_usage *usage;
};

static void delete_read(struct evd_call *call) {
    struct deletion *state = EVD_CALL_STATE(call, deletion);
    EVD_WANT(call, STUDY_FILE, call->ids.file, &state->file);
    EVD_WANT(call, FILE_USAGE, call->ids.project, &state->usage);
    evd_reader_fetch(call);
    if (state->file == NULL) return;
    EVD_WANT(call, STUDY, state->file->study, &state->study);
    EVD_WANT(call, FILE_CONTENT, state->file->content, &state->content);
}

static struct evd_outcome delete_refuse(struct evd_call *call) {
    const struct deletion *state = call->state;
    if (!evd_file_may_upload(call->membership) ||
        (state->file != NULL && !evd_file_may_delete(call->membership, call->caller, state->file)))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only its uploader and administrators can delete a file."));
    if (state->file == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (state->study == NULL || state->content == NULL || state->usage == NULL)
        return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    return evd_study_refuse_locked(call, state->study);
}

/* Nothing is derived from the study's counts of files, and its retrieval status stays. */
static void delete_derive(struct evd_call *call) {
    const struct deletion *state = call->state;
    struct evd_study study = *state->study;
    struct evd_file_content content = *state->content;
    struct evd_file_usage usage = *state->usage;
    study.file_count--;
    study.report_count -= state->file->kind.value == EVD_FILE_REPORT;
    if (--content.file_count == 0) {
        content.sweep_at = call->now_ms;
        usage.size_bytes -= content.size_bytes;
        EVD_REPLACE_RECORD(call, file_usage, &usage);
    }
    EVD_REPLACE_RECORD(call, study, &study);
    EVD_REPLACE_RECORD(call, file_content, &content);
    EVD_DELETE_RECORD(call, study_file, state->file);
    evd_receipt_of_record(call, &state->file->base);
}

const struct evd_command evd_command_delete_file = {
    .name = "DeleteFile",
    .method = EVD_COMMAND_DELETE,
    .path = "/v1/projects/{project}/files/{file}",
    .needs = EVD_CAN_NOTHING,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_FILES,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_LOCKED),
    .read = delete_read,
    .refuse = delete_refuse,
    .derive = delete_derive,
};

struct sweep {
    const struct evd_file_content *content;
    const struct evd_file_chunk *chunks[SWEEP_CHUNKS];
    int64_t count;
};

/* The last chunks go first, so that an upload can still continue from the others. */
static void sweep_read(struct evd_call *call) {
    struct sweep *state = EVD_CALL_STATE(call, sweep);
    const struct evd_file_content *const *due;
    size_t count;
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_unused_file_contents, .limit = 1}, &due, &count);
    if (count == 0 || due[0]->sweep_at > call->now_ms || due[0]->file_count > 0) return;
    state->content = due[0];
    for (; state->count < SWEEP_CHUNKS && state->count < due[0]->chunk_count; state->count++)
        EVD_WANT(call, FILE_CHUNK, evd_file_chunk_id(due[0], due[0]->chunk_count - 1 - state->count),
                 &state->chunks[state->count]);
}

static void sweep_derive(struct evd_call *call) {
    const struct sweep *state = call->state;
    if (state->content == NULL) return;
    struct evd_file_content content = *state->content;
    for (int64_t i = 0; i < state->count; i++)
        if (state->chunks[i] != NULL) EVD_DELETE_RECORD(call, file_chunk, state->chunks[i]);
    content.chunk_count -= state->count;
    if (content.chunk_count == 0)
        EVD_DELETE_RECORD(call, file_content, &content);
    else
        EVD_REPLACE_RECORD(call, file_content, &content);
    evd_job_run_of(call)->again = true;
}

static const struct evd_command sweep_command = {EVD_JOB_COMMAND("SweepFiles"), .read = sweep_read,
                                                 .derive = sweep_derive};

const struct evd_job evd_job_sweep_files = {
    .command = &sweep_command, .period_ms = SWEEP_PERIOD_MS, .per_project = true, .idle_rounds = SWEEP_IDLE_ROUNDS};
