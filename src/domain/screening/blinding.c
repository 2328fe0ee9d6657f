#include "evidenced/domain/screening/blinding.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/screening/screening.h"

bool evd_screening_is_visible(const struct evd_membership *viewer, const struct evd_screening_outcome *outcome) {
    bool is_pending = outcome != NULL && outcome->final.value == EVD_SCREENING_PENDING;
    return evd_authority_has(viewer, EVD_CAN_SEE_OTHERS) && !(is_pending && evd_authority_has(viewer, EVD_CAN_EXTRACT));
}

bool evd_screening_has_planned_votes(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    if (entry->outcome == NULL) return false;
    int64_t planned = profile->agreement->mode.value == EVD_AGREEMENT_TIE_BREAK ? 2 : entry->outcome->needed;
    return (int64_t)entry->outcome->inputs.count >= planned;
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

static bool hides_form(const struct evd_membership *viewer, evd_uuid id, const struct evd_settings_version *stage,
                       const struct evd_study *study) {
    return !evd_uuid_is_nil(stage->form) && evd_screening_blinds(viewer, evd_screening_find(study, stage->profile), id);
}

bool evd_form_work_is_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                              const struct evd_study *study, evd_uuid form) {
    for (size_t i = 0; workflow != NULL && i < workflow->count; i++) {
        const struct evd_settings_version *stage = workflow->stages[i].settings;
        if (evd_uuid_equal(stage->form, form) && hides_form(viewer, id, stage, study)) return false;
    }
    return true;
}

bool evd_all_form_work_is_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                                  const struct evd_study *study) {
    for (size_t i = 0; workflow != NULL && i < workflow->count; i++)
        if (hides_form(viewer, id, workflow->stages[i].settings, study)) return false;
    return true;
}
