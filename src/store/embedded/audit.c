/*
 * Compares a project's indexes with its records. Every record must have its entries (pass 0), and every entry must be
 * one that its record produces (one more pass for each index).
 *
 * The first round only sums the hashes of both sides, so it reads each record and each entry once. A second round looks
 * up every entry of the indexes whose sums differ. A write between two pages can cause that too; it then finds nothing.
 *
 * An iterator over records sorts their whole hash memtable, so each one lists many. The first round sums them as it
 * lists them. The second one is slower, so its pages read the listed records by key. A record that is written after the
 * listing passed its key is not checked.
 */
#include "check.h"

#include "evidenced/base/sha256.h"

#include <assert.h>

enum {
    PAGE_ITEMS = 1000,
    PREFIX_BYTES = EVD_INDEX_HEAD_BYTES /* also the length of a record key's project and collection */
};

static_assert((int)EVD_INDEX_KEY_BYTES <= (int)EVD_AUDIT_CURSOR_BYTES, "the cursor holds any key");

struct page {
    struct evd_session *session;
    struct evd_index_audit *audit;
    const struct evd_catalogue *catalogue;
    evd_uuid project;
    const struct evd_index *index;
    struct evd_entries entries;
    size_t items;
    enum evd_store_status status;
    char *error; /* from RocksDB */
};

static bool may_continue(const struct page *page) {
    return page->items < PAGE_ITEMS && page->audit->mismatch_count < EVD_AUDIT_MISMATCHES && page->error == NULL &&
           page->status == EVD_STORE_OK;
}

/* Returns a copy of the stored value, which the caller frees, or NULL. */
static char *get(struct page *page, enum evd_family family, const uint8_t *key, size_t key_bytes, size_t *ret_bytes) {
    const struct evd_database *database = &page->session->store->database;
    return rocksdb_get_cf(database->base, page->session->read_options, database->families[family], (const char *)key,
                          key_bytes, ret_bytes, &page->error);
}

static char *get_record(struct page *page, const struct evd_key *key, size_t *ret_bytes) {
    uint8_t record_key[EVD_RECORD_KEY_BYTES];
    evd_record_key_encode(key, record_key);
    return get(page, EVD_FAMILY_RECORDS, record_key, sizeof record_key, ret_bytes);
}

static bool collect(struct page *page, const struct evd_key *key, const char *document, size_t size_bytes) {
    enum evd_entries_status status = evd_entries_of_index(&page->entries, page->index, key, document, size_bytes);
    if (status == EVD_ENTRIES_NO_MEMORY) page->status = EVD_STORE_UNAVAILABLE;
    return status == EVD_ENTRIES_OK;
}

static uint64_t hash_of(const void *entry, size_t size_bytes) {
    const struct evd_sha256 digest = evd_sha256_of(entry, size_bytes);
    uint64_t hash;
    memcpy(&hash, digest.bytes, sizeof hash);
    return hash;
}

/* Adds the hashes of a record's index entries to the balances. An unreadable record unbalances all of its indexes. */
static void sum_entries(struct page *page, const struct evd_key *key, const char *document, size_t size_bytes) {
    const struct evd_catalogue *catalogue = page->catalogue;
    struct evd_image image;
    const enum evd_entries_status status = evd_document_image((const uint8_t *)document, size_bytes, &image)
                                               ? evd_entries_collect(&page->entries, catalogue, key, &image)
                                               : EVD_ENTRIES_MALFORMED;
    if (status == EVD_ENTRIES_NO_MEMORY) page->status = EVD_STORE_UNAVAILABLE;
    for (size_t i = 0; status != EVD_ENTRIES_OK && i < catalogue->index_count; i++)
        page->audit->balances[catalogue->indexes[i].number] += catalogue->indexes[i].on == key->in;
    for (size_t i = 0; status == EVD_ENTRIES_OK && i < page->entries.count; i++) {
        const uint8_t *entry = page->entries.bytes + page->entries.entries[i].offset;
        page->audit->balances[entry[0]] += hash_of(entry, page->entries.entries[i].size_bytes); /* its index's number */
    }
}

static bool is_in_round(const struct evd_index_audit *audit, const struct evd_index *index) {
    return !audit->is_locating || audit->balances[index->number] != 0;
}

static bool record_has_entries(struct page *page, const struct evd_key *key, const char *document, size_t size_bytes) {
    if (!collect(page, key, document, size_bytes)) return false;
    for (size_t i = 0; i < page->entries.count; i++) {
        const struct evd_entry *entry = &page->entries.entries[i];
        char *value = get(page, EVD_FAMILY_INDEX, page->entries.bytes + entry->offset, entry->size_bytes, &size_bytes);
        if (value == NULL) return false;
        rocksdb_free(value);
    }
    return true;
}

static bool entry_has_record(struct page *page, const struct evd_key *key, const char *stored, size_t stored_bytes) {
    size_t size_bytes = 0;
    char *document = get_record(page, key, &size_bytes);
    bool readable = document != NULL && collect(page, key, document, size_bytes);
    rocksdb_free(document);
    for (size_t i = 0; readable && i < page->entries.count; i++) {
        const struct evd_entry *entry = &page->entries.entries[i];
        if (entry->size_bytes == stored_bytes && memcmp(page->entries.bytes + entry->offset, stored, stored_bytes) == 0)
            return true;
    }
    return false;
}

static void note_mismatch(const struct page *page, evd_uuid id, bool missing) {
    page->audit->mismatches[page->audit->mismatch_count++] =
        (struct evd_index_mismatch){.index = page->index, .id = id, .missing = missing};
}

static bool is_indexed(const struct page *page, evd_collection in) {
    const struct evd_catalogue *catalogue = page->catalogue;
    for (size_t i = 0; i < catalogue->index_count; i++)
        if (catalogue->indexes[i].on == in && is_in_round(page->audit, &catalogue->indexes[i])) return true;
    return false;
}

/* Lists the collection from `start` on. If the keys do not fit, the cursor is the first one left out. */
static void list_collection(struct page *page, rocksdb_iterator_t *at, struct evd_key start) {
    struct evd_index_audit *audit = page->audit;
    uint8_t bytes[EVD_RECORD_KEY_BYTES];
    evd_record_key_encode(&start, bytes);
    for (rocksdb_iter_seek(at, (const char *)bytes, sizeof bytes); rocksdb_iter_valid(at); rocksdb_iter_next(at)) {
        size_t size_bytes = 0;
        const char *stored = rocksdb_iter_key(at, &size_bytes);
        if (size_bytes != sizeof bytes || memcmp(stored, bytes, PREFIX_BYTES) != 0) break;
        if (audit->key_count == audit->key_capacity) {
            audit->cursor_bytes = size_bytes;
            memcpy(audit->cursor, stored, size_bytes);
            break;
        }
        struct evd_audit_key *key = &audit->keys[audit->key_count++];
        key->in = start.in;
        memcpy(key->id.bytes, stored + PREFIX_BYTES, sizeof key->id);
        if (audit->is_locating) continue;
        const char *document = rocksdb_iter_value(at, &size_bytes);
        sum_entries(page, &(struct evd_key){.project = page->project, .id = key->id, .in = key->in}, document,
                    size_bytes);
    }
    rocksdb_iter_get_error(at, &page->error);
}

/* Lists the next batch of record keys. Leaves the cursor empty after the last batch. */
static void list_records(struct page *page) {
    struct evd_index_audit *audit = page->audit;
    struct evd_key start = {.project = page->project};
    if (audit->cursor_bytes > 0) (void)evd_record_key_decode(audit->cursor, audit->cursor_bytes, &start);
    audit->key_count = audit->next_key = audit->cursor_bytes = 0;
    rocksdb_iterator_t *at = evd_records_iterator(page->session, page->session->read_options);
    for (size_t in = start.in; in <= UINT8_MAX && audit->cursor_bytes == 0 && page->error == NULL; in++) {
        start.in = (evd_collection)in;
        if (is_indexed(page, start.in)) list_collection(page, at, start);
        start.id = evd_uuid_nil();
    }
    rocksdb_iter_destroy(at);
    if (!audit->is_locating) audit->next_key = audit->key_count;
}

/* Checks the next listed record against each index of its collection, as far as the page allows. `value` is NULL if it
 * was deleted since it was listed. */
static void check_record(struct page *page, struct evd_key key, const rocksdb_pinnableslice_t *value) {
    struct evd_index_audit *audit = page->audit;
    size_t size_bytes = 0;
    const char *document = value == NULL ? NULL : rocksdb_pinnableslice_value(value, &size_bytes);
    for (; audit->next_index < page->catalogue->index_count && may_continue(page); audit->next_index++) {
        page->index = &page->catalogue->indexes[audit->next_index];
        if (page->index->on != key.in || !is_in_round(audit, page->index)) continue;
        page->items++;
        if (document != NULL && !record_has_entries(page, &key, document, size_bytes))
            note_mismatch(page, key.id, true);
    }
    if (audit->next_index < page->catalogue->index_count) return;
    audit->next_index = 0;
    audit->next_key++;
}

/* The keys are listed in order, so those of a batch share their blocks. */
static void check_batch(struct page *page) {
    const struct evd_index_audit *audit = page->audit;
    struct evd_key keys[EVD_SESSION_BATCH];
    size_t count = 0;
    for (; count < EVD_SESSION_BATCH && audit->next_key + count < audit->key_count; count++) {
        const struct evd_audit_key *listed = &audit->keys[audit->next_key + count];
        keys[count] = (struct evd_key){.project = page->project, .id = listed->id, .in = listed->in};
    }
    page->status = evd_session_pin(page->session, keys, count).status;
    for (size_t i = 0; i < count && may_continue(page); i++)
        check_record(page, keys[i], page->session->pinned[i]);
    evd_session_unpin(page->session);
}

/* Checks one page of records. Keys are listed only at the start of a page, because a retry from a copy of the audit
 * shares the key buffer and needs it unchanged. */
static void check_records(struct page *page) {
    struct evd_index_audit *audit = page->audit;
    if (audit->next_key == audit->key_count) list_records(page);
    while (audit->next_key < audit->key_count && may_continue(page))
        check_batch(page);
    if (audit->next_key == audit->key_count && audit->cursor_bytes == 0) audit->pass++;
}

/* Continues the current index from the cursor. Leaves the cursor empty if the index ends. */
static void check_index(struct page *page, rocksdb_iterator_t *at) {
    struct evd_index_audit *audit = page->audit;
    struct evd_key key = {.project = page->project, .in = page->index->on};
    if (audit->cursor_bytes == 0)
        audit->cursor_bytes = evd_index_head_encode(page->index->number, page->project, audit->cursor);
    rocksdb_iter_seek(at, (const char *)audit->cursor, audit->cursor_bytes);
    for (audit->cursor_bytes = 0; rocksdb_iter_valid(at); rocksdb_iter_next(at), page->items++) {
        size_t size_bytes = 0;
        const char *stored = rocksdb_iter_key(at, &size_bytes);
        if (size_bytes < PREFIX_BYTES || memcmp(stored, audit->cursor, PREFIX_BYTES) != 0) break;
        if (!may_continue(page)) {
            audit->cursor_bytes = size_bytes < sizeof audit->cursor ? size_bytes : sizeof audit->cursor;
            memcpy(audit->cursor, stored, audit->cursor_bytes);
            break;
        }
        memcpy(key.id.bytes, stored + size_bytes - sizeof key.id, sizeof key.id);
        if (!audit->is_locating)
            audit->balances[page->index->number] -= hash_of(stored, size_bytes);
        else if (!entry_has_record(page, &key, stored, size_bytes))
            note_mismatch(page, key.id, false);
    }
    if (page->error == NULL) rocksdb_iter_get_error(at, &page->error);
}

static void check_indexes(struct page *page) {
    struct evd_index_audit *audit = page->audit;
    const struct evd_database *database = &page->session->store->database;
    rocksdb_iterator_t *at =
        rocksdb_create_iterator_cf(database->base, page->session->read_options, database->families[EVD_FAMILY_INDEX]);
    while (audit->pass <= page->catalogue->index_count && may_continue(page)) {
        page->index = &page->catalogue->indexes[audit->pass - 1];
        if (is_in_round(audit, page->index)) check_index(page, at);
        if (audit->cursor_bytes == 0) audit->pass++;
    }
    rocksdb_iter_destroy(at);
}

static void end_round(struct evd_index_audit *audit) {
    bool is_balanced = true;
    assert(audit->cursor_bytes == 0 && audit->next_key == audit->key_count);
    for (size_t number = 0; number <= UINT8_MAX; number++)
        is_balanced &= audit->balances[number] == 0;
    audit->complete = is_balanced || audit->is_locating;
    if (audit->complete) return;
    audit->is_locating = true;
    audit->pass = 0;
}

struct evd_store_result evd_embedded_audit_indexes(struct evd_txn *txn, evd_uuid project,
                                                   struct evd_index_audit *audit) {
    struct evd_session *session = &((struct evd_embedded_txn *)txn)->session;
    struct page page = {.session = session,
                        .audit = audit,
                        .catalogue = txn->store->catalogue,
                        .project = project,
                        .status = EVD_STORE_OK};
    assert(audit->keys != NULL && audit->key_capacity > 0);
    if (session->store == NULL || evd_gate_is_poisoned(&session->store->gate))
        return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    evd_session_refresh(session);
    if (!audit->has_read_disk) {
        enum evd_store_status status = evd_scrub_project(session, project, audit);
        if (status != EVD_STORE_OK || audit->complete || !audit->has_read_disk) return evd_store_status_result(status);
    }
    if (audit->pass == 0) check_records(&page);
    if (audit->pass > 0) check_indexes(&page);
    if (audit->pass > page.catalogue->index_count) end_round(audit);
    evd_entries_done(&page.entries);
    struct evd_store_result result = evd_read_error_result(page.error);
    return page.status != EVD_STORE_OK ? evd_store_status_result(page.status) : result;
}
