#include "evidenced/base/uuid_map.h"

#include "evidenced/base/uuid_map_digest.h"

/* A bucket is a digital search tree, so that a map far beyond its expected count stays logarithmic. */
struct evd_uuid_map_node {
    evd_uuid key;
    void *value;
    struct evd_uuid_map_node *children[2];
};

void evd_uuid_map_init(struct evd_uuid_map *map, struct evd_arena *arena, size_t expected_count) {
    *map = (struct evd_uuid_map){.arena = arena, .bucket_count = expected_count + 1};
    map->buckets = EVD_NEW_ARRAY(arena, struct evd_uuid_map_node *, map->bucket_count);
}

struct evd_uuid_map evd_uuid_map_of(struct evd_arena *arena, size_t expected_count) {
    struct evd_uuid_map map;
    evd_uuid_map_init(&map, arena, expected_count);
    return map;
}

static struct evd_uuid_map_node **find(const struct evd_uuid_map *map, evd_uuid key) {
    uint32_t hash;
    memcpy(&hash, key.bytes + sizeof key.bytes - sizeof hash, sizeof hash);
    struct evd_uuid_map_node **link = &map->buckets[hash % map->bucket_count];
    for (size_t bits = hash / map->bucket_count; *link != NULL && !evd_uuid_equal((*link)->key, key); bits /= 2)
        link = &(*link)->children[bits % 2];
    return link;
}

void *evd_uuid_map_get(const struct evd_uuid_map *map, evd_uuid key) {
    const struct evd_uuid_map_node *node = *find(map, key);
    return node == NULL ? NULL : node->value;
}

void evd_uuid_map_put(struct evd_uuid_map *map, evd_uuid key, void *value) {
    struct evd_uuid_map_node **link = find(map, key);
    if (*link == NULL) *link = EVD_NEW(map->arena, struct evd_uuid_map_node);
    (*link)->key = key;
    (*link)->value = value;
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

/* The recursion is at most 32 deep, because only the hash's set bits lead to a second child. */
static void digest_tree(const struct evd_uuid_map_node *node, evd_uuid *digest) {
    for (; node != NULL; node = node->children[0]) {
        const struct evd_text key = evd_uuid_part(&node->key);
        const evd_uuid term = evd_uuid_derive("mapKey", &key, 1);
        for (size_t at = 0; at < sizeof digest->bytes; at++)
            digest->bytes[at] ^= term.bytes[at]; /* no key comes twice */
        digest_tree(node->children[1], digest);
    }
}

evd_uuid evd_uuid_map_digest(const struct evd_uuid_map *map) {
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; i < map->bucket_count; i++)
        digest_tree(map->buckets[i], &digest);
    return digest;
}
