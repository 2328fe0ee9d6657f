/*
 * A vote is *cancelled* if its author takes it back before it can have shown her a conflict. Pure.
 *
 * Nothing but her own second thought can have made her do that, so it is no rating: agreement starts from her next
 * vote, and she has not taken part until then. Any other vote that she withdraws *stays rated*: agreement counts it as
 * if it stood, whoever votes next. Otherwise reviewers could raise their agreement by withdrawing.
 *
 * The withdrawal stores this in `cancels` or `stays_rated`, so a later vote does not change it. One from before level
 * 10, or by an administrator, has neither: its vote counts only if its author votes again.
 */
#ifndef EVIDENCED_DOMAIN_CANCELLED_VOTE_H
#define EVIDENCED_DOMAIN_CANCELLED_VOTE_H

#include "evidenced/records/dictionary.h"

/**
 * Does this decision cancel its author's vote? It does if no colleague has voted, apart from cancelled votes. It also
 * does if she could not see their votes, and the study has never had enough for an outcome or for the agreement.
 * The verdicts of a study that still lacks its planned votes have no effect, so a blinded author may know the result.
 *
 * entry        the study's screening before the decision
 * by_messages  the class that colleagues' messages give her; any but independent prevents cancelling
 */
bool evd_decision_cancels_vote(const struct evd_decision *decision, const struct evd_profile_summary *entry,
                               const struct evd_agreement *agreement, enum evd_exposure_class by_messages);

/** What a study's summary holds of a vote, a withdrawal or an adjudication. */
struct evd_vote evd_vote_of(const struct evd_decision *decision);

#endif
