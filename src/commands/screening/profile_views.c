/* Screening profiles and their published versions. */
#include "commands/support.h"
#include "evidenced/domain/screening/screening.h"

struct profiles {
    const struct evd_record *named;
    struct evd_page_scan page;
    const struct evd_profile_version *published[EVD_LIMIT_PAGE];
};

static void want_published(struct evd_call *call, const struct evd_record *record, size_t at) {
    const struct evd_profile *profile = (const struct evd_profile *)record;
    struct profiles *state = call->state;
    EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(profile, profile->published_seq), &state->published[at]);
}

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_profile *profile = (const struct evd_profile *)record;
    const struct evd_profile_version *published = ((const struct profiles *)call->state)->published[at];
    *(struct evd_profile_view *)ret_item = (struct evd_profile_view){
        .id = record->id,
        .name = profile->name,
        .version = record->version,
        .published_version = profile->published_seq,
        .policies = {profile->policies.items, profile->policies.count},
        .policy_generation = profile->policy_generation,
        .accepts_maybes = profile->accepts_maybes,
        .published_id = published == NULL ? evd_uuid_nil() : published->base.id,
        .definition = published == NULL ? NULL : published->definition,
        .draft = evd_authority_has(call->membership, EVD_CAN_ADMINISTER) ? profile->draft : NULL};
}

static void get_read(struct evd_call *call) {
    struct profiles *state = EVD_CALL_STATE(call, profiles);
    EVD_WANT(call, PROFILE, call->ids.profile, &state->named);
    evd_reader_fetch(call);
    if (state->named != NULL) want_published(call, state->named, 0);
}

static void get_derive(struct evd_call *call) {
    struct evd_profile_view view;
    show(call, ((const struct profiles *)call->state)->named, 0, &view);
    evd_call_receipt(call, &evd_type_profile_view, &view);
}

const struct evd_command evd_command_get_profile = {
    EVD_VIEW("GetProfile", "/v1/projects/{project}/profiles/{profile}", EVD_CAN_READ),
    .answer = &evd_type_profile_view,
    .read = get_read,
    .refuse = evd_view_refuse_missing,
    .derive = get_derive,
};

static const struct evd_list_view by_name = {
    .index = EVD_INDEX_profiles, .answer = &evd_type_profile_page, .show = show};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &by_name);
}

static void list_read(struct evd_call *call) {
    struct profiles *state = EVD_CALL_STATE(call, profiles);
    evd_reader_fetch(call);
    evd_list_read(call, &by_name, NULL, 0, &state->page);
    for (size_t i = 0; i < state->page.count; i++)
        want_published(call, state->page.records[i], i);
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &by_name, &((const struct profiles *)call->state)->page);
}

const struct evd_command evd_command_list_profiles = {
    EVD_VIEW("ListProfiles", "/v1/projects/{project}/profiles", EVD_CAN_READ),
    .answer = &evd_type_profile_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};

static void version_read(struct evd_call *call) {
    EVD_WANT(call, PROFILE_VERSION, call->ids.version, &call->state);
}

static struct evd_outcome version_refuse(struct evd_call *call) {
    const struct evd_profile_version *version = call->state;
    return evd_outcome_of(version != NULL && evd_uuid_equal(version->profile, call->ids.profile) ? EVD_OK
                                                                                                 : EVD_NOT_FOUND);
}

static void version_derive(struct evd_call *call) {
    const struct evd_profile_version *version = call->state;
    struct evd_profile_version_view view = {.id = version->base.id,
                                            .profile_version = version->seq,
                                            .published_at = version->published_at,
                                            .definition = version->definition};
    evd_call_receipt(call, &evd_type_profile_version_view, &view);
}

const struct evd_command evd_command_get_profile_version = {
    EVD_VIEW("GetProfileVersion", "/v1/projects/{project}/profiles/{profile}/versions/{version}", EVD_CAN_READ),
    .answer = &evd_type_profile_version_view,
    .immutable = true,
    .read = version_read,
    .refuse = version_refuse,
    .derive = version_derive,
};
