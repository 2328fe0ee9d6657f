/* Generated clients omit a null member, or send null for an unset one. So no request may tell the two apart. */
#include "../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/commands/table.h"
#include "evidenced/records/json.h"
#include "evidenced/records/json_members.h"
#include "evidenced/records/list.h"

static struct evd_arena arena;

/* Reads a body into a zeroed `type`, as if `field` were its only member. */
static const void *read_alone(const struct evd_type *type, const struct evd_field *field, struct evd_text body) {
    struct evd_type alone = *type;
    struct evd_json_fault fault;
    void *read = evd_arena_alloc(&arena, type->size_bytes);
    alone.fields = field;
    alone.field_count = 1;
    ck_assert(evd_json_read(&alone, evd_json_parse(body, &arena, &fault), &arena, read, &fault));
    return read;
}

/* Returns how many optional members it compared. */
static size_t compare_members(const struct evd_type *type) { // NOLINT(misc-no-recursion): types nest a few deep
    size_t count = 0;
    for (size_t i = 0; type != NULL && i < type->field_count; i++) {
        const struct evd_field *field = &type->fields[i];
        count += compare_members(field->of);
        if (field->need != EVD_OPTIONAL) continue;
        const void *null = read_alone(type, field, evd_text_print(&arena, "{\"%s\":null}", field->key));
        ck_assert_msg(memcmp(null, read_alone(type, field, EVD_TEXT("{}")), type->size_bytes) == 0,
                      "%s.%s differs when it is null", type->name, field->key);
        count++;
    }
    return count;
}

START_TEST(every_optional_member_of_every_request_reads_the_same_null_or_omitted) {
    size_t command_count, member_count = 0;
    const struct evd_command *const *table = evd_command_table(&command_count);
    evd_arena_init(&arena, 16 * EVD_MIB);
    for (size_t i = 0; i < command_count; i++) {
        member_count += compare_members(table[i]->request);
        evd_arena_reset(&arena);
    }
    ck_assert_uint_gt(member_count, 500);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_null_member_is_not_given_but_a_false_or_empty_one_is) {
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_texts given =
        evd_json_members_given(EVD_TEXT("{\"of\":{\"a\":null,\"b\":false,\"c\":\"\",\"d\":[]}}"), "of", &arena);
    ck_assert_uint_eq(given.count, 3);
    ck_assert(!evd_texts_contain(given, EVD_TEXT("a")));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("api: null members", every_optional_member_of_every_request_reads_the_same_null_or_omitted,
              a_null_member_is_not_given_but_a_false_or_empty_one_is)
