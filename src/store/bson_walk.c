#include "evidenced/store/bson_walk.h"

const uint8_t *evd_bson_walk_measure(struct evd_bson_walk walk) {
    const size_t size_bytes = (size_t)(walk.end - walk.document) + 1;
    bson_iter_t iter;
    if (!bson_iter_init_from_data_at_offset(&iter, walk.document, size_bytes, (uint32_t)(walk.next - walk.document), 0))
        return NULL;
    return iter.next_off > iter.off && iter.next_off < size_bytes ? walk.document + iter.next_off : NULL;
}
