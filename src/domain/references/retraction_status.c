#include "evidenced/domain/references/retraction_status.h"

#include "evidenced/domain/references/listed_study.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/migrations/readers/retraction_dates.h"
#include "evidenced/records/list.h"

#include <assert.h>

struct evd_retraction_kind evd_retraction_kind_of(const struct evd_study *study) {
    const struct evd_retraction_kind *kind = study->retraction_kind;
    return kind != NULL && evd_text_equal(kind->mark, study->retraction) ? *kind : (struct evd_retraction_kind){0};
}

struct evd_retraction_status evd_retraction_status_at(const struct evd_study *study, int64_t then_ms) {
    for (size_t i = 0; i < study->former_retractions.count; i++) {
        struct evd_retraction_status status = study->former_retractions.items[i];
        if (status.until <= then_ms) continue;
        status.until = 0;
        return status;
    }
    return evd_retraction_status_of_fields(study, then_ms);
}

static bool are_equal(struct evd_retraction_status a, struct evd_retraction_status b) {
    return a.is_retracted == b.is_retracted && a.is_replaced == b.is_replaced && a.has_concern == b.has_concern &&
           evd_retraction_matches_equal(a.match, b.match);
}

/* Never the first, which has no start. */
static const struct evd_retraction_status *shortest_of(const struct evd_study *study) {
    const struct evd_retraction_status *all = study->former_retractions.items, *shortest = &all[1];
    for (const struct evd_retraction_status *each = &all[2]; each < all + study->former_retractions.count; each++)
        if (each->until - each[-1].until < shortest->until - shortest[-1].until) shortest = each;
    return shortest;
}

/* The time of a dropped status reads like the next one's, so the shortest goes. */
static void keep(struct evd_study *study, struct evd_retraction_status status, int64_t until_ms,
                 struct evd_arena *arena) {
    assert(study->former_retractions.count <= EVD_LIMIT_RETRACTION_CHANGES);
    if (study->former_retractions.count == EVD_LIMIT_RETRACTION_CHANGES)
        EVD_LIST_PUT(arena, study->former_retractions, shortest_of(study), NULL);
    status.until = until_ms;
    EVD_LIST_PUT(arena, study->former_retractions, NULL, &status);
}

/* The times of an earlier release say nothing once the fields that they date have changed. */
static void keep_dated_changes(struct evd_study *study, const struct evd_study *before, int64_t now_ms,
                               struct evd_arena *arena) {
    for (int64_t at = evd_retraction_next_dated_change(before, 0, now_ms); at < now_ms;
         at = evd_retraction_next_dated_change(before, at, now_ms)) {
        const size_t count = study->former_retractions.count;
        const struct evd_retraction_status status = evd_retraction_status_of_fields(before, at - 1);
        if (count > 0 && study->former_retractions.items[count - 1].until >= at) continue;
        if (!are_equal(status, evd_retraction_status_of_fields(before, at))) keep(study, status, at, arena);
    }
}

static void note_confirmation(struct evd_study *study, const struct evd_retraction_match *match,
                              struct evd_arena *arena) {
    if (match == NULL || !evd_text_equal(match->mark, study->retraction)) return;
    const struct evd_retraction_kind kind = {
        .mark = match->mark, .is_replaced = match->is_replaced, .is_by_title = true};
    study->retraction_kind = evd_arena_copy(arena, &kind, sizeof kind);
}

void evd_study_note_retraction(struct evd_study *study, const struct evd_study *before, evd_stamp stamp,
                               struct evd_arena *arena) {
    const int64_t now_ms = evd_stamp_ms(stamp);
    assert(stamp != 0); /* it is set before derive */
    note_confirmation(study, before->retraction_match, arena);
    const struct evd_retraction_status was = evd_retraction_status_of_fields(before, INT64_MAX),
                                       is = evd_retraction_status_of_fields(study, INT64_MAX);
    if (are_equal(was, is)) return;
    keep_dated_changes(study, before, now_ms, arena);
    keep(study, was, now_ms, arena);
    if (is.is_retracted && !was.is_retracted) study->retracted_at = now_ms;
}
