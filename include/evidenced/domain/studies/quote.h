/*
 * Quotes: passages of a full text that support an answer or an exclusion. Pure.
 *
 * A quote is not checked against the study's files, so an answer can still be saved after its file was deleted.
 */
#ifndef EVIDENCED_DOMAIN_QUOTE_H
#define EVIDENCED_DOMAIN_QUOTE_H

#include "evidenced/base/sha256.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/records/dictionary.h"

struct evd_quotes {
    struct evd_quote *items;
    size_t count;
};

/* Each record and view has a list type of its own. The first initializes one from another; both borrow. */
#define EVD_QUOTES_INIT(list)                                                                                          \
    { (list).items, (list).count }
#define EVD_QUOTES(list) ((struct evd_quotes)EVD_QUOTES_INIT(list))

/** Extend a digest by the quotes, in their order. Without quotes it is returned unchanged. */
struct evd_sha256 evd_quotes_digest(struct evd_sha256 digest, struct evd_quotes quotes);

/** The same quotes in the same order. */
bool evd_quotes_equal(struct evd_quotes a, struct evd_quotes b);

bool evd_quotes_have_figure(struct evd_quotes quotes);

/** Note each malformed digest, blank text, unusable figure and rectangle that leaves the page, below `pointer`/quotes.
 */
void evd_quotes_check(struct evd_quotes quotes, struct evd_text pointer, struct evd_errors *errors);

/**
 * The distinct quotes of several lists: the first of each list, then the second of each, up to EVD_LIMIT_QUOTES.
 * The same text at about the same place counts once, because rectangles vary with the reviewer's zoom.
 * Figures count once only if their marks are the same.
 */
struct evd_quotes evd_quotes_merge(const struct evd_quotes *lists, size_t count, struct evd_arena *arena);

#endif
