/*
 * Paired histories: nothing that a blinded person gets may depend on what is hidden from her.
 *
 * One world follows a random history of the chain simulator until a colleague enters something that the simulator's
 * model calls hidden from some viewer. A second world replays that history with this one answer or vote changed. Both
 * then take the same further steps. While the model calls the change hidden, every GET route and every dry run must
 * give the viewer the same bytes in both. So must every export as of that time, after the work has become visible.
 *
 * The worlds have the same clock, random numbers and command ids, so no id or time needs masking. Other people may see
 * the change, and act on it. The pair ends when that makes the histories differ.
 */
#ifndef EVIDENCED_TESTS_SIM_PAIRS_H
#define EVIDENCED_TESTS_SIM_PAIRS_H

#include "../chain/standing.h"

enum { ORIGINAL, CHANGED, WORLDS };

/* Why the work is hidden from the viewer. */
enum secrecy {
    NOT_HIDDEN,
    LACKS_REVIEWS,
    OWN_IS_UNFINISHED,
    OWES_ADDITIONS,
    IS_SUCCESSOR,
    IS_THIRD_REVIEWER,
    IS_FIRST_VOTE,
    IS_LATER_VOTE /* a correction, or one after a colleague's */
};

struct world {
    struct chain chain;
    struct standing model, earlier; /* of the answers, now and before the last attempt */
};

struct pair {
    const struct scenario *scenario;
    struct world worlds[WORLDS];
    struct target change; /* `who` is its author */
    unsigned item;        /* of a changed answer */
    evd_uuid gold;        /* that its study had then */
    unsigned viewer;
    evd_uuid saved_version;
    unsigned served;          /* routes that gave the viewer a result, in the last comparison */
    unsigned partial_exports; /* that she got only by accepting the omission, in all comparisons */
};

/* Its rules of what is hidden follow docs/api/blinding.md, and call none of the product's. */
struct scenario {
    void (*set_up)(struct world *world);

    /** Draw a step and try it. False: refused, or not applicable. */
    bool (*attempt)(struct world *world, struct target *ret_at);

    /** Did the original's last step enter work that is hidden from somebody for this reason? Sets her and the change.
     */
    bool (*finds_secret)(struct pair *pair, struct target at, enum secrecy wanted);

    /** Take that step in the changed world, with another answer or vote. False if it is refused there. */
    bool (*change)(struct pair *pair);

    /** Is the change all that the worlds differ in, and is it hidden from the viewer? */
    bool (*is_hidden)(struct pair *pair);

    /** What an administrator who sees everything does between the viewer's requests. It fills the caches. */
    void (*look_on)(struct world *world);

    /** A file in the author's name that guesses at the work, and the `answer` that its load needs, or NULL. */
    char *(*guess)(struct pair *pair);
    const char *layout;
};

extern const struct scenario pairs_of_answers, pairs_of_votes;

/** Send every dry run and read every GET route as the viewer. Both worlds must respond alike. */
void pair_compare(struct pair *pair);

/** The same for the routes that take `asOf`, at this stamp. */
void pair_compare_as_of(struct pair *pair, evd_stamp stamp);

/** The control: somebody who sees everything must be able to tell the worlds apart in this way. */
void pair_expect_difference(struct pair *pair);

/** Give both worlds the same time, and the same next ids. */
void pair_align(struct pair *pair);

#endif
