#include "evidenced/runtime/result_cache.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"
#include "runtime/private.h"

#include <assert.h>
#include <sys/queue.h>

enum { MOST_RESULTS = 256 };

struct result {
    TAILQ_ENTRY(result) link;
    evd_uuid project, id;
    uint64_t revision; /* 0: the id alone determines the bytes */
    int64_t expires_ms;
    size_t size_bytes;
    char bytes[];
};

struct evd_result_cache {
    pthread_mutex_t mutex;
    TAILQ_HEAD(results, result) results; /* oldest first */
    size_t count, size_bytes;
};

struct evd_result_cache *evd_result_cache_new(void) {
    struct evd_result_cache *cache = calloc(1, sizeof *cache);
    if (cache == NULL) abort();
    (void)pthread_mutex_init(&cache->mutex, NULL);
    TAILQ_INIT(&cache->results);
    return cache;
}

static void drop(struct evd_result_cache *cache, struct result *result) {
    TAILQ_REMOVE(&cache->results, result, link);
    cache->count--;
    cache->size_bytes -= result->size_bytes;
    free(result);
}

/* Drops the oldest results while they have expired or the cache is too full. */
static void trim(struct evd_result_cache *cache, int64_t now_ms) {
    for (struct result *oldest = TAILQ_FIRST(&cache->results), *next; oldest != NULL; oldest = next) {
        bool fits = cache->count <= MOST_RESULTS && cache->size_bytes <= EVD_LIMIT_RESULT_CACHE_BYTES;
        if (fits && oldest->expires_ms > now_ms) return;
        next = TAILQ_NEXT(oldest, link);
        drop(cache, oldest);
    }
}

void evd_result_cache_expire(struct evd_result_cache *cache, int64_t now_ms) {
    (void)pthread_mutex_lock(&cache->mutex);
    trim(cache, now_ms);
    (void)pthread_mutex_unlock(&cache->mutex);
}

void evd_result_cache_free(struct evd_result_cache *cache) {
    if (cache == NULL) return;
    trim(cache, INT64_MAX);
    assert(cache->count == 0 && cache->size_bytes == 0);
    (void)pthread_mutex_destroy(&cache->mutex);
    free(cache);
}

static struct result *find(const struct evd_result_cache *cache, evd_uuid project, evd_uuid id) {
    struct result *result = TAILQ_FIRST(&cache->results);
    while (result != NULL && !(evd_uuid_equal(result->id, id) && evd_uuid_equal(result->project, project)))
        result = TAILQ_NEXT(result, link);
    return result;
}

static void put(struct evd_call *call, evd_uuid id, uint64_t revision, struct evd_text result) {
    struct evd_result_cache *cache = call->runtime->results;
    if (result.size_bytes == 0 || result.size_bytes > EVD_LIMIT_RESULT_CACHE_BYTES) return;
    struct result *copy = malloc(sizeof *copy + result.size_bytes);
    if (copy == NULL) return;
    int64_t now_ms = evd_clock_monotonic_ms(call->runtime->options.clock);
    *copy = (struct result){.project = call->ids.project,
                            .id = id,
                            .revision = revision,
                            .expires_ms = now_ms + EVD_LIMIT_RESULT_CACHE_MS,
                            .size_bytes = result.size_bytes};
    memcpy(copy->bytes, result.bytes, result.size_bytes);
    (void)pthread_mutex_lock(&cache->mutex);
    struct result *earlier = find(cache, copy->project, id);
    if (earlier != NULL) drop(cache, earlier);
    TAILQ_INSERT_TAIL(&cache->results, copy, link);
    cache->count++;
    cache->size_bytes += copy->size_bytes;
    trim(cache, now_ms);
    (void)pthread_mutex_unlock(&cache->mutex);
}

void evd_result_cache_put(struct evd_call *call, evd_uuid id, struct evd_text result) {
    put(call, id, 0, result);
}

void evd_result_cache_put_current(struct evd_call *call, evd_uuid id, struct evd_text result) {
    uint64_t revision = evd_call_revision(call);
    if (revision != 0) put(call, id, revision, result);
}

/* Returns the result's size, or 0 after a miss. Copies it if that is `room_bytes`. */
static size_t copy_current(struct evd_call *call, evd_uuid id, size_t room_bytes, char *ret_bytes) {
    struct evd_result_cache *cache = call->runtime->results;
    uint64_t revision = evd_call_revision(call);
    if (revision == 0) return 0;
    (void)pthread_mutex_lock(&cache->mutex);
    const struct result *result = find(cache, call->ids.project, id);
    size_t size_bytes = result != NULL && result->revision == revision ? result->size_bytes : 0;
    if (size_bytes > 0 && size_bytes == room_bytes) memcpy(ret_bytes, result->bytes, size_bytes);
    (void)pthread_mutex_unlock(&cache->mutex);
    return size_bytes;
}

struct evd_text evd_result_cache_get_current(struct evd_call *call, evd_uuid id, struct evd_arena *arena) {
    size_t size_bytes = copy_current(call, id, 0, NULL);
    if (size_bytes == 0) return EVD_TEXT("");
    char *bytes = evd_arena_alloc(arena, size_bytes); /* may jump, so not under the mutex */
    if (copy_current(call, id, size_bytes, bytes) != size_bytes) return EVD_TEXT("");
    call->runtime->cache_hits++;
    return (struct evd_text){bytes, size_bytes};
}

struct evd_text evd_result_cache_get(struct evd_call *call, evd_uuid id, size_t offset_bytes, size_t most_bytes) {
    struct evd_result_cache *cache = call->runtime->results;
    char *bytes = evd_arena_alloc(evd_call_arena(call), most_bytes); /* may jump, so not under the mutex */
    size_t size_bytes = 0;
    (void)pthread_mutex_lock(&cache->mutex);
    const struct result *result = find(cache, call->ids.project, id);
    if (result != NULL && offset_bytes < result->size_bytes) {
        size_bytes = result->size_bytes - offset_bytes < most_bytes ? result->size_bytes - offset_bytes : most_bytes;
        memcpy(bytes, result->bytes + offset_bytes, size_bytes);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
    return (struct evd_text){bytes, size_bytes};
}
