/*
 * Pin maps: overlay against a slow second way, packing, damage.
 */
#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/sessions/pin_map.h"

enum { CONTEXTS = 24, ROUNDS = 2000 };

static evd_uuid id(unsigned number) {
    evd_uuid uuid = {{0}};
    uuid.bytes[0] = (uint8_t)number;
    uuid.bytes[1] = 1;
    return uuid;
}

START_TEST(an_overlay_equals_setting_each_place_in_turn) {
    struct evd_test_random random;
    evd_test_random_init(&random, 7);
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct evd_arena arena;
        unsigned revisions[CONTEXTS] = {0};
        struct evd_pin base[CONTEXTS], changes[CONTEXTS];
        size_t base_count = 0, change_count = 0;
        evd_arena_init(&arena, 1 << 20);
        for (unsigned c = 0; c < CONTEXTS; c++) {
            if (evd_random_below(&random.random, 2) == 0) continue;
            revisions[c] = 1 + (unsigned)evd_random_below(&random.random, 100);
            base[base_count++] = (struct evd_pin){id(c), id(revisions[c])};
        }
        for (unsigned c = CONTEXTS; c-- > 0;) { /* unsorted on purpose */
            uint64_t what = evd_random_below(&random.random, 4);
            if (what > 1) continue;
            revisions[c] = what == 0 ? 0 : 101 + (unsigned)evd_random_below(&random.random, 100);
            changes[change_count++] = (struct evd_pin){id(c), what == 0 ? evd_uuid_nil() : id(revisions[c])};
        }
        struct evd_pins merged = evd_pins_overlay((struct evd_pins){base, base_count}, changes, change_count, &arena);
        size_t expected = 0;
        for (unsigned c = 0; c < CONTEXTS; c++) {
            const struct evd_pin *pin = evd_pins_find(merged, id(c));
            expected += revisions[c] != 0;
            ck_assert_int_eq(pin != NULL, revisions[c] != 0);
            if (pin != NULL) ck_assert(evd_uuid_equal(pin->revision, id(revisions[c])));
        }
        ck_assert_uint_eq(merged.count, expected);
        struct evd_pins unpacked;
        ck_assert(evd_pins_unpack(evd_pins_pack(merged), &unpacked));
        ck_assert_uint_eq(unpacked.count, merged.count);
        evd_arena_done(&arena);
    }
}
END_TEST

START_TEST(damaged_pin_maps_are_told) {
    struct evd_pin swapped[] = {{id(2), id(1)}, {id(1), id(1)}}, doubled[] = {{id(1), id(1)}, {id(1), id(2)}};
    struct evd_pins pins = {NULL, 77};
    ck_assert(!evd_pins_unpack((struct evd_text){(const char *)swapped, sizeof swapped}, &pins));
    ck_assert(!evd_pins_unpack((struct evd_text){(const char *)doubled, sizeof doubled}, &pins));
    ck_assert(!evd_pins_unpack((struct evd_text){(const char *)swapped, 33}, &pins));
    ck_assert_uint_eq(pins.count, 77);
    ck_assert(evd_pins_unpack((struct evd_text){NULL, 0}, &pins));
    ck_assert_uint_eq(pins.count, 0);
}
END_TEST

/* Against the slow way: every place looked up in both. */
START_TEST(what_changed_between_two_versions_is_each_place_that_differs_once) {
    struct evd_test_random random;
    evd_test_random_init(&random, 11);
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct evd_pin before[CONTEXTS], after[CONTEXTS];
        struct evd_pin_change changes[2 * CONTEXTS];
        size_t before_count = 0, after_count = 0, expected = 0;
        unsigned was[CONTEXTS] = {0}, is[CONTEXTS] = {0};
        for (unsigned c = 0; c < CONTEXTS; c++) {
            was[c] = (unsigned)evd_random_below(&random.random, 3);
            is[c] = (unsigned)evd_random_below(&random.random, 3);
            if (was[c] > 0) before[before_count++] = (struct evd_pin){id(c), id(was[c])};
            if (is[c] > 0) after[after_count++] = (struct evd_pin){id(c), id(is[c])};
        }
        struct evd_pins old = {before, before_count}, new = {after, after_count};
        size_t count = evd_pins_changed(old, new);
        evd_pins_changes(old, new, changes);
        for (unsigned c = 0; c < CONTEXTS; c++) {
            if (was[c] == is[c]) continue;
            ck_assert_uint_lt(expected, count);
            const struct evd_pin_change *change = &changes[expected++];
            ck_assert(evd_uuid_equal(change->context, id(c)));
            ck_assert(evd_uuid_equal(change->before, was[c] == 0 ? evd_uuid_nil() : id(was[c])));
            ck_assert(evd_uuid_equal(change->after, is[c] == 0 ? evd_uuid_nil() : id(is[c])));
        }
        ck_assert_uint_eq(count, expected);
    }
}
END_TEST

START_TEST(changes_are_sorted_and_a_place_that_comes_twice_is_told) {
    struct evd_pin distinct[] = {{id(3), id(1)}, {id(1), id(1)}, {id(2), evd_uuid_nil()}};
    struct evd_pin doubled[] = {{id(3), id(1)}, {id(1), id(1)}, {id(3), evd_uuid_nil()}};
    ck_assert(evd_pins_sort_changes(distinct, 3));
    for (unsigned i = 0; i < 3; i++)
        ck_assert(evd_uuid_equal(distinct[i].context, id(1 + i)));
    ck_assert(!evd_pins_sort_changes(doubled, 3));
    ck_assert(evd_pins_sort_changes(NULL, 0));
}
END_TEST

/* Version after version: each place is kept, withdrawn, pinned again as it was, or changed; 0 is no pack. */
START_TEST(each_pin_has_the_pack_it_was_given_and_no_other_pack_is_listed) {
    struct evd_test_random random;
    struct evd_arena arena;
    struct evd_pin_map base = {0};
    unsigned revisions[CONTEXTS] = {0}, packs[CONTEXTS] = {0};
    evd_test_random_init(&random, 11);
    evd_arena_init(&arena, 16 << 20);
    for (unsigned round = 0; round < ROUNDS / 4; round++) {
        struct evd_pin *pins = EVD_NEW_ARRAY(&arena, struct evd_pin, CONTEXTS);
        struct evd_pin_pack given[CONTEXTS];
        size_t count = 0, given_count = 0, in_packs = 0;
        for (unsigned c = CONTEXTS; c-- > 0;) {
            uint64_t what = evd_random_below(&random.random, 8);
            if (what == 0) revisions[c] = 0;
            if (what == 1 || what == 2) {
                revisions[c] = revisions[c] % 200 + 1;
                packs[c] = (unsigned)evd_random_below(&random.random, 4);
            }
            if (what <= 3 && revisions[c] != 0)
                given[given_count++] = (struct evd_pin_pack){id(c), packs[c] == 0 ? evd_uuid_nil() : id(packs[c])};
        }
        for (unsigned c = 0; c < CONTEXTS; c++)
            if (revisions[c] != 0) pins[count++] = (struct evd_pin){id(c), id(revisions[c])};
        base = evd_pin_map_of((struct evd_pins){pins, count}, round == 0 ? NULL : &base, given, given_count, &arena);
        ck_assert(evd_pin_map_has_valid_packs(&base));
        for (size_t i = 0; i < count; i++) {
            unsigned pack = packs[pins[i].context.bytes[0]];
            ck_assert(evd_uuid_equal(evd_pin_map_pack(&base, &pins[i]), pack == 0 ? evd_uuid_nil() : id(pack)));
            in_packs += pack != 0;
        }
        ck_assert_uint_le(base.pack_ids.size_bytes, in_packs * sizeof(evd_uuid));
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(every_pin_may_have_a_pack_of_its_own) {
    static struct evd_pin pins[EVD_LIMIT_PINS];
    static struct evd_pin_pack packs[EVD_LIMIT_PINS];
    struct evd_arena arena;
    evd_arena_init(&arena, 4 << 20);
    for (size_t i = 0; i < EVD_LIMIT_PINS; i++) {
        evd_uuid numbered = {{(uint8_t)(i >> 8), (uint8_t)i, 1}};
        pins[i] = (struct evd_pin){numbered, numbered};
        packs[i] = (struct evd_pin_pack){numbered, numbered};
    }
    struct evd_pin_map first =
        evd_pin_map_of((struct evd_pins){pins, EVD_LIMIT_PINS}, NULL, packs, EVD_LIMIT_PINS, &arena);
    struct evd_pin_map second =
        evd_pin_map_of((struct evd_pins){pins + 1, EVD_LIMIT_PINS - 1}, &first, NULL, 0, &arena);
    bool all_match = true;
    for (size_t i = 1; i < EVD_LIMIT_PINS; i++)
        all_match &= evd_uuid_equal(evd_pin_map_pack(&second, &pins[i]), packs[i].pack);
    ck_assert(all_match);
    ck_assert_uint_eq(second.pack_ids.size_bytes, (EVD_LIMIT_PINS - 1) * sizeof(evd_uuid));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(packs_that_do_not_fit_the_pins_are_invalid) {
    static const struct {
        size_t id_bytes, number_bytes;
        const char *numbers;
        bool is_valid;
    } maps[] = {{0, 0, "", true},       {16, 2, "\1\0", true},  {16, 2, "\0\0", true},
                {16, 2, "\2\0", false}, {16, 2, "\0\1", false}, {16, 0, "", false},
                {0, 2, "\1\0", false},  {15, 2, "\1\0", false}, {16, 4, "\1\0\1\0", false}};
    const struct evd_pin pin = {id(1), id(2)};
    const evd_uuid pack = id(3);
    for (size_t i = 0; i < sizeof maps / sizeof *maps; i++) {
        struct evd_pin_map map = {.pins = evd_pins_pack((struct evd_pins){&pin, 1}),
                                  .pack_ids = {(const char *)pack.bytes, maps[i].id_bytes},
                                  .pack_numbers = {maps[i].numbers, maps[i].number_bytes}};
        ck_assert_msg(evd_pin_map_has_valid_packs(&map) == maps[i].is_valid, "map %zu", i);
    }
}
END_TEST

EVD_TEST_MAIN("domain: pins", each_pin_has_the_pack_it_was_given_and_no_other_pack_is_listed,
              every_pin_may_have_a_pack_of_its_own, packs_that_do_not_fit_the_pins_are_invalid,
              an_overlay_equals_setting_each_place_in_turn, damaged_pin_maps_are_told,
              what_changed_between_two_versions_is_each_place_that_differs_once,
              changes_are_sorted_and_a_place_that_comes_twice_is_told)
