#include "evidenced/domain/people/withdrawal.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/move.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

#include <assert.h>

static bool is_adjudicator(const struct evd_profile_summary *entry, evd_uuid member) {
    return entry->adjudication != NULL && evd_uuid_equal(entry->adjudication->reviewer, member);
}

bool evd_withdrawal_affects(const struct evd_profile_summary *entry, evd_uuid member) {
    return evd_screening_rated(entry, member) != NULL || is_adjudicator(entry, member);
}

bool evd_withdrawal_has_session(const struct evd_study *study, evd_uuid form, evd_uuid member) {
    const struct evd_summary_member *session = evd_task_reviewer(study, form, member);
    return session->version_seq > 0 && session->state.value != EVD_SESSION_WITHDRAWN;
}

bool evd_withdrawal_is_finished(const struct evd_form_session *session, const struct evd_form *form) {
    return evd_standing_qualifies(evd_session_standing(session, form));
}

static bool frees_session(const struct evd_study_withdrawal *change, evd_uuid form) {
    int standing = evd_task_reviewer(change->before, form, change->member)->standing.value;
    return evd_withdrawal_has_session(change->before, form, change->member) &&
           !(change->keeps_finished && evd_standing_qualifies((enum evd_standing)standing));
}

bool evd_withdrawal_has_external_work(const struct evd_study *study, evd_uuid member) {
    for (size_t i = 0; i < study->external_decisions.count; i++)
        if (evd_uuid_equal(study->external_decisions.items[i].reviewer, member)) return true;
    for (size_t i = 0; i < study->external_values.count; i++)
        if (evd_uuid_equal(study->external_values.items[i].reviewer, member)) return true;
    return false;
}

bool evd_withdrawal_retracts(const struct evd_gold_snapshot *gold, evd_uuid member) {
    if (gold == NULL) return false;
    return (evd_uuid_equal(gold->published_by, member) && !evd_uuid_is_nil(gold->saved)) ||
           EVD_LIST_FIND(gold->checks, checker, member) != NULL;
}

void evd_withdrawal_apply(struct evd_study *study, const struct evd_profile *profile, evd_uuid member,
                          const struct evd_decision *withdrawal, struct evd_arena *arena) {
    const struct evd_profile_summary *before = evd_screening_find(study, profile->base.id);
    assert((withdrawal != NULL) == (evd_screening_rated(before, member) != NULL));
    assert(withdrawal == NULL || withdrawal->withdrawn);
    if (is_adjudicator(before, member)) {
        struct evd_profile_summary entry = *before;
        struct evd_canonical_summary *summary = evd_summary_change(study, arena);
        entry.adjudication = NULL;
        entry.adjudicated_inputs = (struct evd_uuids){0};
        EVD_LIST_PUT(arena, summary->profiles, before, &entry);
    }
    for (size_t i = study->superseded_votes.count; i-- > 0;) {
        const struct evd_superseded_vote *old = &study->superseded_votes.items[i];
        if (evd_uuid_equal(old->profile, profile->base.id) && evd_uuid_equal(old->vote->reviewer, member) &&
            !old->vote->cancels)
            EVD_LIST_PUT(arena, study->superseded_votes, old, NULL);
    }
    evd_screening_apply(study, profile, withdrawal, arena);
}

/* To an administrator who is also a reviewer. */
static bool reveals_vote(const struct evd_workflow *workflow, const struct evd_study *study, evd_uuid form) {
    struct evd_text roles[] = {EVD_TEXT_INIT("admin"), EVD_TEXT_INIT("reviewer")};
    const struct evd_membership blinded = {.roles = {roles, EVD_COUNT_OF(roles)}};
    return !evd_form_work_is_visible(&blinded, workflow, study, form);
}

/* The form's target; 0 if no stage takes work on the study's form. */
static int64_t open_target(const struct evd_workflow *workflow, const struct evd_study *study, evd_uuid form,
                           struct evd_arena *arena) {
    if (!evd_position_counts(evd_study_form_position(workflow, form, study, arena))) return 0;
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++)
        if (evd_uuid_equal(rules->settings->form, form) &&
            evd_slot_open((struct evd_slot){rules, EVD_SLOT_FORM}, workflow, study, arena).code != EVD_STAGE_COMPLETED)
            return rules->form->capacity->target;
    return 0;
}

bool evd_withdrawal_needs_successor(const struct evd_workflow *workflow, const struct evd_study *study, evd_uuid form,
                                    evd_uuid member, evd_uuid successor, struct evd_arena *arena) {
    const struct evd_requested_review *review = evd_task_find(study, form)->review;
    if ((evd_task_reviewer(study, form, member)->lacks_seq == 0 && (review == NULL || review->after_seq == 0)) ||
        evd_task_reviewer(study, form, successor)->version_seq > 0 ||
        (review != NULL && !evd_uuid_equal(review->reviewer, member)) || reveals_vote(workflow, study, form))
        return false;
    const struct evd_form_summary *entry = evd_summary_find(study->summary, form);
    int64_t others = 0;
    for (const struct evd_summary_member *at = entry->members.items; at < entry->members.items + entry->members.count;
         at++)
        others += !evd_uuid_equal(at->reviewer, member) && !at->is_excused && at->state.value != EVD_SESSION_WITHDRAWN;
    return others < open_target(workflow, study, form, arena);
}

static void count_screening(const struct evd_study_withdrawal *change, const struct evd_profile_summary *entry,
                            struct evd_withdrawal_counts *counts) {
    if (change->keeps_finished) {
        counts->kept_votes += evd_screening_vote(entry, change->member) != NULL;
        return;
    }
    int result = entry->outcome->final.value;
    counts->votes += evd_screening_rated(entry, change->member) != NULL;
    counts->adjudications += is_adjudicator(entry, change->member) && !evd_uuid_is_nil(entry->outcome->adjudication);
    counts->outcomes += (result == EVD_SCREENING_INCLUDED || result == EVD_SCREENING_EXCLUDED) &&
                        result != evd_screening_find(change->after, entry->profile)->outcome->final.value;
}

static void count_form(const struct evd_study_withdrawal *change, evd_uuid form, struct evd_withdrawal_counts *counts) {
    const struct evd_study *study = change->before;
    if (reveals_vote(change->workflow, study, form)) return;
    bool is_freed = frees_session(change, form);
    int standing = evd_task_reviewer(study, form, change->member)->standing.value;
    bool is_candidate = is_freed && evd_standing_qualifies((enum evd_standing)standing);
    counts->forms += is_freed;
    counts->kept_forms += !is_freed && evd_withdrawal_has_session(study, form, change->member);
    counts->additions += change->keeps_finished && evd_task_reviewer(study, form, change->member)->lacks_seq > 0;
    counts->gold += evd_uuids_contain(change->retracted, form) ||
                    (is_candidate && evd_task_state_of(study, form) == EVD_TASK_RECONCILED);
}

static int64_t total_of(const struct evd_withdrawal_counts *counts) {
    return counts->votes + counts->adjudications + counts->forms + counts->gold;
}

void evd_withdrawal_count(const struct evd_study_withdrawal *change, struct evd_withdrawal_counts *counts,
                          struct evd_arena *arena) {
    const struct evd_canonical_summary *summary = evd_summary_of(change->before);
    int64_t earlier = total_of(counts);
    if (change->before->removed != NULL) return;
    for (size_t i = 0; i < summary->profiles.count; i++)
        count_screening(change, &summary->profiles.items[i], counts);
    for (size_t i = 0; i < summary->forms.count; i++)
        count_form(change, summary->forms.items[i].form, counts);
    counts->studies += total_of(counts) > earlier;
    evd_withdrawal_list_completed(change, &counts->completed_stages, arena);
}

static bool changes_stage(const struct evd_study_withdrawal *change, const struct evd_stage_rules *rules,
                          struct evd_arena *arena) {
    const struct evd_study *study = change->before;
    if (!evd_position_counts(evd_study_stage_position(rules, study, arena))) return false;
    if (frees_session(change, rules->settings->form)) return true;
    if (change->keeps_finished) return false;
    return evd_withdrawal_affects(evd_screening_find(study, rules->settings->profile), change->member) ||
           evd_uuids_contain(change->retracted, rules->settings->form) ||
           evd_move_classify(rules, study, change->after, arena) != EVD_MOVE_FREE;
}

void evd_withdrawal_list_completed(const struct evd_study_withdrawal *change, struct evd_uuids *stages,
                                   struct evd_arena *arena) {
    for (size_t i = 0; i < change->workflow->count && stages->count < EVD_LIMIT_BLOCKERS; i++) {
        const struct evd_stage_rules *rules = &change->workflow->stages[i];
        if (rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED &&
            !evd_uuids_contain(*stages, rules->stage->base.id) && changes_stage(change, rules, arena))
            EVD_LIST_PUT(arena, *stages, NULL, &rules->stage->base.id);
    }
}
