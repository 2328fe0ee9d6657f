/*
 * A resolution holds a reconciler's choices between the reviewers' session versions, the *candidates*. These functions
 * read a resolution, or gold, when the candidates may have changed since it was stored. The functions read from the
 * store.
 */
#ifndef EVIDENCED_WORKFLOW_RESOLUTION_H
#define EVIDENCED_WORKFLOW_RESOLUTION_H

#include "evidenced/domain/reconciliation/rebase.h"
#include "evidenced/runtime/call.h"

struct evd_resolution_source {
    const struct evd_study *study;
    const struct evd_form *form;
    const struct evd_reconciliation_draft *draft; /* the caller's; may be NULL */
};

/** The basis of a new comparison of these candidates for the task. Borrows no cached definition. */
struct evd_resolution_basis evd_basis_read(struct evd_call *call, const struct evd_gold_task *task,
                                           struct evd_uuids inputs);

/**
 * The reconciler's choices, carried over to the candidates of `target`. They come from her draft if that is current,
 * else from the task's saved resolution, else they are empty. Reads the candidates' answers only if they or the form
 * have changed since, and then borrows up to two cached definitions.
 */
struct evd_based_resolution evd_resolution_read(struct evd_call *call, struct evd_resolution_source source,
                                                struct evd_resolution_basis target);

/**
 * The resolution to store when the reconciler submits `next` in place of what evd_resolution_read gives. Stale choices
 * stay marked unless she confirms them. `is_foreign` says that `next` was made for other candidates; see
 * evd_resolution_replace. Borrows one more cached definition.
 */
struct evd_based_resolution evd_resolution_read_next(struct evd_call *call, struct evd_resolution_source source,
                                                     struct evd_resolution_basis target,
                                                     const struct evd_resolution *next, bool is_foreign);

/**
 * The gold answers that the current reviewers unanimously contradict: they all give the same, different value. `empty`
 * is a comparison without candidates, from evd_comparison_read. Borrows up to two cached definitions.
 */
struct evd_contradictions evd_gold_contradictions_read(struct evd_call *call, const struct evd_study *study,
                                                       const struct evd_comparison *empty,
                                                       const struct evd_gold_snapshot *gold);

#endif
