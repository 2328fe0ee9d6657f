/*
 * The steps by which a candidate gets the numbers that its paper lacks, where the lead chose that. Pure.
 *
 * They change the candidate and its members, never a study's results.
 */
#ifndef SYNTHESIS_DOMAIN_CONVERSION_CANDIDATES_H
#define SYNTHESIS_DOMAIN_CONVERSION_CANDIDATES_H

#include "synthesis/domain/analysis/candidate.h"

static inline bool evd_analysis_converts(const struct evd_analysis_rules *rules, enum evd_conversion_choice choice) {
    return (rules->conversions.allowed & (unsigned)choice) != 0;
}

/**
 * For a result that does not give the analysis's measure as it is: the measure that its numbers are read as. That is
 * the analysis's own for medians, and otherwise the one to convert from. NULL if no chosen conversion takes it.
 */
const struct evd_meta_measure_info *evd_conversion_source(const struct evd_study_result *result,
                                                          const struct evd_analysis_rules *rules);

/** Are its final scores to become changes, if it has their baselines? */
bool evd_candidate_may_become_change(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules);

/** A correlation has no sides. This makes the control of a comparison that is converted to one its comparator. */
struct evd_obstacle evd_candidate_take_sides(struct evd_candidate *candidate, const struct evd_analysis_rules *rules);

/** Gives members the mean or the spread that they lack. A member with impossible numbers gets a refusal instead. */
struct evd_obstacle evd_candidate_complete(struct evd_candidate *candidate, const struct evd_analysis_rules *rules);

/** Replaces its data by an estimate of the analysis's measure, if they are of another. */
struct evd_obstacle evd_candidate_convert(struct evd_candidate *candidate, const struct evd_analysis_rules *rules);

/**
 * For a candidate that was converted between odds ratios, SMDs and correlations: reverses it if needed, or returns the
 * obstacle that nobody has stated its sign.
 */
struct evd_obstacle evd_candidate_align_sign(struct evd_candidate *candidate, const struct evd_analysis_rules *rules);

struct evd_study_parts;

/**
 * A definition has one sign for a study. Refuses a study in which that sign would serve two outcomes, and warns where
 * it may have been stated for another outcome than the selected one.
 */
struct evd_obstacle evd_study_parts_check_signs(const struct evd_study_parts *parts,
                                                const struct evd_analysis_rules *rules,
                                                struct evd_analysis_study *view);

#endif
