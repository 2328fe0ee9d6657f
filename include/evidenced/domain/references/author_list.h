/* Whether two author lists name the same people, however a database writes them. Pure. */
#ifndef EVIDENCED_DOMAIN_AUTHOR_LIST_H
#define EVIDENCED_DOMAIN_AUTHOR_LIST_H

#include "evidenced/base/text.h"

/**
 * The first few authors, normalised: "wang,x m;li,h;". A name whose order is unknown has no comma: "ada lund;". A group
 * counts only where no person is named: "*stride group;". In the arena; empty for "Anonymous" and the like.
 */
struct evd_text evd_author_list_key(struct evd_text authors, struct evd_arena *arena);

enum evd_author_match {
    EVD_AUTHORS_UNKNOWN, /* one list is empty, or names a group where the other names people */
    EVD_AUTHORS_DIFFERENT,
    EVD_AUTHORS_OVERLAP, /* they share a person, or the first author's surname */
    EVD_AUTHORS_SAME     /* each has the other's first author, and a second person too if both list several */
};

/** Compare two keys; symmetric. Either may be in the form that 0.3.0 stored: the title key of the list's start. */
enum evd_author_match evd_author_lists_compare(struct evd_text a, struct evd_text b);

/** The last word of the first author's surname, borrowed from the key. */
struct evd_text evd_author_list_surname(struct evd_text key);

#endif
