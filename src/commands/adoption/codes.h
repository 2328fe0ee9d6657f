/* Codes for missing values, such as -99, in a table that is loaded by the form's own columns. */
#ifndef EVIDENCED_SRC_COMMANDS_ADOPTION_CODES_H
#define EVIDENCED_SRC_COMMANDS_ADOPTION_CODES_H

#include "commands/support.h"

struct evd_load;

/**
 * Reads the whole table, if a column answers a numeric question, and sets the load's `codes`. ValidationFailed with an
 * `openQuestion` for each doubtful code that the request does not explain.
 */
struct evd_outcome evd_load_codes_read(struct evd_load *load);

/** Has the request said that this cell stands for a missing value? */
bool evd_load_code_is_missing(const struct evd_load *load, size_t column, struct evd_text cell);

#endif
