/*
 * Restoring: a backup becomes the store of a data directory that has none yet, and is opened once to prove it. No
 * daemon has the directory meanwhile: a service manager may start one at any time, which would make itself an empty
 * store.
 */
#include "daemon_private.h"

#include "evidenced/base/clock.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/store/embedded.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PATH_BYTES = 4096 };

static int failed(char *ret_error, const char *what, const char *why) {
    (void)snprintf(ret_error, EVD_DAEMON_ERROR_BYTES, "%.300s: %.440s", what, why);
    return 1;
}

static bool sync_directory(const char *path) {
    int directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool synced = directory >= 0 && fsync(directory) == 0;
    if (directory >= 0) (void)close(directory);
    return synced;
}

/* It gets its name when it is whole: a daemon that starts after a crash must not take half of it. */
static int restore(const char *data, const char *from, char *ret_error) {
    char said[EVD_EMBEDDED_ERROR_BYTES] = "", target[PATH_BYTES], parts[PATH_BYTES];
    const struct evd_embedded_options options = {
        .directory = parts, .catalogue = evd_catalogue_stored(), .clock = evd_clock_system()};
    struct stat there;
    (void)snprintf(target, sizeof target, "%s/store", data);
    (void)snprintf(parts, sizeof parts, "%s/store.restoring", data);
    if (lstat(target, &there) == 0)
        return failed(ret_error, target, "there is a store already; restore into an empty directory");
    if (!evd_embedded_restore(&options, from, said)) return failed(ret_error, from, said);
    if (rename(parts, target) != 0 || !sync_directory(data)) return failed(ret_error, target, strerror(errno));
    (void)snprintf(ret_error, EVD_DAEMON_ERROR_BYTES, "%s", said);
    return 0;
}

int evd_daemon_restore(const struct evd_config *config, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    if (evd_config_store(config) == EVD_CONFIG_STORE_MONGODB)
        return failed(ret_error, "--restore", "the store is MongoDB; restore it with mongorestore");
    const char *data = evd_config_text(config, EVD_CONFIG_DATA).bytes;
    if (strlen(data) > PATH_BYTES - sizeof "/store.restoring") return failed(ret_error, data, "the path is too long");
    int held = evd_daemon_hold_data(data, ret_error);
    if (held < 0) return 1;
    int status = restore(data, evd_config_restore_from(config).bytes, ret_error);
    (void)close(held);
    return status;
}
