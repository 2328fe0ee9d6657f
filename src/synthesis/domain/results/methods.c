#include "evidenced/synthesis/domain/results/methods.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/exposure.h"
#include "evidenced/records/list.h"

#include <assert.h>

static void add_people(struct evd_methods_team *team, struct evd_uuids people, struct evd_arena *arena) {
    for (size_t i = 0; i < people.count; i++)
        if (!evd_uuids_contain(team->reviewers, people.items[i]))
            EVD_LIST_PUT(arena, team->reviewers, NULL, &people.items[i]);
}

static void add_work(struct evd_methods_team *team, struct evd_uuids authors, struct evd_arena *arena) {
    assert(authors.count > 0);
    team->studies[(authors.count < EVD_COUNT_OF(team->studies) ? authors.count : EVD_COUNT_OF(team->studies)) - 1]++;
    add_people(team, authors, arena);
}

static bool reviewers_disagreed(const struct evd_methods_votes *votes, const struct evd_profile *profile,
                                const struct evd_screening_outcome *outcome) {
    for (size_t i = 1; i < votes->rating_count; i++)
        if (!evd_uuid_equal(votes->ratings[i].category, votes->ratings[0].category)) return true;
    if (votes->is_merged) return false;
    return (outcome->includes > 0 && outcome->excludes > 0) ||
           (profile->agreement->reasons_must_match && evd_screening_reasons_differ(votes->entry, profile));
}

static bool has_withdrawn_rating(const struct evd_methods_votes *votes) {
    for (size_t i = 0; i < votes->rating_count; i++) {
        const struct evd_vote *withdrawal = evd_screening_withdrawal(votes->entry, votes->ratings[i].rater);
        if (withdrawal != NULL && !evd_withdrawal_is_dormant(votes->entry, withdrawal)) return true;
    }
    return false;
}

static void add_settlement(struct evd_methods_screening *screening, const struct evd_methods_votes *votes,
                           const struct evd_profile *profile, const struct evd_screening_outcome *outcome) {
    bool is_adjudicated = !evd_uuid_is_nil(outcome->adjudication);
    int origin = is_adjudicated ? votes->entry->adjudication->origin.value : EVD_NONE_OF_adjudication_origin;
    if (origin == EVD_ADJUDICATION_OVERRULE)
        screening->overruled++;
    else if (!reviewers_disagreed(votes, profile, outcome))
        screening->other_doubts += is_adjudicated;
    else if (origin == EVD_ADJUDICATION_CONSENSUS)
        screening->by_consensus++;
    else if (is_adjudicated)
        screening->by_adjudicator++;
    else if (outcome->includes > 0 && outcome->excludes > 0)
        screening->by_majority++;
    else if (has_withdrawn_rating(votes))
        screening->by_withdrawn_vote++;
    else
        screening->by_changed_vote++;
}

void evd_methods_add_votes(struct evd_methods_screening *screening, const struct evd_profile *profile,
                           const struct evd_methods_votes *votes, struct evd_arena *scratch) {
    const struct evd_profile_summary *entry = votes->entry;
    if (entry == NULL) return;
    if (votes->is_hidden) {
        screening->hidden += !votes->is_removed;
        screening->removed += votes->is_removed;
        return;
    }
    int64_t rated = screening->ratings.items;
    if (!votes->is_removed && !votes->has_token_vote)
        evd_rating_table_add(&screening->ratings, votes->ratings, votes->rating_count);
    if (votes->is_adopted)
        screening->rated_adopted += screening->ratings.items - rated;
    else if (votes->is_unknown)
        screening->rated_unknown += screening->ratings.items - rated;
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, profile, scratch);
    if (outcome->final.value != EVD_SCREENING_INCLUDED && outcome->final.value != EVD_SCREENING_EXCLUDED) {
        screening->undecided += screening->ratings.items - rated;
        screening->removed += votes->is_removed;
        return;
    }
    const bool is_settled_by_token = votes->has_token_adjudication && !evd_uuid_is_nil(outcome->adjudication);
    screening->with_token += votes->has_token_vote || is_settled_by_token;
    if (votes->has_token_vote) return;
    struct evd_uuids authors = {EVD_NEW_ARRAY(scratch, evd_uuid, entry->votes.count), 0};
    bool has_maybe = false;
    for (size_t i = 0; i < entry->votes.count; i++) {
        if (!evd_vote_counts(&entry->votes.items[i], profile)) continue;
        authors.items[authors.count++] = entry->votes.items[i].reviewer;
        has_maybe |= entry->votes.items[i].unsure;
    }
    if (authors.count == 0) {
        screening->without_votes += !votes->is_imported;
        return;
    }
    add_work(&screening->team, authors, screening->ratings.counters->arena);
    if (!is_settled_by_token) add_settlement(screening, votes, profile, outcome);
    screening->adopted += votes->is_adopted;
    screening->with_maybe += has_maybe;
    screening->informed += votes->is_informed;
}

void evd_methods_add_gold(struct evd_methods_form *form, const struct evd_gold_snapshot *gold,
                          struct evd_methods_authors authors, struct evd_arena *arena) {
    if (gold == NULL || (authors.ids.count == 0 && !authors.has_import)) {
        form->unfinished++;
        return;
    }
    if (form->newest_seq > 1) evd_late_items_count(form->late_items, form->newest_seq, &authors.versions);
    const struct evd_gold_snapshot *first = authors.settlement != NULL ? authors.settlement : gold;
    const bool is_settled_by_token = gold->with_token || first->with_token;
    form->with_token += authors.with_token || is_settled_by_token;
    const struct evd_uuids checkers = evd_gold_checkers(gold, form->results->item_keys, arena);
    const bool is_checked_alone =
        checkers.count > 0 && authors.ids.count == 1 && !authors.has_import && !authors.with_token;
    form->checked += is_checked_alone;
    form->also_checked += checkers.count > 0 && !is_checked_alone;
    form->unchecked += form->results->asks_checks && !evd_gold_is_checked(gold, form->results->item_keys);
    if (authors.has_import) {
        form->imported_and_revised += authors.revises_first_gold;
        *(authors.ids.count > 0 ? &form->imported_and_extracted : &form->imported) += 1;
        return;
    }
    if (authors.with_token) return;
    if (!is_checked_alone) add_work(&form->team, authors.ids, arena);
    add_people(&form->team, authors.ids, arena);
    add_people(&form->team, checkers, arena);
    add_people(&form->team, authors.successors, arena);
    form->moved_in += authors.has_moved_in;
    /* Nothing is known of how answers were given in another tool. */
    if (authors.has_moved_in) authors.worst_class = evd_exposure_worse(authors.worst_class, EVD_EXPOSURE_UNKNOWN);
    form->by_class[authors.worst_class] += authors.ids.count > 1;
    if (is_settled_by_token || is_checked_alone) return;
    bool is_approved = evd_uuid_is_nil(first->saved);
    /* One reviewer has nobody to agree with. */
    bool is_own_revision = !is_approved && first->by_consensus && authors.ids.count == 1;
    form->revised += authors.settlement != NULL || is_own_revision;
    if (is_approved)
        form->approved++;
    else if (!first->by_consensus)
        form->by_reconciler++;
    else if (!is_own_revision)
        form->by_consensus++;
}

bool evd_methods_continue_sheet(const struct evd_methods *methods) {
    return methods->origin != NULL && methods->origin->kind.value == EVD_ORIGIN_SHEET &&
           evd_uuid_is_nil(methods->flow->previous);
}

int64_t evd_methods_awaiting(const struct evd_methods *methods) {
    const struct evd_flow_count *counts = methods->flow->counts.items;
    return counts[EVD_FLOW_UNSCREENED].n + counts[EVD_FLOW_UNASSESSED].n + counts[EVD_FLOW_OTHER_UNSCREENED].n +
           counts[EVD_FLOW_OTHER_UNASSESSED].n;
}
