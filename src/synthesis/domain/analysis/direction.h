/* Which side of an analysis is the better one. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_DIRECTION_H
#define SYNTHESIS_DOMAIN_ANALYSIS_DIRECTION_H

#include "synthesis/domain/analysis/rules.h"

static inline int evd_direction_reversed(int better) {
    return better == EVD_BENEFIT_LOWER ? EVD_BENEFIT_HIGHER : EVD_BENEFIT_LOWER;
}

/** The benefit_direction of a count of events that are wanted or unwanted. */
static inline int evd_direction_of_event(int value) {
    return value == EVD_EVENT_WANTED ? EVD_BENEFIT_HIGHER : EVD_BENEFIT_LOWER;
}

/** Completes the rules with the direction to which results are aligned, and with what they count. */
void evd_analysis_rules_add_directions(struct evd_analysis_rules *rules);

/** The benefit_direction of its outcome on its scale, for comparison with that of the rules. 0: unknown. */
int evd_analysis_direction(const struct evd_analysis_rules *rules, const struct evd_study_result *result);

/** The same for its numbers in their own measure, where that is not the analysis's: by a reviewer, its event or the
 * list. */
int evd_converted_direction(const struct evd_analysis_rules *rules, const struct evd_study_result *result,
                            const struct evd_meta_measure_info *own);

/** Is it in a subgroup by outcome or scale in which every known direction is the opposite of the analysis's? */
bool evd_subgroup_is_opposed(const struct evd_analysis_rules *rules, evd_uuid study,
                             const struct evd_study_result *result);

/** Whether a lower or a higher effect favours the intervention, in rows that are aligned. 0 if no record says so. */
int evd_analysis_favoured_side(const struct evd_analysis_rules *rules);

#endif
