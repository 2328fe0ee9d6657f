/*
 * The independence scenario: four members review while their roles change and they ask to see each other's work.
 * After each step, what each can read, every mark and the methods must agree with an oracle.
 */
#ifndef EVIDENCED_TESTS_SIM_CHAIN_INDEPENDENCE_H
#define EVIDENCED_TESTS_SIM_CHAIN_INDEPENDENCE_H

#include "steps.h"

enum role { IS_REVIEWER = 1, IS_RECONCILER = 2, IS_ADMIN = 4, ROLE_SETS = 8 };

enum { MAX_VOTES = 32 };

/* From best to worst. */
enum mark { NO_MARK, INDEPENDENT, UNKNOWN, INFORMED, MARKS };

/* One member and one stage of one study. */
struct involvement {
    bool has_asked, has_worked;
    bool has_handed_in;   /* any vote that was not cancelled; or the latest version, unless it is a Save */
    bool is_rated;        /* has a vote, or withdrew it too late to cancel it */
    bool was_privileged;  /* held admin or reconciler after a colleague's first work */
    bool had_open_access; /* could then read an open step without asking */
    bool has_read;        /* the service gave them a colleague's work, or the gold */
    enum mark latest;     /* of the vote or version */
    enum mark reported;   /* of the first vote; or the last Complete until the form was first ready, else the first */
};

struct history {
    bool is_settled, was_settled, was_reopened, had_gold;
    struct involvement members[MEMBERS];
    struct {
        unsigned who;
        enum mark mark;
    } votes[MAX_VOTES]; /* oldest first */
    unsigned vote_count;
};

struct independence {
    struct chain *chain;
    bool is_strict; /* by the activation, or by loading the project from a dump */
    bool is_activated;
    unsigned roles[MEMBERS];
    struct history histories[STAGES][MAX_STUDIES];
};

/* The oracle. It follows docs/api/blinding.md from the scenario's own log, and calls none of the product's rules. */

/** Log a vote or a version that was just accepted, with the mark that it must have. */
void independence_note_work(struct independence *model, struct target at, bool is_handed_in);

/** Log the withdrawal of a vote that was just accepted. */
void independence_note_withdrawal(struct independence *model, struct target at);

/** Log who has access to what now. Call it after every step. */
void independence_note_access(struct independence *model, const struct expected *expected);

bool independence_may_read(const struct independence *model, const struct expected *expected, struct target at);

/** Compare one study's marks, and what each member can read of it, with the oracle. */
void independence_check_study(struct independence *model, const struct expected *expected, unsigned study);

void independence_check_methods(struct independence *model, const struct expected *expected);

/** Run one seed on an empty house. Adds to `marks` how often each was given. */
void independence_run(struct chain *chain, unsigned marks[MARKS]);

/** The same for the rounds of independence_additions.c, which give only INDEPENDENT and UNKNOWN. */
void independence_run_additions(struct chain *chain, unsigned marks[MARKS]);

#endif
