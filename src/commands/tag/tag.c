/* Add and remove the caller's tag. Neither writes the Study, so a private tag shows in nobody else's view of it. */
#include "evidenced/domain/studies/tag.h"
#include "commands/support.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

struct tagging {
    const struct evd_study *study;
    const struct evd_tag_names *names;
    const struct evd_study_tags *records[1 + EVD_LIMIT_STUDY_ALIASES]; /* the study's, then its aliases' */
    size_t count;
};

static void tagging_read(struct evd_call *call) {
    struct tagging *state = EVD_CALL_STATE(call, tagging);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    EVD_WANT(call, TAG_NAMES, call->caller, &state->names);
    EVD_WANT(call, STUDY_TAGS, call->ids.study, &state->records[state->count++]);
    evd_reader_fetch(call);
    for (size_t i = 0; state->study != NULL && i < state->study->aliases.count; i++)
        EVD_WANT(call, STUDY_TAGS, state->study->aliases.items[i], &state->records[state->count++]);
}

static bool has_tag(const struct evd_call *call, struct evd_text name) {
    const struct tagging *state = call->state;
    for (size_t i = 0; i < state->count; i++)
        if (evd_tag_find(state->records[i], call->caller, name) != NULL) return true;
    return false;
}

/* Replaces the caller's tag wherever it is stored; NULL removes it. A new tag goes to the study itself. */
static void put(struct evd_call *call, struct evd_text name, const struct evd_tag *tag) {
    const struct tagging *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_tag_names names = {.base.id = call->caller};
    bool is_new = !has_tag(call, name);
    if (state->names != NULL) names = *state->names;
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_tag *old = evd_tag_find(state->records[i], call->caller, name);
        struct evd_study_tags record = {.base.id = call->ids.study};
        if (state->records[i] != NULL) record = *state->records[i];
        if (old != NULL) evd_tag_names_count(&names, old, -1, arena);
        if (old != NULL || (i == 0 && is_new && tag != NULL)) {
            if (tag != NULL) evd_tag_names_count(&names, tag, 1, arena);
            EVD_LIST_PUT(arena, record.tags, old, tag);
        }
        /* The study's own record is always written: its stamp makes the listing follow. */
        if (old != NULL || i == 0) EVD_PUT_RECORD(call, study_tags, &record);
    }
    EVD_PUT_RECORD(call, tag_names, &names);
    struct evd_tag_receipt receipt = {.command_id = call->command_id, .stamp = call->stamp};
    evd_call_receipt(call, &evd_type_tag_receipt, &receipt);
}

static struct evd_outcome refuse_absent(struct evd_call *call) {
    const struct tagging *state = call->state;
    return evd_study_is_there(state->study) ? evd_ok() : evd_study_not_found(state->study, evd_call_arena(call));
}

static bool is_over_a_limit(const struct evd_call *call, struct evd_text name) {
    const struct tagging *state = call->state;
    if (has_tag(call, name)) return false;
    return (state->records[0] != NULL && state->records[0]->tags.count >= EVD_TAGS_OF_STUDY) ||
           (state->names != NULL && state->names->names.count >= EVD_TAG_NAMES_OF_MEMBER &&
            evd_tag_use_find(state->names, name) == NULL);
}

static struct evd_outcome add_refuse(struct evd_call *call) {
    const struct evd_add_tag_request *request = call->request;
    struct evd_outcome absent = refuse_absent(call);
    if (absent.code != EVD_OK) return absent;
    if (request->is_shared && !evd_authority_has(call->membership, EVD_CAN_EXTRACT) &&
        !evd_authority_has(call->membership, EVD_CAN_RESOLVE_QUERIES))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("An observer's tags are private."));
    if (evd_text_is_blank(request->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK_VALUE);
    if (is_over_a_limit(call, evd_text_trim(request->name))) return evd_invalid(call, "/name", EVD_ERROR_TOO_MANY_TAGS);
    return evd_ok();
}

static void add_derive(struct evd_call *call) {
    const struct evd_add_tag_request *request = call->request;
    const struct evd_tag tag = {
        .name = evd_text_trim(request->name), .author = call->caller, .is_shared = request->is_shared};
    put(call, tag.name, &tag);
}

static void remove_derive(struct evd_call *call) {
    const struct evd_remove_tag_request *request = call->request;
    put(call, evd_text_trim(request->name), NULL);
}

#define TAG_COMMAND(command_name, tail)                                                                                \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}/studies/{study}/tags" tail,    \
    .needs = EVD_CAN_READ, .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_TAGS,                                         \
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .answer = &evd_type_tag_receipt, .read = tagging_read

const struct evd_command evd_command_add_tag = {
    TAG_COMMAND("AddTag", ""),
    .request = &evd_type_add_tag_request,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .refuse = add_refuse,
    .derive = add_derive,
};

const struct evd_command evd_command_remove_tag = {
    TAG_COMMAND("RemoveTag", "/remove"),
    .request = &evd_type_remove_tag_request,
    .refuse = refuse_absent,
    .derive = remove_derive,
};
