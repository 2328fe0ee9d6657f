/*
 * The records of a streamed zip file (PKWARE's APPNOTE 4.3), for deflated entries with UTF-8 names and no time.
 *
 * Zip64 fields appear only where a number needs them, because Java 17's ZipInputStream fails on small Zip64 entries.
 */
#ifndef EVIDENCED_FORMATS_ZIP_RECORDS_H
#define EVIDENCED_FORMATS_ZIP_RECORDS_H

#include "evidenced/base/buffer.h"

struct evd_zip_entry {
    struct evd_text name;  /* borrowed; at most 65,535 bytes */
    uint64_t offset_bytes; /* of its header in the file */
    uint64_t size_bytes, compressed_bytes;
    uint32_t crc;
};

struct evd_zip_directory {
    uint64_t entry_count, offset_bytes, size_bytes;
};

/** The local file header, which precedes the entry's data. */
void evd_zip_write_header(struct evd_text name, struct evd_buffer *out);

/** The data descriptor, which follows the entry's data. */
void evd_zip_write_descriptor(const struct evd_zip_entry *entry, struct evd_buffer *out);

/** The entry's record in the central directory. */
void evd_zip_write_listing(const struct evd_zip_entry *entry, struct evd_buffer *out);

/** The records that follow the central directory and end the file. */
void evd_zip_write_end(const struct evd_zip_directory *directory, struct evd_buffer *out);

#endif
