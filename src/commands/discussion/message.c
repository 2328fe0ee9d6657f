/* Write and remove a message. Neither writes the Study, whose version would reveal a hidden message. */
#include "commands/support.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/blinding.h"
#include "evidenced/workflow/discussion.h"
#include "evidenced/workflow/study_update.h"

#include <assert.h>

struct discussing {
    const struct evd_study *study;
    struct evd_study_messages messages;
    const struct evd_stage_rules *rules; /* of a new message */
};

static void discussion_read(struct evd_call *call) {
    struct discussing *state = EVD_CALL_STATE(call, discussing);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    state->messages = evd_study_messages_read(call, state->study);
}

/* NULL also for a message that is hidden from the caller. */
static const struct evd_study_message *find_visible(const struct evd_call *call, evd_uuid id) {
    const struct discussing *state = call->state;
    for (size_t i = 0; i < state->messages.count; i++) {
        const struct evd_study_message *message = state->messages.items[i];
        if (evd_uuid_equal(message->base.id, id) && evd_message_is_visible(call->membership, state->study, message))
            return message;
    }
    return NULL;
}

static void respond(struct evd_call *call, const struct evd_study_message *message) {
    struct evd_message_receipt receipt = {
        .command_id = call->command_id, .stamp = call->stamp, .message = message->base.id};
    evd_call_receipt(call, &evd_type_message_receipt, &receipt);
}

static void write_read(struct evd_call *call) {
    const struct evd_message_request *request = call->request;
    discussion_read(call);
    struct discussing *state = call->state;
    state->rules = evd_workflow_stage(evd_workflow_read(call), request->stage);
}

static bool has_steps(const struct evd_stage_rules *rules) {
    return rules != NULL && !(evd_uuid_is_nil(rules->settings->profile) && evd_uuid_is_nil(rules->settings->form));
}

/* A reply names a contact of its stage, and nothing else names one. */
static bool has_right_contact(const struct evd_call *call) {
    const struct evd_message_request *request = call->request;
    if (request->kind.value != EVD_DISCUSSION_REPLY) return evd_uuid_is_nil(request->contact);
    const struct evd_study_message *contact = find_visible(call, request->contact);
    return contact != NULL && contact->kind.value == EVD_DISCUSSION_CONTACT && !evd_message_is_removed(contact) &&
           evd_uuid_equal(contact->stage, request->stage);
}

static size_t count_own(const struct evd_call *call, struct evd_study_messages messages) {
    size_t count = 0;
    for (size_t i = 0; i < messages.count; i++)
        count += evd_uuid_equal(messages.items[i]->author, call->caller);
    return count;
}

static struct evd_outcome write_refuse(struct evd_call *call) {
    const struct evd_message_request *request = call->request;
    const struct discussing *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    if (evd_authority_only_observes(call->membership))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("An observer cannot write in a discussion."));
    if (!evd_study_is_there(state->study)) return evd_study_not_found(state->study, arena);
    if (count_own(call, state->messages) >= EVD_MOST_MEMBER_MESSAGES)
        return evd_size_exceeded(arena, EVD_MOST_MEMBER_MESSAGES, "messages of one person on a study");
    if (state->messages.count >= EVD_MOST_STUDY_MESSAGES)
        return evd_size_exceeded(arena, EVD_MOST_STUDY_MESSAGES, "messages on a study");
    if (!has_steps(state->rules)) return evd_invalid(call, "/stageId", EVD_ERROR_NO_STAGE_TO_DISCUSS);
    if (!has_right_contact(call)) return evd_invalid(call, "/contactId", EVD_ERROR_UNKNOWN_CONTACT);
    return evd_text_is_blank(request->text) ? evd_invalid(call, "/text", EVD_ERROR_EMPTY) : evd_ok();
}

static void write_derive(struct evd_call *call) {
    const struct evd_message_request *request = call->request;
    const struct discussing *state = call->state;
    assert(has_steps(state->rules));
    struct evd_stage_steps steps = {.profile = state->rules->settings->profile, .form = state->rules->settings->form};
    const bool has_kind = request->kind.value != EVD_NONE_OF_discussion_kind;
    struct evd_study_message message = {.base.id = evd_made_id("studyMessage", call->ids.project, call->command_id, 0),
                                        .study = call->ids.study,
                                        .stage = request->stage,
                                        .steps = evd_arena_copy(evd_call_arena(call), &steps, sizeof steps),
                                        .kind = has_kind ? request->kind : evd_name_of(EVD_DISCUSSION_MESSAGE),
                                        .contact = request->contact,
                                        .text = evd_text_trim(request->text),
                                        .author = call->caller,
                                        .written_at = call->now_ms,
                                        .written = call->stamp,
                                        .is_strict = evd_call_is_always_strict(call)};
    EVD_INSERT_RECORD(call, study_message, &message);
    evd_notify_message(call, &message);
    respond(call, &message);
}

static struct evd_outcome remove_refuse(struct evd_call *call) {
    const struct evd_remove_message_request *request = call->request;
    const struct evd_study_message *message = find_visible(call, request->message);
    if (message == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_uuid_equal(message->author, call->caller) || evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
        return evd_ok();
    return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only its author or an administrator can remove a message."));
}

/* The record stays, because colleagues may have read the text, and a report of an earlier time counts a contact. */
static void remove_derive(struct evd_call *call) {
    const struct evd_remove_message_request *request = call->request;
    const struct evd_study_message *stored = find_visible(call, request->message);
    assert(stored != NULL);
    respond(call, stored);
    if (evd_message_is_removed(stored)) return;
    struct evd_study_message *message = EVD_CHANGE(call, study_message, stored);
    message->text = (struct evd_text){0};
    message->removed_by = call->caller;
    EVD_REPLACE_RECORD(call, study_message, message);
    evd_notices_resolve(call, message->base.id);
}

#define MESSAGE_COMMAND(command_name, tail)                                                                            \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}/studies/{study}" tail,         \
    .needs = EVD_CAN_READ, .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_TAGS,                                         \
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .answer = &evd_type_message_receipt

const struct evd_command evd_command_write_message = {
    MESSAGE_COMMAND("WriteMessage", "/discussion"),
    .request = &evd_type_message_request,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED),
    .read = write_read,
    .refuse = write_refuse,
    .derive = write_derive,
};

const struct evd_command evd_command_remove_message = {
    MESSAGE_COMMAND("RemoveMessage", "/discussion/remove"),
    .request = &evd_type_remove_message_request,
    .read = discussion_read,
    .refuse = remove_refuse,
    .derive = remove_derive,
};
