#include "evidenced/base/reaper.h"

#include "evidenced/base/condition.h"

#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Up to 250 MiB/s. */
enum { STEP_BYTES = 1 << 20, STEP_PAUSE_MS = 4, SCAN_PERIOD_MS = 500 };

struct held {
    int file;
    ino_t inode;
    time_t modified_at;
};

struct evd_reaper {
    char *directory;
    pthread_t thread;
    atomic_bool closing;
    pthread_mutex_t mutex; /* of `files` and `count`; only the thread removes an entry */
    pthread_cond_t changed;
    struct held files[EVD_REAPER_FILES];
    size_t count;
};

static bool is_large(const struct stat *status) {
    return S_ISREG(status->st_mode) && status->st_size >= EVD_REAPER_LEAST_BYTES;
}

void evd_reaper_take(struct evd_reaper *reaper, int file) {
    struct stat status;
    bool is_taken = fstat(file, &status) == 0 && is_large(&status);
    (void)pthread_mutex_lock(&reaper->mutex);
    is_taken = is_taken && reaper->count < EVD_REAPER_FILES;
    if (is_taken) {
        reaper->files[reaper->count++] = (struct held){file, status.st_ino, status.st_mtime};
        (void)pthread_cond_signal(&reaper->changed);
    }
    (void)pthread_mutex_unlock(&reaper->mutex);
    if (!is_taken) (void)close(file);
}

size_t evd_reaper_count(struct evd_reaper *reaper) {
    (void)pthread_mutex_lock(&reaper->mutex);
    size_t count = reaper->count;
    (void)pthread_mutex_unlock(&reaper->mutex);
    return count;
}

static void release(struct evd_reaper *reaper, size_t at) {
    (void)close(reaper->files[at].file);
    (void)pthread_mutex_lock(&reaper->mutex);
    reaper->files[at] = reaper->files[--reaper->count];
    (void)pthread_mutex_unlock(&reaper->mutex);
}

/* When the reaper is full, a newer file replaces the oldest: old files are the least likely to be deleted. */
static bool make_room(struct evd_reaper *reaper, const struct stat *status) {
    size_t count = evd_reaper_count(reaper), oldest = 0;
    for (size_t i = 0; i < count; i++) {
        if (reaper->files[i].inode == status->st_ino) return false;
        if (reaper->files[i].modified_at < reaper->files[oldest].modified_at) oldest = i;
    }
    if (count < EVD_REAPER_FILES) return true;
    if (reaper->files[oldest].modified_at >= status->st_mtime) return false;
    release(reaper, oldest);
    return true;
}

static void scan(struct evd_reaper *reaper) {
    DIR *stream = reaper->directory == NULL ? NULL : opendir(reaper->directory);
    if (stream == NULL) return;
    // The stream is this thread's alone, and readdir_r is deprecated.
    // cppcheck-suppress readdirCalled
    for (const struct dirent *entry; (entry = readdir(stream)) != NULL;) {
        struct stat status;
        if (fstatat(dirfd(stream), entry->d_name, &status, AT_SYMLINK_NOFOLLOW) != 0) continue;
        if (!is_large(&status) || !make_room(reaper, &status)) continue;
        int file = openat(dirfd(stream), entry->d_name, O_WRONLY | O_CLOEXEC | O_NOFOLLOW);
        if (file >= 0) evd_reaper_take(reaper, file);
    }
    (void)closedir(stream);
}

/* The kernel grants a write lease only while no other descriptor is open, such as that of a backup's reader.
 * An open during the lease raises a signal. SIGURG is ignored by default, whereas SIGIO would end the process. */
static bool is_open_elsewhere(int file) {
    return fcntl(file, F_SETSIG, SIGURG) != 0 || fcntl(file, F_SETLEASE, F_WRLCK) != 0 ||
           fcntl(file, F_SETLEASE, F_UNLCK) != 0;
}

static void shrink(const struct evd_reaper *reaper, int file, off_t size_bytes) {
    const struct timespec pause = {.tv_nsec = STEP_PAUSE_MS * 1000000L};
    while (size_bytes > STEP_BYTES && !reaper->closing) {
        size_bytes -= STEP_BYTES;
        if (ftruncate(file, size_bytes) != 0) return;
        (void)nanosleep(&pause, NULL);
    }
}

/* False: no held file is deleted. */
static bool reap_one(struct evd_reaper *reaper) {
    for (size_t i = 0, count = evd_reaper_count(reaper); i < count; i++) {
        struct stat status;
        int file = reaper->files[i].file;
        if (fstat(file, &status) != 0 || status.st_nlink > 0) continue;
        if (!is_open_elsewhere(file)) shrink(reaper, file, status.st_size);
        release(reaper, i);
        return true;
    }
    return false;
}

static void *reaper_run(void *self) {
    struct evd_reaper *reaper = self;
    while (!reaper->closing) {
        scan(reaper);
        if (reap_one(reaper)) continue;
        (void)pthread_mutex_lock(&reaper->mutex);
        if (!reaper->closing) evd_condition_wait(&reaper->changed, &reaper->mutex, SCAN_PERIOD_MS);
        (void)pthread_mutex_unlock(&reaper->mutex);
    }
    return NULL;
}

static void reaper_free(struct evd_reaper *reaper) {
    while (reaper->count > 0)
        release(reaper, 0);
    (void)pthread_cond_destroy(&reaper->changed);
    (void)pthread_mutex_destroy(&reaper->mutex);
    free(reaper->directory);
    free(reaper);
}

struct evd_reaper *evd_reaper_open(const char *directory) {
    struct evd_reaper *reaper = calloc(1, sizeof *reaper);
    if (reaper == NULL) return NULL;
    (void)pthread_mutex_init(&reaper->mutex, NULL);
    evd_condition_init(&reaper->changed);
    bool has_memory = directory == NULL || (reaper->directory = strdup(directory)) != NULL;
    if (has_memory && pthread_create(&reaper->thread, NULL, reaper_run, reaper) == 0) return reaper;
    reaper_free(reaper);
    return NULL;
}

void evd_reaper_close(struct evd_reaper *reaper) {
    if (reaper == NULL) return;
    (void)pthread_mutex_lock(&reaper->mutex);
    reaper->closing = true;
    (void)pthread_cond_signal(&reaper->changed);
    (void)pthread_mutex_unlock(&reaper->mutex);
    (void)pthread_join(reaper->thread, NULL);
    reaper_free(reaper);
}
