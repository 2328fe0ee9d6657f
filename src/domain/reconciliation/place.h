/* Where a compared answer is, in the reviewers' words. Pure. */
#ifndef EVIDENCED_SRC_DOMAIN_RECONCILIATION_PLACE_H
#define EVIDENCED_SRC_DOMAIN_RECONCILIATION_PLACE_H

#include "evidenced/domain/reconciliation/comparison.h"

/** What the row's instance refers to, then its instances and options from the innermost out. Each follows a comma. */
struct evd_text evd_compared_place(const struct evd_comparison *comparison, const struct evd_compared *row,
                                   struct evd_arena *arena);

/** The name of the outermost of those instances, such as an outcome. May be empty. */
struct evd_text evd_compared_table(const struct evd_comparison *comparison, const struct evd_compared *row);

#endif
