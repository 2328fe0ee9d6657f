#include "evidenced/domain/screening/review_step.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

#include <assert.h>

enum { MOST_REQUESTS = 16 };

/* The rules. */

struct evd_review_step evd_screening_step_with(const struct evd_study *study, evd_uuid profile,
                                               const struct evd_screening_outcome *outcome, evd_uuid own_vote) {
    return (struct evd_review_step){.kind = EVD_SLOT_PROFILE,
                                    .scope = profile,
                                    .study = study,
                                    .is_open = outcome == NULL || outcome->final.value == EVD_SCREENING_PENDING,
                                    .is_handed_in = outcome != NULL && evd_uuids_contain(outcome->inputs, own_vote)};
}

struct evd_review_step evd_screening_step(const struct evd_membership *viewer, const struct evd_study *study,
                                          evd_uuid profile, const struct evd_screening_outcome *outcome) {
    const struct evd_vote *own = evd_screening_vote(evd_screening_find(study, profile), viewer->investigator);
    return evd_screening_step_with(study, profile, outcome, own == NULL ? evd_uuid_nil() : own->decision);
}

struct evd_review_step evd_form_step_with(const struct evd_study *study, evd_uuid form, evd_uuid viewer,
                                          struct evd_own_session own) {
    assert(!evd_uuid_is_nil(viewer) && !(own.is_unfinished && own.counts));
    const bool owes = own.counts && own.lacks_additions;
    const bool is_requested = evd_step_was_requested_at(study, form, viewer, own.stamp);
    const bool awaits_viewer = owes || own.is_unfinished || is_requested;
    return (struct evd_review_step){.kind = EVD_SLOT_FORM,
                                    .scope = form,
                                    .study = study,
                                    .is_open = awaits_viewer || !evd_step_was_ready_at(study, form, own.stamp),
                                    .is_handed_in = own.counts && !owes};
}

struct evd_review_step evd_form_step(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form,
                                     enum evd_held_answers held) {
    const struct evd_summary_member *member = evd_task_reviewer(study, form, viewer->investigator);
    const struct evd_own_session own = {.stamp = UINT64_MAX,
                                        .is_unfinished = member->state.value == EVD_SESSION_SAVED_INCOMPLETE,
                                        .counts = member->state.value == EVD_SESSION_COMPLETED &&
                                                  evd_standing_qualifies((enum evd_standing)member->standing.value),
                                        .lacks_additions =
                                            held == EVD_ANY_ANSWERS && evd_member_owes_additions(member)};
    return evd_form_step_with(study, form, viewer->investigator, own);
}

/* When a review was requested. */

/* Nil if none is requested now. */
static evd_uuid requested_of(const struct evd_study *study, evd_uuid form) {
    const struct evd_requested_review *review = evd_task_find(study, form)->review;
    return review == NULL ? evd_uuid_nil() : review->reviewer;
}

static const struct evd_request_period *open_request(const struct evd_step_history *step) {
    if (step == NULL || step->requests.count == 0) return NULL;
    const struct evd_request_period *last = &step->requests.items[step->requests.count - 1];
    return last->until == 0 ? last : NULL;
}

static evd_uuid recorded_request(const struct evd_step_history *step) {
    const struct evd_request_period *open = open_request(step);
    return open == NULL ? evd_uuid_nil() : open->reviewer;
}

/* Dropping the oldest period would show what it hid, so the two oldest become one that counts for everybody. */
static void join_oldest_requests(struct evd_step_history *step, struct evd_arena *arena) {
    const struct evd_request_period *oldest = step->requests.items;
    const struct evd_request_period joined = {.from = oldest[0].from < oldest[1].from ? oldest[0].from : oldest[1].from,
                                              .until = oldest[1].until};
    EVD_LIST_PUT(arena, step->requests, &oldest[1], &joined);
    EVD_LIST_PUT(arena, step->requests, step->requests.items, NULL);
}

/* Ends the open period, if there is one, and begins one for `reviewer` unless that is nil. */
static void switch_request(struct evd_step_history *step, evd_stamp until, evd_uuid reviewer, evd_stamp from,
                           struct evd_arena *arena) {
    const struct evd_request_period *open = open_request(step), next = {.reviewer = reviewer, .from = from};
    if (open != NULL) {
        const struct evd_request_period ended = {.reviewer = open->reviewer, .from = open->from, .until = until};
        EVD_LIST_PUT(arena, step->requests, open, &ended);
    }
    if (!evd_uuid_is_nil(reviewer)) EVD_LIST_PUT(arena, step->requests, NULL, &next);
    if (step->requests.count > MOST_REQUESTS) join_oldest_requests(step, arena);
}

static void note_request(struct evd_study *study, const struct evd_study *before, evd_uuid form, evd_stamp now,
                         struct evd_arena *arena) {
    const evd_uuid recorded = recorded_request(evd_step_history_find(study, form)),
                   earlier = requested_of(before, form), later = requested_of(study, form);
    if (evd_uuid_equal(recorded, earlier) && evd_uuid_equal(earlier, later)) return;
    struct evd_step_history step = evd_step_history_of(study, form, arena);
    /* An older release changed the request, at the latest with its last write. */
    if (!evd_uuid_equal(recorded, earlier)) switch_request(&step, before->base.stamp, earlier, EVD_NOT_RECORDED, arena);
    if (!evd_uuid_equal(earlier, later)) switch_request(&step, now, later, now, arena);
    evd_step_history_store(study, &step, arena);
}

static bool is_of(evd_uuid reviewer, evd_uuid person) {
    return evd_uuid_is_nil(reviewer) || evd_uuid_is_nil(person) || evd_uuid_equal(reviewer, person);
}

bool evd_step_was_requested_at(const struct evd_study *study, evd_uuid form, evd_uuid person, evd_stamp stamp) {
    const struct evd_step_history *step = evd_step_history_find(study, form);
    const evd_uuid present = requested_of(study, form);
    const bool is_requested = !evd_uuid_is_nil(present) && is_of(present, person),
               is_recorded = evd_uuid_equal(recorded_request(step), present);
    if (stamp == UINT64_MAX || (is_requested && !is_recorded)) return is_requested;
    for (size_t i = 0; step != NULL && i < step->requests.count; i++) {
        const struct evd_request_period *period = &step->requests.items[i];
        const evd_stamp until = period->until != 0 ? period->until : is_recorded ? UINT64_MAX : study->base.stamp;
        if (is_of(period->reviewer, person) && period->from <= stamp && stamp < until) return true;
    }
    return false;
}

/* When a form had its target of reviews. */

static bool is_ready(const struct evd_study *study, evd_uuid form) {
    const struct evd_form_summary *entry = evd_summary_find(evd_summary_of(study), form);
    return entry != NULL && entry->ready;
}

static void note_readiness(struct evd_study *study, evd_uuid form, evd_stamp now, struct evd_arena *arena) {
    struct evd_step_history step = evd_step_history_of(study, form, arena);
    const struct evd_ready_period *last = step.ready.count == 0 ? NULL : &step.ready.items[step.ready.count - 1];
    struct evd_ready_period period = {.from = now};
    if (last != NULL && last->until != 0) last = NULL;
    if (!is_ready(study, form))
        period = (struct evd_ready_period){.from = last == NULL ? EVD_NOT_RECORDED : last->from, .until = now};
    EVD_LIST_PUT(arena, step.ready, last, &period);
    if (step.ready.count > EVD_LIMIT_READY_PERIODS) EVD_LIST_PUT(arena, step.ready, step.ready.items, NULL);
    evd_step_history_store(study, &step, arena);
}

bool evd_step_was_ready_at(const struct evd_study *study, evd_uuid form, evd_stamp stamp) {
    const struct evd_step_history *step = evd_step_history_find(study, form);
    if (stamp == UINT64_MAX || step == NULL || step->ready.count == 0) return is_ready(study, form);
    for (const struct evd_ready_period *at = step->ready.items; at < step->ready.items + step->ready.count; at++)
        if (at->from <= stamp && (at->until == 0 || stamp < at->until)) return true;
    return false;
}

bool evd_step_was_ever_ready(const struct evd_study *study, evd_uuid form) {
    const struct evd_step_history *step = evd_step_history_find(study, form);
    return is_ready(study, form) || (step != NULL && step->ready.count > 0);
}

/* What a command changed. */

void evd_steps_note_changes(struct evd_study *study, const struct evd_study *before, evd_stamp now,
                            struct evd_arena *arena) {
    for (size_t i = 0; i < study->steps.count; i++) {
        struct evd_step_history step = study->steps.items[i];
        if (!step.is_joined || step.joined_at != 0) continue;
        step.joined_at = now;
        evd_step_history_store(study, &step, arena);
    }
    const struct evd_canonical_summary *earlier = evd_summary_of(before), *later = evd_summary_of(study);
    for (size_t i = 0; i < earlier->forms.count; i++)
        if (earlier->forms.items[i].ready && !is_ready(study, earlier->forms.items[i].form))
            note_readiness(study, earlier->forms.items[i].form, now, arena);
    for (size_t i = 0; i < later->forms.count; i++)
        if (later->forms.items[i].ready && !is_ready(before, later->forms.items[i].form))
            note_readiness(study, later->forms.items[i].form, now, arena);
    for (size_t i = 0; i < later->tasks.count; i++)
        note_request(study, before, later->tasks.items[i].form, now, arena);
}
