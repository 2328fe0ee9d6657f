#include "evidenced/domain/blinding.h"

#include "evidenced/domain/authority.h"
#include "evidenced/domain/screening.h"

bool evd_screening_is_visible(const struct evd_membership *viewer, const struct evd_screening_outcome *outcome) {
    bool is_pending = outcome != NULL && outcome->final.value == EVD_SCREENING_PENDING;
    return evd_authority_has(viewer, EVD_CAN_SEE_OTHERS) && !(is_pending && evd_authority_has(viewer, EVD_CAN_EXTRACT));
}

static bool has_others(const struct evd_profile_summary *entry, evd_uuid id) {
    size_t own = (size_t)(evd_screening_vote(entry, id) != NULL) + (evd_screening_withdrawal(entry, id) != NULL);
    return entry->votes.count + entry->withdrawals.count > own;
}

bool evd_screening_was_visible(const struct evd_membership *viewer, const struct evd_profile_summary *entry,
                               evd_uuid id) {
    return entry->revealed && has_others(entry, id) && evd_screening_is_visible(viewer, NULL);
}

bool evd_screening_blinds(const struct evd_membership *viewer, const struct evd_profile_summary *entry, evd_uuid id) {
    return evd_authority_has(viewer, EVD_CAN_EXTRACT) && has_others(entry, id) &&
           !evd_screening_is_visible(viewer, entry->outcome);
}

bool evd_form_work_is_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                              const struct evd_study *study, evd_uuid form) {
    for (size_t i = 0; workflow != NULL && !evd_uuid_is_nil(form) && i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (evd_uuid_equal(settings->form, form) &&
            evd_screening_blinds(viewer, evd_screening_find(study, settings->profile), id))
            return false;
    }
    return true;
}
