/* Today's inputs of a script, from a report whose forms were visited. */
#ifndef SYNTHESIS_REPORTS_SCRIPTS_INPUTS_H
#define SYNTHESIS_REPORTS_SCRIPTS_INPUTS_H

#include "evidenced/synthesis/formats/script/inputs.h"
#include "synthesis/reports/reader/report.h"

/** A constant sentence on why the analysis, or else the form, gives no data. NULL if it does. */
const char *evd_script_source_problem(const struct evd_report *report, evd_uuid analysis, evd_uuid form,
                                      struct evd_arena *scratch);

/**
 * In the attempt's arena, or borrowed from the report. It also uses `spare` for a while, which must be another arena.
 *
 * results    what was collected for an input of a form; NULL if the form has no included study
 */
struct evd_input_table evd_script_input_read(struct evd_call *call, const struct evd_report *report,
                                             const struct evd_script_input *input,
                                             const struct evd_results_input *results, struct evd_arena *spare);

#endif
