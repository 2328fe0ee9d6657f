#include "evidenced/workflow/tasks.h"

#include "evidenced/domain/reconciliation/extraction.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/writes.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/history.h"

#include <assert.h>

static void notice_changes(struct evd_call *call, const struct evd_study_update *update, evd_uuid form) {
    const struct evd_gold_task *task = evd_task_find(update->study, form);
    evd_uuid study = update->study->base.id;
    if (task->claim != NULL &&
        !evd_uuid_equal(evd_task_fingerprint(update->before, form), evd_task_fingerprint(update->study, form)))
        evd_notify_next_day(call, EVD_TASK_NOTICE(INPUTS_CHANGED, study, form), task->claim->editor);
    if (!evd_task_review_is_returned(update->study, form)) return;
    if (task->review->after_seq == 0) /* no notice for a successor, who returns many studies */
        evd_notify_next_day(call, EVD_TASK_NOTICE(REVIEW_RETURNED, study, form), task->review->requested_by);
    evd_task_change(update->study, form, evd_call_arena(call))->review = NULL;
}

static const struct evd_task_entry *stored_entry(const struct evd_study_update *update, evd_uuid form) {
    const struct evd_form_summary *before = evd_summary_find(update->before->summary, form);
    return before == NULL ? NULL : update->task_entries[before - update->before->summary->forms.items];
}

void evd_tasks_update(struct evd_call *call, const struct evd_study_update *update) {
    const struct evd_canonical_summary *summary = evd_summary_of(update->study);
    for (size_t i = 0; update->workflow->count > 0 && i < summary->forms.count; i++) {
        evd_uuid form = summary->forms.items[i].form;
        notice_changes(call, update, form);
        const struct evd_task_entry *stored = stored_entry(update, form);
        struct evd_task_entry *entry = evd_task_entry_of(update->study, form, evd_call_arena(call));
        if (evd_task_entry_matches(stored, entry)) continue;
        if (entry == NULL) {
            EVD_DELETE_RECORD(call, task_entry, stored);
            continue;
        }
        if (stored != NULL) entry->base = stored->base;
        EVD_PUT_RECORD(call, task_entry, entry);
    }
}

struct sessions {
    const struct evd_form_session **items;
    size_t count;
};

static struct sessions read_qualifying(struct evd_call *call, const struct evd_study *study, evd_uuid form) {
    const struct evd_form_summary *entry = evd_summary_find(study->summary, form);
    size_t count = entry == NULL ? 0 : entry->members.count;
    struct sessions sessions = {.items = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session *, count)};
    for (size_t i = 0; i < count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        if (evd_standing_qualifies((enum evd_standing)member->standing.value))
            EVD_WANT(call, FORM_SESSION, evd_study_session_id(study, form, member->reviewer), &sessions.items[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (sessions.items[i] != NULL) sessions.items[sessions.count++] = sessions.items[i];
    return sessions;
}

int64_t evd_additions_under_way_read(struct evd_call *call, const struct evd_study *study, evd_uuid form) {
    if (!evd_task_awaits_additions(study, form)) return 0;
    const struct evd_form *head;
    EVD_WANT(call, FORM, form, &head);
    const struct sessions sessions = read_qualifying(call, study, form);
    return head == NULL
               ? 0
               : evd_additions_under_way(head, sessions.items, sessions.count, evd_task_successor(study, form));
}

static const struct evd_gold_snapshot *read_gold(struct evd_call *call, const struct evd_study *study, evd_uuid form) {
    const struct evd_gold_snapshot *gold;
    EVD_WANT(call, GOLD_SNAPSHOT, evd_task_find(study, form)->gold, &gold);
    evd_reader_fetch(call);
    return gold;
}

/*
 * The session's last Complete on a form version before `form_version_seq`, or a later one if it is in `taken`, the
 * inputs of the gold. Nil if there is none, or if it no longer counts: it was withdrawn, or is older than the form's
 * policies allow.
 */
static evd_uuid read_candidate_before(struct evd_call *call, const struct evd_form_session *session,
                                      int64_t form_version_seq, struct evd_uuids taken) {
    if (session->pinned_form_version < form_version_seq)
        return evd_candidate_version(session->current_version, session->repeats);
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = session->base.id};
    const struct evd_scan scan = {
        .index = EVD_INDEX_versions_of_session, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_form_session_version *const *versions;
    const struct evd_form *form;
    EVD_WANT(call, FORM, session->form, &form);
    evd_reader_fetch(call);
    assert(form != NULL); /* its additions are under way */
    const int64_t oldest_seq = evd_oldest_counted_seq(form->policies.items, form->policies.count);
    for (size_t i = evd_reader_scan_all(call, scan, &versions); i-- > 0;) {
        if (evd_version_withdraws(versions[i]) || versions[i]->form_version_seq < oldest_seq) break;
        if (versions[i]->kind.value != EVD_VERSION_COMPLETE) continue;
        const evd_uuid candidate = evd_candidate_version(versions[i]->base.id, versions[i]->repeats);
        if (versions[i]->form_version_seq < form_version_seq || evd_uuids_contain(taken, candidate)) return candidate;
    }
    return evd_uuid_nil();
}

struct evd_uuids evd_task_inputs_read(struct evd_call *call, const struct evd_study *study, evd_uuid form) {
    int64_t added_in = evd_additions_under_way_read(call, study, form);
    if (added_in == 0) added_in = INT64_MAX;
    const struct evd_gold_snapshot *gold = added_in == INT64_MAX ? NULL : read_gold(call, study, form);
    struct evd_uuids taken = {0};
    if (gold != NULL) taken = gold->inputs;
    const struct sessions sessions = read_qualifying(call, study, form);
    struct evd_uuids inputs = {EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, sessions.count + 1), 0};
    for (size_t i = 0; i < sessions.count; i++) {
        const evd_uuid candidate = read_candidate_before(call, sessions.items[i], added_in, taken);
        if (!evd_uuid_is_nil(candidate)) inputs.items[inputs.count++] = candidate;
    }
    evd_uuids_sort(inputs);
    return inputs;
}

struct evd_gold_inputs evd_gold_inputs_read(struct evd_call *call, const struct evd_gold_snapshot *gold) {
    struct evd_gold_inputs inputs = {
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session_version *, gold->inputs.count), 0};
    for (size_t i = 0; i < gold->inputs.count; i++)
        EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[i], &inputs.items[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < gold->inputs.count; i++)
        if (inputs.items[i] != NULL) inputs.items[inputs.count++] = inputs.items[i];
    return inputs;
}

struct evd_comparison evd_comparison_read(struct evd_call *call, const struct evd_form *form) {
    struct evd_comparison comparison = {.history = evd_form_history_read(call, form),
                                        .mapped_seq = form->published_seq,
                                        .rules = EVD_RULES_CURRENT,
                                        .by_duty = true};
    const struct evd_form_version *published;
    if (form->published_seq <= 1) return comparison;
    /* Compiles the version itself, because an attempt may borrow only a few definitions from the cache. */
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form->base.id, form->published_seq),
             &published);
    evd_reader_fetch(call);
    if (published != NULL) comparison.published = evd_definition_compile(published, evd_call_arena(call));
    return comparison;
}

/*
 * The study's gold or, after a retraction, the gold that was retracted, because a reopened task may keep its choices.
 */
static const struct evd_gold_snapshot *read_last_gold(struct evd_call *call, const struct evd_study *study,
                                                      evd_uuid form) {
    const struct evd_gold_snapshot *gold;
    EVD_WANT(call, GOLD_SNAPSHOT, evd_task_find(study, form)->retraction, &gold);
    evd_reader_fetch(call);
    if (gold == NULL) return read_gold(call, study, form);
    EVD_WANT(call, GOLD_SNAPSHOT, gold->previous, &gold);
    evd_reader_fetch(call);
    return gold;
}

int64_t evd_reconciled_seq_read(struct evd_call *call, const struct evd_study *study, const struct evd_form *form) {
    const struct evd_gold_snapshot *gold = form->published_seq <= 1 ? NULL : read_last_gold(call, study, form->base.id);
    if (gold == NULL || gold->form_version <= 1) return 0;
    return evd_gold_reconciled_seq(gold, evd_gold_inputs_read(call, gold));
}

struct evd_comparison evd_task_comparison_read(struct evd_call *call, const struct evd_study *study,
                                               const struct evd_form *form) {
    struct evd_comparison comparison = evd_comparison_read(call, form);
    comparison.reconciled_seq = evd_reconciled_seq_read(call, study, form);
    comparison.awaits_successor = evd_task_successor(study, form->base.id) != NULL;
    return comparison;
}

/*
 * Reads the session versions, and requests their pin maps for the next fetch. Sets *ret_newest to the one with the
 * newest form version, or to NULL.
 */
static struct evd_outcome want_candidates(struct evd_call *call, struct evd_uuids inputs,
                                          const struct evd_form_session_version **versions, struct evd_answers *answers,
                                          const struct evd_form_session_version **ret_newest) {
    const struct evd_form_session_version *newest = NULL;
    int64_t total = 0;
    for (size_t i = 0; i < inputs.count; i++)
        EVD_WANT(call, FORM_SESSION_VERSION, inputs.items[i], &versions[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < inputs.count; i++) {
        if (versions[i] == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
        if (newest == NULL || versions[i]->form_version_seq > newest->form_version_seq) newest = versions[i];
        total += versions[i]->pin_count;
        if (total > EVD_LIMIT_COMPARED_ANSWERS)
            return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_COMPARED_ANSWERS, "answers in a comparison");
        EVD_WANT(call, PIN_MAP, inputs.items[i], &answers[i].map);
    }
    *ret_newest = newest;
    return evd_ok();
}

static void want_pinned(struct evd_call *call, struct evd_comparison *comparison,
                        const struct evd_form_session_version *newest) {
    const evd_uuid pinned = comparison->reconciled_seq > newest->form_version_seq
                                ? evd_form_version_id(call->ids.project, newest->form, comparison->reconciled_seq)
                                : newest->form_version;
    if (comparison->pinned == NULL || !evd_uuid_equal(evd_definition_version(comparison->pinned)->base.id, pinned))
        evd_reader_want_definition(call, pinned, &comparison->pinned);
}

/* With `needs_pinned`, also reads the form definition that the candidates are compared under. */
static struct evd_outcome read_candidates(struct evd_call *call, struct evd_uuids inputs, bool needs_pinned,
                                          struct evd_comparison *comparison) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form_session_version **versions = EVD_NEW_ARRAY(arena, const struct evd_form_session_version *,
                                                                     inputs.count),
                                          *newest = NULL;
    struct evd_answers *answers = EVD_NEW_ARRAY(arena, struct evd_answers, inputs.count);
    comparison->candidate_count = 0;
    const struct evd_outcome outcome = want_candidates(call, inputs, versions, answers, &newest);
    if (outcome.code != EVD_OK || newest == NULL) return outcome;
    if (needs_pinned) want_pinned(call, comparison, newest);
    evd_reader_fetch(call);
    if (needs_pinned && comparison->pinned == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    comparison->task = evd_task_id(newest->study, newest->form);
    comparison->candidates = EVD_NEW_ARRAY(arena, struct evd_candidate, inputs.count);
    for (size_t i = 0; i < inputs.count; i++) {
        evd_answers_read(call, &answers[i]);
        if (answers[i].map == NULL || !evd_answers_are_whole(&answers[i])) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
        comparison->candidates[comparison->candidate_count++] =
            (struct evd_candidate){.author = versions[i]->author,
                                   .form_version_seq = versions[i]->form_version_seq,
                                   .coverage = evd_coverage_of(versions[i]),
                                   .revisions = answers[i].revisions,
                                   .count = answers[i].pins.count,
                                   .has_arm_sizes = versions[i]->has_arm_sizes};
    }
    return evd_ok();
}

struct evd_outcome evd_candidates_load(struct evd_call *call, struct evd_uuids inputs,
                                       struct evd_comparison *comparison) {
    return read_candidates(call, inputs, false, comparison);
}

/* Compiles the version itself, because an attempt may borrow only a few definitions from the cache. */
static void read_version(struct evd_call *call, struct evd_comparison *comparison, int64_t seq) {
    const struct evd_form_version *newest = evd_definition_version(comparison->definition), *version;
    if (seq == 0 || seq >= newest->seq) return;
    for (size_t i = 0; i < comparison->versions.count; i++)
        if (evd_definition_version(comparison->versions.items[i])->seq == seq) return;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, newest->form, seq), &version);
    evd_reader_fetch(call);
    if (version == NULL) return;
    const struct evd_definition *definition = evd_definition_compile(version, evd_call_arena(call));
    comparison->versions.items = evd_list_put(evd_call_arena(call), comparison->versions.items,
                                              &comparison->versions.count, sizeof(void *), NULL, &definition);
}

void evd_comparison_versions_read(struct evd_call *call, struct evd_comparison *comparison,
                                  const struct evd_candidate *candidates, size_t count) {
    for (size_t i = 0; i < count; i++) {
        read_version(call, comparison, candidates[i].coverage.after_seq);
        read_version(call, comparison, candidates[i].coverage.sought_seq);
    }
}

void evd_comparison_define(struct evd_call *call, struct evd_comparison *comparison,
                           const struct evd_definition *definition) {
    comparison->definition = definition;
    evd_old_candidates_read(comparison, definition, evd_call_arena(call));
    comparison->versions = (struct evd_form_versions){0};
    if (comparison->by_duty || evd_comparison_has_partial_load(comparison))
        evd_comparison_versions_read(call, comparison, comparison->candidates, comparison->candidate_count);
}

struct evd_outcome evd_candidates_read(struct evd_call *call, struct evd_uuids inputs,
                                       struct evd_comparison *comparison) {
    const struct evd_outcome outcome = read_candidates(call, inputs, true, comparison);
    if (outcome.code != EVD_OK || inputs.count == 0) return outcome;
    evd_comparison_define(call, comparison, evd_comparison_definition(comparison, evd_call_arena(call)));
    return evd_outcome_of(evd_definition_is_renderable(comparison->definition) ? EVD_OK
                                                                               : EVD_FORM_VERSION_NOT_RENDERABLE);
}
