/*
 * A reconciler's choices, and which of them are stale. Pure.
 *
 * A choice is an answer or a withdrawal in a resolution. It is stale when the candidates' values in its row changed
 * after it was made. It stays in the resolution, but cannot be published until it is confirmed, replaced or removed.
 */
#ifndef EVIDENCED_DOMAIN_CHOICES_H
#define EVIDENCED_DOMAIN_CHOICES_H

#include "evidenced/domain/reconciliation/comparison.h"

struct evd_choice {
    struct evd_answer answer; /* of a withdrawal, the value's kind is EVD_ANSWER_NONE */
    evd_uuid context;
    evd_uuid id;                          /* a hash of context and value */
    const struct evd_stale_choice *stale; /* NULL: it is not */
};

struct evd_choices {
    struct evd_choice *items;
    size_t count;
};

/* A resolution, with the candidates that its ids and choices refer to. */
struct evd_based_resolution {
    struct evd_resolution resolution;
    struct evd_resolution_basis basis;
};

/** Identifies a sorted list of session versions without revealing them. */
evd_uuid evd_input_etag(struct evd_uuids inputs);

evd_uuid evd_choice_id(const struct evd_answer *answer);

/** The answers and then the withdrawals, in the resolution's order. Borrows. */
struct evd_choices evd_choices_of(const struct evd_based_resolution *based, struct evd_arena *arena);

struct evd_uuid_map evd_choices_by_id(struct evd_choices choices, struct evd_arena *arena);

/** Remove the confirmations that no longer hold, and an etag of other inputs, so that a client can continue with it. */
void evd_resolution_refresh(struct evd_based_resolution *based, struct evd_arena *arena);

/**
 * `next` as it is stored in place of `stored`, on the same candidates. Stale choices stay so unless it confirms them.
 * If it was made for other candidates, as `is_foreign` or its own etag says, every choice that `stored` lacks is stale
 * too.
 */
struct evd_based_resolution evd_resolution_replace(const struct evd_based_resolution *stored,
                                                   const struct evd_resolution *next, bool is_foreign,
                                                   struct evd_arena *arena);

/** Do all candidates now say the same as the choice? */
bool evd_choice_is_unanimous(const struct evd_comparison *comparison, const struct evd_choice *choice,
                             struct evd_arena *arena);

/** Note `choiceOutdated` for each stale choice that is not unanimous. */
void evd_choices_check(const struct evd_comparison *comparison, const struct evd_based_resolution *based,
                       struct evd_errors *errors);

#endif
