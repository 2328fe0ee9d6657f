/*
 * Restoring: a backup becomes the store of a data directory that has none yet, and is opened once to prove it. No
 * daemon has the directory meanwhile: a service manager may start one at any time, which would make itself an empty
 * store.
 *
 * Every restore, also one made with other tools, is recorded in each project before any request is served.
 */
#include "daemon_call.h"
#include "daemon_integrity.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/directory.h"
#include "evidenced/base/random.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/commands/sign_in.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/store/embedded.h"
#include "evidenced/store/transfer.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PATH_BYTES = 4096, EXIT_DAMAGED = 6 };

static int failed(char *ret_error, const char *what, const char *why) {
    (void)snprintf(ret_error, EVD_DAEMON_ERROR_BYTES, "%.300s: %.440s", what, why);
    return 1;
}

static bool run(struct evd_runtime *runtime, const struct evd_command *command, evd_uuid project, void *request,
                char *ret_error) {
    enum evd_outcome_code code = evd_daemon_call(runtime, command, project, request);
    if (code == EVD_CLOCK_DRIFT)
        return evd_daemon_fail(ret_error, "The store has records that are dated in the future. If this machine's clock "
                                          "is right, restore the store with `evidencectl restore --redate`.");
    return code == EVD_OK || evd_daemon_fail(ret_error, "The store's restore history cannot be updated (%s): %s",
                                             command->name, evd_outcome_entry_of(code)->detail);
}

static struct evd_restore restore_of(const struct evd_config *config, enum evd_restore_reason reason) {
    struct evd_text passwords = evd_config_text(config, EVD_CONFIG_RESTORED_PASSWORDS);
    struct evd_text access = evd_config_text(config, EVD_CONFIG_RESTORED_ACCESS);
    return (struct evd_restore){.id = evd_uuid_random(evd_random_system()),
                                .reason = reason,
                                .holds_access = !evd_text_equal(access, EVD_TEXT("open")),
                                .clears_passwords = evd_text_equal(passwords, EVD_TEXT("clear"))};
}

static void append_password_note(const struct evd_restore *restore, char message[EVD_DAEMON_ERROR_BYTES]) {
    size_t size_bytes = strlen(message);
    if (!restore->has_accounts) return;
    (void)snprintf(
        message + size_bytes, EVD_DAEMON_ERROR_BYTES - size_bytes, "%s%s", size_bytes > 0 ? " " : "",
        restore->clears_passwords
            ? "All passwords were cleared: people need a sign-in link."
            : "The backup's passwords work again, except any named above. To clear them all, run `evidencectl "
              "store restored --clear-passwords` while no daemon runs.");
}

static bool record_restore(struct evd_runtime *runtime, struct evd_restore *restore, char *ret_error) {
    struct evd_check_page page = {0};
    do {
        if (!run(runtime, &evd_list_checks, evd_uuid_nil(), &page, ret_error)) return false;
        for (size_t i = 0; i < page.count; i++)
            if (!run(runtime, &evd_record_restore, page.items[i].id, restore, ret_error)) return false;
    } while (page.count == EVD_PROJECT_PAGE);
    /* The backup may hold sessions and links that have since been ended or used. */
    return run(runtime, &evd_replace_sign_in_key, evd_uuid_nil(), restore, ret_error);
}

/* `backup` is NULL for a store that other tools have restored in place. */
static bool record_in_embedded(const struct evd_config *config, const char *directory, const char *backup,
                               struct evd_restore *restore, char *ret_error) {
    char checkpoint[PATH_BYTES];
    (void)snprintf(checkpoint, sizeof checkpoint, "%s/" EVD_UPGRADE_CHECKPOINT,
                   evd_config_text(config, EVD_CONFIG_DATA).bytes);
    const struct evd_embedded_options options = {.directory = directory,
                                                 .checkpoint = backup == NULL ? checkpoint : NULL,
                                                 .catalogue = evd_catalogue_stored(),
                                                 .clock = evd_clock_system(),
                                                 .free_bytes_floor = EVD_MIB}; /* it writes little */
    struct evd_store *store = evd_embedded_open(&options, ret_error);
    if (store == NULL) return false;
    bool redates =
        backup != NULL && evd_text_equal(evd_config_text(config, EVD_CONFIG_RESTORED_FUTURE), EVD_TEXT("redate"));
    struct evd_runtime *runtime = evd_daemon_open_lone_runtime(store);
    bool recorded = (!redates || evd_daemon_redate(store, stderr, ret_error)) &&
                    record_restore(runtime, restore, ret_error) &&
                    evd_daemon_restore_access(runtime, config, backup, restore, stderr, ret_error);
    evd_runtime_close(runtime);
    evd_store_close(store);
    return recorded;
}

/* The new fingerprint is the restore's id and is stored last, so concurrent and interrupted starts record it once. */
static bool update_origin(struct evd_runtime *runtime, const struct evd_config *config, evd_uuid fingerprint,
                          struct evd_restore *restore, char *ret_error) {
    bool is_declared = restore->reason != EVD_RESTORE_DETECTED;
    struct evd_store_origin origin = {0};
    if (!run(runtime, &evd_get_origin, evd_uuid_nil(), &origin, ret_error)) return false;
    if (origin.is_moving)
        return evd_daemon_fail(ret_error,
                               "A move into this database is unfinished. Run `evidencectl store move` again.");
    if (!is_declared && evd_uuid_equal(origin.fingerprint, fingerprint)) return true;
    bool is_restored = is_declared || !evd_uuid_is_nil(origin.fingerprint);
    if (!is_declared) restore->id = fingerprint;
    origin.fingerprint = fingerprint;
    if (is_restored) {
        if (!record_restore(runtime, restore, ret_error)) return false;
        bool is_done = is_declared ? evd_daemon_restore_access(runtime, config, NULL, restore, stderr, ret_error)
                                   : evd_daemon_require_confirmation(runtime, restore, ret_error);
        if (!is_done) return false;
    }
    return run(runtime, &evd_set_origin, evd_uuid_nil(), &origin, ret_error);
}

/* With the reason EVD_RESTORE_DETECTED: only if one is. */
static bool record_in_mongodb(const struct evd_config *config, struct evd_store *store, struct evd_restore *restore,
                              char *ret_error) {
    evd_uuid fingerprint;
    if (evd_mongo_collection_uuid(store, EVD_IN_STORE_ORIGIN, &fingerprint).status != EVD_STORE_OK) {
        char complaint[EVD_STORE_COMPLAINT_BYTES];
        evd_store_complaint(store, complaint);
        return evd_daemon_fail(ret_error, "Cannot list the MongoDB collections: %s.", complaint);
    }
    struct evd_runtime *runtime = evd_daemon_open_lone_runtime(store);
    bool recorded = update_origin(runtime, config, fingerprint, restore, ret_error);
    evd_runtime_close(runtime);
    return recorded;
}

int evd_daemon_check_backup(const struct evd_config *config, FILE *out, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    const char *backup = evd_config_restore_from(config).bytes;
    struct evd_backup_report report = {.listing = out};
    enum evd_store_status status = evd_embedded_check_backup(backup, evd_catalogue_stored(), &report);
    if (status == EVD_STORE_CORRUPT) {
        (void)fprintf(out, "%s\nThe backup is incomplete or damaged. Copy it again, or use another.\n", report.failure);
        if (!report.has_inventory)
            (void)fputs("It has no INVENTORY. If this directory holds several backups, name one of them.\n", out);
        return EXIT_DAMAGED;
    }
    if (status != EVD_STORE_OK) return failed(ret_error, backup, report.failure);
    if (report.full_texts.file_count > 0)
        (void)fprintf(out, "Damaged full texts: %zu. The rest can be restored.\n", report.full_texts.file_count);
    if (!report.has_inventory)
        (void)fputs(
            "INVENTORY is missing. The database can be read, but may be truncated. Only very old backups lack one.\n",
            out);
    if (report.full_texts.file_count > 0 || !report.has_inventory) return EXIT_DAMAGED;
    (void)fputs("The backup is whole.\n", out);
    return 0;
}

/* A copy without an inventory is salvaged. Damaged full texts are only a warning: all backups on a disk share their
 * bytes. */
static bool may_restore(const char *backup, char message[EVD_EMBEDDED_ERROR_BYTES]) {
    struct evd_backup_report report = {0};
    enum evd_store_status status = evd_embedded_check_backup(backup, evd_catalogue_stored(), &report);
    const char *found = status == EVD_STORE_OK ? report.full_texts.message : report.failure;
    message[0] = '\0';
    if (status == EVD_STORE_UNAVAILABLE)
        (void)snprintf(message, EVD_EMBEDDED_ERROR_BYTES, "%s.", found);
    else if (!report.has_inventory)
        (void)snprintf(message, EVD_EMBEDDED_ERROR_BYTES,
                       "This copy has no INVENTORY, so it was not checked for truncated files%s%s.",
                       found[0] == '\0' ? "" : ". Found: ", found);
    else if (status != EVD_STORE_OK)
        (void)snprintf(message, EVD_EMBEDDED_ERROR_BYTES,
                       "The backup is incomplete or damaged: %s. Copy it again, or use another. To salvage what is "
                       "left, delete its INVENTORY.",
                       found);
    else if (report.full_texts.file_count > 0)
        (void)snprintf(
            message, EVD_EMBEDDED_ERROR_BYTES,
            "Damaged full texts in the backup: %zu, the first: %s. `evidencectl verify` names them; upload them again.",
            report.full_texts.file_count, found);
    return status == EVD_STORE_OK || (status == EVD_STORE_CORRUPT && !report.has_inventory);
}

/* It gets its name when it is whole: a daemon that starts after a crash must not take half of it. */
static int restore(const struct evd_config *config, const char *data, const char *from, char *ret_error) {
    char said[EVD_EMBEDDED_ERROR_BYTES] = "", checked[EVD_EMBEDDED_ERROR_BYTES], target[PATH_BYTES], parts[PATH_BYTES];
    const struct evd_embedded_options options = {
        .directory = parts, .catalogue = evd_catalogue_stored(), .clock = evd_clock_system()};
    struct stat there;
    (void)snprintf(target, sizeof target, "%s/store", data);
    (void)snprintf(parts, sizeof parts, "%s/" EVD_RESTORING_STORE, data);
    if (lstat(target, &there) == 0)
        return failed(ret_error, target, "there is a store already; restore into an empty directory");
    if (!may_restore(from, checked)) return failed(ret_error, from, checked);
    if (!evd_embedded_restore(&options, from, said)) return failed(ret_error, from, said);
    struct evd_restore restored = restore_of(config, said[0] == '\0' ? EVD_RESTORE_BACKUP : EVD_RESTORE_DAMAGED_LOG);
    if (!record_in_embedded(config, parts, from, &restored, ret_error)) return 1;
    if (rename(parts, target) != 0 || !evd_directory_sync(data)) return failed(ret_error, target, strerror(errno));
    (void)snprintf(ret_error, EVD_DAEMON_ERROR_BYTES, "%.480s%s%.260s", said,
                   said[0] != '\0' && checked[0] != '\0' ? " " : "", checked);
    append_password_note(&restored, ret_error);
    return 0;
}

int evd_daemon_restore(const struct evd_config *config, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    if (evd_config_store(config) == EVD_CONFIG_STORE_MONGODB)
        return failed(ret_error, "--restore", "the store is MongoDB; restore it with mongorestore");
    const char *data = evd_config_text(config, EVD_CONFIG_DATA).bytes;
    if (strlen(data) > PATH_BYTES - sizeof "/" EVD_RESTORING_STORE)
        return failed(ret_error, data, "the path is too long");
    int held = evd_daemon_hold_data(data, ret_error);
    if (held < 0) return 1;
    int status = restore(config, data, evd_config_restore_from(config).bytes, ret_error);
    (void)close(held);
    return status;
}

int evd_daemon_record_restore(const struct evd_config *config, const struct evd_config_input *input,
                              char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct evd_restore declared = restore_of(config, EVD_RESTORE_DECLARED);
    char directory[PATH_BYTES];
    bool recorded;
    (void)snprintf(directory, sizeof directory, "%s/store", evd_config_text(config, EVD_CONFIG_DATA).bytes);
    if (evd_config_store(config) == EVD_CONFIG_STORE_MONGODB) {
        struct evd_store *store = evd_daemon_connect(config, input, evd_clock_system(), NULL, ret_error);
        recorded = store != NULL && record_in_mongodb(config, store, &declared, ret_error);
        evd_store_close(store);
    } else {
        if (access(directory, F_OK) != 0) return failed(ret_error, directory, strerrordesc_np(errno));
        recorded = record_in_embedded(config, directory, NULL, &declared, ret_error);
    }
    if (recorded) (void)snprintf(ret_error, EVD_DAEMON_ERROR_BYTES, "The restore was recorded. Start the daemon.");
    if (recorded) append_password_note(&declared, ret_error);
    return recorded ? 0 : 1;
}

static bool detect_restore(const struct evd_daemon *daemon, char *ret_error) {
    struct evd_restore detected = restore_of(daemon->config, EVD_RESTORE_DETECTED);
    char note[EVD_DAEMON_ERROR_BYTES] = "";
    /* Moving a collection to another shard changes its UUID too, and must not lock everybody out. */
    if (evd_mongo_is_sharded(daemon->store)) detected.holds_access = false;
    if (!record_in_mongodb(daemon->config, daemon->store, &detected, ret_error)) return false;
    append_password_note(&detected, note);
    const struct evd_log_field field = EVD_LOG_FIELD_TEXT("detail", evd_text_from(note));
    if (detected.has_accounts) evd_log_event(daemon->log, EVD_LOG_WARN, "accounts-restored", &field, 1);
    return true;
}

bool evd_daemon_check_origin(const struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    if (evd_config_store(daemon->config) == EVD_CONFIG_STORE_MONGODB) return detect_restore(daemon, ret_error);
    return faccessat(daemon->data, EVD_MOVED_MARKER, F_OK, 0) != 0 ||
           evd_daemon_fail(ret_error, "This store was moved to MongoDB: set `store` to its URI. To go back and lose "
                                      "all work since the move, delete " EVD_MOVED_MARKER " in the data directory.");
}
