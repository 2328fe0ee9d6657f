/* Uploading a figure, or a file of a script's run. Its id follows from its bytes, so an id always has the same content.
 */
#include "commands/support.h"
#include "evidenced/records/level.h"
#include "evidenced/synthesis/formats/script/run_files.h"
#include "evidenced/synthesis/reports/counts_themes_outside/decoded_picture.h"
#include "evidenced/synthesis/reports/scripts/run.h"
#include "evidenced/workflow/definition.h"

static_assert(EVD_LIMIT_SHOWN_FIGURES_BYTES <= EVD_LIMIT_UPLOADS_BYTES, "a project holds all that a manuscript shows");

struct upload {
    evd_uuid id;
    const struct evd_outside_figure *stored;
    const struct evd_synthesis_head *head;
};

static void upload_read(struct evd_call *call) {
    struct upload *upload = EVD_CALL_STATE(call, upload);
    upload->id = evd_upload_id(call->ids.project, call->body);
    EVD_WANT(call, OUTSIDE_FIGURE, upload->id, &upload->stored);
    EVD_WANT(call, SYNTHESIS_HEAD, call->ids.project, &upload->head);
    evd_reader_fetch(call);
}

/* The project's head with this figure counted. */
static struct evd_synthesis_head next_head(const struct evd_call *call, const struct upload *upload) {
    struct evd_synthesis_head head = {.base.id = call->ids.project};
    if (upload->head != NULL) head = *upload->head;
    if (upload->stored != NULL) return head;
    head.figure_count++;
    head.figures_bytes += (int64_t)call->body.size_bytes;
    return head;
}

/* No upload is ever deleted, so the limits hold for a project's whole life. */
static struct evd_outcome refuse_size(struct evd_call *call) {
    const struct evd_synthesis_head head = next_head(call, call->state);
    if (head.figure_count > EVD_LIMIT_UPLOADS)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_UPLOADS,
                                 "uploaded figures and files of runs in a project");
    if (head.figures_bytes > (int64_t)EVD_LIMIT_UPLOADS_BYTES)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_UPLOADS_BYTES,
                                 "bytes of uploaded figures and files of runs in a project");
    return evd_ok();
}

/* NULL if the body is a sound picture. */
static const char *picture_fault(struct evd_call *call) {
    const struct evd_picture picture = evd_picture_decoded(call->body, evd_call_arena(call));
    if (picture.fault == EVD_PICTURE_SOUND) return NULL;
    const struct evd_text fault = evd_picture_fault_sentence(&picture, evd_call_arena(call));
    return evd_text_print(evd_call_arena(call), EVD_TEXT_FMT " %s", EVD_TEXT_ARG(fault),
                          evd_picture_fault_advice(picture.fault))
        .bytes;
}

static struct evd_errors *no_errors(struct evd_call *call) {
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    return errors;
}

/* A file has at most one error, which is also the detail. */
static struct evd_outcome outcome_of(const struct evd_errors *errors) {
    struct evd_outcome outcome = evd_errors_outcome(errors);
    if (errors->count > 0) outcome.detail = errors->items[0].message;
    return outcome;
}

static struct evd_outcome figure_refuse(struct evd_call *call) {
    const struct evd_outcome outcome = refuse_size(call);
    if (outcome.code != EVD_OK) return outcome;
    struct evd_errors *errors = no_errors(call);
    const char *fault = picture_fault(call);
    if (fault != NULL)
        evd_errors_add(errors, EVD_TEXT(""), evd_error_code_name(EVD_ERROR_INVALID_FIGURE), evd_text_from(fault));
    return outcome_of(errors);
}

static struct evd_outcome script_file_refuse(struct evd_call *call) {
    const struct evd_argument path = evd_call_argument(call, &evd_parameter_run_path);
    if (path.count == 0)
        return evd_misuse(EVD_TEXT("Give the file's `path` in the output folder."), EVD_TEXT("\"parameter\":\"path\""));
    const struct evd_outcome outcome = refuse_size(call);
    if (outcome.code != EVD_OK) return outcome;
    const enum evd_run_part part = evd_run_path_of(path.texts[0]).part;
    struct evd_errors *errors = no_errors(call);
    struct evd_run_content content = evd_run_file_read(part, call->body, errors->arena, errors->arena);
    if (content.fault == NULL && part == EVD_RUN_FIGURE) content.fault = picture_fault(call);
    if (content.fault != NULL) evd_run_error(errors, EVD_TEXT(""), path.texts[0], content.line, content.fault);
    return outcome_of(errors);
}

static void upload_derive(struct evd_call *call) {
    const struct upload *upload = call->state;
    struct evd_outside_figure figure = {.base.id = upload->id, .bytes = call->body};
    struct evd_synthesis_head head = next_head(call, upload);
    if (upload->stored == NULL) {
        EVD_INSERT_RECORD(call, outside_figure, &figure);
        EVD_PUT_RECORD(call, synthesis_head, &head);
    }
    evd_receipt_of_record(call, &(struct evd_record){.id = upload->id, .version = 1});
}

const struct evd_command evd_command_upload_outside_figure = {
    EVD_PROJECT_POST("UploadOutsideFigure", "/outside-figures", EVD_CAN_EXPORT, record_receipt),
    .references = true,
    .body_limit_bytes = EVD_LIMIT_FIGURE_BYTES,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED, EVD_REFUSED),
    .read = upload_read,
    .refuse = figure_refuse,
    .derive = upload_derive,
};

const struct evd_command evd_command_upload_script_file = {
    EVD_PROJECT_POST("UploadScriptFile", "/script-files", EVD_CAN_EXPORT, record_receipt),
    .level = EVD_LEVEL_SAFE_DEFAULTS,
    .query = EVD_QUERY(&evd_parameter_run_path),
    .references = true,
    .body_limit_bytes = EVD_LIMIT_FIGURE_BYTES,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED, EVD_REFUSED),
    .read = upload_read,
    .refuse = script_file_refuse,
    .derive = upload_derive,
};
