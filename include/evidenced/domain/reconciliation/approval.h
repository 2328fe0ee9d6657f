/* What bulk approval may publish without a reconciler. Pure. `gold` is what evd_resolve made of `comparison`. */
#ifndef EVIDENCED_DOMAIN_RECONCILIATION_APPROVAL_H
#define EVIDENCED_DOMAIN_RECONCILIATION_APPROVAL_H

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/comparison.h"

/** May this member start a bulk approval of the form? An administrator may, and with `consensus` a reconciler too. */
bool evd_approval_is_allowed(const struct evd_membership *member, const struct evd_form *form);

/**
 * Did enough reviewers answer wherever `gold` adds to, changes or drops one of the final answers `earlier`? That is the
 * form's target, or all whole extractions where fewer sufficed.
 */
bool evd_approval_has_enough_reviewers(const struct evd_comparison *comparison, struct evd_gold_answers gold,
                                       struct evd_gold_answers earlier, int64_t target, struct evd_arena *arena);

/** Does `gold` change or drop one of the final answers `earlier` that a reconciler gave, and that is still asked? */
bool evd_approval_overrides_reconciler(const struct evd_comparison *comparison, struct evd_gold_answers gold,
                                       struct evd_gold_answers earlier, struct evd_arena *arena);

/**
 * Would `gold` be disputed at once, because it carries a reconciler's choice over an answer that she has not seen?
 *
 * compared      the comparison that she settled
 * sought_seq    evd_gold_sought_seq of her final answers
 */
bool evd_approval_hides_dispute(const struct evd_comparison *comparison, struct evd_gold_answers gold,
                                const struct evd_comparison *compared, int64_t sought_seq, struct evd_arena *arena);

#endif
