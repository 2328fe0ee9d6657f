/* What withdrawing a member's work, or only its unfinished part, does to one study. Pure. */
#ifndef EVIDENCED_DOMAIN_WITHDRAWAL_H
#define EVIDENCED_DOMAIN_WITHDRAWAL_H

#include "evidenced/domain/stages/admission.h"

/** Does the entry hold a vote or an adjudication of the member, in force or not? */
bool evd_withdrawal_affects(const struct evd_profile_summary *entry, evd_uuid member);

/** Has the member a saved or completed session on the study's form? */
bool evd_withdrawal_has_session(const struct evd_study *study, evd_uuid form, evd_uuid member);

/** Is the session completed, and does it count? One that needs an update would hold its slot for ever. */
bool evd_withdrawal_is_finished(const struct evd_form_session *session, const struct evd_form *form);

/** Does the study hold work that the member did in another tool, and that an adoption would still make count? */
bool evd_withdrawal_has_external_work(const struct evd_study *study, evd_uuid member);

/** Did the member reconcile or check this gold (NULL is fine)? A bulk approval holds no judgement of theirs. */
bool evd_withdrawal_retracts(const struct evd_gold_snapshot *gold, evd_uuid member);

/**
 * Take the member's screening under one profile out of a mutable study: their adjudication, the votes that a split
 * would bring back, and their vote, which `withdrawal` replaces. That is NULL if they have none.
 */
void evd_withdrawal_apply(struct evd_study *study, const struct evd_profile *profile, evd_uuid member,
                          const struct evd_decision *withdrawal, struct evd_arena *arena);

/**
 * Does the member's session lack additions that too few others have or owe, and is the successor free to review the
 * study's form? Never where asking would reveal a blinded vote.
 */
bool evd_withdrawal_needs_successor(const struct evd_workflow *workflow, const struct evd_study *study, evd_uuid form,
                                    evd_uuid member, evd_uuid successor, struct evd_arena *arena);

struct evd_study_withdrawal {
    evd_uuid member;
    bool keeps_finished; /* the member only leaves */
    bool keeps_roles;    /* and only as a reviewer */
    const struct evd_workflow *workflow;
    const struct evd_study *before, *after; /* evd_withdrawal_apply for each profile */
    struct evd_uuids retracted;             /* the forms whose gold the member reconciled */
};

/**
 * Add the study to the counts, unless it is removed or merged. Every administrator can read them, so they leave out the
 * forms that are hidden from one who is also a reviewer.
 */
void evd_withdrawal_count(const struct evd_study_withdrawal *change, struct evd_withdrawal_counts *counts,
                          struct evd_arena *arena);

/** Add each Completed stage in which the member's work counts, or which the study would leave with finished work. */
void evd_withdrawal_list_completed(const struct evd_study_withdrawal *change, struct evd_uuids *stages,
                                   struct evd_arena *arena);

#endif
