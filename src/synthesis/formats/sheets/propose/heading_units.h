/* Units with a power in the last brackets of a heading, as in "Control mean (×10⁹/L)". */
#ifndef SYNTHESIS_FORMATS_SHEETS_PROPOSE_HEADING_UNITS_H
#define SYNTHESIS_FORMATS_SHEETS_PROPOSE_HEADING_UNITS_H

#include "synthesis/formats/sheets/propose/propose.h"

/** Reads a heading with `(kg/m2)` again as if it had `(kg/m²)`, if another heading of the sheet has that. */
void evd_sheet_match_heading_units(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                   struct evd_heading_context context);

/**
 * Asks about two arms' values whose headings have different words, if both have a power, their units differ, or they
 * differ only in brackets with a power. True unless there are none, or a person says that the words name the arms.
 */
bool evd_sheet_arms_differ_in_unit(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

#endif
