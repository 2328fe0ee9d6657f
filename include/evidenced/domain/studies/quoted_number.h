/* Finding an answer's number in the running text of a quote. Pure. */
#ifndef EVIDENCED_DOMAIN_QUOTED_NUMBER_H
#define EVIDENCED_DOMAIN_QUOTED_NUMBER_H

#include "evidenced/base/text.h"

/**
 * Does any reading of the text hold a number equal to `number`, a stored integer or decimal?
 *
 * Unlike input, a quote may be ambiguous: "1,234" holds 1234 and 1.234, and "954 412" one number or two. A dash that
 * may be a sign or join a range counts as both. English words below 1,000 count. Part of a number does not, nor a
 * footnote mark. The console has the same rules in tokens.ts, and tests/fixtures/printed-numbers.json tests both.
 */
bool evd_text_has_number(struct evd_text text, struct evd_text number, struct evd_arena *arena);

#endif
