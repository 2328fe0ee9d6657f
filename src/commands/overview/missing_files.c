/* Reporting and dismissing the search files that the overview lists as not imported. */
#include "evidenced/domain/overview/missing_files.h"

#include "commands/support.h"
#include "evidenced/workflow/definition.h"

typedef void file_change(struct evd_missing_files *files, struct evd_named_file file, struct evd_arena *arena);

static void files_read(struct evd_call *call) {
    EVD_WANT(call, MISSING_FILES, call->ids.project, &call->state);
}

static struct evd_outcome files_refuse(struct evd_call *call) {
    const struct evd_missing_files_request *request = call->request;
    for (size_t i = 0; i < request->names.count; i++)
        if (evd_text_is_blank(request->names.items[i]))
            return evd_invalid(call, evd_text_print(evd_call_arena(call), "/names/%zu", i).bytes, EVD_ERROR_BLANK);
    return request->names.count == 0 ? evd_invalid(call, "/names", EVD_ERROR_EMPTY) : evd_ok();
}

static void change_files(struct evd_call *call, file_change *change) {
    const struct evd_missing_files_request *request = call->request;
    const struct evd_missing_files *stored = call->state;
    struct evd_missing_files files = {.base.id = call->ids.project};
    if (stored != NULL) files = *stored;
    for (size_t i = 0; i < request->names.count; i++)
        change(&files, (struct evd_named_file){.name = request->names.items[i], .at = call->now_ms},
               evd_call_arena(call));
    EVD_PUT_RECORD(call, missing_files, &files);
    evd_receipt_of_record(call, &files.base);
}

static void report_derive(struct evd_call *call) {
    change_files(call, evd_missing_files_report);
}

static void dismiss_derive(struct evd_call *call) {
    change_files(call, evd_missing_files_dismiss);
}

const struct evd_command evd_command_report_missing_files = {
    EVD_DEFINITION_COMMAND("ReportMissingFiles", "/missing-files", missing_files_request, record_receipt),
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = files_read,
    .refuse = files_refuse,
    .derive = report_derive,
};

const struct evd_command evd_command_dismiss_missing_files = {
    EVD_DEFINITION_COMMAND("DismissMissingFiles", "/missing-files/dismiss", missing_files_request, record_receipt),
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = files_read,
    .refuse = files_refuse,
    .derive = dismiss_derive,
};
