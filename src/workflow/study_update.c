#include "evidenced/workflow/study_update.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/review_step.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/arrival.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/move.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/effects/notice.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/outcomes.h"
#include "evidenced/workflow/ranking.h"
#include "evidenced/workflow/tasks.h"

enum { USUAL_STAGES = 32 };

static size_t scan_stages(struct evd_call *call, const struct evd_stage *const **ret_stages) {
    struct evd_scan scan = {.index = EVD_INDEX_stages, .limit = USUAL_STAGES, .precedes_fetch = true};
    size_t count;
    evd_reader_scan(call, &scan, ret_stages, &count);
    if (count < scan.limit) return count;
    evd_reader_fetch(call); /* checks the caller's membership before the larger read */
    return evd_reader_scan_all(call, (struct evd_scan){.index = scan.index, .limit = 4 * scan.limit}, ret_stages);
}

const struct evd_workflow *evd_workflow_want(struct evd_call *call) {
    struct evd_workflow *workflow = EVD_NEW(evd_call_arena(call), struct evd_workflow);
    const struct evd_stage *const *stages;
    size_t count = scan_stages(call, &stages);
    workflow->stages = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_stage_rules, count);
    workflow->omits_successors = evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS;
    for (size_t i = 0; i < count; i++) {
        struct evd_stage_rules *rules = &workflow->stages[i];
        evd_uuid id = stages[i]->base.id;
        rules->workflow = workflow;
        rules->stage = stages[i];
        EVD_WANT(call, SETTINGS_VERSION, evd_settings_version_id(call->ids.project, id, stages[i]->settings_seq),
                 &rules->settings);
        EVD_WANT(call, STAGE_POOL, id, &rules->pool);
        if (i % EVD_LIMIT_PAGE == EVD_LIMIT_PAGE - 1) evd_reader_fetch(call);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if (workflow->stages[i].settings == NULL) continue; /* damaged: `verify` reports it */
        struct evd_stage_rules *rules = &workflow->stages[workflow->count++];
        *rules = workflow->stages[i];
        EVD_WANT(call, FORM, rules->settings->form, &rules->form);
        EVD_WANT(call, PROFILE, rules->settings->profile, &rules->profile);
        EVD_WANT(call, PROFILE, rules->settings->requires_include, &rules->required);
        if (i % EVD_LIMIT_PAGE == EVD_LIMIT_PAGE - 1) evd_reader_fetch(call);
    }
    return workflow;
}

const struct evd_workflow *evd_workflow_read(struct evd_call *call) {
    evd_reader_fetch(call);
    const struct evd_workflow *workflow = evd_workflow_want(call);
    evd_reader_fetch(call);
    return workflow;
}

/* The records needed to re-evaluate one study. Each array is parallel to a list in the study's summary. */
struct sources {
    const struct evd_form **forms;
    const struct evd_form_session ***sessions; /* NULL for a form whose entry is current */
    const struct evd_profile **profiles;
    const struct evd_session_draft **drafts; /* only for claims that have expired */
};

void evd_claim_want_draft(struct evd_call *call, const struct evd_study *study, const struct evd_claim *claim,
                          const struct evd_session_draft **slot) {
    if (claim->kind.value == EVD_SLOT_FORM)
        EVD_WANT(call, SESSION_DRAFT, evd_study_session_id(study, claim->scope, claim->reviewer), slot);
}

/* Requests the records needed to re-evaluate the study. Returns an upper bound on their number. */
static size_t want_sources(struct evd_call *call, struct evd_study_update *update, struct sources *sources) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_canonical_summary *summary = evd_summary_of(update->before);
    const struct evd_workflow *workflow = update->workflow;
    evd_uuid study = update->before->base.id;
    update->entries = EVD_NEW_ARRAY(arena, const struct evd_pool_entry *, workflow->count);
    sources->forms = EVD_NEW_ARRAY(arena, const struct evd_form *, summary->forms.count);
    sources->profiles = EVD_NEW_ARRAY(arena, const struct evd_profile *, summary->profiles.count);
    sources->drafts = EVD_NEW_ARRAY(arena, const struct evd_session_draft *, summary->claims.count);
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_pool_is_indexed(&workflow->stages[i]))
            EVD_WANT(call, POOL_ENTRY, evd_pool_entry_id(workflow->stages[i].stage->base.id, study),
                     &update->entries[i]);
    for (size_t i = 0; i < summary->forms.count; i++)
        EVD_WANT(call, FORM, summary->forms.items[i].form, &sources->forms[i]);
    update->task_entries = EVD_NEW_ARRAY(arena, const struct evd_task_entry *, summary->forms.count);
    for (size_t i = 0; i < summary->forms.count; i++)
        EVD_WANT(call, TASK_ENTRY, evd_task_id(study, summary->forms.items[i].form), &update->task_entries[i]);
    for (size_t i = 0; i < summary->profiles.count; i++)
        EVD_WANT(call, PROFILE, summary->profiles.items[i].profile, &sources->profiles[i]);
    for (size_t i = 0; i < summary->claims.count; i++)
        if (summary->claims.items[i].expires_at <= call->now_ms)
            evd_claim_want_draft(call, update->before, &summary->claims.items[i], &sources->drafts[i]);
    return workflow->count + summary->forms.count * 2 + summary->profiles.count + summary->claims.count;
}

static size_t want_sessions(struct evd_call *call, const struct evd_study *study, struct sources *sources) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    size_t keys = 0;
    sources->sessions = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session **, summary->forms.count);
    for (size_t i = 0; i < summary->forms.count; i++) {
        const struct evd_form_summary *entry = &summary->forms.items[i];
        if (sources->forms[i] == NULL || evd_summary_is_current(entry, sources->forms[i])) continue;
        sources->sessions[i] =
            EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session *, entry->members.count);
        for (size_t at = 0; at < entry->members.count; at++, keys++) {
            evd_uuid author = entry->members.items[at].reviewer;
            EVD_WANT(call, FORM_SESSION, evd_study_session_id(study, entry->form, author), &sources->sessions[i][at]);
        }
    }
    return keys;
}

/* A claim ends when its study leaves the stage that it was taken through. The draft is kept. */
static void release_dormant_claims(const struct evd_study_update *update, struct evd_arena *arena) {
    const struct evd_canonical_summary before = *evd_summary_of(update->study);
    for (size_t i = 0; i < before.claims.count; i++) {
        const struct evd_claim *claim = &before.claims.items[i];
        const struct evd_stage_rules *rules = evd_workflow_stage(update->workflow, claim->route_stage);
        if (rules != NULL && !evd_position_counts(evd_study_stage_position(rules, update->study, arena)))
            evd_claim_release(update->study, claim->scope, claim->reviewer, arena);
    }
}

static void evaluate(struct evd_call *call, struct evd_study_update *update, const struct sources *sources) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_canonical_summary *stored = evd_summary_of(update->before);
    struct evd_study *study = update->study;
    for (size_t i = 0; i < stored->forms.count; i++) {
        if (sources->sessions[i] == NULL) continue;
        const struct evd_form_summary *entry =
            evd_summary_of_form(sources->forms[i], sources->sessions[i], stored->forms.items[i].members.count, arena);
        study->summary = evd_summary_with(study->summary, sources->forms[i], entry, arena);
    }
    for (size_t i = 0; i < stored->profiles.count; i++) {
        const struct evd_profile_summary *entry = &stored->profiles.items[i];
        const struct evd_profile *profile = sources->profiles[i];
        if (profile != NULL && !evd_screening_is_current(entry, profile))
            evd_screening_apply(study, profile, NULL, arena);
    }
    release_dormant_claims(update, arena);
    update->stale = study->summary != update->before->summary;
    for (size_t i = 0; i < stored->claims.count; i++) {
        const struct evd_claim *claim = &stored->claims.items[i];
        if (claim->expires_at <= call->now_ms && evd_claim_find(study, claim->scope, claim->reviewer) != NULL)
            evd_claim_lapse(study, claim, sources->drafts[i], call->now_ms, arena);
    }
}

/* Fetches early if one more study could take the pending requests over the reader's limit. Returns how many remain. */
static size_t fetch_when_many(struct evd_call *call, size_t pending) {
    if (pending < EVD_LIMIT_READ_KEYS - EVD_LIMIT_SUMMARY_FORMS * EVD_LIMIT_SUMMARY_MEMBERS) return pending;
    evd_reader_fetch(call);
    return 0;
}

struct evd_study_update *evd_study_updates_read(struct evd_call *call, const struct evd_workflow *workflow,
                                                const struct evd_study *const *studies, size_t count) {
    struct evd_study_update *updates = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_study_update, count);
    for (size_t i = 0; i < count; i++)
        updates[i] = (struct evd_study_update){
            .workflow = workflow, .before = studies[i], .study = EVD_CHANGE(call, study, studies[i])};
    if (workflow->count == 0) return updates;
    struct sources *sources = EVD_NEW_ARRAY(evd_call_arena(call), struct sources, count);
    for (size_t i = 0, pending = 0; i < count; i++)
        pending = fetch_when_many(call, pending + want_sources(call, &updates[i], &sources[i]));
    evd_reader_fetch(call);
    for (size_t i = 0, pending = 0; i < count; i++)
        pending = fetch_when_many(call, pending + want_sessions(call, studies[i], &sources[i]));
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        evaluate(call, &updates[i], &sources[i]);
    return updates;
}

/* The decision that changed the entry's outcome; nil for a re-evaluation, a merge or a split. */
static evd_uuid cause_of(const struct evd_study_update *update, const struct evd_profile_summary *entry) {
    if (update->study->aliases.count != update->before->aliases.count) return evd_uuid_nil();
    const struct evd_profile_summary *before = evd_screening_find(update->before, entry->profile);
    for (size_t i = 0; i < entry->withdrawals.count; i++) {
        const struct evd_vote *now = &entry->withdrawals.items[i],
                              *earlier = evd_screening_withdrawal(before, now->reviewer);
        if (earlier == NULL || !evd_uuid_equal(earlier->decision, now->decision)) return now->decision;
    }
    if (before->adjudication != NULL && entry->adjudication == NULL) return update->decision;
    /* Importing a whole review decides several profiles in one update, so `update->decision` cannot name them all. */
    if (update->study->origin != NULL && before->outcome == NULL && entry->adjudication != NULL &&
        entry->votes.count == 0)
        return entry->adjudication->decision;
    bool is_applied = evd_uuids_contain(entry->outcome->inputs, update->decision) ||
                      evd_uuid_equal(entry->outcome->adjudication, update->decision);
    return is_applied ? update->decision : evd_uuid_nil();
}

static void write_outcomes(struct evd_call *call, const struct evd_study_update *update) {
    const struct evd_canonical_summary *summary = evd_summary_of(update->study);
    for (size_t i = 0; i < summary->profiles.count; i++) {
        struct evd_profile_summary *entry = &summary->profiles.items[i];
        if (entry->outcome == evd_screening_find(update->before, entry->profile)->outcome) continue;
        struct evd_outcome_version version = {.study = update->study->base.id,
                                              .profile = entry->profile,
                                              .seq = ++entry->outcome_seq,
                                              .outcome = entry->outcome,
                                              .recorded_at = call->now_ms};
        version.base.id = evd_made_id("outcomeVersion", version.study, version.profile, (uint64_t)version.seq);
        version.decision = cause_of(update, entry);
        version.rated_withdrawals = evd_screening_rated_withdrawals(entry, evd_call_arena(call));
        EVD_INSERT_RECORD(call, outcome_version, &version);
    }
}

void evd_pool_entry_write(struct evd_call *call, const struct evd_pool_entry *stored, struct evd_pool_entry *entry) {
    if (stored != NULL) {
        entry->base = stored->base;
        entry->unknown = stored->unknown;
    }
    EVD_PUT_RECORD(call, pool_entry, entry);
}

/*
 * Was the study in the stage before this update? Uses its stored outcomes, because a profile version that was published
 * since may evaluate the same votes differently.
 */
static bool was_in_stage(const struct evd_stage_rules *rules, const struct evd_study *before, struct evd_arena *arena) {
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, before, arena);
    if (facts.is_gone) return false;
    const struct evd_canonical_summary *summary = evd_summary_of(before);
    facts.included_by = (struct evd_uuids){0};
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        if (entry->outcome != NULL && entry->outcome->final.value == EVD_SCREENING_INCLUDED)
            EVD_LIST_PUT(arena, facts.included_by, NULL, &entry->profile);
    }
    return evd_position_counts(evd_position_in_stage(rules->workflow, rules, &facts, arena));
}

/* Notifies administrators if the study brings new work into a Completed stage. `before` is NULL for a new study. */
static void notify_arrivals(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *before,
                            const struct evd_study *after) {
    struct evd_arena *arena = evd_call_arena(call);
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED && evd_arrival_brings_work(rules, after, arena) &&
            !was_in_stage(rules, before, arena))
            evd_notify_arrivals(call, rules->stage);
    }
}

static struct evd_outcome stage_completed(const struct evd_stage *stage, struct evd_arena *arena) {
    return (struct evd_outcome){
        .code = EVD_STAGE_COMPLETED,
        .detail = evd_text_print(
            arena, "This would take finished work out of the completed stage \"" EVD_TEXT_FMT "\". Reopen it first.",
            EVD_TEXT_ARG(stage->name))};
}

static void guard_completed_work(struct evd_call *call, const struct evd_study_update *update) {
    struct evd_arena *arena = evd_call_arena(call);
    for (size_t i = 0; i < update->workflow->count; i++) {
        const struct evd_stage_rules *rules = &update->workflow->stages[i];
        switch (evd_move_classify(rules, update->before, update->study, arena)) {
        case EVD_MOVE_FREE: break;
        case EVD_MOVE_FENCED: evd_writes_refuse(call, evd_outcome_of(EVD_FENCED));
        case EVD_MOVE_REFUSED: evd_writes_refuse(call, stage_completed(rules->stage, arena));
        case EVD_MOVE_REPORTED:
            call->effects.is_audited = true;
            /*
             * Name a removed study explicitly, because a merge has no study in its URL. A sweep has none either, and so
             * sends one notice for each step instead of one for each study.
             */
            evd_notify_departure(call, rules->stage,
                                 update->study->removed != NULL ? update->study->base.id : call->ids.study);
            break;
        }
    }
}

void evd_study_update_write(struct evd_call *call, const struct evd_study_update *update) {
    guard_completed_work(call, update);
    release_dormant_claims(update, evd_call_arena(call));
    notify_arrivals(call, update->workflow, update->before, update->study);
    write_outcomes(call, update);
    evd_tasks_update(call, update);
    evd_steps_note_changes(update->study, update->before, call->stamp, evd_call_arena(call));
    EVD_REPLACE_RECORD(call, study, update->study);
    if (!evd_statistics_are_off(update->workflow)) evd_statistics_record(call, update->before, update->study);
    evd_ranking_record(call, update->workflow, update->before, update->study);
    for (size_t i = 0; i < update->workflow->count; i++) {
        const struct evd_stage_rules *rules = &update->workflow->stages[i];
        if (!evd_pool_is_indexed(rules)) continue;
        struct evd_pool_entry *entry = evd_pool_entry_of(rules, update->study, evd_call_arena(call));
        /*
         * The job that fills a pool writes entries but not studies, so it could store a stale entry. Until the pool is
         * filled, write even an unchanged entry, so that the two transactions conflict.
         */
        if (!evd_pool_entry_matches(update->entries[i], entry) || !evd_pool_is_filled(rules))
            evd_pool_entry_write(call, update->entries[i], entry);
    }
}

void evd_study_insert(struct evd_call *call, const struct evd_workflow *workflow, struct evd_study *study) {
    study->added_at = evd_stamp_ms(call->stamp); /* from the stamp, because exports compare it with their cut */
    EVD_INSERT_RECORD(call, study, study);
    notify_arrivals(call, workflow, NULL, study);
    if (!evd_statistics_are_off(workflow)) evd_statistics_record(call, NULL, study);
    evd_ranking_record(call, workflow, NULL, study);
    for (size_t i = 0; i < workflow->count; i++) {
        if (!evd_pool_is_indexed(&workflow->stages[i])) continue;
        struct evd_pool_entry *entry = evd_pool_entry_of(&workflow->stages[i], study, evd_call_arena(call));
        if (entry->random_key != 0) EVD_INSERT_RECORD(call, pool_entry, entry);
    }
}

bool evd_study_is_blocked(const struct evd_call *call, const struct evd_study *study) {
    return study->bulk_lock != NULL || evd_stamp_is_future(study->base.stamp, call->now_ms);
}
