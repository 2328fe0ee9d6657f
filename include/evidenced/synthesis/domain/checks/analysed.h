/* What the stored analyses of one form compare, for the checks of its results. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_ANALYSED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_ANALYSED_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/identity/arms.h"
#include "evidenced/synthesis/domain/results/form_study.h"

struct evd_analysed {
    struct evd_uuid_map outcomes, outcomes_of_other_forms; /* by label */
    struct evd_sorted_arms arms;
};

struct evd_outcome_analysis {
    const struct evd_analysis_definition *definition;
    size_t at; /* in the plan */
    const struct evd_outcome_analysis *next;
};

/** Borrows the plan. */
struct evd_analysed evd_analysed_of(struct evd_checks *checks, const struct evd_analysis_plan *plan, evd_uuid form);

/** The list of the outcome's analyses. NULL: it has none. */
const struct evd_outcome_analysis *evd_analysed_find(const struct evd_analysed *analysed, struct evd_text outcome,
                                                     struct evd_arena *scratch);

/** Has a person put the arm in an intervention, or in none on purpose? */
bool evd_analysed_is_sorted(const struct evd_analysed *analysed, const struct evd_result_study *study,
                            struct evd_text arm, struct evd_arena *scratch);

/** The id of the arm's intervention. Empty if it is in none, or is not sorted. */
struct evd_text evd_analysed_intervention(const struct evd_analysed *analysed, const struct evd_result_study *study,
                                          struct evd_text arm, struct evd_arena *scratch);

#endif
