/* A member's confirmed sign-in address must lead back to them, or their links would not be sent. */
#include "evidenced/domain/people/account.h"
#include "verify/verify.h"

struct member {
    const struct evd_person *person;
    const struct evd_address_owner *owner;
};

static evd_uuid owner_id(const struct member *member) {
    return member->person == NULL ? evd_uuid_nil() : evd_address_owner_id(member->person->sign_in_address);
}

static void accounts_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_memberships, call->page.limit);
    struct member *members = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct member, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, PERSON, ((const struct evd_membership *)page->records[i])->investigator, &members[i].person);
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, ADDRESS_OWNER, owner_id(&members[i]), &members[i].owner);
}

/* A finding names the person only: the other record's id is a hash of the address. */
static void accounts_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct member *members = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_membership *membership = page->records[i];
        const struct evd_address_owner *owner = members[i].owner;
        const struct evd_value position = {.kind = EVD_VALUE_UUID, .uuid = membership->investigator};
        if (!evd_uuid_is_nil(owner_id(&members[i])) &&
            (owner == NULL || !evd_uuid_equal(owner->investigator, membership->investigator)))
            evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_PERSON, membership->investigator,
                            EVD_TEXT("a sign-in address that leads to this person"),
                            evd_text_from(owner == NULL ? "one that leads to nobody" : "one that leads to another"));
        evd_verify_pass(verification, &position, 1, membership->base.id);
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_accounts = {.read = accounts_read, .judge = accounts_check};
