/* Outcomes of one title that the import of a RevMan review kept apart, such as "Mortality (Analysis 3.1)". Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_NAMESAKES_H
#define SYNTHESIS_DOMAIN_ANALYSIS_NAMESAKES_H

#include "synthesis/domain/analysis/candidate.h"

/** The same for all namesakes, by their names at the import, and never the key of a name. */
evd_uuid evd_namesake_key(const struct evd_glossary *glossary, struct evd_term name, struct evd_arena *scratch);

/**
 * For a study that lacks the analysis's outcome: an obstacle if it was added after the import and reports a namesake.
 * The name only raises the question. A person decides whether the result belongs in the analysis.
 */
struct evd_obstacle evd_namesake_obstacle(const struct evd_analysis_rules *rules, const struct evd_study_data *study);

#endif
