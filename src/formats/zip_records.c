#include "evidenced/formats/zip_records.h"

#include <assert.h>

enum {
    VERSION_DEFLATE = 20,
    VERSION_ZIP64 = 45,
    MADE_ON_UNIX = 3 << 8,
    HAS_DESCRIPTOR = 1 << 3,
    HAS_UTF8_NAME = 1 << 11,
    METHOD_DEFLATE = 8,
    FIRST_DOS_DATE = 1 << 5 | 1, /* 1980-01-01 */
    REGULAR_FILE_MODE = 0100644,
    ZIP64_EXTRA_ID = 1,
    ZIP64_END_BYTES = 44 /* after its size field */
};

/* Little-endian. A number that does not fit is written as all ones, which refers the reader to a Zip64 field. */
static void put(struct evd_buffer *out, size_t size_bytes, uint64_t number) {
    assert(size_bytes <= sizeof number);
    if (size_bytes < sizeof number && number >> 8 * size_bytes != 0) number = UINT64_MAX;
    for (size_t i = 0; i < size_bytes; i++)
        evd_buffer_add_byte(out, (uint8_t)(number >> 8 * i));
}

/* The fields that the local header and the central directory share. */
static void put_description(const struct evd_zip_entry *entry, size_t extra_bytes, struct evd_buffer *out) {
    assert(entry->name.size_bytes <= UINT16_MAX);
    put(out, 2, extra_bytes > 0 ? VERSION_ZIP64 : VERSION_DEFLATE);
    put(out, 2, HAS_DESCRIPTOR | HAS_UTF8_NAME);
    put(out, 2, METHOD_DEFLATE);
    put(out, 2, 0); /* time */
    put(out, 2, FIRST_DOS_DATE);
    put(out, 4, entry->crc);
    put(out, 4, entry->compressed_bytes);
    put(out, 4, entry->size_bytes);
    put(out, 2, entry->name.size_bytes);
    put(out, 2, extra_bytes);
}

void evd_zip_write_header(struct evd_text name, struct evd_buffer *out) {
    evd_buffer_add_text(out, EVD_TEXT("PK\x03\x04"));
    put_description(&(struct evd_zip_entry){.name = name}, 0, out);
    evd_buffer_add_text(out, name);
}

void evd_zip_write_descriptor(const struct evd_zip_entry *entry, struct evd_buffer *out) {
    size_t width = entry->size_bytes > UINT32_MAX || entry->compressed_bytes > UINT32_MAX ? 8 : 4;
    evd_buffer_add_text(out, EVD_TEXT("PK\x07\x08"));
    put(out, 4, entry->crc);
    put(out, width, entry->compressed_bytes);
    put(out, width, entry->size_bytes);
}

void evd_zip_write_listing(const struct evd_zip_entry *entry, struct evd_buffer *out) {
    const uint64_t numbers[] = {entry->size_bytes, entry->compressed_bytes, entry->offset_bytes};
    uint64_t large[sizeof numbers / sizeof *numbers];
    size_t large_count = 0;
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
        if (numbers[i] >= UINT32_MAX) large[large_count++] = numbers[i];
    evd_buffer_add_text(out, EVD_TEXT("PK\x01\x02"));
    put(out, 2, MADE_ON_UNIX | VERSION_ZIP64);
    put_description(entry, large_count == 0 ? 0 : 4 + 8 * large_count, out);
    put(out, 6, 0); /* comment length, disk, internal attributes */
    put(out, 4, (uint64_t)REGULAR_FILE_MODE << 16);
    put(out, 4, entry->offset_bytes);
    evd_buffer_add_text(out, entry->name);
    if (large_count == 0) return;
    put(out, 2, ZIP64_EXTRA_ID);
    put(out, 2, 8 * large_count);
    for (size_t i = 0; i < large_count; i++)
        put(out, 8, large[i]);
}

static void write_zip64_end(const struct evd_zip_directory *directory, struct evd_buffer *out) {
    evd_buffer_add_text(out, EVD_TEXT("PK\x06\x06"));
    put(out, 8, ZIP64_END_BYTES);
    put(out, 2, MADE_ON_UNIX | VERSION_ZIP64);
    put(out, 2, VERSION_ZIP64);
    put(out, 8, 0);                      /* this disk, and the directory's */
    put(out, 8, directory->entry_count); /* on this disk */
    put(out, 8, directory->entry_count);
    put(out, 8, directory->size_bytes);
    put(out, 8, directory->offset_bytes);

    evd_buffer_add_text(out, EVD_TEXT("PK\x06\x07")); /* locates the record above */
    put(out, 4, 0);                                   /* its disk */
    put(out, 8, directory->offset_bytes + directory->size_bytes);
    put(out, 4, 1); /* disks */
}

void evd_zip_write_end(const struct evd_zip_directory *directory, struct evd_buffer *out) {
    if (directory->entry_count >= UINT16_MAX || directory->offset_bytes + directory->size_bytes >= UINT32_MAX)
        write_zip64_end(directory, out);
    evd_buffer_add_text(out, EVD_TEXT("PK\x05\x06"));
    put(out, 4, 0);                      /* this disk, and the directory's */
    put(out, 2, directory->entry_count); /* on this disk */
    put(out, 2, directory->entry_count);
    put(out, 4, directory->size_bytes);
    put(out, 4, directory->offset_bytes);
    put(out, 2, 0); /* comment length */
}
