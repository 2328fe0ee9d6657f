/* The outcomes and times as they were entered, for the person who sorts them. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_SORTABLE_NAMES_H
#define SYNTHESIS_DOMAIN_ANALYSIS_SORTABLE_NAMES_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/analysis/sorted_names.h"

/** Sets the view's `outcomes` and `times`, borrowing from the data. */
void evd_sortable_names_show(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                             struct evd_analysis_proposals *view, struct evd_arena *arena);

#endif
