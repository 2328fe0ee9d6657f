/* Deleting a file. A job frees its bytes. */
#include "commands/support.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/records/list.h"

struct deletion {
    const struct evd_study_file *file;
    const struct evd_study *study;
    const struct evd_file_content *content;
};

static void delete_read(struct evd_call *call) {
    struct deletion *state = EVD_CALL_STATE(call, deletion);
    EVD_WANT(call, STUDY_FILE, call->ids.file, &state->file);
    evd_reader_fetch(call);
    if (state->file == NULL) return;
    call->ids.study = state->file->study;
    EVD_WANT(call, STUDY, state->file->study, &state->study);
    EVD_WANT(call, FILE_CONTENT, state->file->content, &state->content);
}

static struct evd_outcome delete_refuse(struct evd_call *call) {
    const struct deletion *state = call->state;
    if (!evd_file_may_upload(call->membership) ||
        (state->file != NULL && !evd_file_may_delete(call->membership, call->caller, state->file)))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only its uploader and administrators can delete a file."));
    if (state->file == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (state->study == NULL || state->content == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    return evd_study_refuse_locked(call, state->study);
}

/* A quote outlives its file, and the checks tell it from a quote of a file that the study never had. */
static void remember_digest(struct evd_study *study, struct evd_text sha256, struct evd_arena *arena) {
    if (study->deleted_files.count == EVD_LIMIT_STUDY_FILES)
        EVD_LIST_PUT(arena, study->deleted_files, study->deleted_files.items, NULL);
    EVD_LIST_PUT(arena, study->deleted_files, NULL, &sha256);
}

/* Nothing is derived from the study's counts of files, and its retrieval status stays. */
static void delete_derive(struct evd_call *call) {
    const struct deletion *state = call->state;
    struct evd_study study = *state->study;
    struct evd_file_content content = *state->content;
    if (call->locking.fenced && !call->locking.checked) { /* the study was not known when the call began */
        evd_call_continue(call);
        return;
    }
    study.file_count--;
    remember_digest(&study, state->file->sha256, evd_call_arena(call));
    study.report_count -= state->file->kind.value == EVD_FILE_REPORT;
    if (--content.file_count == 0) {
        content.sweep_at = call->now_ms;
        content.usage_change -= content.size_bytes;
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
    .uses_reserve = true,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_LOCKED),
    .read = delete_read,
    .refuse = delete_refuse,
    .derive = delete_derive,
};
