/*
 * Final answers that no candidate of the next comparison was asked for. Pure.
 *
 * Nobody is asked for a removed question or outcome any more, so new final answers retain those. An addition whose only
 * reviewer has gone is still asked, so the reconciler decides about it.
 */
#ifndef EVIDENCED_DOMAIN_RECONCILIATION_RETENTION_H
#define EVIDENCED_DOMAIN_RECONCILIATION_RETENTION_H

#include "evidenced/domain/reconciliation/comparison.h"

/**
 * The answers of the gold that was made from `before`, with the options and instance ids of `after`. Both have been
 * compared, except a `before` that could not be read and is zeroed.
 */
struct evd_gold_answers evd_gold_carried(const struct evd_candidate *gold, const struct evd_comparison *before,
                                         const struct evd_comparison *after, struct evd_arena *arena);

/**
 * `gold`, with the answers of `earlier` whose items `definition` lacks. One goes with an arm or other instance that it
 * depends on, and with an outcome's table that now holds another outcome.
 */
struct evd_gold_answers evd_gold_retain(struct evd_gold_answers gold, struct evd_gold_answers earlier,
                                        const struct evd_definition *definition, struct evd_arena *arena);

/**
 * Append, as choices, the answers of `earlier` to items of the form that no candidate covers. They have no row, so the
 * reconciler would otherwise drop them without seeing them. `comparison` has been compared.
 */
void evd_resolution_add_uncovered(struct evd_resolution *resolution, const struct evd_comparison *comparison,
                                  struct evd_gold_answers earlier, struct evd_arena *arena);

/**
 * Choose again each arm's n that a reconciler had chosen in `earlier`, where it is undecided and not what all agree on.
 * Does nothing if a reviewer has changed an arm's n since `compared`, the comparison behind `earlier`.
 */
void evd_resolution_add_arm_sizes(struct evd_resolution *resolution, const struct evd_comparison *compared,
                                  const struct evd_comparison *comparison, struct evd_gold_answers earlier,
                                  struct evd_arena *arena);

#endif
