/*
 * The inventory of a backup. RocksDB takes a truncated manifest or log for the result of a crash, and would open an
 * incomplete copy without an error.
 *
 *   version 2           absent in version 1
 *   SHA256 SIZE NAME    a file. No other line has three fields: scripts pass these to sha256sum
 *   lost NAME           a full text that was already damaged or missing
 *   sum SHA256          of the lines above; since version 2
 *   end COUNT           of the lines above
 */
#include "check.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

enum { VERSION = 2, LINE_BYTES = 512 };

static const char version_prefix[] = "version ", lost_prefix[] = "lost ";

static bool starts_with(const char *line, const char *prefix) {
    return strncmp(line, prefix, strlen(prefix)) == 0;
}

static void count_line(struct evd_inventory *inventory, const char *line) {
    evd_sha256_add(&inventory->digest, line, strlen(line));
    inventory->count++;
}

static void format_sum(const struct evd_inventory *inventory, char ret_line[LINE_BYTES]) {
    char digest[EVD_DIGEST_TEXT_BYTES + 1];
    evd_digest_format(&inventory->digest, digest);
    (void)snprintf(ret_line, LINE_BYTES, "sum %s\n", digest);
}

/* Appends a line. evd_inventory_close detects a failed write. */
static void add_line(struct evd_inventory *inventory, const char *line) {
    count_line(inventory, line);
    (void)fputs(line, inventory->file);
}

static void add_file(struct evd_inventory *inventory, const char *name, int64_t size_bytes, const char *digest) {
    char line[LINE_BYTES];
    (void)snprintf(line, sizeof line, "%s %" PRId64 " %s\n", digest, size_bytes, name);
    add_line(inventory, line);
}

void evd_inventory_add_content(struct evd_inventory *inventory, const char *name, int64_t size_bytes, bool is_intact) {
    char line[LINE_BYTES];
    if (is_intact) {
        add_file(inventory, name, size_bytes, evd_content_digest(name));
    } else {
        (void)snprintf(line, sizeof line, "%s%s\n", lost_prefix, name);
        add_line(inventory, line);
    }
}

static bool add_database_file(struct evd_inventory *inventory, struct evd_disk_check *check, int directory,
                              const char *name) {
    char digest[EVD_DIGEST_TEXT_BYTES + 1];
    struct stat status;
    if (fstatat(directory, name, &status, 0) != 0) return evd_disk_check_fail_read(check, name);
    if (!S_ISREG(status.st_mode) || strcmp(name, EVD_INVENTORY_NAME) == 0) return true;
    if (!evd_disk_check_hash(check, name, digest)) return false;
    if (strstr(name, ".sst") != NULL) inventory->table_bytes += (uint64_t)status.st_size;
    add_file(inventory, name, status.st_size, digest);
    return true;
}

static bool fail_write(struct evd_disk_check *check) {
    return evd_disk_check_fail(check, evd_write_error_status(errno), EVD_INVENTORY_NAME " cannot be written: %s",
                               strerrordesc_np(errno));
}

static struct evd_inventory open_file(const char *directory, const char *mode) {
    char path[PATH_MAX];
    struct evd_inventory inventory = {0};
    evd_sha256_begin(&inventory.digest);
    if (evd_path_join(directory, EVD_INVENTORY_NAME, path)) inventory.file = fopen(path, mode);
    return inventory;
}

bool evd_inventory_open(struct evd_inventory *inventory, struct evd_disk_check *check) {
    char line[LINE_BYTES];
    *inventory = open_file(check->directory, "wxe");
    DIR *stream = inventory->file == NULL ? NULL : opendir(check->directory);
    if (stream == NULL) return fail_write(check);
    (void)snprintf(line, sizeof line, "%s%d\n", version_prefix, VERSION);
    add_line(inventory, line);
    bool is_listed = true;
    for (const char *name; is_listed && (name = evd_next_name(stream)) != NULL;)
        is_listed = add_database_file(inventory, check, dirfd(stream), name);
    if (is_listed && errno != 0) is_listed = fail_write(check);
    (void)closedir(stream);
    return is_listed;
}

bool evd_inventory_close(struct evd_inventory *inventory, struct evd_disk_check *check) {
    char line[LINE_BYTES];
    FILE *file = inventory->file;
    if (file == NULL) return false;
    format_sum(inventory, line);
    add_line(inventory, line);
    bool is_written = fprintf(file, "end %zu\n", inventory->count) > 0 && fflush(file) == 0 && ferror(file) == 0 &&
                      fsync(fileno(file)) == 0;
    is_written = fclose(file) == 0 && is_written;
    return check->status == EVD_STORE_OK && (is_written || fail_write(check));
}

static bool fail_malformed(struct evd_disk_check *check) {
    return evd_disk_check_fail(check, EVD_STORE_CORRUPT, EVD_INVENTORY_NAME " is truncated or malformed");
}

/* Reads a line and normalises its ending, which an editor or a transfer may have changed. The inventory's checksum
 * covers the original lines. */
static bool read_line(FILE *file, char line[LINE_BYTES]) {
    if (fgets(line, LINE_BYTES, file) == NULL) return false;
    char *end = strchr(line, '\n');
    if (end == NULL) return false;
    while (end > line && strchr(" \t\r", end[-1]) != NULL)
        end--;
    memcpy(end, "\n", sizeof "\n");
    return true;
}

/* Checks the inventory's own checksum and line count. This comes first, so that no file is blamed for a damaged
 * inventory. */
static bool check_itself(struct evd_inventory *inventory, struct evd_disk_check *check) {
    char line[LINE_BYTES], expected[LINE_BYTES];
    bool needs_sum = false, follows_sum = false;
    for (; read_line(inventory->file, line); count_line(inventory, line)) {
        bool is_version = inventory->count == 0 && starts_with(line, version_prefix);
        if (is_version && strtoul(line + strlen(version_prefix), NULL, 10) > VERSION)
            return evd_disk_check_fail(check, EVD_STORE_UNAVAILABLE,
                                       EVD_INVENTORY_NAME " was written by a newer version");
        needs_sum |= is_version || starts_with(line, "sum ");
        (void)snprintf(expected, sizeof expected, "end %zu\n", inventory->count);
        if (strcmp(line, expected) == 0 && follows_sum == needs_sum) return true;
        format_sum(inventory, expected);
        follows_sum = strcmp(line, expected) == 0;
    }
    return fail_malformed(check);
}

/* Checks the file that one line of the inventory lists. Modifies the line. */
static bool check_line(struct evd_disk_check *check, char *line) {
    char *rest = NULL;
    int64_t size_bytes = 0;
    if (starts_with(line, version_prefix) || starts_with(line, lost_prefix) || starts_with(line, "sum ")) return true;
    const char *digest = strtok_r(line, " ", &rest), *size = strtok_r(NULL, " ", &rest),
               *name = strtok_r(NULL, "\n", &rest);
    if (name == NULL || !evd_text_to_i64(evd_text_from(size), &size_bytes)) return fail_malformed(check);
    return evd_disk_check_file(check, name, size_bytes, starts_with(name, EVD_CONTENT_PREFIX) ? NULL : digest);
}

bool evd_inventory_check(struct evd_disk_check *check) {
    char line[LINE_BYTES];
    struct evd_inventory inventory = open_file(check->directory, "re");
    if (inventory.file == NULL) return evd_disk_check_fail_read(check, EVD_INVENTORY_NAME);
    bool is_complete =
        check_itself(&inventory, check) && (fseek(inventory.file, 0, SEEK_SET) == 0 || fail_malformed(check));
    for (size_t i = 0; is_complete && i < inventory.count; i++)
        is_complete = read_line(inventory.file, line) ? check_line(check, line) : fail_malformed(check);
    (void)fclose(inventory.file);
    return is_complete;
}
