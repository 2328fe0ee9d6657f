/*
 * A vote is *cancelled* if its author takes it back before anybody else has voted on the study. Pure.
 *
 * Nothing but her own second thought can have made her do that, so it is no rating: agreement starts from her next
 * vote, and she has not taken part until then. Any other withdrawn vote may have shown her a conflict, and stays her
 * rating. Otherwise reviewers could raise their agreement by voting again.
 *
 * The withdrawal stores this in `cancels`, so a later vote or merge does not change it.
 */
#ifndef EVIDENCED_DOMAIN_CANCELLED_VOTE_H
#define EVIDENCED_DOMAIN_CANCELLED_VOTE_H

#include "evidenced/records/dictionary.h"

/**
 * Does this decision cancel its author's vote? A colleague's withdrawn vote prevents that too, because the history
 * shows it. So does anything else that makes the withdrawal not independent, such as a colleague's message.
 *
 * entry   the study's screening before the decision
 */
bool evd_decision_cancels_vote(const struct evd_decision *decision, const struct evd_profile_summary *entry);

#endif
