/*
 * The differences between two versions of a form, or between a version and the draft.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/forms/form_change.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/forms.h"

static const struct evd_parameter from_version = {
    .name = "from", .kind = EVD_PARAMETER_NUMBER, .max = EVD_LIMIT_POLICIES};
static const struct evd_parameter to_version = {.name = "to", .kind = EVD_PARAMETER_NUMBER, .max = EVD_LIMIT_POLICIES};

struct comparison {
    const struct evd_definition *before, *after;
};

/* Names version `seq` of the form for the next fetch. For 0, compiles the questions of `unpublished` instead. */
static void want_version(struct evd_call *call, int64_t seq, const struct evd_form_draft *unpublished,
                         const struct evd_definition **slot) {
    if (seq > 0) {
        evd_reader_want_definition(call, evd_form_version_id(call->ids.project, call->ids.form, seq), slot);
        return;
    }
    struct evd_form_version *version = EVD_NEW(evd_call_arena(call), struct evd_form_version);
    *version = (struct evd_form_version){.questions = {unpublished->questions.items, unpublished->questions.count}};
    *slot = evd_definition_compile(version, evd_call_arena(call));
}

static void changes_read(struct evd_call *call) {
    static const struct evd_form_draft empty;
    struct comparison *state = EVD_CALL_STATE(call, comparison);
    const struct evd_form *form;
    const struct evd_form_draft *draft;
    EVD_WANT(call, FORM, call->ids.form, &form);
    EVD_WANT(call, FORM_DRAFT, call->ids.form, &draft);
    evd_reader_fetch(call);
    if (form == NULL || draft == NULL) return;
    int64_t from = (int64_t)evd_call_argument(call, &from_version).number;
    int64_t to = (int64_t)evd_call_argument(call, &to_version).number;
    if (from == 0) from = to == 0 ? form->published_seq : to - 1;
    want_version(call, from, &empty, &state->before);
    want_version(call, to, evd_form_draft_complete(call, draft), &state->after);
}

static struct evd_outcome changes_refuse(struct evd_call *call) {
    const struct comparison *state = call->state;
    return evd_outcome_of(state->before == NULL || state->after == NULL ? EVD_NOT_FOUND : EVD_OK);
}

static void changes_derive(struct evd_call *call) {
    const struct comparison *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form_version *before = evd_definition_version(state->before),
                                  *after = evd_definition_version(state->after);
    struct evd_form_changes view = {.from = before->seq, .to = after->seq};
    if (before->seq > 0) view.suggested_policy = evd_policy_with_defaults(call, NULL, state->before, state->after);
    view.items.items =
        EVD_NEW_ARRAY(arena, struct evd_question_change, before->questions.count + after->questions.count);
    const struct evd_question *last_kept = NULL;
    for (size_t i = 0; i < after->questions.count; i++) {
        struct evd_question *question = &after->questions.items[i];
        const struct evd_question *old = evd_definition_question(state->before, question->id);
        struct evd_question_change change = {
            .question = question->id, .kind = evd_name_of(EVD_QUESTION_ADDED), .after = question};
        if (old != NULL) {
            view.reordered |= last_kept != NULL && old < last_kept;
            last_kept = old;
            change.kind = evd_name_of(EVD_QUESTION_CHANGED);
            change.before = &before->questions.items[old - before->questions.items];
            change.members = evd_question_differences(old, question, arena);
        }
        if (old == NULL || change.members.count > 0) view.items.items[view.items.count++] = change;
    }
    for (size_t i = 0; i < before->questions.count; i++) {
        struct evd_question *old = &before->questions.items[i];
        struct evd_question_change change = {
            .question = old->id, .kind = evd_name_of(EVD_QUESTION_REMOVED), .before = old};
        if (evd_definition_question(state->after, old->id) == NULL) view.items.items[view.items.count++] = change;
    }
    evd_call_receipt(call, &evd_type_form_changes, &view);
}

const struct evd_command evd_command_get_form_changes = {
    EVD_VIEW("GetFormChanges", "/v1/projects/{project}/forms/{form}/changes", EVD_CAN_READ),
    .query = EVD_QUERY(&from_version, &to_version),
    .answer = &evd_type_form_changes,
    .read = changes_read,
    .refuse = changes_refuse,
    .derive = changes_derive,
};
