/* The commands that start a bulk update, undo one, and release a quarantine. */
#include "commands/bulk/file.h"
#include "commands/import/import_file.h"
#include "commands/import/staging.h"
#include "evidenced/commands/plans.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/workflow/operation_view.h"

static struct evd_outcome disabled(void) {
    return evd_refused(EVD_REASON_NOT_YET_AVAILABLE, EVD_TEXT("The operator has turned bulk updates off."));
}

static void begin(struct evd_call *call, struct evd_bulk_report *report, int64_t row_count,
                  struct evd_bulk_state state) {
    struct evd_operation_result result = {.bulk = report};
    struct evd_operation_start start = {.state = &state,
                                        .total = row_count,
                                        .result = &result,
                                        .dry_run = call->options.dry_run,
                                        .undoes = call->ids.operation};
    struct evd_operation_view view =
        evd_operation_view_of(call, evd_operation_begin(call, &evd_plan_bulk_update, start));
    evd_call_receipt(call, &evd_type_operation_view, &view);
}

static struct evd_outcome create_parse(struct evd_call *call) {
    struct evd_bulk_file *file = call->parts.state = EVD_NEW(call->arena, struct evd_bulk_file);
    file->layout = &evd_bulk_layout_fields;
    return evd_ok();
}

void evd_bulk_upload_read(struct evd_call *call) {
    evd_staging_read(call, EVD_CALL_STATE(call, evd_staging));
}

/* The file is read here, after the permission check. A retried part keeps its chunk. */
struct evd_outcome evd_bulk_upload_refuse(struct evd_call *call) {
    struct evd_bulk_file *file = call->parts.state;
    if (evd_bulk_limits_of(call).disabled) return disabled();
    if (file->next_read == call->parts.committed) evd_bulk_file_advance(call, file);
    file->next_read = UINT64_MAX;
    if (file->refusal.code != EVD_OK) return file->refusal;
    return evd_staging_refuse(call, call->state, file->chunk_count - 1);
}

void evd_bulk_upload_derive(struct evd_call *call) {
    struct evd_bulk_file *file = call->parts.state;
    evd_staging_write(call, call->state, &evd_type_bulk_chunk, &file->chunk.base, file->chunk_count - 1,
                      file->is_at_end);
    file->next_read = call->parts.committed + 1;
    if (file->is_at_end)
        begin(call, &file->report, file->row_count,
              (struct evd_bulk_state){.chunk_count = file->chunk_count, .writer = evd_name_of(file->layout->writer)});
}

#define BULK_COMMAND(command_name, subpath)                                                                            \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}/bulk-updates" subpath,         \
    .needs = EVD_CAN_ADMINISTER, .scope = EVD_WRITES_OPERATION, .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED)

const struct evd_command evd_command_create_bulk_update = {
    BULK_COMMAND("CreateBulkUpdate", ""),
    .commit = EVD_COMMIT_OPERATION,
    .query = EVD_QUERY(&evd_parameter_dry_run, &evd_parameter_delimiter, &evd_parameter_encoding, &evd_parameter_sheet),
    .references = true,
    .body_limit_bytes = EVD_BULK_FILE_BYTES,
    .answer = &evd_type_operation_view,
    .parse = create_parse,
    .read = evd_bulk_upload_read,
    .refuse = evd_bulk_upload_refuse,
    .derive = evd_bulk_upload_derive,
};

struct target {
    const struct evd_operation *operation;
};

static void target_read(struct evd_call *call) {
    EVD_WANT(call, OPERATION, call->ids.operation, &EVD_CALL_STATE(call, target)->operation);
}

static const struct evd_operation *target_of(const struct evd_call *call) {
    return ((const struct target *)call->state)->operation;
}

static struct evd_outcome invalid(struct evd_call *call, enum evd_error_code code, const char *message) {
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    (void)evd_errors_add(errors, EVD_TEXT(""), evd_error_code_name(code), evd_text_from(message));
    return evd_errors_outcome(errors);
}

static struct evd_outcome undo_refuse(struct evd_call *call) {
    const struct evd_operation *update = target_of(call);
    if (update == NULL || update->kind.value != EVD_OPERATION_BULK_UPDATE) return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_bulk_limits_of(call).disabled) return disabled();
    if (update->status.value == EVD_OPERATION_RUNNING)
        return invalid(call, EVD_ERROR_NOT_SETTLED, "This update is still running.");
    if (update->result->changed == 0) return invalid(call, EVD_ERROR_NOTHING_TO_UNDO, "This update changed nothing.");
    if (!evd_uuid_is_nil(update->undone_by))
        return invalid(call, EVD_ERROR_ALREADY_UNDONE, "This update was already undone.");
    if (update->result->bulk->retained_until <= call->now_ms)
        return invalid(call, EVD_ERROR_NOTHING_TO_UNDO, "An update can be undone for 30 days only.");
    return evd_ok();
}

static void undo_derive(struct evd_call *call) {
    struct evd_bulk_report report = {.most_values = target_of(call)->result->bulk->most_values};
    begin(call, EVD_CHANGE(call, bulk_report, &report), target_of(call)->result->changed,
          (struct evd_bulk_state){.writer = evd_name_of(EVD_WRITER_UNDO)});
}

const struct evd_command evd_command_undo_bulk_update = {
    BULK_COMMAND("UndoBulkUpdate", "/{operation}/undo"),
    .commit = EVD_COMMIT_OPERATION,
    .query = EVD_QUERY(&evd_parameter_dry_run),
    .answer = &evd_type_operation_view,
    .read = target_read,
    .refuse = undo_refuse,
    .derive = undo_derive,
};

static struct evd_outcome release_refuse(struct evd_call *call) {
    const struct evd_bulk_release_request *request = call->request;
    const struct evd_operation *update = target_of(call);
    if (update == NULL || update->kind.value != EVD_OPERATION_BULK_UPDATE) return evd_outcome_of(EVD_NOT_FOUND);
    if (update->phase.value != EVD_PHASE_QUARANTINED || update->result->bulk->released_at != 0)
        return evd_invalid(call, "", EVD_ERROR_NOT_QUARANTINED);
    return evd_text_is_blank(request->reason) ? evd_invalid(call, "/reason", EVD_ERROR_EMPTY) : evd_ok();
}

static void release_derive(struct evd_call *call) {
    struct evd_operation *update = EVD_CHANGE(call, operation, target_of(call));
    struct evd_bulk_report *report = update->result->bulk;
    report->released_by = call->caller;
    report->released_at = call->now_ms;
    report->release_reason = ((const struct evd_bulk_release_request *)call->request)->reason;
    update->stalls_at = call->now_ms + EVD_OPERATION_TIME_LIMIT_MS;
    EVD_REPLACE_RECORD(call, operation, update);
    evd_receipt_of_record(call, &update->base);
}

const struct evd_command evd_command_release_bulk_update = {
    BULK_COMMAND("ReleaseBulkUpdate", "/{operation}/release"),
    .operator_may = true,
    .commit = EVD_COMMIT_TXN,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_bulk_release_request,
    .answer = &evd_type_record_receipt,
    .read = target_read,
    .refuse = release_refuse,
    .derive = release_derive,
};
