#include "evidenced/domain/screening/blinding.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/screening/review_step.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"

#include <assert.h>

bool evd_step_is_visible(const struct evd_membership *viewer, struct evd_review_step step) {
    assert(step.kind == EVD_SLOT_PROFILE || step.kind == EVD_SLOT_FORM);
    if (!evd_authority_has(viewer, EVD_CAN_SEE_OTHERS)) return false;
    if (!step.is_open || evd_step_is_disclosed(viewer, step.scope, step.study)) return true;
    bool reviews = evd_authority_has(viewer, EVD_CAN_EXTRACT);
    if (!viewer->is_strict) return step.kind == EVD_SLOT_FORM || !reviews;
    return step.is_handed_in || !(reviews || evd_authority_has(viewer, EVD_CAN_ADMINISTER));
}

/* Disclosures. */

static bool covers_scope(const struct evd_disclosed_work *work, evd_uuid scope) {
    if (evd_uuid_is_nil(work->profile) && evd_uuid_is_nil(work->form)) return true;
    return !evd_uuid_is_nil(scope) && (evd_uuid_equal(work->profile, scope) || evd_uuid_equal(work->form, scope));
}

bool evd_step_is_disclosed(const struct evd_membership *viewer, evd_uuid scope, const struct evd_study *study) {
    for (size_t i = 0; viewer != NULL && i < viewer->disclosed.count; i++) {
        const struct evd_disclosed_work *work = &viewer->disclosed.items[i];
        if (covers_scope(work, scope) &&
            (evd_uuid_is_nil(work->study) || (study != NULL && evd_study_covers(study, work->study))))
            return true;
    }
    return false;
}

bool evd_disclosure_is_redundant(const struct evd_membership *member, const struct evd_disclosed_work *work) {
    const struct evd_study study = {.base.id = work->study};
    bool has_profile = evd_step_is_disclosed(member, work->profile, &study),
         has_form = evd_step_is_disclosed(member, work->form, &study);
    if (evd_uuid_is_nil(work->profile)) return has_form;
    return has_profile && (has_form || evd_uuid_is_nil(work->form));
}

/* Whole profiles and forms. */

bool evd_blinding_is_strict(const struct evd_membership *viewer) {
    return viewer != NULL && viewer->is_strict;
}

bool evd_open_work_is_visible(const struct evd_membership *viewer, enum evd_slot_kind kind, evd_uuid scope) {
    return evd_step_is_visible(viewer, (struct evd_review_step){.kind = kind, .scope = scope, .is_open = true});
}

bool evd_totals_are_visible(const struct evd_membership *viewer, enum evd_slot_kind kind, evd_uuid scope) {
    return !evd_blinding_is_strict(viewer) || evd_open_work_is_visible(viewer, kind, scope);
}

bool evd_outcomes_are_visible(const struct evd_membership *viewer) {
    return evd_step_is_visible(viewer, (struct evd_review_step){.kind = EVD_SLOT_PROFILE});
}

/* Votes. */

bool evd_screening_is_visible(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid profile,
                              const struct evd_screening_outcome *outcome) {
    return viewer != NULL && evd_step_is_visible(viewer, evd_screening_step(viewer, study, profile, outcome));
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

bool evd_screening_blinds(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid profile) {
    if (!evd_blinding_is_strict(viewer) && !evd_authority_has(viewer, EVD_CAN_EXTRACT)) return false;
    const struct evd_profile_summary *entry = evd_screening_find(study, profile);
    return has_others(entry, viewer->investigator) && !evd_screening_is_visible(viewer, study, profile, entry->outcome);
}

bool evd_any_screening_blinds(const struct evd_membership *viewer, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->profiles.count; i++)
        if (evd_screening_blinds(viewer, study, summary->profiles.items[i].profile)) return true;
    return false;
}

/* Forms. */

static bool hides_form(const struct evd_membership *viewer, const struct evd_settings_version *stage,
                       const struct evd_study *study) {
    return !evd_uuid_is_nil(stage->form) && evd_screening_blinds(viewer, study, stage->profile);
}

bool evd_form_work_is_visible(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                              const struct evd_study *study, evd_uuid form) {
    for (size_t i = 0; workflow != NULL && i < workflow->count; i++) {
        const struct evd_settings_version *stage = workflow->stages[i].settings;
        if (evd_uuid_equal(stage->form, form) && hides_form(viewer, stage, study)) return false;
    }
    return true;
}

bool evd_all_form_work_is_visible(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                                  const struct evd_study *study) {
    for (size_t i = 0; workflow != NULL && i < workflow->count; i++)
        if (hides_form(viewer, workflow->stages[i].settings, study)) return false;
    return true;
}

bool evd_answers_are_visible(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form,
                             enum evd_held_answers held) {
    return viewer != NULL && evd_step_is_visible(viewer, evd_form_step(viewer, study, form, held));
}

bool evd_form_blinds(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form) {
    const struct evd_form_summary *entry = evd_summary_find(evd_summary_of(study), form);
    if (!evd_blinding_is_strict(viewer) || entry == NULL) return false;
    bool has_colleague = false;
    enum evd_held_answers held = EVD_EARLIER_ANSWERS;
    for (size_t i = 0; i < entry->members.count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        if (evd_uuid_equal(member->reviewer, viewer->investigator)) continue;
        has_colleague = true;
        if (member->lacks_seq == 0) held = EVD_ANY_ANSWERS;
    }
    return has_colleague && !evd_answers_are_visible(viewer, study, form, held);
}

bool evd_any_form_blinds(const struct evd_membership *viewer, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->forms.count; i++)
        if (evd_form_blinds(viewer, study, summary->forms.items[i].form)) return true;
    return false;
}

bool evd_study_version_is_visible(const struct evd_membership *viewer, const struct evd_study *study) {
    return !evd_blinding_is_strict(viewer) ||
           !(evd_any_screening_blinds(viewer, study) || evd_any_form_blinds(viewer, study));
}

int64_t evd_study_version_for(const struct evd_membership *viewer, const struct evd_study *study) {
    return evd_study_version_is_visible(viewer, study) ? study->base.version : evd_study_blinded_version(study);
}

struct evd_outcome evd_blinded(void) {
    return evd_refused(EVD_REASON_BLINDED,
                       EVD_TEXT("Your colleagues' work is hidden while you could still do this step yourself. "
                                "Hand in your own, or ask to see theirs."));
}
