#include "evidenced/domain/people/member.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/people/access.h"

enum { MOST_ALIASES = 1000 }; /* as in the record */

evd_uuid evd_member_account(const struct evd_membership *member) {
    if (member == NULL || member->is_unlinked) return evd_uuid_nil();
    return evd_uuid_is_nil(member->account) ? member->investigator : member->account;
}

evd_uuid evd_member_original_person(const struct evd_membership *member) {
    return evd_uuid_is_nil(member->person) ? member->investigator : member->person;
}

bool evd_account_is_known(const struct evd_account *account, const struct evd_person *person) {
    return account != NULL || (person != NULL && !person->is_from_dump);
}

bool evd_member_awaits_account(const struct evd_membership *member, const struct evd_account *account,
                               const struct evd_person *person) {
    return !member->is_withdrawn &&
           (member->is_unlinked || (member->is_unconfirmed && !evd_account_is_known(account, person)));
}

bool evd_member_can_sign_in(const struct evd_membership *member, const struct evd_account *account,
                            const struct evd_person *person) {
    return !member->is_unlinked && !evd_member_awaits_account(member, account, person) &&
           !evd_account_is_disabled(account);
}

void evd_member_link(struct evd_membership *member, evd_uuid account, evd_uuid inviter, int64_t now_ms) {
    member->account = evd_uuid_equal(account, member->investigator) ? evd_uuid_nil() : account;
    member->is_unlinked = evd_uuid_is_nil(account);
    member->is_unconfirmed = false;
    member->linked_at = now_ms;
    member->linked_by = inviter;
}

const struct evd_membership *evd_member_of_account(const struct evd_membership *const *members, size_t count,
                                                   evd_uuid account) {
    const struct evd_membership *unlinked = NULL;
    for (size_t i = 0; i < count && !evd_uuid_is_nil(account); i++) {
        if (evd_uuid_equal(evd_member_account(members[i]), account)) return members[i];
        if (members[i]->is_unlinked && evd_uuid_equal(members[i]->investigator, account)) unlinked = members[i];
    }
    return unlinked;
}

#define REFUSED(format, id) evd_refused(EVD_REASON_ADMISSION, evd_text_print(arena, format, id))

struct evd_outcome evd_member_refuse_second(const struct evd_membership *former, bool has_worked,
                                            struct evd_arena *arena) {
    if (former == NULL) return evd_ok();
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(former->investigator, id);
    if (!evd_uuid_is_nil(former->account))
        return REFUSED("This account is already in the project, and cannot also continue a colleague's work. "
                       "It signs in as member %s; if that is wrong, the operator can unlink it.",
                       id);
    if (has_worked && !former->is_withdrawn)
        return REFUSED("This account has its own votes or forms in this project, as member %s. One person would count "
                       "twice, unless an administrator withdraws that work first.",
                       id);
    if (former->roles.count > 0)
        return REFUSED("This account is already member %s of this project. If both members are one person, an "
                       "administrator must remove that one first.",
                       id);
    return evd_ok();
}

const struct evd_person *evd_member_person(const struct evd_person *of_account, const struct evd_person *original,
                                           struct evd_arena *arena) {
    if (original == NULL || (of_account != NULL && (of_account->name.size_bytes > 0 || of_account->erased_at != 0)))
        return of_account;
    struct evd_person *person = EVD_NEW(arena, struct evd_person);
    *person = of_account != NULL ? *of_account : (struct evd_person){.base = original->base, .is_from_dump = true};
    person->name = original->name;
    person->erased_at = original->erased_at;
    return person;
}

static void copy_aliases(struct evd_person *person, struct evd_arena *arena) {
    evd_uuid *items = EVD_NEW_ARRAY(arena, evd_uuid, person->aliases.count + 1);
    for (size_t i = 0; i < person->aliases.count; i++)
        items[i] = person->aliases.items[i];
    person->aliases.items = items;
}

bool evd_person_add_alias(struct evd_person *person, const struct evd_membership *member, struct evd_arena *arena) {
    evd_uuid alias = evd_member_original_person(member);
    if (evd_uuid_equal(alias, person->base.id)) return true;
    if (person->aliases.count == MOST_ALIASES) return false;
    copy_aliases(person, arena);
    person->aliases.items[person->aliases.count++] = alias;
    return true;
}

void evd_person_remove_alias(struct evd_person *person, const struct evd_membership *member, struct evd_arena *arena) {
    copy_aliases(person, arena);
    for (size_t i = 0; i < person->aliases.count; i++) {
        if (!evd_uuid_equal(person->aliases.items[i], evd_member_original_person(member))) continue;
        person->aliases.items[i] = person->aliases.items[--person->aliases.count];
        return;
    }
}

bool evd_account_is_shared(evd_uuid account) {
    const struct evd_text issuer_and_subject[] = {EVD_TEXT("evidenced-demo"), EVD_TEXT("ada")};
    return evd_uuid_equal(account, evd_uuid_derive("investigator", issuer_and_subject, 2));
}

static bool includes_roles(struct evd_texts all, struct evd_texts some) {
    for (size_t i = 0; i < some.count; i++) {
        size_t at = 0;
        while (at < all.count && !evd_text_equal(all.items[at], some.items[i]))
            at++;
        if (at == all.count) return false;
    }
    return true;
}

bool evd_member_changes_roles(const struct evd_membership *member, struct evd_texts roles) {
    if (member == NULL || member->roles.count == 0 || roles.count == 0) return false;
    return !includes_roles(member->roles, roles) || !includes_roles(roles, member->roles);
}
