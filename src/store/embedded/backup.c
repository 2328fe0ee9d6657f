/*
 * Backup: RocksDB's checkpoint, the full texts and an inventory, with hard links where the file system has them.
 * And a copy of a store that is not open: opening it would change it, and a damaged one loses what it cannot read.
 */
#include "files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

/* The lock RocksDB takes; held as long as the descriptor is open. -1: there is none, or (EAGAIN, EACCES) it is taken.
 */
static int lock_of(int directory) {
    struct flock lock = {.l_type = F_RDLCK, .l_whence = SEEK_SET}; /* RocksDB's is for writing */
    int file = openat(directory, "LOCK", O_RDONLY | O_CLOEXEC);
    if (file < 0 || fcntl(file, F_SETLK, &lock) == 0) return file;
    int error = errno;
    (void)close(file);
    errno = error;
    return -1;
}

static bool send_all(int from, int to) {
    enum { PIECE_BYTES = 1 << 30 };
    ssize_t sent;
    while ((sent = sendfile(to, from, NULL, PIECE_BYTES)) > 0) {
    }
    return sent == 0 && fsync(to) == 0;
}

static bool copy_file(int from, int to, const char *name, bool is_content) {
    struct stat is;
    const char *end = strrchr(name, '.');
    bool is_immutable = is_content || (end != NULL && strcmp(end, ".sst") == 0);
    if (is_immutable && linkat(from, name, to, name, AT_SYMLINK_FOLLOW) == 0) return true;
    int source = openat(from, name, O_RDONLY | O_CLOEXEC);
    if (source < 0 && errno == ENOENT && is_content) return true; /* unused, and collected meanwhile */
    bool is_file = source >= 0 && fstat(source, &is) == 0 && S_ISREG(is.st_mode);
    int target = is_file ? openat(to, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600) : -1;
    bool copied = is_file ? target >= 0 && send_all(source, target) : source >= 0; /* others are none of ours */
    int error = errno;
    if (source >= 0) (void)close(source);
    if (target >= 0) (void)close(target);
    errno = error;
    return copied;
}

/* RocksDB's own log of what it does, and its lock, stay; and what a disk has at its root, which only root may read. */
static bool is_copied(const char *name) {
    return name[0] != '.' && strcmp(name, "LOCK") != 0 && strncmp(name, "LOG", 3) != 0 &&
           strcmp(name, "lost+found") != 0;
}

static bool copy_files(int from, int to, bool are_contents, char *ret_error) {
    DIR *stream = fdopendir(dup(from));
    const char *name = NULL;
    bool copied = stream != NULL;
    while (copied && (name = evd_next_name(stream)) != NULL)
        copied = !is_copied(name) || copy_file(from, to, name, are_contents);
    copied = copied && errno == 0 && fsync(to) == 0;
    if (!copied)
        (void)EVD_REFUSE(ret_error, "%.200s cannot be copied: %s.", name == NULL ? "The directory" : name,
                         strerrordesc_np(errno));
    if (stream != NULL) (void)closedir(stream);
    return copied;
}

/* Between the directories of two stores. Keeps the errno of a failure. */
static bool copy_contents(const char *from, const char *to, char *ret_error) {
    char path[PATH_MAX];
    int source = evd_path_join(from, EVD_FILES_DIRECTORY, path) ? open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    if (source < 0)
        return errno == ENOENT || EVD_REFUSE(ret_error, "The full texts cannot be read: %s.", strerrordesc_np(errno));
    bool is_made = evd_path_join(to, EVD_FILES_DIRECTORY, path) && mkdir(path, 0700) == 0;
    int target = is_made ? open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    bool is_complete = target >= 0
                           ? copy_files(source, target, true, ret_error)
                           : EVD_REFUSE(ret_error, "The full texts cannot be copied: %s.", strerrordesc_np(errno));
    if (target >= 0) (void)close(target);
    (void)close(source);
    return is_complete;
}

bool evd_embedded_copy(const char *from, const char *to, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    int source = open(from, O_RDONLY | O_DIRECTORY | O_CLOEXEC), target = -1;
    if (source < 0) return EVD_REFUSE(ret_error, "%s cannot be read: %s.", from, strerrordesc_np(errno));
    int lock = lock_of(source);
    bool copied = false;
    if (lock < 0 && (errno == EAGAIN || errno == EACCES))
        (void)EVD_REFUSE(ret_error, "The store in %s is in use by another process, or this user lacks permission.",
                         from);
    else if (faccessat(source, "CURRENT", F_OK, 0) != 0)
        (void)EVD_REFUSE(ret_error, "%s holds no store.", from);
    else if (mkdir(to, 0700) != 0 || (target = open(to, O_RDONLY | O_DIRECTORY | O_CLOEXEC)) < 0)
        (void)EVD_REFUSE(ret_error, "The directory %s cannot be created: %s.", to, strerrordesc_np(errno));
    else
        copied = copy_contents(from, to, ret_error) && copy_files(source, target, false, ret_error);
    if (target >= 0) (void)close(target);
    if (lock >= 0) (void)close(lock);
    (void)close(source);
    return copied;
}

/* Without a flush, RocksDB copies the write-ahead logs and writes nothing to the store's disk. */
static enum evd_store_status write_checkpoint(rocksdb_t *database, const char *directory, bool flushes) {
    enum evd_store_status status = EVD_STORE_OK;
    char *error = NULL;
    rocksdb_checkpoint_t *checkpoint = rocksdb_checkpoint_object_create(database, &error);
    if (error == NULL) rocksdb_checkpoint_create(checkpoint, directory, flushes ? 0 : UINT64_MAX, &error);
    if (checkpoint != NULL) rocksdb_checkpoint_object_destroy(checkpoint);
    if (error != NULL) status = strstr(error, "No space") == NULL ? EVD_STORE_UNAVAILABLE : EVD_STORE_FULL;
    rocksdb_free(error);
    return status;
}

/* The session's snapshot is older than the checkpoint, so no file that the checkpoint needs is collected meanwhile. */
static enum evd_store_status write_backup(struct evd_embedded *store, const char *directory, bool flushes) {
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    struct evd_session session;
    if (!evd_session_begin(&session, store, EVD_READ_LONG, INT64_MIN)) return EVD_STORE_UNAVAILABLE;
    enum evd_store_status status = write_checkpoint(store->database.base, directory, flushes);
    /* It holds the signing key, and RocksDB creates it by the umask. */
    if (status == EVD_STORE_OK &&
        !(chmod(directory, 0700) == 0 && copy_contents(store->directory, directory, ignored) &&
          evd_inventory_write(&session, directory) && evd_directory_sync(directory)))
        status = evd_write_error_status(errno);
    evd_session_end(&session);
    return status;
}

static bool is_on_other_disk(const char *path, const char *other) {
    struct stat first, second;
    return stat(path, &first) == 0 && stat(other, &second) == 0 && first.st_dev != second.st_dev;
}

/* The backup gets its name when it is whole. */
struct evd_store_result evd_embedded_backup(struct evd_store *base, const char *directory) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    char partial[PATH_MAX], copy[PATH_MAX], ignored[EVD_EMBEDDED_ERROR_BYTES];
    struct stat there;
    size_t length = strlen(directory);
    while (length > 1 && directory[length - 1] == '/')
        length--;
    if (snprintf(partial, sizeof partial, "%.*s.tmp", (int)length, directory) >= PATH_MAX)
        return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    const char *parent = dirname(memcpy(copy, partial, strlen(partial) + 1));
    bool is_full = evd_space_look(&store->space) < store->space.floor_bytes;
    if (is_full && !is_on_other_disk(store->directory, parent)) return evd_store_status_result(EVD_STORE_FULL);
    if (lstat(directory, &there) == 0 || !evd_directory_discard(partial, ignored))
        return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    enum evd_store_status status = write_backup(store, partial, !is_full);
    if (status == EVD_STORE_OK && (rename(partial, directory) != 0 || !evd_directory_sync(parent)))
        status = evd_write_error_status(errno);
    if (status != EVD_STORE_OK) (void)evd_directory_discard(partial, ignored);
    return evd_store_status_result(status);
}
