/*
 * A checksum at the end of each page of an index file.
 *
 * SQLite checks only the structure of a page, so changed bytes inside a value would give wrong totals. This wraps the
 * default VFS, as SQLite's cksumvfs extension does, which Debian does not build.
 */
#include "index/database.h"

#include <assert.h>
#include <pthread.h>
#include <string.h>

enum { SMALLEST_PAGE_BYTES = 512, CONTENT_BYTES = EVD_SQL_PAGE_BYTES - EVD_SQL_CHECKSUM_BYTES };

static sqlite3_vfs checked_vfs, *plain_vfs;

/* Follows the default VFS's own state in the memory of a file. */
struct methods {
    sqlite3_io_methods checked; /* first: the file points to it */
    const sqlite3_io_methods *plain;
};

static const sqlite3_io_methods *plain_methods(const sqlite3_file *file) {
    return ((const struct methods *)file->pMethods)->plain;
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

static int read_checked(sqlite3_file *file, void *bytes, int size_bytes, sqlite3_int64 offset) {
    int code = plain_methods(file)->xRead(file, bytes, size_bytes, offset);
    if (size_bytes < SMALLEST_PAGE_BYTES) return code; /* the header, which is read again with its page */
    if (code == SQLITE_IOERR_SHORT_READ || size_bytes != EVD_SQL_PAGE_BYTES) return SQLITE_CORRUPT;
    if (code != SQLITE_OK) return code;
    uint64_t sum = checksum_of(bytes, offset);
    return memcmp((const char *)bytes + CONTENT_BYTES, &sum, sizeof sum) == 0 ? SQLITE_OK : SQLITE_CORRUPT;
}

static int write_checked(sqlite3_file *file, const void *bytes, int size_bytes, sqlite3_int64 offset) {
    char page[EVD_SQL_PAGE_BYTES];
    if (size_bytes != EVD_SQL_PAGE_BYTES) return SQLITE_CORRUPT;
    uint64_t sum = checksum_of(bytes, offset);
    memcpy(page, bytes, CONTENT_BYTES);
    memcpy(page + CONTENT_BYTES, &sum, sizeof sum);
    return plain_methods(file)->xWrite(file, page, size_bytes, offset);
}

/* The write-ahead log has checksums of its own, which SQLite checks when it opens the file. */
static int open_checked(sqlite3_vfs *vfs, const char *path, sqlite3_file *file, int flags, int *ret_flags) {
    assert(vfs == &checked_vfs);
    int code = plain_vfs->xOpen(plain_vfs, path, file, flags, ret_flags);
    if (code != SQLITE_OK || ((unsigned)flags & SQLITE_OPEN_MAIN_DB) == 0) return code;
    struct methods *methods = (void *)((char *)file + plain_vfs->szOsFile);
    *methods = (struct methods){.checked = *file->pMethods, .plain = file->pMethods};
    methods->checked.iVersion = 1; /* no memory mapping, which would bypass xRead */
    methods->checked.xRead = read_checked;
    methods->checked.xWrite = write_checked;
    file->pMethods = &methods->checked;
    return SQLITE_OK;
}

static void register_vfs(void) {
    plain_vfs = sqlite3_vfs_find(NULL);
    assert(plain_vfs != NULL && (size_t)plain_vfs->szOsFile % _Alignof(struct methods) == 0);
    checked_vfs = *plain_vfs;
    checked_vfs.zName = "evidenced-checksum";
    checked_vfs.szOsFile += (int)sizeof(struct methods);
    checked_vfs.xOpen = open_checked;
    (void)sqlite3_vfs_register(&checked_vfs, 0);
}

const char *evd_sql_checksum_vfs(void) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void)pthread_once(&once, register_vfs);
    return checked_vfs.zName;
}
