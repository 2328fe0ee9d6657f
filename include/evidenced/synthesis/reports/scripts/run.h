/* Reading and checking the stored files of a script's run. All functions fetch. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_SCRIPTS_RUN_H
#define EVIDENCED_SYNTHESIS_REPORTS_SCRIPTS_RUN_H

#include "evidenced/runtime/call.h"
#include "evidenced/synthesis/domain/scripts/values.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

/* The path of a file in a run. */
extern const struct evd_parameter evd_parameter_run_path;

/** The bytes of an uploaded file, in the attempt's arena. NULL if the project has none of this id. */
const struct evd_text *evd_upload_read(struct evd_call *call, evd_uuid id);

/**
 * Notes what is wrong with each file of a run whose paths are sound, and each copy of an input that the script lacks.
 * Pointers begin with `pointer`. It holds one file at a time.
 */
void evd_run_files_check(struct evd_call *call, const struct evd_script_run *run,
                         const struct evd_script_definition *definition, const char *pointer,
                         struct evd_errors *errors);

/** The values and files of two runs, compared. Accepts NULL. A run whose values.csv is unreadable has no values. */
struct evd_run_comparison evd_stored_runs_compare(struct evd_call *call, const struct evd_script_run *before,
                                                  const struct evd_script_run *after, struct evd_review_scope scope);

#endif
