/*
 * A backup gives back access that was taken away after it. The access log shows whose. Those people are disabled, and
 * the operator is told, who repeats the change and enables them. Where no log is known to have every loss, the operator
 * must confirm, and everybody's access is held until then.
 *
 * The store remembers how much of a log it was compared with, so a start reads only the lines since the last one.
 */
#include "daemon_call.h"
#include "daemon_integrity.h"
#include "evidenced/base/array.h"

#include "evidenced/base/clock.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/runtime/access_log.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>

#define CHANGES "disabled and erased people, revoked rights, removed members, changed roles and account links"
#define UNKNOWN "It is not known who else lost access after the backup. "
#define REMEDY                                                                                                         \
    "With the daemon running, repeat the changes that were made after the backup: " CHANGES                            \
    ". Then run `evidencectl access confirm`."
#define HOLD_ADVICE "Only the operator is served until you confirm. " REMEDY
#define OPEN_ADVICE "Everybody whom the backup admits can get in, and an alert is on until you confirm. " REMEDY

enum { LINE_BYTES = 256 };

struct comparison {
    struct evd_runtime *runtime;
    char path[PATH_MAX];
    struct evd_access_log_state state;
    void (*report)(void *self, const struct evd_access_loss *loss);
    void *self;
    size_t disabled_count, cleared_count; /* people, and passwords */
    char *error;
};

/* NotFound is no failure. */
static bool run(const struct comparison *comparison, const struct evd_command *command, evd_uuid project, void *request,
                bool *ret_is_found) {
    enum evd_outcome_code code = evd_daemon_call(comparison->runtime, command, project, request);
    if (ret_is_found != NULL) *ret_is_found = code == EVD_OK;
    return code == EVD_OK || code == EVD_NOT_FOUND ||
           evd_daemon_fail(comparison->error, "The store cannot be compared with " EVD_ACCESS_LOG ": %s",
                           evd_outcome_entry_of(code)->detail);
}

/* A copy may be out of date, so it must not pass for the original. Without a file, the id is nil. */
static struct evd_access_log_mark identify(const char *path) {
    struct statx status = {0};
    if (statx(AT_FDCWD, path, 0, STATX_INO | STATX_SIZE | STATX_BTIME, &status) != 0)
        return (struct evd_access_log_mark){0};
    if ((status.stx_mask & STATX_BTIME) == 0) status.stx_btime = (struct statx_timestamp){0};
    const uint64_t numbers[] = {status.stx_ino, (uint64_t)status.stx_btime.tv_sec, status.stx_btime.tv_nsec};
    const struct evd_text part = {(const char *)numbers, sizeof numbers};
    return (struct evd_access_log_mark){.file = evd_uuid_derive("accessLog", &part, 1),
                                        .checked_bytes = (int64_t)status.stx_size};
}

static bool select_log(struct comparison *comparison, const char *directory, const char *relative) {
    (void)snprintf(comparison->path, sizeof comparison->path, "%s/%s" EVD_ACCESS_LOG, directory, relative);
    comparison->state = (struct evd_access_log_state){.log = identify(comparison->path)};
    return run(comparison, &evd_get_access_check, evd_uuid_nil(), &comparison->state, NULL);
}

struct losses {
    struct evd_access_loss *items; /* owned */
    size_t count;
};

static bool find_undone(struct comparison *comparison, FILE *log, struct losses *undone) {
    bool is_read = fseeko(log, comparison->state.resume_bytes, SEEK_SET) == 0;
    for (char line[LINE_BYTES] = ""; is_read && fgets(line, sizeof line, log) != NULL;) {
        struct evd_access_loss loss = {0};
        bool is_undone = false;
        if (!evd_access_log_parse(line, &loss)) continue;
        if (!run(comparison, &evd_find_undone_loss, loss.project, &loss, &is_undone)) return false;
        if (!is_undone) continue;
        struct evd_access_loss *grown = reallocarray(undone->items, undone->count + 1, sizeof loss);
        if (grown == NULL) return evd_daemon_fail(comparison->error, "Out of memory at start-up.");
        undone->items = grown;
        undone->items[undone->count++] = loss;
        comparison->report(comparison->self, &loss);
    }
    return (is_read && !ferror(log)) || evd_daemon_fail(comparison->error, EVD_ACCESS_LOG " cannot be read.");
}

static int compare_people(const void *left, const void *right) {
    const struct evd_access_loss *a = left, *b = right;
    int order = memcmp(&a->account, &b->account, sizeof a->account);
    return order != 0 ? order : (a->kind == EVD_LOSS_PASSWORD) - (b->kind == EVD_LOSS_PASSWORD);
}

/* A write hides the person's other losses from a later run. So all are found first, and disabling comes first. */
static bool apply_undone(struct comparison *comparison, struct losses *undone) {
    if (undone->count > 0) qsort(undone->items, undone->count, sizeof *undone->items, compare_people);
    for (size_t i = 0; i < undone->count; i++) {
        struct evd_access_loss *loss = &undone->items[i];
        if (i > 0 && compare_people(loss - 1, loss) == 0) continue;
        if (!run(comparison, &evd_hold_account, evd_uuid_nil(), loss, NULL)) return false;
        ++*(loss->kind == EVD_LOSS_PASSWORD ? &comparison->cleared_count : &comparison->disabled_count);
    }
    return true;
}

static bool disable_undone(struct comparison *comparison) {
    struct losses undone = {0};
    FILE *log = fopen(comparison->path, "re");
    if (log == NULL)
        return errno == ENOENT || evd_daemon_fail(comparison->error, "%.300s cannot be read: %s.", comparison->path,
                                                  strerrordesc_np(errno));
    bool is_done = find_undone(comparison, log, &undone) && apply_undone(comparison, &undone);
    free(undone.items);
    (void)fclose(log);
    return is_done;
}

static void print_loss(void *self, const struct evd_access_loss *loss) {
    char account[EVD_UUID_TEXT_BYTES + 1], project[EVD_UUID_TEXT_BYTES + 1], time[EVD_TIME_TEXT_BYTES + 1];
    bool has_project = !evd_uuid_is_nil(loss->project);
    evd_uuid_format(loss->account, account);
    evd_uuid_format(loss->project, project);
    evd_time_format(evd_stamp_ms(loss->stamp), time);
    (void)fprintf(self, "The backup lacks this change of %s: person %s %s%s%s\n", time, account,
                  evd_access_loss_name(loss->kind), has_project ? " in project " : "", has_project ? project : "");
}

/* A backup that is restored elsewhere on its own machine still lies one or two levels below the daemon's log. */
static bool select_restore_log(struct comparison *comparison, const char *data, const char *backup) {
    static const char *const above[] = {"../", "../../"};
    for (size_t i = 0; backup != NULL && i < EVD_COUNT_OF(above); i++) {
        if (!select_log(comparison, backup, above[i])) return false;
        if (comparison->state.is_complete) return true;
    }
    return select_log(comparison, data, "");
}

static void print_result(const struct comparison *comparison, FILE *out) {
    if (comparison->disabled_count > 0)
        (void)fprintf(out,
                      "People who are now disabled for that reason: %zu. For each who should sign in again, repeat "
                      "the changes above, then run `evidencectl person enable ID`.\n",
                      comparison->disabled_count);
    if (comparison->cleared_count > 0)
        (void)fprintf(
            out, "Passwords that were changed since, and are now cleared: %zu. Those people need a sign-in link.\n",
            comparison->cleared_count);
    if (comparison->state.is_held)
        (void)fputs(UNKNOWN HOLD_ADVICE "\n", out);
    else if (comparison->state.is_open_unconfirmed)
        (void)fputs("Warning: " UNKNOWN OPEN_ADVICE "\n", out);
    else if (comparison->disabled_count + comparison->cleared_count == 0)
        (void)fputs("The store has every loss of access that " EVD_ACCESS_LOG " records.\n", out);
}

static bool require_confirmation(struct comparison *comparison, struct evd_restore *restore) {
    return run(comparison, &evd_require_access_confirmation, evd_uuid_nil(), restore, NULL) &&
           run(comparison, &evd_get_access_check, evd_uuid_nil(), &comparison->state, NULL);
}

bool evd_daemon_require_confirmation(struct evd_runtime *runtime, struct evd_restore *restore,
                                     char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct comparison comparison = {.runtime = runtime, .error = ret_error};
    return require_confirmation(&comparison, restore);
}

bool evd_daemon_restore_access(struct evd_runtime *runtime, const struct evd_config *config, const char *backup,
                               struct evd_restore *restore, FILE *out, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct comparison comparison = {.runtime = runtime, .report = print_loss, .self = out, .error = ret_error};
    if (!select_restore_log(&comparison, evd_config_text(config, EVD_CONFIG_DATA).bytes, backup)) return false;
    /* A snapshot takes the log back with the store, and on MongoDB each daemon has only its own losses. */
    bool may_lack_losses = backup == NULL || !comparison.state.is_complete;
    if (may_lack_losses && !require_confirmation(&comparison, restore)) return false;
    if (!disable_undone(&comparison)) return false;
    print_result(&comparison, out);
    return true;
}

static void log_loss(void *self, const struct evd_access_loss *loss) {
    const struct evd_log_field fields[] = {
        EVD_LOG_FIELD_UUID("person", loss->account),
        EVD_LOG_FIELD_TEXT("reason", evd_text_from(evd_access_loss_name(loss->kind))),
        EVD_LOG_FIELD_UUID("project", loss->project)};
    const char *event = loss->kind == EVD_LOSS_PASSWORD ? "password-cleared-after-restore" : "disabled-after-restore";
    evd_log_event(self, EVD_LOG_WARN, event, fields, evd_uuid_is_nil(loss->project) ? 2 : 3);
}

/* A full disk must not prevent the start. Without the file or its mark, a later restore holds access. */
static bool check_at_start(struct comparison *comparison, const char *data) {
    struct evd_access_log_state *state = &comparison->state;
    (void)evd_access_log_append(data, (struct evd_text){0});
    if (!select_log(comparison, data, "") || !disable_undone(comparison)) return false;
    bool is_marked = state->is_complete && state->resume_bytes == state->log.checked_bytes;
    if (!is_marked && !evd_uuid_is_nil(state->log.file))
        (void)evd_daemon_call(comparison->runtime, &evd_mark_access_log, evd_uuid_nil(), state);
    return true;
}

bool evd_daemon_check_access(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    const struct evd_log_field held = EVD_LOG_FIELD_TEXT("detail", EVD_TEXT(HOLD_ADVICE)),
                               open = EVD_LOG_FIELD_TEXT("detail", EVD_TEXT(OPEN_ADVICE));
    struct comparison comparison = {.runtime = evd_daemon_open_lone_runtime(daemon->store),
                                    .report = log_loss,
                                    .self = daemon->log,
                                    .error = ret_error};
    bool is_done = check_at_start(&comparison, evd_config_text(daemon->config, EVD_CONFIG_DATA).bytes);
    evd_runtime_close(comparison.runtime);
    daemon->is_access_held = comparison.state.is_held;
    if (daemon->is_access_held) evd_log_event(daemon->log, EVD_LOG_ERROR, "access-held-after-restore", &held, 1);
    if (comparison.state.is_open_unconfirmed)
        evd_log_event(daemon->log, EVD_LOG_ERROR, "access-unknown-after-restore", &open, 1);
    return is_done;
}
