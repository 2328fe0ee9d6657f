/* The times are those of two files, so that they can be recorded on a disk without a free block. */
#include "evidenced/metrics/backups.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static const char success_name[] = "last-backup", failure_name[] = "last-backup-failure";

static int64_t modified_ms(int directory, const char *name) {
    struct stat status;
    return fstatat(directory, name, &status, 0) == 0 ? (int64_t)status.st_mtime * 1000 : 0;
}

struct evd_backup_history evd_backup_history_read(const char *data_directory) {
    struct evd_backup_history history = {0};
    int directory = data_directory == NULL ? -1 : open(data_directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) return history;
    history.succeeded_ms = modified_ms(directory, success_name);
    history.failed_ms = modified_ms(directory, failure_name);
    int file = openat(directory, failure_name, O_RDONLY | O_CLOEXEC);
    (void)close(directory);
    if (file < 0) return history;
    if (read(file, history.failure, sizeof history.failure - 1) <= 0)
        (void)snprintf(history.failure, sizeof history.failure, "The cause was not recorded; the disk may be full.");
    (void)close(file);
    return history;
}

bool evd_backup_history_record(const char *data_directory, struct evd_text failure) {
    if (data_directory == NULL) return true;
    int directory = open(data_directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) return false;
    bool has_failed = failure.size_bytes > 0;
    int file = openat(directory, has_failed ? failure_name : success_name,
                      O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600); /* truncating sets the time */
    bool is_recorded =
        file >= 0 && (has_failed ? write(file, failure.bytes, failure.size_bytes) == (ssize_t)failure.size_bytes
                                 : unlinkat(directory, failure_name, 0) == 0 || errno == ENOENT);
    if (file >= 0) (void)close(file);
    (void)close(directory);
    return is_recorded;
}
