#include "document.h"

#include "evidenced/store/bson_walk.h"

bool evd_document_image(const uint8_t *bytes, size_t size_bytes, struct evd_image *ret_image) {
    struct evd_bson_walk walk;
    struct evd_image image = {.bson = bytes, .size_bytes = (uint32_t)size_bytes};
    if (!evd_bson_walk_init(&walk, bytes, size_bytes)) return false;
    for (struct evd_bson_element element; evd_bson_walk_next(&walk, &element);) {
        if (element.key.size_bytes != strlen("version") || strcmp(element.key.bytes, "version") != 0) continue;
        if (element.type != BSON_TYPE_INT64) return false;
        image.version = evd_bson_i64(element.value);
    }
    if (!evd_bson_walk_is_complete(&walk)) return false;
    *ret_image = image;
    return true;
}

bool evd_document_find(struct evd_image image, const char *name, bson_iter_t *ret_field) {
    return bson_iter_init_from_data(ret_field, image.bson, image.size_bytes) && bson_iter_find(ret_field, name);
}

int64_t evd_document_number(struct evd_image image, const char *name) {
    bson_iter_t field;
    if (!evd_document_find(image, name, &field)) return 0;
    return BSON_ITER_HOLDS_DATE_TIME(&field) ? bson_iter_date_time(&field) : bson_iter_int64(&field);
}

const char *evd_document_text(struct evd_image image, const char *name) {
    bson_iter_t field;
    return evd_document_find(image, name, &field) && BSON_ITER_HOLDS_UTF8(&field) ? bson_iter_utf8(&field, NULL) : "";
}

void evd_image_free(struct evd_image image) {
    const union {
        const void *viewed;
        void *owned;
    } bytes = {.viewed = image.bson};
    free(bytes.owned);
}
