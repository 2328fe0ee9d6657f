#include "../../support/test.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/list.h"

struct item {
    size_t number;
    evd_uuid id;
    struct evd_text name;
};

struct items {
    struct item *items;
    size_t count;
};

static evd_uuid id_of(size_t number) {
    return (evd_uuid){.bytes = {1, (uint8_t)number}};
}

START_TEST(a_list_keeps_its_elements_as_it_grows_and_finds_the_first_with_a_key) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    enum { COUNT = 70 };
    struct items list = {0};
    ck_assert_ptr_null(EVD_LIST_FIND(list, id, id_of(0)));
    for (size_t i = 0; i < COUNT; i++) {
        struct item *added = EVD_LIST_APPEND(&arena, list);
        ck_assert_uint_eq(added->number, 0);
        *added = (struct item){.number = i, .id = id_of(i), .name = evd_text_from(i < 40 ? "early" : "late")};
    }
    ck_assert_uint_eq(list.count, COUNT);
    for (size_t i = 0; i < COUNT; i++)
        ck_assert_ptr_eq(EVD_LIST_FIND(list, id, id_of(i)), &list.items[i]);
    ck_assert_ptr_eq(EVD_LIST_FIND(list, name, EVD_TEXT("late")), &list.items[40]);
    ck_assert_ptr_null(EVD_LIST_FIND(list, id, id_of(COUNT)));
    ck_assert_ptr_null(EVD_LIST_FIND(list, name, EVD_TEXT("Late")));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_copy_has_zeroed_room_and_leaves_its_source_alone) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    const int source[] = {3, 5};
    int *copy = EVD_ARRAY_COPY(&arena, source, 2, 1);
    ck_assert_mem_eq(copy, ((int[]){3, 5, 0}), 3 * sizeof(int));
    copy[0] = 7;
    ck_assert_int_eq(source[0], 3);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_map_adds_a_missing_value_once) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_uuid_map map = evd_uuid_map_of(&arena, 1);
    ++*EVD_UUID_MAP_ENSURE(&map, id_of(1), int);
    ck_assert_int_eq(*EVD_UUID_MAP_ENSURE(&map, id_of(1), int), 1);
    ck_assert_int_eq(*EVD_UUID_MAP_ENSURE(&map, id_of(2), int), 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(equal_texts_have_the_same_order_and_count) {
    struct evd_text texts[] = {EVD_TEXT("a"), EVD_TEXT("b"), EVD_TEXT("a"), EVD_TEXT("b")};
    const struct evd_texts first = {texts, 2};
    ck_assert(evd_texts_equal(first, (struct evd_texts){texts + 2, 2}));
    ck_assert(!evd_texts_equal(first, (struct evd_texts){texts + 1, 2}));
    ck_assert(!evd_texts_equal(first, (struct evd_texts){texts, 3}));
}
END_TEST

START_TEST(texts_are_searched_sorted_and_joined) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_text items[] = {EVD_TEXT("b"), EVD_TEXT(""), EVD_TEXT("ab")};
    const struct evd_texts texts = {items, 3};
    ck_assert(evd_texts_contain(texts, EVD_TEXT("ab")) && !evd_texts_contain(texts, EVD_TEXT("a")));
    evd_texts_sort(texts);
    ck_assert(evd_text_equal(evd_texts_join(texts, "; ", &arena), EVD_TEXT("; ab; b")));
    ck_assert_uint_eq(evd_texts_join((struct evd_texts){0}, "; ", &arena).size_bytes, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_set_says_whether_a_key_is_new) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_uuid_map set;
    evd_uuid_map_init(&set, &arena, 1);
    ck_assert(evd_uuid_map_add(&set, id_of(1)) && evd_uuid_map_add(&set, id_of(2)));
    ck_assert(!evd_uuid_map_add(&set, id_of(1)));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("records: lists", a_list_keeps_its_elements_as_it_grows_and_finds_the_first_with_a_key,
              texts_are_searched_sorted_and_joined, a_set_says_whether_a_key_is_new, a_map_adds_a_missing_value_once,
              a_copy_has_zeroed_room_and_leaves_its_source_alone, equal_texts_have_the_same_order_and_count)
