/* The store port's functions. Each checks its arguments, calls the adapter, and reports to the observer. */
#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"
#include "evidenced/store/adapter.h"
#include "evidenced/store/level.h"

#include <assert.h>

static const struct evd_store_result fine = {.status = EVD_STORE_OK};

static void key_check(const struct evd_store *store, const struct evd_key *key) {
    assert(key->in < store->catalogue->collection_count && store->catalogue->collection_names[key->in] != NULL);
}

static void image_check(const struct evd_image *image, bool there) {
    assert(there == (image->size_bytes > 0));
    assert(image->size_bytes <= EVD_LIMIT_DOCUMENT_BYTES && (image->bson != NULL || !there));
}

static void write_check(const struct evd_store *store, const struct evd_write *write) {
    key_check(store, &write->key);
    image_check(&write->after, write->kind != EVD_DELETE);
    if (write->kind == EVD_REPLACE || write->kind == EVD_DELETE) image_check(&write->before, true);
}

static int key_compare(const struct evd_key *a, const struct evd_key *b) {
    if (a->in != b->in) return a->in < b->in ? -1 : 1;
    int order = evd_uuid_compare(a->id, b->id);
    return order != 0 ? order : evd_uuid_compare(a->project, b->project);
}

static int write_order(const void *a, const void *b) {
    const struct evd_write *const *left = a, *const *right = b;
    return key_compare(&(*left)->key, &(*right)->key);
}

static void writes_check(const struct evd_txn *txn, const struct evd_write *writes, size_t count) {
    const struct evd_write **ordered = EVD_NEW_ARRAY(txn->arena, const struct evd_write *, count);
    for (size_t i = 0; i < count; i++) {
        write_check(txn->store, &writes[i]);
        ordered[i] = &writes[i];
    }
    qsort(ordered, count, sizeof(const struct evd_write *), write_order);
    for (size_t i = 1; i < count; i++)
        assert(key_compare(&ordered[i - 1]->key, &ordered[i]->key) != 0);
}

/* Reports each collection's count to the observer, in ascending order. */
static void report_counts(const struct evd_store *store, const char *call, const uint32_t counts[UINT8_MAX + 1]) {
    for (unsigned in = 0; in <= UINT8_MAX; in++)
        if (counts[in] > 0) store->observer(store->observer_self, call, (evd_collection)in, counts[in]);
}

static void report_get(const struct evd_store *store, const struct evd_key *keys, size_t count) {
    uint32_t counts[UINT8_MAX + 1] = {0};
    if (store->observer == NULL) return;
    for (size_t i = 0; i < count; i++)
        counts[keys[i].in]++;
    report_counts(store, "get", counts);
}

enum call { CALL_INSERT, CALL_REPLACE, CALL_DELETE, CALL_COUNT };

static enum call call_of(enum evd_write_kind kind) {
    switch (kind) {
    case EVD_INSERT:
    case EVD_INSERT_ONCE: return CALL_INSERT;
    case EVD_REPLACE: return CALL_REPLACE;
    case EVD_DELETE: return CALL_DELETE;
    }
    abort();
}

static void report_commit(const struct evd_store *store, const struct evd_write *writes, size_t count) {
    static const char *const names[CALL_COUNT] = {"insert", "replace", "delete"};
    uint32_t counts[CALL_COUNT][UINT8_MAX + 1] = {{0}};
    if (store->observer == NULL) return;
    for (size_t i = 0; i < count; i++)
        counts[call_of(writes[i].kind)][writes[i].key.in]++;
    for (int call = 0; call < CALL_COUNT; call++)
        report_counts(store, names[call], counts[call]);
}

struct evd_store_result evd_txn_open(struct evd_store *store, enum evd_read_kind kind, int64_t deadline_ms,
                                     struct evd_arena *arena, struct evd_txn **ret_txn) {
    struct evd_txn *txn = NULL;
    struct evd_store_result result = store->adapter->txn_open(store, kind, deadline_ms, arena, &txn);
    if (result.status != EVD_STORE_OK) return result;
    if (kind == EVD_READ_LONG) deadline_ms = INT64_MAX;
    *txn = (struct evd_txn){
        .store = store, .phase = EVD_TXN_READING, .arena = arena, .kind = kind, .deadline_ms = deadline_ms};
    *ret_txn = txn;
    return result;
}

/* A LONG transaction makes thousands of reads, so one that times out is retried, in the same snapshot. */
static bool should_repeat(const struct evd_txn *txn, struct evd_store_result result, unsigned tries) {
    enum { LONG_READ_TRIES = 4 };
    return txn->kind == EVD_READ_LONG && result.status == EVD_STORE_UNAVAILABLE && tries < LONG_READ_TRIES;
}

static void count_read(const struct evd_txn *txn, size_t records) {
    txn->store->reads++;
    txn->store->records_read += records;
}

struct evd_store_result evd_txn_get(struct evd_txn *txn, const struct evd_key *keys, size_t count,
                                    struct evd_image *ret_images) {
    assert(txn->phase == EVD_TXN_READING && count <= EVD_LIMIT_READ_KEYS);
    if (count == 0) return fine;
    for (size_t i = 0; i < count; i++)
        key_check(txn->store, &keys[i]);
    struct evd_store_result result = txn->store->adapter->txn_get(txn, keys, count, ret_images);
    for (unsigned tries = 1; should_repeat(txn, result, tries); tries++)
        result = txn->store->adapter->txn_get(txn, keys, count, ret_images);
    count_read(txn, count);
    report_get(txn->store, keys, count);
    return result;
}

struct evd_store_result evd_txn_scan(struct evd_txn *txn, const struct evd_range *range, struct evd_key *ret_keys,
                                     struct evd_image *ret_images, size_t *ret_count) {
    const struct evd_store *store = txn->store;
    size_t found = 0;
    assert(txn->phase == EVD_TXN_READING && range->limit >= 1);
    assert(range->index != NULL && range->equal_count <= range->index->path_count);
    assert(range->equal_count == 0 || range->equal != NULL);
    assert(range->index->path_count > 0 || !range->descending);
    struct evd_store_result result = store->adapter->txn_scan(txn, range, ret_keys, ret_images, &found);
    for (unsigned tries = 1; should_repeat(txn, result, tries); tries++)
        result = store->adapter->txn_scan(txn, range, ret_keys, ret_images, &found);
    if (result.status == EVD_STORE_OK) *ret_count = found;
    count_read(txn, found);
    if (store->observer != NULL) store->observer(store->observer_self, "scan", range->index->on, found);
    return result;
}

struct evd_store_result evd_txn_find_projects(struct evd_txn *txn, const struct evd_project_search *search,
                                              struct evd_project_ids *ret_found) {
    const struct evd_store *store = txn->store;
    struct evd_project_ids found = {0};
    assert(txn->phase == EVD_TXN_READING && search->index->path_count > 0);
    struct evd_store_result result = store->adapter->txn_find_projects(txn, search, &found);
    assert(result.status != EVD_STORE_OK || found.is_last || found.count > 0);
    if (result.status == EVD_STORE_OK) *ret_found = found;
    count_read(txn, found.count);
    if (store->observer != NULL) store->observer(store->observer_self, "scan", search->index->on, found.count);
    return result;
}

struct evd_store_result evd_txn_audit_indexes(struct evd_txn *txn, evd_uuid project, struct evd_index_audit *audit) {
    assert(txn->phase == EVD_TXN_READING);
    audit->mismatch_count = 0;
    audit->complete = txn->store->adapter->txn_audit_indexes == NULL;
    return audit->complete ? fine : txn->store->adapter->txn_audit_indexes(txn, project, audit);
}

void evd_txn_use_reserve(struct evd_txn *txn) {
    assert(txn->phase == EVD_TXN_READING);
    txn->uses_reserve = true;
}

struct evd_store_result evd_txn_commit(struct evd_txn *txn, const struct evd_write *writes, size_t count) {
    assert(txn->phase == EVD_TXN_READING && txn->kind == EVD_READ_SNAPSHOT && count <= EVD_LIMIT_WRITES);
    writes_check(txn, writes, count);
    int64_t began_us = evd_store_timing_begin(txn->store);
    struct evd_store_result result = txn->store->adapter->txn_commit(txn, writes, count);
    evd_store_timing_end(txn->store, EVD_STORE_STEP_COMMIT, began_us);
    txn->phase = result.status == EVD_STORE_UNKNOWN ? EVD_TXN_OUTCOME_UNKNOWN : EVD_TXN_ENDED;
    report_commit(txn->store, writes, count);
    return result;
}

struct evd_store_result evd_txn_commit_again(struct evd_txn *txn, int64_t deadline_ms) {
    assert(txn->phase == EVD_TXN_OUTCOME_UNKNOWN);
    struct evd_store_result result = txn->store->adapter->txn_commit_again(txn, deadline_ms);
    if (result.status != EVD_STORE_UNKNOWN) txn->phase = EVD_TXN_ENDED;
    return result;
}

struct evd_store_result evd_txn_confirm(struct evd_txn *txn) {
    if (txn->phase != EVD_TXN_READING || txn->kind != EVD_READ_SNAPSHOT) return fine;
    txn->phase = EVD_TXN_ENDED;
    return txn->store->adapter->txn_confirm == NULL ? fine : txn->store->adapter->txn_confirm(txn);
}

void evd_txn_close(struct evd_txn *txn) {
    if (txn != NULL) txn->store->adapter->txn_close(txn);
}

struct evd_store_result evd_store_swap(struct evd_store *store, const struct evd_write *write, int64_t deadline_ms) {
    write_check(store, write);
    assert(!write->was_read);
    int64_t began_us = evd_store_timing_begin(store);
    struct evd_store_result result = store->adapter->swap(store, write, deadline_ms);
    evd_store_timing_end(store, EVD_STORE_STEP_COMMIT, began_us);
    if (store->observer != NULL) store->observer(store->observer_self, "swap", write->key.in, 1);
    return result;
}

struct evd_store_result evd_store_probe(struct evd_store *store, int64_t deadline_ms) {
    return store->adapter->probe(store, deadline_ms);
}

void evd_store_purge(struct evd_store *store, int64_t wait_ms) {
    if (store->adapter->purge != NULL) store->adapter->purge(store, wait_ms);
}

void evd_store_purge_checkpoint(struct evd_store *store) {
    if (store->adapter->purge_checkpoint != NULL) store->adapter->purge_checkpoint(store);
}

struct evd_purge_state evd_store_purge_state(struct evd_store *store) {
    if (store->adapter->purge_state == NULL) return (struct evd_purge_state){.status = EVD_PURGE_UNSUPPORTED};
    return store->adapter->purge_state(store);
}

bool evd_store_has_room(struct evd_store *store, uint64_t size_bytes) {
    return store->adapter->has_room == NULL || store->adapter->has_room(store, size_bytes);
}

struct evd_store_result evd_store_back_up(struct evd_store *store, const char *directory, struct evd_damage *damage) {
    struct evd_damage ignored = {0};
    if (damage != NULL) *damage = ignored;
    if (store->adapter->backup == NULL) return (struct evd_store_result){.status = EVD_STORE_UNAVAILABLE};
    return store->adapter->backup(store, directory, damage != NULL ? damage : &ignored);
}

void evd_store_cancel_backups(struct evd_store *store) {
    if (store->adapter->cancel_backups != NULL) store->adapter->cancel_backups(store);
}

void evd_store_damage(struct evd_store *store, struct evd_damage *ret_damage) {
    *ret_damage = (struct evd_damage){0};
    if (store->adapter->damage != NULL) store->adapter->damage(store, ret_damage);
}

void evd_store_observe(struct evd_store *store, evd_store_observer *observer, void *self) {
    store->observer = observer;
    store->observer_self = self;
}

void evd_store_figures(struct evd_store *store, struct evd_store_figures *ret_figures) {
    store->adapter->figures(store, ret_figures);
    ret_figures->reads = store->reads;
    ret_figures->records_read = store->records_read;
}

int64_t evd_store_lands_within_ms(const struct evd_store *store) {
    return store->lands_within_ms;
}

void evd_store_complaint(struct evd_store *store, char ret_complaint[EVD_STORE_COMPLAINT_BYTES]) {
    ret_complaint[0] = '\0';
    if (store->adapter->complaint != NULL) store->adapter->complaint(store, ret_complaint);
}

int evd_store_format_level(struct evd_store *store) {
    return store->adapter->format_level == NULL ? 0 : store->adapter->format_level(store);
}

struct evd_store_result evd_store_raise_format(struct evd_store *store, int level) {
    assert(store->adapter->raise_format != NULL);
    return store->adapter->raise_format(store, level);
}

void evd_store_close(struct evd_store *store) {
    if (store != NULL) store->adapter->close(store);
}

const char *evd_store_status_name(enum evd_store_status status) {
    switch (status) {
    case EVD_STORE_OK: return "ok";
    case EVD_STORE_CONFLICT: return "conflict";
    case EVD_STORE_DUPLICATE: return "duplicate";
    case EVD_STORE_UNKNOWN: return "unknown";
    case EVD_STORE_UNAVAILABLE: return "unavailable";
    case EVD_STORE_FULL: return "full";
    case EVD_STORE_CORRUPT: return "corrupt";
    case EVD_STORE_TOO_LARGE: return "too-large";
    }
    abort();
}
