#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/people/member.h"

static const evd_uuid old_id = {{1}}, new_id = {{2}};

START_TEST(a_link_replaces_the_members_own_account) {
    struct evd_membership member = {.investigator = old_id, .is_unconfirmed = true};
    const struct evd_membership *members[] = {&member};
    ck_assert(evd_member_awaits_account(&member, NULL, NULL));
    ck_assert(!evd_member_awaits_account(&member, &(struct evd_account){0}, NULL));
    evd_member_link(&member, new_id, evd_uuid_nil(), 1);
    ck_assert(!evd_member_awaits_account(&member, NULL, NULL));
    ck_assert_ptr_eq(evd_member_of_account(members, 1, new_id), &member);
    ck_assert_ptr_null(evd_member_of_account(members, 1, old_id));
    evd_member_link(&member, evd_uuid_nil(), evd_uuid_nil(), 2);
    ck_assert(evd_uuid_is_nil(evd_member_account(&member)));
    ck_assert_ptr_null(evd_member_of_account(members, 1, evd_uuid_nil()));
    evd_member_link(&member, old_id, evd_uuid_nil(), 3);
    ck_assert(evd_uuid_equal(evd_member_account(&member), old_id));
}
END_TEST

START_TEST(a_member_borrows_the_original_name_but_never_its_address) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_person original = {.name = EVD_TEXT("Ada"), .address = EVD_TEXT("old@example.org")};
    const struct evd_person nameless = {.address = EVD_TEXT("new@example.org")}, erased = {.erased_at = 1};
    ck_assert_str_eq(evd_member_person(&nameless, &original, &arena)->name.bytes, "Ada");
    ck_assert_str_eq(evd_member_person(&nameless, &original, &arena)->address.bytes, "new@example.org");
    ck_assert_uint_eq(evd_member_person(NULL, &original, &arena)->address.size_bytes, 0);
    ck_assert_uint_eq(evd_member_person(&erased, &original, &arena)->name.size_bytes, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(an_alias_stays_while_another_project_links_it) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_membership member = {.investigator = old_id};
    struct evd_person person = {.base.id = new_id};
    ck_assert(evd_person_add_alias(&person, &member, &arena));
    ck_assert(evd_person_add_alias(&person, &member, &arena));
    evd_person_remove_alias(&person, &member, &arena);
    ck_assert_uint_eq(person.aliases.count, 1);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: members", a_link_replaces_the_members_own_account,
              a_member_borrows_the_original_name_but_never_its_address, an_alias_stays_while_another_project_links_it)
