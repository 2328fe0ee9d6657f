#include "evidenced/workflow/review.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/study_update.h"
#include "evidenced/workflow/view.h"

static bool is_claimed_by(const struct evd_study *study, evd_uuid reviewer) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->claims.count; i++)
        if (evd_uuid_equal(summary->claims.items[i].reviewer, reviewer)) return true;
    return false;
}

size_t evd_claimed_studies_read(struct evd_call *call, const struct evd_reviewer_queue *queue, evd_uuid reviewer,
                                const struct evd_study *const **ret_studies) {
    size_t listed = queue == NULL ? 0 : queue->claimed.count, count = 0;
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, listed);
    for (size_t i = 0; i < listed; i++)
        EVD_WANT(call, STUDY, queue->claimed.items[i], &studies[i]);
    /* A claim on a future-dated study cannot be released, so it must not stop the reviewer's other work. */
    if (listed > 0) evd_reader_tolerate_future(call);
    evd_reader_fetch(call);
    for (size_t i = 0; i < listed; i++)
        if (studies[i] != NULL && is_claimed_by(studies[i], reviewer)) studies[count++] = studies[i];
    *ret_studies = studies;
    return count;
}

struct evd_claim_view *evd_claim_view_of(struct evd_call *call, const struct evd_study *study,
                                         const struct evd_claim *claim) {
    if (claim == NULL) return NULL;
    struct evd_claim_view view = {.study = study->base.id,
                                  .stage = claim->route_stage,
                                  .kind = claim->kind,
                                  .scope = claim->scope,
                                  .reviewer = claim->reviewer,
                                  .pages = (int64_t)claim->pages.count,
                                  .claimed_at = claim->claimed_at,
                                  .lease_ms = claim->lease_ms,
                                  .expires_at = claim->expires_at,
                                  .is_ahead = claim->is_ahead};
    const struct evd_stage_reviewer *skip = evd_skip_find(study, claim->route_stage, claim->reviewer);
    if (skip != NULL && evd_uuid_equal(claim->reviewer, call->caller)) view.skip_notes = skip->notes;
    return evd_arena_copy(evd_call_arena(call), &view, sizeof view);
}

const struct evd_workflow *evd_blinding_read(struct evd_call *call, const struct evd_study *study) {
    return study != NULL && evd_any_screening_blinds(call->membership, study) ? evd_workflow_read(call) : NULL;
}

bool evd_view_sees_form_work(const struct evd_call *call, const struct evd_workflow *workflow,
                             const struct evd_study *study, evd_uuid form) {
    return evd_form_work_is_visible(call->membership, workflow, study, form);
}

bool evd_view_could_ask(const struct evd_call *call) {
    return evd_blinding_is_strict(call->membership) && evd_view_sees_others(call);
}

const struct evd_record *evd_study_record_for(struct evd_call *call, const struct evd_study *study) {
    struct evd_record record = study->base;
    record.version = evd_study_version_for(call->membership, study);
    return evd_arena_copy(evd_call_arena(call), &record, sizeof record);
}

struct evd_presence_view *evd_presence_of(struct evd_call *call, const struct evd_workflow *workflow,
                                          const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_presence_view view = {0};
    struct evd_uuids others = {0};
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (claim->expires_at <= call->now_ms || evd_uuids_contain(others, claim->reviewer)) continue;
        if (evd_uuid_equal(claim->reviewer, call->caller))
            EVD_LIST_PUT(evd_call_arena(call), view.own, NULL, evd_claim_view_of(call, study, claim));
        else if (evd_view_sees_form_work(call, workflow, study, claim->scope))
            EVD_LIST_PUT(evd_call_arena(call), others, NULL, &claim->reviewer);
    }
    view.others = (int64_t)others.count;
    return others.count + view.own.count == 0 ? NULL : evd_arena_copy(evd_call_arena(call), &view, sizeof view);
}

const struct evd_profile_version **evd_profile_versions_want(struct evd_call *call, const struct evd_profile *profile) {
    const int64_t newest = profile->published_seq;
    const struct evd_profile_version **versions =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_profile_version *, (size_t)newest);
    for (int64_t age = 0; age < newest; age++)
        EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(profile, newest - age), &versions[age]);
    return versions;
}

const struct evd_profile **evd_screening_profiles_want(struct evd_call *call, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    const struct evd_profile **profiles =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_profile *, summary->profiles.count);
    for (size_t i = 0; i < summary->profiles.count; i++)
        EVD_WANT(call, PROFILE, summary->profiles.items[i].profile, &profiles[i]);
    return profiles;
}

struct evd_screening_entry_view *evd_screening_entries_of(struct evd_call *call, const struct evd_study *study,
                                                          const struct evd_profile *const *profiles) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (summary->profiles.count == 0) return NULL;
    struct evd_screening_entry_view *views =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_screening_entry_view, summary->profiles.count);
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        const struct evd_vote *own = evd_screening_vote(entry, call->caller);
        views[i].profile = entry->profile;
        if (own != NULL) views[i].own = evd_arena_copy(evd_call_arena(call), own, sizeof *own);
        if (profiles[i] == NULL) continue;
        struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, profiles[i], evd_call_arena(call));
        views[i].updating = !evd_screening_is_current(entry, profiles[i]);
        views[i].vote_count = (int64_t)outcome->inputs.count;
        struct evd_profile_summary current = *entry;
        current.outcome = outcome;
        views[i].has_enough_votes =
            evd_screening_has_planned_votes(&current, profiles[i]) || !evd_uuid_is_nil(outcome->adjudication);
        if (evd_screening_is_visible(call->membership, study, entry->profile, outcome)) views[i].outcome = outcome;
        views[i].is_hidden = evd_view_could_ask(call) && evd_screening_blinds(call->membership, study, entry->profile);
    }
    return views;
}
