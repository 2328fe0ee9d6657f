#include "formats/input/archive.h"

#include "formats/scan.h"

static void close_archive(void *context) {
    const struct evd_archive *archive = context;
    if (archive->entry != NULL) (void)zip_fclose(archive->entry);
    if (archive->zip != NULL) zip_discard(archive->zip);
}

static uint64_t little_endian(struct evd_text text, size_t at, size_t size_bytes) {
    uint64_t number = 0;
    for (size_t i = size_bytes; i > 0; i--)
        number = number << 8 | (uint8_t)char_at(text, at + i - 1);
    return number;
}

/* libzip loads, without a limit, the directory of every end record near the end of the file. This is their total size.
 */
static size_t directory_bytes(struct evd_text content) {
    enum { SEARCHED_BYTES = 66000, SIZE_AT = 12, ZIP64_OFFSET_AT = 8, ZIP64_SIZE_AT = 40 };
    size_t total = 0;
    for (size_t left = limit_or(SEARCHED_BYTES, content.size_bytes); left > 0; left--) {
        struct evd_text record = tail(content, content.size_bytes - left);
        uint64_t size = 0;
        if (begins(record, "PK\x05\x06")) size = little_endian(record, SIZE_AT, 4);
        if (begins(record, "PK\x06\x07"))
            size = little_endian(tail(content, little_endian(record, ZIP64_OFFSET_AT, 8)), ZIP64_SIZE_AT, 8);
        if (size <= content.size_bytes) total += size;
    }
    return total;
}

enum evd_archive_status evd_archive_open(struct evd_archive *archive, struct evd_text content,
                                         struct evd_arena *arena) {
    if (directory_bytes(content) > EVD_ARCHIVE_DIRECTORY_BYTES) return EVD_ARCHIVE_LARGE_DIRECTORY;
    evd_arena_defer(arena, close_archive, archive);
    zip_source_t *input = zip_source_buffer_create(content.bytes, content.size_bytes, 0, NULL);
    if (input == NULL) evd_arena_exhausted(arena);
    archive->zip = zip_open_from_source(input, ZIP_RDONLY, NULL);
    if (archive->zip != NULL) return EVD_ARCHIVE_OPEN;
    zip_source_free(input);
    return EVD_ARCHIVE_DAMAGED;
}

bool evd_archive_fits(const struct evd_archive *archive, size_t inflated_bytes) {
    zip_stat_t entry;
    for (zip_uint64_t i = 0; zip_stat_index(archive->zip, i, 0, &entry) == 0; i++) {
        if (entry.size > inflated_bytes) return false;
        inflated_bytes -= entry.size;
    }
    return true;
}
