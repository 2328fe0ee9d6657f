/* Outcomes whose studies may not compare the same things, or measure in the same direction. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_COMPARISONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_COMPARISONS_H

#include "evidenced/synthesis/domain/checks/analysed.h"
#include "evidenced/synthesis/domain/results/effect_table.h"

/* The state of one form's checks of comparisons. Starts zeroed. */
struct evd_comparison_checks {
    struct evd_uuid_map by_key; /* the outcomes, and the names under each */
    struct evd_compared_outcome *first, *last;
};

/* What these checks read of an effect. */
struct evd_compared_effect {
    struct evd_text outcome, scale, treatment, comparator; /* an arm is empty if it is not compared */
    evd_uuid treatment_key, comparator_key;
    /* The evd_result_name_id of each name. They are kept because every report needs them for every effect. */
    evd_uuid outcome_id, scale_id, treatment_id, comparator_id;
    evd_uuid scale_name_id; /* of the scale read as an arm's name, which is how listed names are told apart */
    bool has_scale, has_direction, is_lower_better;
    bool has_unsorted_arm;
};

/** Wholly in the arena. */
struct evd_compared_effect evd_compared_effect_of(const struct evd_analysed *analysed,
                                                  const struct evd_result_study *study, const struct evd_effect *effect,
                                                  struct evd_arena *arena, struct evd_arena *scratch);

/** Copies the names that are new. */
void evd_comparison_checks_add(struct evd_comparison_checks *comparisons, struct evd_checks *checks, evd_uuid study,
                               const struct evd_compared_effect *effect);

/**
 * An outcome that has a stored analysis gets no finding: a person has said what to pool. Nor do its arms once all of
 * them are sorted, because those that are apart are then so on purpose.
 */
void evd_comparison_checks_finish(const struct evd_comparison_checks *comparisons, struct evd_checks *checks,
                                  const struct evd_result_form *form, const struct evd_analysed *analysed);

#endif
