/* Screening outcomes, claims and pool entries, each against what it is derived from. */
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/study_update.h"
#include "verify/verify.h"

enum { PAGE_KEYS = 8000 }; /* a page ends at the first study beyond this */

struct screening_records {
    const struct evd_profile *profile;
    const struct evd_outcome_version *latest, *beyond;
    const struct evd_decision **votes, **withdrawals, *adjudication;
};

struct study_records {
    const struct evd_workflow *workflow;
    const struct evd_pool_entry **entries;
    struct screening_records *screening;
};

static size_t want_records(struct evd_call *call, const struct evd_study *study, struct study_records *records) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    const struct evd_workflow *workflow = records->workflow;
    size_t keys = workflow->count;
    records->entries = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_pool_entry *, workflow->count);
    records->screening = EVD_NEW_ARRAY(evd_call_arena(call), struct screening_records, summary->profiles.count);
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_pool_is_filled(&workflow->stages[i]))
            EVD_WANT(call, POOL_ENTRY, evd_pool_entry_id(workflow->stages[i].stage->base.id, study->base.id),
                     &records->entries[i]);
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        struct screening_records *found = &records->screening[i];
        uint64_t seq = (uint64_t)entry->outcome_seq;
        found->votes = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_decision *, entry->votes.count);
        EVD_WANT(call, PROFILE, entry->profile, &found->profile);
        EVD_WANT(call, OUTCOME_VERSION, evd_made_id("outcomeVersion", study->base.id, entry->profile, seq),
                 &found->latest);
        EVD_WANT(call, OUTCOME_VERSION, evd_made_id("outcomeVersion", study->base.id, entry->profile, seq + 1),
                 &found->beyond);
        if (entry->adjudication != NULL) EVD_WANT(call, DECISION, entry->adjudication->decision, &found->adjudication);
        for (size_t at = 0; at < entry->votes.count; at++)
            EVD_WANT(call, DECISION, entry->votes.items[at].decision, &found->votes[at]);
        found->withdrawals = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_decision *, entry->withdrawals.count);
        for (size_t at = 0; at < entry->withdrawals.count; at++)
            EVD_WANT(call, DECISION, entry->withdrawals.items[at].decision, &found->withdrawals[at]);
        keys += entry->votes.count + entry->withdrawals.count + 4;
    }
    return keys;
}

static void review_read(struct evd_call *call, struct evd_verify_page *page) {
    const struct evd_workflow *workflow = evd_workflow_read(call);
    struct study_records *records = page->extra =
        EVD_NEW_ARRAY(evd_call_arena(call), struct study_records, page->count);
    size_t count = 0;
    for (size_t keys = 0; count < page->count && keys < PAGE_KEYS; count++) {
        records[count].workflow = workflow;
        keys += want_records(call, page->records[count], &records[count]);
    }
    page->ends &= count == page->count;
    page->count = count;
}

static void expect(struct evd_call *call, enum evd_integrity_check check, const struct evd_study *study, bool holds,
                   const char *expected, evd_uuid id) {
    if (!holds)
        evd_verify_note(call, check, EVD_IN_STUDY, study->base.id, evd_verify_id_text(call, expected, id),
                        EVD_TEXT("a mismatch"));
}

static bool same_outcome(const struct evd_screening_outcome *a, const struct evd_screening_outcome *b) {
    return a != NULL && b != NULL && a->candidate.value == b->candidate.value && a->final.value == b->final.value &&
           a->includes == b->includes && a->excludes == b->excludes && a->needed == b->needed &&
           evd_uuid_equal(a->adjudication, b->adjudication) && evd_uuids_match(a->inputs, b->inputs);
}

static void check_vote(struct evd_call *call, const struct evd_study *study, const struct evd_vote *vote,
                       const struct evd_decision *decision, bool withdrawn) {
    if (!evd_verify_there(call, EVD_CHECK_SCREENING, EVD_IN_DECISION, vote->decision, decision)) return;
    bool same = evd_uuid_equal(decision->author, vote->reviewer) && decision->verdict.value == vote->verdict.value &&
                decision->profile_seq == vote->profile_seq && evd_text_equal(decision->reason, vote->reason) &&
                decision->origin.value == vote->origin.value && decision->withdrawn == withdrawn &&
                decision->unsure == vote->unsure && decision->cancels == vote->cancels &&
                decision->stays_rated == vote->stays_rated;
    expect(call, EVD_CHECK_SCREENING, study, same, "a vote equal to decision", vote->decision);
}

static void check_screening(struct evd_call *call, const struct evd_study *study,
                            const struct evd_profile_summary *entry, const struct screening_records *found) {
    if (!evd_verify_there(call, EVD_CHECK_SCREENING, EVD_IN_PROFILE, entry->profile, found->profile)) return;
    for (size_t i = 0; i < entry->votes.count; i++) {
        const struct evd_vote *vote = &entry->votes.items[i];
        check_vote(call, study, vote, found->votes[i], false);
        expect(call, EVD_CHECK_SCREENING, study, evd_screening_vote(entry, vote->reviewer) == vote,
               "one vote of reviewer", vote->reviewer);
        expect(call, EVD_CHECK_SCREENING, study,
               vote->recheck_seq == 0 ||
                   (vote->recheck_seq > vote->profile_seq && vote->recheck_seq <= found->profile->published_seq),
               "a recheck by a later version of vote", vote->decision);
    }
    for (size_t i = 0; i < entry->withdrawals.count; i++)
        check_vote(call, study, &entry->withdrawals.items[i], found->withdrawals[i], true);
    if (entry->adjudication != NULL) check_vote(call, study, entry->adjudication, found->adjudication, false);
    expect(call, EVD_CHECK_SCREENING, study,
           found->latest != NULL && found->beyond == NULL && same_outcome(found->latest->outcome, entry->outcome),
           "the last outcome in the history of profile", entry->profile);
    if (!evd_screening_is_current(entry, found->profile)) return;
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, found->profile, evd_call_arena(call));
    bool listed = evd_uuid_equal(entry->conflict_in, entry->profile);
    expect(call, EVD_CHECK_SCREENING, study,
           same_outcome(outcome, entry->outcome) && listed == (outcome->final.value == EVD_SCREENING_CONFLICT),
           "the outcome that the votes give under profile", entry->profile);
}

static void check_pool(struct evd_call *call, const struct evd_study *study, const struct study_records *records) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        expect(call, EVD_CHECK_POOL, study, evd_claim_find(study, claim->scope, claim->reviewer) == claim,
               "one claim of reviewer", claim->reviewer);
    }
    for (size_t i = 0; i < records->workflow->count; i++) {
        const struct evd_stage_rules *rules = &records->workflow->stages[i];
        if (!evd_pool_is_filled(rules)) continue;
        expect(call, EVD_CHECK_POOL, study,
               evd_pool_entry_matches(records->entries[i], evd_pool_entry_of(rules, study, evd_call_arena(call))),
               "a current pool entry in stage", rules->stage->base.id);
    }
}

static void review_check(struct evd_call *call, const struct evd_verify_page *page) {
    const struct study_records *records = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        const struct evd_canonical_summary *summary = evd_summary_of(study);
        for (size_t at = 0; at < summary->profiles.count; at++)
            check_screening(call, study, &summary->profiles.items[at], &records[i].screening[at]);
        check_pool(call, study, &records[i]);
    }
}

const struct evd_verify_study_check evd_verify_review = {.read = review_read, .judge = review_check};
