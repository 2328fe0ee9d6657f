/*
 * Merging, splitting, removing and restoring. Each is one transaction that writes every Study involved, so it needs no
 * locks: a Save, vote or claim that races it conflicts and runs again.
 */
#ifndef EVIDENCED_SRC_COMMANDS_MERGE_TRANSITION_H
#define EVIDENCED_SRC_COMMANDS_MERGE_TRANSITION_H

#include "commands/support.h"
#include "evidenced/domain/references/merge.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/identities.h"

/* The stored pairs with one study in each of two groups. A group is a study and its aliases. */
struct evd_pairs {
    const struct evd_duplicate_pair **items; /* NULL where none is stored; the first is that of the two studies */
    size_t count;
};

/** Fetches. */
struct evd_pairs evd_pairs_read(struct evd_call *call, const struct evd_study *a, const struct evd_study *b);

/** Store the pair of two studies in a state. `stored` is NULL for a new one. */
void evd_pair_write(struct evd_call *call, const struct evd_duplicate_pair *stored, evd_uuid a, evd_uuid b,
                    enum evd_pair_state state);

/** Replace the undecided pairs with one for the two studies, or with none for EVD_NONE_OF_pair_state. */
void evd_pairs_replace(struct evd_call *call, struct evd_pairs pairs, evd_uuid a, evd_uuid b,
                       enum evd_pair_state state);

struct evd_transition {
    struct evd_transition_order order;
    struct evd_outcome outcome;       /* the rest is valid only if this is OK */
    struct evd_study_update *updates; /* of the study, then of its primary, if it has one */
    size_t count;
    struct evd_merge merge;
    struct evd_pairs pairs;
    struct evd_identities own_identities; /* empty when they are shared */
};

/**
 * In read: fetch what the order needs, and compute its result or refusal.
 *
 * The transitions of one transaction share `identities`, which the caller writes; it must also write every transition
 * that is not refused. NULL for a single transition.
 */
struct evd_transition *evd_transition_read(struct evd_call *call, const struct evd_workflow *workflow,
                                           struct evd_transition_order order, struct evd_identities *identities);

/** In derive. */
void evd_transition_write(struct evd_call *call, const struct evd_transition *transition);

/** Those of the study's fetched identifiers that cannot take another holder. */
unsigned evd_full_identifiers(struct evd_call *call, const struct evd_identities *identities,
                              const struct evd_study *study);

#endif
