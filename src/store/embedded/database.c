/*
 * RocksDB's options and handles, and the check that a directory holds an evidenced store.
 *
 * The column family `default` holds the key "format". A directory is accepted if it is empty, or has a RocksDB database
 * with that key. A database without the key is accepted only if it is empty, as after an interrupted first start. One
 * with unexpected column families is first opened read-only, so that refusing it changes nothing.
 */
#include "files.h"

#include "evidenced/base/array.h"
#include "evidenced/base/limits.h"
#include "evidenced/base/text.h"
#include "evidenced/base/thread.h"

#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

enum {
    HEADERS_ONLY = 5, /* RocksDB's InfoLogLevel HEADER_LEVEL */
    OPEN_FILES = 1024,
    LOG_FILES = 4,
    BACKGROUND_JOBS = 2,
    WRITE_BUFFERS = 3,
    BLOOM_BITS = 10,
    RECORDS_BLOCK_BYTES = 16 << 10,
    RECORDS_PER_RESTART = 4,
    BUFFER_BYTES_PER_BUCKET = 512,
    BURST_BYTES = 256 << 10,
    FORMAT_TEXT_BYTES = 24,
    MOST_FAMILIES = 16,
};

static const char *const family_names[EVD_FAMILY_COUNT] = {"default", "records", "index", "chunks"};
static const char format_key[] = "format";

/* The index has a small memtable. An index that is used as a queue collects tombstones at its front, which every scan
 * steps over until a flush removes them. */
static const uint64_t index_buffer_bytes = 8 * EVD_MIB;

static rocksdb_options_t *options_new(uint64_t buffer_bytes, rocksdb_block_based_table_options_t *table) {
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_options_set_write_buffer_size(options, buffer_bytes);
    rocksdb_options_set_max_write_buffer_number(options, WRITE_BUFFERS);
    rocksdb_options_set_compression(options, rocksdb_lz4_compression);
    rocksdb_options_set_level_compaction_dynamic_level_bytes(options, 1);
    rocksdb_options_set_block_based_table_factory(options, table);
#ifdef EVD_TEST
    /* A compaction would rewrite, from the cache, a table that the test has damaged. */
    rocksdb_options_set_disable_auto_compactions(options, getenv("EVIDENCED_TEST_KEEP_TABLES") != NULL);
#endif
    return options;
}

/* Index and filter blocks are partitioned. One for a whole file would not fit in a shard of the cache, and would be
 * read and decompressed again for every key. */
static rocksdb_block_based_table_options_t *table_new(rocksdb_cache_t *cache) {
    rocksdb_block_based_table_options_t *table = rocksdb_block_based_options_create();
    rocksdb_block_based_options_set_block_cache(table, cache);
    rocksdb_block_based_options_set_cache_index_and_filter_blocks(table, 1);
    rocksdb_block_based_options_set_cache_index_and_filter_blocks_with_high_priority(table, 1);
    rocksdb_block_based_options_set_pin_l0_filter_and_index_blocks_in_cache(table, 1);
    rocksdb_block_based_options_set_pin_top_level_index_and_filter(table, 1);
    rocksdb_block_based_options_set_index_type(table, rocksdb_block_based_table_index_type_two_level_index_search);
    rocksdb_block_based_options_set_partition_filters(table, 1);
    return table;
}

/* An export reads records by random ids, and mostly waits for memory while it finds them. Blocks of four times the
 * default size keep the index and the cache's own table small. More restart points keep the search in a block short. */
static rocksdb_block_based_table_options_t *records_table_new(rocksdb_cache_t *cache) {
    rocksdb_block_based_table_options_t *table = table_new(cache);
    rocksdb_block_based_options_set_filter_policy(table, rocksdb_filterpolicy_create_bloom_full(BLOOM_BITS));
    rocksdb_block_based_options_set_block_size(table, RECORDS_BLOCK_BYTES);
    rocksdb_block_based_options_set_block_restart_interval(table, RECORDS_PER_RESTART);
    return table;
}

/* A sync of the log waits for whatever the disk is doing, so flushes and compactions write in short bursts, each after
 * the one before has reached the disk. No rate limiter: that of RocksDB 7.8 can leave a compaction waiting for ever. */
static void limit_background_writes(rocksdb_options_t *options) {
    char *error = NULL;
    /* Closing a log would free all its preallocated space at once. The C API has no setters for these two options. */
    rocksdb_get_options_from_string(options, "allow_fallocate=false;strict_bytes_per_sync=true", options, &error);
    assert(error == NULL);
    rocksdb_options_set_writable_file_max_buffer_size(options, BURST_BYTES);
    rocksdb_options_set_bytes_per_sync(options, BURST_BYTES);
}

/* Starts a new manifest at every flush and compaction. An old one would retain erased names, in the keys of old
 * tables. */
static void renew_manifests(rocksdb_options_t *options) {
    char *unknown_option = NULL;
    rocksdb_options_set_max_manifest_file_size(options, 1);
    /* From 10.8, RocksDB raises that limit in proportion to the manifest's size. Older versions reject this option. */
    rocksdb_get_options_from_string(options, "max_manifest_space_amp_pct=0", options, &unknown_option);
    rocksdb_free(unknown_option);
}

/* One thread for flushes and one for compactions, for the whole process. They yield the CPU to Saves. */
static void start_background_threads(void) {
    rocksdb_env_t *system = rocksdb_create_default_env();
    evd_thread_give_way(true);
    rocksdb_env_set_high_priority_background_threads(system, BACKGROUND_JOBS / 2);
    rocksdb_env_set_background_threads(system, BACKGROUND_JOBS / 2);
    evd_thread_give_way(false);
    rocksdb_env_destroy(system);
}

void evd_database_options_init(struct evd_database_options *options, uint64_t write_buffer_bytes,
                               uint64_t block_cache_bytes) {
    uint64_t buffer_bytes = write_buffer_bytes / 4;
    start_background_threads();
    options->cache = rocksdb_cache_create_lru(block_cache_bytes);
    options->table = table_new(options->cache);
    options->records_table = records_table_new(options->cache);
    options->all = options_new(index_buffer_bytes, options->table);
    limit_background_writes(options->all);
    rocksdb_options_set_db_write_buffer_size(options->all, write_buffer_bytes); /* one budget for all families */
    rocksdb_options_set_max_total_wal_size(options->all, write_buffer_bytes); /* bounds the recovery time at start-up */
    rocksdb_options_set_max_background_jobs(options->all, BACKGROUND_JOBS);
    rocksdb_options_set_max_open_files(options->all, OPEN_FILES);
    rocksdb_options_set_keep_log_file_num(options->all, LOG_FILES);
    rocksdb_options_set_max_log_file_size(options->all, 4 * EVD_MIB);
    /* RocksDB aborts when it writes to its text LOG after a write to it failed. Headers are written only at opening. */
    rocksdb_options_set_info_log_level(options->all, HEADERS_ONLY);
    renew_manifests(options->all);
    /* Otherwise a log that recovery read nothing from stays for six hours, and a purge waits for it. */
    rocksdb_options_set_delete_obsolete_files_period_micros(options->all, 0);
    options->records = options_new(buffer_bytes, options->records_table);
    /* Commands read records only by key. A hash memtable saves a third of a Save's CPU time over the skip list. */
    rocksdb_options_set_prefix_extractor(options->records, rocksdb_slicetransform_create_noop());
    rocksdb_options_set_hash_link_list_rep(options->records, buffer_bytes / BUFFER_BYTES_PER_BUCKET + 1);
    rocksdb_options_set_allow_concurrent_memtable_write(options->all, 0);    /* the hash memtable lacks it */
    rocksdb_options_set_enable_write_thread_adaptive_yield(options->all, 0); /* spinning cannot outlast a sync */
    options->index = options_new(index_buffer_bytes, options->table);
    options->chunks = options_new(buffer_bytes, options->records_table);
    rocksdb_options_set_disable_auto_compactions(options->chunks, 1); /* on damage, it would stop all writes */
    options->write = rocksdb_writeoptions_create();
    rocksdb_writeoptions_set_sync(options->write, 1);
}

void evd_database_options_done(struct evd_database_options *options) {
    rocksdb_writeoptions_destroy(options->write);
    rocksdb_options_destroy(options->chunks);
    rocksdb_options_destroy(options->index);
    rocksdb_options_destroy(options->records);
    rocksdb_options_destroy(options->all);
    rocksdb_block_based_options_destroy(options->records_table);
    rocksdb_block_based_options_destroy(options->table);
    rocksdb_cache_destroy(options->cache);
}

rocksdb_readoptions_t *evd_read_options_new(void) {
    rocksdb_readoptions_t *options = rocksdb_readoptions_create();
    rocksdb_readoptions_set_total_order_seek(options, 1);
    /* The store never deletes ranges. Before 8.5.2, the code that handles them loses the error of an iterator that
     * steps into an unreadable table, and skips the rest of that level (RocksDB's change 11782). */
    rocksdb_readoptions_set_ignore_range_deletions(options, 1);
    return options;
}

enum evd_store_status evd_database_get(const struct evd_database *database, const rocksdb_readoptions_t *options,
                                       enum evd_family family, const struct evd_key *key, struct evd_image *ret_image) {
    uint8_t name[EVD_RECORD_KEY_BYTES];
    size_t size_bytes = 0;
    char *error = NULL;
    evd_record_key_encode(key, name);
    char *value = rocksdb_get_cf(database->base, options, database->families[family], (const char *)name, sizeof name,
                                 &size_bytes, &error);
    if (error != NULL) return evd_read_error_result(error).status;
    if (value == NULL) *ret_image = (struct evd_image){0};
    if (value == NULL || evd_document_image((const uint8_t *)value, size_bytes, ret_image)) return EVD_STORE_OK;
    free(value);
    return EVD_STORE_CORRUPT;
}

/* Turns RocksDB's error message into one for the operator, frees it, and returns false. */
static bool refuse_by_rocksdb(char ret_error[EVD_EMBEDDED_ERROR_BYTES], const char *directory, char *said) {
    if (strstr(said, "lock hold by current process") != NULL)
        (void)EVD_REFUSE(ret_error, "The store in %s is already open in this process.", directory);
    else if (strstr(said, "While lock file") != NULL)
        (void)EVD_REFUSE(ret_error, "The store in %s is in use by another process.", directory);
    else if (strstr(said, "ahead of WALs") != NULL)
        (void)EVD_REFUSE(ret_error,
                         "A write-ahead log in %.200s ends before the flushed data (%.100s). Restore a backup, or "
                         "salvage this directory with evidenced --restore.",
                         directory, said);
    else
        (void)EVD_REFUSE(ret_error, "The store in %s cannot be opened: %s.", directory, said);
    rocksdb_free(said);
    return false;
}

/* May a directory without a database hold this file? True for leftovers of an interrupted creation, and lost+found. */
static bool may_be_there_before_us(const char *name) {
    static const char *const beginnings[] = {"LOG", "LOCK", "IDENTITY", "MANIFEST-", "OPTIONS-", "lost+found"};
    size_t size_bytes = strlen(name);
    if (size_bytes > 6 && strcmp(name + size_bytes - 6, ".dbtmp") == 0) return true;
    if (size_bytes > 4 && strcmp(name + size_bytes - 4, ".log") == 0) return true;
    for (size_t i = 0; i < EVD_COUNT_OF(beginnings); i++)
        if (strncmp(name, beginnings[i], strlen(beginnings[i])) == 0) return true;
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

const char *evd_next_name(DIR *stream) {
    errno = 0;
    // The stream is this thread's alone, and readdir_r is deprecated.
    // cppcheck-suppress readdirCalled
    const struct dirent *entry = readdir(stream);
    return entry == NULL ? NULL : entry->d_name;
}

enum found { FOUND_NOTHING, FOUND_DATABASE, FOUND_STRANGERS, FOUND_UNREADABLE };

static enum found directory_look(const char *directory) {
    DIR *stream = opendir(directory);
    if (stream == NULL) return FOUND_UNREADABLE;
    enum found found = FOUND_NOTHING;
    for (const char *name; (name = evd_next_name(stream)) != NULL;) {
        if (strcmp(name, "CURRENT") == 0) {
            found = FOUND_DATABASE;
            break;
        }
        if (!may_be_there_before_us(name)) found = FOUND_STRANGERS;
    }
    (void)closedir(stream);
    return found;
}

static bool is_empty(rocksdb_t *base, rocksdb_column_family_handle_t *const *families, size_t count) {
    rocksdb_readoptions_t *options = evd_read_options_new();
    bool empty = true;
    for (size_t i = 0; i < count && empty; i++) {
        rocksdb_iterator_t *iterator = rocksdb_create_iterator_cf(base, options, families[i]);
        rocksdb_iter_seek_to_first(iterator);
        char *error = NULL;
        rocksdb_iter_get_error(iterator, &error);
        empty = error == NULL && !rocksdb_iter_valid(iterator);
        rocksdb_free(error);
        rocksdb_iter_destroy(iterator);
    }
    rocksdb_readoptions_destroy(options);
    return empty;
}

enum format { FORMAT_OURS, FORMAT_OLDER, FORMAT_NONE, FORMAT_REFUSED };

/* Classifies an open database by its format key. For FORMAT_REFUSED, ret_error says why. */
static enum format format_check(rocksdb_t *base, rocksdb_column_family_handle_t *const *families, size_t count,
                                const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    size_t size_bytes = 0;
    uint64_t format = 0;
    char *said = NULL;
    rocksdb_readoptions_t *options = evd_read_options_new();
    char *value = rocksdb_get_cf(base, options, families[0], format_key, sizeof format_key - 1, &size_bytes, &said);
    rocksdb_readoptions_destroy(options);
    if (said != NULL) return refuse_by_rocksdb(ret_error, directory, said), FORMAT_REFUSED;
    bool known = value != NULL && evd_text_to_u64((struct evd_text){value, size_bytes}, &format);
    bool absent = value == NULL;
    rocksdb_free(value);
    if (known && format >= EVD_EMBEDDED_OLDEST_FORMAT && format <= EVD_EMBEDDED_FORMAT)
        return format >= EVD_EMBEDDED_FLOOR_FORMAT ? FORMAT_OURS : FORMAT_OLDER;
    if (absent && is_empty(base, families, count)) return FORMAT_NONE;
    if (known && format > EVD_EMBEDDED_FORMAT)
        (void)EVD_REFUSE(
            ret_error,
            "The store in %s was written by a newer version of this program (format %ju; this one reads up "
            "to %d).",
            directory, (uintmax_t)format, EVD_EMBEDDED_FORMAT);
    else if (known && format > 0)
        (void)EVD_REFUSE(
            ret_error,
            "The store in %s was written by a version before the first release (format %ju; this one reads "
            "from %d). Start with another directory.",
            directory, (uintmax_t)format, EVD_EMBEDDED_OLDEST_FORMAT);
    else
        (void)EVD_REFUSE(ret_error, "%s holds a database that is not an evidenced store.", directory);
    return FORMAT_REFUSED;
}

/* Only format 4 has the family of chunks. */
static bool are_our_families(char *const *names, size_t count) {
    size_t known = 0;
    for (size_t i = 0; i < count; i++)
        for (size_t family = 0; family < count && family < EVD_FAMILY_COUNT; family++)
            known += strcmp(names[i], family_names[family]) == 0;
    return count >= EVD_FAMILY_CHUNKS && known == count;
}

static bool has_chunks(const struct evd_database_options *options, const char *directory) {
    char *said = NULL;
    size_t count = 0;
    char **names = rocksdb_list_column_families(options->all, directory, &count, &said);
    rocksdb_list_column_families_destroy(names, count);
    rocksdb_free(said); /* opening reports the error, unless the store is new */
    return count > EVD_FAMILY_CHUNKS;
}

/* Opens only the named column families, read-only. */
static rocksdb_t *open_read_only(const struct evd_database_options *options, const char *directory,
                                 const char *const *names, size_t count, rocksdb_column_family_handle_t **ret_families,
                                 char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    const rocksdb_options_t *family_options[MOST_FAMILIES];
    char *said = NULL;
    for (size_t i = 0; i < count; i++)
        family_options[i] = options->all;
    rocksdb_t *base = rocksdb_open_for_read_only_column_families(options->all, directory, (int)count, names,
                                                                 family_options, ret_families, 0, &said);
    if (said != NULL) (void)refuse_by_rocksdb(ret_error, directory, said);
    return base;
}

/* Checks the format of a database with unexpected column families, without writing. It may be newer, another program's,
 * or half created. */
static bool look_read_only(const struct evd_database_options *options, const char *directory, char *const *names,
                           size_t count, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    rocksdb_column_family_handle_t *families[MOST_FAMILIES];
    if (count > MOST_FAMILIES)
        return EVD_REFUSE(ret_error, "%s holds a database that is not an evidenced store.", directory);
    rocksdb_t *base = open_read_only(options, directory, (const char *const *)names, count, families, ret_error);
    if (base == NULL) return false;
    enum format format = format_check(base, families, count, directory, ret_error);
    for (size_t i = 0; i < count; i++)
        rocksdb_column_family_handle_destroy(families[i]);
    rocksdb_close(base);
    return format != FORMAT_REFUSED;
}

static bool directory_check(const struct evd_database_options *options, const char *directory, bool may_create,
                            bool *ret_exists, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char *said = NULL;
    size_t count = 0;
    switch (directory_look(directory)) {
    case FOUND_UNREADABLE:
        return EVD_REFUSE(ret_error, "The directory %s cannot be read: %s.", directory, strerrordesc_np(errno));
    case FOUND_STRANGERS:
        return EVD_REFUSE(ret_error, "%s holds other files and no store; name an empty directory.", directory);
    case FOUND_NOTHING:
        *ret_exists = false;
        return may_create || EVD_REFUSE(ret_error, "%s holds no store.", directory);
    case FOUND_DATABASE: break;
    }
    char **names = rocksdb_list_column_families(options->all, directory, &count, &said);
    if (said != NULL) return refuse_by_rocksdb(ret_error, directory, said);
    bool fine = are_our_families(names, count) || look_read_only(options, directory, names, count, ret_error);
    rocksdb_list_column_families_destroy(names, count);
    *ret_exists = true;
    return fine;
}

bool evd_database_write_format(struct evd_database *database, const struct evd_database_options *options, int format,
                               const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char text[FORMAT_TEXT_BYTES], *said = NULL;
    int size = snprintf(text, sizeof text, "%d", format);
    rocksdb_put(database->base, options->write, format_key, sizeof format_key - 1, text, (size_t)size, &said);
    return said == NULL || refuse_by_rocksdb(ret_error, directory, said);
}

bool evd_database_flush(struct evd_database *database, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    rocksdb_flushoptions_t *options = rocksdb_flushoptions_create();
    char *said = NULL;
    rocksdb_flushoptions_set_wait(options, 1);
    for (int family = 0; family < EVD_FAMILY_COUNT && said == NULL; family++)
        if (database->families[family] != NULL)
            rocksdb_flush_cf(database->base, options, database->families[family], &said);
    rocksdb_flushoptions_destroy(options);
    if (said == NULL) return true;
    (void)EVD_REFUSE(ret_error, "The store cannot flush to disk: %s.", said);
    rocksdb_free(said);
    return false;
}

/* Opens the database with this WAL recovery mode. Returns RocksDB's error message, or NULL. */
static char *open_in_mode(struct evd_database *database, const struct evd_database_options *options,
                          const char *directory, int recovery_mode) {
    const rocksdb_options_t *family_options[EVD_FAMILY_COUNT] = {options->all, options->records, options->index,
                                                                 options->chunks};
    int count = has_chunks(options, directory) ? EVD_FAMILY_COUNT : EVD_FAMILY_CHUNKS;
    char *message = NULL;
    rocksdb_options_set_wal_recovery_mode(options->all, recovery_mode);
    if (evd_database_is_read_only(database))
        message = evd_database_open_read_only(database, options, directory);
    else
        database->base = rocksdb_open_column_families(options->all, directory, count, family_names, family_options,
                                                      database->families, &message);
    rocksdb_options_set_wal_recovery_mode(options->all, rocksdb_point_in_time_recovery);
    return message;
}

/* After a full disk cuts a log write short, RocksDB flushes the families one by one. A kill in between leaves one
 * family "ahead of" a log that lacks only an unacknowledged commit. Ignoring that tail is safe unless later commits
 * follow. */
static char *open_and_recover(struct evd_database *database, const struct evd_database_options *options,
                              const char *directory) {
    char *message = open_in_mode(database, options, directory, rocksdb_point_in_time_recovery);
    if (message == NULL || strstr(message, "ahead of WALs") == NULL || !evd_newest_log_is_torn(directory))
        return message;
    char *second = open_in_mode(database, options, directory, rocksdb_tolerate_corrupted_tail_records_recovery);
    if (second == NULL) {
        rocksdb_free(message);
        return NULL;
    }
    rocksdb_free(second);
    return message;
}

bool evd_database_add_chunks(struct evd_database *database, const struct evd_database_options *options,
                             const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char *said = NULL;
    if (database->families[EVD_FAMILY_CHUNKS] != NULL) return true;
    rocksdb_column_family_handle_t *chunks =
        rocksdb_create_column_family(database->base, options->chunks, family_names[EVD_FAMILY_CHUNKS], &said);
    if (said != NULL) return refuse_by_rocksdb(ret_error, directory, said);
    database->families[EVD_FAMILY_CHUNKS] = chunks;
    return true;
}

bool evd_database_open(struct evd_database *database, const struct evd_database_options *options, const char *directory,
                       bool may_create, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    bool exists = false;
    if (!directory_check(options, directory, may_create, &exists, ret_error)) return false;
    rocksdb_options_set_create_if_missing(options->all, !exists);
    rocksdb_options_set_create_missing_column_families(options->all, may_create);
    struct evd_database opened = {0};
    char *said = open_and_recover(&opened, options, directory);
    if (said != NULL) return refuse_by_rocksdb(ret_error, directory, said);
    switch (format_check(opened.base, opened.families, EVD_FAMILY_CHUNKS, directory, ret_error)) {
    case FORMAT_OURS:
    case FORMAT_OLDER: break;
    case FORMAT_NONE:
        /* Flush the format key at once. If a damaged log lost it, the store would look like another program's. */
        if (may_create &&
            evd_database_write_format(&opened, options, EVD_EMBEDDED_FLOOR_FORMAT, directory, ret_error) &&
            evd_database_flush(&opened, ret_error))
            break;
        if (!may_create) (void)EVD_REFUSE(ret_error, "%s holds no store.", directory);
        evd_database_close(&opened);
        return false;
    case FORMAT_REFUSED: evd_database_close(&opened); return false;
    }
    *database = opened;
    return true;
}

/* Takes the lock that a read-only handle does not. The sync keeps that handle from showing a commit that a power cut
 * could undo. */
static FILE *lock_and_sync(const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char path[PATH_MAX];
    const struct flock whole = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    FILE *lock = evd_path_join(directory, "LOCK", path) ? fopen(path, "ae") : NULL;
    if (lock != NULL && fcntl(fileno(lock), F_OFD_SETLK, &whole) == 0 && syncfs(fileno(lock)) == 0) return lock;
    if (errno == EAGAIN)
        (void)EVD_REFUSE(ret_error, "The store in %s is in use by another process.", directory);
    else
        (void)EVD_REFUSE(ret_error, "The store in %s cannot be opened: %s.", directory, strerrordesc_np(errno));
    if (lock != NULL) (void)fclose(lock);
    return NULL;
}

static bool needs_no_upgrade(const struct evd_database *database, const char *directory,
                             char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    enum format format = format_check(database->base, database->families, EVD_FAMILY_CHUNKS, directory, ret_error);
    if (format == FORMAT_REFUSED) return false;
    return (format == FORMAT_OURS && database->families[EVD_FAMILY_CHUNKS] == NULL) ||
           EVD_REFUSE(ret_error, "The disk that holds %s has too little space left to upgrade the store.", directory);
}

bool evd_database_open_on_full_disk(struct evd_database *database, const struct evd_database_options *options,
                                    const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    if (directory_look(directory) != FOUND_DATABASE)
        return EVD_REFUSE(ret_error, "The disk that holds %s has too little space left to create a store.", directory);
    struct evd_database opened = {.read_only_lock = lock_and_sync(directory, ret_error)};
    if (opened.read_only_lock == NULL) return false;
    char *message = open_and_recover(&opened, options, directory);
    bool is_open = message == NULL ? needs_no_upgrade(&opened, directory, ret_error)
                                   : refuse_by_rocksdb(ret_error, directory, message);
    if (is_open)
        *database = opened;
    else
        evd_database_close(&opened);
    return is_open;
}

bool evd_database_open_family(struct evd_database *database, const struct evd_database_options *options,
                              const char *directory, enum evd_family family, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    const char *names[] = {family_names[EVD_FAMILY_META], family_names[family]};
    rocksdb_column_family_handle_t *handles[2] = {NULL, NULL};
    size_t count = family != EVD_FAMILY_CHUNKS || has_chunks(options, directory) ? 2 : 1;
    struct evd_database opened = {.base = open_read_only(options, directory, names, count, handles, ret_error)};
    if (opened.base == NULL) return false;
    opened.families[EVD_FAMILY_META] = handles[0];
    opened.families[family] = handles[1];
    enum format format = format_check(opened.base, handles, count, directory, ret_error);
    if (format == FORMAT_OURS || format == FORMAT_OLDER) {
        *database = opened;
        return true;
    }
    if (format == FORMAT_NONE) (void)EVD_REFUSE(ret_error, "%s holds no store.", directory);
    evd_database_close(&opened);
    return false;
}

char *evd_database_open_read_only(struct evd_database *database, const struct evd_database_options *options,
                                  const char *directory) {
    const rocksdb_options_t *of_families[] = {options->all, options->records, options->index, options->chunks};
    char *error = NULL;
    database->base = rocksdb_open_for_read_only_column_families(
        options->all, directory, has_chunks(options, directory) ? EVD_FAMILY_COUNT : EVD_FAMILY_CHUNKS, family_names,
        of_families, database->families, 0, &error);
    return error;
}

uint64_t evd_database_format(const struct evd_database *database, char **error) {
    size_t size_bytes = 0;
    uint64_t format = 0;
    rocksdb_readoptions_t *options = evd_read_options_new();
    char *value = rocksdb_get(database->base, options, format_key, sizeof format_key - 1, &size_bytes, error);
    rocksdb_readoptions_destroy(options);
    bool is_known = value != NULL && evd_text_to_u64((struct evd_text){value, size_bytes}, &format);
    rocksdb_free(value);
    return is_known ? format : 0;
}

bool evd_database_read_format(const struct evd_database *database, const char *directory, int *ret_format,
                              char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char *said = NULL;
    uint64_t format = evd_database_format(database, &said);
    if (said != NULL) return refuse_by_rocksdb(ret_error, directory, said);
    assert(format <= EVD_EMBEDDED_FORMAT); /* opening checked it */
    *ret_format = (int)format;
    return true;
}

/* RocksDB drops a log once every column family has flushed newer data. It deletes the file only when it next looks for
 * obsolete files, which closing does. */
bool evd_database_forget_logs(struct evd_database *database, const struct evd_database_options *options,
                              const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    int format = 0;
    if (!evd_database_read_format(database, directory, &format, ret_error) ||
        !evd_database_write_format(database, options, format, directory, ret_error) ||
        !evd_database_flush(database, ret_error))
        return false;
    evd_database_close(database);
    return evd_database_open(database, options, directory, false, ret_error);
}

void evd_database_close(struct evd_database *database) {
    for (int family = 0; family < EVD_FAMILY_COUNT && database->base != NULL; family++)
        if (database->families[family] != NULL) rocksdb_column_family_handle_destroy(database->families[family]);
    if (database->base != NULL) rocksdb_close(database->base);
    if (database->read_only_lock != NULL) (void)fclose(database->read_only_lock);
    *database = (struct evd_database){0};
}
