/*
 * Brings the stored indexes in line with the catalogue when the store opens, before any commit.
 *
 * Each index has a marker in the metadata family: a digest of its definition, followed during a build by the key of the
 * last indexed record. The marker is written in the same batch as the entries it covers, so a killed build resumes
 * there and no entry is put twice, which RocksDB's single deletion requires.
 *
 * An index that the catalogue lacks or defines differently is dropped, because commits would not maintain it.
 */
#include "internal.h"

#include "evidenced/base/crash.h"

enum { BATCH_ITEMS = 10000, MARKER_KEY_BYTES = 16, COLLECTION_PREFIX_BYTES = 17 };

struct marker {
    struct evd_sha256 definition;
    uint8_t last_record[EVD_RECORD_KEY_BYTES]; /* not stored once the index is complete */
};

struct backfill {
    struct evd_embedded *store;
    const struct evd_embedded_options *options;
    rocksdb_readoptions_t *read;
    rocksdb_iterator_t *records, *stored_entries;
    rocksdb_writebatch_t *batch;
    struct evd_entries entries;
    char marker_key[MARKER_KEY_BYTES]; /* the current index's marker */
    bool changed;
    bool dropped[UINT8_MAX]; /* by index number: entries were deleted */
    char *error;             /* EVD_EMBEDDED_ERROR_BYTES */
};

static rocksdb_column_family_handle_t *index_family(const struct backfill *fill) {
    return fill->store->database.families[EVD_FAMILY_INDEX];
}

/* Checks and frees RocksDB's error message, which is NULL after a success. */
static bool succeeded(const struct backfill *fill, char *message) {
    if (message == NULL) return true;
    (void)EVD_REFUSE(fill->error, "The indexes in %.200s cannot be built: %.250s.", fill->store->directory, message);
    rocksdb_free(message);
    return false;
}

static bool iteration_succeeded(const struct backfill *fill, const rocksdb_iterator_t *iterator) {
    char *message = NULL;
    rocksdb_iter_get_error(iterator, &message);
    return succeeded(fill, message);
}

static bool write_batch(struct backfill *fill) {
    char *message = NULL;
    if (rocksdb_writebatch_count(fill->batch) == 0) return true;
    if (!evd_space_suffices_to_open(&fill->store->space))
        return EVD_REFUSE(fill->error,
                          "The disk that holds %.200s is too full to build indexes. Free space and restart.",
                          fill->store->directory);
    rocksdb_write(fill->store->database.base, fill->store->options.write, fill->batch, &message);
    rocksdb_writebatch_clear(fill->batch);
    EVD_CRASH_POINT(INDEX_WRITTEN);
    fill->changed = true;
    return succeeded(fill, message);
}

static struct evd_sha256 definition_digest(const struct evd_index *index) {
    struct evd_sha256 parts[1 + EVD_STORE_INDEX_PATHS] = {evd_sha256_of(&index->on, sizeof index->on)};
    for (size_t i = 0; i < index->path_count; i++)
        parts[1 + i] = evd_sha256_of(index->paths[i], strlen(index->paths[i]));
    return evd_sha256_of(parts, (1U + index->path_count) * sizeof *parts);
}

static void put_marker(const struct backfill *fill, const struct marker *marker, size_t size_bytes) {
    rocksdb_writebatch_put(fill->batch, fill->marker_key, strlen(fill->marker_key), (const char *)marker, size_bytes);
}

static bool drop_index(struct backfill *fill, uint8_t number) {
    rocksdb_iterator_t *at = fill->stored_entries;
    /* An empty marker matches no definition, so an interrupted drop is repeated. */
    put_marker(fill, &(struct marker){0}, 0);
    for (rocksdb_iter_seek(at, (const char *)&number, 1); rocksdb_iter_valid(at); rocksdb_iter_next(at)) {
        size_t size_bytes = 0;
        const char *entry = rocksdb_iter_key(at, &size_bytes);
        if ((uint8_t)entry[0] != number) break;
        fill->dropped[number] = true;
        rocksdb_writebatch_singledelete_cf(fill->batch, index_family(fill), entry, size_bytes);
        if (rocksdb_writebatch_count(fill->batch) >= BATCH_ITEMS && !write_batch(fill)) return false;
    }
    rocksdb_writebatch_delete(fill->batch, fill->marker_key, strlen(fill->marker_key));
    return iteration_succeeded(fill, at);
}

/* Moves to the first record of `collection` at or after the iterator, in any project. False at the end. */
static bool find_record(rocksdb_iterator_t *at, evd_collection collection, struct evd_key *ret_key) {
    while (rocksdb_iter_valid(at)) {
        size_t size_bytes = 0;
        uint8_t target[EVD_RECORD_KEY_BYTES + 1];
        const uint8_t *key = (const uint8_t *)rocksdb_iter_key(at, &size_bytes);
        if (!evd_record_key_decode(key, size_bytes, ret_key)) {
            rocksdb_iter_next(at);
            continue;
        }
        if (ret_key->in == collection) return true;
        bool next_project = ret_key->in > collection;
        memset(target, UINT8_MAX, sizeof target);
        memcpy(target, key, sizeof ret_key->project);
        if (!next_project) target[COLLECTION_PREFIX_BYTES - 1] = collection;
        rocksdb_iter_seek(at, (const char *)target, next_project ? sizeof target : COLLECTION_PREFIX_BYTES);
    }
    return false;
}

static bool index_record(struct backfill *fill, const struct evd_index *index, const struct evd_key *key) {
    size_t size_bytes = 0;
    const char *document = rocksdb_iter_value(fill->records, &size_bytes);
    switch (evd_entries_of_index(&fill->entries, index, key, document, size_bytes)) {
    case EVD_ENTRIES_OK: break;
    case EVD_ENTRIES_MALFORMED: return true; /* verification reports it; the other records must stay available */
    case EVD_ENTRIES_NO_MEMORY: return EVD_REFUSE(fill->error, "There is no memory to build the indexes.");
    }
    for (size_t i = 0; i < fill->entries.count; i++) {
        const struct evd_entry *entry = &fill->entries.entries[i];
        rocksdb_writebatch_put_cf(fill->batch, index_family(fill), (const char *)fill->entries.bytes + entry->offset,
                                  entry->size_bytes, "", 0);
    }
    return true;
}

static bool checkpoint(struct backfill *fill, const struct evd_index *index, uint64_t records, bool complete) {
    if (!write_batch(fill)) return false;
    if (fill->options->progress != NULL)
        fill->options->progress(fill->options->progress_self, index->name, records, complete);
    return true;
}

static bool build_index(struct backfill *fill, const struct evd_index *index, struct marker *marker, bool resume) {
    struct evd_key key;
    uint64_t records = 0;
    uint8_t start[EVD_RECORD_KEY_BYTES + 1] = {0}; /* the trailing zero sorts just after the last record */
    memcpy(start, marker->last_record, sizeof marker->last_record);
    rocksdb_iter_seek(fill->records, (const char *)start, resume ? sizeof start : 0);
    for (; find_record(fill->records, index->on, &key); rocksdb_iter_next(fill->records)) {
        if (!index_record(fill, index, &key)) return false;
        if (++records % BATCH_ITEMS != 0) continue;
        evd_record_key_encode(&key, marker->last_record);
        put_marker(fill, marker, sizeof *marker);
        if (!checkpoint(fill, index, records, false)) return false;
    }
    if (!iteration_succeeded(fill, fill->records)) return false;
    put_marker(fill, marker, sizeof marker->definition);
    return records == 0 || checkpoint(fill, index, records, true); /* empty indexes share one synced write */
}

/* Builds, rebuilds or drops the index with this number. `index` is the catalogue's definition, or NULL if it has
 * none. */
static bool update_index(struct backfill *fill, uint8_t number, const struct evd_index *index) {
    struct marker marker = {0};
    size_t size_bytes = 0;
    char *message = NULL;
    (void)snprintf(fill->marker_key, sizeof fill->marker_key, "index/%d", number);
    char *stored = rocksdb_get(fill->store->database.base, fill->read, fill->marker_key, strlen(fill->marker_key),
                               &size_bytes, &message);
    bool exists = stored != NULL;
    if (exists && size_bytes <= sizeof marker) memcpy(&marker, stored, size_bytes);
    rocksdb_free(stored);
    if (!succeeded(fill, message)) return false;
    if (index == NULL) return !exists || drop_index(fill, number);
    struct evd_sha256 definition = definition_digest(index);
    if (evd_sha256_equal(&definition, &marker.definition))
        return size_bytes == sizeof definition || build_index(fill, index, &marker, true);
    marker.definition = definition;
    return drop_index(fill, number) && build_index(fill, index, &marker, false);
}

/* Compacts dropped indexes to free their disk space. RocksDB would not, because those key ranges are never written
 * again. */
static void compact_dropped(const struct backfill *fill) {
    for (int number = 0; number < UINT8_MAX; number++) {
        const char first = (char)number, end = (char)(number + 1);
        if (fill->dropped[number] && evd_space_admits(&fill->store->space, 0))
            rocksdb_compact_range_cf(fill->store->database.base, index_family(fill), &first, 1, &end, 1);
    }
}

bool evd_indexes_backfill(struct evd_embedded *store, const struct evd_embedded_options *options,
                          char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    const struct evd_index *by_number[UINT8_MAX] = {0};
    struct evd_database *database = &store->database;
    struct backfill fill = {.store = store,
                            .options = options,
                            .read = evd_read_options_new(),
                            .batch = rocksdb_writebatch_create(),
                            .error = ret_error};
    fill.records = rocksdb_create_iterator_cf(database->base, fill.read, database->families[EVD_FAMILY_RECORDS]);
    fill.stored_entries = rocksdb_create_iterator_cf(database->base, fill.read, index_family(&fill));
    for (size_t i = 0; i < options->catalogue->index_count; i++)
        by_number[options->catalogue->indexes[i].number] = &options->catalogue->indexes[i];
    bool ok = true;
    for (int number = 0; ok && number < UINT8_MAX; number++)
        ok = update_index(&fill, (uint8_t)number, by_number[number]);
    ok = ok && write_batch(&fill);
    evd_entries_done(&fill.entries);
    rocksdb_iter_destroy(fill.stored_entries);
    rocksdb_iter_destroy(fill.records);
    rocksdb_writebatch_destroy(fill.batch);
    rocksdb_readoptions_destroy(fill.read);
    ok = ok && (!fill.changed || evd_database_flush(database, ret_error));
    if (ok) compact_dropped(&fill);
    return ok;
}
