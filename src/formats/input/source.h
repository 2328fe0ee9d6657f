/*
 * The file being read: its text as UTF-8, and the first error that any parser found in it.
 *
 * UTF-8 is read in place. Other encodings are converted through a window of bounded size.
 */
#ifndef FORMATS_INPUT_SOURCE_H
#define FORMATS_INPUT_SOURCE_H

#include "evidenced/base/arena.h"
#include "evidenced/base/buffer.h"
#include "formats/input/refusal.h"
#include "formats/scan.h"

#include <iconv.h>

struct evd_source {
    struct evd_arena *arena;
    struct evd_text content;
    struct evd_text raw, text; /* not yet converted; converted and not yet consumed */
    struct evd_page_eviction eviction;
    const char *encoding;
    iconv_t converter;
    char *window; /* NULL for UTF-8 */
    size_t window_bytes;
    bool is_zip, failed;
    struct evd_table_refusal error;
};

/**
 * The encoding is that of a byte order mark, or UTF-8 for text that is, or else the given or declared one. Nothing is
 * guessed: other content fails with INVALID_UTF8, here or when its bad byte is read. Check `failed` afterwards.
 */
struct evd_source *evd_source_open(struct evd_text content, struct evd_text encoding, struct evd_page_eviction eviction,
                                   struct evd_arena *arena);

/** The unread text: all of it, or more than EVD_TABLE_RECORD_BYTES. Invalidates earlier results. Empty after an error.
 */
struct evd_text evd_source_peek(struct evd_source *source);
void evd_source_skip(struct evd_source *source, size_t size_bytes);
void evd_source_rewind(struct evd_source *source);
size_t evd_source_offset(const struct evd_source *source);

/** Refuse the file with the code's standard sentence. Only the first error is stored. Returns false. */
bool evd_source_fail(struct evd_source *source, enum evd_error_code code, struct evd_table_place place, size_t limit);

/** The same with a message of its own. */
bool evd_source_failf(struct evd_source *source, enum evd_error_code code, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/** Refuse an archive for its entry `part`. Borrows the refusal's samples. */
bool evd_source_fail_in_part(struct evd_source *source, struct evd_text part, const struct evd_table_refusal *refusal);

/** Refuse the file for a recipe that was sent with it. The message is "PATH: FAULT". */
bool evd_source_fail_recipe(struct evd_source *source, struct evd_text path, struct evd_text fault);

#endif
