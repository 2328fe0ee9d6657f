#include "export/stream/zip.h"

#include "evidenced/base/buffer.h"

#include <archive.h>
#include <archive_entry.h>
#include <assert.h>
#include <locale.h>
#include <stdio.h>

enum { PIECE_BYTES = 64 * 1024, UNKNOWN_SIZE = -1 };

struct evd_zip {
    const struct evd_arena *arena;
    struct archive *writer;
    locale_t utf8; /* libarchive flags a name as UTF-8 only in such a locale; NULL if the system has none */
    FILE *output;  /* in memory, but not the arena's: no jump may cross libarchive */
    char *bytes;
    size_t size_bytes;
    struct evd_buffer held_name; /* with its NUL; empty unless the current entry's header is still to be written */
    char *held;                  /* EVD_ZIP_HELD_BYTES */
    size_t held_bytes;
};

static void release(void *context) {
    struct evd_zip *zip = context;
    (void)archive_write_free(zip->writer);
    if (zip->output != NULL) (void)fclose(zip->output);
    if (zip->utf8 != NULL) freelocale(zip->utf8);
    free(zip->bytes);
}

static void require(const struct evd_zip *zip, bool ok) {
    if (!ok) evd_arena_exhausted(zip->arena);
}

struct evd_zip *evd_zip_new(struct evd_arena *arena, enum evd_zip_size size) {
    struct evd_zip *zip = EVD_NEW(arena, struct evd_zip);
    evd_arena_defer(arena, release, zip);
    zip->arena = arena;
    zip->utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", NULL);
    zip->writer = archive_write_new();
    zip->output = open_memstream(&zip->bytes, &zip->size_bytes);
    zip->held = evd_arena_alloc(arena, EVD_ZIP_HELD_BYTES);
    evd_buffer_init(&zip->held_name, arena, 0);
    require(zip, zip->writer != NULL && zip->output != NULL);
    require(zip, archive_write_set_format_zip(zip->writer) == ARCHIVE_OK);
    /* The default level takes about twice as long, for a file that is a tenth smaller. */
    require(zip, archive_write_set_format_option(zip->writer, "zip", "compression-level", "2") == ARCHIVE_OK);
    if (size == EVD_ZIP_BELOW_4_GIB)
        require(zip, archive_write_set_format_option(zip->writer, "zip", "zip64", NULL) == ARCHIVE_OK);
    require(zip, archive_write_set_bytes_per_block(zip->writer, PIECE_BYTES) == ARCHIVE_OK);
    require(zip, archive_write_set_bytes_in_last_block(zip->writer, 1) == ARCHIVE_OK);
    require(zip, archive_write_open_FILE(zip->writer, zip->output) == ARCHIVE_OK);
    return zip;
}

static void write_header(struct evd_zip *zip, const char *name, int64_t size_bytes) {
    struct archive_entry *entry = archive_entry_new();
    require(zip, entry != NULL);
    archive_entry_set_pathname(entry, name);
    archive_entry_set_mode(entry, AE_IFREG | 0644);
    if (size_bytes != UNKNOWN_SIZE) archive_entry_set_size(entry, size_bytes);
    locale_t previous = uselocale(zip->utf8);
    int status = archive_write_header(zip->writer, entry);
    (void)uselocale(previous);
    archive_entry_free(entry);
    require(zip, status == ARCHIVE_OK);
}

static void write_data(struct evd_zip *zip, struct evd_text content) {
    if (content.size_bytes == 0) return;
    require(zip, archive_write_data(zip->writer, content.bytes, content.size_bytes) == (la_ssize_t)content.size_bytes);
}

static void write_held(struct evd_zip *zip, bool is_whole_entry) {
    if (zip->held_name.size_bytes == 0) return;
    write_header(zip, (const char *)zip->held_name.bytes, is_whole_entry ? (int64_t)zip->held_bytes : UNKNOWN_SIZE);
    write_data(zip, (struct evd_text){zip->held, zip->held_bytes});
    zip->held_name.size_bytes = zip->held_bytes = 0;
}

void evd_zip_begin(struct evd_zip *zip, const char *name) {
    write_held(zip, true);
    evd_buffer_add(&zip->held_name, name, strlen(name) + 1);
}

void evd_zip_begin_sized(struct evd_zip *zip, const char *name, int64_t size_bytes) {
    assert(size_bytes >= 0);
    write_held(zip, true);
    write_header(zip, name, size_bytes);
}

void evd_zip_add(struct evd_zip *zip, struct evd_text content) {
    if (content.size_bytes == 0) return;
    if (zip->held_name.size_bytes > 0 && content.size_bytes <= EVD_ZIP_HELD_BYTES - zip->held_bytes) {
        memcpy(zip->held + zip->held_bytes, content.bytes, content.size_bytes);
        zip->held_bytes += content.size_bytes;
        return;
    }
    write_held(zip, false);
    write_data(zip, content);
}

void evd_zip_finish(struct evd_zip *zip) {
    write_held(zip, true);
    require(zip, archive_write_close(zip->writer) == ARCHIVE_OK);
}

struct evd_text evd_zip_take(struct evd_zip *zip, struct evd_arena *arena) {
    require(zip, fflush(zip->output) == 0);
    struct evd_text piece = evd_text_copy(arena, (struct evd_text){zip->bytes, zip->size_bytes});
    require(zip, fseek(zip->output, 0, SEEK_SET) == 0);
    return piece;
}
