/*
 * The store of the configuration: one in the data directory, or a MongoDB replica set.
 */
#include "daemon_integrity.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/store/embedded.h"
#include "evidenced/store/mongo.h"

#include <limits.h>
#include <unistd.h>

/* A replica set that restarts has elected a primary by then; a service manager starts this process again. */
enum { PRIMARY_MS = 60000, PASSWORD_BYTES = 1024 };

enum { OTHERS = 4 }; /* who ask besides the workers: for readyz, operations, checks, and this daemon's place */

static void log_index_progress(void *log, const char *index, uint64_t records, bool complete) {
    const struct evd_log_field fields[] = {EVD_LOG_FIELD_TEXT("index", evd_text_from(index)),
                                           EVD_LOG_FIELD_U64("records", records)};
    evd_log_event(log, EVD_LOG_INFO, complete ? "index-built" : "index-building", fields, EVD_COUNT_OF(fields));
}

static void log_checkpoint(void *log, enum evd_checkpoint_event event, const char *directory, int64_t delete_at_ms) {
    static const struct {
        enum evd_log_level level;
        const char *event, *message;
    } lines[] = {
        [EVD_CHECKPOINT_KEPT] = {EVD_LOG_INFO, "checkpoint-kept",
                                 "To go back, restore this backup with the old release, and then delete it. A purge "
                                 "deletes it earlier."},
        [EVD_CHECKPOINT_DELETED] = {EVD_LOG_INFO, "checkpoint-deleted", "The backup from before the upgrade is gone."},
        [EVD_CHECKPOINT_NOT_DELETED] = {EVD_LOG_WARN, "checkpoint-not-deleted",
                                        "Delete this directory, and any with the suffix .tmp."},
    };
    char time[EVD_TIME_TEXT_BYTES + 1] = "";
    const bool has_time = event != EVD_CHECKPOINT_DELETED;
    if (has_time) evd_time_format(delete_at_ms, time);
    const struct evd_log_field fields[] = {EVD_LOG_FIELD_TEXT("directory", evd_text_from(directory)),
                                           EVD_LOG_FIELD_TEXT("message", evd_text_from(lines[event].message)),
                                           EVD_LOG_FIELD_TEXT("delete_at", evd_text_from(time))};
    evd_log_event(log, lines[event].level, lines[event].event, fields, EVD_COUNT_OF(fields) - (has_time ? 0 : 1));
}

static bool has_unfinished_restore(const struct evd_daemon *daemon) {
    return faccessat(daemon->data, EVD_RESTORING_STORE, F_OK, 0) == 0 && faccessat(daemon->data, "store", F_OK, 0) != 0;
}

static bool open_embedded(struct evd_daemon *daemon, char *ret_error) {
    const char *data = evd_config_text(daemon->config, EVD_CONFIG_DATA).bytes;
    char error[EVD_EMBEDDED_ERROR_BYTES] = "", directory[PATH_MAX], checkpoint[PATH_MAX];
    if (has_unfinished_restore(daemon))
        return evd_daemon_fail(ret_error,
                               "A restore into this data directory did not finish. Run `evidencectl restore` "
                               "again. To start with an empty store instead, delete " EVD_RESTORING_STORE ".");
    if (snprintf(directory, PATH_MAX, "%s/store", data) >= PATH_MAX ||
        snprintf(checkpoint, PATH_MAX, "%s/" EVD_UPGRADE_CHECKPOINT, data) >= PATH_MAX)
        return evd_daemon_fail(ret_error, "The path of the data directory is too long.");
    struct evd_embedded_options options = {.directory = directory,
                                           .catalogue = evd_catalogue_stored(),
                                           .clock = daemon->clock,
                                           .may_start_read_only = true,
                                           .progress = log_index_progress,
                                           .progress_self = daemon->log,
                                           .checkpoint = checkpoint,
                                           .report_checkpoint = log_checkpoint,
                                           .free_bytes_floor =
                                               evd_config_number(daemon->config, EVD_CONFIG_FREE_MIB) * EVD_MIB};
    daemon->store = evd_embedded_open(&options, error);
    return daemon->store != NULL || evd_daemon_fail(ret_error, "%s", error);
}

/* The first line of the file: editors and `echo` end it with one. */
static bool read_password(const struct evd_config *config, const struct evd_config_input *input,
                          struct evd_arena *arena, const char **ret_password, char *ret_error) {
    struct evd_text path = evd_config_text(config, EVD_CONFIG_STORE_PASSWORD_FILE), content;
    const char *why = "it is empty or too long";
    *ret_password = NULL;
    if (path.size_bytes == 0) return true;
    bool got = input->read_file(input->reader, path.bytes, PASSWORD_BYTES, arena, &content, &why);
    const char *end = got && content.size_bytes > 0 ? memchr(content.bytes, '\n', content.size_bytes) : NULL;
    if (end != NULL) content.size_bytes = (size_t)(end - content.bytes);
    if (got && content.size_bytes > 0 && content.size_bytes <= PASSWORD_BYTES) {
        *ret_password = evd_text_copy(arena, content).bytes;
        return true;
    }
    return evd_daemon_fail(ret_error, "The store's password cannot be read from %.300s: %s.", path.bytes, why);
}

bool evd_daemon_mongodb(const struct evd_config *config, const struct evd_config_input *input, struct evd_arena *arena,
                        struct evd_mongo_options *ret_options, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    *ret_options =
        (struct evd_mongo_options){.uri = evd_config_text(config, EVD_CONFIG_STORE).bytes,
                                   .catalogue = evd_catalogue_stored(),
                                   .clock = evd_clock_system(),
                                   .connections = (unsigned)evd_config_number(config, EVD_CONFIG_WORKERS) + OTHERS,
                                   .deadline_ms = (int64_t)evd_config_number(config, EVD_CONFIG_DEADLINE_MS),
                                   .start_ms = PRIMARY_MS};
    return read_password(config, input, arena, &ret_options->password, ret_error);
}

static void log_warning(void *log, const char *sentence) {
    struct evd_log_field field = EVD_LOG_FIELD_TEXT("message", evd_text_from(sentence));
    evd_log_event(log, EVD_LOG_WARN, "store-warning", &field, 1);
}

struct evd_store *evd_daemon_connect(const struct evd_config *config, const struct evd_config_input *input,
                                     const struct evd_clock *clock, struct evd_log *log,
                                     char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct evd_store *store = NULL;
    struct evd_arena arena;
    struct evd_mongo_options options;
    char error[EVD_MONGO_ERROR_BYTES] = "";
    evd_arena_init(&arena, EVD_MIB);
    if (evd_daemon_mongodb(config, input, &arena, &options, ret_error)) {
        options.clock = clock;
        options.warn = log == NULL ? NULL : log_warning;
        options.warn_self = log;
        store = evd_mongo_open(&options, error);
        if (store == NULL) (void)evd_daemon_fail(ret_error, "%s", error);
    }
    evd_arena_done(&arena);
    return store;
}

bool evd_daemon_open_store(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    evd_daemon_tell_opening(daemon);
    switch (evd_config_store(daemon->config)) {
    case EVD_CONFIG_STORE_EMBEDDED: return open_embedded(daemon, ret_error);
    case EVD_CONFIG_STORE_MONGODB:
        daemon->store = evd_daemon_connect(daemon->config, daemon->input, daemon->clock, daemon->log, ret_error);
        return daemon->store != NULL;
    }
    abort();
}

unsigned evd_daemon_store_format(const struct evd_daemon *daemon) {
    return evd_config_store(daemon->config) == EVD_CONFIG_STORE_EMBEDDED ? EVD_EMBEDDED_FORMAT : EVD_MONGO_FORMAT;
}
