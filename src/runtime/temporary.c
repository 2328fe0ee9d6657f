#include "evidenced/runtime/temporary.h"

#include <fcntl.h>
#include <limits.h>
#include <sys/statvfs.h>
#include <unistd.h>

struct evd_temporary_space evd_temporary_memory(void) {
    struct evd_temporary_space space = {.directory = "/dev/shm"};
    struct statvfs memory;
    if (statvfs(space.directory, &memory) == 0) space.free_bytes_floor = memory.f_blocks * memory.f_frsize / 2;
    return space;
}

const char *evd_temporary_directory(struct evd_temporary_space space) {
    return space.directory != NULL ? space.directory : P_tmpdir;
}

FILE *evd_temporary_open(struct evd_temporary_space space) {
    char path[PATH_MAX];
    if (snprintf(path, sizeof path, "%s/XXXXXX", evd_temporary_directory(space)) >= PATH_MAX) return NULL;
    int descriptor = mkostemp(path, O_CLOEXEC);
    if (descriptor < 0) return NULL;
    (void)unlink(path);
    FILE *file = fdopen(descriptor, "w+");
    // cppcheck-suppress doubleFree ; a failed fdopen leaves the descriptor open
    if (file == NULL) (void)close(descriptor);
    return file;
}

bool evd_temporary_has_room(struct evd_temporary_space space, uint64_t size_bytes) {
    struct statvfs disk;
    return statvfs(evd_temporary_directory(space), &disk) == 0 &&
           disk.f_bavail * disk.f_frsize >= space.free_bytes_floor + size_bytes;
}
