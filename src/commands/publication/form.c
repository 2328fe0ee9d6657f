/*
 * Creating a form and editing its draft. A stored draft is always a valid definition.
 */
#include "commands/support.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/forms.h"

static struct evd_outcome create_refuse(struct evd_call *call) {
    const struct evd_create_form_request *request = call->request;
    if (evd_text_is_blank(request->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    return evd_form_refuse(call, request->capacity, request->questions.items, request->questions.count);
}

static void create_derive(struct evd_call *call) {
    const struct evd_create_form_request *request = call->request;
    struct evd_form *form = EVD_NEW(evd_call_arena(call), struct evd_form);
    form->base.id = evd_made_id("form", call->ids.project, call->command_id, 0);
    form->name = request->name;
    form->capacity = request->capacity;
    form->consensus = request->consensus;
    struct evd_form_draft draft = {.base.id = form->base.id, .form = form->base.id};
    draft.questions.items = request->questions.items;
    draft.questions.count = request->questions.count;
    EVD_INSERT_RECORD(call, form, form);
    EVD_INSERT_RECORD(call, form_draft, &draft);
    evd_receipt_of_record(call, &form->base);
}

const struct evd_command evd_command_create_form = {
    .name = "CreateForm",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/forms",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .body_limit_bytes = EVD_LIMIT_STUDY_BATCH_BODY_BYTES, /* 5,000 questions with their texts */
    .request = &evd_type_create_form_request,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .refuse = create_refuse,
    .derive = create_derive,
};

struct edit {
    const struct evd_form *form;
    const struct evd_form_draft *draft;
};

static void edit_read(struct evd_call *call) {
    struct edit *state = EVD_CALL_STATE(call, edit);
    EVD_WANT(call, FORM, call->ids.form, &state->form);
    EVD_WANT(call, FORM_DRAFT, call->ids.form, &state->draft);
}

static struct evd_outcome edit_refuse(struct evd_call *call) {
    const struct evd_edit_form_request *request = call->request;
    const struct edit *state = call->state;
    if (state->form == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (state->draft == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    /* Fences, previews and bindings also move the head's version. Only another edit is a conflict. */
    if (request->base_version < state->form->edited_in || request->base_version > state->form->base.version)
        return evd_stale_number(call, "form", request->base_version, state->form->base.version);
    return evd_form_refuse(call, NULL, request->questions.items, request->questions.count);
}

static void edit_derive(struct evd_call *call) {
    const struct evd_edit_form_request *request = call->request;
    const struct edit *state = call->state;
    struct evd_form *form = EVD_CHANGE(call, form, state->form);
    struct evd_form_draft *draft = EVD_CHANGE(call, form_draft, state->draft);
    draft->questions.items = request->questions.items;
    draft->questions.count = request->questions.count;
    form->edited_in = form->base.version + 1;
    if (!request->dry_run) {
        EVD_REPLACE_RECORD(call, form, form);
        EVD_REPLACE_RECORD(call, form_draft, draft);
    }
    evd_receipt_of_record(call, &form->base);
}

const struct evd_command evd_command_edit_form = {
    EVD_ADMIN_POST("EditForm", "/forms/{form}/draft", record_receipt),
    .body_limit_bytes = EVD_LIMIT_STUDY_BATCH_BODY_BYTES,
    .request = &evd_type_edit_form_request,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .read = edit_read,
    .refuse = edit_refuse,
    .derive = edit_derive,
};
