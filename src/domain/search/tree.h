/* Builds query trees in an arena. */
#ifndef EVIDENCED_DOMAIN_SEARCH_TREE_H
#define EVIDENCED_DOMAIN_SEARCH_TREE_H

#include "evidenced/domain/search/query.h"

/* Sets of fields. The last three are resolved while parsing and never reach a tree. */
enum {
    IN_TITLE = 1U << EVD_SEARCH_TITLE,
    IN_ABSTRACT = 1U << EVD_SEARCH_ABSTRACT,
    IN_AUTHORS = 1U << EVD_SEARCH_AUTHORS,
    IN_KEYWORDS = 1U << EVD_SEARCH_KEYWORDS,
    IN_JOURNAL = 1U << EVD_SEARCH_JOURNAL,
    IN_CODES = 1U << EVD_SEARCH_CODES,
    IN_HEADINGS = 1U << EVD_SEARCH_HEADINGS,
    IN_TYPES = 1U << EVD_SEARCH_TYPES,
    IN_LANGUAGE = 1U << EVD_SEARCH_LANGUAGE,
    IN_SUBJECTS = IN_KEYWORDS | IN_HEADINGS | 1U << EVD_SEARCH_SUBHEADINGS,
    IN_TEXT = IN_TITLE | IN_ABSTRACT | IN_SUBJECTS,
    IN_DEFAULT = IN_TEXT | IN_AUTHORS,
    IN_YEAR = 1U << EVD_SEARCH_FIELDS,
    IN_DOI = IN_YEAR << 1U,
    IN_PMID = IN_YEAR << 2U
};

/** Copies the word. */
struct evd_search_term *evd_search_term_new(struct evd_text word, struct evd_arena *arena);

/** The words of a text, without any syntax. NULL if it has none. */
struct evd_search_term *evd_search_terms_new(struct evd_text text, struct evd_arena *arena);

struct evd_search_query *evd_search_phrase_new(struct evd_search_term *terms, unsigned fields, struct evd_arena *arena);
struct evd_search_query *evd_search_years_new(int from, int to, struct evd_arena *arena);

/** `left` AND or OR `right`, without nesting equal operators. Takes both; either may be NULL. */
struct evd_search_query *evd_search_join(enum evd_search_kind kind, struct evd_search_query *left,
                                         struct evd_search_query *right, struct evd_arena *arena);

/** The year that four digits give, or 0. */
int evd_search_year_of(struct evd_text text);

/** Are the next words after this byte offset "et al"? Then the offset of their end, else 0. */
size_t evd_search_et_al_end(struct evd_text text, size_t offset);

#endif
