/* An outside result that has only a digest of its data, while a report is read. */
#ifndef SYNTHESIS_REPORTS_SCRIPTS_OLD_OUTSIDE_H
#define SYNTHESIS_REPORTS_SCRIPTS_OLD_OUTSIDE_H

#include "evidenced/synthesis/migrations/readers/outside_results.h"
#include "synthesis/reports/counts_themes_outside/kind.h"

/** As evd_outside_finish. `answers` is the digest of its form's studies, if its export is of a form. */
void evd_old_outside_finish(struct evd_synthesis_reading *reading, struct evd_outside_data answers,
                            struct evd_synthesis_result *result);

#endif
