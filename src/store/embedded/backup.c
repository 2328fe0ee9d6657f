/*
 * Backup: RocksDB's checkpoint, hard links where the file system has them. It carries the format key like everything.
 * And a copy of a store that is not open: opening it would change it, and a damaged one loses what it cannot read.
 */
#include "internal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

struct evd_store_result evd_embedded_backup(struct evd_store *base, const char *directory) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    struct stat there;
    char *said = NULL;
    /* A checkpoint flushes and copies files, which would use up the space that recovery needs. */
    if (evd_space_look(&store->space) < store->space.floor_bytes) return evd_store_status_result(EVD_STORE_FULL);
    if (lstat(directory, &there) == 0 || !evd_gate_enter(&store->gate, INT64_MIN))
        return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    enum evd_store_status status = EVD_STORE_OK;
    rocksdb_checkpoint_t *checkpoint = rocksdb_checkpoint_object_create(store->database.base, &said);
    if (said == NULL) rocksdb_checkpoint_create(checkpoint, directory, 0, &said);
    if (checkpoint != NULL) rocksdb_checkpoint_object_destroy(checkpoint);
    if (said != NULL) status = strstr(said, "No space") == NULL ? EVD_STORE_UNAVAILABLE : EVD_STORE_FULL;
    /* It holds the signing key, and RocksDB creates it by the umask. */
    if (status == EVD_STORE_OK && chmod(directory, 0700) != 0) status = EVD_STORE_UNAVAILABLE;
    rocksdb_free(said);
    evd_gate_leave(&store->gate);
    return evd_store_status_result(status);
}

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

static bool copy_file(int from, int to, const char *name) {
    struct stat is;
    const char *end = strrchr(name, '.');
    if (end != NULL && strcmp(end, ".sst") == 0 && linkat(from, name, to, name, AT_SYMLINK_FOLLOW) == 0) return true;
    int source = openat(from, name, O_RDONLY | O_CLOEXEC);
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

static bool copy_files(int from, int to, char *ret_error) {
    DIR *stream = fdopendir(dup(from));
    const char *name = NULL;
    bool copied = stream != NULL;
    while (copied && (name = evd_next_name(stream)) != NULL)
        copied = !is_copied(name) || copy_file(from, to, name);
    copied = copied && errno == 0 && fsync(to) == 0;
    if (!copied)
        (void)EVD_REFUSE(ret_error, "%.200s cannot be copied: %s.", name == NULL ? "The directory" : name,
                         strerrordesc_np(errno));
    if (stream != NULL) (void)closedir(stream);
    return copied;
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
        copied = copy_files(source, target, ret_error);
    if (target >= 0) (void)close(target);
    if (lock >= 0) (void)close(lock);
    (void)close(source);
    return copied;
}
