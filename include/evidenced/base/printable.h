/*
 * Users' text without the code points that damage a document, a file name or a terminal:
 *
 * - Control characters (C0, DEL, C1) and Unicode's 66 noncharacters, such as U+FFFF, become spaces. So does each
 *   byte that is not UTF-8.
 * - Bidirectional embeddings, overrides and isolates (U+202A to U+202E, U+2066 to U+2069) are removed, because they
 *   reorder the text that follows.
 *
 * The joiners and direction marks that Arabic, Hebrew and Persian need (U+200C to U+200F, U+061C) stay.
 */
#ifndef EVIDENCED_BASE_PRINTABLE_H
#define EVIDENCED_BASE_PRINTABLE_H

#include "evidenced/base/buffer.h"

struct evd_character {
    int32_t code; /* -1 for a byte that is not UTF-8 */
    size_t size_bytes;
};

/** The character that starts at byte `at`, which is inside the text. */
struct evd_character evd_character_at(struct evd_text text, size_t at);

/** False for what the functions below replace or remove, including tabs and line breaks. */
bool evd_character_is_printable(int32_t code);

/** For a name or label: tabs and line breaks become spaces too. Borrows `text` if nothing changes; no NUL is added. */
struct evd_text evd_printable_line(struct evd_text text, struct evd_arena *arena);

/** The same, but tabs and line breaks stay. */
struct evd_text evd_printable_text(struct evd_text text, struct evd_arena *arena);

/** Apply evd_printable_text in place to what the buffer holds from byte `start` on. */
void evd_printable_rewrite(struct evd_buffer *buffer, size_t start);

#endif
