#include "evidenced/workflow/ranking_rows.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/history.h"

#include <assert.h>

enum { PREFETCHED_VOTES = 3 };

/* A correction keeps the time of the vote that it replaces. UINT64_MAX without a vote that counts. */
static evd_stamp first_vote_at(struct evd_call *call, const struct evd_profile *profile,
                               const struct evd_study *study) {
    const struct evd_profile_summary *entry = evd_screening_find(study, profile->base.id);
    evd_stamp first = UINT64_MAX;
    for (size_t i = 0; i < entry->votes.count; i++)
        for (evd_uuid id = entry->votes.items[i].decision; !evd_uuid_is_nil(id);) {
            const struct evd_decision *vote;
            EVD_WANT(call, DECISION, id, &vote);
            evd_reader_fetch(call);
            if (vote == NULL || vote->withdrawn || vote->profile_seq < profile->counted_from_seq) break;
            if (vote->base.stamp < first) first = vote->base.stamp;
            id = vote->previous;
        }
    return first;
}

static evd_stamp last_event_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study->base.id};
    const struct evd_scan scan = {
        .index = EVD_INDEX_events_of_study, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_study_event *const *events;
    for (size_t i = evd_reader_scan_all(call, scan, &events); i-- > 0;)
        if (events[i]->base.stamp <= stamp) return events[i]->base.stamp;
    return UINT64_MAX;
}

/* The primary then takes the alias's votes, so one unscreened record leaves at the merge. */
static bool is_merged_into_unscreened(struct evd_call *call, evd_uuid profile, const struct evd_study *study,
                                      evd_stamp stamp) {
    const struct evd_study *primary;
    if (!evd_study_is_merged(study)) return false;
    EVD_WANT(call, STUDY, study->removed->merged_into, &primary);
    evd_reader_fetch(call);
    return primary != NULL && evd_outcome_at(call, primary, profile, last_event_at(call, study, stamp) - 1) == NULL;
}

const struct evd_ranking_row *evd_ranking_rows_read(struct evd_call *call, const struct evd_stage_rules *rules,
                                                    const struct evd_study *const *studies, size_t count,
                                                    evd_stamp stamp) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_ranking_row *rows = EVD_NEW_ARRAY(arena, struct evd_ranking_row, count);
    const struct evd_decision *prefetched;
    evd_uuid profile = rules->settings->profile;
    assert(count * PREFETCHED_VOTES <= EVD_LIMIT_READ_KEYS);
    for (size_t i = 0; i < count; i++) {
        rows[i] = evd_ranking_row_of(rules, studies[i], arena);
        if (rows[i].left_at == 0) continue;
        const struct evd_profile_summary *entry = evd_screening_find(studies[i], profile);
        for (size_t at = 0; at < entry->votes.count && at < PREFETCHED_VOTES; at++)
            EVD_WANT(call, DECISION, entry->votes.items[at].decision, &prefetched);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if (rows[i].left_at == 0) continue;
        evd_stamp voted_at = first_vote_at(call, rules->profile, studies[i]);
        if (voted_at < rows[i].left_at && !is_merged_into_unscreened(call, profile, studies[i], stamp))
            rows[i].left_at = voted_at;
        if (rows[i].left_at == UINT64_MAX) rows[i].left_at = last_event_at(call, studies[i], stamp); /* not retrieved */
    }
    return rows;
}
