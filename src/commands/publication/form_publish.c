/*
 * PublishForm: publish the form's draft as its next version. If the request has an `outcomeList`, the next version is
 * instead the published one with that list of outcomes, and other edits in the draft stay unpublished.
 */
#include "commands/publication/plan_update.h"
#include "commands/publication/publication.h"
#include "evidenced/domain/forms/form_change.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/forms/outcome_list.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/forms.h"

static struct evd_next_version *next_version_of(struct evd_call *call, const struct evd_form *form,
                                                const struct evd_form_draft *draft, struct evd_published_forms forms) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_next_version *next = EVD_NEW(arena, struct evd_next_version);
    next->version = evd_form_version_of(call, draft, form->published_seq + 1);
    next->previous = evd_published_form(forms, form->base.id);
    next->next = evd_namespaces_assign(&next->version, forms, arena);
    next->shared = evd_shared_questions(next->next, forms, arena, &next->shared_count);
    return next;
}

struct evd_next_version *evd_next_version_read(struct evd_call *call, const struct evd_form *form) {
    const struct evd_form_draft *draft;
    EVD_WANT(call, FORM_DRAFT, form->base.id, &draft);
    struct evd_published_forms forms = evd_published_forms_read(call);
    return draft == NULL ? NULL : next_version_of(call, form, draft, forms);
}

struct publish {
    struct evd_publication *publication;
    const struct evd_definition_guard *guard;
    const struct evd_form_draft *draft;
    struct evd_next_version *next;
    const struct evd_publication_policy *policy; /* with its defaults; may be NULL for a first version */
    const struct evd_plan_update *analyses;
    /* With an `outcomeList`: */
    struct evd_outcome list_refusal;
    struct evd_form_draft *changed_draft;
};

static bool exceeds_options(const struct evd_form_draft *draft) {
    for (size_t i = 0; i < draft->questions.count; i++)
        if (draft->questions.items[i].options.count > EVD_LIMIT_OPTIONS) return true;
    return false;
}

static struct evd_outcome list_refuse(struct evd_call *call, const struct evd_outcome_list *list,
                                      const struct evd_question *question) {
    if (question == NULL || evd_question_measure(question) != EVD_MEASURE_LISTED_OUTCOME)
        return evd_invalid(call, "/outcomeList/questionId", EVD_ERROR_UNKNOWN_QUESTION);
    for (size_t i = 0; i < list->outcomes.count; i++)
        if (list->outcomes.items[i].outcome == NULL)
            return evd_invalid(call, evd_text_print(evd_call_arena(call), "/outcomeList/outcomes/%zu/outcome", i).bytes,
                               EVD_ERROR_EMPTY);
    return evd_ok();
}

static struct evd_outcome orphan_refusal(const struct evd_question *orphan, struct evd_arena *arena) {
    struct evd_errors *errors = EVD_NEW(arena, struct evd_errors);
    const struct evd_text message = evd_text_print(
        arena, "The form asks “" EVD_TEXT_FMT "” for an outcome that this would remove. Change its condition first.",
        EVD_TEXT_ARG(orphan->label));
    evd_errors_init(errors, arena);
    evd_errors_add(errors, EVD_TEXT("/outcomeList/outcomes"), evd_error_code_name(EVD_ERROR_UNKNOWN_ANY_OF), message);
    return evd_errors_outcome(errors);
}

/* Sets `next` to the published version with the request's outcomes, and `changed_draft` likewise. */
static struct evd_outcome change_outcomes(struct evd_call *call, struct publish *state,
                                          struct evd_published_forms forms) {
    const struct evd_publish_form_request *request = call->request;
    const struct evd_outcome_list *list = request->outcome_list;
    const struct evd_form *form = state->publication->head->form;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_definition *previous = evd_published_form(forms, form->base.id);
    const struct evd_outcome_list_change change = {
        .published = previous == NULL ? NULL : evd_definition_question(previous, list->question),
        .outcomes = list->outcomes.items,
        .count = list->outcomes.count};
    const struct evd_outcome refusal = list_refuse(call, list, change.published);
    if (refusal.code != EVD_OK) return refusal;
    const struct evd_form_version *version = evd_definition_version(previous);
    struct evd_form_draft *draft = EVD_CHANGE(call, form_draft, state->draft), published = {.form = form->base.id};
    draft->questions.items = evd_outcome_list_apply(change, draft->questions.items, draft->questions.count, arena);
    published.questions.items =
        evd_outcome_list_apply(change, version->questions.items, version->questions.count, arena);
    published.questions.count = version->questions.count;
    if (exceeds_options(draft) || exceeds_options(&published))
        return evd_invalid(call, "/outcomeList/outcomes", EVD_ERROR_OUT_OF_RANGE);
    const struct evd_question *orphan =
        evd_outcome_list_find_orphan(list->question, draft->questions.items, draft->questions.count);
    if (orphan != NULL) return orphan_refusal(orphan, arena);
    /* Namespaces are assigned only to a valid definition. */
    const struct evd_outcome checked =
        evd_form_refuse(call, NULL, published.questions.items, published.questions.count);
    if (checked.code != EVD_OK) return checked;
    state->changed_draft = draft;
    state->next = next_version_of(call, form, &published, forms);
    return evd_ok();
}

static void publish_read(struct evd_call *call) {
    const struct evd_publish_form_request *request = call->request;
    struct publish *state = EVD_CALL_STATE(call, publish);
    EVD_WANT(call, DEFINITION_GUARD, call->ids.project, &state->guard);
    state->publication = evd_publication_read(call, request->preview_digest);
    state->list_refusal = evd_ok();
    if (state->publication->head == NULL) return;
    state->policy = request->policy;
    const struct evd_form *form = state->publication->head->form;
    EVD_WANT(call, FORM_DRAFT, form->base.id, &state->draft);
    const struct evd_published_forms forms = evd_published_forms_read(call);
    if (state->draft == NULL) return;
    if (request->outcome_list != NULL)
        state->list_refusal = change_outcomes(call, state, forms);
    else
        state->next = next_version_of(call, form, state->draft, forms);
    if (state->next != NULL && state->next->previous != NULL)
        state->policy = evd_policy_with_defaults(call, request->policy, state->next->previous, state->next->next);
    evd_policy_read(call, state->publication, state->policy);
    state->analyses = evd_plan_update_read(call, state->next);
}

static struct evd_outcome validate(struct evd_call *call, const struct evd_next_version *next) {
    const struct evd_publish_form_request *request = call->request;
    struct evd_option_mappings mappings = {request->mappings.items, request->mappings.count};
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    evd_definition_check(next->version.questions.items, next->version.questions.count, errors);
    evd_outcome_units_check(next->previous, next->version.questions.items, next->version.questions.count,
                            request->corrected_units, errors);
    evd_option_mappings_check(mappings, next->previous, next->next, next->shared, next->shared_count, errors);
    return evd_errors_outcome(errors);
}

static struct evd_outcome publish_refuse(struct evd_call *call) {
    const struct evd_publish_form_request *request = call->request;
    const struct publish *state = call->state;
    const struct evd_next_version *next = state->next;
    struct evd_outcome outcome = evd_publication_refuse(call, state->publication, request->base_version);
    if (outcome.code == EVD_OK) outcome = evd_policy_refuse_additions(call, state->publication, state->policy);
    if (outcome.code != EVD_OK) return outcome;
    if (state->list_refusal.code != EVD_OK) return state->list_refusal;
    if (request->policy != NULL && request->policy->recheck != NULL)
        return evd_invalid(call, "/policy/recheck", EVD_ERROR_RECHECK_NOT_ALLOWED);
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
    if (state->next->previous != NULL)
        evd_form_note_added_items(form, evd_definition_version(state->next->previous), version, evd_call_arena(call));
    evd_plan_update_write(call, state->analyses);
    if (state->changed_draft != NULL) {
        EVD_REPLACE_RECORD(call, form_draft, state->changed_draft);
        form->edited_in = form->base.version + 1;
    }
    struct evd_definition_change change = {.mappings = {request->mappings.items, request->mappings.count}};
    evd_uuid operation = evd_publication_commit(call, state->publication, state->policy, change);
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
