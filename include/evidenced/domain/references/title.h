/*
 * Compares the titles of two records that share an identifier.
 *
 * The rule leans towards "different": a missed match leaves a duplicate, while a false match loses a study.
 */
#ifndef EVIDENCED_DOMAIN_TITLE_H
#define EVIDENCED_DOMAIN_TITLE_H

#include "evidenced/base/text.h"

/**
 * The title without case, accents, markup and punctuation, with Greek letters spelt out, cut to EVD_LIMIT_NAME_BYTES.
 * A space separates words, or a colon where a subtitle may begin. In the arena; empty when there is no title.
 */
struct evd_text evd_title_key(struct evd_text title, struct evd_arena *arena);

/** The key without the "RETRACTED:" that a publisher put before the title. Borrows. */
struct evd_text evd_title_unretracted(struct evd_text key);

/* In ascending order of agreement. */
enum evd_title_match { EVD_TITLE_DIFFERENT, EVD_TITLE_MISSING, EVD_TITLE_SIMILAR, EVD_TITLE_EQUAL };

/**
 * Compare two keys; symmetric. Similar titles differ only in spacing, articles, one letter inside long words, or a
 * subtitle or heading that just one of them has, unless that marks a reply, comment, correction or part.
 */
enum evd_title_match evd_title_compare(struct evd_text a, struct evd_text b);

/** Do two similar keys differ in a letter that no variant spelling explains? That may be nitrate and nitrite. */
bool evd_title_has_other_letter(struct evd_text a, struct evd_text b);

/** Do two keys differ at most in spacing, articles and variant spellings? Numbers must be written alike. */
bool evd_title_is_same(struct evd_text a, struct evd_text b);

/** The signs that the key omits: < > ≤ ≥ ± %, a minus and the point of ".5". In the arena; no bytes when there is none.
 */
struct evd_text evd_title_signs(struct evd_text title, struct evd_arena *arena);

/** Does one title say "less" where the other says "more"? Databases drop signs, so a missing one is no conflict. */
bool evd_title_signs_conflict(struct evd_text a, struct evd_text b);

#endif
