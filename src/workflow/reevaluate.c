/*
 * The sweep after a change of definitions: rewrites each study that was evaluated under older ones.
 */
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/workflow/definition.h"

#include <assert.h>

void evd_change_head_read(struct evd_call *call, struct evd_phase_step *step) {
    step->reads = evd_head_read(call, ((const struct evd_definition_change *)step->state)->head);
}

bool evd_change_release(struct evd_call *call, struct evd_phase_step *step) {
    if (evd_fence_is_held(step->reads, step->operation)) evd_fence_release(call, step->reads);
    return true;
}

void evd_studies_sweep_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_workflow *workflow = evd_workflow_read(call);
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_studies, .limit = EVD_SWEEP_BATCH});
    step->reads = evd_study_updates_read(call, workflow, (const struct evd_study *const *)step->records, step->count);
}

const struct evd_session_draft **evd_sessions_sweep_read(struct evd_call *call, struct evd_phase_step *step,
                                                         evd_uuid form) {
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_sessions_of_study, .limit = EVD_SWEEP_BATCH});
    const struct evd_session_draft **drafts =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_session_draft *, step->count);
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_form_session *session = step->records[i];
        if (evd_uuid_equal(session->form, form) && !session->is_set_aside)
            EVD_WANT(call, SESSION_DRAFT, session->base.id, &drafts[i]);
    }
    evd_reader_fetch(call);
    return drafts;
}

/*
 * Could the claim's reviewer still save? If not, it is better to release it now than to refuse a filled-in form later.
 */
static bool is_usable(struct evd_call *call, const struct evd_study_update *update, const struct evd_claim *claim) {
    struct evd_slot slot = {evd_workflow_stage(update->workflow, claim->route_stage),
                            (enum evd_slot_kind)claim->kind.value};
    if (slot.rules == NULL || !evd_uuid_equal(evd_slot_scope(slot), claim->scope)) return false;
    return slot.rules->stage->status.value != EVD_STAGE_STATUS_COMPLETED &&
           !evd_slot_is_filled_by(slot, update->study, claim->reviewer) &&
           evd_admit(slot, update->study, claim->reviewer, call->now_ms, evd_call_arena(call)).code == EVD_OK;
}

bool evd_claims_release_unusable(struct evd_call *call, const struct evd_study_update *update) {
    const struct evd_canonical_summary before = *evd_summary_of(update->study);
    for (size_t i = 0; i < before.claims.count; i++) {
        const struct evd_claim *claim = &before.claims.items[i];
        if (!is_usable(call, update, claim))
            evd_claim_release(update->study, claim->scope, claim->reviewer, evd_call_arena(call));
    }
    return evd_summary_of(update->study)->claims.count != before.claims.count;
}

static bool reevaluate(struct evd_call *call, struct evd_phase_step *step, bool awaits_future) {
    const struct evd_study_update *updates = step->reads;
    size_t changed = 0, deferred = 0;
    for (size_t i = 0; i < step->count; i++) {
        if (!evd_claims_release_unusable(call, &updates[i]) && !updates[i].stale) continue;
        if (updates[i].before->bulk_lock != NULL) {
            deferred++;
            continue;
        }
        if (evd_sweep_note_future(call, step, updates[i].before)) {
            deferred += awaits_future;
            continue;
        }
        updates[i].study->maintenance_sequence++; /* a Save that conflicts with this does not use up a retry */
        evd_study_update_write(call, &updates[i]);
        changed++;
    }
    return evd_sweep_advance(call, step, changed, deferred);
}

bool evd_studies_reevaluate(struct evd_call *call, struct evd_phase_step *step) {
    return reevaluate(call, step, true);
}

bool evd_studies_reevaluate_present(struct evd_call *call, struct evd_phase_step *step) {
    return reevaluate(call, step, false);
}

void evd_skipped_studies_read(struct evd_call *call, struct evd_phase_step *step) {
    if (step->operation->result->future_studies.count > 0) evd_studies_sweep_read(call, step);
}

bool evd_studies_reevaluate_skipped(struct evd_call *call, struct evd_phase_step *step) {
    return step->operation->result->future_studies.count == 0 || evd_studies_reevaluate(call, step);
}

/* Sets step->reads to an array of the change's head and its other heads. */
static void heads_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_head **heads = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_head *, 1 + change->other_heads.count);
    heads[0] = evd_head_read(call, change->head);
    for (size_t i = 0; i < change->other_heads.count; i++)
        heads[1 + i] = evd_head_read(call, change->other_heads.items[i]);
    step->reads = heads;
}

static bool release_heads(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_head **heads = step->reads;
    for (size_t i = 0; i <= change->other_heads.count; i++)
        if (evd_fence_is_held(heads[i], step->operation)) evd_fence_release(call, heads[i]);
    return true;
}

const struct evd_operation_plan evd_plan_reevaluation = {
    .kind = EVD_OPERATION_REEVALUATION,
    .state = &evd_type_definition_change,
    .phases = EVD_PHASES(EVD_DRAIN(false), {EVD_PHASE_APPLYING, .read = heads_read, .derive = release_heads},
                         {EVD_PHASE_SWEEPING, .read = evd_studies_sweep_read, .derive = evd_studies_reevaluate}),
};

const struct evd_operation *evd_reevaluation_begin(struct evd_call *call, evd_uuid head) {
    return evd_reevaluation_begin_for(call, (struct evd_uuids){&head, 1});
}

const struct evd_operation *evd_reevaluation_begin_for(struct evd_call *call, struct evd_uuids heads) {
    assert(heads.count > 0);
    struct evd_definition_change change = {.head = heads.items[0], .other_heads = {heads.items + 1, heads.count - 1}};
    return evd_operation_begin(call, &evd_plan_reevaluation, (struct evd_operation_start){.state = &change});
}
