/* Needed for sessions and votes of releases up to 0.5.0. */
#include "evidenced/migrations/readers/workflow/untracked_exposure.h"

#include "evidenced/domain/screening/independence.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/call.h"

static struct evd_past_access read_access(struct evd_call *call, evd_uuid member) {
    const struct evd_membership *membership;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, member), &membership);
    evd_reader_fetch(call);
    return membership == NULL ? ((struct evd_past_access){0}) : evd_access_of(membership);
}

evd_stamp evd_untracked_access_read(struct evd_call *call, const struct evd_form_session_version *version) {
    if (version == NULL || version->access.value != EVD_NONE_OF_exposure_class || !version->exposures_declared_so_far)
        return UINT64_MAX;
    evd_stamp until = read_access(call, version->author).untracked_roles;
    if (until == 0) return UINT64_MAX;
    const struct evd_value study = {.kind = EVD_VALUE_UUID, .uuid = version->study};
    const struct evd_scan scan = {
        .index = EVD_INDEX_versions_of_study, .equal = &study, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_form_session_version *const *versions;
    size_t count = evd_reader_scan_all(call, scan, &versions);
    for (size_t i = 0; i < count && versions[i]->base.stamp <= until; i++)
        if (evd_uuid_equal(versions[i]->form, version->form) && !evd_uuid_equal(versions[i]->author, version->author))
            return versions[i]->base.stamp;
    return UINT64_MAX;
}

enum evd_exposure_class evd_untracked_vote_class_read(struct evd_call *call, const struct evd_decision *vote,
                                                      evd_stamp colleague_since) {
    if (colleague_since == 0 || colleague_since > vote->base.stamp) return EVD_EXPOSURE_INDEPENDENT;
    return colleague_since <= read_access(call, vote->author).untracked_votes ? EVD_EXPOSURE_UNKNOWN
                                                                              : EVD_EXPOSURE_INDEPENDENT;
}
