/*
 * How an index file and its write-ahead log reach the disk: a shim over SQLite's Unix VFS.
 *
 * Each page of the file ends with a checksum. SQLite checks only the structure of a page, so changed bytes inside a
 * value would give wrong totals. (Debian does not build SQLite's cksumvfs extension.)
 *
 * Paced writes are synced in small steps. A checkpoint would otherwise sync tens of megabytes at once, and every commit
 * of the store would wait for them.
 */
#include "index/database.h"

#include <assert.h>
#include <pthread.h>
#include <string.h>

enum { HEADER_BYTES = 100, CONTENT_BYTES = EVD_SQL_PAGE_BYTES - EVD_SQL_CHECKSUM_BYTES };

/* The Unix VFS's file follows this in memory. */
struct shim_file {
    sqlite3_file base;
    int64_t unsynced_bytes;
    bool has_checksums;
};

static sqlite3_vfs shim_vfs, *plain_vfs;
static thread_local bool paces_writes;

static struct shim_file *shim(sqlite3_file *file) {
    return (struct shim_file *)file;
}

static sqlite3_file *plain(sqlite3_file *file) {
    return (sqlite3_file *)(shim(file) + 1);
}

void evd_sql_pace_writes(bool is_paced) {
    paces_writes = is_paced;
}

static int sync_file(sqlite3_file *file, int flags) {
    shim(file)->unsynced_bytes = 0;
    return plain(file)->pMethods->xSync(plain(file), flags);
}

static int write_paced(sqlite3_file *file, const void *bytes, int size_bytes, sqlite3_int64 offset) {
    int code = plain(file)->pMethods->xWrite(plain(file), bytes, size_bytes, offset);
    shim(file)->unsynced_bytes += size_bytes;
    if (code != SQLITE_OK || !paces_writes || shim(file)->unsynced_bytes < EVD_SQL_PACED_BYTES) return code;
    return sync_file(file, SQLITE_SYNC_NORMAL | SQLITE_SYNC_DATAONLY);
}

/* Freeing a large log at once would hold up the store's next sync too. */
static int truncate_paced(sqlite3_file *file, sqlite3_int64 size_bytes) {
    enum { STEP_BYTES = 4 * EVD_SQL_PACED_BYTES };
    const sqlite3_io_methods *methods = plain(file)->pMethods;
    sqlite3_int64 left_bytes = 0;
    int code = paces_writes ? methods->xFileSize(plain(file), &left_bytes) : SQLITE_OK;
    while (code == SQLITE_OK && left_bytes - size_bytes > STEP_BYTES) {
        left_bytes -= STEP_BYTES;
        code = methods->xTruncate(plain(file), left_bytes);
        if (code == SQLITE_OK) code = sync_file(file, SQLITE_SYNC_NORMAL);
    }
    return code == SQLITE_OK ? methods->xTruncate(plain(file), size_bytes) : code;
}

/* Each step is a bijection, so a change within one word always shows. The offset reveals a misplaced page. */
static uint64_t checksum_of(const char *page, sqlite3_int64 offset) {
    uint64_t sum = ~(uint64_t)offset, word;
    for (size_t at = 0; at < CONTENT_BYTES; at += sizeof word) {
        memcpy(&word, page + at, sizeof word);
        sum = (sum ^ word) * 0x9E3779B97F4A7C15U;
        sum ^= sum >> 32U;
    }
    return sum;
}

/* From version 3.45 on, SQLite also reads parts of overflow pages. */
static int read_checked(sqlite3_file *file, void *bytes, int size_bytes, sqlite3_int64 offset) {
    const sqlite3_io_methods *methods = plain(file)->pMethods;
    if (!shim(file)->has_checksums) return methods->xRead(plain(file), bytes, size_bytes, offset);
    if (offset + size_bytes <= HEADER_BYTES) /* a new file has none, and it is read again with its page */
        return methods->xRead(plain(file), bytes, size_bytes, offset);
    char page[EVD_SQL_PAGE_BYTES];
    sqlite3_int64 skipped = offset % EVD_SQL_PAGE_BYTES;
    if (skipped + size_bytes > EVD_SQL_PAGE_BYTES) return SQLITE_CORRUPT;
    int code = methods->xRead(plain(file), page, EVD_SQL_PAGE_BYTES, offset - skipped);
    if (code != SQLITE_OK) return code == SQLITE_IOERR_SHORT_READ ? SQLITE_CORRUPT : code;
    uint64_t sum = checksum_of(page, offset - skipped);
    if (memcmp(page + CONTENT_BYTES, &sum, sizeof sum) != 0) return SQLITE_CORRUPT;
    memcpy(bytes, page + skipped, (size_t)size_bytes);
    return SQLITE_OK;
}

static int write_checked(sqlite3_file *file, const void *bytes, int size_bytes, sqlite3_int64 offset) {
    char page[EVD_SQL_PAGE_BYTES];
    if (!shim(file)->has_checksums) return write_paced(file, bytes, size_bytes, offset);
    if (size_bytes != EVD_SQL_PAGE_BYTES) return SQLITE_CORRUPT;
    uint64_t sum = checksum_of(bytes, offset);
    memcpy(page, bytes, CONTENT_BYTES);
    memcpy(page + CONTENT_BYTES, &sum, sizeof sum);
    return write_paced(file, page, size_bytes, offset);
}

#define FORWARD(method, parameters, ...)                                                                               \
    static int forward_##method parameters {                                                                           \
        return plain(file)->pMethods->method(plain(file), ##__VA_ARGS__);                                              \
    }

// clang-format off
FORWARD(xClose, (sqlite3_file *file))
FORWARD(xFileSize, (sqlite3_file *file, sqlite3_int64 *ret_size_bytes), ret_size_bytes)
FORWARD(xLock, (sqlite3_file *file, int level), level)
FORWARD(xUnlock, (sqlite3_file *file, int level), level)
FORWARD(xCheckReservedLock, (sqlite3_file *file, int *ret_is_held), ret_is_held)
FORWARD(xFileControl, (sqlite3_file *file, int operation, void *argument), operation, argument)
FORWARD(xSectorSize, (sqlite3_file *file))
FORWARD(xDeviceCharacteristics, (sqlite3_file *file))
FORWARD(xShmMap, (sqlite3_file *file, int page, int size_bytes, int extends, volatile void **ret_page),
        page, size_bytes, extends, ret_page)
FORWARD(xShmLock, (sqlite3_file *file, int first, int count, int flags), first, count, flags)
FORWARD(xShmUnmap, (sqlite3_file *file, int deletes), deletes)
// clang-format on

static void forward_barrier(sqlite3_file *file) {
    plain(file)->pMethods->xShmBarrier(plain(file));
}

/* Version 2 has no memory mapping, which would bypass xRead. */
static const sqlite3_io_methods shim_methods = {.iVersion = 2,
                                                .xClose = forward_xClose,
                                                .xRead = read_checked,
                                                .xWrite = write_checked,
                                                .xTruncate = truncate_paced,
                                                .xSync = sync_file,
                                                .xFileSize = forward_xFileSize,
                                                .xLock = forward_xLock,
                                                .xUnlock = forward_xUnlock,
                                                .xCheckReservedLock = forward_xCheckReservedLock,
                                                .xFileControl = forward_xFileControl,
                                                .xSectorSize = forward_xSectorSize,
                                                .xDeviceCharacteristics = forward_xDeviceCharacteristics,
                                                .xShmMap = forward_xShmMap,
                                                .xShmLock = forward_xShmLock,
                                                .xShmBarrier = forward_barrier,
                                                .xShmUnmap = forward_xShmUnmap};

/* The write-ahead log has checksums of its own, which SQLite checks when it opens the file. */
static int open_file(sqlite3_vfs *vfs, const char *path, sqlite3_file *file, int flags, int *ret_flags) {
    assert(vfs == &shim_vfs);
    if (((unsigned)flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL)) == 0)
        return plain_vfs->xOpen(plain_vfs, path, file, flags, ret_flags);
    *shim(file) = (struct shim_file){.has_checksums = ((unsigned)flags & SQLITE_OPEN_MAIN_DB) != 0};
    int code = plain_vfs->xOpen(plain_vfs, path, plain(file), flags, ret_flags);
    file->pMethods = plain(file)->pMethods == NULL ? NULL : &shim_methods;
    return code;
}

static void register_vfs(void) {
    /* Before SQLite's first use. Its statistics, which nothing reads, take a global mutex for every allocation. */
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    plain_vfs = sqlite3_vfs_find("unix-excl"); /* connections share the log's index on the heap, not in a file */
    assert(plain_vfs != NULL);
    shim_vfs = *plain_vfs;
    shim_vfs.zName = "evidenced";
    shim_vfs.szOsFile += (int)sizeof(struct shim_file);
    shim_vfs.xOpen = open_file;
    (void)sqlite3_vfs_register(&shim_vfs, 0);
}

const char *evd_sql_vfs(void) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void)pthread_once(&once, register_vfs);
    return shim_vfs.zName;
}
