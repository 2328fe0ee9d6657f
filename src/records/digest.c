#include "evidenced/records/digest.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/table_key.h"
#include "evidenced/records/bson.h"

evd_uuid evd_digest_with(evd_uuid earlier, const struct evd_type *type, const void *record, struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_image image = evd_bson_encode(type, record, scratch);
    const struct evd_text parts[] = {
        evd_text_from(type->name), evd_uuid_part(&earlier), {(const char *)image.bson, image.size_bytes}};
    const evd_uuid digest = evd_table_key(parts, EVD_COUNT_OF(parts));
    evd_arena_rewind(scratch, mark);
    return digest;
}
