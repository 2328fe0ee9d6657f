/* The figures and tables of a script's run, in a report. Those of all runs share one limit. */
#ifndef SYNTHESIS_REPORTS_SCRIPTS_SHOWN_H
#define SYNTHESIS_REPORTS_SCRIPTS_SHOWN_H

#include "synthesis/reports/counts_themes_outside/kind.h"

/** Is the report of this synthesis alone? */
static inline bool evd_reading_is_alone(const struct evd_synthesis_reading *reading) {
    return !evd_uuid_is_nil(reading->call->ids.synthesis);
}

/** Gives each figure and table of the result its content or the reason to leave it out, as far as the report needs
 * them. Fetches. False if a file is missing or damaged. */
bool evd_run_shown_read(const struct evd_synthesis_reading *reading, struct evd_script_result *script);

#endif
