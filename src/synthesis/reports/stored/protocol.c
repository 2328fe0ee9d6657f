#include "evidenced/domain/protocol/protocol.h"

#include "synthesis/reports/stored/protocol_parts.h"

enum { SHORT_READ_RECORDS = 2000, MOST_EDITS_WITHOUT_SCOPE = 20 };

void evd_protocol_count(struct evd_protocol_reading *reading, size_t count) {
    reading->record_count += count;
    if (reading->record_count > SHORT_READ_RECORDS) evd_reader_begin_long(reading->call);
}

static bool lacks_scope(const struct evd_protocol_entry *entry) {
    return entry != NULL && entry->statements != NULL && entry->statements->kind.value == 0 &&
           entry->statements->subjects.value == 0;
}

static struct evd_review_scope scope_of(const struct evd_protocol_entry *entry) {
    if (entry == NULL || entry->statements == NULL) return (struct evd_review_scope){0};
    return (struct evd_review_scope){.kind = entry->statements->kind.value,
                                     .subjects = entry->statements->subjects.value};
}

const struct evd_protocol_entry *evd_protocol_entry_inherit(const struct evd_protocol_entry *entry,
                                                            struct evd_review_scope earlier, struct evd_arena *arena) {
    if (!lacks_scope(entry)) return entry;
    struct evd_protocol_entry *copy = evd_arena_copy(arena, entry, sizeof *entry);
    copy->statements = evd_arena_copy(arena, entry->statements, sizeof *entry->statements);
    copy->statements->kind = evd_name_of(earlier.kind);
    copy->statements->subjects = evd_name_of(earlier.subjects);
    return copy;
}

const struct evd_protocol_entry *evd_protocol_entry_read_scope(struct evd_call *call,
                                                               const struct evd_protocol_entry *entry) {
    if (!lacks_scope(entry) || entry->seq == 1) return entry;
    const struct evd_protocol_entry *earlier[MOST_EDITS_WITHOUT_SCOPE];
    size_t count = 0;
    for (int64_t seq = entry->seq - 1; seq > 0 && count < MOST_EDITS_WITHOUT_SCOPE; seq--)
        EVD_WANT(call, PROTOCOL_ENTRY, evd_protocol_entry_id(call->ids.project, entry->subject, seq),
                 &earlier[count++]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (!lacks_scope(earlier[i]))
            return evd_protocol_entry_inherit(entry, scope_of(earlier[i]), evd_call_arena(call));
    return entry;
}

/* A binary search for the subject's last entry in the cut, given that its newest is later. May be NULL. */
static const struct evd_protocol_entry *entry_at_cut(struct evd_protocol_reading *reading,
                                                     const struct evd_protocol_subject *subject) {
    const struct evd_protocol_entry *found = NULL;
    for (int64_t first = 1, last = subject->seq - 1; first <= last;) {
        const struct evd_protocol_entry *entry;
        int64_t seq = first + (last - first + 1) / 2;
        EVD_WANT(reading->call, PROTOCOL_ENTRY, evd_protocol_entry_id(reading->call->ids.project, subject->id, seq),
                 &entry);
        evd_reader_fetch(reading->call);
        reading->is_corrupt |= entry == NULL;
        if (entry == NULL || entry->base.stamp > reading->cut) {
            last = seq - 1;
        } else {
            found = entry;
            first = seq + 1;
        }
    }
    return found;
}

static void read_entries(struct evd_protocol_reading *reading, bool only_statements) {
    struct evd_call *call = reading->call;
    const struct evd_protocol_head *head = reading->head;
    size_t count = head == NULL ? 0 : head->subjects.count;
    const struct evd_protocol_subject *subjects = head == NULL ? NULL : head->subjects.items;
    if (only_statements) {
        subjects = evd_protocol_subject_find(head, call->ids.project);
        count = subjects != NULL;
    }
    const struct evd_protocol_entry **newest =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_protocol_entry *, count);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, PROTOCOL_ENTRY, evd_protocol_entry_id(call->ids.project, subjects[i].id, subjects[i].seq),
                 &newest[i]);
    evd_reader_fetch(call);
    evd_uuid_map_init(&reading->entries, evd_call_arena(call), count + 1);
    for (size_t i = 0; i < count; i++) {
        const struct evd_protocol_entry *entry = newest[i];
        reading->is_corrupt |= entry == NULL;
        if (entry != NULL && entry->base.stamp > reading->cut) entry = entry_at_cut(reading, &subjects[i]);
        if (entry != NULL)
            evd_uuid_map_put(&reading->entries, subjects[i].id,
                             evd_arena_copy(evd_call_arena(call), entry, sizeof *entry));
    }
}

static struct evd_protocol_reading begin_reading(struct evd_call *call, evd_stamp cut, bool only_statements) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_protocol_reading reading = {.call = call, .cut = cut, .kept = EVD_NEW(arena, struct evd_arena)};
    evd_arena_init_child(reading.kept, arena, EVD_LIMIT_CALL_ARENA_BYTES);
    EVD_WANT(call, PROTOCOL_HEAD, call->ids.project, &reading.head);
    evd_reader_fetch(call);
    read_entries(&reading, only_statements);
    return reading;
}

struct evd_outcome evd_protocol_read(struct evd_call *call, evd_stamp cut, unsigned parts,
                                     struct evd_protocol *ret_protocol) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_protocol_reading reading = begin_reading(call, cut, parts == EVD_PROTOCOL_STATEMENTS);
    const struct evd_protocol_entry *stated = evd_uuid_map_get(&reading.entries, call->ids.project);
    if (reading.is_corrupt || (stated != NULL && stated->statements == NULL))
        return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    stated = evd_protocol_entry_read_scope(call, stated);
    reading.protocol.version = stated == NULL ? 0 : stated->seq;
    reading.protocol.statements = stated == NULL ? EVD_NEW(arena, struct evd_protocol_statements) : stated->statements;
    if ((parts & EVD_PROTOCOL_SEARCHES) != 0) evd_protocol_read_searches(&reading);
    if ((parts & EVD_PROTOCOL_AMENDMENTS) != 0) evd_protocol_read_amendments(&reading);
    if (reading.is_corrupt) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    *ret_protocol = reading.protocol;
    return evd_ok();
}

struct evd_outcome evd_protocol_history_read(struct evd_call *call, struct evd_protocol_history *ret_history) {
    struct evd_protocol_reading reading = begin_reading(call, UINT64_MAX, false);
    const struct evd_protocol_history history = evd_protocol_read_history(&reading);
    if (reading.is_corrupt) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    *ret_history = history;
    return evd_ok();
}
