/* Reading a stored resolution, or gold, against other candidates than it was made for. The functions fetch. */
#ifndef EVIDENCED_WORKFLOW_RESOLUTION_H
#define EVIDENCED_WORKFLOW_RESOLUTION_H

#include "evidenced/domain/reconciliation/rebase.h"
#include "evidenced/runtime/call.h"

struct evd_resolution_source {
    const struct evd_study *study;
    const struct evd_form *form;
    const struct evd_reconciliation_draft *draft; /* the caller's; may be NULL */
};

/**
 * The current draft, or else the task's saved resolution, or else an empty one, carried over to `target`. Reads the
 * candidates only if they differ from those that it was stored for, and then borrows up to two definitions.
 */
struct evd_based_resolution evd_resolution_read(struct evd_call *call, struct evd_resolution_source source,
                                                struct evd_resolution_basis target);

/** `next` as it replaces that one, with its stale choices; see evd_resolution_replace. Borrows one more definition. */
struct evd_based_resolution evd_resolution_read_next(struct evd_call *call, struct evd_resolution_source source,
                                                     struct evd_resolution_basis target,
                                                     const struct evd_resolution *next, bool is_foreign);

/**
 * The gold answers for which all current candidates give one other value. `empty` is from evd_comparison_read.
 * Borrows up to two definitions.
 */
struct evd_contradictions evd_gold_contradictions_read(struct evd_call *call, const struct evd_study *study,
                                                       const struct evd_comparison *empty,
                                                       const struct evd_gold_snapshot *gold);

#endif
