/*
 * Who owes what: one reviewer's duty for one item of a study's form (forms/item.h). Pure.
 *
 * Comparison, approval, disputes, progress, blinding and the methods all ask evd_duty_of. Say that version 2 adds the
 * outcome Bleeding, Ben leaves, and Dee succeeds him:
 *
 *             deaths (version 1)    Bleeding (version 2)
 *     Ada     answered              owed
 *     Ben     answered              never asked, because he is excused
 *     Dee     never asked           owed, because her requested review covers it
 */
#ifndef EVIDENCED_DOMAIN_SESSIONS_DUTY_H
#define EVIDENCED_DOMAIN_SESSIONS_DUTY_H

#include "evidenced/records/dictionary.h"

enum evd_duty {
    EVD_DUTY_NEVER_ASKED, /* her blank says nothing */
    EVD_DUTY_OWED,
    EVD_DUTY_ANSWERED /* her blank means "not reported" */
};

/* The form versions whose items a reviewer looked for: those after the first, up to the second. Zeros: none. */
struct evd_coverage {
    int64_t after_seq, sought_seq;
};

/* The versions after her session that ask for additions. */
struct evd_lacked_additions {
    int64_t seq;       /* the newest of them; 0: there is none */
    int64_t first_seq; /* the oldest */
    bool is_excused;   /* by the newest one's policy */
};

struct evd_duty_facts {
    struct evd_coverage completed; /* by her last completed version */
    struct evd_lacked_additions lacked;
    const struct evd_requested_review *review; /* that is asked of her; may be NULL */
};

/**
 * item_seq     the form version that the item dates from
 * has_answer   her last completed version has an answer there
 */
enum evd_duty evd_duty_of(struct evd_duty_facts reviewer, int64_t item_seq, bool has_answer);

/** Is the duty of a reviewer with this completed version EVD_DUTY_ANSWERED? */
static inline bool evd_duty_is_answered(struct evd_coverage completed, int64_t item_seq, bool has_answer) {
    return evd_duty_of((struct evd_duty_facts){.completed = completed}, item_seq, has_answer) == EVD_DUTY_ANSWERED;
}

/** What a completed version covers. A load that left some additions open covers none of them. */
struct evd_coverage evd_coverage_of(const struct evd_form_session_version *version);

#endif
