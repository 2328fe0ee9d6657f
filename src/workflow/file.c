#include "evidenced/workflow/file.h"

#include "evidenced/domain/studies/file.h"

enum { PIECE_CHUNKS = 4, USUAL_CHANGES = 256 };

struct evd_text evd_file_piece_read(struct evd_call *call, const struct evd_file_content *content, int64_t first,
                                    int64_t end) {
    if (content == NULL || content->chunk_bytes <= 0 || end > content->size_bytes || first >= end) return EVD_TEXT("");
    const struct evd_file_chunk *chunks[PIECE_CHUNKS];
    int64_t number = first / content->chunk_bytes, start = number * content->chunk_bytes, count = 0;
    for (; count < PIECE_CHUNKS && start + count * content->chunk_bytes < end; count++)
        EVD_WANT(call, FILE_CHUNK, evd_file_chunk_id(content, number + count), &chunks[count]);
    evd_reader_fetch(call);
    char *bytes = evd_arena_alloc(evd_call_arena(call), (size_t)(count * content->chunk_bytes));
    for (int64_t i = 0; i < count; i++) {
        size_t size_bytes = evd_file_chunk_bytes(content, number + i);
        if (chunks[i] == NULL || chunks[i]->bytes.size_bytes != size_bytes) return EVD_TEXT("");
        memcpy(bytes + i * content->chunk_bytes, chunks[i]->bytes.bytes, size_bytes);
    }
    if (end > start + count * content->chunk_bytes) end = start + count * content->chunk_bytes;
    return (struct evd_text){bytes + (first - start), (size_t)(end - first)};
}

struct evd_text evd_file_checked_piece_read(struct evd_call *call, const struct evd_file_content *content,
                                            int64_t first, struct evd_sha256_running *digest) {
    if (content == NULL) return EVD_TEXT("");
    struct evd_text piece = evd_file_piece_read(call, content, first, content->size_bytes);
    if (first == 0) evd_sha256_begin(digest);
    evd_sha256_add(digest, piece.bytes, piece.size_bytes);
    if (first + (int64_t)piece.size_bytes < content->size_bytes) return piece;
    return evd_text_equal(evd_sha256_text(evd_sha256_so_far(digest), evd_call_arena(call)), content->sha256)
               ? piece
               : EVD_TEXT("");
}

int64_t evd_file_usage_read(struct evd_call *call, const struct evd_file_usage **ret_usage) {
    const struct evd_scan scan = {.index = EVD_INDEX_file_usage_changes, .limit = USUAL_CHANGES};
    const struct evd_file_usage *usage;
    const struct evd_file_content *const *changed;
    EVD_WANT(call, FILE_USAGE, call->ids.project, &usage);
    evd_reader_fetch(call);
    int64_t used_bytes = usage == NULL ? 0 : usage->size_bytes;
    for (size_t i = 0, count = evd_reader_scan_all(call, scan, &changed); i < count; i++)
        used_bytes += changed[i]->usage_change;
    *ret_usage = usage;
    return used_bytes;
}
