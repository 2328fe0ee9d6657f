/* When two spellings of an imported name or unit are the same. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_SPELLING_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_SPELLING_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

/**
 * The text with nothing raised, so that `kg/m²`, `kg/m^2` and `kg/m2` are equal, as are `CD4⁺` and `CD4+`. Raised
 * digits after a digit stay marked, because `10⁹` is `10^9` but not `109`. A minus sign or an en dash becomes a hyphen,
 * and × becomes x.
 *
 * The result is only for comparing, and is never stored. It borrows from the text or the arena.
 */
struct evd_text evd_imported_spelling_plain(struct evd_text text, struct evd_arena *arena);

/** Are the plain spellings equal, apart from ASCII case? */
bool evd_imported_spelling_equal(struct evd_text a, struct evd_text b, struct evd_arena *scratch);

/** Is it a person's word for a gap, such as "not stated" or "NR"? A program's NA or NULL is none. */
bool evd_imported_spelling_is_unstated(struct evd_text text);

struct evd_imported_review;
struct evd_imported_value;

/** Likewise, unless its characteristic has names. */
bool evd_imported_value_is_unstated(const struct evd_imported_review *review, const struct evd_imported_value *value);

#endif
