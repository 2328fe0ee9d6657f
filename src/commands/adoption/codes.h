/* Codes for missing values, such as -99, in the columns or tags that answer a form's own questions. */
#ifndef EVIDENCED_SRC_COMMANDS_ADOPTION_CODES_H
#define EVIDENCED_SRC_COMMANDS_ADOPTION_CODES_H

#include "commands/support.h"

struct evd_load;

/**
 * Reads the whole file, if a column answers with a number or a series, and sets the load's `codes`. ValidationFailed
 * with an `openQuestion` for each doubtful code that the request does not explain.
 */
struct evd_outcome evd_load_codes_read(struct evd_load *load);

/** A trimmed cell without the numbers that stand for a missing value, as the request has said. Shorter if it had any.
 */
struct evd_text evd_load_cell_without_codes(const struct evd_load *load, size_t column, struct evd_text cell,
                                            struct evd_arena *arena);

#endif
