/* What is stored of a script: its inputs, the paths of its run, and where each result is shown. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_DEFINITION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_DEFINITION_H

#include "evidenced/synthesis/domain/counts_themes_outside/set.h"

#define EVD_RUN_VALUES_PATH "values.csv"

/** What needs no other record. Pointers begin with `/definition/script`. */
void evd_script_check(const struct evd_script_definition *definition, struct evd_errors *errors);

enum evd_run_part { EVD_RUN_UNKNOWN, EVD_RUN_COPY, EVD_RUN_VALUES, EVD_RUN_TABLE, EVD_RUN_FIGURE, EVD_RUN_SCRIPT };

struct evd_run_path {
    enum evd_run_part part; /* unknown also for a name that Windows or macOS would refuse or hide */
    struct evd_text name;   /* without the folder, and but for a script without the extension */
};

/** Borrows the path. */
struct evd_run_path evd_run_path_of(struct evd_text path);

/** Why a path is unknown, as sentences. */
extern const char evd_run_path_rule[];

/** Notes `invalidRun` with "PATH, line N: WHAT". A line of 0 is left out. */
void evd_run_error(struct evd_errors *errors, struct evd_text pointer, struct evd_text path, size_t line,
                   const char *what);

/** Notes unknown and repeated paths, and the lack of a copy, at `pointer` and below it. */
void evd_run_paths_check(const struct evd_script_run *run, const char *pointer, struct evd_errors *errors);

/** The run's file of that part and name, or NULL. Accepts NULL. */
const struct evd_run_file *evd_run_file_find(const struct evd_script_run *run, enum evd_run_part part,
                                             struct evd_text name);

/** Do both have the same files, in any order? Accepts NULL. */
bool evd_runs_equal(const struct evd_script_run *a, const struct evd_script_run *b);

/** The stored choices for a value, table or figure. Its place is always set. */
struct evd_script_item evd_script_item_of(const struct evd_script_definition *definition, int kind,
                                          struct evd_text name);

/** The id of an uploaded figure or file. The same bytes always have the same id. */
evd_uuid evd_upload_id(evd_uuid project, struct evd_text bytes);

#endif
