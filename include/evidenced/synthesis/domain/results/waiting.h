/*
 * Which parts of outdated gold wait for a new comparison. Pure.
 *
 * A reviewer's changes are laid over the gold, and both are read as results. A result waits if it then differs in
 * anything that the effect table reads for it: its numbers, n, arm, outcome, time, unit, design or control. It also
 * waits if another arm gains a result for its outcome and time. A risk-of-bias row waits if a judgement differs.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_WAITING_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_WAITING_H

#include "evidenced/synthesis/domain/results/bias_table.h"
#include "evidenced/synthesis/domain/results/effect_table.h"

struct evd_waiting {
    const struct evd_effect_form *effects;
    const struct evd_bias_form *bias;
    const struct evd_elements *gold;
    bool *results;   /* in the order in which the gold's elements give them */
    bool *bias_rows; /* as evd_bias_rows gives them */
    bool *questions; /* by question of the dataset: one of its answers differs */
};

/** Nothing waits yet. Borrows its arguments, and lives in the arena. */
struct evd_waiting *evd_waiting_new(const struct evd_effect_form *effects, const struct evd_bias_form *bias,
                                    const struct evd_elements *gold, struct evd_arena *arena);

/**
 * Mark what differs in `amended`, which is the gold with one reviewer's changes. Keeps nothing in `scratch`.
 * is_alone: she is the study's only reviewer. Only then do results stay if she states the design that was assumed,
 * because their staying would tell a colleague her answer.
 */
void evd_waiting_add(struct evd_waiting *waiting, const struct evd_elements *amended, bool is_alone,
                     struct evd_arena *scratch);

#endif
