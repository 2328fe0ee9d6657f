#include "evidenced/domain/stages/progress.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/capacity.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/stages/waiting.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

/* A new name recounts every stage. It waits for a level, or two releases would keep discarding each other's totals. */
static const char *counting_rules(const struct evd_workflow *workflow) {
    return workflow->omits_successors ? "stageTotals6" : "stageTotals7";
}

static struct evd_progress_fact *add_fact(struct evd_progress_entry *entry, evd_uuid scope, evd_uuid reviewer,
                                          enum evd_progress_state state) {
    struct evd_progress_fact *fact = &entry->facts.items[entry->facts.count++];
    *fact = (struct evd_progress_fact){.scope = scope, .reviewer = reviewer, .state = evd_name_of(state)};
    return fact;
}

/* A successor's finished work is no extraction of its own. */
static enum evd_progress_state session_state(const struct evd_summary_member *member) {
    if (member->state.value == EVD_SESSION_SAVED_INCOMPLETE) return EVD_COUNTED_STARTED;
    if (!evd_member_fills_place(member)) return EVD_COUNTED_UNTOUCHED;
    return evd_standing_qualifies((enum evd_standing)member->standing.value) ? EVD_COUNTED_DONE : EVD_COUNTED_OUTDATED;
}

static void add_form(struct evd_progress_entry *entry, const struct evd_study *study,
                     const struct evd_form_summary *form) {
    const struct evd_gold_task *task = evd_task_find(study, form->form);
    const struct evd_requested_review *successor = evd_task_successor(study, form->form);
    struct evd_progress_fact *fact = add_fact(entry, form->form, evd_uuid_nil(), EVD_COUNTED_UNTOUCHED);
    if (form->places > 0) fact->state = evd_name_of(form->ready ? EVD_COUNTED_DONE : EVD_COUNTED_STARTED);
    fact->is_reconciled = evd_task_state_of(study, form->form) == EVD_TASK_RECONCILED;
    fact->is_queried = task->queries.count > 0;
    fact->needs_check = evd_task_needs_check(study, form->form);
    if (task->assignment != NULL) fact->assignee = task->assignment->assignee;
    if (successor != NULL) {
        struct evd_progress_fact *asked = add_fact(entry, form->form, successor->reviewer, EVD_COUNTED_UNTOUCHED);
        asked->owes_additions = asked->is_successor = true;
    } else if (task->review != NULL) {
        fact->requested = task->review->reviewer;
    }
    for (size_t i = 0; i < form->members.count; i++) {
        const struct evd_summary_member *member = &form->members.items[i];
        if (successor != NULL && evd_uuid_equal(successor->reviewer, member->reviewer)) continue;
        struct evd_progress_fact *own = add_fact(entry, form->form, member->reviewer, session_state(member));
        own->owes_additions = evd_member_owes_additions(member) || evd_member_is_unfinished_successor(member);
        own->is_successor = member->after_seq > 0 && member->state.value == EVD_SESSION_COMPLETED;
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
    for (size_t i = 0; i < profile->adjudicators.count; i++) {
        evd_uuid adjudicator = profile->adjudicators.items[i];
        if (evd_screening_vote(profile, adjudicator) != NULL) continue;
        struct evd_progress_fact *fact = add_fact(entry, profile->profile, adjudicator, EVD_COUNTED_UNTOUCHED);
        fact->needs_vote = needs_vote;
        fact->is_adjudicator = !evd_screening_took_part(profile, adjudicator);
    }
    for (size_t i = 0; i < profile->withdrawals.count; i++) {
        evd_uuid reviewer = profile->withdrawals.items[i].reviewer;
        if (evd_progress_fact_find(entry, profile->profile, reviewer) == NULL)
            add_fact(entry, profile->profile, reviewer, EVD_COUNTED_UNTOUCHED);
    }
}

struct evd_progress_entry evd_progress_entry_of(const struct evd_study *study, struct evd_arena *arena) {
    if (!evd_study_is_there(study)) return (struct evd_progress_entry){0};
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_progress_entry entry = {.key = study->random_key,
                                       .added_at = study->added_at,
                                       .is_linked = evd_link_exists(study),
                                       .open_in = study->open_in,
                                       .grants = {summary->grants.items, summary->grants.count},
                                       .is_retrieved = study->retrieval.value == EVD_RETRIEVAL_RETRIEVED,
                                       .is_not_retrieved = study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED};
    size_t capacity = study->external_decisions.count;
    for (size_t i = 0; i < summary->forms.count; i++)
        capacity += 2 + summary->forms.items[i].members.count;
    for (size_t i = 0; i < summary->profiles.count; i++)
        capacity += 1 + summary->profiles.items[i].votes.count + summary->profiles.items[i].adjudicators.count +
                    summary->profiles.items[i].withdrawals.count;
    if (capacity == 0) return entry;
    entry.facts.items = EVD_NEW_ARRAY(arena, struct evd_progress_fact, capacity);
    for (size_t i = 0; i < summary->forms.count; i++)
        add_form(&entry, study, &summary->forms.items[i]);
    for (size_t i = 0; i < summary->profiles.count; i++)
        add_profile(&entry, &summary->profiles.items[i]);
    for (size_t i = 0; i < study->external_decisions.count; i++) {
        const struct evd_external_decision *decision = &study->external_decisions.items[i];
        add_fact(&entry, decision->stage, decision->reviewer, verdict_state(decision->verdict));
    }
    return entry;
}

static bool facts_equal(const struct evd_progress_fact *a, const struct evd_progress_fact *b) {
    return a->state.value == b->state.value && evd_uuid_equal(a->scope, b->scope) &&
           evd_uuid_equal(a->reviewer, b->reviewer) && a->needs_vote == b->needs_vote &&
           a->is_adjudicator == b->is_adjudicator && a->is_reconciled == b->is_reconciled &&
           a->is_queried == b->is_queried && a->needs_check == b->needs_check &&
           a->owes_additions == b->owes_additions && a->is_successor == b->is_successor &&
           evd_uuid_equal(a->assignee, b->assignee) && evd_uuid_equal(a->requested, b->requested);
}

bool evd_progress_entries_equal(const struct evd_progress_entry *a, const struct evd_progress_entry *b) {
    if (a->key != b->key || a->is_not_retrieved != b->is_not_retrieved || a->is_retrieved != b->is_retrieved ||
        a->is_linked != b->is_linked || a->facts.count != b->facts.count || a->grants.count != b->grants.count ||
        !evd_uuids_match(a->open_in, b->open_in))
        return false;
    for (size_t i = 0; i < a->facts.count; i++)
        if (!facts_equal(&a->facts.items[i], &b->facts.items[i])) return false;
    for (size_t i = 0; i < a->grants.count; i++)
        if (!evd_uuid_equal(a->grants.items[i].stage, b->grants.items[i].stage) ||
            !evd_uuid_equal(a->grants.items[i].reviewer, b->grants.items[i].reviewer))
            return false;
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

static void mix(evd_uuid *digest, evd_uuid part) {
    for (size_t at = 0; at < sizeof digest->bytes; at++)
        digest->bytes[at] ^= part.bytes[at];
}

/* A digest of which profile requires which, whatever the order of the stages. Nil for a stage without a chain. */
static evd_uuid chain_digest(const struct evd_stage_rules *rules) {
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; i < rules->workflow->count && !evd_uuid_is_nil(rules->settings->requires_include); i++) {
        const struct evd_settings_version *other = rules->workflow->stages[i].settings;
        if (evd_uuid_is_nil(other->profile)) continue;
        const struct evd_text parts[] = {evd_uuid_part(&other->stage), evd_uuid_part(&other->profile),
                                         evd_uuid_part(&other->requires_include)};
        mix(&digest, evd_uuid_derive("chain", parts, EVD_COUNT_OF(parts)));
    }
    return digest;
}

/* A digest of all settings that studies' positions in the stage depend on. */
static evd_uuid position_digest(const struct evd_stage_rules *rules) {
    const struct evd_settings_version *settings = rules->settings;
    evd_uuid chain = evd_made_id("batches", chain_digest(rules), settings->stage, evd_stage_is_batched(rules));
    if (settings->closure != NULL)
        chain = evd_made_id("closure", chain, settings->stage, (uint64_t)settings->closure->added_until);
    const struct evd_text parts[] = {evd_uuid_part(&settings->form), evd_uuid_part(&settings->profile),
                                     evd_uuid_part(&settings->requires_include), evd_uuid_part(&chain)};
    return evd_uuid_derive("position", parts, EVD_COUNT_OF(parts));
}

static evd_uuid flow_digest(const struct evd_workflow *workflow) {
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; i < workflow->count; i++)
        mix(&digest, evd_made_id("flow", position_digest(&workflow->stages[i]), evd_uuid_nil(), 0));
    return digest;
}

static bool share_work(const struct evd_settings_version *a, const struct evd_settings_version *b) {
    return (!evd_uuid_is_nil(a->profile) && evd_uuid_equal(a->profile, b->profile)) ||
           (!evd_uuid_is_nil(a->form) && evd_uuid_equal(a->form, b->form));
}

static evd_uuid fingerprint_of(const struct evd_stage_rules *rules) {
    evd_uuid stages = position_digest(rules);
    for (size_t i = 0; i < rules->workflow->count; i++) {
        const struct evd_stage_rules *other = &rules->workflow->stages[i];
        if (other == rules || !share_work(other->settings, rules->settings)) continue;
        bool is_completed = other->stage->status.value == EVD_STAGE_STATUS_COMPLETED;
        if (is_completed || evd_stage_is_batched(rules))
            mix(&stages, evd_made_id("sibling", position_digest(other), evd_uuid_nil(), is_completed));
    }
    if (evd_waiting_spares_dropped(rules)) mix(&stages, flow_digest(rules->workflow));
    const struct evd_form *form = rules->form;
    const struct evd_profile *profile = rules->profile;
    if (form != NULL && form->capacity->imported_suffices)
        mix(&stages, evd_made_id("importedSuffices", form->base.id, evd_uuid_nil(), 0));
    const int64_t numbers[] = {form == NULL ? 0 : form->capacity->target, form == NULL ? 0 : form->capacity->cap,
                               form != NULL && form->consensus,
                               profile == NULL || profile->agreement == NULL ? -1 : profile->agreement->consensus};
    const struct evd_text parts[] = {evd_uuid_part(&stages), {(const char *)numbers, sizeof numbers}};
    return evd_uuid_derive(counting_rules(rules->workflow), parts, EVD_COUNT_OF(parts));
}

/* Replaces a nested record by a mutable copy, or NULL by zeros. */
#define MAKE_MUTABLE(arena, nested) ((nested) = mutable_copy((arena), (nested), sizeof *(nested)))

static void *mutable_copy(struct evd_arena *arena, const void *stored, size_t size_bytes) {
    return stored == NULL ? evd_arena_alloc_array(arena, 1, size_bytes) : evd_arena_copy(arena, stored, size_bytes);
}

struct evd_stage_totals *evd_totals_resume(const struct evd_stage_totals *stored, const struct evd_stage_rules *rules,
                                           struct evd_arena *arena) {
    struct evd_stage_totals *totals = EVD_NEW(arena, struct evd_stage_totals);
    totals->base = stored == NULL ? ((struct evd_record){.id = rules->settings->stage}) : stored->base;
    totals->fingerprint = fingerprint_of(rules);
    if (stored != NULL && evd_uuid_equal(stored->fingerprint, totals->fingerprint)) {
        *totals = *stored;
        reallocate_reviewers(totals, arena);
    }
    MAKE_MUTABLE(arena, totals->screening);
    MAKE_MUTABLE(arena, totals->extraction);
    MAKE_MUTABLE(arena, totals->votes);
    MAKE_MUTABLE(arena, totals->forms);
    MAKE_MUTABLE(arena, totals->tasks);
    MAKE_MUTABLE(arena, totals->for_anybody);
    for (size_t i = 0; i < totals->reviewers.count; i++) {
        MAKE_MUTABLE(arena, totals->reviewers.items[i].difference);
        MAKE_MUTABLE(arena, totals->reviewers.items[i].pending);
    }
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
    *row = (struct evd_reviewer_totals){.reviewer = reviewer,
                                        .difference = EVD_NEW(arena, struct evd_own_totals),
                                        .pending = EVD_NEW(arena, struct evd_pending_totals)};
    return row;
}

struct fact_lists {
    evd_uuid included[EVD_LIMIT_SUMMARY_FORMS], excluded[EVD_LIMIT_SUMMARY_FORMS];
    evd_uuid started[2 * EVD_LIMIT_SUMMARY_FORMS];
    evd_uuid opened[EVD_LIMIT_BOUND_STAGES + EVD_LIMIT_SUMMARY_MEMBERS];
};

/* The result points into `lists`. */
static struct evd_position_facts facts_of(const struct evd_progress_entry *entry, struct fact_lists *lists) {
    struct evd_position_facts facts = {.is_not_retrieved = entry->is_not_retrieved,
                                       .is_linked = entry->is_linked,
                                       .included_by.items = &lists->included[0],
                                       .excluded_by.items = &lists->excluded[0],
                                       .voted_under.items = &lists->started[0],
                                       .opened_in.items = &lists->opened[0],
                                       .added_at = entry->added_at};
    for (size_t i = 0; i < entry->facts.count && facts.included_by.count < EVD_LIMIT_SUMMARY_FORMS; i++) {
        const struct evd_progress_fact *fact = &entry->facts.items[i];
        if (evd_uuid_is_nil(fact->reviewer) && facts.voted_under.count < (size_t)2 * EVD_LIMIT_SUMMARY_FORMS)
            lists->started[facts.voted_under.count++] = fact->scope; /* forms too, which match no profile */
        if (evd_uuid_is_nil(fact->reviewer) && fact->state.value == EVD_COUNTED_INCLUDED)
            lists->included[facts.included_by.count++] = fact->scope;
        if (evd_uuid_is_nil(fact->reviewer) && fact->state.value == EVD_COUNTED_EXCLUDED &&
            facts.excluded_by.count < EVD_LIMIT_SUMMARY_FORMS)
            lists->excluded[facts.excluded_by.count++] = fact->scope;
    }
    for (size_t i = 0; i < entry->open_in.count && i < EVD_LIMIT_BOUND_STAGES; i++)
        lists->opened[facts.opened_in.count++] = entry->open_in.items[i];
    for (size_t i = 0; i < entry->grants.count && i < EVD_LIMIT_SUMMARY_MEMBERS; i++)
        lists->opened[facts.opened_in.count++] = entry->grants.items[i].stage;
    return facts;
}

static void take_if_next(evd_uuid *next, evd_uuid after, evd_uuid person) {
    if (evd_uuid_compare(person, after) > 0 && (evd_uuid_is_nil(*next) || evd_uuid_compare(person, *next) < 0))
        *next = person;
}

/* The people whom the entry names for this stage, each once and without allocating. Nil after the last. */
static evd_uuid next_person(const struct evd_progress_entry *entry, const struct evd_settings_version *settings,
                            evd_uuid after) {
    evd_uuid next = evd_uuid_nil();
    for (size_t i = 0; i < entry->facts.count; i++) {
        const struct evd_progress_fact *fact = &entry->facts.items[i];
        if (!evd_uuid_equal(fact->scope, settings->form) && !evd_uuid_equal(fact->scope, settings->profile)) continue;
        take_if_next(&next, after, fact->reviewer);
        take_if_next(&next, after, fact->assignee);
        take_if_next(&next, after, fact->requested);
    }
    for (size_t i = 0; i < entry->grants.count; i++)
        if (evd_uuid_equal(entry->grants.items[i].stage, settings->stage))
            take_if_next(&next, after, entry->grants.items[i].reviewer);
    return next;
}

static void count_waiting(struct evd_stage_totals *totals, const struct evd_waiting_study *study, int64_t sign,
                          struct evd_arena *arena) {
    const struct evd_settings_version *settings = study->rules->settings;
    const struct evd_own_totals anybody = evd_waiting_for(study, evd_uuid_nil());
    evd_waiting_count(study, sign, totals);
    evd_own_totals_add(totals->for_anybody, &anybody, sign);
    for (evd_uuid person = next_person(study->entry, settings, evd_uuid_nil()); !evd_uuid_is_nil(person);
         person = next_person(study->entry, settings, person)) {
        struct evd_own_totals difference = evd_waiting_for(study, person);
        evd_own_totals_add(&difference, &anybody, -1);
        evd_own_totals_add(reviewer_row(totals, person, arena)->difference, &difference, sign);
    }
}

static void count_pending(struct evd_pending_totals *totals, const struct evd_progress_fact *fact, int64_t sign) {
    totals->included += sign * (fact->state.value == EVD_COUNTED_INCLUDED);
    totals->excluded += sign * (fact->state.value == EVD_COUNTED_EXCLUDED);
    totals->incomplete += sign * (fact->state.value == EVD_COUNTED_STARTED);
    totals->completed += sign * (fact->state.value == EVD_COUNTED_DONE);
    totals->needs_updating += sign * (fact->state.value == EVD_COUNTED_OUTDATED);
}

void evd_totals_apply(struct evd_stage_totals *totals, const struct evd_stage_rules *rules,
                      const struct evd_progress_entry *entry, struct evd_arena *arena) {
    const struct evd_settings_version *settings = rules->settings;
    if (entry->key == 0 || entry->key > totals->counted_to) return;
    struct fact_lists lists;
    struct evd_position_facts facts = facts_of(entry, &lists);
    enum evd_position position = evd_position_in_stage(rules->workflow, rules, &facts, arena);
    int64_t sign = entry->subtract ? -1 : 1;
    totals->set_aside += sign * (position == EVD_POSITION_SET_ASIDE);
    totals->not_retrieved += sign * (position == EVD_POSITION_NOT_RETRIEVED);
    if (!evd_position_counts(position)) return;
    const struct evd_waiting_study study = evd_waiting_study_of(rules, entry, &facts, arena);
    count_waiting(totals, &study, sign, arena);
    int screening = evd_progress_fact_find(entry, settings->profile, evd_uuid_nil())->state.value,
        extraction = evd_progress_fact_find(entry, settings->form, evd_uuid_nil())->state.value;
    totals->studies += sign;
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
    bool is_pending =
        !evd_uuid_is_nil(settings->profile) && (screening == EVD_COUNTED_UNTOUCHED || screening == EVD_COUNTED_STARTED);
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
        const bool counts_pending = is_pending && !evd_uuid_equal(fact->scope, settings->stage);
        if (counts_pending) count_pending(row->pending, fact, sign);
        if (!fact->is_successor || rules->workflow->omits_successors) continue;
        *(fact->owes_additions ? &row->to_take_over : &row->taken_over) += sign;
        if (counts_pending) *(fact->owes_additions ? &row->pending->to_take_over : &row->pending->taken_over) += sign;
    }
}

struct evd_own_totals evd_totals_for(const struct evd_stage_totals *totals, const struct evd_stage_rules *rules,
                                     const struct evd_membership *member) {
    struct evd_own_totals own = *totals->for_anybody;
    bool is_external = evd_stage_refuse_external(rules->stage).code != EVD_OK;
    for (size_t i = 0; i < totals->reviewers.count; i++) {
        const struct evd_reviewer_totals *row = &totals->reviewers.items[i];
        if (!evd_uuid_equal(row->reviewer, member->investigator)) continue;
        evd_own_totals_add(&own, row->difference, 1);
        if (is_external) own.screened = row->included + row->excluded;
    }
    if (member->archived || is_external || rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED)
        return (struct evd_own_totals){.screened = own.screened};
    if (!evd_authority_has(member, EVD_CAN_EXTRACT)) own.votes = own.forms = own.unfinished = own.additions = 0;
    if (!evd_authority_has(member, EVD_CAN_SEE_OTHERS)) own.conflicts = own.comparisons = 0;
    return own;
}

bool evd_totals_have_pending_votes(const struct evd_stage_totals *totals, evd_uuid viewer) {
    for (size_t i = 0; i < totals->reviewers.count; i++) {
        const struct evd_reviewer_totals *row = &totals->reviewers.items[i];
        if (!evd_uuid_equal(row->reviewer, viewer) && row->pending->included + row->pending->excluded > 0) return true;
    }
    return false;
}

bool evd_totals_reveal_votes(const struct evd_stage_rules *rules, const struct evd_stage_rules *other,
                             struct evd_arena *arena) {
    const struct evd_settings_version *own = rules->settings, *theirs = other->settings;
    if (evd_uuid_is_nil(own->form) || !evd_uuid_equal(own->form, theirs->form)) return false;
    return !evd_uuid_is_nil(theirs->profile) && !evd_uuid_equal(own->profile, theirs->profile) &&
           !evd_chain_contains(rules->workflow, own, theirs->profile, arena);
}
