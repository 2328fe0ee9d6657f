#include "evidenced/runtime/kept_images.h"

#include "evidenced/base/limits.h"
#include "evidenced/base/uuid_map.h"
#include "runtime/private.h"

#include <assert.h>

enum { MOST_BYTES = 16 * EVD_MIB, EXPECTED_RECORDS = 2048 };

struct evd_kept_images {
    struct evd_arena arena;
    struct evd_uuid_map *by_id[EVD_COLLECTION_OUTSIDE]; /* struct evd_image; NULL: the collection is not kept */
};

struct evd_kept_images *evd_kept_images_new(struct evd_arena *owner) {
    struct evd_kept_images *kept = EVD_NEW(owner, struct evd_kept_images);
    evd_arena_init_child(&kept->arena, owner, SIZE_MAX);
    return kept;
}

void evd_kept_images_done(struct evd_kept_images *kept) {
    evd_arena_done(&kept->arena);
}

void evd_reader_keep_images(struct evd_call *call, evd_collection in) {
    struct evd_kept_images *kept = call->reads->kept_images;
    assert(kept != NULL && in < EVD_COLLECTION_OUTSIDE);
    if (kept->by_id[in] != NULL) return;
    const struct evd_uuid_map map = evd_uuid_map_of(&kept->arena, EXPECTED_RECORDS);
    kept->by_id[in] = evd_arena_copy(&kept->arena, &map, sizeof map);
}

/* NULL unless records like this one are kept. */
static struct evd_uuid_map *map_of(const struct evd_call *call, struct evd_key key) {
    const struct evd_kept_images *kept = call->reads->kept_images;
    return kept != NULL && key.in < EVD_COLLECTION_OUTSIDE && evd_uuid_equal(key.project, call->ids.project)
               ? kept->by_id[key.in]
               : NULL;
}

static struct evd_image image_copy(struct evd_image image, struct evd_arena *arena) {
    if (image.size_bytes > 0) image.bson = evd_arena_copy(arena, image.bson, image.size_bytes);
    return image;
}

bool evd_kept_image_get(struct evd_call *call, struct evd_key key, struct evd_image *ret_image) {
    const struct evd_uuid_map *map = map_of(call, key);
    const struct evd_image *image = map == NULL ? NULL : evd_uuid_map_get(map, key.id);
    if (image == NULL) return false;
    /* A decoded record points into its image, and may outlast the long read. */
    *ret_image = image_copy(*image, evd_call_arena(call));
    return true;
}

void evd_kept_image_put(struct evd_call *call, struct evd_key key, struct evd_image image) {
    struct evd_uuid_map *map = map_of(call, key);
    if (map == NULL || map->arena->held_bytes + image.size_bytes > MOST_BYTES) return;
    *EVD_UUID_MAP_ENSURE(map, key.id, struct evd_image) = image_copy(image, map->arena);
}
