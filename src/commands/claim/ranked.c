#include "commands/claim/ranked.h"

#include "evidenced/domain/screening/ranking.h"

enum { FIRST_PAGE = 4, LARGEST_PAGE = 64 };

struct evd_ranked_walk {
    const struct evd_stage_rules *rules;
    const struct evd_ranking_head *head;
    bool includes_skipped;
    size_t passed;   /* how many candidates of the head were visited */
    size_t deferred; /* how many of the next candidates to leave to other reviewers */
    const struct evd_pool_entry *entries[LARGEST_PAGE];
    size_t at, count, limit;
};

struct evd_ranked_walk *evd_ranked_walk_new(struct evd_call *call, const struct evd_stage_rules *rules,
                                            bool includes_skipped, evd_uuid seed) {
    if (!evd_ranking_is_on(rules->settings)) return NULL;
    struct evd_ranked_walk *walk = EVD_NEW(evd_call_arena(call), struct evd_ranked_walk);
    *walk = (struct evd_ranked_walk){.rules = rules, .includes_skipped = includes_skipped, .limit = FIRST_PAGE};
    walk->deferred = evd_pool_deferral(call, seed);
    EVD_WANT(call, RANKING_HEAD, rules->settings->stage, &walk->head);
    return walk;
}

/* The next study of the ranking for the caller. Returns false at the end of the ranking's head. */
static bool next_candidate(const struct evd_call *call, struct evd_ranked_walk *walk, evd_uuid *ret_study) {
    struct evd_ranking_candidate candidate;
    while (walk->head != NULL && walk->passed < walk->head->candidates.size_bytes / sizeof candidate) {
        memcpy(&candidate, walk->head->candidates.bytes + walk->passed++ * sizeof candidate, sizeof candidate);
        if (!walk->includes_skipped && evd_uuid_equal(candidate.not_for, call->caller)) continue;
        if (walk->deferred == 0) {
            *ret_study = candidate.study;
            return true;
        }
        walk->deferred--;
    }
    return false;
}

static void read_page(struct evd_call *call, struct evd_ranked_walk *walk) {
    const struct evd_study *studies[LARGEST_PAGE] = {0};
    bool is_filled = evd_pool_is_filled(walk->rules);
    evd_uuid study;
    evd_reader_fetch(call);
    for (walk->at = walk->count = 0; walk->count < walk->limit && next_candidate(call, walk, &study); walk->count++) {
        if (is_filled)
            EVD_WANT(call, POOL_ENTRY, evd_pool_entry_id(walk->rules->settings->stage, study),
                     &walk->entries[walk->count]);
        else
            EVD_WANT(call, STUDY, study, &studies[walk->count]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < walk->count && !is_filled; i++)
        walk->entries[i] = studies[i] == NULL ? NULL : evd_pool_entry_of(walk->rules, studies[i], evd_call_arena(call));
    if (walk->limit < LARGEST_PAGE) walk->limit *= 4;
}

const struct evd_pool_entry *evd_ranked_walk_next(struct evd_call *call, struct evd_ranked_walk *walk) {
    while (walk != NULL) {
        if (walk->at == walk->count) read_page(call, walk);
        if (walk->count == 0) break;
        const struct evd_pool_entry *entry = walk->entries[walk->at++];
        if (entry != NULL) return entry;
    }
    return NULL;
}

void evd_claim_mark_drawn(struct evd_call *call, const struct evd_ranked_walk *walk, struct evd_slot slot,
                          struct evd_study *study) {
    if (slot.kind != EVD_SLOT_PROFILE || walk == NULL || walk->head == NULL || walk->head->is_unranked) return;
    if (walk->rules->settings->closure != NULL) return; /* the stopping test samples no study set aside by a closure */
    struct evd_claim claim = *evd_claim_find(study, evd_slot_scope(slot), call->caller);
    claim.is_drawn |= claim.claimed_at == call->now_ms; /* an older claim was only resumed */
    evd_claim_put(study, &claim, evd_call_arena(call));
}
