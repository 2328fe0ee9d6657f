/*
 * Splits a list of authors, in the notations that databases use.
 */
#ifndef FORMATS_REFERENCES_AUTHORS_H
#define FORMATS_REFERENCES_AUTHORS_H

#include "evidenced/base/text.h"

struct evd_authors {
    struct evd_text rest;
    const char *separator; /* NULL: only commas */
    bool has_commas;       /* commas may separate authors too */
    bool has_full_names;   /* every comma does */
};

/** Decide how `list` separates its names. Borrows it. In doubt it is one name. */
void evd_authors_init(struct evd_authors *authors, struct evd_text list);

/** The next name as it is written; empty at the end. */
struct evd_text evd_authors_next(struct evd_authors *authors);

#endif
