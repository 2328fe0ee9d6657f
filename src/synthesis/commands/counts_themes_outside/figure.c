/* Uploading the figure of an outside result. Its id follows from its bytes, so an id always shows the same image. */
#include "commands/support.h"
#include "evidenced/synthesis/domain/counts_themes_outside/outside.h"
#include "evidenced/synthesis/reports/counts_themes_outside/decoded_picture.h"
#include "evidenced/workflow/definition.h"

/* No figure is ever deleted, so these hold for a project's whole life. */
enum { MOST_FIGURES = 200, MOST_FIGURES_BYTES = 64 * EVD_MIB };

_Static_assert(EVD_LIMIT_SHOWN_FIGURES_BYTES <= MOST_FIGURES_BYTES, "a project holds all that a manuscript shows");

struct upload {
    evd_uuid id;
    const struct evd_outside_figure *stored;
    const struct evd_synthesis_head *head;
};

static void upload_read(struct evd_call *call) {
    struct upload *upload = EVD_CALL_STATE(call, upload);
    upload->id = evd_outside_figure_id(call->ids.project, call->body);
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

static struct evd_outcome upload_refuse(struct evd_call *call) {
    const struct upload *upload = call->state;
    const struct evd_synthesis_head head = next_head(call, upload);
    if (head.figure_count > MOST_FIGURES)
        return evd_size_exceeded(evd_call_arena(call), MOST_FIGURES, "uploaded figures in a project");
    if (head.figures_bytes > MOST_FIGURES_BYTES)
        return evd_size_exceeded(evd_call_arena(call), MOST_FIGURES_BYTES, "bytes of uploaded figures in a project");
    const struct evd_picture picture = evd_picture_decoded(call->body, evd_call_arena(call));
    if (picture.fault == EVD_PICTURE_SOUND) return evd_ok();
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    const struct evd_text fault = evd_picture_fault_sentence(&picture, evd_call_arena(call));
    const struct evd_text sentence = evd_text_print(evd_call_arena(call), EVD_TEXT_FMT " %s", EVD_TEXT_ARG(fault),
                                                    evd_picture_fault_advice(picture.fault));
    evd_errors_init(errors, evd_call_arena(call));
    evd_errors_add(errors, EVD_TEXT(""), evd_error_code_name(EVD_ERROR_INVALID_FIGURE), sentence);
    struct evd_outcome outcome = evd_errors_outcome(errors);
    outcome.detail = sentence;
    return outcome;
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
    .refuse = upload_refuse,
    .derive = upload_derive,
};
