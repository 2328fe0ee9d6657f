#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/formats/dump/dump.h"
#include "evidenced/records/bson.h"

static const evd_uuid ours = {{1}}, theirs = {{2}}, nil;
static struct evd_arena arena;

/* Zeroed, apart from its required structs. */
static void *least_of(const struct evd_type *type) {
    uint8_t *record = evd_arena_alloc(&arena, type->size_bytes);
    for (size_t i = 0; i < type->field_count; i++)
        if (type->fields[i].kind == EVD_KIND_NEST && type->fields[i].need == EVD_REQUIRED)
            *(void **)(void *)(record + type->fields[i].offset) = least_of(type->fields[i].of);
    return record;
}

static void add(struct evd_buffer *block, evd_collection in, evd_uuid project, evd_uuid id) {
    const struct evd_type *type = evd_type_of_collection(in);
    struct evd_record *record = least_of(type);
    *record = (struct evd_record){.id = id, .project_id = project, .version = 1};
    evd_dump_block_add(block, in, evd_bson_encode(type, record, &arena));
}

static struct evd_buffer block_with(evd_collection in, evd_uuid project, evd_uuid id, bool is_last) {
    struct evd_buffer block;
    evd_buffer_init(&block, &arena, EVD_KIB);
    evd_dump_block_begin(&block);
    if (is_last) add(&block, EVD_IN_PROJECT, ours, ours);
    add(&block, in, project, id);
    evd_dump_block_end(&block, &(struct evd_dump_position){.project = ours, .number = 1}, is_last);
    return block;
}

static enum evd_dump_fault fault_of(struct evd_buffer block) {
    return evd_dump_block_read(evd_buffer_text(&block), &arena, &(struct evd_dump_block){0});
}

START_TEST(a_block_holds_only_records_of_its_project) {
    static const evd_collection refused[] = {
        EVD_IN_PERSON,      EVD_IN_OPEN_OPERATION, EVD_IN_INTENT,  EVD_IN_PROJECT_CHECK, EVD_IN_ACCOUNT,
        EVD_IN_SIGN_IN_KEY, EVD_IN_OWN_PROJECT,    EVD_IN_PROJECT, EVD_IN_MEMBERSHIP,    EVD_IN_INVITATION};
    evd_arena_init(&arena, EVD_MIB);
    ck_assert_int_eq(fault_of(block_with(EVD_IN_STUDY, ours, theirs, false)), EVD_DUMP_SOUND);
    ck_assert_int_eq(fault_of(block_with(EVD_IN_PROJECT_CHECK, nil, ours, true)), EVD_DUMP_SOUND);
    ck_assert_int_eq(fault_of(block_with(EVD_IN_STUDY, theirs, theirs, false)), EVD_DUMP_FOREIGN_RECORD);
    ck_assert_int_eq(fault_of(block_with(EVD_IN_PROJECT, ours, ours, false)), EVD_DUMP_DAMAGED); /* too early */
    ck_assert_int_eq(fault_of(block_with(EVD_IN_PROJECT, ours, ours, true)), EVD_DUMP_DAMAGED);  /* twice */
    for (size_t i = 0; i < EVD_COUNT_OF(refused); i++)
        ck_assert_int_eq(fault_of(block_with(refused[i], evd_collection_project(refused[i], ours), theirs, true)),
                         EVD_DUMP_FOREIGN_RECORD);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(every_bit_flip_and_every_cut_is_detected) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_buffer block = block_with(EVD_IN_STUDY, ours, theirs, false);
    for (size_t bit = 0; bit < 8 * block.size_bytes; bit++) {
        block.bytes[bit / 8] ^= (uint8_t)(1U << bit % 8);
        ck_assert_int_ne(fault_of(block), EVD_DUMP_SOUND);
        block.bytes[bit / 8] ^= (uint8_t)(1U << bit % 8);
    }
    while (block.size_bytes-- > 0)
        ck_assert_int_eq(fault_of(block), EVD_DUMP_TRUNCATED);
    evd_arena_done(&arena);
}
END_TEST

static enum evd_dump_fault fault_with(evd_collection in, struct evd_record *record) {
    struct evd_buffer block;
    *record = (struct evd_record){.id = theirs, .project_id = ours, .version = 1};
    evd_buffer_init(&block, &arena, EVD_KIB);
    evd_dump_block_begin(&block);
    evd_dump_block_add(&block, in, evd_bson_encode(evd_type_of_collection(in), record, &arena));
    evd_dump_block_end(&block, &(struct evd_dump_position){.project = ours, .number = 1}, false);
    return fault_of(block);
}

START_TEST(a_negative_count_or_a_missing_struct_is_damage) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_form_session_version version = {.pack_count = EVD_LIMIT_PINS + 1};
    ck_assert_int_eq(fault_with(EVD_IN_FORM_SESSION_VERSION, &version.base), EVD_DUMP_SOUND);
    version.pack_count = -1;
    ck_assert_int_eq(fault_with(EVD_IN_FORM_SESSION_VERSION, &version.base), EVD_DUMP_DAMAGED);
    struct evd_outcome_version outcome = {0};
    ck_assert_int_eq(fault_with(EVD_IN_OUTCOME_VERSION, &outcome.base), EVD_DUMP_DAMAGED);
    outcome.outcome = &(struct evd_screening_outcome){.includes = 1};
    ck_assert_int_eq(fault_with(EVD_IN_OUTCOME_VERSION, &outcome.base), EVD_DUMP_SOUND);
    outcome.outcome = &(struct evd_screening_outcome){.includes = -1};
    ck_assert_int_eq(fault_with(EVD_IN_OUTCOME_VERSION, &outcome.base), EVD_DUMP_DAMAGED);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("formats: dump", a_block_holds_only_records_of_its_project, every_bit_flip_and_every_cut_is_detected,
              a_negative_count_or_a_missing_struct_is_damage)
