/*
 * The formatting tags that databases leave in titles.
 */
#ifndef FORMATS_INPUT_MARKUP_H
#define FORMATS_INPUT_MARKUP_H

#include "evidenced/base/buffer.h"

/** Append the text without tags such as `<i>`; never more bytes than it has. `10<sup>6</sup>` becomes `10^6`. */
void evd_markup_remove(struct evd_text text, struct evd_buffer *out);

#endif
