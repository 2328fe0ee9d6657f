#include "evidenced/base/table_key.h"

#include "../../support/test.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/uuid_map.h"

enum { TEXT_BYTES = 200 };

START_TEST(each_way_to_cut_a_text_has_a_key_of_its_own) {
    static const char zeros[TEXT_BYTES];
    struct evd_arena arena;
    evd_arena_init(&arena, (size_t)16 << 20);
    struct evd_uuid_map seen = evd_uuid_map_of(&arena, 0);
    for (size_t size_bytes = 0; size_bytes <= TEXT_BYTES; size_bytes++) {
        ck_assert(evd_uuid_map_add(&seen, evd_table_key(&(struct evd_text){zeros, size_bytes}, 1)));
        for (size_t cut = 0; cut <= size_bytes; cut++) {
            const struct evd_text parts[] = {{zeros, cut}, {zeros, size_bytes - cut}};
            ck_assert(evd_uuid_map_add(&seen, evd_table_key(parts, 2)));
        }
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(every_byte_counts_and_its_address_does_not) {
    static const char zeros[TEXT_BYTES];
    for (size_t size_bytes = 1; size_bytes <= TEXT_BYTES; size_bytes++) {
        char other[TEXT_BYTES] = {0};
        const evd_uuid key = evd_table_key(&(struct evd_text){zeros, size_bytes}, 1);
        ck_assert(evd_uuid_equal(key, evd_table_key(&(struct evd_text){other, size_bytes}, 1)));
        other[size_bytes - 1] = 1;
        ck_assert(!evd_uuid_equal(key, evd_table_key(&(struct evd_text){other, size_bytes}, 1)));
    }
}
END_TEST

START_TEST(the_order_of_a_pair_counts) {
    const evd_uuid first = {{1}}, second = {{2}};
    ck_assert(!evd_uuid_equal(evd_table_key_of_pair(first, second), evd_table_key_of_pair(second, first)));
}
END_TEST

EVD_TEST_MAIN("base: table key", each_way_to_cut_a_text_has_a_key_of_its_own,
              every_byte_counts_and_its_address_does_not, the_order_of_a_pair_counts)
