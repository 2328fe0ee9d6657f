/* What a judgement of bias is about. Pure. */
#ifndef SYNTHESIS_DOMAIN_SELECTION_JUDGED_H
#define SYNTHESIS_DOMAIN_SELECTION_JUDGED_H

#include "synthesis/domain/analysis/rules.h"
#include "synthesis/domain/results/arm_results.h"

/** Sets the outcomes and the table of a named row that judges this element. `results` are all of its study. */
void evd_appraised_result_locate(struct evd_appraised_result *row, const struct evd_elements *elements, size_t element,
                                 const struct evd_found_result *results, size_t count, struct evd_arena *arena);

/** The row's next subject, with the id that its outcome has in the analysis's form. `at` starts at 0. */
bool evd_judged_subject_next(const struct evd_analysis_rules *rules, const struct evd_appraised_result *row, size_t *at,
                             struct evd_judged_subject *ret_subject);

#endif
