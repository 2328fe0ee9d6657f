#include "evidenced/base/uuid_map.h"
#include "evidenced/base/uuid_map_digest.h"

#include "../../support/test.h"

enum { KEYS = 5000 };

/* Every fourth key is a counter, as a client may choose. */
static evd_uuid key_of(size_t at) {
    evd_uuid key = evd_uuid_derive("key", &(struct evd_text){(const char *)&at, sizeof at}, 1);
    return at % 4 == 0 ? (evd_uuid){.bytes = {[14] = (uint8_t)(at >> 8), [15] = (uint8_t)at}} : key;
}

START_TEST(a_map_holds_the_same_whatever_count_it_expected) {
    static char values[KEYS];
    struct evd_arena arena;
    evd_arena_init(&arena, (size_t)16 << 20);
    struct evd_uuid_map small = evd_uuid_map_of(&arena, 0), large = evd_uuid_map_of(&arena, KEYS);
    for (size_t at = 0; at < KEYS; at++) {
        evd_uuid_map_put(&small, key_of(at), &values[at]);
        ck_assert(evd_uuid_map_add(&large, key_of(KEYS - 1 - at)));
    }
    for (size_t at = 0; at < KEYS; at++)
        ck_assert_ptr_eq(evd_uuid_map_get(&small, key_of(at)), &values[at]);
    ck_assert_ptr_null(evd_uuid_map_get(&small, key_of(KEYS)));
    ck_assert(evd_uuid_equal(evd_uuid_map_digest(&small), evd_uuid_map_digest(&large)));
    ck_assert(evd_uuid_map_add(&large, key_of(KEYS)));
    ck_assert(!evd_uuid_equal(evd_uuid_map_digest(&small), evd_uuid_map_digest(&large)));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_copy_sees_the_map_grow_and_a_null_value_hides_no_other_key) {
    static char values[KEYS];
    struct evd_arena arena;
    evd_arena_init(&arena, (size_t)16 << 20);
    struct evd_uuid_map map = evd_uuid_map_of(&arena, 1);
    const struct evd_uuid_map copy = map;
    for (size_t at = 0; at < KEYS; at++)
        evd_uuid_map_put(&map, key_of(at), &values[at]);
    for (size_t at = 0; at < KEYS; at += 3)
        evd_uuid_map_put(&map, key_of(at), NULL);
    for (size_t at = 0; at < KEYS; at++)
        ck_assert_ptr_eq(evd_uuid_map_get(&copy, key_of(at)), at % 3 == 0 ? NULL : &values[at]);
    ck_assert(evd_uuid_map_add(&map, key_of(0)));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("uuid map", a_map_holds_the_same_whatever_count_it_expected,
              a_copy_sees_the_map_grow_and_a_null_value_hides_no_other_key)
