/* Paths, and the directories that backups and restores create. */
#include "files.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

bool evd_path_join(const char *directory, const char *name, char ret_path[PATH_MAX]) {
    if (snprintf(ret_path, PATH_MAX, "%s/%s", directory, name) < PATH_MAX) return true;
    errno = ENAMETOOLONG;
    return false;
}

static bool is_itself(const char *name) {
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

static bool holds_files_alone(DIR *stream) {
    struct stat is;
    for (const char *name; (name = evd_next_name(stream)) != NULL;)
        if (!is_itself(name) && strcmp(name, EVD_FILES_DIRECTORY) != 0 &&
            (fstatat(dirfd(stream), name, &is, AT_SYMLINK_NOFOLLOW) != 0 || !S_ISREG(is.st_mode)))
            return false;
    return errno == 0;
}

static bool delete_files(DIR *stream) {
    rewinddir(stream);
    for (const char *name; (name = evd_next_name(stream)) != NULL;)
        if (!is_itself(name) && unlinkat(dirfd(stream), name, 0) != 0) return false;
    return errno == 0;
}

bool evd_directory_discard(const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char files[PATH_MAX];
    int file = open(directory, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (file < 0 && errno == ENOENT) return true;
    DIR *stream = file < 0 ? NULL : fdopendir(file);
    bool ours = stream != NULL && holds_files_alone(stream) && evd_path_join(directory, EVD_FILES_DIRECTORY, files) &&
                evd_directory_discard(files, ret_error);
    bool gone = ours && delete_files(stream) && rmdir(directory) == 0;
    int error = errno;
    if (stream != NULL)
        (void)closedir(stream);
    else if (file >= 0)
        (void)close(file);
    if (!ours) return EVD_REFUSE(ret_error, "%s was not created by a restore; move it away first.", directory);
    return gone || EVD_REFUSE(ret_error, "%s, which an earlier restore left, cannot be deleted: %s.", directory,
                              strerrordesc_np(error));
}
