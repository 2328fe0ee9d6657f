#include "checkpoint.h"

#include "check.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/crash.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <sys/stat.h>
#include <unistd.h>

enum { KEPT_MS = 7 * 24 * 60 * 60 * 1000, RETRY_MS = 15 * 60 * 1000 };

static void report(const struct evd_embedded *store, enum evd_checkpoint_event event) {
    const struct evd_checkpoint *checkpoint = &store->checkpoint;
    if (checkpoint->report != NULL)
        checkpoint->report(checkpoint->report_self, event, checkpoint->directory, checkpoint->delete_at_ms);
}

static bool sync_parent(const char *path) {
    char copy[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    return evd_directory_sync(dirname(copy));
}

/* Somebody may have gone back by making the store a symbolic link to the checkpoint. */
static bool is_in_use(const struct evd_embedded *store) {
    struct stat own, other;
    return stat(store->directory, &own) == 0 && stat(store->checkpoint.directory, &other) == 0 &&
           own.st_dev == other.st_dev && own.st_ino == other.st_ino;
}

static bool discard(const struct evd_embedded *store) {
    const struct evd_checkpoint *checkpoint = &store->checkpoint;
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    if (is_in_use(store) || !evd_directory_discard(checkpoint->partial, ignored)) return false;
    if (rename(checkpoint->directory, checkpoint->partial) != 0) return errno == ENOENT;
    EVD_CRASH_POINT(CHECKPOINT_RETIRED);
    return sync_parent(checkpoint->directory) && evd_directory_discard(checkpoint->partial, ignored) &&
           sync_parent(checkpoint->directory);
}

/* Its age is that of its file CURRENT, which is a copy and no link. The store's clock sets it, not the disk's. */
static void set_date(const char *directory, int64_t now_ms) {
    const struct timespec now[] = {{.tv_sec = now_ms / 1000}, {.tv_sec = now_ms / 1000}};
    char path[PATH_MAX];
    if (evd_path_join(directory, "CURRENT", path)) (void)utimensat(AT_FDCWD, path, now, 0);
}

static void schedule(struct evd_embedded *store) {
    struct evd_checkpoint *checkpoint = &store->checkpoint;
    const int64_t now_ms = evd_clock_wall_ms(store->clock);
    char path[PATH_MAX];
    struct stat status;
    if (!evd_path_join(checkpoint->directory, "CURRENT", path) || stat(path, &status) != 0) return;
    int64_t made_ms = (int64_t)status.st_mtim.tv_sec * 1000 + status.st_mtim.tv_nsec / 1000000;
    if (made_ms > now_ms) { /* a clock that was ahead must not keep it for longer */
        made_ms = now_ms;
        set_date(checkpoint->directory, now_ms);
    }
    checkpoint->delete_at_ms = made_ms + KEPT_MS;
}

void evd_checkpoint_find(struct evd_embedded *store) {
    struct evd_checkpoint *checkpoint = &store->checkpoint;
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    if (checkpoint->directory == NULL) return;
    const bool has_remains = !evd_directory_discard(checkpoint->partial, ignored);
    if (has_remains || access(checkpoint->directory, F_OK) == 0) checkpoint->delete_at_ms = 0; /* unless it is whole */
    schedule(store);
}

/* Lists only the database's files. A check finds the full texts by their records, and their digests in their names. */
static bool write_inventory(const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    struct evd_disk_check check = {.directory = directory};
    struct evd_inventory inventory;
    (void)evd_inventory_open(&inventory, &check);
    return evd_inventory_close(&inventory, &check) || EVD_REFUSE(ret_error, "%s.", check.message);
}

static bool write_copy(const struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    const struct evd_checkpoint *checkpoint = &store->checkpoint;
    if (!discard(store)) return EVD_REFUSE(ret_error, "Move away what has that name, or that name with .tmp.");
    if (!evd_embedded_copy(store->directory, checkpoint->partial, ret_error)) return false;
    set_date(checkpoint->partial, evd_clock_wall_ms(store->clock));
    EVD_CRASH_POINT(CHECKPOINT_COPIED);
    if (!write_inventory(checkpoint->partial, ret_error)) return false;
    return (evd_directory_sync(checkpoint->partial) && rename(checkpoint->partial, checkpoint->directory) == 0 &&
            sync_parent(checkpoint->directory)) ||
           EVD_REFUSE(ret_error, "%s.", strerrordesc_np(errno));
}

bool evd_checkpoint_make(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char cause[EVD_EMBEDDED_ERROR_BYTES], ignored[EVD_EMBEDDED_ERROR_BYTES];
    if (!write_copy(store, cause)) {
        (void)evd_directory_discard(store->checkpoint.partial, ignored);
        return EVD_REFUSE(ret_error,
                          "The upgrade needs a checkpoint in %.180s, which cannot be made. %.200s The store was not "
                          "upgraded, so its release can still open it.",
                          store->checkpoint.directory, cause);
    }
    EVD_CRASH_POINT(CHECKPOINT_MADE);
    schedule(store);
    return true;
}

void evd_checkpoint_announce(const struct evd_embedded *store) {
    const int64_t left_ms = evd_checkpoint_left_ms(store);
    if (left_ms > 0 && left_ms != INT64_MAX) report(store, EVD_CHECKPOINT_KEPT);
}

int64_t evd_checkpoint_left_ms(const struct evd_embedded *store) {
    const int64_t delete_at_ms = store->checkpoint.delete_at_ms;
    return delete_at_ms == INT64_MAX ? INT64_MAX : delete_at_ms - evd_clock_wall_ms(store->clock);
}

bool evd_checkpoint_delete(struct evd_embedded *store) {
    struct evd_checkpoint *checkpoint = &store->checkpoint;
    if (checkpoint->delete_at_ms == INT64_MAX) return true;
    const bool is_gone = discard(store);
    checkpoint->delete_at_ms = is_gone ? INT64_MAX : evd_clock_wall_ms(store->clock) + RETRY_MS;
    report(store, is_gone ? EVD_CHECKPOINT_DELETED : EVD_CHECKPOINT_NOT_DELETED);
    return is_gone;
}
