/* The files of a script: the folder to run it in, and those of its run. */
#ifndef SYNTHESIS_REPORTS_SCRIPTS_FILES_H
#define SYNTHESIS_REPORTS_SCRIPTS_FILES_H

#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "synthesis/reports/paper/paper.h"

extern const struct evd_export_source evd_source_script_folder, evd_source_run_file;

/** Adds the run's files to the present folder, under their own paths. Fetches. Accepts NULL. */
void evd_paper_add_run(struct evd_paper *paper, const struct evd_script_run *run);

#endif
