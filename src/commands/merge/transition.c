#include "commands/merge/transition.h"

#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/references/field_history.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/screening/set_aside.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/study_event.h"
#include "evidenced/workflow/study_rows.h"

enum { USUAL_CITATIONS = 16, USUAL_SESSIONS = 16, MAX_SESSIONS = 4000 };
enum { MAX_RESOLUTIONS = 2 * EVD_LIMIT_SUMMARY_MEMBERS }; /* what a study event holds */

#define REFUSED(detail) evd_refused(EVD_REASON_ADMISSION, EVD_TEXT(detail))

/* Reading. */

static void scan_sessions(struct evd_call *call, struct evd_merge *merge, evd_uuid study) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study};
    struct evd_scan scan = {
        .index = EVD_INDEX_sessions_of_study, .equal = &id, .equal_count = 1, .limit = USUAL_SESSIONS};
    const struct evd_form_session *const *heads;
    size_t count, before = merge->session_count;
    if (before > MAX_SESSIONS) return;
    evd_reader_scan(call, &scan, &heads, &count);
    scan.limit = MAX_SESSIONS + 1;
    if (count == USUAL_SESSIONS) evd_reader_scan(call, &scan, &heads, &count);
    struct evd_merge_session *all = EVD_NEW_ARRAY(merge->arena, struct evd_merge_session, before + count);
    for (size_t i = 0; i < before + count; i++)
        all[i].head = i < before ? merge->sessions[i].head : heads[i - before];
    merge->sessions = all;
    merge->session_count += count;
}

static struct evd_outcome read_work(struct evd_call *call, struct evd_transition *transition) {
    struct evd_merge *merge = &transition->merge;
    const struct evd_canonical_summary *summary = evd_summary_of(merge->duplicate);
    /* Before a split, the primary's aliases include the study's whole group. */
    for (size_t i = transition->order.kind.value == EVD_STUDY_SPLIT; i < transition->count; i++) {
        const struct evd_study *study = transition->updates[i].before;
        scan_sessions(call, merge, study->base.id);
        for (size_t at = 0; at < study->aliases.count; at++)
            scan_sessions(call, merge, study->aliases.items[at]);
    }
    if (merge->session_count > MAX_SESSIONS)
        return evd_size_exceeded(merge->arena, MAX_SESSIONS, "sessions on a study and its duplicates");
    for (size_t i = 0; i < merge->session_count; i++) {
        struct evd_merge_session *session = &merge->sessions[i];
        EVD_WANT(call, SESSION_DRAFT, session->head->base.id, &session->draft);
        EVD_WANT(call, FORM, session->head->form, &session->form);
    }
    merge->profiles = EVD_NEW_ARRAY(merge->arena, const struct evd_profile *, summary->profiles.count);
    for (size_t i = 0; i < summary->profiles.count; i++)
        EVD_WANT(call, PROFILE, summary->profiles.items[i].profile, &merge->profiles[i]);
    evd_reader_fetch(call);
    bool is_whole = true;
    for (size_t i = 0; i < merge->session_count; i++)
        is_whole &= merge->sessions[i].draft != NULL && merge->sessions[i].form != NULL;
    for (size_t i = 0; i < summary->profiles.count; i++)
        is_whole &= merge->profiles[i] != NULL;
    return evd_outcome_of(is_whole ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

static void read_aliases(struct evd_call *call, struct evd_merge *merge) {
    merge->alias_count = merge->primary->aliases.count;
    merge->aliases = EVD_NEW_ARRAY(merge->arena, const struct evd_study *, merge->alias_count);
    for (size_t i = 0; i < merge->alias_count; i++)
        EVD_WANT(call, STUDY, merge->primary->aliases.items[i], &merge->aliases[i]);
    evd_reader_fetch(call);
}

/* Refusals. */

/* One of `forms` that is not among `others`, or nil. */
static evd_uuid form_with_sole_gold(struct evd_uuids forms, struct evd_uuids others) {
    for (size_t i = 0; i < forms.count; i++)
        if (!evd_uuids_contain(others, forms.items[i])) return forms.items[i];
    return evd_uuid_nil();
}

static struct evd_outcome refuse_gold(struct evd_call *call, const struct evd_study *duplicate,
                                      const struct evd_study *primary) {
    const struct evd_uuids lost = evd_finalised_forms_read(call, duplicate);
    if (lost.count == 0) return evd_ok();
    const struct evd_uuids kept = evd_finalised_forms_read(call, primary);
    evd_uuid form = form_with_sole_gold(lost, kept);
    if (evd_uuid_is_nil(form)) return evd_ok();
    const struct evd_form *head;
    EVD_WANT(call, FORM, form, &head);
    evd_reader_fetch(call);
    if (head == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const char *advice = evd_uuid_is_nil(form_with_sole_gold(kept, lost))
                             ? "Merge in the other direction to keep them."
                             : "Finalise that form on the other study first.";
    return evd_refused(EVD_REASON_ADMISSION,
                       evd_text_print(evd_call_arena(call),
                                      "Only the duplicate has final answers for the form \"" EVD_TEXT_FMT "\". %s",
                                      EVD_TEXT_ARG(head->name), advice));
}

static struct evd_outcome refuse_primary(struct evd_call *call, const struct evd_study *study,
                                         const struct evd_study *primary) {
    if (!evd_study_exists(primary))
        return (struct evd_outcome){.code = EVD_NOT_FOUND,
                                    .detail = EVD_TEXT("The study to merge into does not exist.")};
    if (primary == study) return REFUSED("A study cannot be merged into itself.");
    if (primary->removed != NULL) return REFUSED("The study to merge into was itself merged or removed.");
    if (evd_study_has_external_data(study))
        return REFUSED("The duplicate has external data. Adopt its stage first, or merge in the other direction.");
    return refuse_gold(call, study, primary);
}

static struct evd_outcome refuse_state(struct evd_call *call, int kind, const struct evd_study *study,
                                       const struct evd_study *primary) {
    if (!evd_study_exists(study)) return evd_outcome_of(EVD_NOT_FOUND);
    if (kind == EVD_STUDY_SPLIT) {
        if (!evd_study_is_merged(study)) return REFUSED("This study is not merged into another.");
        return evd_study_is_there(primary)
                   ? evd_ok()
                   : REFUSED("Its primary was itself merged or removed. Split or restore that study first.");
    }
    if (evd_study_is_merged(study)) return REFUSED("This study is merged into another. Split it first.");
    if (kind == EVD_STUDY_RESTORED) return study->removed != NULL ? evd_ok() : REFUSED("This study is not removed.");
    if (study->removed != NULL) return REFUSED("This study has been removed.");
    if (evd_link_exists(study) || study->linked_reports.count > 0)
        return REFUSED("This record is linked to other reports of its study. Unlink them first.");
    if (kind == EVD_STUDY_MERGED) return refuse_primary(call, study, primary);
    /* An adoption visits only the studies in the review. */
    return evd_study_has_external_data(study) ? REFUSED("This study has external data. Adopt its stage first.")
                                              : evd_ok();
}

static struct evd_outcome busy(struct evd_call *call, const struct evd_study *study, const char *cause, evd_uuid id) {
    char study_text[EVD_UUID_TEXT_BYTES + 1], id_text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(study->base.id, study_text);
    evd_uuid_format(id, id_text);
    return (struct evd_outcome){
        .code = EVD_STUDY_BUSY,
        .detail = evd_text_print(evd_call_arena(call), "Study %s has %s %s.", study_text, cause, id_text)};
}

/* A former reviewer will never save their draft, so it is kept but not waited for. */
static bool is_reviewer(struct evd_call *call, evd_uuid person) {
    const struct evd_membership *membership;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, person), &membership);
    evd_reader_fetch(call);
    return evd_authority_has(membership, EVD_CAN_EXTRACT);
}

/* Merely opening a study claims it. What the caller has typed there is a draft, which still makes the study busy. */
static void release_own_claims(struct evd_call *call, struct evd_study *study) {
    const struct evd_canonical_summary before = *evd_summary_of(study);
    for (size_t i = 0; i < before.claims.count; i++)
        evd_claim_release(study, before.claims.items[i].scope, call->caller, evd_call_arena(call));
}

static struct evd_outcome refuse_busy(struct evd_call *call, const struct evd_merge *merge,
                                      const struct evd_study_update *update) {
    const struct evd_study *study = update->study;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (study->bulk_lock != NULL || study->removed != NULL) return evd_study_refuse_locked(call, study);
    /* Whether a colleague has a claim or draft on the form would show how they voted. */
    if (evd_blinding_is_strict(call->membership) &&
        !evd_all_form_work_is_visible(call->membership, update->workflow, study))
        return evd_blinded();
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        const struct evd_stage_rules *rules = evd_workflow_stage(update->workflow, claim->route_stage);
        if (rules == NULL || !evd_work_is_dormant(rules, study, claim->reviewer, merge->arena))
            return busy(call, study, "a claim by reviewer", claim->reviewer);
    }
    for (size_t i = 0; i < merge->session_count; i++) {
        const struct evd_merge_session *session = &merge->sessions[i];
        if (evd_study_counts_session(study, session->head) && evd_draft_places(session->draft->content) > 0 &&
            !evd_session_is_dormant(update->workflow, session->head->form, study, session->head->author,
                                    merge->arena) &&
            is_reviewer(call, session->head->author))
            return busy(call, study, "an unsaved draft by reviewer", session->head->author);
    }
    for (size_t i = 0; i < summary->tasks.count; i++) {
        const struct evd_gold_task *task = &summary->tasks.items[i];
        if (!evd_position_counts(evd_study_form_position(update->workflow, task->form, study, merge->arena))) continue;
        if (evd_editor_claim_excludes(task->claim, evd_uuid_nil(), call->now_ms) ||
            evd_assignment_is_live(task->assignment, call->now_ms) || task->review != NULL || task->queries.count > 0)
            return busy(call, study, "a reconciliation or query in progress on form", task->form);
    }
    return evd_ok();
}

static int final_result(const struct evd_study *study, evd_uuid profile) {
    const struct evd_screening_outcome *outcome = evd_screening_find(study, profile)->outcome;
    return outcome == NULL ? EVD_SCREENING_PENDING : outcome->final.value;
}

/* Duplicates are often noticed after screening, so a completed stage refuses only a change to the primary's result. */
static struct evd_outcome refuse_completed(struct evd_call *call, const struct evd_study_update *update) {
    for (size_t i = 0; i < update->workflow->count; i++) {
        const struct evd_stage_rules *rules = &update->workflow->stages[i];
        evd_uuid profile = rules->settings->profile, form = rules->settings->form;
        if (rules->stage->status.value != EVD_STAGE_STATUS_COMPLETED ||
            !evd_position_counts(evd_study_stage_position(rules, update->study, evd_call_arena(call))))
            continue;
        if (final_result(update->before, profile) == final_result(update->study, profile) &&
            evd_uuid_equal(evd_task_fingerprint(update->before, form), evd_task_fingerprint(update->study, form)))
            continue;
        return (struct evd_outcome){
            .code = EVD_STAGE_COMPLETED,
            .detail = evd_text_print(evd_call_arena(call),
                                     "This would change a result of the completed stage \"" EVD_TEXT_FMT
                                     "\". Reopen it first.",
                                     EVD_TEXT_ARG(rules->stage->name))};
    }
    return evd_ok();
}

/* Filling in the primary. */

static bool is_assessed(const struct evd_workflow *workflow, const struct evd_study *study) {
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (rules->required != NULL && (evd_screening_find(study, rules->settings->profile)->votes.count > 0 ||
                                        evd_summary_find(evd_summary_of(study), rules->settings->form) != NULL))
            return true;
    }
    return false;
}

unsigned evd_full_identifiers(struct evd_call *call, const struct evd_identities *identities,
                              const struct evd_study *study) {
    const struct evd_study_row row = evd_study_row_of(study);
    unsigned fields = 0;
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        evd_uuid id = evd_study_row_identity(&row, call->ids.project, i);
        if (!evd_uuid_is_nil(id) && evd_identities_get(identities, id)->holders.count >= EVD_LIMIT_IDENTITY_HOLDERS)
            fields |= 1U << i;
    }
    return fields;
}

/* Returns the identifiers that cannot take another holder. */
static unsigned read_identities(struct evd_call *call, const struct evd_merge *merge,
                                struct evd_identities *identities) {
    evd_identities_want_study(identities, merge->duplicate);
    evd_identities_want_study(identities, merge->primary);
    for (size_t i = 0; i < merge->alias_count; i++)
        evd_identities_want_study(identities, merge->aliases[i]);
    evd_identities_fetch(identities);
    unsigned full = evd_full_identifiers(call, identities, merge->duplicate);
    for (size_t i = 0; i < merge->alias_count; i++)
        if (merge->aliases[i] != NULL) full |= evd_full_identifiers(call, identities, merge->aliases[i]);
    return full;
}

/* Most merges fill in nothing, and need no identities. */
static bool changes_identities(const struct evd_transition *transition) {
    const struct evd_study_row offered = evd_study_row_of(transition->updates[0].before),
                               own = evd_study_row_of(transition->updates[1].before);
    return transition->order.kind.value == EVD_STUDY_SPLIT ||
           (evd_study_row_fields(&offered) & ~evd_study_row_fields(&own)) != 0;
}

static void fill_primary(struct evd_call *call, struct evd_transition *transition, struct evd_identities *identities) {
    struct evd_merge *merge = &transition->merge;
    const struct evd_study_update *update = &transition->updates[1];
    bool splits = transition->order.kind.value == EVD_STUDY_SPLIT;
    if (changes_identities(transition)) merge->withheld = read_identities(call, merge, identities);
    merge->is_primary_assessed = is_assessed(update->workflow, splits ? update->study : update->before);
    merge->is_duplicate_assessed = is_assessed(update->workflow, merge->duplicate);
    merge->primary->metadata_seq += evd_merge_fill(merge);
    evd_study_note_extension(merge->primary, update->before, call->now_ms);
}

/* A holder says which study it is merged into, so that an identifier that both hold still names one study. */
static void move_identities(const struct evd_transition *transition, struct evd_identities *identities) {
    const struct evd_study_update *duplicate = &transition->updates[0], *primary = &transition->updates[1];
    struct evd_study after = *duplicate->before;
    struct evd_study_removal removal = {.merged_into = primary->before->base.id};
    after.removed = transition->order.kind.value == EVD_STUDY_SPLIT ? NULL : &removal;
    evd_identities_move(identities, &after, &after);
    if (primary->study->metadata_seq != primary->before->metadata_seq)
        evd_identities_move(identities, primary->before, primary->study);
}

static bool was_found_by_other_methods(struct evd_call *call, evd_uuid study) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study};
    const struct evd_scan scan = {
        .index = EVD_INDEX_citations_of_study, .equal = &id, .equal_count = 1, .limit = USUAL_CITATIONS};
    const struct evd_citation *const *citations;
    for (size_t i = 0, count = evd_reader_scan_all(call, scan, &citations); i < count; i++) {
        const struct evd_import_source *source;
        EVD_WANT(call, IMPORT_SOURCE, citations[i]->import, &source);
        evd_reader_fetch(call);
        if (evd_flow_is_other_method(source)) return true;
    }
    return false;
}

/* A merge has the effect that a match at import would have had. */
static void recall_primary(struct evd_call *call, const struct evd_study_update *update) {
    struct evd_study *primary = update->study;
    if (!evd_study_is_set_aside(update->workflow, primary, evd_call_arena(call))) return;
    bool is_found = was_found_by_other_methods(call, primary->base.id);
    for (size_t i = 0; i < primary->aliases.count && !is_found; i++)
        is_found = was_found_by_other_methods(call, primary->aliases.items[i]);
    if (is_found) evd_study_return_to_screening(update->workflow, primary, evd_call_arena(call));
}

static struct evd_outcome prepare(struct evd_call *call, struct evd_transition *transition,
                                  struct evd_identities *identities) {
    struct evd_merge *merge = &transition->merge;
    *merge = (struct evd_merge){.arena = evd_call_arena(call),
                                .duplicate = transition->updates[0].study,
                                .prefer_duplicate = transition->order.prefer_duplicate,
                                .carries_withdrawals = evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS};
    struct evd_outcome outcome = read_work(call, transition);
    for (size_t i = 0; i < transition->count && outcome.code == EVD_OK; i++) {
        if (!transition->order.automatic) release_own_claims(call, transition->updates[i].study);
        outcome = refuse_busy(call, merge, &transition->updates[i]);
    }
    if (outcome.code != EVD_OK || transition->count == 1) return outcome;
    merge->primary = transition->updates[1].study;
    read_aliases(call, merge);
    if (transition->order.kind.value == EVD_STUDY_SPLIT) evd_merge_reverse(merge);
    /* A split shrinks the primary, but chooses again among the sessions of all its remaining aliases. */
    if (merge->resolutions.count > MAX_RESOLUTIONS)
        return evd_size_exceeded(merge->arena, MAX_RESOLUTIONS, "competing sessions on the remaining duplicates");
    transition->pairs = evd_pairs_read(call, merge->duplicate, merge->primary);
    if (transition->order.kind.value == EVD_STUDY_MERGED) outcome = evd_merge_apply(merge);
    if (outcome.code != EVD_OK) return outcome;
    fill_primary(call, transition, identities);
    if (transition->order.kind.value == EVD_STUDY_MERGED) recall_primary(call, &transition->updates[1]);
    outcome = refuse_completed(call, &transition->updates[1]);
    if (outcome.code == EVD_OK && changes_identities(transition)) move_identities(transition, identities);
    return outcome;
}

struct evd_transition *evd_transition_read(struct evd_call *call, const struct evd_workflow *workflow,
                                           struct evd_transition_order order, struct evd_identities *identities) {
    struct evd_transition *transition = EVD_NEW(evd_call_arena(call), struct evd_transition);
    const struct evd_study *studies[2];
    EVD_WANT(call, STUDY, order.study, &studies[0]);
    EVD_WANT(call, STUDY, order.primary, &studies[1]);
    evd_reader_fetch(call);
    if (order.kind.value == EVD_STUDY_SPLIT && evd_study_is_merged(studies[0])) {
        order.primary = studies[0]->removed->merged_into;
        EVD_WANT(call, STUDY, order.primary, &studies[1]);
        evd_reader_fetch(call);
    }
    transition->order = order;
    transition->outcome = refuse_state(call, order.kind.value, studies[0], studies[1]);
    if (transition->outcome.code == EVD_OK && evd_workflow_is_fenced(workflow))
        transition->outcome = evd_outcome_of(EVD_FENCED);
    if (transition->outcome.code != EVD_OK) return transition;
    transition->count = studies[1] == NULL ? 1 : 2;
    transition->updates = evd_study_updates_read(call, workflow, studies, transition->count);
    if (identities == NULL) evd_identities_init(identities = &transition->own_identities, call, 2);
    transition->outcome = prepare(call, transition, identities);
    return transition;
}

/* Writing. */

/* Writing the draft too makes a racing autosave conflict. */
static void write_session(struct evd_call *call, const struct evd_transition *transition,
                          const struct evd_merge_session *session) {
    struct evd_form_session head = *session->head;
    struct evd_session_draft draft = *session->draft;
    bool counts = false;
    for (size_t i = 0; i < transition->count; i++) {
        const struct evd_study *study = transition->updates[i].study;
        counts |= study->removed == NULL && evd_study_counts_session(study, &head);
    }
    if (head.is_set_aside == !counts) return;
    head.is_set_aside = draft.is_set_aside = !counts;
    head.preview_seq = session->form->preview_seq;
    EVD_REPLACE_RECORD(call, form_session, &head);
    EVD_REPLACE_RECORD(call, session_draft, &draft);
}

/*
 * A first autosave does not write the study, so it could race with the merge and create a session that hides the linked
 * one. Inserting an empty session under that key makes the two conflict.
 */
static void reserve_session(struct evd_call *call, const struct evd_merge *merge,
                            const struct evd_form_session *linked) {
    evd_uuid id = evd_form_session_id(call->ids.project, merge->primary->base.id, linked->form, linked->author);
    for (size_t i = 0; i < merge->session_count; i++)
        if (evd_uuid_equal(merge->sessions[i].head->base.id, id)) return;
    struct evd_form_session head = {.base.id = id,
                                    .study = merge->primary->base.id,
                                    .form = linked->form,
                                    .author = linked->author,
                                    .route_stage = linked->route_stage,
                                    .state = evd_name_of(EVD_SESSION_DRAFT),
                                    .is_set_aside = true};
    struct evd_session_draft draft = {.base.id = id, .session = id, .etag = 1, .is_set_aside = true};
    EVD_INSERT_RECORD(call, form_session, &head);
    EVD_INSERT_RECORD(call, session_draft, &draft);
}

/* Sets the fields that put a study into the indexes of studies and of conflicts. */
static void update_listing(struct evd_study *study, struct evd_arena *arena) {
    study->random_key = study->removed == NULL ? evd_study_random_key(study->base.id) : 0;
    for (size_t i = 0; i < evd_summary_of(study)->profiles.count; i++) {
        struct evd_canonical_summary *summary = evd_summary_change(study, arena);
        struct evd_profile_summary entry = summary->profiles.items[i];
        if (entry.outcome->final.value != EVD_SCREENING_CONFLICT) continue;
        entry.conflict_in = study->removed == NULL ? entry.profile : evd_uuid_nil();
        EVD_LIST_PUT(arena, summary->profiles, &summary->profiles.items[i], &entry);
    }
}

static void write_study(struct evd_call *call, const struct evd_study_update *update, struct evd_study_event event) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_canonical_summary *before = evd_summary_of(update->before);
    update->study->removed = evd_study_removal_of(&event, arena);
    for (size_t i = 0; i < update->workflow->count; i++) {
        const struct evd_stage_rules *rules = &update->workflow->stages[i];
        if (evd_stage_holds(rules, update->study, arena) && !evd_stage_holds(rules, update->before, arena))
            EVD_LIST_PUT(arena, event.entered, NULL, &rules->stage->base.id);
    }
    event.changes_retrieval = update->study->retrieval.value != update->before->retrieval.value;
    if (event.changes_retrieval) event.retrieval = update->study->retrieval;
    evd_study_event_write(call, update->study, event);
    update_listing(update->study, arena);
    evd_study_update_write(call, update);
    /* Only a split takes a form out of a summary. */
    for (size_t i = 0; i < before->forms.count && update->workflow->count > 0; i++)
        if (update->task_entries[i] != NULL &&
            evd_summary_find(update->study->summary, before->forms.items[i].form) == NULL)
            EVD_DELETE_RECORD(call, task_entry, update->task_entries[i]);
}

void evd_transition_write(struct evd_call *call, const struct evd_transition *transition) {
    const struct evd_transition_order *order = &transition->order;
    const struct evd_merge *merge = &transition->merge;
    struct evd_study_event event = {.kind = order->kind,
                                    .other = order->primary,
                                    .reason = order->reason,
                                    .automatic = order->automatic,
                                    .resolutions = {merge->resolutions.items, merge->resolutions.count}};
    write_study(call, &transition->updates[0], event);
    for (size_t i = 0; i < merge->session_count; i++)
        write_session(call, transition, &merge->sessions[i]);
    if (transition->count == 1) return;
    for (size_t i = 0; i < merge->session_count; i++)
        if (evd_study_counts_session(merge->primary, merge->sessions[i].head))
            reserve_session(call, merge, merge->sessions[i].head);
    bool splits = order->kind.value == EVD_STUDY_SPLIT;
    event.kind = evd_name_of(splits ? EVD_STUDY_ALIAS_REMOVED : EVD_STUDY_ALIAS_ADDED);
    event.other = order->study;
    evd_study_note_changes(merge->primary, transition->updates[1].before, call->stamp, evd_call_arena(call));
    write_study(call, &transition->updates[1], event);
    evd_identities_write(&transition->own_identities);
    evd_pairs_replace(call, transition->pairs, order->study, order->primary,
                      splits ? EVD_PAIR_REJECTED : EVD_NONE_OF_pair_state);
}
