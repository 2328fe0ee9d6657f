/* The refusal of a file whose encoding is unknown or wrong. It lets a person choose one by reading the file's own
 * lines. */
#ifndef FORMATS_INPUT_ENCODINGS_H
#define FORMATS_INPUT_ENCODINGS_H

#include "evidenced/formats/table.h"

/** `content` is not valid in `encoding` at the offset `bad_at`. The result is in the arena. */
struct evd_table_refusal evd_encoding_refusal(struct evd_text content, const char *encoding, size_t bad_at,
                                              struct evd_page_eviction eviction, struct evd_arena *arena);

/** The same for UTF-8 with a few bad bytes. It offers no encoding, because each would spoil the other characters. */
struct evd_table_refusal evd_damaged_utf8_refusal(struct evd_text content, size_t bad_at,
                                                  struct evd_page_eviction eviction, struct evd_arena *arena);

#endif
