/*
 * Carrying a resolution over to candidates that have changed. Pure.
 *
 * Labels and instance ids are derived from the answers, so a correction can change them. The reviewers' own instance
 * ids do not change, and link the two comparisons.
 */
#ifndef EVIDENCED_DOMAIN_REBASE_H
#define EVIDENCED_DOMAIN_REBASE_H

#include "evidenced/domain/reconciliation/choices.h"

/** evd_compare, after removing the invalid pairs and unpairings from `resolution`. Its lists are copied first. */
void evd_compare_pruned(struct evd_comparison *comparison, struct evd_resolution *resolution, struct evd_arena *arena);

/**
 * `stored`, which was made for `before`, under the ids, labels and options of `after`. Both get compared. Choices whose
 * rows differ are stale. Those of a removed item, or in an instance that no candidate has any more, are dropped. The
 * caller sets the basis, except for its stale choices.
 *
 * is_unverified   the choices may be older than `before`, so those that follow no candidate are stale too
 */
struct evd_based_resolution evd_resolution_rebase(const struct evd_based_resolution *stored, bool is_unverified,
                                                  struct evd_comparison *before, struct evd_comparison *after,
                                                  struct evd_arena *arena);

/**
 * Mark the choices that `next` keeps from `stored`, and whose rows its different pairing changes. A stale choice is
 * valid again if every candidate has the value that it was made on. Both comparisons have the same candidates, and get
 * compared.
 */
void evd_resolution_realign(const struct evd_based_resolution *stored, struct evd_based_resolution *next,
                            struct evd_comparison *before, struct evd_comparison *after, struct evd_arena *arena);

/* A gold answer, and the other value that all candidates give. */
struct evd_contradiction {
    const struct evd_question *question;
    const struct evd_annotation_revision *gold;
    const struct evd_answer_value *agreed;
    struct evd_text place; /* such as ", Aspirin, 4 weeks, Pain" */
    struct evd_text table; /* such as "Pain" */
    bool was_overruled;    /* they gave that value when the gold was published, too */
};

struct evd_contradictions {
    struct evd_contradiction *items;
    size_t count;
};

/** Where `after` contradicts the gold that `resolution` (may be NULL) made of `before`. Both get compared. */
struct evd_contradictions evd_gold_contradictions(const struct evd_candidate *gold,
                                                  const struct evd_resolution *resolution,
                                                  struct evd_comparison *before, struct evd_comparison *after,
                                                  struct evd_arena *arena);

#endif
