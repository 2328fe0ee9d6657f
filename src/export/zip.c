#include "export/zip.h"

#include "evidenced/formats/zip_records.h"

#include <assert.h>
#include <limits.h>
#include <stdio.h>
#define ZLIB_CONST
#include <zlib.h>

enum { PIECE_BYTES = 16 * 1024, RAW_DEFLATE_WINDOW = -MAX_WBITS, DEFAULT_MEMORY_LEVEL = 8 };

/* On the heap: an arena would keep every outgrown copy. */
struct memory_file {
    FILE *file;
    char *bytes;
    size_t size_bytes; /* as of the last fflush */
};

struct evd_zip {
    const struct evd_arena *arena;
    z_stream deflater;
    struct memory_file output, listings;
    uint64_t written_bytes;
    struct evd_zip_directory directory;
    struct evd_zip_entry entry; /* its name is empty between entries */
    struct evd_buffer name, record;
};

static void close_file(struct memory_file *memory) {
    if (memory->file != NULL) (void)fclose(memory->file);
    free(memory->bytes);
}

static void release(void *context) {
    struct evd_zip *zip = context;
    (void)deflateEnd(&zip->deflater);
    close_file(&zip->output);
    close_file(&zip->listings);
}

static void require(const struct evd_zip *zip, bool ok) {
    if (!ok) evd_arena_exhausted(zip->arena);
}

struct evd_zip *evd_zip_new(struct evd_arena *arena) {
    struct evd_zip *zip = EVD_NEW(arena, struct evd_zip);
    evd_arena_defer(arena, release, zip);
    zip->arena = arena;
    evd_buffer_init(&zip->name, arena, 1024);
    evd_buffer_init(&zip->record, arena, 1024);
    zip->output.file = open_memstream(&zip->output.bytes, &zip->output.size_bytes);
    zip->listings.file = open_memstream(&zip->listings.bytes, &zip->listings.size_bytes);
    require(zip, zip->output.file != NULL && zip->listings.file != NULL);
    require(zip, deflateInit2(&zip->deflater, Z_DEFAULT_COMPRESSION, Z_DEFLATED, RAW_DEFLATE_WINDOW,
                              DEFAULT_MEMORY_LEVEL, Z_DEFAULT_STRATEGY) == Z_OK);
    return zip;
}

static void emit(struct evd_zip *zip, const void *bytes, size_t size_bytes) {
    require(zip, fwrite(bytes, 1, size_bytes, zip->output.file) == size_bytes);
    zip->written_bytes += size_bytes;
}

static void emit_record(struct evd_zip *zip) {
    emit(zip, zip->record.bytes, zip->record.size_bytes);
    zip->record.size_bytes = 0;
}

static void emit_deflated(struct evd_zip *zip, int flush) {
    uint8_t piece[PIECE_BYTES];
    do {
        zip->deflater.next_out = piece;
        zip->deflater.avail_out = sizeof piece;
        int status = deflate(&zip->deflater, flush);
        assert(status != Z_STREAM_ERROR);
        emit(zip, piece, sizeof piece - zip->deflater.avail_out);
        zip->entry.compressed_bytes += sizeof piece - zip->deflater.avail_out;
    } while (zip->deflater.avail_out == 0);
    zip->deflater.next_out = NULL;
}

static void end_entry(struct evd_zip *zip) {
    if (zip->entry.name.size_bytes == 0) return;
    emit_deflated(zip, Z_FINISH);
    require(zip, deflateReset(&zip->deflater) == Z_OK);
    evd_zip_write_descriptor(&zip->entry, &zip->record);
    emit_record(zip);
    evd_zip_write_listing(&zip->entry, &zip->record);
    require(zip, fwrite(zip->record.bytes, zip->record.size_bytes, 1, zip->listings.file) == 1);
    zip->directory.entry_count++;
    zip->record.size_bytes = zip->name.size_bytes = 0;
    zip->entry = (struct evd_zip_entry){0};
}

void evd_zip_begin(struct evd_zip *zip, const char *name) {
    assert(name[0] != '\0');
    end_entry(zip);
    evd_buffer_add_text(&zip->name, evd_text_from(name));
    zip->entry = (struct evd_zip_entry){.name = evd_buffer_text(&zip->name), .offset_bytes = zip->written_bytes};
    evd_zip_write_header(zip->entry.name, &zip->record);
    emit_record(zip);
}

void evd_zip_add(struct evd_zip *zip, struct evd_text content) {
    if (content.size_bytes == 0) return;
    assert(zip->entry.name.size_bytes > 0 && content.size_bytes <= UINT_MAX);
    zip->deflater.next_in = (const uint8_t *)content.bytes;
    zip->deflater.avail_in = (unsigned)content.size_bytes;
    zip->entry.crc = (uint32_t)crc32(zip->entry.crc, zip->deflater.next_in, zip->deflater.avail_in);
    zip->entry.size_bytes += content.size_bytes;
    emit_deflated(zip, Z_NO_FLUSH);
}

void evd_zip_finish(struct evd_zip *zip) {
    end_entry(zip);
    require(zip, fflush(zip->listings.file) == 0);
    zip->directory.offset_bytes = zip->written_bytes;
    zip->directory.size_bytes = zip->listings.size_bytes;
    emit(zip, zip->listings.bytes, zip->listings.size_bytes);
    evd_zip_write_end(&zip->directory, &zip->record);
    emit_record(zip);
}

struct evd_text evd_zip_take(struct evd_zip *zip, struct evd_arena *arena) {
    require(zip, fflush(zip->output.file) == 0);
    struct evd_text piece = evd_text_copy(arena, (struct evd_text){zip->output.bytes, zip->output.size_bytes});
    require(zip, fseek(zip->output.file, 0, SEEK_SET) == 0);
    return piece;
}
