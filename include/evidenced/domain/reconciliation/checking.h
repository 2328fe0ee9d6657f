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
 *
 * An item that the form has lost needs no check. Its answers stay in the final answers, and count again if a later
 * version restores it. So a snapshot stores the keys of these *exempt* items, and is checked only while the form has
 * none of them.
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
    bool has_answers;
    evd_uuid form_key; /* of its question or listed outcome; see evd_form_item_key */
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

/** Store the items' checks in the snapshot, whether every item that needs one has one, and the exempt items. */
void evd_checkables_record(struct evd_checkables items, struct evd_gold_snapshot *snapshot, struct evd_arena *arena);

/** Note the error `unchecked` for each open item. */
void evd_checkables_note_open(struct evd_checkables items, struct evd_errors *errors);

/** Identifies a question across versions of its form, or with an `option`, an outcome that the question lists. */
evd_uuid evd_form_item_key(struct evd_text question, struct evd_text option);

/** The keys of the version's questions and listed outcomes. */
struct evd_uuids evd_form_item_keys(const struct evd_form_version *version, struct evd_arena *arena);

/** Update a mutable form's `added_items` when `next` is published. Does nothing if it has never asked for checks. */
void evd_form_note_added_items(struct evd_form *form, const struct evd_form_version *previous,
                               const struct evd_form_version *next, struct evd_arena *arena);

/** Is one of the `exempt` items among `form_items`? Those are the keys of a version, or the form's `added_items`. */
bool evd_exempt_item_is_restored(struct evd_uuids exempt, struct evd_uuids form_items);

/** Is every item of the final answers checked, if the form has these items? */
bool evd_gold_is_checked(const struct evd_gold_snapshot *gold, struct evd_uuids form_items);

/** Who checked the final answers, sorted. Nobody unless evd_gold_is_checked holds. */
struct evd_uuids evd_gold_checkers(const struct evd_gold_snapshot *gold, struct evd_uuids form_items,
                                   struct evd_arena *arena);

/** Copy to a mutable task what its to-do list needs to know about the checks of its new final answers. */
void evd_task_note_checks(struct evd_gold_task *task, const struct evd_gold_snapshot *gold, const struct evd_form *form,
                          struct evd_arena *arena);

/** Make a mutable form ask for checks from `stamp` on, or stop that. Does nothing if it is so already. */
void evd_form_set_checking(struct evd_form *form, bool checking, evd_stamp stamp, struct evd_arena *arena);

/** Did the form (may be NULL) ask for checks at the stamp? */
bool evd_form_asks_checks_at(const struct evd_form *form, evd_stamp stamp);

/** Had the form asked for checks at any time up to the stamp? Only then can its final answers have any. */
bool evd_form_has_asked_checks(const struct evd_form *form, evd_stamp stamp);

#endif
