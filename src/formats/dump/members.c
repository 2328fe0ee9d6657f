#include "evidenced/formats/dump/members.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/people/member.h"
#include "evidenced/domain/screening/independence.h"

#include <assert.h>

static const char *id_text(evd_uuid id, struct evd_arena *arena) {
    char *text = evd_arena_alloc(arena, EVD_UUID_TEXT_BYTES + 1);
    evd_uuid_format(id, text);
    return text;
}

#define REFUSED(...)   evd_refused(EVD_REASON_ADMISSION, evd_text_print(arena, __VA_ARGS__))
#define MALFORMED(...) ((struct evd_outcome){.code = EVD_MALFORMED, .detail = evd_text_print(arena, __VA_ARGS__)})

size_t evd_dump_block_members(const struct evd_dump_block *block, struct evd_arena *arena,
                              struct evd_membership ***ret_members) {
    struct evd_membership **members = EVD_NEW_ARRAY(arena, struct evd_membership *, block->count);
    size_t count = 0;
    for (size_t i = 0; i < block->count; i++)
        if (block->records[i].in == EVD_IN_MEMBERSHIP)
            members[count++] = (struct evd_membership *)block->records[i].decoded;
    *ret_members = members;
    return count;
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
    const evd_stamp now = (evd_stamp)(load->now_ms + 1) << EVD_STAMP_COUNTER_BITS; /* above all of this millisecond */
    struct evd_uuid_map accounts;
    evd_uuid_map_init(&accounts, arena, count);
    for (size_t i = 0; i < count && outcome.code == EVD_OK; i++) {
        struct evd_membership *member = members[i];
        evd_uuid account = evd_member_account(member);
        if (load->is_always_strict)
            evd_member_activate_strict(member, arena);
        else
            evd_member_make_strict(member, now, arena);
        if (!is_named[i] && !load->keeps_roles) {
            evd_access_record(member, now, arena);
            member->roles.count = 0;
        }
        member->is_unconfirmed = !member->is_unlinked;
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
