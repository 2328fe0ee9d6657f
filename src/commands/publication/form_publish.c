/*
 * PublishForm: the draft becomes the form's next version.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/forms/form_change.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/forms.h"

struct evd_next_version *evd_next_version_read(struct evd_call *call, const struct evd_form *form) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form_draft *draft;
    EVD_WANT(call, FORM_DRAFT, form->base.id, &draft);
    struct evd_published_forms forms = evd_published_forms_read(call);
    if (draft == NULL) return NULL;
    struct evd_next_version *next = EVD_NEW(arena, struct evd_next_version);
    next->version = evd_form_version_of(call, draft, form->published_seq + 1);
    next->previous = evd_published_form(forms, form->base.id);
    next->next = evd_namespaces_assign(&next->version, forms, arena);
    next->shared = evd_shared_questions(next->next, forms, arena, &next->shared_count);
    return next;
}

struct publish {
    const struct evd_publication *publication;
    const struct evd_definition_guard *guard;
    struct evd_next_version *next;
};

static void publish_read(struct evd_call *call) {
    const struct evd_publish_form_request *request = call->request;
    struct publish *state = EVD_CALL_STATE(call, publish);
    EVD_WANT(call, DEFINITION_GUARD, call->ids.project, &state->guard);
    state->publication = evd_publication_read(call, request->preview_digest);
    if (state->publication->head != NULL) state->next = evd_next_version_read(call, state->publication->head->form);
}

static struct evd_outcome validate(struct evd_call *call, const struct evd_next_version *next) {
    const struct evd_publish_form_request *request = call->request;
    struct evd_option_mappings mappings = {request->mappings.items, request->mappings.count};
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    evd_definition_check(next->version.questions.items, next->version.questions.count, errors);
    evd_outcome_units_check(next->previous, next->version.questions.items, next->version.questions.count, errors);
    evd_option_mappings_check(mappings, next->previous, next->next, next->shared, next->shared_count, errors);
    return evd_errors_outcome(errors);
}

static struct evd_outcome publish_refuse(struct evd_call *call) {
    const struct evd_publish_form_request *request = call->request;
    const struct publish *state = call->state;
    const struct evd_next_version *next = state->next;
    struct evd_outcome outcome = evd_publication_refuse(call, state->publication, request->base_version);
    if (outcome.code != EVD_OK) return outcome;
    if (next == NULL || (next->version.seq > 1 && next->previous == NULL)) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (state->publication->head->form->bound_stages.count == 0) return evd_invalid(call, "", EVD_ERROR_NO_STAGE);
    if (next->previous != NULL && evd_text_equal(evd_definition_version(next->previous)->digest, next->version.digest))
        return evd_invalid(call, "", EVD_ERROR_DRAFT_UNCHANGED);
    if (next->version.namespaces.count > EVD_LIMIT_NAMESPACES)
        return (struct evd_outcome){.code = EVD_SIZE_LIMIT_EXCEEDED,
                                    .detail = EVD_TEXT("This form has used too many question ids. Create a new form.")};
    return validate(call, next);
}

static void publish_derive(struct evd_call *call) {
    const struct evd_publish_form_request *request = call->request;
    const struct publish *state = call->state;
    struct evd_form *form = state->publication->head->form;
    struct evd_form_version *version = &state->next->version;
    evd_definition_guard_write(call, state->guard);
    EVD_INSERT_RECORD(call, form_version, version);
    form->published_seq = version->seq;
    struct evd_definition_change change = {.mappings = {request->mappings.items, request->mappings.count}};
    evd_uuid operation = evd_publication_commit(call, state->publication, request->policy, change);
    struct evd_publication_receipt receipt = {.command_id = call->command_id,
                                              .stamp = call->stamp,
                                              .form = form->base.id,
                                              .id = version->base.id,
                                              .seq = version->seq,
                                              .version = form->base.version,
                                              .operation = operation,
                                              .shared = {state->next->shared, state->next->shared_count}};
    evd_call_receipt(call, &evd_type_publication_receipt, &receipt);
}

const struct evd_command evd_command_publish_form = {
    EVD_DEFINITION_COMMAND("PublishForm", "/forms/{form}/publications", publish_form_request, publication_receipt),
    .outcomes = EVD_PUBLICATION_OUTCOMES,
    .read = publish_read,
    .refuse = publish_refuse,
    .derive = publish_derive,
};
