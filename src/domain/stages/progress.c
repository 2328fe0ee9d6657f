#include "evidenced/domain/stages/progress.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

/* Change this name when the counting rules change: every stage is then recounted. */
static const char counting_rules[] = "stageTotals3";

static struct evd_progress_fact *add_fact(struct evd_progress_entry *entry, evd_uuid scope, evd_uuid reviewer,
                                          enum evd_progress_state state) {
    struct evd_progress_fact *fact = &entry->facts.items[entry->facts.count++];
    *fact = (struct evd_progress_fact){.scope = scope, .reviewer = reviewer, .state = evd_name_of(state)};
    return fact;
}

static void add_form(struct evd_progress_entry *entry, const struct evd_form_summary *form) {
    if (form->places > 0)
        add_fact(entry, form->form, evd_uuid_nil(), form->ready ? EVD_COUNTED_DONE : EVD_COUNTED_STARTED);
    for (size_t i = 0; i < form->members.count; i++) {
        const struct evd_summary_member *member = &form->members.items[i];
        bool qualifies = evd_standing_qualifies((enum evd_standing)member->standing.value);
        if (member->state.value == EVD_SESSION_SAVED_INCOMPLETE)
            add_fact(entry, form->form, member->reviewer, EVD_COUNTED_STARTED);
        if (member->state.value == EVD_SESSION_COMPLETED)
            add_fact(entry, form->form, member->reviewer, qualifies ? EVD_COUNTED_DONE : EVD_COUNTED_OUTDATED);
    }
}

static enum evd_progress_state screening_state(const struct evd_screening_outcome *outcome) {
    if (outcome->final.value == EVD_SCREENING_INCLUDED) return EVD_COUNTED_INCLUDED;
    if (outcome->final.value == EVD_SCREENING_EXCLUDED) return EVD_COUNTED_EXCLUDED;
    if (outcome->final.value == EVD_SCREENING_CONFLICT) return EVD_COUNTED_CONFLICT;
    return outcome->inputs.count > 0 ? EVD_COUNTED_STARTED : EVD_COUNTED_UNTOUCHED;
}

static enum evd_progress_state verdict_state(struct evd_name verdict) {
    return verdict.value == EVD_VERDICT_INCLUDE ? EVD_COUNTED_INCLUDED : EVD_COUNTED_EXCLUDED;
}

static void add_profile(struct evd_progress_entry *entry, const struct evd_profile_summary *profile) {
    bool needs_vote = profile->outcome->includes + profile->outcome->excludes < profile->outcome->needed;
    add_fact(entry, profile->profile, evd_uuid_nil(), screening_state(profile->outcome))->needs_vote = needs_vote;
    for (size_t i = 0; i < profile->votes.count; i++) {
        const struct evd_vote *vote = &profile->votes.items[i];
        bool counts = evd_uuids_contain(profile->outcome->inputs, vote->decision);
        enum evd_progress_state state = counts ? verdict_state(vote->verdict) : EVD_COUNTED_OUTDATED;
        add_fact(entry, profile->profile, vote->reviewer, state)->needs_vote = needs_vote && counts;
    }
    for (size_t i = 0; needs_vote && i < profile->adjudicators.count; i++) {
        evd_uuid adjudicator = profile->adjudicators.items[i];
        if (evd_screening_vote(profile, adjudicator) == NULL)
            add_fact(entry, profile->profile, adjudicator, EVD_COUNTED_UNTOUCHED)->needs_vote = true;
    }
}

struct evd_progress_entry evd_progress_entry_of(const struct evd_study *study, struct evd_arena *arena) {
    if (!evd_study_is_there(study)) return (struct evd_progress_entry){0};
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_progress_entry entry = {.key = study->random_key,
                                       .added_at = study->added_at,
                                       .is_linked = evd_link_exists(study),
                                       .is_not_retrieved = study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED};
    size_t capacity = study->external_decisions.count;
    for (size_t i = 0; i < summary->forms.count; i++)
        capacity += 1 + summary->forms.items[i].members.count;
    for (size_t i = 0; i < summary->profiles.count; i++)
        capacity += 1 + summary->profiles.items[i].votes.count + summary->profiles.items[i].adjudicators.count;
    if (capacity == 0) return entry;
    entry.facts.items = EVD_NEW_ARRAY(arena, struct evd_progress_fact, capacity);
    for (size_t i = 0; i < summary->forms.count; i++)
        add_form(&entry, &summary->forms.items[i]);
    for (size_t i = 0; i < summary->profiles.count; i++)
        add_profile(&entry, &summary->profiles.items[i]);
    for (size_t i = 0; i < study->external_decisions.count; i++) {
        const struct evd_external_decision *decision = &study->external_decisions.items[i];
        add_fact(&entry, decision->stage, decision->reviewer, verdict_state(decision->verdict));
    }
    return entry;
}

bool evd_progress_entries_equal(const struct evd_progress_entry *a, const struct evd_progress_entry *b) {
    if (a->key != b->key || a->is_not_retrieved != b->is_not_retrieved || a->is_linked != b->is_linked ||
        a->facts.count != b->facts.count)
        return false;
    for (size_t i = 0; i < a->facts.count; i++) {
        const struct evd_progress_fact *left = &a->facts.items[i], *right = &b->facts.items[i];
        if (left->state.value != right->state.value || !evd_uuid_equal(left->scope, right->scope) ||
            !evd_uuid_equal(left->reviewer, right->reviewer) || left->needs_vote != right->needs_vote)
            return false;
    }
    return true;
}

/* The reviewer list grows in steps, so its capacity follows from its length. */
enum { REVIEWER_STEP = 64 };

static void reallocate_reviewers(struct evd_stage_totals *totals, struct evd_arena *arena) {
    size_t count = totals->reviewers.count;
    struct evd_reviewer_totals *items = EVD_NEW_ARRAY(arena, struct evd_reviewer_totals, count + REVIEWER_STEP);
    if (count > 0) memcpy(items, totals->reviewers.items, count * sizeof *items);
    totals->reviewers.items = items;
}

/* A digest of which profile requires which, whatever the order of the stages. Nil for a stage without a chain. */
static evd_uuid chain_digest(const struct evd_stage_rules *rules) {
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; i < rules->workflow->count && !evd_uuid_is_nil(rules->settings->requires_include); i++) {
        const struct evd_settings_version *other = rules->workflow->stages[i].settings;
        if (evd_uuid_is_nil(other->profile)) continue;
        const struct evd_text parts[] = {evd_uuid_part(&other->stage), evd_uuid_part(&other->profile),
                                         evd_uuid_part(&other->requires_include)};
        evd_uuid link = evd_uuid_derive("chain", parts, sizeof parts / sizeof *parts);
        for (size_t at = 0; at < sizeof digest.bytes; at++)
            digest.bytes[at] ^= link.bytes[at];
    }
    return digest;
}

struct evd_stage_totals *evd_totals_resume(const struct evd_stage_totals *stored, const struct evd_stage_rules *rules,
                                           struct evd_arena *arena) {
    const struct evd_settings_version *settings = rules->settings;
    evd_uuid chain = chain_digest(rules);
    if (settings->closure != NULL)
        chain = evd_made_id("closure", chain, settings->stage, (uint64_t)settings->closure->added_until);
    const struct evd_text parts[] = {evd_uuid_part(&settings->form), evd_uuid_part(&settings->profile),
                                     evd_uuid_part(&settings->requires_include), evd_uuid_part(&chain)};
    struct evd_stage_totals *totals = EVD_NEW(arena, struct evd_stage_totals);
    totals->base = stored == NULL ? ((struct evd_record){.id = settings->stage}) : stored->base;
    totals->fingerprint = evd_uuid_derive(counting_rules, parts, sizeof parts / sizeof *parts);
    totals->screening = EVD_NEW(arena, struct evd_screening_progress);
    totals->extraction = EVD_NEW(arena, struct evd_extraction_progress);
    if (stored == NULL || !evd_uuid_equal(stored->fingerprint, totals->fingerprint)) return totals;
    totals->counted_to = stored->counted_to;
    totals->studies = stored->studies;
    totals->need_votes = stored->need_votes;
    totals->set_aside = stored->set_aside;
    *totals->screening = *stored->screening;
    *totals->extraction = *stored->extraction;
    totals->reviewers = stored->reviewers;
    totals->unknown = stored->unknown;
    reallocate_reviewers(totals, arena);
    return totals;
}

static struct evd_reviewer_totals *reviewer_row(struct evd_stage_totals *totals, evd_uuid reviewer,
                                                struct evd_arena *arena) {
    size_t low = 0, high = totals->reviewers.count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        int order = evd_uuid_compare(totals->reviewers.items[middle].reviewer, reviewer);
        if (order == 0) return &totals->reviewers.items[middle];
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    if (totals->reviewers.count % REVIEWER_STEP == 0) reallocate_reviewers(totals, arena);
    struct evd_reviewer_totals *row = &totals->reviewers.items[low];
    memmove(row + 1, row, (totals->reviewers.count - low) * sizeof *row);
    totals->reviewers.count++;
    *row = (struct evd_reviewer_totals){.reviewer = reviewer};
    return row;
}

static const struct evd_progress_fact *fact_in(const struct evd_progress_entry *entry, evd_uuid scope) {
    static const struct evd_progress_fact untouched = {.state.value = EVD_COUNTED_UNTOUCHED, .needs_vote = true};
    for (size_t i = 0; i < entry->facts.count; i++) {
        const struct evd_progress_fact *fact = &entry->facts.items[i];
        if (evd_uuid_equal(fact->scope, scope) && evd_uuid_is_nil(fact->reviewer)) return fact;
    }
    return &untouched;
}

/* Enough for a position that counts or not: excluded and waiting are not told apart, and batches are ignored. */
static struct evd_position_facts facts_of(const struct evd_progress_entry *entry,
                                          evd_uuid included[static EVD_LIMIT_SUMMARY_FORMS],
                                          evd_uuid started[static 2 * EVD_LIMIT_SUMMARY_FORMS]) {
    struct evd_position_facts facts = {.is_not_retrieved = entry->is_not_retrieved,
                                       .is_linked = entry->is_linked,
                                       .included_by.items = included,
                                       .voted_under.items = started,
                                       .added_at = entry->added_at};
    for (size_t i = 0; i < entry->facts.count && facts.included_by.count < EVD_LIMIT_SUMMARY_FORMS; i++) {
        const struct evd_progress_fact *fact = &entry->facts.items[i];
        if (evd_uuid_is_nil(fact->reviewer) && facts.voted_under.count < (size_t)2 * EVD_LIMIT_SUMMARY_FORMS)
            started[facts.voted_under.count++] = fact->scope; /* forms too, which match no profile */
        if (evd_uuid_is_nil(fact->reviewer) && fact->state.value == EVD_COUNTED_INCLUDED)
            included[facts.included_by.count++] = fact->scope;
    }
    return facts;
}

void evd_totals_apply(struct evd_stage_totals *totals, const struct evd_stage_rules *rules,
                      const struct evd_progress_entry *entry, struct evd_arena *arena) {
    const struct evd_settings_version *settings = rules->settings;
    if (entry->key == 0 || entry->key > totals->counted_to) return;
    evd_uuid included[EVD_LIMIT_SUMMARY_FORMS], started[2 * EVD_LIMIT_SUMMARY_FORMS];
    struct evd_position_facts facts = facts_of(entry, included, started);
    enum evd_position position = evd_position_in_stage(rules->workflow, rules, &facts, arena);
    int64_t sign = entry->subtract ? -1 : 1;
    totals->set_aside += sign * (position == EVD_POSITION_SET_ASIDE);
    if (!evd_position_counts(position)) return;
    int screening = fact_in(entry, settings->profile)->state.value,
        extraction = fact_in(entry, settings->form)->state.value;
    totals->studies += sign;
    totals->need_votes += sign * fact_in(entry, settings->profile)->needs_vote;
    totals->screening->untouched += sign * (screening == EVD_COUNTED_UNTOUCHED);
    totals->screening->pending += sign * (screening == EVD_COUNTED_STARTED);
    totals->screening->conflict += sign * (screening == EVD_COUNTED_CONFLICT);
    totals->screening->included += sign * (screening == EVD_COUNTED_INCLUDED);
    totals->screening->excluded += sign * (screening == EVD_COUNTED_EXCLUDED);
    if (evd_position_counts(evd_position_in_stage_form(rules->workflow, rules, &facts, arena))) {
        totals->extraction->untouched += sign * (extraction == EVD_COUNTED_UNTOUCHED);
        totals->extraction->in_progress += sign * (extraction == EVD_COUNTED_STARTED);
        totals->extraction->ready += sign * (extraction == EVD_COUNTED_DONE);
    }
    for (size_t i = 0; i < entry->facts.count; i++) {
        const struct evd_progress_fact *fact = &entry->facts.items[i];
        bool in_stage = evd_uuid_equal(fact->scope, settings->stage) || evd_uuid_equal(fact->scope, settings->form) ||
                        evd_uuid_equal(fact->scope, settings->profile);
        if (!in_stage || evd_uuid_is_nil(fact->reviewer)) continue;
        struct evd_reviewer_totals *row = reviewer_row(totals, fact->reviewer, arena);
        row->included += sign * (fact->state.value == EVD_COUNTED_INCLUDED);
        row->excluded += sign * (fact->state.value == EVD_COUNTED_EXCLUDED);
        row->incomplete += sign * (fact->state.value == EVD_COUNTED_STARTED);
        row->completed += sign * (fact->state.value == EVD_COUNTED_DONE);
        row->needs_updating += sign * (fact->state.value == EVD_COUNTED_OUTDATED);
        row->left_to_others += sign * fact->needs_vote;
    }
}

static bool holds_all_of(const struct evd_stage_rules *other, const struct evd_stage_rules *rules) {
    const struct evd_settings_version *settings = other->settings;
    return evd_uuid_equal(settings->profile, rules->settings->profile) && !evd_stage_is_batched(other) &&
           settings->closure == NULL &&
           (evd_uuid_is_nil(settings->requires_include) ||
            evd_uuid_equal(settings->requires_include, rules->settings->requires_include));
}

bool evd_stage_takes_no_votes(const struct evd_stage_rules *rules) {
    for (size_t i = 0; i < rules->workflow->count; i++) {
        const struct evd_stage_rules *other = &rules->workflow->stages[i];
        if (other->stage->status.value == EVD_STAGE_STATUS_COMPLETED && (other == rules || holds_all_of(other, rules)))
            return true;
    }
    return evd_stage_refuse_external(rules->stage).code != EVD_OK;
}
