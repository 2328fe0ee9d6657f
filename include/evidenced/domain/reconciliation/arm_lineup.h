/*
 * Which arms of different names a comparison lines up. Pure.
 *
 * Two records decide that, and numbers never do. The reviewers' marked controls are one arm. And arms that were one in
 * the final answers stay one when a reviewer renames hers.
 *
 * Say Ada and Ben both entered "Drug", and the study was finalised. Ada then corrects hers to "Drug 10 mg". By name,
 * the next comparison would have two arms with one reviewer each. So it gets a *link* from her arm to his. Hers takes
 * the id of his, the earlier choices keep their places, and the name is the only difference.
 *
 * The lineup is stored with a task, a resolution and the gold, so that each can be compared again as it was made.
 */
#ifndef EVIDENCED_DOMAIN_RECONCILIATION_ARM_LINEUP_H
#define EVIDENCED_DOMAIN_RECONCILIATION_ARM_LINEUP_H

#include "evidenced/domain/reconciliation/comparison.h"

/** Have they the same candidates, rules and lineup, and so the same instance ids? */
bool evd_bases_compare_alike(const struct evd_resolution_basis *a, const struct evd_resolution_basis *b);

/** Does some candidate lack the name of another's arm? If not, no arm needs a link. */
bool evd_arm_names_differ(const struct evd_comparison *comparison, struct evd_arena *arena);

/**
 * Sets the links of `lineup`: the first EVD_LIMIT_INSTANCE_PAIRS, in the arena. `before` is the comparison behind the
 * final answers, after evd_compare. `after` has the present candidates.
 *
 * A renamed arm gets no link if its control mark changed too, or if it took another arm's name. It is then another arm,
 * which lines up by its name.
 */
void evd_lineup_link(struct evd_arm_lineup *lineup, const struct evd_comparison *before,
                     const struct evd_comparison *after, struct evd_arena *arena);

#endif
