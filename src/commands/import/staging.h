/*
 * Stores an uploaded file as numbered chunks, one per transaction, for a command that begins an operation and runs in
 * parts (see evd_call_continue). The last chunk is committed with the operation, so a partial upload is never visible.
 *
 * A stagedUpload record tracks an unfinished upload. A retry with the same idempotency key resumes it. An hour after
 * its last chunk it counts as abandoned, and an hourly job deletes it.
 */
#ifndef EVIDENCED_SRC_COMMANDS_IMPORT_STAGING_H
#define EVIDENCED_SRC_COMMANDS_IMPORT_STAGING_H

#include "commands/support.h"

enum { EVD_STAGING_ABANDONED_MS = 60 * 60 * 1000 };

struct evd_staging {
    const struct evd_staged_upload *own;
    int64_t
        size_bytes; /* of all chunks, set by the command: a release that reads the file differently cannot resume it */
    bool has_small_chunks; /* set by the command */
};

/** In read. Fetches. */
void evd_staging_read(struct evd_call *call, struct evd_staging *staging);

/** Should the file be cut into small chunks? Yes while the call is paced, but a resumed upload keeps its choice. */
bool evd_staging_wants_small_chunks(const struct evd_call *call, const struct evd_staging *staging);

/**
 * May chunk `number` be written? CommandDigestMismatch when the key began another upload; RetryableConflict when
 * earlier chunks were deleted as abandoned, or when a concurrent retry chose the other chunk size.
 */
struct evd_outcome evd_staging_refuse(const struct evd_call *call, const struct evd_staging *staging, int64_t number);

/**
 * In derive: insert a chunk under the key evd_import_batch_id(call->made, number), and continue the call unless it is
 * the last. The same request must always give the same chunks.
 */
void evd_staging_write(struct evd_call *call, const struct evd_staging *staging, const struct evd_type *type,
                       struct evd_record *chunk, int64_t number, bool is_last);

#endif
