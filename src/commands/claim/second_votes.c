#include "commands/claim/second_votes.h"

enum { FIRST_PAGE = 8, LARGEST_PAGE = 128 };

struct evd_second_vote_walk {
    struct evd_value stage, voter; /* what `scan` points to */
    struct evd_scan scan;          /* of the next page */
    const struct evd_pool_entry *const *entries;
    size_t at, count;
    size_t deferred; /* how many of the next entries to leave to other reviewers */
    bool is_wrapped, is_at_index_end;
};

struct evd_second_vote_walk *evd_second_vote_walk_new(struct evd_call *call, const struct evd_stage_rules *rules,
                                                      evd_uuid seed) {
    if (!rules->settings->second_votes_first || !evd_pool_is_indexed(rules)) return NULL;
    struct evd_second_vote_walk *walk = EVD_NEW(evd_call_arena(call), struct evd_second_vote_walk);
    walk->stage = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = rules->stage->base.id};
    walk->voter = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->caller};
    walk->scan = (struct evd_scan){.index = EVD_INDEX_second_votes,
                                   .equal = &walk->stage,
                                   .equal_count = 1,
                                   .after = &walk->voter,
                                   .limit = FIRST_PAGE};
    memset(&walk->scan.after_id, UINT8_MAX, sizeof walk->scan.after_id);
    walk->deferred = evd_pool_deferral(call, seed);
    return walk;
}

static void read_page(struct evd_call *call, struct evd_second_vote_walk *walk) {
    if (walk->is_at_index_end) {
        walk->is_wrapped = true;
        walk->scan.after = NULL;
    }
    evd_reader_scan(call, &walk->scan, &walk->entries, &walk->count);
    walk->at = 0;
    walk->is_at_index_end = walk->count < walk->scan.limit;
    if (walk->is_at_index_end) return;
    const struct evd_pool_entry *last = walk->entries[walk->count - 1];
    walk->voter.uuid = last->first_voter;
    walk->scan.after = &walk->voter;
    walk->scan.after_id = last->base.id;
    if (walk->scan.limit < LARGEST_PAGE) walk->scan.limit *= 4;
}

const struct evd_pool_entry *evd_second_vote_walk_next(struct evd_call *call, struct evd_second_vote_walk *walk) {
    while (walk != NULL) {
        if (walk->at == walk->count) {
            if (walk->is_wrapped && walk->is_at_index_end) break;
            read_page(call, walk);
            continue;
        }
        const struct evd_pool_entry *entry = walk->entries[walk->at];
        if (walk->is_wrapped && evd_uuid_compare(entry->first_voter, call->caller) >= 0) break;
        walk->at++;
        if (walk->deferred == 0) return entry;
        walk->deferred--;
    }
    return NULL;
}
