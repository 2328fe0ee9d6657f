/* Add and remove the caller's tag. Neither writes the Study, so a private tag shows in nobody else's view of it. */
#include "evidenced/domain/studies/tag.h"
#include "commands/support.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

#include <assert.h>

struct target {
    const struct evd_study *study;
    const struct evd_study_tags *records[1 + EVD_LIMIT_STUDY_ALIASES]; /* the study's, then its aliases' */
    size_t count;
};

struct tagging {
    struct evd_tag tag;
    bool is_removal;
    const struct evd_tag_names *names;
    struct target *targets; /* each study once */
    size_t count;
};

static void tagging_read(struct evd_call *call, struct evd_tag_studies_request request) {
    struct tagging *state = EVD_CALL_STATE(call, tagging);
    state->tag =
        (struct evd_tag){.name = evd_text_trim(request.name), .author = call->caller, .is_shared = request.is_shared};
    state->is_removal = request.is_removal;
    state->targets = EVD_NEW_ARRAY(evd_call_arena(call), struct target, request.studies.count);
    EVD_WANT(call, TAG_NAMES, call->caller, &state->names);
    for (size_t i = 0; i < request.studies.count; i++) {
        evd_uuid id = request.studies.items[i];
        if (evd_uuids_contain((struct evd_uuids){request.studies.items, i}, id)) continue;
        struct target *target = &state->targets[state->count++];
        EVD_WANT(call, STUDY, id, &target->study);
        EVD_WANT(call, STUDY_TAGS, id, &target->records[target->count++]);
    }
    evd_reader_fetch(call);
    for (struct target *target = state->targets; target < state->targets + state->count; target++)
        for (size_t i = 0; target->study != NULL && i < target->study->aliases.count; i++)
            EVD_WANT(call, STUDY_TAGS, target->study->aliases.items[i], &target->records[target->count++]);
}

static bool has_tag(const struct target *target, const struct evd_tag *tag) {
    for (size_t i = 0; i < target->count; i++)
        if (evd_tag_find(target->records[i], tag->author, tag->name) != NULL) return true;
    return false;
}

static bool is_over_a_limit(const struct tagging *state, const struct target *target) {
    if (!evd_study_is_there(target->study) || has_tag(target, &state->tag)) return false;
    return (target->records[0] != NULL && target->records[0]->tags.count >= EVD_TAGS_OF_STUDY) ||
           (state->names != NULL && state->names->names.count >= EVD_TAG_NAMES_OF_MEMBER &&
            evd_tag_use_find(state->names, state->tag.name) == NULL);
}

static struct evd_outcome tagging_refuse(struct evd_call *call) {
    const struct tagging *state = call->state;
    if (state->is_removal) return evd_ok();
    if (state->tag.is_shared && !evd_authority_has(call->membership, EVD_CAN_EXTRACT) &&
        !evd_authority_has(call->membership, EVD_CAN_RESOLVE_QUERIES))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("An observer's tags are private."));
    if (evd_text_is_blank(state->tag.name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK_VALUE);
    for (size_t i = 0; i < state->count; i++)
        if (is_over_a_limit(state, &state->targets[i])) return evd_invalid(call, "/name", EVD_ERROR_TOO_MANY_TAGS);
    return evd_ok();
}

/* Replaces or removes the caller's tag wherever it is stored. A new tag goes to the study itself. */
static void put(struct evd_call *call, const struct target *target, struct evd_tag_names *names) {
    const struct tagging *state = call->state;
    const struct evd_tag *tag = state->is_removal ? NULL : &state->tag;
    struct evd_arena *arena = evd_call_arena(call);
    bool is_new = !has_tag(target, &state->tag);
    for (size_t i = 0; i < target->count; i++) {
        const struct evd_tag *old = evd_tag_find(target->records[i], call->caller, state->tag.name);
        struct evd_study_tags record = {.base.id = target->study->base.id};
        if (target->records[i] != NULL) record = *target->records[i];
        if (old != NULL) evd_tag_names_count(names, old, -1, arena);
        if (old != NULL || (i == 0 && is_new && tag != NULL)) {
            if (tag != NULL) evd_tag_names_count(names, tag, 1, arena);
            EVD_LIST_PUT(arena, record.tags, old, tag);
        }
        /* The study's own record is always written: its stamp makes the listing follow. */
        if (old != NULL || i == 0) EVD_PUT_RECORD(call, study_tags, &record);
    }
}

/* Returns how many studies were skipped because they are not in the review. */
static int64_t put_all(struct evd_call *call) {
    const struct tagging *state = call->state;
    struct evd_tag_names names = {.base.id = call->caller};
    int64_t skipped = 0;
    if (state->names != NULL) names = *state->names;
    for (const struct target *target = state->targets; target < state->targets + state->count; target++) {
        if (!evd_study_is_there(target->study))
            skipped++;
        else if (!state->is_removal || has_tag(target, &state->tag))
            put(call, target, &names);
    }
    EVD_PUT_RECORD(call, tag_names, &names);
    return skipped;
}

static void add_read(struct evd_call *call) {
    const struct evd_add_tag_request *request = call->request;
    tagging_read(call, (struct evd_tag_studies_request){
                           .studies = {&call->ids.study, 1}, .name = request->name, .is_shared = request->is_shared});
}

static void remove_read(struct evd_call *call) {
    const struct evd_remove_tag_request *request = call->request;
    tagging_read(call, (struct evd_tag_studies_request){
                           .studies = {&call->ids.study, 1}, .name = request->name, .is_removal = true});
}

static struct evd_outcome one_refuse(struct evd_call *call) {
    const struct tagging *state = call->state;
    assert(state->count == 1);
    const struct evd_study *study = state->targets[0].study;
    return evd_study_is_there(study) ? tagging_refuse(call) : evd_study_not_found(study, evd_call_arena(call));
}

static void one_derive(struct evd_call *call) {
    (void)put_all(call);
    struct evd_tag_receipt receipt = {.command_id = call->command_id, .stamp = call->stamp};
    evd_call_receipt(call, &evd_type_tag_receipt, &receipt);
}

static void many_read(struct evd_call *call) {
    const struct evd_tag_studies_request *request = call->request;
    tagging_read(call, *request);
}

static void many_derive(struct evd_call *call) {
    struct evd_tag_studies_receipt receipt = {
        .command_id = call->command_id, .stamp = call->stamp, .skipped = put_all(call)};
    evd_call_receipt(call, &evd_type_tag_studies_receipt, &receipt);
}

#define TAG_COMMAND(command_name, tail)                                                                                \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}" tail, .needs = EVD_CAN_READ,  \
    .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_TAGS, .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES

const struct evd_command evd_command_add_tag = {
    TAG_COMMAND("AddTag", "/studies/{study}/tags"),
    .request = &evd_type_add_tag_request,
    .answer = &evd_type_tag_receipt,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = add_read,
    .refuse = one_refuse,
    .derive = one_derive,
};

const struct evd_command evd_command_remove_tag = {
    TAG_COMMAND("RemoveTag", "/studies/{study}/tags/remove"),
    .request = &evd_type_remove_tag_request,
    .answer = &evd_type_tag_receipt,
    .read = remove_read,
    .refuse = one_refuse,
    .derive = one_derive,
};

const struct evd_command evd_command_tag_studies = {
    TAG_COMMAND("TagStudies", "/tags"),
    .request = &evd_type_tag_studies_request,
    .answer = &evd_type_tag_studies_receipt,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = many_read,
    .refuse = tagging_refuse,
    .derive = many_derive,
};
