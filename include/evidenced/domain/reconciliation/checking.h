/*
 * One extracts, another checks. Pure.
 *
 * A *check* is a label on final answers: somebody who did not extract the study confirmed exactly these values. Checks
 * go by *item*, which is one of these:
 *
 *   - an outcome with everything under it. Each listed outcome is one, even if the study does not report it
 *   - the list of the study's other outcomes
 *   - any other question that was asked, with its answers and blanks for all arms
 *
 * An item's *digest* covers its values and the names of their arms, but no notes, quotes or instance ids. A check holds
 * the digest, so it lasts exactly as long as those values do, through any number of comparisons.
 *
 * Say that Ada extracts 26 exacerbations of 156. Ben corrects 156 to 147, and confirms the digest of "26 of 147" with
 * those of the other items. Ada then changes the mean age. The next final answers have one new digest, so Ben has one
 * item to check.
 */
#ifndef EVIDENCED_DOMAIN_RECONCILIATION_CHECKING_H
#define EVIDENCED_DOMAIN_RECONCILIATION_CHECKING_H

#include "evidenced/domain/reconciliation/comparison.h"

struct evd_checkable {
    struct evd_text question; /* of an outcome, and of the list of other outcomes: the unit that holds them */
    struct evd_text outcome;  /* a listed outcome's option id, or another outcome's name; else empty */
    bool is_listed;
    struct evd_texts instances; /* the ids of the outcome's instances */
    bool is_removed;            /* from the form, so it needs no check */
    evd_uuid digest;
    evd_uuid checker; /* nil: it is unchecked */
};

struct evd_checkables {
    struct evd_checkable *items;
    size_t count;
};

/**
 * The items of the final answers that `comparison` gives, all unchecked. Answers that the form does not ask for in
 * their place are left out, as Finalise leaves them out. Borrows the answers and the definition.
 */
struct evd_checkables evd_checkables_of(const struct evd_comparison *comparison, const struct evd_answer *answers,
                                        size_t count, struct evd_arena *arena);

/* The digests that a person has confirmed. */
struct evd_confirmation {
    evd_uuid checker;
    struct evd_uuids digests;
};

/**
 * Set each item's checker. An item is checked if `previous` (may be NULL) has a check with its digest, or else the
 * digest is confirmed, and that checker wrote none of the comparison's candidates. Other digests are ignored.
 */
void evd_checkables_match(struct evd_checkables items, const struct evd_comparison *comparison,
                          const struct evd_gold_snapshot *previous, struct evd_confirmation confirmed,
                          struct evd_arena *arena);

static inline bool evd_checkable_is_open(const struct evd_checkable *item) {
    return !item->is_removed && evd_uuid_is_nil(item->checker);
}

/** Store the items' checks in the snapshot, and whether every item that needs one has one. */
void evd_checkables_record(struct evd_checkables items, struct evd_gold_snapshot *snapshot, struct evd_arena *arena);

/** Note the error `unchecked` for each open item. */
void evd_checkables_note_open(struct evd_checkables items, struct evd_errors *errors);

/** Who checked the final answers, sorted. Nobody unless every item is checked. */
struct evd_uuids evd_gold_checkers(const struct evd_gold_snapshot *gold, struct evd_arena *arena);

/** Make a mutable form ask for checks from `stamp` on, or stop that. Does nothing if it is so already. */
void evd_form_set_checking(struct evd_form *form, bool checking, evd_stamp stamp, struct evd_arena *arena);

/** Did the form (may be NULL) ask for checks at the stamp? */
bool evd_form_asks_checks_at(const struct evd_form *form, evd_stamp stamp);

/** Had the form asked for checks at any time up to the stamp? Only then can its final answers have any. */
bool evd_form_has_asked_checks(const struct evd_form *form, evd_stamp stamp);

#endif
