/* Lists all records, whatever their project and collection. */
#include "internal.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"
#include "evidenced/store/transfer.h"

static bool add_record(struct evd_record_batch *batch, const rocksdb_iterator_t *at, struct evd_arena *arena) {
    size_t key_bytes = 0, value_bytes = 0, i = batch->count++;
    const char *key = rocksdb_iter_key(at, &key_bytes), *value = rocksdb_iter_value(at, &value_bytes);
    return value_bytes <= EVD_LIMIT_DOCUMENT_BYTES &&
           evd_record_key_decode((const uint8_t *)key, key_bytes, &batch->keys[i]) &&
           evd_document_image(evd_arena_copy(arena, value, value_bytes), value_bytes, &batch->images[i]);
}

/* The one that stands on the lower key; NULL: both have ended. A key of the wrong size is found by add_record. */
static rocksdb_iterator_t *earlier(rocksdb_iterator_t *a, rocksdb_iterator_t *b) {
    size_t a_bytes = 0, b_bytes = 0;
    if (!rocksdb_iter_valid(a)) return rocksdb_iter_valid(b) ? b : NULL;
    if (!rocksdb_iter_valid(b)) return a;
    const char *a_key = rocksdb_iter_key(a, &a_bytes), *b_key = rocksdb_iter_key(b, &b_bytes);
    return memcmp(a_key, b_key, a_bytes < b_bytes ? a_bytes : b_bytes) <= 0 ? a : b;
}

struct evd_store_result evd_embedded_list(struct evd_store *store, struct evd_key after, struct evd_arena *arena,
                                          struct evd_record_batch *batch) {
    struct evd_session session = {0};
    uint8_t start[EVD_RECORD_KEY_BYTES + 1] = {0}; /* the extra byte sorts it just after that key */
    char *error = NULL;
    bool intact = true;
    if (!evd_session_begin(&session, (struct evd_embedded *)store, EVD_READ_SNAPSHOT, INT64_MIN))
        return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    evd_record_key_encode(&after, start);
    const struct evd_database *database = &session.store->database;
    rocksdb_iterator_t *at, *records = evd_records_iterator(&session);
    rocksdb_iterator_t *chunks =
        rocksdb_create_iterator_cf(database->base, session.read_options, database->families[EVD_FAMILY_CHUNKS]);
    rocksdb_iter_seek(records, (const char *)start, sizeof start);
    rocksdb_iter_seek(chunks, (const char *)start, sizeof start);
    batch->count = 0;
    for (size_t bytes = 0; (at = earlier(records, chunks)) != NULL; rocksdb_iter_next(at)) {
        intact = add_record(batch, at, arena);
        if (!intact) break;
        bytes += batch->images[batch->count - 1].size_bytes;
        if (batch->count == EVD_RECORD_BATCH || bytes > EVD_RECORD_BATCH_BYTES) break;
    }
    rocksdb_iter_get_error(records, &error);
    if (error == NULL) rocksdb_iter_get_error(chunks, &error);
    rocksdb_iter_destroy(chunks);
    rocksdb_iter_destroy(records);
    evd_session_end(&session);
    struct evd_store_result result = evd_read_error_result(error);
    return intact ? result : evd_store_status_result(EVD_STORE_CORRUPT);
}
