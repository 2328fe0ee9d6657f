/* Whether two author lists name the same people, however a database writes them. Pure. */
#ifndef EVIDENCED_DOMAIN_AUTHOR_LIST_H
#define EVIDENCED_DOMAIN_AUTHOR_LIST_H

#include "evidenced/base/text.h"

/**
 * The first few authors, normalised: "wang,x m;li,h;". A name whose order is unknown has no comma: "ada lund;". A group
 * counts only where no person is named: "*stride group;". In the arena; empty for "Anonymous" and the like.
 */
struct evd_text evd_author_list_key(struct evd_text authors, struct evd_arena *arena);

enum { EVD_COMPARED_AUTHORS = 4 };

struct evd_author_list {
    struct evd_text key;
    struct evd_text first_words; /* of the first name or group, in their order; empty for a stored key */
    struct evd_author {
        uint16_t start, comma, end; /* in the key; without a comma, that is at the end */
    } people[EVD_COMPARED_AUTHORS];
    uint8_t count; /* 0 for no key, and for an old one, which is the title key of the list's start */
    bool is_group;
};

/** The texts are in the arena. */
struct evd_author_list evd_author_list_of(struct evd_text authors, struct evd_arena *arena);

/** Borrows the key. */
struct evd_author_list evd_author_list_of_key(struct evd_text key);

/* In ascending order of agreement. */
enum evd_author_match {
    EVD_AUTHORS_UNKNOWN, /* one list is empty, or names a group where the other names people */
    EVD_AUTHORS_DIFFERENT,
    EVD_AUTHORS_OVERLAP, /* they share a person, or the first author's surname */
    EVD_AUTHORS_RESPELT, /* the same but for a respelt, inverted or displaced name */
    EVD_AUTHORS_SAME     /* each has the other's first author, and a second person too if both list several */
};

/** Symmetric. */
enum evd_author_match evd_author_lists_compare(const struct evd_author_list *a, const struct evd_author_list *b);

/** Symmetric. One may be a bare surname of several words, such as "van der Berg", or a group's acronym. */
bool evd_author_lists_share_first(const struct evd_author_list *a, const struct evd_author_list *b);

/** The last word of the first author's surname, borrowed from the key. */
struct evd_text evd_author_list_surname(const struct evd_author_list *list);

#endif
