/* The daemon's side of effects/host.h. The time of the last backup is the modification time of an empty file. */
#include "edge_private.h"

#include "evidenced/auth/personal_token.h"

#include <assert.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

static bool marker_path(const struct evd_edge *edge, char ret_path[PATH_MAX]) {
    const char *data = edge->options.temporary_directory;
    return data != NULL && snprintf(ret_path, PATH_MAX, "%s/last-backup", data) < PATH_MAX;
}

bool evd_edge_record_backup(const struct evd_edge *edge) {
    char path[PATH_MAX];
    if (!marker_path(edge, path)) return edge->options.temporary_directory == NULL;
    int file = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600); /* truncating sets the time */
    return file >= 0 && close(file) == 0;
}

static struct evd_host_status read_status(const void *self) {
    struct evd_edge *edge = ((const struct evd_edge_request *)self)->edge;
    struct evd_host_status status = {.is_embedded = atomic_load(&edge->store) != NULL};
    char path[PATH_MAX];
    struct statvfs disk;
    struct stat marker;
    if (!status.is_embedded || !marker_path(edge, path)) return status;
    if (stat(path, &marker) == 0) status.last_backup_ms = (int64_t)marker.st_mtime * 1000;
    if (statvfs(edge->options.temporary_directory, &disk) != 0) return status;
    status.disk_bytes = (int64_t)disk.f_blocks * (int64_t)disk.f_frsize;
    status.free_bytes = (int64_t)disk.f_bavail * (int64_t)disk.f_frsize;
    return status;
}

static struct evd_text issue_token(const void *self, struct evd_text secret, struct evd_arena *arena) {
    const struct evd_edge_request *request = self;
    const struct evd_edge_sign_in *sign_in = atomic_load(&request->edge->sign_in);
    assert(sign_in != NULL); /* evd_edge_take_sign_in checked it */
    return evd_personal_token_issue(sign_in->key, secret, arena);
}

const struct evd_host *evd_edge_host(struct evd_edge_request *request) {
    struct evd_host *host = EVD_NEW(&request->exchange->arena, struct evd_host);
    *host = (struct evd_host){.status = read_status, .issue_token = issue_token, .self = request};
    return host;
}
