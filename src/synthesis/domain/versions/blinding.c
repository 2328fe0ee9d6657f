#include "evidenced/synthesis/domain/versions/blinding.h"

bool evd_version_may_be_hidden(const struct evd_membership *viewer, evd_uuid author) {
    return !evd_totals_are_visible(viewer, EVD_SLOT_PROFILE, evd_uuid_nil()) &&
           !evd_uuid_equal(viewer->investigator, author);
}

bool evd_manuscript_reveals_votes(const struct evd_settings_version *const *settings, size_t count, evd_uuid profile,
                                  const struct evd_screening_outcome *outcome, size_t voter_count) {
    if (outcome == NULL || outcome->final.value != EVD_SCREENING_PENDING) return false;
    if (voter_count > 1) return true;
    for (size_t i = 0; i < count; i++) {
        const struct evd_settings_version *stage = settings[i];
        bool has_priority = stage->order.value == EVD_ORDER_PRIORITY || stage->closure != NULL;
        if (evd_uuid_equal(stage->profile, profile) && (!evd_uuid_is_nil(stage->form) || has_priority)) return true;
    }
    return false;
}

struct evd_outcome evd_version_blinded(void) {
    struct evd_outcome outcome = evd_blinded();
    outcome.detail = EVD_TEXT("This version may reveal your colleagues' votes on studies that are still undecided. "
                              "Vote on those studies yourself, or ask to see their votes.");
    return outcome;
}
