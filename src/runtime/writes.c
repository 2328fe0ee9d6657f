#include "evidenced/runtime/writes.h"

#include "evidenced/base/limits.h"
#include "evidenced/records/bounds.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/across_projects.h"
#include "evidenced/runtime/copy.h"
#include "runtime/private.h"

#include <assert.h>

enum { FIRST_WRITES = 16 };

/* The first capacity assumes that a command replaces about as many records as it read, and inserts as many again. */
static void add(struct evd_call *call, struct evd_write write) {
    struct evd_writes *writes = call->writes;
    if (writes->count == EVD_LIMIT_WRITES) evd_attempt_settle_size(call, EVD_LIMIT_WRITES, "records changed at once");
    if (write.after.size_bytes > EVD_LIMIT_DOCUMENT_BYTES)
        evd_attempt_settle_size(call, EVD_LIMIT_DOCUMENT_BYTES, "bytes in one stored record");
    if (writes->count == writes->capacity) {
        size_t capacity = writes->capacity == 0 ? FIRST_WRITES + 2 * call->reads->count : writes->capacity * 2;
        struct evd_write *items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_write, capacity);
        if (writes->count > 0) memcpy(items, writes->items, writes->count * sizeof *items);
        writes->items = items;
        writes->capacity = capacity;
    }
    writes->items[writes->count++] = write;
}

static struct evd_key key_of(const struct evd_call *call, const struct evd_type *type,
                             const struct evd_record *record) {
    assert(type->in != 0 && !evd_uuid_is_nil(record->id));
    evd_uuid project = evd_collection_project(type->in, call->ids.project);
    return (struct evd_key){.project = project, .id = record->id, .in = type->in};
}

/* Readers rely on the decoder's bounds. A record that exceeded one could be stored, but never be read again. */
static struct evd_image encode(struct evd_call *call, const struct evd_type *type, const struct evd_record *record) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_field *list = evd_overlong_list(type, record);
    if (list != NULL)
        evd_attempt_settle_size(call, list->max,
                                evd_text_print(arena, "entries in the stored list `%s`", list->key).bytes);
    return evd_bson_encode(type, record, arena);
}

static void insert(struct evd_call *call, enum evd_write_kind kind, const struct evd_type *type,
                   struct evd_record *record) {
    struct evd_key key = key_of(call, type, record);
    record->project_id = key.project;
    record->version = 1;
    record->stamp = call->stamp;
    struct evd_image after = encode(call, type, record);
    const struct evd_read_entry *read = evd_reads_find(call->reads, key);
    bool is_absent = read != NULL && read < call->reads->entries + call->reads->fetched && read->image.size_bytes == 0;
    add(call, (struct evd_write){.kind = kind, .key = key, .after = after, .was_read = is_absent});
}

void evd_writes_insert(struct evd_call *call, const struct evd_type *type, struct evd_record *record) {
    insert(call, EVD_INSERT, type, record);
}

void evd_writes_insert_once(struct evd_call *call, const struct evd_type *type, struct evd_record *record) {
    insert(call, EVD_INSERT_ONCE, type, record);
}

_Noreturn void evd_writes_refuse(struct evd_call *call, struct evd_outcome refusal) {
    assert(refusal.code != EVD_OK);
    evd_attempt_settle(call, refusal);
}

/* A record's stamp must never fall. The attempt's stamp ignores tolerated future records, so writing one is refused. */
static void guard_order(struct evd_call *call, const struct evd_read_entry *read) {
    const struct evd_record *stored = read->record;
    if (call->reads->tolerates_future && stored != NULL && evd_stamp_is_future(stored->stamp, call->now_ms) &&
        stored->stamp > call->stamp)
        evd_attempt_settle(call, evd_attempt_drift(call));
}

void evd_writes_delete(struct evd_call *call, const struct evd_type *type, const struct evd_record *record) {
    struct evd_key key = key_of(call, type, record);
    const struct evd_read_entry *read = evd_reads_find(call->reads, key);
    assert(read != NULL && read->image.size_bytes > 0); /* only what was read can be deleted */
    guard_order(call, read);
    if (type->in == EVD_IN_STUDY) evd_bulk_lock_guard(call, read->record, NULL);
    add(call, (struct evd_write){.kind = EVD_DELETE, .key = key, .before = read->image, .was_read = true});
}

void evd_writes_copy(struct evd_call *call, evd_collection in, evd_uuid id, struct evd_image image) {
    struct evd_key key = {.project = evd_collection_project(in, call->ids.project), .id = id, .in = in};
    const struct evd_read_entry *read = evd_reads_find(call->reads, key);
    assert(read != NULL && read->image.size_bytes == 0);
    assert(evd_reader_has(call, EVD_IN_PROJECT_LOAD, call->ids.project));
    call->writes->copies = true;
    add(call, (struct evd_write){.kind = EVD_INSERT, .key = key, .after = image, .was_read = true});
}

void evd_writes_raise_revision(struct evd_call *call) {
    call->writes->raises_revision = true;
}

size_t evd_writes_erase(struct evd_call *call, evd_collection in, size_t limit, evd_uuid *after) {
    assert(in < EVD_COLLECTION_OUTSIDE && evd_reader_has(call, EVD_IN_PROJECT_DELETION, call->ids.project));
    const struct evd_range range = {.index = &(struct evd_index){.on = in},
                                    .project = call->ids.project,
                                    .after = evd_uuid_is_nil(*after) ? NULL : &(struct evd_value){0},
                                    .after_id = *after,
                                    .limit = limit};
    struct evd_key *keys = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_key, limit);
    struct evd_image *images = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_image, limit);
    size_t count = 0;
    struct evd_store_result result = evd_txn_scan(call->reads->txn, &range, keys, images, &count);
    if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
    call->writes->erases = true;
    for (size_t i = 0; i < count; i++) {
        *after = keys[i].id;
        if (in == EVD_IN_OPERATION && evd_uuid_equal(keys[i].id, call->ids.operation)) continue;
        add(call, (struct evd_write){.kind = EVD_DELETE, .key = keys[i], .before = images[i], .was_read = true});
    }
    return count;
}

static void replace(struct evd_call *call, struct evd_key key, const struct evd_type *type, struct evd_record *record) {
    const struct evd_read_entry *read = evd_reads_find(call->reads, key);
    assert(read != NULL && read->image.size_bytes > 0); /* only what was read can be replaced */
    guard_order(call, read);
    if (type->in == EVD_IN_STUDY) evd_bulk_lock_guard(call, read->record, (const struct evd_study *)record);
    if (type->in == EVD_IN_STUDY) evd_locking_stamp(call, (struct evd_study *)record);
    record->version = read->image.version + 1;
    record->stamp = call->stamp;
    struct evd_image after = encode(call, type, record);
    add(call,
        (struct evd_write){.kind = EVD_REPLACE, .key = key, .before = read->image, .after = after, .was_read = true});
}

void evd_writes_replace(struct evd_call *call, const struct evd_type *type, struct evd_record *record) {
    replace(call, key_of(call, type, record), type, record);
}

void evd_writes_replace_across(struct evd_call *call, const struct evd_type *type, struct evd_record *record) {
    assert(call->command->outside && type->in != EVD_IN_STUDY);
    replace(call, (struct evd_key){.project = record->project_id, .id = record->id, .in = type->in}, type, record);
}

void evd_writes_record_step(struct evd_call *call, const char *name, evd_uuid step_id, evd_uuid actor) {
    assert(!evd_command_is_ledgered(call->command) || call->parts.more);
    /* A step has no request. The digest only has to differ from that of any request that reuses the id. */
    struct evd_sha256 digest = evd_sha256_of(step_id.bytes, sizeof step_id.bytes);
    struct evd_command_ledger entry = {.base.id = evd_ledger_id(call->ids.project, step_id),
                                       .command = evd_text_from(name),
                                       .command_id = step_id,
                                       .caller = actor,
                                       .digest = {(const char *)digest.bytes, sizeof digest.bytes},
                                       .receipt = EVD_TEXT("{}")};
    EVD_INSERT_RECORD(call, command_ledger, &entry);
}
