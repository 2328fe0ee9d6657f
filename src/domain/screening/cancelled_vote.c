#include "evidenced/domain/screening/cancelled_vote.h"

#include "evidenced/domain/screening/screening.h"

bool evd_decision_cancels_vote(const struct evd_decision *decision, const struct evd_profile_summary *entry) {
    if (!decision->withdrawn || !evd_decision_is_vote(decision) || !evd_uuid_is_nil(decision->actor)) return false;
    const bool is_only_voter =
        entry->votes.count == 1 && entry->withdrawals.count == 0 && evd_screening_vote(entry, decision->author) != NULL;
    return is_only_voter && decision->exposure.value == EVD_EXPOSURE_INDEPENDENT;
}
