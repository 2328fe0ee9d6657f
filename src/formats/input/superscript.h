/* Raised text in plain Unicode. */
#ifndef FORMATS_INPUT_SUPERSCRIPT_H
#define FORMATS_INPUT_SUPERSCRIPT_H

#include "evidenced/base/buffer.h"

/** Signs that are printed raised anyway, separated by `|`. */
#define EVD_RAISED_SIGNS "*|†|‡|§|¶|#|‖|®|™"

/**
 * Append a text as superscript characters: `-3` becomes `⁻³`. Raised signs such as † stay as they are. If any other
 * character has no superscript, the whole text follows a caret instead, as in `^q` and `^(2.7)`.
 */
void evd_superscript_add(struct evd_text text, struct evd_buffer *out);

/** The size in bytes of the superscript digits and signs at the start of a text, such as `⁻¹²`. */
size_t evd_superscript_span_exponent(struct evd_text text);

/**
 * The size in bytes of the raised text that a caret starts, or 0. That is what evd_superscript_add writes in brackets
 * or as one letter, or a number as people type it: `^2`, `^-1` or `^2.7`.
 */
size_t evd_superscript_span_caret(struct evd_text text);

/** Does the text start with a superscript character? */
bool evd_superscript_begins(struct evd_text text);

#endif
