/*
 * Search queries as bounded trees. Pure; all results are in the arena.
 * docs/guide/searches.md#finding-studies shows the syntax.
 *
 * Syntax that bibliographic databases read in different ways, or that needs a thesaurus, is refused by name.
 */
#ifndef EVIDENCED_DOMAIN_SEARCH_QUERY_H
#define EVIDENCED_DOMAIN_SEARCH_QUERY_H

#include "evidenced/domain/search/words.h"

enum {
    EVD_SEARCH_QUERY_BYTES = 4000,
    EVD_SEARCH_QUERY_WORDS = 500,
    EVD_SEARCH_QUERY_PARENTHESES = 50, /* open at once */
    EVD_SEARCH_QUERY_HEIGHT = 16       /* of the tree: FTS5's parser has 100 stack entries, and a level takes 4 */
};

enum evd_search_kind { EVD_SEARCH_PHRASE, EVD_SEARCH_YEARS, EVD_SEARCH_AND, EVD_SEARCH_OR, EVD_SEARCH_NOT };

struct evd_search_term {
    struct evd_text word; /* folded, terminated */
    bool is_prefix;
    struct evd_search_term *next;
};

struct evd_search_query {
    enum evd_search_kind kind;
    unsigned fields;                /* PHRASE: a bit for each evd_search_field */
    struct evd_search_term *terms;  /* PHRASE: consecutive words, at least one */
    int from_year, to_year;         /* YEARS: inclusive, 1 to 9999 */
    struct evd_search_query *first; /* AND, OR: two or more operands; NOT: one */
    struct evd_search_query *next;  /* the parent's next operand */
};

struct evd_search_error {
    size_t position;         /* in Unicode characters, from 1 */
    size_t length;           /* of the text that the message quotes, likewise */
    struct evd_text message; /* terminated: "At character 9: this parenthesis is never closed." */
};

/** Parse `query=`. NULL, with *ret_error set, when the text is not a query, which includes a blank text. */
const struct evd_search_query *evd_search_query_parse(struct evd_text text, struct evd_arena *arena,
                                                      struct evd_search_error *ret_error);

/**
 * Read `q=`: every word but a few stop words, in the title, abstract, authors or keywords. "Lund et al. 2020" also
 * matches by author and year. NULL when there is no such word, which matches nothing.
 */
const struct evd_search_query *evd_search_query_of_words(struct evd_text text, struct evd_arena *arena);

/**
 * The studies to test with evd_search_pasted_names. NULL when the text is too long for a title or reference, or is a
 * valid query (`is_query`) that is short or plainly Boolean.
 */
const struct evd_search_query *evd_search_pasted_candidates(struct evd_text text, bool is_query,
                                                            struct evd_arena *arena);

/** Is the text the study's whole title, or a reference with that title, its year and one of its authors? */
bool evd_search_pasted_names(struct evd_text text, const struct evd_study *study, struct evd_arena *arena);

enum { EVD_SEARCH_DOUBTS = 2, EVD_SEARCH_CAVEATS = 6 };

/** Sentences on what a valid query may have meant otherwise. */
struct evd_texts evd_search_query_doubts(struct evd_text text, struct evd_arena *arena);

/* Studies whose records lack something that a query needs. */
struct evd_search_caveat {
    const struct evd_search_query *studies;
    const char *text;     /* continues "12 studies have " */
    bool needs_duplicate; /* only those with a further record, whose headings and types are not searched */
};

/** Lists the query's caveats, and returns their number. They borrow from the query. */
size_t evd_search_query_caveats(const struct evd_search_query *query, struct evd_arena *arena,
                                struct evd_search_caveat ret_caveats[EVD_SEARCH_CAVEATS]);

/** What to index for a field. In the arena; `bytes` is never NULL. */
struct evd_text evd_search_column_fts5(const struct evd_study *study, enum evd_search_field field,
                                       struct evd_arena *arena);

/** The whole query as one text to bind to MATCH, on a table of those columns. */
struct evd_text evd_search_query_fts5(const struct evd_search_query *query, struct evd_arena *arena);

/** Does the study match? The same result as FTS5 gives, from the record alone. Ignores whether it is removed. */
bool evd_search_query_matches(const struct evd_search_query *query, const struct evd_study *study,
                              struct evd_arena *arena);

struct evd_search_span {
    size_t start, end; /* byte offsets */
};

/** Find the first `most` places in one field's text that match a phrase which is not negated. Returns their number. */
size_t evd_search_query_hits(const struct evd_search_query *query, enum evd_search_field field, struct evd_text text,
                             size_t most, struct evd_search_span *ret_spans);

#endif
