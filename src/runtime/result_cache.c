/*
 * One hash table holds results and parts. An entry that nobody uses is also in a list, by the time of its last use, and
 * only those are evicted. So a report that does not fit keeps its first parts, instead of pushing out its own.
 */
#include "evidenced/runtime/result_cache.h"

#include "evidenced/base/budget.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"
#include "runtime/private.h"

#include <assert.h>
#include <stdatomic.h>
#include <sys/queue.h>

enum { BUCKETS = 16384, FIRST_BLOCK_BYTES = 1024 };

const struct evd_parameter evd_parameter_uncached = {.name = "uncached", .kind = EVD_PARAMETER_FLAG};

/* An entry. A result has `bytes`, and a part has `value`. */
struct evd_cached_part {
    LIST_ENTRY(evd_cached_part) in_bucket;
    TAILQ_ENTRY(evd_cached_part) in_unused, in_age;
    struct evd_result_cache *cache;
    evd_uuid project, id;
    uint64_t revision; /* 0: the id alone determines the content */
    int64_t expires_ms;
    size_t users;
    size_t counted_bytes; /* in the cache's size, until it is freed */
    bool is_in_table;
    struct evd_arena arena;
    const void *value;
    size_t size_bytes;
    char bytes[];
};

struct evd_result_cache {
    _Atomic uint64_t misses, part_hits, part_misses;

    pthread_mutex_t mutex; /* of all below, and of the entries' links and users */
    LIST_HEAD(bucket, evd_cached_part) buckets[BUCKETS];
    TAILQ_HEAD(unused, evd_cached_part) unused; /* the least recently used first */
    TAILQ_HEAD(by_age, evd_cached_part) by_age; /* all in the table, the first to expire first */
    size_t size_bytes, unused_bytes;
    struct evd_budget_account account;
};

/* The table. These need the mutex. */

static size_t charged_bytes_of(size_t size_bytes) {
    return size_bytes > EVD_LIMIT_RESULT_CACHE_BYTES ? size_bytes - EVD_LIMIT_RESULT_CACHE_BYTES : 0;
}

static void tell_budget(const struct evd_result_cache *cache) {
    struct evd_budget *budget = cache->account.budget;
    if (budget == NULL) return;
    const size_t held_bytes = charged_bytes_of(cache->size_bytes);
    budget->cache.held_bytes = held_bytes;
    budget->cache.evictable_bytes = held_bytes < cache->unused_bytes ? held_bytes : cache->unused_bytes;
}

static void resize(struct evd_result_cache *cache, size_t size_bytes) {
    const size_t before = charged_bytes_of(cache->size_bytes), after = charged_bytes_of(size_bytes);
    if (after > before) evd_budget_overdraw(&cache->account, after - before);
    if (after < before) evd_budget_release(&cache->account, before - after);
    cache->size_bytes = size_bytes;
    tell_budget(cache);
}

static void entry_free(struct evd_cached_part *entry) {
    assert(entry->users == 0 && !entry->is_in_table);
    resize(entry->cache, entry->cache->size_bytes - entry->counted_bytes);
    evd_arena_done(&entry->arena);
    free(entry);
}

static void list_unused(struct evd_cached_part *entry) {
    TAILQ_INSERT_TAIL(&entry->cache->unused, entry, in_unused);
    entry->cache->unused_bytes += entry->counted_bytes;
    tell_budget(entry->cache);
}

static void unlist_unused(struct evd_cached_part *entry) {
    TAILQ_REMOVE(&entry->cache->unused, entry, in_unused);
    entry->cache->unused_bytes -= entry->counted_bytes;
    tell_budget(entry->cache);
}

static void drop(struct evd_cached_part *entry) {
    LIST_REMOVE(entry, in_bucket);
    TAILQ_REMOVE(&entry->cache->by_age, entry, in_age);
    entry->is_in_table = false;
    if (entry->users > 0) return;
    unlist_unused(entry);
    entry_free(entry);
}

static void drop_expired(struct evd_result_cache *cache, int64_t now_ms) {
    for (struct evd_cached_part *oldest = TAILQ_FIRST(&cache->by_age), *next; oldest != NULL; oldest = next) {
        if (oldest->expires_ms > now_ms) return;
        next = TAILQ_NEXT(oldest, in_age);
        drop(oldest);
    }
}

/* Drops the expired entries, and then the least recently used ones while the cache is larger than that. */
static void trim(struct evd_result_cache *cache, size_t most_bytes, int64_t now_ms) {
    drop_expired(cache, now_ms);
    for (struct evd_cached_part *oldest = TAILQ_FIRST(&cache->unused), *next; oldest != NULL; oldest = next) {
        if (cache->size_bytes <= most_bytes) return;
        next = TAILQ_NEXT(oldest, in_unused);
        drop(oldest);
    }
}

/* Ids are digests, so two of their bytes serve as the hash. */
static struct bucket *bucket_of(struct evd_result_cache *cache, evd_uuid id) {
    return &cache->buckets[((size_t)id.bytes[14] << 8U | id.bytes[15]) % BUCKETS];
}

static struct evd_cached_part *find(struct evd_result_cache *cache, evd_uuid project, evd_uuid id) {
    struct evd_cached_part *entry = LIST_FIRST(bucket_of(cache, id));
    while (entry != NULL && !(evd_uuid_equal(entry->id, id) && evd_uuid_equal(entry->project, project)))
        entry = LIST_NEXT(entry, in_bucket);
    return entry;
}

/* Entries. */

static int64_t now_ms_of(const struct evd_call *call) {
    return evd_clock_monotonic_ms(call->runtime->options.clock);
}

/* The size that the cache may have now. Together with the work, it leaves a quarter of the budget free. */
static size_t room_bytes_of(const struct evd_result_cache *cache) {
    const struct evd_budget *budget = cache->account.budget;
    if (budget == NULL) return EVD_LIMIT_RESULT_CACHE_BYTES;
    const size_t quarter_bytes = budget->limit_bytes / 4, work_bytes = evd_budget_work_bytes(budget);
    const size_t taken_bytes = work_bytes > quarter_bytes ? work_bytes : quarter_bytes;
    return EVD_LIMIT_RESULT_CACHE_BYTES + (taken_bytes < 3 * quarter_bytes ? 3 * quarter_bytes - taken_bytes : 0);
}

/* The entry has one user, the caller. Returns whether there was room. */
static bool insert(struct evd_call *call, evd_uuid id, struct evd_cached_part *entry) {
    struct evd_result_cache *cache = entry->cache;
    const size_t size_bytes = sizeof *entry + entry->size_bytes + entry->arena.held_bytes;
    const int64_t now_ms = now_ms_of(call);
    assert(entry->users == 1 && entry->counted_bytes == 0);
    (void)pthread_mutex_lock(&cache->mutex);
    struct evd_cached_part *earlier = find(cache, call->ids.project, id);
    if (earlier != NULL) drop(earlier);
    const size_t room_bytes = room_bytes_of(cache);
    const bool fits = cache->size_bytes - cache->unused_bytes + size_bytes <= room_bytes;
    if (fits) {
        trim(cache, room_bytes - size_bytes, now_ms);
        resize(cache, cache->size_bytes + size_bytes);
        entry->project = call->ids.project;
        entry->id = id;
        entry->expires_ms = now_ms + EVD_LIMIT_RESULT_CACHE_MS;
        entry->counted_bytes = size_bytes;
        entry->is_in_table = true;
        LIST_INSERT_HEAD(bucket_of(cache, id), entry, in_bucket);
        TAILQ_INSERT_TAIL(&cache->by_age, entry, in_age);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
    return fits;
}

/* NULL after a miss. */
static struct evd_cached_part *entry_ref(struct evd_call *call, evd_uuid id, uint64_t revision) {
    struct evd_result_cache *cache = call->runtime->results;
    const int64_t now_ms = now_ms_of(call);
    (void)pthread_mutex_lock(&cache->mutex);
    struct evd_cached_part *entry = find(cache, call->ids.project, id);
    if (entry != NULL && (entry->revision != revision || entry->expires_ms <= now_ms)) entry = NULL;
    if (entry != NULL && entry->users++ == 0) unlist_unused(entry);
    (void)pthread_mutex_unlock(&cache->mutex);
    return entry;
}

static void entry_unref(struct evd_cached_part *entry) {
    if (entry == NULL) return;
    struct evd_result_cache *cache = entry->cache;
    (void)pthread_mutex_lock(&cache->mutex);
    assert(entry->users > 0);
    if (--entry->users == 0) (entry->is_in_table ? list_unused : entry_free)(entry);
    (void)pthread_mutex_unlock(&cache->mutex);
}

void evd_result_cache_expire(struct evd_result_cache *cache, int64_t now_ms) {
    (void)pthread_mutex_lock(&cache->mutex);
    trim(cache, room_bytes_of(cache), now_ms);
    (void)pthread_mutex_unlock(&cache->mutex);
}

static bool evict(void *self) {
    struct evd_result_cache *cache = self;
    (void)pthread_mutex_lock(&cache->mutex);
    struct evd_cached_part *oldest = cache->account.held_bytes > 0 ? TAILQ_FIRST(&cache->unused) : NULL;
    const bool is_evicted = oldest != NULL;
    if (is_evicted) drop(oldest);
    (void)pthread_mutex_unlock(&cache->mutex);
    return is_evicted;
}

struct evd_result_cache *evd_result_cache_new(struct evd_budget *budget) {
    struct evd_result_cache *cache = calloc(1, sizeof *cache);
    if (cache == NULL) abort();
    (void)pthread_mutex_init(&cache->mutex, NULL);
    TAILQ_INIT(&cache->unused);
    TAILQ_INIT(&cache->by_age);
    cache->account.budget = budget;
    if (budget != NULL) budget->cache = (struct evd_budget_cache){.evict = evict, .self = cache};
    return cache;
}

void evd_result_cache_free(struct evd_result_cache *cache) {
    if (cache == NULL) return;
    trim(cache, 0, INT64_MAX);
    assert(cache->size_bytes == 0);
    if (cache->account.budget != NULL) cache->account.budget->cache.evict = NULL;
    (void)pthread_mutex_destroy(&cache->mutex);
    free(cache);
}

struct evd_result_cache_metrics evd_result_cache_metrics(const struct evd_runtime *runtime) {
    struct evd_result_cache *cache = runtime->results;
    (void)pthread_mutex_lock(&cache->mutex);
    const size_t size_bytes = cache->size_bytes;
    (void)pthread_mutex_unlock(&cache->mutex);
    return (struct evd_result_cache_metrics){.misses = cache->misses,
                                             .part_hits = cache->part_hits,
                                             .part_misses = cache->part_misses,
                                             .size_bytes = size_bytes};
}

bool evd_result_cache_serves(const struct evd_call *call) {
    return evd_call_argument(call, &evd_parameter_uncached).number == 0;
}

bool evd_result_cache_serves_view(const struct evd_call *call) {
    return call->command->commit == EVD_COMMIT_READ && evd_result_cache_serves(call);
}

/* Results. */

static void put(struct evd_call *call, evd_uuid id, uint64_t revision, const struct evd_text *pieces, size_t count) {
    size_t size_bytes = 0;
    for (size_t i = 0; i < count; i++)
        size_bytes += pieces[i].size_bytes;
    if (size_bytes == 0 || size_bytes > EVD_LIMIT_RESULT_CACHE_BYTES) return;
    struct evd_cached_part *entry = malloc(sizeof *entry + size_bytes);
    if (entry == NULL) return;
    *entry = (struct evd_cached_part){.cache = call->runtime->results, .revision = revision, .users = 1};
    for (size_t i = 0; i < count; entry->size_bytes += pieces[i++].size_bytes)
        if (pieces[i].size_bytes > 0) memcpy(entry->bytes + entry->size_bytes, pieces[i].bytes, pieces[i].size_bytes);
    (void)insert(call, id, entry);
    entry_unref(entry);
}

void evd_result_cache_put(struct evd_call *call, evd_uuid id, struct evd_text result) {
    put(call, id, 0, &result, 1);
}

void evd_result_cache_put_pieces(struct evd_call *call, evd_uuid id, const struct evd_text *pieces, size_t count) {
    const uint64_t revision = evd_call_revision(call);
    if (revision != 0 && evd_result_cache_serves_view(call)) put(call, id, revision, pieces, count);
}

static bool memo_get(void *call, evd_uuid key, size_t size_bytes, void *ret_value) {
    struct evd_cached_part *entry = entry_ref(call, key, 0);
    const bool is_found = entry != NULL && entry->size_bytes == size_bytes;
    if (is_found) memcpy(ret_value, entry->bytes, size_bytes);
    entry_unref(entry);
    return is_found;
}

static void memo_put(void *call, evd_uuid key, const void *value, size_t size_bytes) {
    evd_result_cache_put(call, key, (struct evd_text){value, size_bytes});
}

const struct evd_memo *evd_result_cache_memo(struct evd_call *call, struct evd_arena *arena) {
    const struct evd_memo memo = {.self = call, .get = memo_get, .put = memo_put};
    return evd_result_cache_serves(call) ? evd_arena_copy(arena, &memo, sizeof memo) : NULL;
}

/* Returns the result's size, or 0 after a miss. Copies it if that is `room_bytes`. */
static size_t copy_result(struct evd_call *call, evd_uuid id, uint64_t revision, size_t room_bytes, char *ret_bytes) {
    struct evd_cached_part *entry = entry_ref(call, id, revision);
    const size_t size_bytes = entry == NULL ? 0 : entry->size_bytes;
    if (size_bytes > 0 && size_bytes == room_bytes) memcpy(ret_bytes, entry->bytes, size_bytes);
    entry_unref(entry);
    return size_bytes;
}

static struct evd_text get_whole(struct evd_call *call, evd_uuid id, uint64_t revision, struct evd_arena *arena) {
    const size_t size_bytes = copy_result(call, id, revision, 0, NULL);
    char *bytes = size_bytes == 0 ? NULL : evd_arena_alloc(arena, size_bytes); /* may jump, so it holds no entry */
    if (bytes == NULL || copy_result(call, id, revision, size_bytes, bytes) != size_bytes) return EVD_TEXT("");
    return (struct evd_text){bytes, size_bytes};
}

struct evd_text evd_result_cache_get_current(struct evd_call *call, evd_uuid id, struct evd_arena *arena) {
    if (!evd_result_cache_serves_view(call)) return EVD_TEXT("");
    const uint64_t revision = evd_call_revision(call);
    const struct evd_text result = revision == 0 ? EVD_TEXT("") : get_whole(call, id, revision, arena);
    atomic_fetch_add(result.size_bytes == 0 ? &call->runtime->results->misses : &call->runtime->cache_hits, 1);
    return result;
}

void evd_cached_bytes_put(struct evd_call *call, evd_uuid key, struct evd_text bytes) {
    if (!evd_uuid_is_nil(key)) evd_result_cache_put(call, key, bytes);
}

struct evd_text evd_cached_bytes_get(struct evd_call *call, evd_uuid key, struct evd_arena *arena) {
    if (evd_uuid_is_nil(key)) return EVD_TEXT("");
    struct evd_result_cache *cache = call->runtime->results;
    const struct evd_text result = get_whole(call, key, 0, arena);
    atomic_fetch_add(result.size_bytes == 0 ? &cache->part_misses : &cache->part_hits, 1);
    return result;
}

struct evd_text evd_result_cache_get(struct evd_call *call, evd_uuid id, size_t offset_bytes, size_t most_bytes) {
    char *bytes = evd_arena_alloc(evd_call_arena(call), most_bytes); /* may jump, so it holds no entry */
    size_t size_bytes = 0;
    struct evd_cached_part *entry = entry_ref(call, id, 0);
    if (entry != NULL && offset_bytes < entry->size_bytes) {
        size_bytes = entry->size_bytes - offset_bytes < most_bytes ? entry->size_bytes - offset_bytes : most_bytes;
        memcpy(bytes, entry->bytes + offset_bytes, size_bytes);
    }
    entry_unref(entry);
    return (struct evd_text){bytes, size_bytes};
}

/* Parts. */

struct loan {
    struct evd_cached_part *part; /* may be NULL */
};

static void end_loan(void *context) {
    const struct loan *loan = context;
    entry_unref(loan->part);
}

static struct loan *begin_loan(const struct evd_call *call, struct evd_arena *holder) {
    assert(evd_result_cache_serves(call));
    struct loan *loan = EVD_NEW(holder, struct loan);
    evd_arena_defer(holder, end_loan, loan);
    return loan;
}

const void *evd_cached_part_borrow(struct evd_call *call, evd_uuid id, struct evd_arena *holder) {
    struct evd_result_cache *cache = call->runtime->results;
    struct loan *loan = begin_loan(call, holder);
    loan->part = entry_ref(call, id, 0);
    atomic_fetch_add(loan->part == NULL ? &cache->part_misses : &cache->part_hits, 1);
    return loan->part == NULL ? NULL : loan->part->value;
}

struct evd_cached_part *evd_cached_part_new(struct evd_call *call, struct evd_arena *holder) {
    struct loan *loan = begin_loan(call, holder);
    struct evd_cached_part *part = loan->part = malloc(sizeof *part);
    if (part == NULL) evd_arena_exhausted(holder);
    // cppcheck-suppress nullPointerRedundantCheck ; evd_arena_exhausted does not return
    *part = (struct evd_cached_part){
        .cache = call->runtime->results,
        .users = 1,
        .arena = {.cap_bytes = FIRST_BLOCK_BYTES, .owner = holder, .account = holder->account}};
    /* Most parts are small, and the cap bounds the first block, which sets how the arena grows. */
    (void)evd_arena_alloc(&part->arena, 0);
    part->arena.cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    return part;
}

struct evd_arena *evd_cached_part_arena(struct evd_cached_part *part) {
    assert(part->value == NULL);
    return &part->arena;
}

bool evd_cached_part_may_grow(const struct evd_cached_part *part) {
    return part->arena.held_bytes <= room_bytes_of(part->cache) / 4;
}

void evd_cached_part_share(struct evd_call *call, evd_uuid id, struct evd_cached_part *part, const void *value) {
    assert(part->value == NULL && evd_arena_contains(&part->arena, value));
    part->value = value;
    part->arena.owner = NULL;
    if (!insert(call, id, part)) return;
    evd_budget_release(part->arena.account, part->arena.held_bytes);
    part->arena.account = NULL;
}
