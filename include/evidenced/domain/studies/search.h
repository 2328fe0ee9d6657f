/* The terms by which studies are found. A list of terms is sorted, distinct and in the arena. */
#ifndef EVIDENCED_DOMAIN_SEARCH_H
#define EVIDENCED_DOMAIN_SEARCH_H

#include "evidenced/records/dictionary.h"

enum { EVD_SEARCH_TERMS = 1500, EVD_SEARCH_TERM_BYTES = 64 };

/**
 * The first EVD_SEARCH_TERMS distinct words, normalised as by evd_title_key and without a few stop words. In Chinese,
 * Japanese, Korean and Thai text, each character is a term.
 */
struct evd_texts evd_search_terms(struct evd_text text, struct evd_arena *arena);

/** The terms of the title, authors, keywords and abstract; none for a study that is NULL or removed. */
struct evd_texts evd_search_terms_of(const struct evd_study *study, struct evd_arena *arena);

/** A cheap test of whether a change to a study can change its terms. Either may be NULL. */
bool evd_search_terms_may_differ(const struct evd_study *before, const struct evd_study *after);

/** Is every term of `query` among `terms`? */
bool evd_search_matches(struct evd_texts terms, struct evd_texts query);

/** Does the entry hold exactly these terms? NULL holds none. */
bool evd_search_entry_holds(const struct evd_search_entry *entry, struct evd_texts terms);

/** Have all older studies been indexed, with their abstracts? NULL: no. */
bool evd_search_is_backfilled(const struct evd_search_backfill *backfill);

#endif
