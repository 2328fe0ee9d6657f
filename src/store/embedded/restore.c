/*
 * A store made of a copy.
 *
 * RocksDB opens a copy whose log is damaged up to there. But it writes out each family by itself, and refuses when one
 * of them was written out past the damage: then the families would not be of one moment. The records are one family and
 * the index is made of them. So they are read alone, as they were at some moment, and written into a new store, with
 * every chunk that can be read. Verification names a file whose chunks were lost.
 *
 * (With atomic_flush all families would be written out together. But once a compaction has met a full disk, RocksDB 7.8
 * fails at the next such writing out, and may hang when it is closed.)
 */
#include "internal.h"

#include "evidenced/base/limits.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

static const size_t batch_bytes = 4 * EVD_MIB;
static const uint64_t write_buffer_bytes = 256 * EVD_MIB, block_cache_bytes = 32 * EVD_MIB;

/* What an earlier restore left. */

static bool is_itself(const char *name) {
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

static bool holds_files_alone(DIR *stream) {
    struct stat is;
    for (const char *name; (name = evd_next_name(stream)) != NULL;)
        if (!is_itself(name) && (fstatat(dirfd(stream), name, &is, AT_SYMLINK_NOFOLLOW) != 0 || !S_ISREG(is.st_mode)))
            return false;
    return errno == 0;
}

static bool delete_files(DIR *stream) {
    rewinddir(stream);
    for (const char *name; (name = evd_next_name(stream)) != NULL;)
        if (!is_itself(name) && unlinkat(dirfd(stream), name, 0) != 0) return false;
    return errno == 0;
}

/* A restore makes a directory with files in it. Whatever else stands there is somebody's. */
static bool discard(const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    int file = open(directory, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (file < 0 && errno == ENOENT) return true;
    DIR *stream = file < 0 ? NULL : fdopendir(file);
    bool ours = stream != NULL && holds_files_alone(stream);
    bool gone = ours && delete_files(stream) && rmdir(directory) == 0;
    int error = errno;
    if (stream != NULL)
        (void)closedir(stream);
    else if (file >= 0)
        (void)close(file);
    if (!ours) return EVD_REFUSE(ret_error, "%s was not created by a restore; move it away first.", directory);
    return gone || EVD_REFUSE(ret_error, "%s, which an earlier restore left, cannot be deleted: %s.", directory,
                              strerrordesc_np(error));
}

/* The records, written anew. */

static bool delete_oldest_log(const char *directory) {
    char oldest[NAME_MAX + 1] = "";
    DIR *stream = opendir(directory);
    if (stream == NULL) return false;
    for (const char *name; (name = evd_next_name(stream)) != NULL;)
        if (evd_is_log(name) && (oldest[0] == '\0' || strtoull(name, NULL, 10) < strtoull(oldest, NULL, 10)))
            (void)snprintf(oldest, sizeof oldest, "%s", name);
    bool deleted = oldest[0] != '\0' && unlinkat(dirfd(stream), oldest, 0) == 0;
    (void)closedir(stream);
    return deleted;
}

struct rewriting {
    struct evd_database_options options;
    const char *from;
    struct evd_database to;
    rocksdb_writebatch_t *batch;
    bool has_deleted_log;
};

static bool write_batch(struct rewriting *rewriting, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char *said = NULL;
    rocksdb_write(rewriting->to.base, rewriting->options.write, rewriting->batch, &said);
    rocksdb_writebatch_clear(rewriting->batch);
    if (said == NULL) return true;
    (void)EVD_REFUSE(ret_error, "The records cannot be rewritten: %s.", said);
    rocksdb_free(said);
    return false;
}

static bool add_record(struct rewriting *rewriting, enum evd_family family, const rocksdb_iterator_t *at) {
    size_t key_bytes = 0, value_bytes = 0;
    const char *key = rocksdb_iter_key(at, &key_bytes), *value = rocksdb_iter_value(at, &value_bytes);
    struct evd_key named;
    struct evd_image image;
    if (!evd_record_key_decode((const uint8_t *)key, key_bytes, &named) ||
        !evd_document_image((const uint8_t *)value, value_bytes, &image))
        return false;
    rocksdb_writebatch_put_cf(rewriting->batch, rewriting->to.families[family], key, key_bytes, value, value_bytes);
    return true;
}

static bool add_records(struct rewriting *rewriting, enum evd_family family, rocksdb_iterator_t *at,
                        char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char *said = NULL;
    for (rocksdb_iter_seek_to_first(at); rocksdb_iter_valid(at); rocksdb_iter_next(at)) {
        size_t size_bytes = 0;
        if (!add_record(rewriting, family, at)) return EVD_REFUSE(ret_error, "A record is corrupt.");
        (void)rocksdb_writebatch_data(rewriting->batch, &size_bytes);
        if (size_bytes >= batch_bytes && !write_batch(rewriting, ret_error)) return false;
    }
    rocksdb_iter_get_error(at, &said);
    if (said == NULL) return write_batch(rewriting, ret_error) && evd_database_flush(&rewriting->to, ret_error);
    (void)EVD_REFUSE(ret_error, "The records cannot be read: %s.", said);
    rocksdb_free(said);
    return false;
}

static bool copy_family(struct rewriting *rewriting, enum evd_family family, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    struct evd_database from;
    if (!evd_database_open_family(&from, &rewriting->options, rewriting->from, family, ret_error)) return false;
    bool is_copied = true;
    if (from.families[family] != NULL) {
        rocksdb_readoptions_t *options = evd_read_options_new();
        rocksdb_iterator_t *at = rocksdb_create_iterator_cf(from.base, options, from.families[family]);
        is_copied = add_records(rewriting, family, at, ret_error);
        rocksdb_iter_destroy(at);
        rocksdb_readoptions_destroy(options);
    }
    evd_database_close(&from);
    return is_copied;
}

/* A family that was written out past the damage needs neither the damaged log nor those before it. */
static bool copy_past_damage(struct rewriting *rewriting, enum evd_family family,
                             char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    while (!copy_family(rewriting, family, ret_error)) {
        if (strstr(ret_error, family == EVD_FAMILY_CHUNKS ? "ahead of WALs in CF chunks"
                                                          : "ahead of WALs in CF records") == NULL ||
            !delete_oldest_log(rewriting->from))
            return false;
        rewriting->has_deleted_log = true;
    }
    return true;
}

/* Chunks may be in logs on both sides of the damage, so they are read before and after any log is deleted. */
static bool copy_families(struct rewriting *rewriting, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    bool has_chunks = copy_family(rewriting, EVD_FAMILY_CHUNKS, ret_error);
    if (!copy_past_damage(rewriting, EVD_FAMILY_RECORDS, ret_error)) return false;
    return (has_chunks && !rewriting->has_deleted_log) || copy_past_damage(rewriting, EVD_FAMILY_CHUNKS, ret_error);
}

static bool rewrite(const char *from, const char *to, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    struct rewriting rewriting = {.from = from, .batch = rocksdb_writebatch_create()};
    evd_database_options_init(&rewriting.options, write_buffer_bytes, block_cache_bytes);
    bool written = mkdir(to, 0700) == 0 && evd_database_open(&rewriting.to, &rewriting.options, to, true, ret_error) &&
                   copy_families(&rewriting, ret_error);
    evd_database_close(&rewriting.to);
    evd_database_options_done(&rewriting.options);
    rocksdb_writebatch_destroy(rewriting.batch);
    return written;
}

/* Restoring. */

/* Opened once it needs no recovery any more. */
static bool opens(const struct evd_embedded_options *options, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    struct evd_embedded_options damaged_too = *options;
    damaged_too.leaves_out_damaged = true;
    struct evd_store *opened = evd_embedded_open(&damaged_too, ret_error);
    if (opened != NULL) evd_store_close(opened);
    return opened != NULL;
}

/* Why the copy does not open stays the answer, unless its records can be had. */
static bool rescue(const struct evd_embedded_options *options, const char *damaged,
                   char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    if (strstr(ret_error, "ahead of WALs") == NULL || rename(options->directory, damaged) != 0 ||
        !rewrite(damaged, options->directory, ignored) || !opens(options, ignored))
        return false;
    (void)discard(damaged, ignored); /* the next restore tries again */
    return !EVD_REFUSE(ret_error, "A log is damaged; the records that can be read were written into a new store.");
}

bool evd_embedded_restore(const struct evd_embedded_options *options, const char *from,
                          char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char damaged[PATH_MAX];
    ret_error[0] = '\0';
    if (snprintf(damaged, sizeof damaged, "%s.damaged", options->directory) >= (int)sizeof damaged)
        return EVD_REFUSE(ret_error, "The path %.200s… is too long.", options->directory);
    return discard(options->directory, ret_error) && discard(damaged, ret_error) &&
           evd_embedded_copy(from, options->directory, ret_error) &&
           (opens(options, ret_error) || rescue(options, damaged, ret_error));
}
