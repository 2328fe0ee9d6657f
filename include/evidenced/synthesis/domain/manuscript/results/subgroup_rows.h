/* The cells of an analysis's subgroups in a table. Their names stand in no sentence. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SUBGROUP_ROWS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SUBGROUP_ROWS_H

#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"

enum { EVD_MOST_SUBGROUP_CHECKS = 6 }; /* further estimates that the manuscript gives for one subgroup */

/* Another estimate for the subgroup, such as "Wald: 1.47 (1.09 to 1.98)", and why it is shown. */
struct evd_subgroup_check {
    struct evd_text line; /* may be empty */
    const char *caution;  /* a constant without numbers, so that subgroups share it */
};

struct evd_subgroup_row {
    struct evd_text name, studies, size, estimate, i2; /* `size` and `i2` may be empty */
    bool is_joined;                                    /* its name is several answers of an imported study */
    struct evd_subgroup_check checks[EVD_MOST_SUBGROUP_CHECKS];
    size_t check_count;
};

struct evd_subgroup_results {
    struct {
        struct evd_subgroup_row *items;
        size_t count;
    } rows;                  /* none if the total is the only estimate */
    struct evd_text heading; /* by what they were formed; may be empty */
    struct evd_text measure; /* with its unit or event */
    struct evd_text p;       /* of the test for differences, as "p = 0.03"; empty without a test */
    const char *caution;     /* on that test: a constant, or NULL */
};

/** In the arena. `definition` gives the ranges of numeric subgroups. */
struct evd_subgroup_results evd_subgroup_results_of(const struct evd_meta_report *report,
                                                    const struct evd_analysis_definition *definition,
                                                    struct evd_arena *arena);

/** "Subgroups: Country" and "Moderators: Age; Year", a line each. Empty without either. In the arena. */
struct evd_text evd_analysis_variables(const struct evd_meta_report *report, struct evd_arena *arena);

#endif
