/*
 * Blocking: a study is compared only with those that share a key with it, such as its title or its first author and
 * page. The comparisons per key are bounded, so a search takes linear time. A study needs about 950 bytes.
 */
#ifndef EVIDENCED_DOMAIN_DUPLICATE_INDEX_H
#define EVIDENCED_DOMAIN_DUPLICATE_INDEX_H

#include "evidenced/domain/references/duplicate.h"

enum { EVD_DUPLICATE_MATCHES = 12 }; /* of one study; at most half of them are only probable */

struct evd_duplicate_matches {
    struct evd_duplicate_match {
        evd_uuid study;
        bool is_certain;
    } items[EVD_DUPLICATE_MATCHES];
    size_t count, probable_count;
};

/** An empty index, which lives in the arena. */
struct evd_duplicate_index *evd_duplicate_index_new(struct evd_arena *arena);

/** Add a study and return its matches among those with lower random keys. Add in key order; repeats are harmless. */
struct evd_duplicate_matches evd_duplicate_index_add(struct evd_duplicate_index *index, const struct evd_study *study,
                                                     struct evd_arena *scratch);

/** Have the studies up to this random key been added? */
bool evd_duplicate_index_reaches(const struct evd_duplicate_index *index, int64_t random_key);

#endif
