#include "evidenced/domain/screening/cancelled_vote.h"

#include "evidenced/domain/screening/screening.h"

bool evd_decision_cancels_vote(const struct evd_decision *decision, const struct evd_profile_summary *entry,
                               const struct evd_agreement *agreement, enum evd_exposure_class by_messages) {
    if (!decision->withdrawn || !evd_decision_is_vote(decision) || !evd_uuid_is_nil(decision->actor)) return false;
    if (evd_screening_vote(entry, decision->author) == NULL || by_messages != EVD_EXPOSURE_INDEPENDENT) return false;
    size_t withdrawn = 0, cancelled = 0, rated = entry->votes.count;
    for (size_t i = 0; i < entry->withdrawals.count; i++) {
        if (evd_withdrawal_is_dormant(entry, &entry->withdrawals.items[i])) continue;
        withdrawn++;
        cancelled += entry->withdrawals.items[i].cancels;
        rated += entry->withdrawals.items[i].stays_rated;
    }
    const bool is_independent = decision->exposure.value == EVD_EXPOSURE_INDEPENDENT;
    /* A colleague's cancelled vote affects her class, because the history shows it. But it cannot be a conflict. */
    if (entry->votes.count == 1 && withdrawn == cancelled) return is_independent || cancelled > 0;
    return is_independent && !entry->revealed && (int64_t)rated < evd_agreement_quorum(agreement);
}

struct evd_vote evd_vote_of(const struct evd_decision *decision) {
    return (struct evd_vote){.reviewer = decision->author,
                             .decision = decision->base.id,
                             .verdict = decision->verdict,
                             .reason = decision->reason,
                             .profile_seq = decision->profile_seq,
                             .origin = decision->origin,
                             .unsure = decision->unsure,
                             .drawn_at = decision->drawn_at,
                             .cancels = decision->cancels,
                             .stays_rated = decision->stays_rated};
}
