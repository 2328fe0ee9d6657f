#include "evidenced/domain/sessions/head_page.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/keys.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct entry {
    evd_uuid id, current_revision, pack;
    uint8_t digest[EVD_HEAD_DIGEST_BYTES];
    uint8_t state[8]; /* little-endian: twice the revision's number, plus 1 if the answer is taken back */
};

static_assert(sizeof(struct entry) == EVD_HEAD_ENTRY_BYTES && alignof(struct entry) == 1, "entries are stored as is");

struct evd_answer_head evd_answer_head_of(const struct evd_annotation_head *record) {
    struct evd_answer_head head = {.id = record->base.id,
                                   .current_revision = record->current_revision,
                                   .pack = record->pack,
                                   .revision_seq = record->revision_seq,
                                   .taken_back = record->taken_back,
                                   .stamp = record->base.stamp};
    if (record->digest.size_bytes >= sizeof head.digest) memcpy(head.digest, record->digest.bytes, sizeof head.digest);
    return head;
}

struct evd_answer_head evd_answer_head_next(evd_uuid id, const struct evd_answer_head *previous, evd_uuid command_id,
                                            const struct evd_sha256 *digest) {
    struct evd_answer_head head = {.id = id, .revision_seq = previous == NULL ? 1 : previous->revision_seq + 1};
    head.current_revision = evd_revision_id(id, head.revision_seq, command_id);
    memcpy(head.digest, digest->bytes, sizeof head.digest);
    return head;
}

bool evd_answer_head_has_digest(const struct evd_answer_head *head, const struct evd_sha256 *digest) {
    return memcmp(head->digest, digest->bytes, sizeof head->digest) == 0;
}

/* The page follows from the id's first bits, so that the entries of one page are adjacent. */
unsigned evd_head_overflow_page(evd_uuid id) {
    return id.bytes[0] / (256U / EVD_HEAD_OVERFLOW_PAGES);
}

static const struct entry *items_of(struct evd_text entries) {
    return (const struct entry *)(const void *)entries.bytes;
}

static struct evd_text text_of(const struct entry *items, size_t count) {
    return (struct evd_text){count == 0 ? NULL : (const char *)items, count * sizeof *items};
}

/* Compares structs that start with an id. */
static int by_id(const void *a, const void *b) {
    return memcmp(a, b, sizeof(evd_uuid));
}

size_t evd_head_entries_count(struct evd_text entries) {
    return entries.size_bytes / sizeof(struct entry);
}

bool evd_head_entries_are_valid(struct evd_text entries) {
    const struct entry *items = items_of(entries);
    for (size_t i = 1; i < evd_head_entries_count(entries); i++)
        if (by_id(&items[i - 1], &items[i]) >= 0) return false;
    return entries.size_bytes % sizeof *items == 0;
}

static struct evd_answer_head decode(const struct entry *entry) {
    struct evd_answer_head head = {.id = entry->id, .current_revision = entry->current_revision, .pack = entry->pack};
    uint64_t state = 0;
    memcpy(head.digest, entry->digest, sizeof head.digest);
    for (unsigned i = 0; i < sizeof entry->state; i++)
        state |= (uint64_t)entry->state[i] << (8 * i);
    head.revision_seq = (int64_t)(state / 2);
    head.taken_back = state % 2 == 1;
    return head;
}

static struct entry encode(const struct evd_answer_head *head) {
    struct entry entry = {.id = head->id, .current_revision = head->current_revision, .pack = head->pack};
    uint64_t state = (uint64_t)head->revision_seq * 2 + head->taken_back;
    memcpy(entry.digest, head->digest, sizeof entry.digest);
    for (unsigned i = 0; i < sizeof entry.state; i++)
        entry.state[i] = (uint8_t)(state >> (8 * i));
    return entry;
}

struct evd_answer_head evd_head_entries_at(struct evd_text entries, size_t at) {
    assert(at < evd_head_entries_count(entries));
    return decode(&items_of(entries)[at]);
}

bool evd_head_entries_find(struct evd_text entries, evd_uuid id, struct evd_answer_head *ret_head) {
    if (entries.size_bytes == 0) return false;
    const struct entry *found = bsearch(&id, entries.bytes, evd_head_entries_count(entries), sizeof *found, by_id);
    if (found != NULL && ret_head != NULL) *ret_head = decode(found);
    return found != NULL;
}

struct evd_text evd_head_entries_of(const struct evd_answer_head *heads, size_t count, struct evd_arena *arena) {
    struct entry *items = EVD_NEW_ARRAY(arena, struct entry, count);
    for (size_t i = 0; i < count; i++)
        items[i] = encode(&heads[i]);
    if (count > 1) qsort(items, count, sizeof *items, by_id);
    assert(count == 0 || evd_head_entries_are_valid(text_of(items, count)));
    return text_of(items, count);
}

struct evd_text evd_head_entries_merge(struct evd_text older, struct evd_text newer, struct evd_arena *arena) {
    const struct entry *old_items = items_of(older), *new_items = items_of(newer);
    size_t old_count = evd_head_entries_count(older), new_count = evd_head_entries_count(newer), count = 0, at = 0;
    struct entry *merged = EVD_NEW_ARRAY(arena, struct entry, old_count + new_count);
    for (size_t i = 0; i < new_count; i++) {
        while (at < old_count && by_id(&old_items[at], &new_items[i]) < 0)
            merged[count++] = old_items[at++];
        if (at < old_count && by_id(&old_items[at], &new_items[i]) == 0) at++;
        merged[count++] = new_items[i];
    }
    while (at < old_count)
        merged[count++] = old_items[at++];
    return text_of(merged, count);
}

struct evd_text evd_head_entries_for_page(struct evd_text entries, unsigned number) {
    const struct entry *items = items_of(entries);
    size_t count = evd_head_entries_count(entries), first = 0;
    while (first < count && evd_head_overflow_page(items[first].id) < number)
        first++;
    size_t end = first;
    while (end < count && evd_head_overflow_page(items[end].id) == number)
        end++;
    return end == first ? text_of(NULL, 0) : text_of(&items[first], end - first);
}

struct evd_text evd_head_entries_without_pages(struct evd_text entries, uint32_t pages, struct evd_arena *arena) {
    const struct entry *items = items_of(entries);
    struct entry *kept = EVD_NEW_ARRAY(arena, struct entry, evd_head_entries_count(entries));
    size_t count = 0;
    for (size_t i = 0; i < evd_head_entries_count(entries); i++)
        if ((pages >> evd_head_overflow_page(items[i].id) & 1U) == 0) kept[count++] = items[i];
    return text_of(kept, count);
}
