/* Instances that pick one outcome get one name, so a rename between two reviewers does not part them. Pure. */
#ifndef DOMAIN_RECONCILIATION_PICKED_OUTCOMES_H
#define DOMAIN_RECONCILIATION_PICKED_OUTCOMES_H

#include "evidenced/domain/reconciliation/comparison.h"

/** Does the answer pick one of the review's outcomes? An option that the form has lost was one. */
bool evd_answer_picks_outcome(const struct evd_question *question, const struct evd_answer_value *value);

/* An instance that picks an outcome. */
struct evd_outcome_pick {
    const struct evd_candidate *candidate;
    struct evd_text unit, option;
    struct evd_text *folded_name;
    /* These start zeroed. */
    evd_uuid outcome; /* a hash of the unit and the option */
    struct evd_outcome_pick *next_of_outcome;
};

/** Replaces the folded names, which may then borrow from `picks`. A candidate's picks follow one another. */
void evd_outcome_picks_line_up(struct evd_outcome_pick *picks, size_t count, struct evd_arena *arena);

#endif
