#include "evidenced/domain/references/merge.h"

#include "evidenced/base/array.h"
#include "evidenced/base/bits.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/screening/cancelled_vote.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

static void resolve(struct evd_merge *merge, evd_uuid scope, evd_uuid reviewer, evd_uuid chosen, evd_uuid superseded) {
    const struct evd_merge_resolution resolution = {
        .scope = scope, .reviewer = reviewer, .chosen = chosen, .superseded = superseded};
    EVD_LIST_PUT(merge->arena, merge->resolutions, NULL, &resolution);
}

/* Sessions. */

enum progress { UNSAVED, WITHDRAWN, INCOMPLETE, OUTDATED, QUALIFYING };

static enum progress progress_of(const struct evd_form_session *head, const struct evd_form *form) {
    if (head == NULL || head->version_seq == 0) return UNSAVED;
    if (head->state.value != EVD_SESSION_COMPLETED)
        return head->state.value == EVD_SESSION_WITHDRAWN ? WITHDRAWN : INCOMPLETE;
    return evd_standing_qualifies(evd_session_standing(head, form)) ? QUALIFYING : OUTDATED;
}

/* Links the session to the primary, unless its author has a better one there. */
static void offer_session(struct evd_merge *merge, const struct evd_merge_session *offered) {
    const struct evd_form_session *head = offered->head, *current = NULL;
    struct evd_study *primary = merge->primary;
    if (head->version_seq == 0) return;
    evd_uuid id = evd_study_session_id(primary, head->form, head->author);
    for (size_t i = 0; i < merge->session_count; i++)
        if (evd_uuid_equal(merge->sessions[i].head->base.id, id)) current = merge->sessions[i].head;
    enum progress existing = progress_of(current, offered->form);
    bool wins = progress_of(head, offered->form) > existing || evd_uuids_contain(merge->prefer_duplicate, head->author);
    if (existing != UNSAVED)
        resolve(merge, head->form, head->author, wins ? head->base.id : id, wins ? id : head->base.id);
    const struct evd_session_link link = {.form = head->form, .reviewer = head->author, .study = head->study};
    if (wins)
        EVD_LIST_PUT(merge->arena, primary->session_links, evd_study_session_link(primary, link.form, link.reviewer),
                     &link);
}

static void unlink_sessions(struct evd_merge *merge) {
    struct evd_study *primary = merge->primary;
    for (size_t at = primary->session_links.count; at-- > 0;) {
        const struct evd_session_link *link = &primary->session_links.items[at];
        if (!evd_study_covers(merge->duplicate, link->study)) continue;
        EVD_LIST_PUT(merge->arena, primary->session_links, link, NULL);
        for (size_t i = 0; i < merge->session_count; i++) {
            const struct evd_form_session *head = merge->sessions[i].head;
            if (evd_uuid_equal(head->form, link->form) && evd_uuid_equal(head->author, link->reviewer) &&
                evd_uuids_contain(primary->aliases, head->study))
                offer_session(merge, &merge->sessions[i]);
        }
    }
}

static void summarise_form(const struct evd_merge *merge, struct evd_study *study, const struct evd_form *form) {
    const struct evd_form_session **heads =
        EVD_NEW_ARRAY(merge->arena, const struct evd_form_session *, merge->session_count);
    size_t count = 0;
    for (size_t i = 0; i < merge->session_count; i++)
        if (merge->sessions[i].form == form && evd_study_counts_session(study, merge->sessions[i].head))
            heads[count++] = merge->sessions[i].head;
    const struct evd_form_summary *entry = evd_summary_of_form(form, heads, count, merge->arena);
    study->summary = evd_summary_with(study->summary, form, entry, merge->arena);
    if (entry->members.count > 0) return;
    study->summary->forms.count--; /* the entry and its projections were appended */
    study->summary->stages.count -= form->bound_stages.count;
}

static void summarise(const struct evd_merge *merge, struct evd_study *study) {
    struct evd_uuids done = {0};
    for (size_t i = 0; i < merge->session_count; i++) {
        const struct evd_merge_session *session = &merge->sessions[i];
        if (!evd_study_covers(merge->duplicate, session->head->study) || evd_uuids_contain(done, session->head->form))
            continue;
        EVD_LIST_PUT(merge->arena, done, NULL, &session->head->form);
        summarise_form(merge, study, session->form);
    }
}

/* Votes. The last superseded vote of a reviewer is the first to count again. */

static bool is_same_vote(const struct evd_vote *a, const struct evd_vote *b) {
    return a != NULL && b != NULL && evd_uuid_equal(a->decision, b->decision);
}

static void offer_vote(struct evd_merge *merge, struct evd_profile_summary *entry, const struct evd_profile *profile,
                       const struct evd_vote *vote) {
    struct evd_study *primary = merge->primary;
    const struct evd_vote *current = evd_screening_vote(entry, vote->reviewer);
    bool wins = current == NULL || evd_uuids_contain(merge->prefer_duplicate, vote->reviewer) ||
                (evd_vote_counts(vote, profile) && !evd_vote_counts(current, profile));
    if (wins) EVD_LIST_PUT(merge->arena, entry->votes, current, vote);
    if (current == NULL) return;
    const struct evd_superseded_vote loser = {
        .profile = profile->base.id, .vote = evd_arena_copy(merge->arena, wins ? current : vote, sizeof *vote)};
    resolve(merge, loser.profile, vote->reviewer, (wins ? vote : current)->decision, loser.vote->decision);
    struct evd_superseded_vote *list = EVD_LIST_PUT(merge->arena, primary->superseded_votes, NULL, &loser);
    if (wins) return;
    memmove(list + 1, list, (primary->superseded_votes.count - 1) * sizeof *list);
    list[0] = loser;
}

static bool is_superseded_of(const struct evd_superseded_vote *old, const struct evd_profile_summary *entry,
                             evd_uuid reviewer) {
    return evd_uuid_equal(old->profile, entry->profile) && evd_uuid_equal(old->vote->reviewer, reviewer);
}

static void withdraw_vote(const struct evd_merge *merge, struct evd_profile_summary *entry,
                          const struct evd_vote *vote) {
    struct evd_study *primary = merge->primary;
    const struct evd_vote *current = evd_screening_vote(entry, vote->reviewer), *successor = NULL;
    bool counts = is_same_vote(current, vote);
    for (size_t i = primary->superseded_votes.count; successor == NULL && i-- > 0;) {
        const struct evd_superseded_vote *old = &primary->superseded_votes.items[i];
        if (!is_superseded_of(old, entry, vote->reviewer) || old->vote->cancels) continue;
        if (!counts && !is_same_vote(old->vote, vote)) continue;
        successor = old->vote;
        EVD_LIST_PUT(merge->arena, primary->superseded_votes, old, NULL);
    }
    if (counts) EVD_LIST_PUT(merge->arena, entry->votes, current, successor);
}

/*
 * A withdrawal says that its author has taken part, and may stay rated. One that cancelled a vote says neither, so it
 * gives way. It waits for a split among the superseded votes, because its decision lacks what a recheck added.
 */
static void offer_withdrawal(const struct evd_merge *merge, struct evd_profile_summary *entry,
                             const struct evd_vote *withdrawal) {
    if (evd_screening_vote(entry, withdrawal->reviewer) != NULL) return;
    const struct evd_vote *current = evd_screening_withdrawal(entry, withdrawal->reviewer);
    if (current != NULL && (!current->cancels || withdrawal->cancels)) return;
    if (current != NULL) {
        const struct evd_superseded_vote displaced = {.profile = entry->profile,
                                                      .vote = evd_arena_copy(merge->arena, current, sizeof *current)};
        EVD_LIST_PUT(merge->arena, merge->primary->superseded_votes, NULL, &displaced);
    }
    EVD_LIST_PUT(merge->arena, entry->withdrawals, current, withdrawal);
}

/* NULL if no withdrawal of hers has given way. */
static const struct evd_superseded_vote *find_displaced(const struct evd_study *primary,
                                                        const struct evd_profile_summary *entry, evd_uuid reviewer) {
    for (size_t i = primary->superseded_votes.count; i-- > 0;) {
        const struct evd_superseded_vote *old = &primary->superseded_votes.items[i];
        if (is_superseded_of(old, entry, reviewer) && old->vote->cancels) return old;
    }
    return NULL;
}

/* A withdrawal leaves with its duplicate. One that it displaced returns. */
static void remove_withdrawal(const struct evd_merge *merge, struct evd_profile_summary *entry,
                              const struct evd_vote *leaving) {
    const struct evd_vote *current = evd_screening_withdrawal(entry, leaving->reviewer);
    const struct evd_superseded_vote *displaced = find_displaced(merge->primary, entry, leaving->reviewer);
    const bool is_current = is_same_vote(current, leaving);
    if (is_current) EVD_LIST_PUT(merge->arena, entry->withdrawals, current, displaced == NULL ? NULL : displaced->vote);
    if (displaced != NULL && (is_current || is_same_vote(displaced->vote, leaving)))
        EVD_LIST_PUT(merge->arena, merge->primary->superseded_votes, displaced, NULL);
}

/* Her vote or withdrawal on the duplicate may have kept out a withdrawal on an alias that remains. */
static void restore_withdrawal(const struct evd_merge *merge, struct evd_profile_summary *entry, evd_uuid reviewer) {
    for (size_t i = 0; merge->carries_withdrawals && i < merge->alias_count; i++) {
        const struct evd_study *alias = merge->aliases[i];
        if (alias == NULL || !evd_uuids_contain(merge->primary->aliases, alias->base.id)) continue;
        const struct evd_vote *withdrawal =
            evd_screening_withdrawal(evd_screening_find(alias, entry->profile), reviewer);
        if (withdrawal != NULL) offer_withdrawal(merge, entry, withdrawal);
    }
}

static void store_screening(const struct evd_merge *merge, struct evd_profile_summary *entry,
                            const struct evd_profile *profile) {
    const struct evd_profile_summary *old = evd_screening_find(merge->primary, profile->base.id);
    struct evd_canonical_summary *summary = evd_summary_change(merge->primary, merge->arena);
    entry->profile = profile->base.id;
    entry->outcome = evd_screening_evaluate(entry, profile, merge->arena);
    EVD_LIST_PUT(merge->arena, summary->profiles, old->outcome == NULL ? NULL : old, entry);
    evd_screening_apply(merge->primary, profile, NULL, merge->arena);
}

static bool has_merge_conflict(const struct evd_profile_summary *entry, const struct evd_screening_outcome *outcome) {
    return entry->merge_conflict != NULL && evd_uuids_match(entry->merge_conflict->inputs, outcome->inputs);
}

static bool is_decided(const struct evd_screening_outcome *outcome) {
    return outcome->final.value == EVD_SCREENING_INCLUDED || outcome->final.value == EVD_SCREENING_EXCLUDED;
}

/* Counting the joined votes would let the direction of the merge, or a chance majority, choose between the outcomes. */
static struct evd_merge_conflict *conflict_after_merge(const struct evd_merge *merge,
                                                       const struct evd_profile_summary *joined,
                                                       const struct evd_profile_summary *from,
                                                       const struct evd_profile *profile) {
    const struct evd_profile_summary *own = evd_screening_find(merge->primary, from->profile);
    const struct evd_screening_outcome *ours = evd_screening_evaluate(own, profile, merge->arena),
                                       *theirs = evd_screening_evaluate(from, profile, merge->arena);
    bool is_opposite = is_decided(ours) && is_decided(theirs) && ours->final.value != theirs->final.value;
    bool is_inherited = has_merge_conflict(from, theirs) && !is_decided(theirs);
    if (!is_opposite && !is_inherited && !has_merge_conflict(own, ours)) return NULL;
    struct evd_merge_conflict *conflict = EVD_NEW(merge->arena, struct evd_merge_conflict);
    if (has_merge_conflict(own, ours)) *conflict = *own->merge_conflict;
    conflict->inputs = evd_screening_evaluate(joined, profile, merge->arena)->inputs;
    EVD_LIST_PUT(merge->arena, conflict->duplicates, NULL, &merge->duplicate->base.id);
    if (joined->adjudication != NULL && (is_opposite || is_inherited || !is_decided(ours)))
        conflict->void_adjudication = joined->adjudication->decision;
    return conflict;
}

/* The conflict lasts while a duplicate that may have caused it remains, and the votes still differ. */
static struct evd_merge_conflict *conflict_after_split(const struct evd_merge *merge,
                                                       const struct evd_profile_summary *rest,
                                                       const struct evd_profile *profile) {
    const struct evd_study *primary = merge->primary;
    const struct evd_profile_summary *before = evd_screening_find(primary, profile->base.id);
    if (!has_merge_conflict(before, evd_screening_evaluate(before, profile, merge->arena))) return NULL;
    struct evd_merge_conflict conflict = {.inputs = evd_screening_evaluate(rest, profile, merge->arena)->inputs,
                                          .void_adjudication = before->merge_conflict->void_adjudication};
    for (size_t i = 0; i < before->merge_conflict->duplicates.count; i++)
        if (evd_uuids_contain(primary->aliases, before->merge_conflict->duplicates.items[i]))
            EVD_LIST_PUT(merge->arena, conflict.duplicates, NULL, &before->merge_conflict->duplicates.items[i]);
    bool voted[EVD_END_OF_verdict] = {false};
    for (size_t i = 0; i < rest->votes.count; i++)
        voted[rest->votes.items[i].verdict.value] = true;
    for (size_t i = 0; i < primary->superseded_votes.count; i++)
        if (evd_uuid_equal(primary->superseded_votes.items[i].profile, profile->base.id) &&
            !primary->superseded_votes.items[i].vote->cancels)
            voted[primary->superseded_votes.items[i].vote->verdict.value] = true;
    bool lasts = conflict.duplicates.count > 0 && voted[EVD_VERDICT_INCLUDE] && voted[EVD_VERDICT_EXCLUDE];
    return lasts ? evd_arena_copy(merge->arena, &conflict, sizeof conflict) : NULL;
}

static void merge_screening(struct evd_merge *merge, const struct evd_profile_summary *from,
                            const struct evd_profile *profile) {
    struct evd_profile_summary entry = *evd_screening_find(merge->primary, from->profile);
    for (size_t i = 0; i < from->votes.count; i++)
        offer_vote(merge, &entry, profile, &from->votes.items[i]);
    for (size_t i = 0; merge->carries_withdrawals && i < from->withdrawals.count; i++)
        offer_withdrawal(merge, &entry, &from->withdrawals.items[i]);
    if (entry.adjudication == NULL) {
        entry.adjudication = from->adjudication;
        entry.adjudicated_inputs = from->adjudicated_inputs;
        entry.adjudicators = from->adjudicators;
    }
    entry.merge_conflict = conflict_after_merge(merge, &entry, from, profile);
    entry.revealed |= from->revealed;
    store_screening(merge, &entry, profile);
}

static void split_screening(const struct evd_merge *merge, const struct evd_profile_summary *from,
                            const struct evd_profile *profile) {
    struct evd_profile_summary entry = *evd_screening_find(merge->primary, from->profile);
    for (size_t i = 0; i < from->votes.count; i++) {
        withdraw_vote(merge, &entry, &from->votes.items[i]);
        restore_withdrawal(merge, &entry, from->votes.items[i].reviewer);
    }
    for (size_t i = 0; i < from->withdrawals.count; i++) {
        remove_withdrawal(merge, &entry, &from->withdrawals.items[i]);
        restore_withdrawal(merge, &entry, from->withdrawals.items[i].reviewer);
    }
    const struct evd_merge_conflict *conflict = entry.merge_conflict;
    entry.merge_conflict = conflict_after_split(merge, &entry, profile);
    bool settled_the_merge = conflict != NULL && entry.merge_conflict == NULL && entry.adjudication != NULL &&
                             !evd_uuid_equal(entry.adjudication->decision, conflict->void_adjudication) &&
                             evd_uuids_match(entry.adjudicated_inputs, conflict->inputs);
    if (settled_the_merge || is_same_vote(entry.adjudication, from->adjudication)) {
        entry.adjudication = NULL;
        entry.adjudicated_inputs = entry.adjudicators = (struct evd_uuids){0};
    }
    entry.revealed &= evd_screening_has_begun(&entry);
    store_screening(merge, &entry, profile);
}

/* Studies. */

static void add_ids(struct evd_uuids *to, struct evd_uuids ids, struct evd_arena *arena) {
    for (size_t i = 0; i < ids.count; i++)
        if (!evd_uuids_contain(*to, ids.items[i])) EVD_LIST_PUT(arena, *to, NULL, &ids.items[i]);
}

static struct evd_outcome refuse_size(const struct evd_merge *merge) {
    const struct evd_study *study = merge->primary;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (study->aliases.count > EVD_LIMIT_STUDY_ALIASES)
        return evd_size_exceeded(merge->arena, EVD_LIMIT_STUDY_ALIASES, "duplicates of a study");
    if (study->open_in.count > EVD_LIMIT_BOUND_STAGES)
        return evd_size_exceeded(merge->arena, EVD_LIMIT_BOUND_STAGES, "stages with a study in an open batch");
    if (summary->forms.count > EVD_LIMIT_SUMMARY_FORMS || summary->profiles.count > EVD_LIMIT_SUMMARY_FORMS)
        return evd_size_exceeded(merge->arena, EVD_LIMIT_SUMMARY_FORMS, "forms or profiles on a study");
    bool fits = study->session_links.count <= EVD_LIMIT_SUMMARY_MEMBERS &&
                study->superseded_votes.count <= EVD_LIMIT_SUMMARY_MEMBERS &&
                merge->resolutions.count <= EVD_LIMIT_SUMMARY_MEMBERS;
    for (size_t i = 0; i < summary->forms.count; i++)
        fits &= summary->forms.items[i].members.count <= EVD_LIMIT_SUMMARY_MEMBERS;
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        fits &= entry->votes.count + entry->adjudicators.count <= EVD_LIMIT_SUMMARY_MEMBERS &&
                entry->withdrawals.count <= EVD_LIMIT_SUMMARY_MEMBERS;
    }
    return fits ? evd_ok() : evd_size_exceeded(merge->arena, EVD_LIMIT_SUMMARY_MEMBERS, "sessions or votes in a merge");
}

struct evd_outcome evd_merge_apply(struct evd_merge *merge) {
    struct evd_study *primary = merge->primary;
    const struct evd_study *duplicate = merge->duplicate;
    const struct evd_canonical_summary *summary = evd_summary_of(duplicate);
    EVD_LIST_PUT(merge->arena, primary->aliases, NULL, &duplicate->base.id);
    add_ids(&primary->aliases, duplicate->aliases, merge->arena);
    add_ids(&primary->open_in, duplicate->open_in, merge->arena);
    evd_steps_merge(primary, duplicate, merge->arena);
    for (size_t i = 0; i < merge->session_count; i++)
        if (evd_study_counts_session(duplicate, merge->sessions[i].head)) offer_session(merge, &merge->sessions[i]);
    summarise(merge, primary);
    for (size_t i = 0; i < summary->profiles.count; i++)
        merge_screening(merge, &summary->profiles.items[i], merge->profiles[i]);
    return refuse_size(merge);
}

void evd_merge_reverse(struct evd_merge *merge) {
    struct evd_study *primary = merge->primary;
    const struct evd_canonical_summary *summary = evd_summary_of(merge->duplicate);
    for (size_t i = primary->aliases.count; i-- > 0;)
        if (evd_study_covers(merge->duplicate, primary->aliases.items[i]))
            EVD_LIST_PUT(merge->arena, primary->aliases, &primary->aliases.items[i], NULL);
    evd_steps_split(merge->duplicate, merge->arena);
    unlink_sessions(merge);
    summarise(merge, primary);
    summarise(merge, merge->duplicate);
    for (size_t i = 0; i < summary->profiles.count; i++)
        split_screening(merge, &summary->profiles.items[i], merge->profiles[i]);
}

bool evd_study_has_external_data(const struct evd_study *study) {
    return study->external_decisions.count > 0 || study->external_values.count > 0;
}

bool evd_study_has_work(const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->profiles.count; i++)
        if (evd_screening_has_begun(&summary->profiles.items[i])) return true;
    return summary->forms.count > 0 || evd_study_has_external_data(study);
}

bool evd_study_has_gold(const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->tasks.count; i++)
        if (!evd_uuid_is_nil(summary->tasks.items[i].gold)) return true;
    return false;
}

static int rank_as_primary(const struct evd_study *study) {
    const struct evd_study_row row = evd_study_row_of(study);
    const bool criteria[] = {evd_study_has_external_data(study),
                             evd_study_has_gold(study),
                             evd_study_has_work(study),
                             study->title.size_bytes > 0,
                             study->pdf_relative_path.size_bytes > 0,
                             study->abstract.size_bytes > 0,
                             study->doi.size_bytes > 0};
    int rank = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(criteria); i++)
        rank = rank * 2 + criteria[i];
    return rank * (EVD_STUDY_FIELDS + 1) + evd_bits_count(evd_study_row_fields(&row));
}

bool evd_study_is_better_primary(const struct evd_study *a, const struct evd_study *b) {
    int lead = rank_as_primary(a) - rank_as_primary(b);
    if (lead != 0) return lead > 0;
    return a->added_at != b->added_at ? a->added_at < b->added_at : evd_uuid_compare(a->base.id, b->base.id) < 0;
}
