/* A member's account, sign-in name and confirmed address must lead back to them, or they could not sign in. */
#include "evidenced/domain/people/member.h"
#include "evidenced/domain/people/password.h"
#include "evidenced/records/keys.h"
#include "verify/verify.h"

struct member {
    const struct evd_person *person;
    const struct evd_address_owner *owner;
    const struct evd_account *account;
    const struct evd_name_owner *name_owner;
    const struct evd_own_project *own;
    const struct evd_membership *twin; /* has the id of the linked account */
    const struct evd_project *project;
    const struct evd_reviewer_queue *queue;
};

static evd_uuid owner_id(const struct member *member) {
    return member->person == NULL ? evd_uuid_nil() : evd_address_owner_id(member->person->sign_in_address);
}

static void accounts_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_memberships, call->page.limit);
    struct member *members = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct member, page->count);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_membership *membership = page->records[i];
        EVD_WANT(call, PERSON, evd_member_account(membership), &members[i].person);
        EVD_WANT(call, ACCOUNT, evd_member_account(membership), &members[i].account);
        EVD_WANT(call, PROJECT, call->ids.project, &members[i].project);
        EVD_WANT(call, REVIEWER_QUEUE, membership->base.id, &members[i].queue);
        if (evd_uuid_is_nil(membership->account)) continue;
        EVD_WANT(call, OWN_PROJECT, evd_own_project_id(membership->account, call->ids.project), &members[i].own);
        EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, membership->account), &members[i].twin);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++) {
        EVD_WANT(call, ADDRESS_OWNER, owner_id(&members[i]), &members[i].owner);
        if (members[i].account == NULL) continue;
        EVD_WANT(call, NAME_OWNER, evd_person_name_key(members[i].account->sign_in_name, evd_call_arena(call)),
                 &members[i].name_owner);
    }
}

static void check_name(struct evd_call *call, const struct member *member) {
    if (member->account == NULL || member->account->sign_in_name.size_bytes == 0) return;
    if (member->name_owner != NULL && evd_uuid_equal(member->name_owner->investigator, member->account->base.id))
        return;
    evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_ACCOUNT, member->account->base.id,
                    EVD_TEXT("a sign-in name that leads to this account"), EVD_TEXT("one that does not"));
}

static void check_link(struct evd_call *call, const struct evd_membership *membership, const struct member *member) {
    if (evd_uuid_is_nil(membership->account)) return;
    bool leads_here = member->own == NULL ? membership->roles.count == 0
                                          : evd_uuid_equal(member->own->member, membership->investigator);
    if (leads_here && !evd_uuid_equal(evd_member_account(member->twin), membership->account)) return;
    evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_MEMBERSHIP, membership->base.id,
                    EVD_TEXT("a linked account that leads to this member only"), EVD_TEXT("one that does not"));
}

/* Every call is blinded by the membership's copy of the setting. */
static void check_blinding(struct evd_call *call, const struct evd_membership *membership,
                           const struct member *member) {
    if (member->project != NULL && member->project->is_strict != membership->is_strict)
        evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_MEMBERSHIP, membership->base.id,
                        EVD_TEXT("the project's blinding"), EVD_TEXT("another"));
}

/* A finding names the person only: the other record's id is a hash of the address. */
static void accounts_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct member *members = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_membership *membership = page->records[i];
        const struct evd_address_owner *owner = members[i].owner;
        if (!evd_uuid_is_nil(owner_id(&members[i])) &&
            (owner == NULL || !evd_uuid_equal(owner->investigator, evd_member_account(membership))))
            evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_PERSON, evd_member_account(membership),
                            EVD_TEXT("a sign-in address that leads to this person"),
                            evd_text_from(owner == NULL ? "one that leads to nobody" : "one that leads to another"));
        evd_verify_not_future(call, EVD_IN_REVIEWER_QUEUE, members[i].queue);
        check_name(call, &members[i]);
        check_link(call, membership, &members[i]);
        check_blinding(call, membership, &members[i]);
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_accounts = {.read = accounts_read, .judge = accounts_check};
