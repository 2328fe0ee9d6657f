/*
 * A checksum at the end of each page of an index file.
 *
 * SQLite checks only the structure of a page, so changed bytes inside a value would give wrong totals. This is a shim
 * over the Unix VFS, like SQLite's cksumvfs extension, which Debian does not build.
 */
#include "index/database.h"

#include <assert.h>
#include <pthread.h>
#include <string.h>

enum { HEADER_BYTES = 100, CONTENT_BYTES = EVD_SQL_PAGE_BYTES - EVD_SQL_CHECKSUM_BYTES };

static sqlite3_vfs checked_vfs, *plain_vfs;

/* The Unix VFS's file follows ours in memory. */
static sqlite3_file *plain(sqlite3_file *file) {
    return file + 1;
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
    if (size_bytes != EVD_SQL_PAGE_BYTES) return SQLITE_CORRUPT;
    uint64_t sum = checksum_of(bytes, offset);
    memcpy(page, bytes, CONTENT_BYTES);
    memcpy(page + CONTENT_BYTES, &sum, sizeof sum);
    return plain(file)->pMethods->xWrite(plain(file), page, size_bytes, offset);
}

#define FORWARD(method, parameters, ...)                                                                               \
    static int forward_##method parameters {                                                                           \
        return plain(file)->pMethods->method(plain(file), ##__VA_ARGS__);                                              \
    }

// clang-format off
FORWARD(xClose, (sqlite3_file *file))
FORWARD(xTruncate, (sqlite3_file *file, sqlite3_int64 size_bytes), size_bytes)
FORWARD(xSync, (sqlite3_file *file, int flags), flags)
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
static const sqlite3_io_methods checked_methods = {.iVersion = 2,
                                                   .xClose = forward_xClose,
                                                   .xRead = read_checked,
                                                   .xWrite = write_checked,
                                                   .xTruncate = forward_xTruncate,
                                                   .xSync = forward_xSync,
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
static int open_checked(sqlite3_vfs *vfs, const char *path, sqlite3_file *file, int flags, int *ret_flags) {
    assert(vfs == &checked_vfs);
    if (((unsigned)flags & SQLITE_OPEN_MAIN_DB) == 0) return plain_vfs->xOpen(plain_vfs, path, file, flags, ret_flags);
    int code = plain_vfs->xOpen(plain_vfs, path, plain(file), flags, ret_flags);
    file->pMethods = plain(file)->pMethods == NULL ? NULL : &checked_methods;
    return code;
}

static void register_vfs(void) {
    plain_vfs = sqlite3_vfs_find("unix-excl"); /* connections share the log's index on the heap, not in a file */
    assert(plain_vfs != NULL);
    checked_vfs = *plain_vfs;
    checked_vfs.zName = "evidenced-checksum";
    checked_vfs.szOsFile += (int)sizeof(sqlite3_file);
    checked_vfs.xOpen = open_checked;
    (void)sqlite3_vfs_register(&checked_vfs, 0);
}

const char *evd_sql_checksum_vfs(void) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void)pthread_once(&once, register_vfs);
    return checked_vfs.zName;
}
