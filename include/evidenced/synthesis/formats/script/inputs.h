/*
 * The tables that a script reads. Pure.
 *
 * They are the exports network.csv, rows.csv and results.csv, without whatever would make one correction change other
 * studies, such as weights, and with each description of a study under its label. Runs store copies of them, so a
 * changed name or format of a column outdates every run that read it.
 */
#ifndef EVIDENCED_SYNTHESIS_FORMATS_SCRIPT_INPUTS_H
#define EVIDENCED_SYNTHESIS_FORMATS_SCRIPT_INPUTS_H

#include "evidenced/synthesis/domain/counts_themes_outside/network.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/scripts/cell_table.h"

struct evd_input_table {
    const char *problem; /* a constant sentence on why there is no table; else NULL */
    struct evd_cell_table table;
};

/* In these two, `form` is that of the analysis, and NULL if it has no studies. The result is in the arena. */

struct evd_input_table evd_network_input(const struct evd_network *network, const struct evd_form_data *form,
                                         struct evd_arena *arena);

/** The rows must have been pooled with `describes_rows`. Where the total has rows of its own, it gives those. */
struct evd_input_table evd_rows_input(const struct evd_meta_report *report, const struct evd_form_data *form,
                                      struct evd_arena *arena);

struct evd_results_input;

/** Borrows the form and the outcome's present label, which is unique in the form, or empty for all outcomes. */
struct evd_results_input *evd_results_input_new(const struct evd_result_form *form, struct evd_text outcome,
                                                struct evd_arena *arena);

/**
 * The rows of a study that has gold, wholly in `arena`, which must not be the input's. They serve every input of the
 * same form and outcome.
 */
const struct evd_input_rows *evd_results_input_rows(const struct evd_results_input *input,
                                                    const struct evd_result_study *study, struct evd_arena *arena,
                                                    struct evd_arena *scratch);
void evd_results_input_add(struct evd_results_input *input, const struct evd_input_rows *rows);
struct evd_input_table evd_results_input_table(const struct evd_results_input *input, struct evd_arena *arena);

/** The table as the text of data/NAME.csv, with `all_columns` (see outdated.h). In the arena. */
struct evd_text evd_input_csv(const struct evd_cell_table *table, struct evd_arena *arena);

#endif
