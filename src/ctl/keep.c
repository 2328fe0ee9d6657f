/*
 * Keeping it safe: backup and restore; a MongoDB's indexes.
 */
#include "body.h"
#include "evidenced/base/array.h"
#include "target.h"

#include <errno.h>
#include <unistd.h>

enum { BACKUP_SILENCE_SECONDS = 12 * 3600, PATH_BYTES = 4096 };

/* The daemon's working directory is another: it is told the whole path. The directory itself need not be there. */
static const char *absolute(struct evd_ctl *ctl, const char *path) {
    char *here = path[0] == '/' ? NULL : getcwd(NULL, 0);
    if (path[0] != '/' && here == NULL) return NULL;
    const char *whole =
        evd_text_print(&ctl->arena, "%s%s%s", here == NULL ? "" : here, here == NULL ? "" : "/", path).bytes;
    free(here);
    return whole;
}

static enum evd_ctl_exit backup(struct evd_ctl *ctl) {
    if (!evd_ctl_target_is_control(ctl))
        return evd_ctl_misuse(ctl, "A backup is made over the control socket only, on the daemon's own host.");
    const char *directory = absolute(ctl, ctl->operands[0]);
    if (directory == NULL)
        return EVD_CTL_FAIL(ctl, "Cannot determine the working directory: %s.", strerrordesc_np(errno));
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_BACKUP, NULL, NULL);
    call.is_once = true; /* what a lost answer left behind would look like somebody else's directory */
    call.finds_damage = true;
    call.silence_s = BACKUP_SILENCE_SECONDS;
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_send(ctl, &call, json_pack("{s:s}", "directory", directory), &answer);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &answer)) evd_ctl_show_object(ctl, answer.json, NULL);
    bool lacks_files = json_object_get(answer.json, "damagedFiles") != NULL;
    if (json_is_true(json_object_get(answer.json, "mayHoldErasedData")))
        evd_ctl_complain(ctl, "This backup may hold erased people or deleted projects, because their purge has not "
                              "finished. Run `evidencectl store purge`, then replace the backup.");
    evd_ctl_answer_done(&answer);
    if (lacks_files)
        evd_ctl_complain(ctl, "This backup lacks full texts that are damaged or unreadable. Keep older backups, and "
                              "run: evidencectl verify");
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_backup = {
    .name = "backup",
    .operands = "DIRECTORY",
    .operand = EVD_CTL_OPERAND_DIRECTORY,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING, /* the service knows no key for it */
    .summary = "Back up the running embedded store into a new directory, and check the copy.",
    .details = "DIRECTORY must not exist. The daemon creates it on its own host, using hard links if it is on the same "
               "file system. Exits with status 6 if the database or its copy is damaged.",
    .example = "evidencectl backup /backup/evidenced-$(date +%F)",
    .run = backup,
};

/* evidenced beside this program, else the one in PATH. */
static const char *daemon_path(struct evd_ctl *ctl) {
    char self[PATH_BYTES];
    ssize_t size = readlink("/proc/self/exe", self, sizeof self - 1);
    if (size <= 0) return "evidenced";
    // NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): readlink returns at most the size that it is given
    self[size] = '\0';
    char *slash = strrchr(self, '/');
    if (slash != NULL) *slash = '\0';
    const char *beside = evd_text_print(&ctl->arena, "%s/evidenced", self).bytes;
    return access(beside, X_OK) == 0 ? beside : "evidenced";
}

/* In the place of this program, with its environment. */
static enum evd_ctl_exit become_daemon(struct evd_ctl *ctl, const char *const *arguments) {
    const char *program = daemon_path(ctl);
    (void)execvp(program, (char *const *)(uintptr_t)arguments);
    return EVD_CTL_FAIL(ctl, "%s cannot be started: %s. It is looked for beside evidencectl and in PATH.", program,
                        strerrordesc_np(errno));
}

enum { RESTORE_FLAGS = 3 };

/* Appends up to RESTORE_FLAGS arguments for the daemon. */
static void add_restore_flags(const struct evd_ctl *ctl, const char **next) {
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_REDATE)) *next++ = "--restored-future=redate";
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_CLEAR_PASSWORDS)) *next++ = "--restored-passwords=clear";
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_HOLD_ACCESS)) *next = "--restored-access=hold";
}

static enum evd_ctl_exit restore(struct evd_ctl *ctl) {
    const char *arguments[5 + RESTORE_FLAGS + 1] = {"evidenced", "--restore", ctl->operands[0], "--data",
                                                    evd_ctl_value(ctl, EVD_CTL_OPTION_DATA)};
    add_restore_flags(ctl, &arguments[5]);
    return become_daemon(ctl, arguments);
}

const struct evd_ctl_verb evd_ctl_verb_restore = {
    .name = "restore",
    .operands = "BACKUP",
    .operand = EVD_CTL_OPERAND_DIRECTORY,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_TAKES(DATA) | EVD_CTL_TAKES(CLEAR_PASSWORDS) | EVD_CTL_TAKES(HOLD_ACCESS) | EVD_CTL_TAKES(REDATE),
    .needs = EVD_CTL_TAKES(DATA),
    .summary = "Restore a backup into a data directory that has no store, and check that it opens.",
    .details = "Runs evidenced --restore BACKUP --data DIRECTORY. The daemon then verifies each project before it "
               "allows writes.",
    .example = "evidencectl restore /backup/evidenced-2026-03-01 --data ./data",
    .run = restore,
};

static enum evd_ctl_exit access_confirm(struct evd_ctl *ctl) {
    if (!evd_ctl_target_is_control(ctl))
        return evd_ctl_misuse(ctl, "Only the operator confirms access. Use --control on the server.");
    return evd_ctl_show(ctl, EVD_CTL_PATH_CONFIRM_ACCESS, NULL, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_access_confirm = {
    .name = "access confirm",
    .operands = "",
    .takes = EVD_CTL_READING,
    .summary = "End the hold and the alert after a restore that could not tell who had lost access.",
    .details = "First repeat what was changed after the backup, with `person disable`, `person erase`, `person revoke` "
               "and the `member` commands. It does no harm when there is nothing to confirm.",
    .run = access_confirm,
};

static enum evd_ctl_exit store_check(struct evd_ctl *ctl) {
    const char *const arguments[] = {"evidenced", "--check-backup", ctl->operands[0], NULL};
    return become_daemon(ctl, arguments);
}

const struct evd_ctl_verb evd_ctl_verb_store_check = {
    .name = "store check",
    .operands = "BACKUP",
    .operand = EVD_CTL_OPERAND_DIRECTORY,
    .least = 1,
    .most = 1,
    .summary = "Check that a backup, or a copy of one, would restore whole.",
    .details =
        "Runs evidenced --check-backup BACKUP, which needs no daemon and writes nothing. It names damaged files, "
        "and then exits with status 6.",
    .example = "evidencectl store check /mnt/offsite/evidenced-2026-03-01",
    .run = store_check,
};

static enum evd_ctl_exit indexes_build(struct evd_ctl *ctl) {
    const char *file = evd_ctl_value(ctl, EVD_CTL_OPTION_CONFIG);
    const char *const arguments[] = {"evidenced", "--build-indexes", file == NULL ? NULL : "--config", file, NULL};
    return become_daemon(ctl, arguments);
}

const struct evd_ctl_verb evd_ctl_verb_indexes_build = {
    .name = "indexes build",
    .operands = "",
    .takes = EVD_CTL_TAKES(CONFIG),
    .summary = "Build missing MongoDB indexes and show progress.",
    .details =
        "Runs evidenced --build-indexes with the daemon's configuration. A daemon does not start while a large "
        "collection lacks an index; running daemons can keep serving. The build can take hours and is safe to repeat.",
    .example = "evidencectl indexes build --config /etc/evidenced/evidenced.conf",
    .run = indexes_build,
};

static enum evd_ctl_exit run_on_store(struct evd_ctl *ctl, const char *mode, const char *store) {
    const char *const flags[][2] = {{"--store", store},
                                    {"--data", evd_ctl_value(ctl, EVD_CTL_OPTION_DATA)},
                                    {"--config", evd_ctl_value(ctl, EVD_CTL_OPTION_CONFIG)}};
    const char *arguments[2 + 2 * EVD_COUNT_OF(flags) + RESTORE_FLAGS + 1] = {"evidenced", mode};
    size_t count = 2;
    for (size_t i = 0; i < EVD_COUNT_OF(flags); i++) {
        if (flags[i][1] == NULL) continue;
        arguments[count++] = flags[i][0];
        arguments[count++] = flags[i][1];
    }
    add_restore_flags(ctl, &arguments[count]);
    return become_daemon(ctl, arguments);
}

static enum evd_ctl_exit store_restored(struct evd_ctl *ctl) {
    return run_on_store(ctl, "--record-restore", NULL);
}

const struct evd_ctl_verb evd_ctl_verb_store_restored = {
    .name = "store restored",
    .operands = "",
    .takes = EVD_CTL_TAKES(DATA) | EVD_CTL_TAKES(CONFIG) | EVD_CTL_TAKES(CLEAR_PASSWORDS) | EVD_CTL_TAKES(HOLD_ACCESS),
    .summary = "Record that the store was restored from a disk snapshot or by another tool.",
    .details = "Runs evidenced --record-restore. Run it before starting any daemon on the restored store. Each project "
               "is then read-only until it passes the integrity check. Afterwards, run `access confirm`.",
    .example = "evidencectl store restored --config /etc/evidenced/evidenced.conf",
    .run = store_restored,
};

static enum evd_ctl_exit store_move(struct evd_ctl *ctl) {
    return run_on_store(ctl, "--move-store", ctl->operands[0]);
}

const struct evd_ctl_verb evd_ctl_verb_store_move = {
    .name = "store move",
    .operands = "URI",
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_TAKES(DATA) | EVD_CTL_TAKES(CONFIG),
    .summary = "Move the embedded store into a new MongoDB database, and verify the copy.",
    .details = "Runs evidenced --move-store. Stop the daemon first. After an interruption, run it again to resume.",
    .example = "evidencectl store move mongodb://db1,db2,db3/evidenced --data ./data",
    .run = store_move,
};
