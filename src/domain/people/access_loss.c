#include "evidenced/domain/people/access_loss.h"

#include "evidenced/domain/people/access.h"
#include "evidenced/domain/people/member.h"

#include <assert.h>

enum evd_access_loss_kind evd_account_loss(const struct evd_account *before, const struct evd_account *after) {
    if (evd_account_is_disabled(after) && !evd_account_is_disabled(before)) return EVD_LOSS_DISABLED;
    if (before == NULL) return EVD_LOSS_NONE;
    bool loses_right = (before->is_server_admin && !after->is_server_admin) ||
                       (before->may_create_projects && !after->may_create_projects);
    if (loses_right) return EVD_LOSS_RIGHT;
    bool has_both = before->password_hash.size_bytes > 0 && after->password_hash.size_bytes > 0;
    return has_both && !evd_text_equal(before->password_hash, after->password_hash) ? EVD_LOSS_PASSWORD : EVD_LOSS_NONE;
}

enum evd_access_loss_kind evd_person_loss(const struct evd_person *before, const struct evd_person *after) {
    if (before == NULL || before->is_from_dump) return EVD_LOSS_NONE;
    if (after->erased_at > before->erased_at) return EVD_LOSS_ERASED;
    bool loses_address = before->sign_in_address.size_bytes > 0 &&
                         !evd_text_equal_ignoring_case(before->sign_in_address, after->sign_in_address);
    return loses_address ? EVD_LOSS_ADDRESS : EVD_LOSS_NONE;
}

static bool has_role(const struct evd_membership *member, struct evd_text role) {
    for (size_t i = 0; i < member->roles.count; i++)
        if (evd_text_equal(member->roles.items[i], role)) return true;
    return false;
}

enum evd_access_loss_kind evd_membership_loss(const struct evd_membership *before, const struct evd_membership *after) {
    if (before == NULL || before->roles.count == 0 || before->is_unlinked) return EVD_LOSS_NONE;
    if (after->roles.count == 0) return EVD_LOSS_MEMBERSHIP;
    if (!evd_uuid_equal(evd_member_account(before), evd_member_account(after))) return EVD_LOSS_LINK;
    for (size_t i = 0; i < before->roles.count; i++)
        if (!has_role(after, before->roles.items[i])) return EVD_LOSS_ROLE;
    return EVD_LOSS_NONE;
}

bool evd_access_loss_is_undone(const struct evd_access_loss *loss, struct evd_loss_records records) {
    assert(loss->kind != EVD_LOSS_NONE);
    if (records.account != NULL && records.account->base.stamp >= loss->stamp) return false;
    if (records.person != NULL && records.person->base.stamp >= loss->stamp) return false;
    if (loss->kind == EVD_LOSS_PASSWORD)
        return records.account != NULL && records.account->password_hash.size_bytes > 0;
    if (loss->kind == EVD_LOSS_ADDRESS) return records.person != NULL && records.person->sign_in_address.size_bytes > 0;
    /* A provider's user needs no record to sign in. */
    if (evd_uuid_is_nil(loss->project))
        return loss->kind == EVD_LOSS_DISABLED || records.account != NULL || records.person != NULL;
    /* Without a restore, an older membership came from a dump, whose members somebody chose. */
    return records.membership != NULL && records.membership->base.stamp < loss->stamp &&
           records.membership->roles.count > 0 && records.project_restored_ms >= evd_stamp_ms(loss->stamp) &&
           evd_uuid_equal(evd_member_account(records.membership), loss->account);
}

static bool continues(const struct evd_access_log_mark *mark, struct evd_access_log_mark log) {
    return evd_uuid_equal(mark->file, log.file) && mark->checked_bytes <= log.checked_bytes;
}

int64_t evd_access_log_resume_bytes(const struct evd_access_check *check, struct evd_access_log_mark log) {
    for (size_t i = 0; i < check->logs.count; i++)
        if (continues(&check->logs.items[i], log)) return check->logs.items[i].checked_bytes;
    return 0;
}

bool evd_access_log_is_complete(const struct evd_access_check *check, struct evd_access_log_mark log) {
    return check->logs.count > 0 && continues(&check->logs.items[0], log);
}

size_t evd_access_log_marks_put(const struct evd_access_check *check, struct evd_access_log_mark log,
                                struct evd_access_log_mark ret_marks[EVD_ACCESS_LOG_MARKS]) {
    size_t count = 0;
    ret_marks[count++] = log;
    for (size_t i = 0; i < check->logs.count && count < EVD_ACCESS_LOG_MARKS; i++)
        if (!evd_uuid_equal(check->logs.items[i].file, log.file)) ret_marks[count++] = check->logs.items[i];
    return count;
}
