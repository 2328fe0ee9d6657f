/*
 * A backup gives back access that was taken away after it. The access log shows whose. Those people are disabled, and
 * the operator is told, who repeats the change and enables them.
 */
#include "daemon_call.h"
#include "daemon_integrity.h"

#include "evidenced/base/clock.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/runtime/access_log.h"

#include <errno.h>
#include <limits.h>

enum { LINE_BYTES = 256 };

struct reporter {
    void (*report)(void *self, const struct evd_access_loss *loss);
    void *self;
};

struct check {
    bool has_log; /* false for a data directory that no daemon has served */
    size_t held_count;
};

static bool run(struct evd_runtime *runtime, const struct evd_command *command, evd_uuid project,
                struct evd_access_loss *loss, bool *ret_is_found, char *ret_error) {
    enum evd_outcome_code code = evd_daemon_call(runtime, command, project, loss);
    *ret_is_found = code == EVD_OK;
    return code == EVD_OK || code == EVD_NOT_FOUND ||
           evd_daemon_fail(ret_error, "The store cannot be compared with " EVD_ACCESS_LOG ": %s",
                           evd_outcome_entry_of(code)->detail);
}

/* Reports the undone losses, or without a reporter disables their people. That hides a person's other losses. */
static bool run_pass(struct evd_runtime *runtime, FILE *log, const struct reporter *reporter, size_t *undone_count,
                     char *ret_error) {
    rewind(log);
    for (char line[LINE_BYTES] = ""; fgets(line, sizeof line, log) != NULL;) {
        struct evd_access_loss loss = {0};
        bool is_undone = false;
        if (!evd_access_log_parse(line, &loss)) continue;
        if (!run(runtime, &evd_find_undone_loss, loss.project, &loss, &is_undone, ret_error)) return false;
        if (!is_undone) continue;
        ++*undone_count;
        if (reporter != NULL)
            reporter->report(reporter->self, &loss);
        else if (!run(runtime, &evd_hold_account, evd_uuid_nil(), &loss, &is_undone, ret_error))
            return false;
    }
    return !ferror(log) || evd_daemon_fail(ret_error, EVD_ACCESS_LOG " cannot be read.");
}

static bool hold_undone(struct evd_runtime *runtime, const struct evd_config *config, const struct reporter *reporter,
                        struct check *ret_check, char *ret_error) {
    char path[PATH_MAX];
    size_t undone_count = 0, held_count = 0;
    (void)snprintf(path, sizeof path, "%s/" EVD_ACCESS_LOG, evd_config_text(config, EVD_CONFIG_DATA).bytes);
    FILE *log = fopen(path, "re");
    if (log == NULL && errno != ENOENT)
        return evd_daemon_fail(ret_error, "%.300s cannot be read: %s.", path, strerrordesc_np(errno));
    bool is_done = log == NULL || (run_pass(runtime, log, reporter, &undone_count, ret_error) &&
                                   (undone_count == 0 || run_pass(runtime, log, NULL, &held_count, ret_error)));
    if (is_done) *ret_check = (struct check){.has_log = log != NULL, .held_count = held_count};
    if (log != NULL) (void)fclose(log);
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

bool evd_daemon_restore_access(struct evd_runtime *runtime, const struct evd_config *config, FILE *out,
                               char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct check check = {0};
    if (!hold_undone(runtime, config, &(struct reporter){print_loss, out}, &check, ret_error)) return false;
    if (!check.has_log)
        (void)fputs("The data directory has no " EVD_ACCESS_LOG " file, so it is not known who lost access after the "
                    "backup. Copy that file from the old data directory before you start the daemon. Or repeat these "
                    "changes before people sign in: disabled and erased people, revoked rights, removed members, "
                    "changed roles and account links.\n",
                    out);
    else if (check.held_count == 0)
        (void)fputs("The store has every loss of access that " EVD_ACCESS_LOG " records.\n", out);
    else
        (void)fprintf(out,
                      "People who are now disabled for that reason: %zu. For each who should sign in again, repeat "
                      "the changes above, then run `evidencectl person enable ID`.\n",
                      check.held_count);
    return true;
}

static void log_loss(void *self, const struct evd_access_loss *loss) {
    const struct evd_log_field fields[] = {
        EVD_LOG_FIELD_UUID("person", loss->account),
        EVD_LOG_FIELD_TEXT("reason", evd_text_from(evd_access_loss_name(loss->kind))),
        EVD_LOG_FIELD_UUID("project", loss->project)};
    evd_log_event(self, EVD_LOG_WARN, "disabled-after-restore", fields, evd_uuid_is_nil(loss->project) ? 2 : 3);
}

bool evd_daemon_check_access(const struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct check check = {0};
    struct evd_runtime *runtime = evd_daemon_open_lone_runtime(daemon->store);
    bool is_done = hold_undone(runtime, daemon->config, &(struct reporter){log_loss, daemon->log}, &check, ret_error);
    evd_runtime_close(runtime);
    /* An empty file tells a later restore that nobody lost access. A full disk must not prevent the start. */
    if (is_done && !check.has_log)
        (void)evd_access_log_append(evd_config_text(daemon->config, EVD_CONFIG_DATA).bytes, (struct evd_text){0});
    return is_done;
}
