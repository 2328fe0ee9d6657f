#include "evidenced/http/spool.h"

#include "evidenced/base/reaper.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

struct evd_spool {
    char *directory;
    struct evd_reaper *reaper; /* closes the files, so that the server's threads do not block on that */
    uint64_t most_bytes, free_bytes_floor;
    _Atomic uint64_t held_bytes;
};

/* Creates an unnamed temporary file, and returns its descriptor or -1. */
static int open_nameless(const struct evd_spool *spool) {
    char *path = NULL;
    int file = open(spool->directory, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    if (file >= 0 || (errno != EOPNOTSUPP && errno != EISDIR && errno != ENOENT)) return file;
    /* not every file system supports O_TMPFILE */
    if (asprintf(&path, "%s/XXXXXX", spool->directory) < 0) return -1;
    file = mkostemp(path, O_CLOEXEC);
    if (file >= 0) (void)unlink(path);
    free(path);
    return file;
}

struct evd_spool *evd_spool_open(const struct evd_spool_options *options, char ret_error[EVD_SPOOL_ERROR_BYTES]) {
    struct evd_spool *spool = calloc(1, sizeof *spool);
    char *directory = strdup(options->directory);
    if (spool == NULL || directory == NULL) abort();
    spool->directory = directory;
    spool->reaper = evd_reaper_open(NULL);
    if (spool->reaper == NULL) abort();
    spool->most_bytes = options->most_bytes;
    spool->free_bytes_floor = options->free_bytes_floor;
    bool made = mkdir(directory, 0700) == 0 || errno == EEXIST;
    int file = made ? open_nameless(spool) : -1;
    if (file >= 0) {
        (void)close(file);
        return spool;
    }
    (void)snprintf(ret_error, EVD_SPOOL_ERROR_BYTES, "The spool directory %.300s cannot be used: %s.", directory,
                   strerrordesc_np(errno));
    evd_spool_close(spool);
    return NULL;
}

void evd_spool_close(struct evd_spool *spool) {
    if (spool == NULL) return;
    assert(atomic_load(&spool->held_bytes) == 0);
    evd_reaper_close(spool->reaper);
    free(spool->directory);
    free(spool);
}

static bool reserve(struct evd_spool *spool, size_t size_bytes) {
    uint64_t held = atomic_load(&spool->held_bytes);
    do
        if (size_bytes > spool->most_bytes - held) return false;
    while (!atomic_compare_exchange_weak(&spool->held_bytes, &held, held + size_bytes));
    return true;
}

/* Preallocates the file's blocks, so that no later write can fail. False if that leaves too little free space. */
static bool allocate(const struct evd_spool *spool, int file, size_t offset, size_t size_bytes) {
    struct statvfs disk;
    if (posix_fallocate(file, (off_t)offset, (off_t)(size_bytes - offset)) != 0 || fstatvfs(file, &disk) != 0)
        return false;
    return (uint64_t)disk.f_bavail * disk.f_frsize >= spool->free_bytes_floor;
}

static bool map(const struct evd_spool *spool, size_t size_bytes, struct evd_spooled *spooled) {
    bool is_new = spooled->bytes == NULL;
    int file = is_new ? open_nameless(spool) : spooled->file;
    if (file < 0) return false;
    void *bytes = MAP_FAILED;
    if (allocate(spool, file, spooled->size_bytes, size_bytes))
        bytes = mmap(NULL, size_bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (bytes == MAP_FAILED) {
        if (is_new) (void)close(file);
        return false;
    }
    if (!is_new) (void)munmap(spooled->bytes, spooled->size_bytes);
    *spooled = (struct evd_spooled){bytes, size_bytes, file};
    return true;
}

enum evd_spool_status evd_spool_take(struct evd_spool *spool, size_t size_bytes, struct evd_spooled *spooled) {
    assert(size_bytes > spooled->size_bytes);
    size_t added_bytes = size_bytes - spooled->size_bytes;
    if (!reserve(spool, added_bytes)) return EVD_SPOOL_BUSY;
    if (map(spool, size_bytes, spooled)) return EVD_SPOOL_OK;
    atomic_fetch_sub(&spool->held_bytes, added_bytes);
    return EVD_SPOOL_FULL;
}

void evd_spool_give_back(struct evd_spool *spool, struct evd_spooled *spooled) {
    if (spooled->bytes == NULL) return;
    (void)munmap(spooled->bytes, spooled->size_bytes);
    atomic_fetch_sub(&spool->held_bytes, spooled->size_bytes);
    evd_reaper_take(spool->reaper, spooled->file);
    *spooled = (struct evd_spooled){.bytes = NULL};
}

uint64_t evd_spool_most_bytes(const struct evd_spool *spool) {
    return spool->most_bytes;
}

uint64_t evd_spool_held_bytes(struct evd_spool *spool) {
    return atomic_load(&spool->held_bytes);
}
