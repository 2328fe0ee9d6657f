/* Checks single files, and whole copies. */
#include "check.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/pacer.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <sys/stat.h>
#include <unistd.h>

enum { READ_BYTES = 16 << 10, PACE_BYTES = 256 << 10, LONGEST_REST_US = 50000 };

bool evd_disk_check_fail(struct evd_disk_check *check, enum evd_store_status status, const char *format, ...) {
    char text[PATH_MAX];
    size_t length = 0, path_bytes = strlen(check->directory);
    va_list arguments;
    assert(status != EVD_STORE_OK);
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    char *suffix = strstr(text, ".ldb:"); /* RocksDB reports a missing table under its LevelDB name */
    for (const char *ours = ".sst"; suffix != NULL && *ours != '\0'; ours++)
        *suffix++ = *ours;
    for (const char *at = text; *at != '\0' && strcmp(at, "\n") != 0 && length < sizeof check->message - 1;) {
        if (at > text && at[-1] == ' ' && strncmp(at, check->directory, path_bytes) == 0 && at[path_bytes] == '/') {
            at += path_bytes + 1;
            continue;
        }
        check->message[length++] = (char)(*at >= ' ' && *at <= '~' ? *at : '?'); /* the text may quote damaged bytes */
        at++;
    }
    check->message[length] = '\0';
    check->status = status;
    return false;
}

bool evd_disk_check_fail_read(struct evd_disk_check *check, const char *name) {
    if (errno == ENOENT) return evd_disk_check_fail(check, EVD_STORE_CORRUPT, "%s is missing", name);
    bool is_transient = errno == EMFILE || errno == ENFILE || errno == ENOMEM;
    return evd_disk_check_fail(check, is_transient ? EVD_STORE_UNAVAILABLE : EVD_STORE_CORRUPT, "%s cannot be read: %s",
                               name, strerrordesc_np(errno));
}

bool evd_disk_check_fail_database(struct evd_disk_check *check, const char *error) {
    bool is_transient =
        strstr(error, strerrordesc_np(EMFILE)) != NULL || strstr(error, strerrordesc_np(ENOMEM)) != NULL;
    return evd_disk_check_fail(check, is_transient ? EVD_STORE_UNAVAILABLE : EVD_STORE_CORRUPT, "%s", error);
}

/* While the store is committing, pauses for as long as the check has just worked, which leaves it half of the time. */
static void rest(struct evd_disk_check *check, const struct evd_embedded *store) {
    const int64_t now_us = evd_clock_monotonic_us(store->clock), worked_us = now_us - check->resumed_us;
    const uint64_t commits = store->commits;
    if (check->resumed_us != 0 && commits != check->commits_seen) check->busy_until_us = now_us + EVD_PACER_ACTIVE_US;
    const struct timespec wait = {.tv_nsec = 1000 * (worked_us < LONGEST_REST_US ? worked_us : LONGEST_REST_US)};
    if (now_us < check->busy_until_us) (void)nanosleep(&wait, NULL);
    check->commits_seen = commits;
    check->unpaced_bytes = 0;
    check->resumed_us = evd_clock_monotonic_us(store->clock);
}

bool evd_disk_check_pace(struct evd_disk_check *check, size_t size_bytes) {
    const struct evd_embedded *store = check->yields_to;
    if (store == NULL) return true;
    check->unpaced_bytes += size_bytes;
    if (check->unpaced_bytes >= PACE_BYTES) rest(check, store);
    return !store->is_stopping || evd_disk_check_fail(check, EVD_STORE_UNAVAILABLE, "The daemon is stopping");
}

bool evd_disk_check_hash(struct evd_disk_check *check, const char *name, char ret_digest[EVD_DIGEST_TEXT_BYTES + 1]) {
    char path[PATH_MAX];
    uint8_t bytes[READ_BYTES];
    struct evd_sha256_running running;
    ssize_t count;
    int file = evd_path_join(check->directory, name, path) ? open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;
    if (file < 0) return evd_disk_check_fail_read(check, name);
    (void)posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
    evd_sha256_begin(&running);
    while ((count = read(file, bytes, sizeof bytes)) > 0 && evd_disk_check_pace(check, (size_t)count))
        evd_sha256_add(&running, bytes, (size_t)count);
    bool is_read = count < 0 ? evd_disk_check_fail_read(check, name) : count == 0;
    (void)close(file);
    if (is_read) evd_digest_format(&running, ret_digest);
    return is_read;
}

void evd_digest_format(const struct evd_sha256_running *running, char ret_digest[EVD_DIGEST_TEXT_BYTES + 1]) {
    const struct evd_sha256 digest = evd_sha256_so_far(running);
    for (size_t i = 0; i < EVD_SHA256_BYTES; i++)
        (void)snprintf(ret_digest + 2 * i, 3, "%02x", digest.bytes[i]);
}

bool evd_disk_check_file(struct evd_disk_check *check, const char *name, int64_t size_bytes, const char *digest) {
    char path[PATH_MAX], found[EVD_DIGEST_TEXT_BYTES + 1];
    struct stat status;
    if (!evd_path_join(check->directory, name, path) || stat(path, &status) != 0)
        return evd_disk_check_fail_read(check, name);
    if (!S_ISREG(status.st_mode)) return evd_disk_check_fail(check, EVD_STORE_CORRUPT, "%s is not a file", name);
    if (status.st_size != size_bytes)
        return evd_disk_check_fail(check, EVD_STORE_CORRUPT, "%s has the wrong size", name);
    if (digest == NULL) return true;
    if (!evd_disk_check_hash(check, name, found)) return false;
    return strcmp(found, digest) == 0 ||
           evd_disk_check_fail(check, EVD_STORE_CORRUPT, "%s has the wrong SHA-256", name);
}

const char *evd_content_digest(const char *name) {
    const char *dash = strrchr(name, '-');
    assert(dash != NULL);
    return dash + 1;
}

struct content_walk {
    struct evd_disk_check *check;
    const struct evd_copy *copy;
    const struct evd_database *database;
    rocksdb_readoptions_t *options;
};

/* Checks one full text of a copy. Loading a project stores a content before its chunks, so the file is expected only
 * once its last chunk's record exists. */
static enum evd_store_status check_content(void *self, const struct evd_key *key, struct evd_image content) {
    const struct content_walk *walk = self;
    const struct evd_file_layout *layout = walk->copy->layout;
    char project[EVD_UUID_TEXT_BYTES + 1], name[NAME_MAX];
    int64_t size_bytes = evd_document_number(content, "sizeBytes"), count = evd_document_number(content, "chunkCount");
    if (evd_document_number(content, "fileCount") <= 0 || count <= 0) return EVD_STORE_OK;
    const struct evd_key last = {.project = key->project,
                                 .id = layout->chunk_id(key->id, evd_document_number(content, "begunAt"), count - 1),
                                 .in = layout->chunks};
    struct evd_image chunk;
    enum evd_store_status status = evd_database_get(walk->database, walk->options, EVD_FAMILY_RECORDS, &last, &chunk);
    if (status != EVD_STORE_OK || chunk.size_bytes == 0) return status;
    evd_image_free(chunk);
    evd_uuid_format(key->project, project);
    (void)snprintf(name, sizeof name, EVD_CONTENT_PREFIX "%s-%.64s", project, evd_document_text(content, "sha256"));
    bool is_intact = evd_disk_check_file(walk->check, name, size_bytes, evd_content_digest(name));
    if (walk->check->status == EVD_STORE_UNAVAILABLE) return EVD_STORE_UNAVAILABLE;
    walk->check->status = EVD_STORE_OK;
    walk->copy->visit(walk->copy->self, name, size_bytes, is_intact ? NULL : walk->check->message);
    return EVD_STORE_OK;
}

static bool check_contents(struct evd_disk_check *check, const struct evd_copy *copy,
                           const struct evd_database *database) {
    struct content_walk walk = {.check = check, .copy = copy, .database = database, .options = evd_read_options_new()};
    enum evd_store_status status = evd_contents_each(database, copy->layout, walk.options, check_content, &walk);
    rocksdb_readoptions_destroy(walk.options);
    if (check->status != EVD_STORE_OK) return false;
    return status == EVD_STORE_OK || evd_disk_check_fail(check, status, "The list of full texts cannot be read");
}

static bool check_database(struct evd_disk_check *check, const struct evd_copy *copy, const struct evd_tables *tables) {
    struct evd_disk_cursor cursor = {0};
    int64_t budget_bytes = INT64_MAX;
    if (copy->table_bytes > 0 && !evd_tables_have_size(tables, check, copy->table_bytes)) return false;
    if (rocksdb_get_latest_sequence_number(tables->database.base) < copy->least_sequence)
        return evd_disk_check_fail(check, EVD_STORE_CORRUPT, "The newest .log file lacks the latest commits");
    for (enum evd_family family = 0; family < EVD_FAMILY_COUNT; family++)
        if (!evd_tables_read(tables, check, (struct evd_table_range){.family = family}, &cursor, &budget_bytes))
            return false;
    return true;
}

bool evd_copy_check(struct evd_disk_check *check, const struct evd_copy *copy) {
    char error[EVD_EMBEDDED_ERROR_BYTES];
    struct evd_tables tables;
    assert(check->status == EVD_STORE_OK);
    if (!evd_logs_are_sound(check->directory, error)) return evd_disk_check_fail_database(check, error);
    if (!evd_tables_open(&tables, check, check->directory)) return false;
    bool is_usable = check_database(check, copy, &tables) && check_contents(check, copy, &tables.database);
    evd_tables_close(&tables);
    return is_usable;
}

static void report_content(void *self, const char *name, int64_t size_bytes, const char *damage) {
    struct evd_backup_report *report = self;
    (void)name;
    (void)size_bytes;
    if (damage == NULL) return;
    evd_damage_add(&report->full_texts, damage);
    if (report->listing != NULL) (void)fprintf(report->listing, "%s\n", damage);
}

enum evd_store_status evd_embedded_check_backup(const char *backup, const struct evd_catalogue *catalogue,
                                                struct evd_backup_report *report) {
    char path[PATH_MAX];
    struct evd_disk_check check = {.directory = backup};
    const struct evd_copy copy = {.layout = catalogue->files, .visit = report_content, .self = report};
    if (access(backup, R_OK | X_OK) != 0 || !evd_path_join(backup, EVD_INVENTORY_NAME, path)) {
        (void)evd_disk_check_fail(&check, EVD_STORE_UNAVAILABLE, "The directory cannot be read: %s",
                                  strerrordesc_np(errno));
    } else {
        report->has_inventory = access(path, F_OK) == 0 || errno != ENOENT;
        if ((!report->has_inventory || evd_inventory_check(&check)) && evd_copy_check(&check, &copy))
            return EVD_STORE_OK;
    }
    memcpy(report->failure, check.message, sizeof report->failure);
    return check.status;
}
