#include "evidenced/domain/people/member.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/uuid_map.h"

#include <assert.h>

enum { MOST_ALIASES = 1000 }; /* as in the record */

static const char *id_text(evd_uuid id, struct evd_arena *arena) {
    char *text = evd_arena_alloc(arena, EVD_UUID_TEXT_BYTES + 1);
    evd_uuid_format(id, text);
    return text;
}

#define REFUSED(...)   evd_refused(EVD_REASON_ADMISSION, evd_text_print(arena, __VA_ARGS__))
#define MALFORMED(...) ((struct evd_outcome){.code = EVD_MALFORMED, .detail = evd_text_print(arena, __VA_ARGS__)})

evd_uuid evd_member_account(const struct evd_membership *member) {
    if (member == NULL || member->is_unlinked) return evd_uuid_nil();
    return evd_uuid_is_nil(member->account) ? member->investigator : member->account;
}

evd_uuid evd_member_original_person(const struct evd_membership *member) {
    return evd_uuid_is_nil(member->person) ? member->investigator : member->person;
}

bool evd_member_awaits_account(const struct evd_membership *member, const struct evd_account *account) {
    return member->is_unlinked || (member->is_unconfirmed && account == NULL);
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

struct evd_outcome evd_member_refuse_second(const struct evd_membership *former, bool has_worked,
                                            struct evd_arena *arena) {
    if (former == NULL) return evd_ok();
    const char *id = id_text(former->investigator, arena);
    if (!evd_uuid_is_nil(former->account))
        return REFUSED("This account already signs in as member %s. If that is wrong, the operator can unlink it.", id);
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
    *person = of_account != NULL ? *of_account : (struct evd_person){.base = original->base};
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

struct link {
    evd_uuid member, account;
};

static bool parse_link(struct evd_text text, struct link *link) {
    if (text.size_bytes <= EVD_UUID_TEXT_BYTES || text.bytes[EVD_UUID_TEXT_BYTES] != '=') return false;
    const struct evd_text account = {text.bytes + EVD_UUID_TEXT_BYTES + 1, text.size_bytes - EVD_UUID_TEXT_BYTES - 1};
    return evd_uuid_parse((struct evd_text){text.bytes, EVD_UUID_TEXT_BYTES}, &link->member) &&
           (evd_text_equal(account, EVD_TEXT("none")) || evd_uuid_parse(account, &link->account));
}

static struct evd_outcome apply_links(struct evd_membership *const *members, size_t count,
                                      const struct evd_member_load *load, bool *is_named, struct evd_arena *arena) {
    if (load->link_count > EVD_LOAD_LINKS)
        return MALFORMED("A load links at most %d members. Link the others afterwards.", EVD_LOAD_LINKS);
    for (size_t i = 0; i < load->link_count; i++) {
        struct link link = {0};
        size_t at = 0;
        if (!parse_link(load->links[i], &link))
            return MALFORMED("Link %zu is not OLD=NEW: a member's id in the dump, and an account's id or `none`.",
                             i + 1);
        while (at < count && !evd_uuid_equal(members[at]->investigator, link.member))
            at++;
        if (at == count) return MALFORMED("The dump has no member %s.", id_text(link.member, arena));
        if (is_named[at]) return MALFORMED("Member %s is named twice.", id_text(link.member, arena));
        is_named[at] = true;
        evd_member_link(members[at], link.account, evd_uuid_nil(), load->now_ms);
    }
    return evd_ok();
}

struct evd_outcome evd_members_load(struct evd_membership *const *members, size_t count,
                                    const struct evd_member_load *load, struct evd_arena *arena) {
    assert(count <= EVD_LIMIT_PROJECT_MEMBERS); /* the dump's reader checked it */
    bool *is_named = EVD_NEW_ARRAY(arena, bool, count);
    struct evd_outcome outcome = apply_links(members, count, load, is_named, arena);
    struct evd_uuid_map accounts;
    evd_uuid_map_init(&accounts, arena, count);
    for (size_t i = 0; i < count && outcome.code == EVD_OK; i++) {
        struct evd_membership *member = members[i];
        evd_uuid account = evd_member_account(member);
        if (!is_named[i] && !load->keeps_roles) member->roles.count = 0;
        member->is_unconfirmed = !is_named[i] && !member->is_unlinked;
        /* Another laptop's dump has another name under the same id. */
        if (evd_account_is_shared(member->investigator)) member->person = member->base.id;
        if (member->is_unlinked) continue;
        if (!is_named[i] && member->roles.count > 0 && evd_account_is_shared(account))
            return REFUSED(
                "Older installations of evidenced-local all sign in with the same id. Say whom it stands for "
                "here: --member %s=ACCOUNT, or =none to invite that person later.",
                id_text(member->investigator, arena));
        if (evd_uuid_map_get(&accounts, account) != NULL)
            return REFUSED("Account %s would be two members of this project.", id_text(account, arena));
        evd_uuid_map_put(&accounts, account, member);
    }
    return outcome;
}
