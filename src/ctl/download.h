/* Checks a response body on its way to a sink: its length, an archive's end mark, and a stored file's SHA-256. */
#ifndef EVIDENCED_SRC_CTL_DOWNLOAD_H
#define EVIDENCED_SRC_CTL_DOWNLOAD_H

#include "evidenced/base/end_mark.h"
#include "evidenced/base/sha256.h"
#include "wire.h"

struct evd_ctl_download {
    const struct evd_ctl_sink *sink;
    bool is_marked;
    char tail[EVD_END_MARK_BYTES]; /* held back, because it may be the mark */
    size_t tail_bytes;
    uint64_t delivered_bytes;
    bool has_length;
    uint64_t length_bytes;                 /* as the daemon stated it, with any end mark */
    char sha256[2 * EVD_SHA256_BYTES + 1]; /* expected; empty: unknown */
    struct evd_sha256_running digest;
};

/** Is the request for an archive? That is sent without a length, so only an end mark shows that it is whole. */
bool evd_ctl_download_needs_mark(const char *target);

/** Borrows the sink. `length` is the header Body-Length, and `file_etag` the ETag of a stored file. Either may be "".
 */
void evd_ctl_download_init(struct evd_ctl_download *download, const struct evd_ctl_sink *sink, bool is_marked,
                           const char *length, const char *file_etag);

/** Passes the bytes on, except for the end mark. False if the sink failed. */
bool evd_ctl_download_add(struct evd_ctl_download *download, const char *bytes, size_t size_bytes);

/** After the last bytes: what is wrong with the body, or NULL if it is whole. */
const char *evd_ctl_download_fault(const struct evd_ctl_download *download);

#endif
