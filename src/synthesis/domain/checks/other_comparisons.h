/*
 * Studies that have an analysed outcome and a control, but make none of the comparisons that are analysed. Pure.
 *
 * No single analysis misses such a study. Say "ASA" is grouped apart from "Aspirin": the plot of aspirin then lacks a
 * trial, and only a look at all analyses of the outcome shows it. An arm that is marked as not analysed is a choice.
 */
#ifndef SYNTHESIS_DOMAIN_CHECKS_OTHER_COMPARISONS_H
#define SYNTHESIS_DOMAIN_CHECKS_OTHER_COMPARISONS_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/checks/checks.h"

struct evd_other_comparisons {
    const struct evd_analysis_plan *plan;
    const struct evd_review_data *data;
    struct evd_uuid_map covered; /* by study and outcome: some analysis is of its comparison */
    struct evd_missed_study *missed;
    size_t missed_count;
    struct evd_uuid_map is_missed; /* by study and outcome */
    struct evd_arena *arena;
};

/** Borrows both. */
struct evd_other_comparisons evd_other_comparisons_of(const struct evd_analysis_plan *plan,
                                                      const struct evd_review_data *data, struct evd_arena *arena);

/** Call it for each analysis of the plan, with its result. */
void evd_other_comparisons_add(struct evd_other_comparisons *others, const struct evd_analysis *analysis,
                               const struct evd_analysis_result *result, struct evd_arena *scratch);

/** After the last one. A finding is listed under the outcome's first analysis. */
void evd_other_comparisons_check(const struct evd_other_comparisons *others, struct evd_checks *checks);

#endif
