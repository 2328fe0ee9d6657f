#include "synthesis/commands/grade/stored.h"

#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/reports/stored/grade_set.h"

#include <assert.h>

void evd_grade_stored_read(struct evd_call *call, struct evd_grade_stored *stored) {
    EVD_WANT(call, GRADE_HEAD, call->ids.project, &stored->head);
    evd_reader_fetch(call);
    stored->set = evd_grade_set_at(call, stored->head, INT64_MAX);
    stored->table = stored->set == NULL ? NULL : evd_grade_table_find(stored->set, call->ids.table);
}

struct evd_outcome evd_grade_stored_refuse(const struct evd_grade_stored *stored, bool needs_table) {
    if (stored->set == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (stored->table != NULL || !needs_table) return evd_ok();
    return evd_not_found("This project has no such table.");
}

static struct evd_grade_set next_set(struct evd_call *call, const struct evd_grade_stored *stored,
                                     const struct evd_grade_table *table) {
    assert(stored->set != NULL && (stored->table != NULL || table != NULL));
    struct evd_grade_set next = *stored->set;
    next.seq++;
    next.base = (struct evd_record){.id = evd_grade_set_id(call->ids.project, next.seq)};
    EVD_LIST_PUT(evd_call_arena(call), next.tables, stored->table, table);
    return next;
}

struct evd_outcome evd_grade_size_refuse(struct evd_call *call, const struct evd_grade_stored *stored,
                                         const struct evd_grade_table *next) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_grade_set set = next_set(call, stored, next);
    if (set.tables.count > EVD_MOST_GRADE_TABLES)
        return evd_size_exceeded(arena, EVD_MOST_GRADE_TABLES, "summary-of-findings tables in a project");
    if (evd_bson_encode(&evd_type_grade_set, &set, arena).size_bytes > EVD_MOST_GRADE_SET_BYTES)
        return evd_size_exceeded(arena, EVD_MOST_GRADE_SET_BYTES, "bytes for all tables and ratings of a project");
    return evd_ok();
}

void evd_grade_stored_write(struct evd_call *call, const struct evd_grade_stored *stored,
                            const struct evd_grade_table *next, int64_t version) {
    struct evd_grade_set set = next_set(call, stored, next);
    struct evd_grade_head head = {.base.id = call->ids.project};
    if (stored->head != NULL) head = *stored->head;
    head.seq = set.seq;
    EVD_INSERT_RECORD(call, grade_set, &set);
    EVD_PUT_RECORD(call, grade_head, &head);
    evd_receipt_of_record(call,
                          &(struct evd_record){.id = next == NULL ? call->ids.table : next->id, .version = version});
}
