/*
 * The character references of HTML and XML, which databases leave in exported text.
 */
#ifndef FORMATS_INPUT_ENTITIES_H
#define FORMATS_INPUT_ENTITIES_H

#include "evidenced/base/buffer.h"

enum { EVD_ENTITY_BYTES = 24 }; /* the most that evd_entity_read_number reads */

/** The size of a leading `&#39;` or `&#x27;`, or of a surrogate pair of them; 0 if there is none. */
size_t evd_entity_read_number(struct evd_text text, int32_t *ret_point);

/**
 * Decode `&amp;`, `&#39;` and the like, also where they were encoded twice. Unknown names stay as they are.
 *
 * The result is `text`, or replaces the content of `storage`.
 */
struct evd_text evd_entities_decode(struct evd_text text, struct evd_buffer *storage);

#endif
