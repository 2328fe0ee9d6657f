/* A study's lists of terms: keywords, subject headings, publication types and languages. Pure. */
#ifndef EVIDENCED_DOMAIN_SUBJECTS_H
#define EVIDENCED_DOMAIN_SUBJECTS_H

#include "evidenced/records/dictionary.h"

/** Remove and return the first term of a list that semicolons separate. Empty only at the end. Borrows. */
struct evd_text evd_terms_take(struct evd_text *list);

/**
 * The study's `keywords` without its `headings`. A term that the authors chose too stays, and so do all keywords if
 * they do not list the headings, which then came from another record. Borrows, or is in the arena.
 */
struct evd_text evd_author_keywords(const struct evd_study *study, struct evd_arena *arena);

/** One heading without its subheadings and the star of a major topic. Borrows. */
struct evd_text evd_heading_name(struct evd_text heading);

/** The English name for a code such as `ger`, `deu` or `de-CH`. Other text is returned unchanged. */
struct evd_text evd_language_name(struct evd_text code);

#endif
