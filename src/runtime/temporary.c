#include "evidenced/runtime/temporary.h"

#include <fcntl.h>
#include <sys/statvfs.h>
#include <unistd.h>

const char *evd_temporary_directory(const struct evd_call *call) {
    return call->temporary.directory != NULL ? call->temporary.directory : P_tmpdir;
}

FILE *evd_temporary_open(struct evd_call *call) {
    char *path =
        (char *)(uintptr_t)evd_text_print(evd_call_arena(call), "%s/XXXXXX", evd_temporary_directory(call)).bytes;
    int descriptor = mkostemp(path, O_CLOEXEC);
    if (descriptor < 0) return NULL;
    (void)unlink(path);
    FILE *file = fdopen(descriptor, "w+");
    // cppcheck-suppress doubleFree ; a failed fdopen leaves the descriptor open
    if (file == NULL) (void)close(descriptor);
    return file;
}

bool evd_temporary_has_room(const struct evd_call *call, uint64_t size_bytes) {
    struct statvfs disk;
    return statvfs(evd_temporary_directory(call), &disk) == 0 &&
           disk.f_bavail * disk.f_frsize >= call->temporary.free_bytes_floor + size_bytes;
}
