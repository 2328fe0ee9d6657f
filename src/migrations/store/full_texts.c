/*
 * Format 4 kept the bytes of chunks in a column family. Each content becomes a file, and then its chunks enter the
 * records in one batch. The family is dropped last, so an interrupted run is repeated and skips what it finished.
 *
 * Needed for stores of releases up to 0.3.0.
 */
#include "store/embedded/files.h"

#include "evidenced/base/crash.h"

#include <assert.h>

enum { REPORTED_FILES = 100 };

struct migration {
    struct evd_embedded *store;
    const struct evd_embedded_options *options;
    rocksdb_readoptions_t *read;
    rocksdb_writebatch_t *batch;
    struct evd_file_writer writer;
    uint64_t file_count;
};

static enum evd_store_status stage_chunk(struct migration *migration, const struct evd_key *key, struct evd_image old,
                                         const char *sha256, int64_t offset) {
    uint8_t key_bytes[EVD_RECORD_KEY_BYTES];
    bson_t *chunk = bson_new_from_data(old.bson, old.size_bytes);
    assert(chunk != NULL); /* evd_database_get parsed it */
    (void)BSON_APPEND_UTF8(chunk, "sha256", sha256);
    if (offset > 0) (void)BSON_APPEND_INT64(chunk, "offset", offset);
    struct evd_image stored = {.bson = bson_get_data(chunk), .size_bytes = chunk->len};
    enum evd_store_status status = evd_file_writer_add(&migration->writer, key, &stored);
    evd_record_key_encode(key, key_bytes);
    if (status == EVD_STORE_OK)
        rocksdb_writebatch_put_cf(migration->batch, migration->store->database.families[EVD_FAMILY_RECORDS],
                                  (const char *)key_bytes, sizeof key_bytes, (const char *)stored.bson,
                                  stored.size_bytes);
    if (stored.bson != bson_get_data(chunk)) evd_image_free(stored);
    bson_destroy(chunk);
    return status;
}

/* A chunk that was already lost stays missing: verification names its file, and an upload repairs it. */
static enum evd_store_status move_chunk(struct migration *migration, const struct evd_key *key, const char *sha256,
                                        int64_t offset) {
    const struct evd_database *database = &migration->store->database;
    struct evd_image moved, old;
    enum evd_store_status status = evd_database_get(database, migration->read, EVD_FAMILY_RECORDS, key, &moved);
    if (status != EVD_STORE_OK) return status;
    evd_image_free(moved);
    if (moved.size_bytes > 0) return EVD_STORE_OK;
    status = evd_database_get(database, migration->read, EVD_FAMILY_CHUNKS, key, &old);
    if (status != EVD_STORE_OK) return status == EVD_STORE_CORRUPT ? EVD_STORE_OK : status;
    if (old.size_bytes > 0) status = stage_chunk(migration, key, old, sha256, offset);
    evd_image_free(old);
    return status;
}

static enum evd_store_status move_content(struct migration *migration, const struct evd_key *key,
                                          struct evd_image content) {
    struct evd_embedded *store = migration->store;
    const struct evd_file_layout *layout = store->base.catalogue->files;
    int64_t count = evd_document_number(content, "chunkCount"), begun_at = evd_document_number(content, "begunAt");
    enum evd_store_status status = evd_space_suffices_to_open(&store->space) ? EVD_STORE_OK : EVD_STORE_FULL;
    rocksdb_writebatch_clear(migration->batch);
    for (int64_t i = 0; i < count && status == EVD_STORE_OK; i++) {
        const struct evd_key chunk = {
            .project = key->project, .id = layout->chunk_id(key->id, begun_at, i), .in = layout->chunks};
        status = move_chunk(migration, &chunk, evd_document_text(content, "sha256"),
                            i * evd_document_number(content, "chunkBytes"));
    }
    enum evd_store_status synced = evd_file_writer_finish(&migration->writer);
    if (status == EVD_STORE_OK) status = synced;
    if (status != EVD_STORE_OK || rocksdb_writebatch_count(migration->batch) == 0) return status;
    char *error = NULL;
    EVD_CRASH_POINT(COMMIT_BEFORE);
    rocksdb_write(store->database.base, store->options.write, migration->batch, &error);
    EVD_CRASH_POINT(COMMIT_AFTER);
    migration->file_count++;
    return evd_read_error_result(error).status;
}

static void report(const struct migration *migration, bool is_complete) {
    const struct evd_embedded_options *options = migration->options;
    if (options->progress != NULL && migration->file_count > 0)
        options->progress(options->progress_self, EVD_FILES_DIRECTORY, migration->file_count, is_complete);
}

static enum evd_store_status move_and_report(void *self, const struct evd_key *key, struct evd_image content) {
    struct migration *migration = self;
    enum evd_store_status status = move_content(migration, key, content);
    if (status == EVD_STORE_OK && migration->file_count % REPORTED_FILES == 0) report(migration, false);
    return status;
}

/* The flush comes first, so that no write-ahead log is needed once the old bytes are gone. */
static bool drop_chunks(struct evd_database *database, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char *error = NULL;
    if (!evd_database_flush(database, ret_error)) return false;
    rocksdb_drop_column_family(database->base, database->families[EVD_FAMILY_CHUNKS], &error);
    rocksdb_column_family_handle_destroy(database->families[EVD_FAMILY_CHUNKS]);
    database->families[EVD_FAMILY_CHUNKS] = NULL;
    if (error == NULL) return true;
    (void)EVD_REFUSE(ret_error, "The old copies of the full texts cannot be deleted: %s.", error);
    rocksdb_free(error);
    return false;
}

bool evd_files_migrate(struct evd_embedded *store, const struct evd_embedded_options *options,
                       char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    struct evd_database *database = &store->database;
    if (database->families[EVD_FAMILY_CHUNKS] == NULL || store->base.catalogue->files == NULL) return true;
    struct migration migration = {.store = store,
                                  .options = options,
                                  .read = evd_read_options_new(),
                                  .batch = rocksdb_writebatch_create(),
                                  .writer.store = store};
    enum evd_store_status status =
        evd_contents_each(database, store->base.catalogue->files, migration.read, move_and_report, &migration);
    rocksdb_writebatch_destroy(migration.batch);
    rocksdb_readoptions_destroy(migration.read);
    if (status != EVD_STORE_OK)
        return EVD_REFUSE(
            ret_error, "The full texts in %.300s cannot be moved into files: the store is %s. The next start resumes.",
            store->directory, evd_store_status_name(status));
    report(&migration, true);
    return drop_chunks(database, ret_error);
}
