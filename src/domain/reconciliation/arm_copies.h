/* Results whose n is a copy of their arm's. The arm's n is compared once, and the copies follow it. Pure. */
#ifndef DOMAIN_RECONCILIATION_ARM_COPIES_H
#define DOMAIN_RECONCILIATION_ARM_COPIES_H

#include "evidenced/domain/reconciliation/comparison.h"

/**
 * Set `follows_arm` in the rows where every reviewer has a copy, or leaves the n to the arm with a blank. An n that is
 * not that of its reviewer's arm is the result's own, and loses its mark.
 */
void evd_arm_copies_find(struct evd_comparison *comparison, struct evd_arena *arena);

/**
 * Give each copy in `gold` the final n of its arm. A copy whose arm has none keeps its value.
 *
 * chosen      the number of the reconciler's answers, which come first. They keep their values, and if need be lose the
 * mark unchosen    gold's answers from here on are of rows that differ and were not decided. Those without such an n
 * are noted as unresolved
 */
void evd_arm_copies_follow(const struct evd_comparison *comparison, struct evd_gold_answers *gold, size_t chosen,
                           size_t unchosen, struct evd_errors *errors);

#endif
