/* Unicode folding, so that two spellings of a text compare equal. Stored keys depend on these bytes. */
#ifndef EVIDENCED_DOMAIN_FOLD_H
#define EVIDENCED_DOMAIN_FOLD_H

#include "evidenced/base/text.h"

enum evd_folding {
    EVD_FOLD_PASSWORD, /* NFKC */
    EVD_FOLD_CASE,     /* NFC, without case */
    EVD_FOLD_ACCENTS,  /* NFD, without case and accents */
    EVD_FOLD_WORD,     /* NFKD, likewise */
    EVD_FOLD_HEADING,  /* also without invisible characters, and with ASCII punctuation */
    EVD_FOLD_PERSON    /* NFKC, without case, accents, invisible characters and spaces */
};

enum { EVD_FOLDED_POINTS = 32 }; /* Unicode's longest decomposition has 18 */

/** In the arena. Invalid UTF-8 is returned as it is. */
struct evd_text evd_fold(struct evd_text text, enum evd_folding folding, struct evd_arena *arena);

/** Takes one character off a non-empty text and decomposes it. Returns the number of points: 0 for an invalid byte. */
size_t evd_fold_take(struct evd_text *text, enum evd_folding folding, int32_t ret_points[EVD_FOLDED_POINTS]);

/** "alpha" for α; NULL unless it is a lower-case Greek letter. */
const char *evd_fold_greek(int32_t point);

#endif
