#include "export/zip.h"

#include <archive.h>
#include <archive_entry.h>
#include <locale.h>
#include <stdio.h>

enum { PIECE_BYTES = 64 * 1024 };

struct evd_zip {
    const struct evd_arena *arena;
    struct archive *writer;
    locale_t utf8; /* libarchive flags a name as UTF-8 only in such a locale; NULL if the system has none */
    FILE *output;  /* in memory, but not the arena's: no jump may cross libarchive */
    char *bytes;
    size_t size_bytes;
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

struct evd_zip *evd_zip_new(struct evd_arena *arena) {
    struct evd_zip *zip = EVD_NEW(arena, struct evd_zip);
    evd_arena_defer(arena, release, zip);
    zip->arena = arena;
    zip->utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", NULL);
    zip->writer = archive_write_new();
    zip->output = open_memstream(&zip->bytes, &zip->size_bytes);
    require(zip, zip->writer != NULL && zip->output != NULL);
    require(zip, archive_write_set_format_zip(zip->writer) == ARCHIVE_OK);
    require(zip, archive_write_set_bytes_per_block(zip->writer, PIECE_BYTES) == ARCHIVE_OK);
    require(zip, archive_write_set_bytes_in_last_block(zip->writer, 1) == ARCHIVE_OK);
    require(zip, archive_write_open_FILE(zip->writer, zip->output) == ARCHIVE_OK);
    return zip;
}

void evd_zip_begin(struct evd_zip *zip, const char *name) {
    struct archive_entry *entry = archive_entry_new();
    require(zip, entry != NULL);
    archive_entry_set_pathname(entry, name);
    archive_entry_set_mode(entry, AE_IFREG | 0644);
    locale_t previous = uselocale(zip->utf8);
    int status = archive_write_header(zip->writer, entry);
    (void)uselocale(previous);
    archive_entry_free(entry);
    require(zip, status == ARCHIVE_OK);
}

void evd_zip_add(struct evd_zip *zip, struct evd_text content) {
    if (content.size_bytes == 0) return;
    require(zip, archive_write_data(zip->writer, content.bytes, content.size_bytes) == (la_ssize_t)content.size_bytes);
}

void evd_zip_finish(struct evd_zip *zip) {
    require(zip, archive_write_close(zip->writer) == ARCHIVE_OK);
}

struct evd_text evd_zip_take(struct evd_zip *zip, struct evd_arena *arena) {
    require(zip, fflush(zip->output) == 0);
    struct evd_text piece = evd_text_copy(arena, (struct evd_text){zip->bytes, zip->size_bytes});
    require(zip, fseek(zip->output, 0, SEEK_SET) == 0);
    return piece;
}
