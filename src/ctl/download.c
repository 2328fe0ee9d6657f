#include "download.h"

#include <assert.h>

bool evd_ctl_download_needs_mark(const char *target) {
    const struct evd_text path = {target, strcspn(target, "?")};
    return evd_text_ends_with(path, EVD_TEXT(".zip")) || evd_text_ends_with(path, EVD_TEXT("/dump"));
}

void evd_ctl_download_init(struct evd_ctl_download *download, const struct evd_ctl_sink *sink, bool is_marked,
                           const char *length, const char *file_etag) {
    const char *quote = strchr(file_etag, '"'); /* a proxy may have added a prefix or a suffix */
    *download = (struct evd_ctl_download){.sink = sink, .is_marked = is_marked};
    download->has_length = evd_text_to_u64(evd_text_from(length), &download->length_bytes);
    if (quote != NULL && strspn(quote + 1, "0123456789abcdef") == sizeof download->sha256 - 1)
        memcpy(download->sha256, quote + 1, sizeof download->sha256 - 1);
    evd_sha256_begin(&download->digest);
}

static bool deliver(struct evd_ctl_download *download, const char *bytes, size_t size_bytes) {
    if (size_bytes == 0) return true;
    download->delivered_bytes += size_bytes;
    if (download->sha256[0] != '\0') evd_sha256_add(&download->digest, bytes, size_bytes);
    return download->sink->take(download->sink->self, bytes, size_bytes);
}

bool evd_ctl_download_add(struct evd_ctl_download *download, const char *bytes, size_t size_bytes) {
    if (!download->is_marked) return deliver(download, bytes, size_bytes);
    size_t new_kept = size_bytes < EVD_END_MARK_BYTES ? size_bytes : EVD_END_MARK_BYTES;
    size_t room = EVD_END_MARK_BYTES - new_kept;
    size_t old_kept = download->tail_bytes < room ? download->tail_bytes : room;
    size_t released = download->tail_bytes - old_kept;
    if (!deliver(download, download->tail, released) || !deliver(download, bytes, size_bytes - new_kept)) return false;
    download->tail_bytes = old_kept + new_kept;
    assert(download->tail_bytes <= sizeof download->tail);
    memmove(download->tail, download->tail + released, old_kept);
    memcpy(download->tail + old_kept, bytes + size_bytes - new_kept, new_kept);
    return true;
}

const char *evd_ctl_download_fault(const struct evd_ctl_download *download) {
    char mark[EVD_END_MARK_BYTES + 1], sha256[sizeof download->sha256];
    evd_end_mark_format(download->delivered_bytes, mark);
    if (download->is_marked && memcmp(download->tail, mark, EVD_END_MARK_BYTES) != 0) return "its end mark is missing";
    if (download->has_length && download->delivered_bytes + download->tail_bytes != download->length_bytes)
        return "it does not have the length that the server stated";
    if (download->sha256[0] == '\0') return NULL;
    struct evd_sha256 digest = evd_sha256_so_far(&download->digest);
    for (size_t i = 0; i < EVD_SHA256_BYTES; i++)
        (void)snprintf(sha256 + 2 * i, 3, "%02x", digest.bytes[i]);
    return strcmp(sha256, download->sha256) == 0 ? NULL : "the file does not match its SHA-256";
}
