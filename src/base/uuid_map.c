/*
 * Open addressing with linear probing. A slot holds its key, so a lookup in a large map costs one cache miss. An
 * outgrown array stays in the arena.
 */
#include "evidenced/base/uuid_map.h"

#include "evidenced/base/uuid_map_digest.h"

enum { FEWEST_SLOTS = 4, MOST_FIRST_SLOTS = 64, FAST_GROWTH = 4 };

struct slot {
    evd_uuid key;
    void *value; /* NULL: the slot is free */
};

struct evd_uuid_table {
    struct slot *slots;
    size_t slot_count, expected_slot_count; /* powers of two */
    size_t used_count;
};

/* Stands in a slot for a value of NULL. */
static char null_value;

static size_t capacity_of(size_t slot_count) {
    return slot_count / 4 * 3;
}

void evd_uuid_map_init(struct evd_uuid_map *map, struct evd_arena *arena, size_t expected_count) {
    struct evd_uuid_table *table = EVD_NEW(arena, struct evd_uuid_table);
    size_t count = FEWEST_SLOTS;
    while (capacity_of(count) < expected_count && count <= SIZE_MAX / 2)
        count *= 2;
    table->expected_slot_count = count;
    table->slot_count = count < MOST_FIRST_SLOTS ? count : MOST_FIRST_SLOTS;
    table->slots = EVD_NEW_ARRAY(arena, struct slot, table->slot_count);
    *map = (struct evd_uuid_map){.arena = arena, .table = table};
}

struct evd_uuid_map evd_uuid_map_of(struct evd_arena *arena, size_t expected_count) {
    struct evd_uuid_map map;
    evd_uuid_map_init(&map, arena, expected_count);
    return map;
}

/* Every byte counts, because a client may choose ids that differ only in a few. */
static size_t hash_of(evd_uuid key) {
    static const uint64_t multiplier = 0x9E3779B97F4A7C15U;
    uint64_t halves[2], hash = 0;
    memcpy(halves, key.bytes, sizeof halves);
    for (size_t i = 0; i < 2; i++) {
        hash = (hash ^ halves[i]) * multiplier;
        hash ^= hash >> 32;
    }
    return hash * multiplier >> 32;
}

/* The slot that has the key, or else the free one for it. */
static struct slot *find(const struct evd_uuid_table *table, evd_uuid key) {
    const size_t mask = table->slot_count - 1;
    size_t at = hash_of(key) & mask;
    while (table->slots[at].value != NULL && !evd_uuid_equal(table->slots[at].key, key))
        at = (at + 1) & mask;
    return &table->slots[at];
}

static void grow(struct evd_uuid_table *table, struct evd_arena *arena) {
    const struct evd_uuid_table old = *table;
    const size_t count = old.slot_count * (old.slot_count * FAST_GROWTH <= old.expected_slot_count ? FAST_GROWTH : 2);
    table->slots = EVD_NEW_ARRAY(arena, struct slot, count);
    table->slot_count = count;
    for (const struct slot *slot = old.slots; slot < old.slots + old.slot_count; slot++)
        if (slot->value != NULL) *find(table, slot->key) = *slot;
}

void *evd_uuid_map_get(const struct evd_uuid_map *map, evd_uuid key) {
    void *value = find(map->table, key)->value;
    return value == &null_value ? NULL : value;
}

void evd_uuid_map_put(struct evd_uuid_map *map, evd_uuid key, void *value) {
    struct evd_uuid_table *table = map->table;
    struct slot *slot = find(table, key);
    if (slot->value == NULL && table->used_count == capacity_of(table->slot_count)) {
        grow(table, map->arena);
        slot = find(table, key);
    }
    table->used_count += slot->value == NULL;
    *slot = (struct slot){.key = key, .value = value == NULL ? &null_value : value};
}

void *evd_uuid_map_ensure(struct evd_uuid_map *map, evd_uuid key, size_t value_bytes) {
    void *value = evd_uuid_map_get(map, key);
    if (value != NULL) return value;
    value = evd_arena_alloc(map->arena, value_bytes);
    evd_uuid_map_put(map, key, value);
    return value;
}

bool evd_uuid_map_add(struct evd_uuid_map *set, evd_uuid key) {
    if (evd_uuid_map_get(set, key) != NULL) return false;
    evd_uuid_map_put(set, key, set);
    return true;
}

evd_uuid evd_uuid_map_digest(const struct evd_uuid_map *map) {
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; map->table != NULL && i < map->table->slot_count; i++) {
        if (map->table->slots[i].value == NULL) continue;
        const struct evd_text key = evd_uuid_part(&map->table->slots[i].key);
        const evd_uuid term = evd_uuid_derive("mapKey", &key, 1);
        for (size_t at = 0; at < sizeof digest.bytes; at++)
            digest.bytes[at] ^= term.bytes[at]; /* no key comes twice */
    }
    return digest;
}
