/* The result of a script, from its definition, its run and today's data. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_RESULT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_RESULT_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/scripts/outdated.h"
#include "evidenced/synthesis/domain/scripts/values.h"

/* Why a sound figure or table is left out. */
#define EVD_UPLOADS_ARE_FULL "A manuscript shows at most 24 MiB of uploaded figures and tables."

/**
 * Sets result->script and the summary, in the arena. Tables and figures are listed without their content. The other
 * functions below complete it, and need the same arena.
 */
void evd_script_result_begin(struct evd_synthesis_result *result, struct evd_arena *arena);

/* One input of the definition, or one that only the run still has. */
struct evd_input_data {
    struct evd_text name;
    const struct evd_cell_table *today; /* NULL: the input cannot be made, */
    const char *problem;                /* and this constant sentence says why */
    const struct evd_cell_table *copy;  /* NULL: the run did not read it */
};

/** Adds an input's state and its copy's studies, and returns that state. Copies what it keeps. */
struct evd_input_state *evd_script_result_add_input(struct evd_synthesis_result *result, struct evd_input_data input,
                                                    struct evd_arena *arena, struct evd_arena *scratch);

/** Takes the values, and sets their places. */
void evd_script_result_set_values(struct evd_synthesis_result *result, struct evd_run_values values);

/** Copies the cells. */
void evd_run_table_fill(struct evd_run_table *table, const struct evd_cell_table *content, struct evd_arena *arena);

/** For an outdated run, a text to reread, and each figure or table that is left out. */
void evd_script_add_findings(const struct evd_synthesis_result *result, struct evd_checks *checks);

#endif
