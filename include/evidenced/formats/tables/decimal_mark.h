/* Whether a file writes decimals with a point or a comma. Alone, `7,163` could be either; the file's other numbers say.
 */
#ifndef EVIDENCED_FORMATS_TABLES_DECIMAL_MARK_H
#define EVIDENCED_FORMATS_TABLES_DECIMAL_MARK_H

#include "evidenced/base/text.h"

/* A file's mark is the union of those that its numbers show. */
enum evd_decimal_mark { EVD_MARK_UNKNOWN, EVD_MARK_POINT, EVD_MARK_COMMA, EVD_MARK_BOTH };

/** The mark that a trimmed number proves, as `31,5` and `1,234.5` do. Unknown for `7,163` and for other text. */
enum evd_decimal_mark evd_decimal_mark_shown(struct evd_text number);

/** The separator of a trimmed number such as `7,163` or `-1.500`. Unknown for any other text. */
enum evd_decimal_mark evd_decimal_mark_in_doubt(struct evd_text number);

/** Such a number with a decimal point, or else without its separator. In the arena. */
struct evd_text evd_decimal_mark_resolve(struct evd_text number, bool is_decimal, struct evd_arena *arena);

#endif
