/* One spelling for the text of a heading or a cell, whatever keyboard or program wrote it. */
#ifndef FORMATS_INPUT_NORMAL_TEXT_H
#define FORMATS_INPUT_NORMAL_TEXT_H

#include "evidenced/base/buffer.h"

/**
 * NFKC, but only where it changes no meaning: full-width and styled characters, ligatures and spaces become the plain
 * ones, and zero-width spaces go. Superscripts, fractions, circled digits and unit signs stay, so `12²` is never 122.
 *
 * The result is `text`, or replaces the content of `storage`. Invalid UTF-8 and a text above 64 KiB stay as they are.
 */
struct evd_text evd_text_normalise(struct evd_text text, struct evd_buffer *storage);

#endif
