#include "conflicts.h"

#include "store/document.h"

#include <assert.h>

static const uint64_t in_progress = UINT64_MAX;

void evd_conflicts_init(struct evd_conflicts *conflicts) {
    if (pthread_mutex_init(&conflicts->mutex, NULL) != 0 || pthread_cond_init(&conflicts->finished, NULL) != 0) abort();
    TAILQ_INIT(&conflicts->marks);
    STAILQ_INIT(&conflicts->history);
}

void evd_conflicts_done(struct evd_conflicts *conflicts) {
    assert(TAILQ_EMPTY(&conflicts->marks) && STAILQ_EMPTY(&conflicts->history));
    (void)pthread_cond_destroy(&conflicts->finished);
    (void)pthread_mutex_destroy(&conflicts->mutex);
}

static size_t bucket_of(const struct evd_key *key) {
    uint64_t words[4], hash = key->in;
    memcpy(words, key->project.bytes, 16);
    memcpy(words + 2, key->id.bytes, 16);
    for (size_t i = 0; i < 4; i++)
        hash = (hash ^ hash >> 32 ^ words[i] ^ words[i] >> 32) * UINT64_C(0x9E3779B97F4A7C15);
    return (hash >> 40) % EVD_CONFLICT_BUCKETS;
}

static struct evd_written_key *last_write(struct evd_conflicts *conflicts, const struct evd_key *key) {
    struct evd_written_key *written = LIST_FIRST(&conflicts->buckets[bucket_of(key)]);
    while (written != NULL && memcmp(&written->key, key, sizeof *key) != 0)
        written = LIST_NEXT(written, link);
    return written;
}
static_assert(sizeof(struct evd_key) == 33, "keys are compared as bytes, so they must have no padding");

static void forget(struct evd_written_key *written) {
    if (written == NULL || written->set == NULL) return;
    LIST_REMOVE(written, link);
    written->set = NULL;
}

static void prune(struct evd_conflicts *conflicts) {
    const struct evd_snapshot_mark *oldest = TAILQ_FIRST(&conflicts->marks);
    for (struct evd_write_set *set; (set = STAILQ_FIRST(&conflicts->history)) != NULL;) {
        if (oldest != NULL && set->number > oldest->number && conflicts->history_keys <= EVD_CONFLICT_HISTORY_KEYS)
            return;
        STAILQ_REMOVE_HEAD(&conflicts->history, link);
        for (size_t i = 0; i < set->count; i++)
            forget(&set->keys[i]);
        conflicts->history_keys -= set->count;
        conflicts->forgotten_number = set->number;
        free(set);
    }
}

void evd_conflicts_add_mark(struct evd_conflicts *conflicts, struct evd_snapshot_mark *mark) {
    (void)pthread_mutex_lock(&conflicts->mutex);
    mark->number = conflicts->last_number;
    TAILQ_INSERT_TAIL(&conflicts->marks, mark, link);
    (void)pthread_mutex_unlock(&conflicts->mutex);
}

void evd_conflicts_remove_mark(struct evd_conflicts *conflicts, struct evd_snapshot_mark *mark) {
    (void)pthread_mutex_lock(&conflicts->mutex);
    TAILQ_REMOVE(&conflicts->marks, mark, link);
    prune(conflicts);
    (void)pthread_mutex_unlock(&conflicts->mutex);
}

static void await_locked(struct evd_conflicts *conflicts, const struct evd_key *key) {
    const struct evd_written_key *written = last_write(conflicts, key);
    while (written != NULL && last_write(conflicts, key) == written && written->set->number == in_progress)
        (void)pthread_cond_wait(&conflicts->finished, &conflicts->mutex);
}

void evd_conflicts_await(struct evd_conflicts *conflicts, const struct evd_key *key) {
    (void)pthread_mutex_lock(&conflicts->mutex);
    await_locked(conflicts, key);
    (void)pthread_mutex_unlock(&conflicts->mutex);
}

static struct evd_store_result reserve_locked(struct evd_conflicts *conflicts, uint64_t seen,
                                              struct evd_write_set *set) {
    for (size_t i = 0; i < set->count; i++) {
        const struct evd_key *key = &set->keys[i].key;
        const struct evd_written_key *written = last_write(conflicts, key);
        if (written == NULL || written->set->number <= seen) continue;
        await_locked(conflicts, key);
        return evd_store_key_result(EVD_STORE_CONFLICT, key);
    }
    if (conflicts->forgotten_number > seen) return evd_store_status_result(EVD_STORE_CONFLICT);
    set->number = in_progress;
    for (size_t i = 0; i < set->count; i++) {
        struct evd_written_key *written = &set->keys[i];
        size_t bucket = bucket_of(&written->key);
        forget(last_write(conflicts, &written->key));
        written->set = set;
        LIST_INSERT_HEAD(&conflicts->buckets[bucket], written, link);
    }
    return evd_store_status_result(EVD_STORE_OK);
}

struct evd_store_result evd_conflicts_reserve(struct evd_conflicts *conflicts, const struct evd_snapshot_mark *mark,
                                              struct evd_write_set *set) {
    (void)pthread_mutex_lock(&conflicts->mutex);
    struct evd_store_result result = reserve_locked(conflicts, mark->number, set);
    (void)pthread_mutex_unlock(&conflicts->mutex);
    return result;
}

void evd_conflicts_finish(struct evd_conflicts *conflicts, struct evd_write_set *set) {
    (void)pthread_mutex_lock(&conflicts->mutex);
    set->number = ++conflicts->last_number;
    conflicts->history_keys += set->count;
    STAILQ_INSERT_TAIL(&conflicts->history, set, link);
    (void)pthread_cond_broadcast(&conflicts->finished);
    (void)pthread_mutex_unlock(&conflicts->mutex);
}
