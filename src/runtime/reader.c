#include "evidenced/runtime/reader.h"

#include "evidenced/base/limits.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/across_projects.h"
#include "evidenced/runtime/copy.h"
#include "evidenced/store/audit.h"
#include "evidenced/store/projects.h"
#include "runtime/private.h"

#include <assert.h>

enum { FIRST_ENTRIES = 64, FIRST_SLOTS = 64 };

void evd_reads_begin(struct evd_call *call, struct evd_txn *txn, jmp_buf *escape) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_reads *reads = EVD_NEW(arena, struct evd_reads);
    *reads = (struct evd_reads){.txn = txn, .escape = escape};
    reads->capacity = FIRST_ENTRIES;
    reads->entries = EVD_NEW_ARRAY(arena, struct evd_read_entry, FIRST_ENTRIES);
    reads->bucket_count = FIRST_ENTRIES * 2;
    reads->buckets = EVD_NEW_ARRAY(arena, uint32_t, reads->bucket_count);
    reads->slot_capacity = FIRST_SLOTS;
    reads->slots = EVD_NEW_ARRAY(arena, struct evd_read_slot, FIRST_SLOTS);
    call->reads = reads;
}

void evd_reads_end(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    if (reads == NULL) return;
    for (size_t i = 0; i < reads->definition_count; i++)
        if (reads->definitions[i].held != NULL)
            evd_definition_cache_unref(call->runtime->definitions, reads->definitions[i].held);
    reads->definition_count = 0;
    call->reads = NULL;
}

/* Ids are hashes or random, so their last seven bytes serve as the hash. The byte before has fixed variant bits. */
static size_t bucket_of(const struct evd_reads *reads, struct evd_key key) {
    uint64_t hash = 0;
    memcpy(&hash, key.id.bytes + 9, sizeof hash - 1);
    return (hash ^ (uint64_t)key.in * 0x9E3779B97F4A7C15U) & (reads->bucket_count - 1);
}

static bool same_key(struct evd_key a, struct evd_key b) {
    return a.in == b.in && evd_uuid_equal(a.id, b.id) && evd_uuid_equal(a.project, b.project);
}

static uint32_t *find_bucket(const struct evd_reads *reads, struct evd_key key) {
    size_t at = bucket_of(reads, key);
    while (reads->buckets[at] != 0 && !same_key(reads->entries[reads->buckets[at] - 1].key, key))
        at = (at + 1) & (reads->bucket_count - 1);
    return &reads->buckets[at];
}

const struct evd_read_entry *evd_reads_find(const struct evd_reads *reads, struct evd_key key) {
    uint32_t found = *find_bucket(reads, key);
    return found == 0 ? NULL : &reads->entries[found - 1];
}

static void grow_entries(struct evd_arena *arena, struct evd_reads *reads) {
    struct evd_read_entry *entries = EVD_NEW_ARRAY(arena, struct evd_read_entry, reads->capacity * 2);
    memcpy(entries, reads->entries, reads->count * sizeof *entries);
    reads->entries = entries;
    reads->capacity *= 2;
    reads->bucket_count = reads->capacity * 2;
    reads->buckets = EVD_NEW_ARRAY(arena, uint32_t, reads->bucket_count);
    for (size_t i = 0; i < reads->count; i++)
        *find_bucket(reads, reads->entries[i].key) = (uint32_t)i + 1;
}

static size_t add_entry(struct evd_call *call, struct evd_key key) {
    struct evd_reads *reads = call->reads;
    uint32_t *bucket = find_bucket(reads, key);
    if (*bucket != 0) return *bucket - 1;
    if (reads->count - reads->fetched == EVD_LIMIT_READ_KEYS)
        evd_attempt_settle_size(call, EVD_LIMIT_READ_KEYS, "records read at once");
    if (reads->count == reads->capacity) {
        grow_entries(evd_call_arena(call), reads);
        bucket = find_bucket(reads, key);
    }
    reads->entries[reads->count] = (struct evd_read_entry){.key = key};
    *bucket = (uint32_t)++reads->count;
    return reads->count - 1;
}

static struct evd_key key_of(const struct evd_call *call, evd_collection in, evd_uuid id) {
    return (struct evd_key){.project = evd_collection_project(in, call->ids.project), .id = id, .in = in};
}

static void set_slot(void *slot, void *record) {
    memcpy(slot, &record, sizeof record);
}

static void *decode(struct evd_call *call, evd_collection in, struct evd_image image) {
    const struct evd_type *type = evd_type_of_collection(in);
    struct evd_reads *reads = call->reads;
    if (image.size_bytes == 0) return NULL;
    struct evd_record *record = evd_arena_alloc(evd_call_arena(call), type->size_bytes);
    switch (evd_bson_decode(type, image.bson, image.size_bytes, evd_call_arena(call), record)) {
    case EVD_DECODED: break;
    case EVD_DECODED_UNKNOWN_NAME: reads->met_unknown_name = true; break;
    case EVD_DECODED_CORRUPT: evd_attempt_settle_store(call, EVD_STORE_CORRUPT);
    }
    evd_blinding_apply_level(call, in, record);
    bool is_ignored = reads->tolerates_future && evd_stamp_is_future(record->stamp, call->now_ms);
    if (record->stamp > reads->largest && !is_ignored) reads->largest = record->stamp;
    return record;
}

/* The entry's record, decoded on first use. A form version read for the cache is otherwise not decoded here. */
static void *record_of(struct evd_call *call, size_t at) {
    struct evd_read_entry *entry = &call->reads->entries[at];
    if (entry->record == NULL) entry->record = decode(call, entry->key.in, entry->image);
    return entry->record;
}

static void want_key(struct evd_call *call, struct evd_key key, void *slot) {
    struct evd_reads *reads = call->reads;
    set_slot(slot, NULL);
    if (evd_uuid_is_nil(key.id)) return;
    for (const struct evd_reads *outer = reads->inherited; outer != NULL; outer = outer->inherited) {
        const struct evd_read_entry *known = evd_reads_find(outer, key);
        if (known == NULL || (known->record == NULL && known->image.size_bytes > 0)) continue;
        set_slot(slot, known->record);
        return;
    }
    size_t entry = add_entry(call, key);
    if (entry < reads->fetched) {
        set_slot(slot, record_of(call, entry));
        return;
    }
    if (reads->slot_count == reads->slot_capacity) {
        struct evd_read_slot *slots =
            EVD_NEW_ARRAY(evd_call_arena(call), struct evd_read_slot, reads->slot_capacity * 2);
        memcpy(slots, reads->slots, reads->slot_count * sizeof *slots);
        reads->slots = slots;
        reads->slot_capacity *= 2;
    }
    reads->slots[reads->slot_count++] = (struct evd_read_slot){.slot = slot, .entry = entry};
}

void evd_reader_want(struct evd_call *call, evd_collection in, evd_uuid id, void *slot) {
    want_key(call, key_of(call, in, id), slot);
}

static evd_uuid readable_project(const struct evd_call *call, evd_uuid project, evd_collection in) {
    if (evd_uuid_is_nil(project)) project = call->ids.project;
    assert(call->command->outside || evd_uuid_equal(project, call->ids.project));
    return evd_collection_project(in, project);
}

void evd_reader_want_in(struct evd_call *call, evd_uuid project, evd_collection in, evd_uuid id, void *slot) {
    want_key(call, (struct evd_key){.project = readable_project(call, project, in), .id = id, .in = in}, slot);
}

static void lend(struct evd_call *call, struct evd_read_definition *lent) {
    struct evd_reads *reads = call->reads;
    const struct evd_form_version *version = evd_definition_version(lent->held->definition);
    if (version->base.stamp > reads->largest) reads->largest = version->base.stamp;
    reads->met_unknown_name |= lent->held->met_unknown_name;
    *lent->slot = lent->held->definition;
}

/* Adds the fetched definitions to the shared cache, and fills the slots that named them. */
static void lend_read_ones(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    for (size_t i = 0; i < reads->definition_count; i++) {
        struct evd_read_definition *lent = &reads->definitions[i];
        if (lent->held != NULL || reads->entries[lent->entry].image.size_bytes == 0) continue;
        struct evd_key key = reads->entries[lent->entry].key;
        bool no_memory;
        lent->held = evd_definition_cache_add(call->runtime->definitions, key.project, key.id,
                                              reads->entries[lent->entry].image, &no_memory);
        if (lent->held == NULL && no_memory) evd_attempt_settle(call, evd_outcome_of(EVD_OUT_OF_MEMORY));
        if (lent->held == NULL) evd_attempt_settle_store(call, EVD_STORE_CORRUPT);
        lend(call, lent);
    }
}

void evd_reader_want_definition(struct evd_call *call, evd_uuid form_version, const struct evd_definition **slot) {
    struct evd_reads *reads = call->reads;
    *slot = NULL;
    if (evd_uuid_is_nil(form_version)) return;
    assert(reads->definition_count < EVD_READ_DEFINITIONS);
    struct evd_read_definition *lent = &reads->definitions[reads->definition_count++];
    *lent = (struct evd_read_definition){.slot = slot};
    lent->held = evd_definition_cache_ref(call->runtime->definitions, call->ids.project, form_version);
    if (lent->held != NULL)
        lend(call, lent);
    else
        lent->entry = add_entry(call, key_of(call, EVD_IN_FORM_VERSION, form_version));
    lend_read_ones(call); /* its record may have been read already */
}

static bool is_lent(const struct evd_reads *reads, size_t entry) {
    for (size_t i = 0; i < reads->definition_count; i++)
        if (reads->definitions[i].held == NULL && reads->definitions[i].entry == entry) return true;
    return false;
}

/* A scan that preceded the fetch may have found it, or a cache may have offered it. */
static bool is_known(const struct evd_read_entry *entry) {
    return entry->image.size_bytes > 0 || entry->record != NULL;
}

/* Sets the image of each named entry that is not known yet. */
static void read_images(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_key *keys = EVD_NEW_ARRAY(arena, struct evd_key, reads->count - reads->fetched);
    size_t *places = EVD_NEW_ARRAY(arena, size_t, reads->count - reads->fetched), count = 0;
    for (size_t at = reads->fetched; at < reads->count; at++) {
        struct evd_read_entry *entry = &reads->entries[at];
        if (is_known(entry) || evd_kept_image_get(call, entry->key, &entry->image)) continue;
        keys[count] = entry->key;
        places[count++] = at;
    }
    struct evd_image *images = EVD_NEW_ARRAY(arena, struct evd_image, count);
    struct evd_store_result result = evd_txn_get(reads->txn, keys, count, images);
    if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
    for (size_t i = 0; i < count; i++) {
        reads->entries[places[i]].image = images[i];
        evd_kept_image_put(call, keys[i], images[i]);
    }
}

static void get_named(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    read_images(call);
    for (size_t at = reads->fetched; at < reads->count; at++)
        if (!is_lent(reads, at)) (void)record_of(call, at);
    reads->fetched = reads->count;
}

void evd_reader_fetch(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    if (reads->count > reads->fetched) {
        get_named(call);
        lend_read_ones(call);
        for (size_t i = 0; i < reads->slot_count; i++)
            set_slot(reads->slots[i].slot, record_of(call, reads->slots[i].entry));
        reads->slot_count = 0;
    }
    if (!reads->admitted) evd_attempt_admit(call);
    if (reads->people != NULL) evd_member_fetch_people(call);
}

size_t evd_reader_scan_all(struct evd_call *call, struct evd_scan scan, void *ret_records) {
    assert(scan.limit > 0 && scan.skip == 0);
    for (size_t count;; scan.limit *= 4) {
        evd_reader_scan(call, &scan, ret_records, &count);
        if (count < scan.limit) return count;
    }
}

struct evd_reader_scope evd_reader_scope_begin(struct evd_call *call) {
    evd_reader_fetch(call);
    evd_long_read_check(call);
    assert(call->reads->definition_count == 0); /* a jump releases only the innermost scope's */
    struct evd_reader_scope scope = {call->reads, evd_arena_mark(evd_call_arena(call))};
    evd_reads_begin(call, scope.outer->txn, scope.outer->escape);
    call->reads->admitted = true;
    call->reads->tolerates_future = scope.outer->tolerates_future;
    call->reads->final = scope.outer->final;
    call->reads->kept_images = scope.outer->kept_images;
    return scope;
}

struct evd_reader_scope evd_reader_scope_inherit(struct evd_call *call) {
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    call->reads->inherited = scope.outer;
    return scope;
}

void evd_reader_scope_end(struct evd_call *call, const struct evd_reader_scope *scope) {
    if (call->reads->largest > scope->outer->largest) scope->outer->largest = call->reads->largest;
    scope->outer->met_unknown_name |= call->reads->met_unknown_name;
    evd_reads_end(call);
    call->reads = scope->outer;
    evd_arena_rewind(evd_call_arena(call), scope->mark);
}

struct evd_uuids evd_reader_find_projects(struct evd_call *call, enum evd_index_number index) {
    struct evd_project_search search = {.index = evd_index_of(index)};
    struct evd_uuids projects = {0};
    assert(call->command->outside && call->reads->admitted);
    for (struct evd_project_ids page = {0}; !page.is_last;) {
        const struct evd_store_result result = evd_txn_find_projects(call->reads->txn, &search, &page);
        if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
        for (size_t i = 0; i < page.count; i++)
            search.after = *EVD_LIST_APPEND(evd_call_arena(call), projects) = page.items[i];
    }
    return projects;
}

void evd_reader_audit_indexes(struct evd_call *call, struct evd_index_audit *audit) {
    assert(call->reads->admitted);
    struct evd_store_result result = evd_txn_audit_indexes(call->reads->txn, call->ids.project, audit);
    if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
}

void evd_reader_scan(struct evd_call *call, const struct evd_scan *scan, void *ret_records, size_t *ret_count) {
    struct evd_reads *reads = call->reads;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_index by_id = {.on = scan->all_of};
    const struct evd_index *index = scan->all_of != 0 ? &by_id : evd_index_of(scan->index);
    struct evd_range range = {.index = index,
                              .project = readable_project(call, scan->project, index->on),
                              .equal = scan->equal,
                              .equal_count = scan->equal_count,
                              .after = scan->after,
                              .after_id = scan->after_id,
                              .descending = scan->descending,
                              .limit = scan->limit};
    struct evd_key *keys = EVD_NEW_ARRAY(arena, struct evd_key, scan->limit);
    struct evd_image *images = EVD_NEW_ARRAY(arena, struct evd_image, scan->limit);
    size_t count = 0;
    bool has_named = reads->fetched < reads->count;
    assert(scan->precedes_fetch || (!has_named && reads->admitted));
    struct evd_store_result result = evd_txn_scan(reads->txn, &range, keys, images, &count);
    if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
    size_t skipped = scan->skip < count ? scan->skip : count;
    keys += skipped;
    images += skipped;
    count -= skipped;
    void **records = EVD_NEW_ARRAY(arena, void *, count);
    for (size_t i = 0; i < count; i++) {
        size_t at = add_entry(call, keys[i]);
        if (at >= reads->fetched) reads->entries[at].image = images[i];
        if (!has_named) reads->fetched = reads->count;
        records[i] = record_of(call, at);
    }
    memcpy(ret_records, &records, sizeof records);
    *ret_count = count;
}

struct evd_image evd_reader_image(const struct evd_call *call, evd_collection in, evd_uuid id) {
    const struct evd_read_entry *entry = evd_reads_find(call->reads, key_of(call, in, id));
    assert(entry != NULL && entry->image.size_bytes > 0);
    return entry->image;
}

void evd_reader_offer(struct evd_call *call, evd_collection in, struct evd_record *record) {
    struct evd_reads *reads = call->reads;
    const bool has_named = reads->fetched < reads->count;
    assert(call->command->commit == EVD_COMMIT_READ && reads->admitted);
    const size_t at = add_entry(call, key_of(call, in, record->id));
    if (at >= reads->fetched) reads->entries[at].record = record;
    if (!has_named) reads->fetched = reads->count;
}

void evd_reader_forget_definitions(struct evd_call *call) {
    evd_definition_cache_clear(call->runtime->definitions);
}

evd_stamp evd_reader_newest(const struct evd_call *call, evd_stamp before) {
    evd_stamp newest = 0;
    for (size_t i = 0; i < call->reads->count; i++) {
        const struct evd_record *record = call->reads->entries[i].record;
        if (record == NULL || call->reads->entries[i].key.in >= EVD_COLLECTION_OUTSIDE) continue;
        if (record->stamp > newest && record->stamp < before) newest = record->stamp;
    }
    return newest;
}

void evd_reader_tolerate_future(struct evd_call *call) {
    call->reads->tolerates_future = true;
}

bool evd_reader_has(const struct evd_call *call, evd_collection in, evd_uuid id) {
    const struct evd_reads *reads = call->reads;
    for (size_t i = 0; i < reads->definition_count; i++) {
        if (in != EVD_IN_FORM_VERSION || reads->definitions[i].held == NULL) continue;
        if (evd_uuid_equal(reads->definitions[i].held->id, id)) return true;
    }
    const struct evd_read_entry *entry = evd_reads_find(reads, key_of(call, in, id));
    return entry != NULL && is_known(entry);
}
