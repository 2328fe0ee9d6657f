/* What the server page and personal tokens need from the daemon. Call these in `read`: they do I/O, or can fail. */
#ifndef EVIDENCED_EFFECTS_HOST_H
#define EVIDENCED_EFFECTS_HOST_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

enum { EVD_HOST_MESSAGE_BYTES = 512 };

struct evd_host_status {
    bool is_embedded;
    int64_t disk_bytes, free_bytes;              /* of the data directory's file system; both 0: unknown */
    int64_t last_backup_ms;                      /* of the last good one, by the wall clock; 0: none is recorded */
    int64_t backup_failed_ms;                    /* 0: none has failed since */
    int64_t damaged_files;                       /* of the store, until they are repaired */
    char backup_failure[EVD_HOST_MESSAGE_BYTES]; /* the cause, in ASCII */
    char damage[EVD_HOST_MESSAGE_BYTES];         /* the first damaged file and the cause, in ASCII */
};

struct evd_host {
    struct evd_host_status (*status)(const void *self);
    /** The personal token for an account's secret, in the arena. Empty without memory. */
    struct evd_text (*issue_token)(const void *self, struct evd_text secret, struct evd_arena *arena);
    const void *self;
};

#endif
