/*
 * Begin an import. The call runs in parts: it validates the file, stores it one batch per transaction, and creates the
 * operation with the last batch. A small file takes one part.
 */
#include "commands/import/import_file.h"
#include "commands/import/staging.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/operation_view.h"
#include "evidenced/workflow/source.h"

static const struct evd_parameter find_duplicates = {.name = "findDuplicates", .kind = EVD_PARAMETER_FLAG};
static const struct evd_parameter file_name = {.name = "fileName", .max = EVD_LIMIT_NAME_BYTES};

/* Lives as long as the call. */
struct upload {
    struct evd_import_file file;
    struct evd_file_history history; /* but for the digest, of the current attempt */
    uint64_t stored_by_part;         /* the part, from 1, whose last attempt wrote the current batch; 0: none */
};

static struct evd_outcome create_parse(struct evd_call *call) {
    struct upload *upload = call->parts.state = EVD_NEW(call->arena, struct upload);
    struct evd_argument sheet = evd_call_argument(call, &evd_parameter_sheet);
    upload->history.digest = evd_source_file_digest(call, sheet.count == 0 ? EVD_TEXT("") : sheet.texts[0]);
    return evd_import_file_init(call, &upload->file);
}

static void create_read(struct evd_call *call) {
    struct evd_file_history *history = &((struct upload *)call->parts.state)->history;
    *history = (struct evd_file_history){.digest = history->digest};
    EVD_WANT(call, IMPORTED_FILE, history->digest, &history->latest);
    evd_staging_read(call, EVD_CALL_STATE(call, evd_staging));
    evd_file_history_read(call, history);
}

/* The file is read here, after the permission check. A retried part keeps its batch. */
static struct evd_outcome create_refuse(struct evd_call *call) {
    struct upload *upload = call->parts.state;
    struct evd_import_file *file = &upload->file;
    struct evd_staging *staging = call->state;
    if (file->refusal.code != EVD_OK) return file->refusal;
    if (!file->is_valid) {
        file->has_small_batches = evd_staging_wants_small_chunks(call, staging);
        evd_import_file_validate(call, file);
    } else if (upload->stored_by_part != 0 && upload->stored_by_part == call->parts.committed) {
        evd_import_file_advance(call, file);
    }
    upload->stored_by_part = 0;
    evd_call_evict_body(call);
    if (!file->is_valid || file->refusal.code != EVD_OK) return file->refusal;
    staging->size_bytes = (int64_t)file->staged_bytes;
    staging->has_small_chunks = file->has_small_batches;
    return evd_staging_refuse(call, staging, file->batch.number);
}

static void begin_operation(struct evd_call *call, const struct evd_import_file *file) {
    bool is_judged_first = call->options.dry_run || !call->options.skip_refused;
    struct evd_operation operation = {.base.id = call->made,
                                      .kind = evd_name_of(EVD_OPERATION_IMPORT),
                                      .status = evd_name_of(EVD_OPERATION_RUNNING),
                                      .phase = evd_name_of(is_judged_first ? EVD_PHASE_JUDGING : EVD_PHASE_APPLYING),
                                      .requested_by = call->caller,
                                      .command_id = call->command_id,
                                      .requested_at = call->now_ms,
                                      .generation = 1,
                                      .batch_count = file->batch.number + 1,
                                      .row_count = file->row_count,
                                      .dry_run = call->options.dry_run,
                                      .skip_refused = call->options.skip_refused,
                                      .finds_duplicates = !evd_call_argument(call, &find_duplicates).is_false,
                                      .counts_file_once = evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS,
                                      .source = call->options.source,
                                      .report = evd_import_file_report(call, file)};
    struct evd_open_operation open = {.base.id = call->made, .operation = call->made, .project = call->ids.project};
    const struct evd_argument name = evd_call_argument(call, &file_name);
    if (name.count > 0) operation.report->file_name = name.texts[0];
    evd_source_record_import(call, &((const struct upload *)call->parts.state)->history, &operation);
    EVD_INSERT_RECORD(call, operation, &operation);
    EVD_INSERT_RECORD(call, open_operation, &open);
    struct evd_operation_view view = evd_operation_view_of(call, &operation);
    evd_call_receipt(call, &evd_type_operation_view, &view);
}

static void create_derive(struct evd_call *call) {
    struct upload *upload = call->parts.state;
    struct evd_import_file *file = &upload->file;
    if (!file->is_valid) {
        evd_call_continue(call);
    } else {
        evd_staging_write(call, call->state, &evd_type_import_batch, &file->batch.base, file->batch.number,
                          !file->has_row);
        upload->stored_by_part = call->parts.committed + 1;
        if (!file->has_row) begin_operation(call, file);
    }
}

const struct evd_command evd_command_create_import = {
    .name = "CreateImport",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/imports",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_OPERATION,
    .scope = EVD_WRITES_OPERATION,
    .query = EVD_QUERY(EVD_FILE_PARAMETERS, &evd_parameter_map, &evd_parameter_encoding, &evd_parameter_sheet,
                       &evd_parameter_header_row, &evd_parameter_source_type, &find_duplicates, &file_name),
    .references = true,
    .body_limit_bytes = EVD_LIMIT_IMPORT_BODY_BYTES,
    .answer = &evd_type_operation_view,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .parse = create_parse,
    .read = create_read,
    .refuse = create_refuse,
    .derive = create_derive,
};
