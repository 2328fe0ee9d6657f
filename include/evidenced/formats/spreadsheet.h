/*
 * What a spreadsheet does to values, for the readers of files that passed through one.
 */
#ifndef EVIDENCED_FORMATS_SPREADSHEET_H
#define EVIDENCED_FORMATS_SPREADSHEET_H

#include "evidenced/base/text.h"
#include "evidenced/domain/error_codes.h"

/* A text too long for an XLSX cell ends in the first, and continues to the right after the second. */
#define EVD_CELL_CONTINUES    " [continued after the last column]"
#define EVD_CELL_CONTINUATION "[%s, continued] " /* with the column's name */

/** Is the whole text an error value such as `#N/A` or `#REF!`, in one of Excel's common languages? */
bool evd_spreadsheet_is_error(struct evd_text text);

/**
 * Is a study's field an error value, a date where a volume, issue or page range was, or only the start of a long text?
 *
 * field  its JSON key
 */
bool evd_spreadsheet_is_damaged(const char *field, struct evd_text text, enum evd_error_code *ret_code);

/** `2019` for `2019.0`; anything else unchanged. */
struct evd_text evd_given_whole(struct evd_text text);

#endif
