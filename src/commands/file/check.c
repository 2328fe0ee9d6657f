/* A person confirms that a file is its study's paper, or flags it as another. */
#include "commands/support.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/effects/notice.h"

static void check_read(struct evd_call *call) {
    EVD_WANT(call, STUDY_FILE, call->ids.file, &call->state);
    evd_reader_fetch(call);
    const struct evd_study_file *file = call->state;
    if (file != NULL) call->ids.study = file->study;
}

static struct evd_outcome check_refuse(struct evd_call *call) {
    const struct evd_file_check_request *request = call->request;
    const struct evd_study_file *file = call->state;
    if (!evd_file_may_upload(call->membership))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only reviewers and administrators confirm or flag files."));
    if (file == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (file->check.value != request->base_check.value && file->check.value != request->check.value)
        return (struct evd_outcome){.code = EVD_STALE_BASE,
                                    .detail = EVD_TEXT("A colleague has just judged this file differently."),
                                    .members = EVD_TEXT("\"base\":\"check\"")};
    return evd_ok();
}

static void check_derive(struct evd_call *call) {
    const struct evd_file_check_request *request = call->request;
    const struct evd_study_file *stored = call->state;
    struct evd_study_file file = *stored;
    if (call->locking.fenced && !call->locking.checked) { /* the study was not known when the call began */
        evd_call_continue(call);
        return;
    }
    if (stored->check.value != request->check.value) {
        file.check = request->check;
        file.checked_by = call->caller;
        file.checked_at = call->now_ms;
        EVD_REPLACE_RECORD(call, study_file, &file);
        if (file.check.value == EVD_FILE_FLAGGED) evd_notify_flagged_file(call, &file);
    }
    evd_receipt_of_record(call, &file.base);
}

const struct evd_command evd_command_check_file = {
    .name = "CheckFile",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/files/{file}/check",
    .needs = EVD_CAN_NOTHING,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_FILES,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_file_check_request,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
    .read = check_read,
    .refuse = check_refuse,
    .derive = check_derive,
};
