#include "evidenced/domain/sessions/pin_map.h"

#include "evidenced/base/arena.h"

#include <assert.h>

enum { NO_PACK = 0, NUMBER_BYTES = 2 };
static_assert(EVD_LIMIT_PINS <= UINT16_MAX, "each pin may have a pack of its own");

static struct evd_pins pins_of(const struct evd_pin_map *map) {
    return (struct evd_pins){(const void *)map->pins.bytes, map->pins.size_bytes / sizeof(struct evd_pin)};
}

static size_t pack_count_of(const struct evd_pin_map *map) {
    return map->pack_ids.size_bytes / sizeof(evd_uuid);
}

static size_t number_at(const struct evd_pin_map *map, size_t at) {
    if (at >= map->pack_numbers.size_bytes / NUMBER_BYTES) return NO_PACK;
    const uint8_t *bytes = (const uint8_t *)map->pack_numbers.bytes + at * NUMBER_BYTES;
    return (size_t)bytes[0] | (size_t)bytes[1] << 8;
}

static evd_uuid pack_numbered(const struct evd_pin_map *map, size_t number) {
    evd_uuid id = evd_uuid_nil();
    if (number != NO_PACK && number <= pack_count_of(map))
        memcpy(&id, map->pack_ids.bytes + (number - 1) * sizeof id, sizeof id);
    return id;
}

bool evd_pin_map_has_valid_packs(const struct evd_pin_map *map) {
    size_t pin_count = pins_of(map).count;
    if (map->pack_ids.size_bytes == 0) return map->pack_numbers.size_bytes == 0;
    if (map->pack_ids.size_bytes % sizeof(evd_uuid) != 0) return false;
    if (map->pack_numbers.size_bytes != pin_count * NUMBER_BYTES) return false;
    for (size_t i = 0; i < pin_count; i++)
        if (number_at(map, i) > pack_count_of(map)) return false;
    return true;
}

evd_uuid evd_pin_map_pack(const struct evd_pin_map *map, const struct evd_pin *pin) {
    struct evd_pins pins = pins_of(map);
    assert(pin >= pins.items && pin < pins.items + pins.count);
    return pack_numbered(map, number_at(map, (size_t)(pin - pins.items)));
}

struct numbering {
    struct evd_pins pins;
    uint8_t *numbers; /* per pin, as they are stored */
    bool *is_kept;    /* per pin: the base has it too */
    evd_uuid *ids;
    size_t id_count;
};

static void set_number(struct numbering *numbering, size_t at, uint16_t number) {
    numbering->numbers[at * NUMBER_BYTES] = (uint8_t)number;
    numbering->numbers[at * NUMBER_BYTES + 1] = (uint8_t)(number >> 8);
}

/* Returns its number. */
static uint16_t add_pack(struct numbering *numbering, evd_uuid pack) {
    numbering->ids[numbering->id_count++] = pack;
    return (uint16_t)numbering->id_count;
}

static void number_kept(struct numbering *numbering, const struct evd_pin_map *base, struct evd_arena *arena) {
    struct evd_pins before = pins_of(base), after = numbering->pins;
    uint16_t *renumbered = EVD_NEW_ARRAY(arena, uint16_t, pack_count_of(base) + 1);
    for (size_t from = 0, to = 0; from < before.count && to < after.count;) {
        if (memcmp(&before.items[from], &after.items[to], sizeof(struct evd_pin)) != 0) {
            int order = evd_uuid_compare(before.items[from].context, after.items[to].context);
            from += order <= 0;
            to += order >= 0;
            continue;
        }
        size_t number = number_at(base, from++);
        assert(number <= pack_count_of(base));
        if (number != NO_PACK && renumbered[number] == NO_PACK)
            renumbered[number] = add_pack(numbering, pack_numbered(base, number));
        numbering->is_kept[to] = true;
        set_number(numbering, to++, renumbered[number]);
    }
}

static void number_changed(struct numbering *numbering, const struct evd_pin_pack *packs, size_t count) {
    evd_uuid last = evd_uuid_nil();
    uint16_t number = NO_PACK;
    for (size_t i = 0; i < count; i++) {
        const struct evd_pin *pin = evd_pins_find(numbering->pins, packs[i].context);
        assert(pin != NULL);
        size_t at = (size_t)(pin - numbering->pins.items);
        if (numbering->is_kept[at] || evd_uuid_is_nil(packs[i].pack)) continue;
        if (!evd_uuid_equal(packs[i].pack, last)) number = add_pack(numbering, last = packs[i].pack);
        set_number(numbering, at, number);
    }
}

struct evd_pin_map evd_pin_map_of(struct evd_pins pins, const struct evd_pin_map *base,
                                  const struct evd_pin_pack *packs, size_t pack_count, struct evd_arena *arena) {
    struct evd_pin_map map = {.pins = evd_pins_pack(pins)};
    struct numbering numbering = {
        .pins = pins,
        .numbers = EVD_NEW_ARRAY(arena, uint8_t, pins.count * NUMBER_BYTES),
        .is_kept = EVD_NEW_ARRAY(arena, bool, pins.count),
        .ids = EVD_NEW_ARRAY(arena, evd_uuid, pack_count + (base == NULL ? 0 : pack_count_of(base)))};
    if (base != NULL) number_kept(&numbering, base, arena);
    number_changed(&numbering, packs, pack_count);
    if (numbering.id_count == 0) return map;
    map.pack_ids = (struct evd_text){(const char *)numbering.ids, numbering.id_count * sizeof(evd_uuid)};
    map.pack_numbers = (struct evd_text){(const char *)numbering.numbers, pins.count * NUMBER_BYTES};
    return map;
}
