/* Which of a study's arms an analysis compares with which. Pure. */
#ifndef SYNTHESIS_DOMAIN_SELECTION_PLACEMENT_H
#define SYNTHESIS_DOMAIN_SELECTION_PLACEMENT_H

#include "synthesis/domain/analysis/candidate.h"

/* An arm's part in the comparison. */
struct evd_placement {
    enum evd_side side;
    const struct evd_study_arm *stratum;
    bool is_matched;                  /* the other side has an arm in its stratum */
    bool is_unlinked;                 /* it names no control, and no arm names it */
    bool is_apart;                    /* it belongs to an experiment that does not make this comparison */
    bool is_elsewhere;                /* a treated arm of another subgroup */
    enum evd_eligibility eligibility; /* of a control: that of the most eligible arm that is compared with it */
};

struct evd_placements {
    const struct evd_analysis_rules *rules;
    const struct evd_study_data *study;
    struct evd_placement *arms;       /* parallel to the study's; NULL if the measure has no arms */
    enum evd_eligibility eligibility; /* of the study: that of its most eligible treated arm */
};

/** In the arena of the rules. Borrows its arguments. The study must have final answers. */
struct evd_placements evd_placements_of(const struct evd_analysis_rules *rules, const struct evd_study_data *study);

struct evd_placement *evd_placement_of(const struct evd_placements *placed, const struct evd_study_arm *arm);

/** Is it of the intervention or the comparator? */
bool evd_placement_is_compared(const struct evd_placement *placement);
bool evd_placements_are_opposite(const struct evd_placement *a, const struct evd_placement *b);

/** The arm of a result, or the intervention's arm of an estimate. NULL for a single group. */
const struct evd_study_arm *evd_deciding_arm(const struct evd_placements *placed,
                                             const struct evd_study_result *result);

/* What the results of an experiment must share to give one effect. It has no padding, so its bytes can be compared. */
struct evd_result_kind {
    struct {
        evd_uuid outcome, time, subgroup;
    } subject;
    evd_uuid unit, variant, experiment;
    uintptr_t type, score, estimate_type, estimate_flag, comparator, compared_arm;
};

struct evd_result_kind evd_result_kind_of(const struct evd_study_result *result);

/** Are these the comparator's own numbers? The descriptions beside the intervention's decide for them. */
bool evd_result_is_of_comparator(const struct evd_analysis_rules *rules, evd_uuid study,
                                 const struct evd_study_result *result);

/**
 * A result's eligibility, by its own descriptions and by those of its deciding arm, or else of the study. A control's
 * result is excluded together with the arms that it serves.
 */
enum evd_eligibility evd_result_eligibility(const struct evd_placements *placed, const struct evd_study_result *result);

#endif
