/* Compares the units that an import reads. Pure. */
#ifndef EVIDENCED_DOMAIN_IMPORTED_UNIT_H
#define EVIDENCED_DOMAIN_IMPORTED_UNIT_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

/**
 * The unit with a plain exponent after each letter, so that `kg/m²` and `kg/m2` are equal. An exponent after a digit
 * stays raised, because `10⁹` is not `109`. It is only for comparing, and is never stored.
 */
struct evd_text evd_imported_unit_plain(struct evd_text unit, struct evd_arena *arena);

#endif
