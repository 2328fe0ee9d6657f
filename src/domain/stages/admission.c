#include "evidenced/domain/stages/admission.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/capacity.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

evd_uuid evd_slot_scope(struct evd_slot slot) {
    const struct evd_form *form = slot.rules->form;
    const struct evd_profile *profile = slot.rules->profile;
    if (slot.kind == EVD_SLOT_FORM) return form != NULL && form->published_seq > 0 ? form->base.id : evd_uuid_nil();
    return profile != NULL && profile->published_seq > 0 ? profile->base.id : evd_uuid_nil();
}

bool evd_slot_is_filled_by(struct evd_slot slot, const struct evd_study *study, evd_uuid reviewer) {
    evd_uuid scope = evd_slot_scope(slot);
    if (slot.kind == EVD_SLOT_PROFILE)
        return evd_vote_counts(evd_screening_vote(evd_screening_find(study, scope), reviewer), slot.rules->profile);
    const struct evd_form_summary *entry = evd_summary_find(study->summary, scope);
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++)
        if (evd_uuid_equal(entry->members.items[i].reviewer, reviewer))
            return entry->members.items[i].state.value != EVD_SESSION_WITHDRAWN;
    return false;
}

static struct evd_uuids reviewers_in(evd_uuid stage, const struct evd_stage_reviewer *pairs, size_t count,
                                     struct evd_arena *arena) {
    struct evd_uuids reviewers = {count == 0 ? NULL : EVD_NEW_ARRAY(arena, evd_uuid, count), 0};
    for (size_t i = 0; i < count; i++)
        if (evd_uuid_equal(pairs[i].stage, stage)) reviewers.items[reviewers.count++] = pairs[i].reviewer;
    return reviewers;
}

struct evd_uuids evd_stage_grantees(const struct evd_study *study, evd_uuid stage, struct evd_arena *arena) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    return reviewers_in(stage, summary->grants.items, summary->grants.count, arena);
}

static bool is_open_to_all(const struct evd_stage_rules *rules, const struct evd_study *study) {
    return !evd_stage_is_batched(rules) || evd_uuids_contain(study->open_in, rules->stage->base.id);
}

bool evd_stage_holds(const struct evd_stage_rules *rules, const struct evd_study *study, struct evd_arena *arena) {
    return evd_study_stage_position(rules, study, arena) == EVD_POSITION_OPEN;
}

bool evd_work_is_dormant(const struct evd_stage_rules *rules, const struct evd_study *study, evd_uuid reviewer,
                         struct evd_arena *arena) {
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    if (!evd_position_counts(evd_position_in_stage(rules->workflow, rules, &facts, arena))) return true;
    enum evd_position form = evd_position_in_stage_form(rules->workflow, rules, &facts, arena);
    if (rules->form != NULL && (form == EVD_POSITION_NOT_RETRIEVED || form == EVD_POSITION_LINKED)) return true;
    return evd_screening_excluded_by_others(study, rules->profile, reviewer);
}

bool evd_session_is_dormant(const struct evd_workflow *workflow, evd_uuid form, const struct evd_study *study,
                            evd_uuid reviewer, struct evd_arena *arena) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form) &&
            !evd_work_is_dormant(&workflow->stages[i], study, reviewer, arena))
            return false;
    return true;
}

struct evd_outcome evd_stage_refuse_external(const struct evd_stage *stage) {
    if (stage->source.value != EVD_SOURCE_EXTERNAL) return evd_ok();
    return evd_refused(EVD_REASON_OWNERSHIP, EVD_TEXT("This stage is external: its work is done in another tool."));
}

struct evd_outcome evd_slot_open(struct evd_slot slot, const struct evd_workflow *workflow,
                                 const struct evd_study *study, struct evd_arena *arena) {
    evd_uuid scope = evd_slot_scope(slot);
    struct evd_outcome external = evd_stage_refuse_external(slot.rules->stage);
    if (external.code != EVD_OK) return external;
    bool fenced = (slot.kind == EVD_SLOT_FORM ? slot.rules->form->fence : slot.rules->profile->fence) != NULL;
    bool completed = false;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        bool completing = rules->stage->status.value == EVD_STAGE_STATUS_COMPLETING;
        /* A decision could add a study to a dependent stage while its completion is being verified. */
        fenced |= completing && evd_chain_contains(workflow, rules->settings, scope, arena);
        if (!evd_uuid_equal(evd_slot_scope((struct evd_slot){rules, slot.kind}), scope)) continue;
        fenced |= completing || rules->stage->fence != NULL;
        completed |= rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED &&
                     (rules == slot.rules || (study != NULL && evd_stage_holds(rules, study, arena)));
    }
    if (fenced) return evd_outcome_of(EVD_FENCED);
    return evd_outcome_of(completed ? EVD_STAGE_COMPLETED : EVD_OK);
}

struct occupancy {
    enum evd_outcome_code full; /* by saved work alone: EVD_OK, EnoughReviewers or AtCapacity */
    int64_t unfilled, claims, claims_ahead, first_expiry;
};

static struct occupancy occupancy_of(struct evd_slot slot, const struct evd_study *study, struct evd_arena *arena) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct occupancy occupancy = {.first_expiry = INT64_MAX};
    evd_uuid scope = evd_slot_scope(slot);
    if (slot.kind == EVD_SLOT_FORM) {
        const struct evd_form_summary *entry = evd_summary_find(summary, scope);
        const struct evd_capacity *capacity = slot.rules->form->capacity;
        occupancy.full = evd_capacity_admit(entry, capacity, evd_uuid_nil()).code;
        occupancy.unfilled =
            (capacity->cap == 0 ? capacity->target : capacity->cap) - (entry == NULL ? 0 : entry->places);
    } else {
        const struct evd_screening_outcome *outcome =
            evd_screening_evaluate(evd_screening_find(study, scope), slot.rules->profile, arena);
        occupancy.unfilled = outcome->needed - outcome->includes - outcome->excludes;
        occupancy.full = occupancy.unfilled > 0 ? EVD_OK : EVD_ENOUGH_REVIEWERS;
    }
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (!evd_uuid_equal(claim->scope, scope)) continue;
        occupancy.claims++;
        occupancy.claims_ahead += claim->is_ahead;
        if (claim->expires_at < occupancy.first_expiry) occupancy.first_expiry = claim->expires_at;
    }
    return occupancy;
}

struct evd_outcome evd_admit(struct evd_slot slot, const struct evd_study *study, evd_uuid reviewer, int64_t now_ms,
                             struct evd_arena *arena) {
    const struct evd_stage_rules *rules = slot.rules;
    evd_uuid scope = evd_slot_scope(slot);
    const struct evd_claim *claim = evd_claim_find(study, scope, reviewer);
    bool claimed = claim != NULL;
    if (slot.kind == EVD_SLOT_FORM && now_ms < rules->form->paused_until && !claimed)
        return evd_outcome_of(EVD_PUBLICATION_IN_PROGRESS);
    if (slot.kind == EVD_SLOT_FORM && evd_link_exists(study))
        return (struct evd_outcome){
            .code = EVD_STEP_LOCKED,
            .detail = EVD_TEXT("This report is linked to a study's main report. Extract the study there.")};
    enum evd_position position = evd_study_stage_position(rules, study, arena);
    if (position == EVD_POSITION_NOT_RETRIEVED)
        return (struct evd_outcome){
            .code = EVD_STEP_LOCKED,
            .detail = EVD_TEXT("The full text of this study is marked as not retrieved. Mark it as retrieved first.")};
    if (position == EVD_POSITION_SET_ASIDE)
        return (struct evd_outcome){
            .code = EVD_STEP_LOCKED,
            .detail =
                EVD_TEXT("Screening is closed and this study is set aside. An administrator can reopen screening.")};
    if (position < EVD_POSITION_NOT_RETRIEVED) return evd_outcome_of(EVD_STEP_LOCKED);
    if (evd_task_admits(study, scope, reviewer)) return evd_ok();
    /* A study that was on screen when a pilot began can be finished. One that was only loaded ahead cannot. */
    bool is_begun = claimed && !claim->is_ahead;
    if (!is_begun && !is_open_to_all(rules, study) &&
        !evd_uuids_contain(evd_stage_grantees(study, rules->stage->base.id, arena), reviewer))
        return evd_refused(EVD_REASON_NOT_ASSIGNED, EVD_TEXT("This study is not in an open batch or granted to you."));
    if (evd_uuids_contain(evd_screening_find(study, scope)->adjudicators, reviewer))
        return evd_refused(EVD_REASON_REVIEWED_THE_STUDY, EVD_TEXT("You adjudicated this study, so you cannot vote."));
    struct occupancy occupancy = occupancy_of(slot, study, arena);
    if (occupancy.full == EVD_ENOUGH_REVIEWERS)
        return (struct evd_outcome){.code = occupancy.full, .detail = EVD_TEXT("This study now has enough reviewers.")};
    bool has_free_slot = occupancy.claims - occupancy.claims_ahead < occupancy.unfilled;
    /* After a cap was lowered there can be more claims than slots. The first holder to save wins. */
    if (occupancy.full == EVD_OK && (is_begun || has_free_slot)) return evd_ok();
    return (struct evd_outcome){.code = EVD_AT_CAPACITY,
                                .detail = EVD_TEXT("Other reviewers hold all slots on this study.")};
}

bool evd_include_retrieves(const struct evd_stage_rules *rules, const struct evd_study *study,
                           struct evd_arena *arena) {
    if (study->retrieval.value == EVD_RETRIEVAL_SOUGHT)
        return rules->required != NULL && evd_screening_includes(study, rules->profile);
    return study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED &&
           evd_study_stage_position(rules, study, arena) == EVD_POSITION_NOT_RETRIEVED;
}

static struct evd_uuids past_reviewers(struct evd_slot slot, const struct evd_study *study, struct evd_arena *arena) {
    const struct evd_form_summary *form = evd_summary_find(study->summary, evd_slot_scope(slot));
    const struct evd_profile_summary *screening = evd_screening_find(study, evd_slot_scope(slot));
    size_t members = form == NULL ? 0 : form->members.count;
    struct evd_uuids reviewers = {
        EVD_NEW_ARRAY(arena, evd_uuid, members + screening->votes.count + screening->adjudicators.count), 0};
    for (size_t i = 0; i < members; i++)
        reviewers.items[reviewers.count++] = form->members.items[i].reviewer;
    for (size_t i = 0; i < screening->adjudicators.count; i++)
        reviewers.items[reviewers.count++] = screening->adjudicators.items[i];
    for (size_t i = 0; i < screening->votes.count; i++)
        if (evd_vote_counts(&screening->votes.items[i], slot.rules->profile))
            reviewers.items[reviewers.count++] = screening->votes.items[i].reviewer;
    return reviewers;
}

evd_uuid evd_pool_entry_id(evd_uuid stage, evd_uuid study) {
    const struct evd_text parts[] = {evd_uuid_part(&stage), evd_uuid_part(&study)};
    return evd_uuid_derive("poolEntry", parts, 2);
}

struct evd_pool_entry *evd_pool_entry_of(const struct evd_stage_rules *rules, const struct evd_study *study,
                                         struct evd_arena *arena) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_pool_entry *entry = EVD_NEW(arena, struct evd_pool_entry);
    entry->stage = rules->stage->base.id;
    entry->study = study->base.id;
    entry->base.id = evd_pool_entry_id(entry->stage, entry->study);
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    bool screened = rules->profile == NULL || evd_uuids_contain(facts.included_by, rules->settings->profile);
    struct evd_slot slot = {rules, screened ? EVD_SLOT_FORM : EVD_SLOT_PROFILE};
    enum evd_position position = screened ? evd_position_in_stage_form(rules->workflow, rules, &facts, arena)
                                          : evd_position_in_stage(rules->workflow, rules, &facts, arena);
    if (evd_uuid_is_nil(evd_slot_scope(slot)) || position != EVD_POSITION_OPEN) return entry;
    struct occupancy occupancy = occupancy_of(slot, study, arena);
    if (occupancy.full == EVD_ENOUGH_REVIEWERS) return entry;
    entry->random_key = study->random_key;
    entry->kind = evd_name_of(slot.kind);
    if (occupancy.claims >= occupancy.unfilled)
        entry->open_at = occupancy.full == EVD_OK ? occupancy.first_expiry : INT64_MAX;
    entry->reviewers = past_reviewers(slot, study, arena);
    if (rules->settings->second_votes_first && slot.kind == EVD_SLOT_PROFILE)
        entry->first_voter = evd_screening_first_voter(study, rules->profile, arena);
    entry->skipped_by = reviewers_in(entry->stage, summary->skips.items, summary->skips.count, arena);
    if (!is_open_to_all(rules, study)) entry->only_for = evd_stage_grantees(study, entry->stage, arena);
    return entry;
}

bool evd_stage_needs_work(const struct evd_stage_rules *rules, const struct evd_study *study, struct evd_arena *arena) {
    struct evd_stage_rules unbatched = *rules;
    unbatched.pool = NULL;
    return evd_pool_entry_of(&unbatched, study, arena)->random_key != 0;
}

bool evd_pool_entry_matches(const struct evd_pool_entry *stored, const struct evd_pool_entry *derived) {
    if (stored == NULL) return derived->random_key == 0;
    return stored->random_key == derived->random_key && stored->kind.value == derived->kind.value &&
           stored->open_at == derived->open_at && evd_uuids_match(derived->reviewers, stored->reviewers) &&
           evd_uuids_match(derived->skipped_by, stored->skipped_by) &&
           evd_uuids_match(derived->only_for, stored->only_for) &&
           evd_uuid_equal(derived->first_voter, stored->first_voter);
}

/* A digest of the versions of all stages and required profiles, any of which can be on the stage's chain. */
static int64_t chain_versions(const struct evd_stage_rules *rules) {
    uint64_t sum = 0;
    for (size_t i = 0; i < rules->workflow->count && rules->required != NULL; i++) {
        const struct evd_stage_rules *other = &rules->workflow->stages[i];
        uint64_t weight, required = other->required == NULL ? 0 : (uint64_t)other->required->base.version;
        memcpy(&weight, other->stage->base.id.bytes, sizeof weight);
        sum += (weight | 1U) * ((required << 32U) + (uint64_t)other->settings->seq);
    }
    return (int64_t)(sum & INT64_MAX);
}

evd_uuid evd_pool_fingerprint(const struct evd_stage_rules *rules) {
    const struct evd_form *form = rules->form;
    const int64_t numbers[] = {rules->settings->seq,
                               evd_stage_is_batched(rules),
                               form == NULL ? 0 : form->published_seq,
                               form == NULL ? 0 : form->binding_seq,
                               form == NULL ? 0 : form->policy_generation,
                               rules->profile == NULL ? 0 : rules->profile->base.version,
                               rules->pool == NULL ? 0 : rules->pool->all_opened_seq,
                               chain_versions(rules)};
    return evd_uuid_derive("pool", &(struct evd_text){(const char *)numbers, sizeof numbers}, 1);
}

bool evd_pool_is_filled(const struct evd_stage_rules *rules) {
    return evd_pool_is_indexed(rules) && evd_uuid_equal(rules->pool->filled_under, evd_pool_fingerprint(rules));
}
