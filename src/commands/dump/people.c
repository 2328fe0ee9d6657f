#include "commands/dump/people.h"

#include "evidenced/base/uuid_map.h"

#include <assert.h>

void evd_loaded_people_read(struct evd_loaded_people *people, struct evd_call *call, const struct evd_dump_block *block,
                            const struct evd_member_load *load) {
    struct evd_arena *arena = evd_call_arena(call);
    people->member_count = evd_dump_block_members(block, arena, &people->members);
    people->outcome = evd_members_load(people->members, people->member_count, load, arena);
    people->stored = EVD_NEW_ARRAY(arena, struct evd_stored_people, people->member_count);
    for (size_t i = 0; i < people->member_count; i++) {
        EVD_WANT(call, PERSON, evd_member_account(people->members[i]), &people->stored[i].of_account);
        EVD_WANT(call, PERSON, evd_member_original_person(people->members[i]), &people->stored[i].original);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < people->member_count; i++) {
        struct evd_membership *member = people->members[i];
        bool is_operator = evd_uuid_equal(member->investigator, call->caller);
        member->is_unconfirmed &= !is_operator && evd_member_awaits_account(member, NULL, people->stored[i].of_account);
    }
}

static bool is_erased(const struct evd_person *person) {
    return person != NULL && person->erased_at != 0;
}

void evd_loaded_people_preview_read(struct evd_loaded_people *people, struct evd_call *call,
                                    const struct evd_dump_block *block) {
    people->member_count = evd_dump_block_members(block, evd_call_arena(call), &people->members);
    people->stored = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_stored_people, people->member_count);
    for (size_t i = 0; i < people->member_count; i++) {
        EVD_WANT(call, PERSON, evd_member_account(people->members[i]), &people->stored[i].of_account);
        EVD_WANT(call, PERSON, evd_member_original_person(people->members[i]), &people->stored[i].original);
        EVD_WANT(call, ACCOUNT, evd_member_account(people->members[i]), &people->stored[i].account);
    }
}

struct evd_dump_preview *evd_loaded_people_preview(const struct evd_loaded_people *people, struct evd_call *call,
                                                   const struct evd_dump_block *block) {
    const struct evd_project *project = evd_dump_block_find(block, EVD_IN_PROJECT, call->ids.project);
    assert(project != NULL); /* a sound last block has it */
    struct evd_dump_preview *preview = EVD_NEW(evd_call_arena(call), struct evd_dump_preview);
    preview->name = project->name;
    preview->members.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_dumped_member, people->member_count);
    for (size_t i = 0; i < people->member_count; i++) {
        const struct evd_membership *member = people->members[i];
        const struct evd_stored_people *stored = &people->stored[i];
        if (member->roles.count == 0) continue;
        const struct evd_person *dumped = evd_dump_block_find(block, EVD_IN_PERSON, member->investigator);
        struct evd_dumped_member *view = &preview->members.items[preview->members.count++];
        *view = (struct evd_dumped_member){.id = member->investigator,
                                           .roles = member->roles,
                                           .has_shared_id = evd_account_is_shared(evd_member_account(member))};
        if (dumped != NULL && !is_erased(stored->of_account) && !is_erased(stored->original)) view->name = dumped->name;
        if (!view->has_shared_id && evd_account_is_known(stored->account, stored->of_account))
            view->account = evd_member_account(member);
    }
    return preview;
}

/* One member's account may have another member's id, and a commit writes each record once. */
struct changes {
    struct evd_uuid_map by_id;
    struct evd_person *items;
    size_t count;
};

static struct evd_person *change(struct changes *changes, evd_uuid id, const struct evd_person *stored) {
    const struct evd_person *found = evd_uuid_map_get(&changes->by_id, id);
    if (found != NULL) return &changes->items[found - changes->items];
    struct evd_person *person = &changes->items[changes->count++];
    *person = stored != NULL ? *stored : (struct evd_person){.base.id = id, .is_from_dump = true};
    evd_uuid_map_put(&changes->by_id, id, person);
    return person;
}

/* A name that this service knows stays as it is, and an old dump undoes no erasure. */
static bool takes_name(const struct evd_stored_people *stored) {
    if (is_erased(stored->of_account)) return false;
    return stored->original == NULL || (stored->original->name.size_bytes == 0 && stored->original->erased_at == 0);
}

void evd_loaded_people_write(const struct evd_loaded_people *people, struct evd_call *call,
                             const struct evd_dump_block *block, const struct evd_project *project) {
    assert(people->outcome.code == EVD_OK);
    struct changes changes = {.items =
                                  EVD_NEW_ARRAY(evd_call_arena(call), struct evd_person, 2 * people->member_count)};
    evd_uuid_map_init(&changes.by_id, evd_call_arena(call), 2 * people->member_count);
    for (size_t i = 0; i < people->member_count; i++) {
        const struct evd_membership *member = people->members[i];
        const struct evd_person *dumped = evd_dump_block_find(block, EVD_IN_PERSON, member->investigator);
        evd_uuid account = evd_member_account(member), original = evd_member_original_person(member);
        if (dumped != NULL && takes_name(&people->stored[i])) {
            struct evd_person *person = change(&changes, original, people->stored[i].original);
            person->name = dumped->name;
            person->erased_at = dumped->erased_at;
        }
        if (member->is_unlinked) continue;
        if (!evd_uuid_equal(account, original))
            evd_member_add_alias(member, call, change(&changes, account, people->stored[i].of_account));
        struct evd_own_project own = evd_own_project_of(member, project);
        if (own.roles.count > 0) EVD_INSERT_RECORD(call, own_project, &own);
    }
    for (size_t i = 0; i < changes.count; i++)
        EVD_PUT_RECORD(call, person, &changes.items[i]);
}
