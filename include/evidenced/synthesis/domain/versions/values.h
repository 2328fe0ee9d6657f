/*
 * The numbers of a review as flat lists, for a program that checks or writes a paper. Pure.
 *
 * Everything is taken from views, so that a saved version gives the same lists as the present.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_VALUES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_VALUES_H

#include "evidenced/domain/identity/glossary.h"
#include "evidenced/synthesis/domain/versions/views.h"

#define EVD_SCHEMA_FILE "synthesis/domain/versions/values.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

/* Start with only `arena` and `glossary` set. */
struct evd_value_lists {
    struct evd_review_values view;
    const struct evd_glossary *glossary; /* of the results' time, for the ids of subgroups; may be NULL */
    struct evd_arena *arena;
};

/**
 * Adds an analysis's totals, rows, prediction intervals, other models, coefficients and tests. Copies what it keeps.
 */
void evd_value_lists_add_analysis(struct evd_value_lists *lists, const struct evd_analysis_result *result,
                                  struct evd_arena *scratch);

/** The absolute effects, numbers needed to treat and conclusions of a summary of findings. Borrows the table. */
void evd_value_lists_add_findings(struct evd_value_lists *lists, const struct evd_grade_table_view *table);

/** Every value of a script's run. Borrows the name and the values. */
void evd_value_lists_add_run(struct evd_value_lists *lists, evd_uuid synthesis, struct evd_text name,
                             const struct evd_run_value *values, size_t count, bool is_outdated);

/** The counts that are known. Borrows the flow. */
void evd_value_lists_set_flow(struct evd_value_lists *lists, const struct evd_flow *flow);

#endif
