#include "evidenced/domain/screening/vote_first.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"

#include <assert.h>

static bool screens_for(const struct evd_stage_rules *rules, evd_uuid form) {
    return rules->profile != NULL && evd_uuid_equal(rules->settings->form, form) &&
           rules->stage->source.value != EVD_SOURCE_EXTERNAL;
}

static bool awaits_vote(const struct evd_membership *member, const struct evd_stage_rules *rules,
                        const struct evd_study *study, struct evd_arena *arena) {
    if (!evd_screening_blinds(member, study, rules->settings->profile)) return false;
    const struct evd_profile_summary *entry = evd_screening_find(study, rules->settings->profile);
    if (evd_vote_counts(evd_screening_vote(entry, member->investigator), rules->profile)) return false;
    /* A study that has left the stage stays Pending, and would lock the form for good. */
    return evd_screening_final(entry, rules->profile) == EVD_SCREENING_PENDING &&
           evd_study_stage_position(rules, study, arena) >= EVD_POSITION_NOT_RETRIEVED;
}

bool evd_form_awaits_vote(const struct evd_membership *member, struct evd_slot slot, const struct evd_study *study,
                          evd_uuid deciding, struct evd_arena *arena) {
    if (slot.kind != EVD_SLOT_FORM || !evd_blinding_is_strict(member)) return false;
    const struct evd_workflow *workflow = slot.rules->workflow;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (screens_for(rules, slot.rules->settings->form) && !evd_uuid_equal(rules->settings->profile, deciding) &&
            awaits_vote(member, rules, study, arena))
            return true;
    }
    return false;
}

bool evd_stage_may_await_votes(const struct evd_membership *member, const struct evd_stage_rules *rules) {
    if (rules->form == NULL || !evd_blinding_is_strict(member)) return false;
    for (size_t i = 0; i < rules->workflow->count; i++) {
        const struct evd_stage_rules *other = &rules->workflow->stages[i];
        if (screens_for(other, rules->settings->form) &&
            !evd_uuid_equal(other->settings->profile, rules->settings->profile) &&
            !evd_uuid_equal(other->settings->profile, rules->settings->requires_include))
            return true;
    }
    return false;
}

struct evd_outcome evd_admit_member(const struct evd_membership *member, struct evd_slot slot,
                                    const struct evd_study *study, evd_uuid deciding, int64_t now_ms,
                                    struct evd_arena *arena) {
    assert(member != NULL);
    struct evd_outcome outcome = evd_admit(slot, study, member->investigator, now_ms, arena);
    bool shows_slots =
        outcome.code == EVD_OK || outcome.code == EVD_AT_CAPACITY || outcome.code == EVD_ENOUGH_REVIEWERS;
    if (!shows_slots || !evd_form_awaits_vote(member, slot, study, deciding, arena) ||
        evd_task_admits(study, evd_slot_scope(slot), member->investigator))
        return outcome;
    return (struct evd_outcome){
        .code = EVD_STEP_LOCKED,
        .detail = EVD_TEXT("This study is still being screened. Vote on it first, or wait until it is decided.")};
}
