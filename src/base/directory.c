#include "evidenced/base/directory.h"

#include <fcntl.h>
#include <unistd.h>

bool evd_directory_sync(const char *path) {
    int directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool is_synced = directory >= 0 && fsync(directory) == 0;
    if (directory >= 0) (void)close(directory);
    return is_synced;
}
