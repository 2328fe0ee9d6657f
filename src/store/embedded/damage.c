/*
 * Records unrepaired damage: one small file in STORE/.damage for each damaged file, with the cause. It is outside the
 * database, which may be what is damaged. Copies leave it out, so a restored store starts without any. The next check
 * replaces an entry that could not be written.
 */
#include "check.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define DAMAGE_DIRECTORY ".damage"

static bool entry_path(const struct evd_embedded *store, const char *name, char ret_path[PATH_MAX]) {
    const char *slash = strrchr(name, '/');
    return snprintf(ret_path, PATH_MAX, "%s/" DAMAGE_DIRECTORY "/%s", store->directory,
                    slash == NULL ? name : slash + 1) < PATH_MAX;
}

static DIR *open_entries(const struct evd_embedded *store) {
    char path[PATH_MAX];
    return evd_path_join(store->directory, DAMAGE_DIRECTORY, path) ? opendir(path) : NULL;
}

void evd_damage_add(struct evd_damage *damage, const char *message) {
    if (damage->file_count++ == 0) (void)snprintf(damage->message, sizeof damage->message, "%s", message);
}

void evd_damage_record(const struct evd_embedded *store, const char *name, const char *message) {
    char path[PATH_MAX];
    if (evd_path_join(store->directory, DAMAGE_DIRECTORY, path)) (void)mkdir(path, 0700);
    FILE *entry = entry_path(store, name, path) ? fopen(path, "we") : NULL;
    if (entry == NULL) return;
    (void)fprintf(entry, "%s\n", message);
    (void)fclose(entry);
}

void evd_damage_clear(const struct evd_embedded *store, const char *name) {
    char path[PATH_MAX];
    if (entry_path(store, name, path)) (void)unlink(path);
}

bool evd_damage_is_recorded(const struct evd_embedded *store, const char *name) {
    char path[PATH_MAX];
    return entry_path(store, name, path) && access(path, F_OK) == 0;
}

void evd_damage_review(const struct evd_embedded *store, evd_uuid project) {
    char content[PATH_MAX], id[EVD_UUID_TEXT_BYTES + 1];
    DIR *stream = open_entries(store);
    if (stream == NULL) return;
    evd_uuid_format(project, id);
    rocksdb_readoptions_t *latest = evd_read_options_new();
    for (const char *name; (name = evd_next_name(stream)) != NULL;) {
        struct evd_disk_check check = {.directory = store->directory};
        int64_t size_bytes = evd_file_content_size(store, latest, name);
        bool is_repaired = size_bytes > 0 && strncmp(name, id, EVD_UUID_TEXT_BYTES) == 0 &&
                           evd_path_join(EVD_FILES_DIRECTORY, name, content) &&
                           evd_disk_check_file(&check, content, size_bytes, evd_content_digest(name));
        if (size_bytes == 0 || is_repaired) evd_damage_clear(store, name);
    }
    rocksdb_readoptions_destroy(latest);
    (void)closedir(stream);
}

static void read_entry(const struct evd_embedded *store, const char *name, char ret_message[EVD_DAMAGE_MESSAGE_BYTES]) {
    char path[PATH_MAX];
    FILE *entry = entry_path(store, name, path) ? fopen(path, "re") : NULL;
    if (entry == NULL || fgets(ret_message, EVD_DAMAGE_MESSAGE_BYTES, entry) == NULL)
        (void)snprintf(ret_message, EVD_DAMAGE_MESSAGE_BYTES, "%.150s is damaged", name);
    // NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): fgets and snprintf terminate the text
    ret_message[strcspn(ret_message, "\n")] = '\0';
    if (entry != NULL) (void)fclose(entry);
}

void evd_embedded_damage(struct evd_store *base, struct evd_damage *damage) {
    const struct evd_embedded *store = (struct evd_embedded *)base;
    DIR *stream = open_entries(store);
    if (stream == NULL) return;
    for (const char *name; (name = evd_next_name(stream)) != NULL;) {
        if (name[0] == '.') continue;
        if (damage->file_count++ == 0 || strcmp(name, EVD_DATABASE_DAMAGE) == 0)
            read_entry(store, name, damage->message);
    }
    (void)closedir(stream);
}
