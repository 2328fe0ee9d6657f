/*
 * The inventory of a backup: a line "SHA256 SIZE NAME" for each file, then "end COUNT". RocksDB takes a truncated
 * manifest or log for the result of a crash, and would open an incomplete copy without an error.
 * A line "lost NAME" stands for a full text that was already missing or truncated in the store.
 */
#include "files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

enum { READ_BYTES = 16 << 10, LINE_BYTES = 512 };

static const char content_prefix[] = EVD_FILES_DIRECTORY "/", lost_prefix[] = "lost ";

static bool hash_file(int directory, const char *name, char ret_digest[EVD_DIGEST_TEXT_BYTES + 1]) {
    uint8_t bytes[READ_BYTES];
    struct evd_sha256_running running;
    ssize_t count;
    int file = openat(directory, name, O_RDONLY | O_CLOEXEC);
    if (file < 0) return false;
    evd_sha256_begin(&running);
    while ((count = read(file, bytes, sizeof bytes)) > 0)
        evd_sha256_add(&running, bytes, (size_t)count);
    (void)close(file);
    if (count < 0) return false;
    const struct evd_sha256 digest = evd_sha256_so_far(&running);
    for (size_t i = 0; i < EVD_SHA256_BYTES; i++)
        (void)snprintf(ret_digest + 2 * i, 3, "%02x", digest.bytes[i]);
    return true;
}

struct listing {
    const struct evd_session *session;
    rocksdb_readoptions_t *latest;
    const char *directory;
    FILE *out;
    size_t count;
};

typedef bool file_lister(struct listing *listing, int directory, const char *name, int64_t size_bytes);

static bool list_database_file(struct listing *listing, int directory, const char *name, int64_t size_bytes) {
    char digest[EVD_DIGEST_TEXT_BYTES + 1];
    if (strcmp(name, EVD_INVENTORY_NAME) == 0) return true;
    listing->count++;
    return hash_file(directory, name, digest) &&
           fprintf(listing->out, "%s %" PRId64 " %s\n", digest, size_bytes, name) > 0;
}

/* Its digest is in its name. An unfinished upload is not listed, because it may still grow through the hard link. */
static bool list_content(struct listing *listing, int directory, const char *name, int64_t size_bytes) {
    const struct evd_session *session = listing->session;
    int64_t whole_bytes = evd_file_content_size(session->store, session->read_options, name);
    (void)directory;
    if (whole_bytes == 0) whole_bytes = evd_file_content_size(session->store, listing->latest, name);
    if (whole_bytes <= 0 || whole_bytes != size_bytes) return true;
    listing->count++;
    return fprintf(listing->out, "%s %" PRId64 " %s%s\n", name + EVD_UUID_TEXT_BYTES + 1, size_bytes, content_prefix,
                   name) > 0;
}

static bool list_directory(struct listing *listing, const char *path, file_lister *list) {
    struct stat status;
    DIR *stream = opendir(path);
    if (stream == NULL) return errno == ENOENT;
    bool is_listed = true;
    for (const char *name; is_listed && (name = evd_next_name(stream)) != NULL;)
        is_listed = fstatat(dirfd(stream), name, &status, 0) == 0 &&
                    (!S_ISREG(status.st_mode) || list(listing, dirfd(stream), name, status.st_size));
    is_listed = is_listed && errno == 0;
    (void)closedir(stream);
    return is_listed;
}

static enum evd_store_status list_if_lost(void *self, const struct evd_key *key, struct evd_image content) {
    struct listing *listing = self;
    char project[EVD_UUID_TEXT_BYTES + 1], name[LINE_BYTES], path[PATH_MAX];
    struct stat status;
    int64_t size_bytes = evd_document_number(content, "sizeBytes");
    bool is_uploaded =
        evd_document_number(content, "chunkCount") * evd_document_number(content, "chunkBytes") >= size_bytes;
    if (!is_uploaded || size_bytes == 0) return EVD_STORE_OK;
    evd_uuid_format(key->project, project);
    (void)snprintf(name, sizeof name, "%s%s-%.64s", content_prefix, project, evd_document_text(content, "sha256"));
    if (!evd_path_join(listing->directory, name, path)) return EVD_STORE_UNAVAILABLE;
    if (stat(path, &status) == 0 && status.st_size == size_bytes) return EVD_STORE_OK;
    listing->count++;
    return fprintf(listing->out, "%s%s\n", lost_prefix, name) > 0 ? EVD_STORE_OK : EVD_STORE_UNAVAILABLE;
}

static bool list_lost(struct listing *listing) {
    const struct evd_session *session = listing->session;
    enum evd_store_status status = evd_contents_each(session->store, session->read_options, list_if_lost, listing);
    if (status == EVD_STORE_CORRUPT) errno = EIO;
    return status == EVD_STORE_OK;
}

bool evd_inventory_write(const struct evd_session *session, const char *directory) {
    char path[PATH_MAX];
    FILE *out = evd_path_join(directory, EVD_INVENTORY_NAME, path) ? fopen(path, "wxe") : NULL;
    if (out == NULL) return false;
    struct listing listing = {.session = session, .latest = evd_read_options_new(), .directory = directory, .out = out};
    bool is_written = list_directory(&listing, directory, list_database_file) &&
                      evd_path_join(directory, EVD_FILES_DIRECTORY, path) &&
                      list_directory(&listing, path, list_content) && list_lost(&listing) &&
                      fprintf(out, "end %zu\n", listing.count) > 0 && fflush(out) == 0 && fsync(fileno(out)) == 0;
    rocksdb_readoptions_destroy(listing.latest);
    return fclose(out) == 0 && is_written;
}

struct entry {
    const char *digest, *name;
    int64_t size_bytes;
};

/* Splits the line in place. */
static bool entry_parse(char *line, struct entry *ret_entry) {
    char *rest = NULL;
    struct entry entry = {.digest = strtok_r(line, " ", &rest)};
    const char *size = strtok_r(NULL, " ", &rest);
    entry.name = strtok_r(NULL, "\n", &rest);
    if (entry.name == NULL || !evd_text_to_i64(evd_text_from(size), &entry.size_bytes)) return false;
    *ret_entry = entry;
    return true;
}

static bool refuse(const char *name, const char *fault, char ret_message[EVD_EMBEDDED_ERROR_BYTES]) {
    return EVD_REFUSE(
        ret_message,
        "The backup is incomplete or damaged: %.200s %s. Copy it again, or use another. To salvage what is "
        "left, delete its " EVD_INVENTORY_NAME ".",
        name, fault);
}

static void warn_of_damage(const char *name, size_t *damaged_count, char ret_message[EVD_EMBEDDED_ERROR_BYTES]) {
    (void)snprintf(ret_message, EVD_EMBEDDED_ERROR_BYTES,
                   "Damaged full texts in the backup: %zu, such as %.200s. `evidencectl verify` names them; upload "
                   "them again.",
                   ++*damaged_count, name);
}

/* All backups on a disk share a full text's bytes, so refusing for changed ones would refuse every backup. */
static bool check_entry(int directory, const struct entry *entry, size_t *damaged_count,
                        char ret_message[EVD_EMBEDDED_ERROR_BYTES]) {
    char digest[EVD_DIGEST_TEXT_BYTES + 1];
    struct stat status;
    if (fstatat(directory, entry->name, &status, 0) != 0)
        return refuse(entry->name, errno == ENOENT ? "is missing" : "cannot be read", ret_message);
    if (status.st_size != entry->size_bytes) return refuse(entry->name, "has the wrong size", ret_message);
    bool is_read = hash_file(directory, entry->name, digest);
    if (is_read && strcmp(digest, entry->digest) == 0) return true;
    if (strncmp(entry->name, content_prefix, sizeof content_prefix - 1) != 0)
        return refuse(entry->name, is_read ? "has the wrong SHA-256" : "cannot be read", ret_message);
    warn_of_damage(entry->name, damaged_count, ret_message);
    return true;
}

static bool check_entries(int directory, FILE *inventory, char ret_message[EVD_EMBEDDED_ERROR_BYTES]) {
    char line[LINE_BYTES], end[LINE_BYTES];
    struct entry entry;
    for (size_t count = 0, damaged_count = 0; fgets(line, sizeof line, inventory) != NULL; count++) {
        (void)snprintf(end, sizeof end, "end %zu\n", count);
        if (strcmp(line, end) == 0) return true;
        if (strncmp(line, lost_prefix, sizeof lost_prefix - 1) == 0) {
            line[strcspn(line, "\n")] = '\0';
            warn_of_damage(line + sizeof lost_prefix - 1, &damaged_count, ret_message);
            continue;
        }
        if (strchr(line, '\n') == NULL || !entry_parse(line, &entry)) break;
        if (!check_entry(directory, &entry, &damaged_count, ret_message)) return false;
    }
    return refuse(EVD_INVENTORY_NAME, "is truncated or malformed", ret_message);
}

bool evd_embedded_check_backup(const char *backup, char ret_message[EVD_EMBEDDED_ERROR_BYTES]) {
    char path[PATH_MAX];
    int directory = open(backup, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) return EVD_REFUSE(ret_message, "%s cannot be read: %s.", backup, strerrordesc_np(errno));
    FILE *inventory = evd_path_join(backup, EVD_INVENTORY_NAME, path) ? fopen(path, "re") : NULL;
    bool is_usable = true;
    ret_message[0] = '\0';
    if (inventory != NULL) {
        is_usable = check_entries(directory, inventory, ret_message);
        (void)fclose(inventory);
    } else if (errno != ENOENT) {
        is_usable = EVD_REFUSE(ret_message, EVD_INVENTORY_NAME " cannot be read: %s.", strerrordesc_np(errno));
    } else {
        (void)snprintf(ret_message, EVD_EMBEDDED_ERROR_BYTES,
                       "This copy has no " EVD_INVENTORY_NAME ", which backups have since 0.4.0, so it was not checked "
                       "for missing or truncated files.");
    }
    (void)close(directory);
    return is_usable;
}
