/*
 * The healthy mean, against which a normalised mean difference measures the control's deficit. Pure.
 *
 * It is the mean of the sham that the row's arms name, for the same outcome, time, scale and participants. Without
 * one, it is the value that the analysis states for the unit. Nothing is assumed.
 */
#ifndef SYNTHESIS_DOMAIN_SELECTION_HEALTHY_MEAN_H
#define SYNTHESIS_DOMAIN_SELECTION_HEALTHY_MEAN_H

#include "synthesis/domain/analysis/candidate.h"

/** Sets `sham` and the data's `healthy_mean`, once the data have both arms. Does nothing for other measures. */
struct evd_obstacle evd_candidate_take_healthy_mean(struct evd_candidate *candidate,
                                                    const struct evd_analysis_rules *rules);

/** For a pooled candidate, notes a stated healthy value, and warns if the 95 % interval of the deficit includes 0. */
void evd_candidate_note_deficit(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules,
                                struct evd_analysis_study *study);

#endif
