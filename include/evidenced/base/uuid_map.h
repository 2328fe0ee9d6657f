/* A hash map from UUID to pointer, in an arena. */
#ifndef EVIDENCED_BASE_UUID_MAP_H
#define EVIDENCED_BASE_UUID_MAP_H

#include "evidenced/base/arena.h"
#include "evidenced/base/uuid.h"

struct evd_uuid_map {
    struct evd_arena *arena;
    struct evd_uuid_table *table; /* copies of the map share it */
};

/** An empty map. It holds any number of entries. `expected_count` only lets it grow in fewer steps. */
void evd_uuid_map_init(struct evd_uuid_map *map, struct evd_arena *arena, size_t expected_count);

/** The same as a value. */
struct evd_uuid_map evd_uuid_map_of(struct evd_arena *arena, size_t expected_count);

/** The value of `key`, or NULL. */
void *evd_uuid_map_get(const struct evd_uuid_map *map, evd_uuid key);

/** Add or replace an entry. Borrows `value`. */
void evd_uuid_map_put(struct evd_uuid_map *map, evd_uuid key, void *value);

/** The value of `key`. If there is none, it adds a zeroed one, in the map's arena. */
#define EVD_UUID_MAP_ENSURE(map, key, type) ((type *)evd_uuid_map_ensure((map), (key), sizeof(type)))

void *evd_uuid_map_ensure(struct evd_uuid_map *map, evd_uuid key, size_t value_bytes);

/** For a map that is only a set of keys. Returns whether the key is new. */
bool evd_uuid_map_add(struct evd_uuid_map *set, evd_uuid key);

#endif
