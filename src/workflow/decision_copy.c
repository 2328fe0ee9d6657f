#include "evidenced/workflow/decision_copy.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/deep_copy.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/copy.h"
#include "evidenced/runtime/result_cache.h"

/* Each vote of a study beyond PREFETCHED_VOTES costs its reader a store call. */
enum { PREFETCHED_VOTES = 8, EXPECTED_DECISIONS = 16384 };

/* Walks want decisions in nearly the same order. Following it saves the cache misses of a lookup in a large map. */
struct kept_decision {
    struct evd_decision *decision;
    const struct kept_decision *next; /* in the walk that made the copy */
};

struct evd_decision_copy {
    struct evd_call *call;
    evd_uuid id, profile;
    const struct evd_uuid_map *kept; /* struct kept_decision by id; NULL after a miss */
    const struct kept_decision *expected;
    struct evd_cached_part *part; /* NULL unless the copy is being made */
    struct evd_uuid_map *made;
    struct kept_decision *last_made;
};

struct evd_decision_copy *evd_decision_copy_new(struct evd_call *call, evd_uuid walk, evd_uuid profile,
                                                struct evd_arena *arena) {
    struct evd_decision_copy *copy = EVD_NEW(arena, struct evd_decision_copy);
    *copy =
        (struct evd_decision_copy){.call = call, .id = evd_made_id("decisions", walk, profile, 0), .profile = profile};
    if (evd_uuid_is_nil(walk)) return copy;
    copy->kept = evd_cached_part_borrow(call, copy->id, arena);
    if (copy->kept != NULL) return copy;
    copy->part = evd_cached_part_new(call, arena);
    copy->made = EVD_NEW(evd_cached_part_arena(copy->part), struct evd_uuid_map);
    evd_uuid_map_init(copy->made, evd_cached_part_arena(copy->part), EXPECTED_DECISIONS);
    return copy;
}

static struct evd_decision *find_kept(struct evd_decision_copy *copy, evd_uuid id) {
    if (copy->kept == NULL || evd_uuid_is_nil(id)) return NULL;
    const struct kept_decision *kept = copy->expected;
    if (kept == NULL || !evd_uuid_equal(kept->decision->base.id, id)) kept = evd_uuid_map_get(copy->kept, id);
    if (kept == NULL) return NULL;
    copy->expected = kept->next;
    return kept->decision;
}

static void want(struct evd_decision_copy *copy, evd_uuid id, const struct evd_decision **slot) {
    struct evd_decision *kept = find_kept(copy, id);
    if (kept != NULL) evd_reader_offer(copy->call, EVD_IN_DECISION, &kept->base);
    EVD_WANT(copy->call, DECISION, id, slot);
}

/* A copy that is cut short is still of use. */
static void keep(struct evd_decision_copy *copy, const struct evd_decision *decision) {
    if (copy->part == NULL || !evd_cached_part_may_grow(copy->part)) return;
    struct kept_decision *kept = EVD_NEW(copy->made->arena, struct kept_decision);
    kept->decision = evd_deep_copy(&evd_type_decision, decision, copy->made->arena);
    evd_uuid_map_put(copy->made, decision->base.id, kept);
    if (copy->last_made != NULL) copy->last_made->next = kept;
    copy->last_made = kept;
}

void evd_decision_copy_prefetch(struct evd_decision_copy *copy, const struct evd_study *const *studies, size_t count) {
    struct evd_arena *arena = evd_call_arena(copy->call);
    const struct evd_decision **votes =
        EVD_NEW_ARRAY(arena, const struct evd_decision *, count *(PREFETCHED_VOTES + 1));
    size_t wanted = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_profile_summary *entry = evd_screening_find(studies[i], copy->profile);
        const struct evd_uuids rated = evd_screening_rated_decisions(entry, arena);
        for (size_t at = 0; at < rated.count && at < PREFETCHED_VOTES; at++)
            want(copy, rated.items[at], &votes[wanted++]);
        if (entry->adjudication != NULL) want(copy, entry->adjudication->decision, &votes[wanted++]);
    }
    while (wanted > 0) {
        const size_t fetched = wanted;
        evd_reader_fetch(copy->call);
        wanted = 0;
        for (size_t i = 0; i < fetched; i++) {
            const struct evd_decision *vote = votes[i];
            if (vote == NULL) continue;
            keep(copy, vote);
            want(copy, vote->previous, &votes[wanted++]);
        }
    }
}

void evd_decision_copy_finish(struct evd_decision_copy *copy) {
    if (copy->part != NULL) evd_cached_part_share(copy->call, copy->id, copy->part, copy->made);
}
