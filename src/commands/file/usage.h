/* Counting an upload towards its project's limit: exactly, but without a shared record while there is room. */
#ifndef EVIDENCED_SRC_COMMANDS_FILE_USAGE_H
#define EVIDENCED_SRC_COMMANDS_FILE_USAGE_H

#include "evidenced/runtime/reader.h"

struct evd_upload_usage {
    int64_t used_bytes;
    const struct evd_file_usage *total; /* NULL: the project has none yet */
    const struct evd_file_content *const *unattached;
    size_t unattached_count;
};

/** Fetches. Only an upload that is about to give a content its first file needs the unattached ones. */
struct evd_upload_usage evd_upload_usage_read(struct evd_call *call, bool with_unattached);

/** Counts a content that fits. The caller then writes `content`, a copy, with its first file. */
void evd_upload_usage_add(struct evd_call *call, const struct evd_upload_usage *usage,
                          struct evd_file_content *content);

#endif
