/* Screening profiles: creation and the draft. */
#include "commands/support.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/keys.h"

#define PROFILE_COMMAND(command_name, tail, request_type)                                                              \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}/profiles" tail,                \
    .needs = EVD_CAN_ADMINISTER, .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_DEFINITIONS,                            \
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .request = &evd_type_##request_type,                             \
    .answer = &evd_type_record_receipt

struct creation {
    size_t earlier_count; /* of the project's profiles; at most 1 */
};

static void create_read(struct evd_call *call) {
    const struct evd_profile *const *earlier;
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_profiles, .limit = 1}, &earlier,
                    &EVD_CALL_STATE(call, creation)->earlier_count);
}

static struct evd_outcome create_refuse(struct evd_call *call) {
    const struct evd_create_profile_request *request = call->request;
    if (evd_text_is_blank(request->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    return evd_profile_check(request->definition, evd_call_arena(call));
}

/* A profile is usually published before it has a stage, so its place in the screening follows from the order. */
static void create_derive(struct evd_call *call) {
    const struct evd_create_profile_request *request = call->request;
    const bool is_first = ((const struct creation *)call->state)->earlier_count == 0;
    struct evd_profile_definition *definition =
        evd_profile_with_maybe_rule(request->definition, !is_first, evd_call_arena(call));
    struct evd_profile profile = {.base.id = evd_made_id("profile", call->ids.project, call->command_id, 0),
                                  .name = request->name,
                                  .agreement = definition->agreement,
                                  .draft = definition,
                                  .accepts_maybes = evd_profile_accepts_maybes(request->definition)};
    EVD_INSERT_RECORD(call, profile, &profile);
    evd_receipt_of_record(call, &profile.base);
}

const struct evd_command evd_command_create_profile = {
    PROFILE_COMMAND("CreateProfile", "", create_profile_request),
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = create_read,
    .refuse = create_refuse,
    .derive = create_derive,
};

static void head_read(struct evd_call *call) {
    EVD_WANT(call, PROFILE, call->ids.profile, &call->state);
}

static struct evd_outcome refuse_head(struct evd_call *call, int64_t base_version) {
    const struct evd_profile *profile = call->state;
    if (profile == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (profile->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (profile->base.version != base_version)
        return evd_stale_number(call, "profile", base_version, profile->base.version);
    return evd_ok();
}

static struct evd_outcome edit_refuse(struct evd_call *call) {
    const struct evd_edit_profile_request *request = call->request;
    struct evd_outcome outcome = refuse_head(call, request->base_version);
    return outcome.code != EVD_OK ? outcome : evd_profile_check(request->definition, evd_call_arena(call));
}

static void edit_derive(struct evd_call *call) {
    const struct evd_edit_profile_request *request = call->request;
    struct evd_profile *profile = EVD_CHANGE(call, profile, call->state);
    /* Responses omit a false rule, so a caller that sends back the published definition must not get the draft's. */
    const bool is_published = profile->published_seq > 0;
    const struct evd_agreement *before = is_published ? profile->agreement : profile->draft->agreement;
    profile->draft = evd_profile_with_maybe_rule(request->definition, before->unsure_is_conflict, evd_call_arena(call));
    profile->accepts_maybes |= evd_profile_accepts_maybes(request->definition);
    EVD_REPLACE_RECORD(call, profile, profile);
    evd_receipt_of_record(call, &profile->base);
}

const struct evd_command evd_command_edit_profile = {
    PROFILE_COMMAND("EditProfile", "/{profile}/draft", edit_profile_request),
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .read = head_read,
    .refuse = edit_refuse,
    .derive = edit_derive,
};
