/* List members of records. Edits copy the list, because it may belong to a record that was read. */
#ifndef EVIDENCED_RECORDS_LIST_H
#define EVIDENCED_RECORDS_LIST_H

#include "evidenced/base/arena.h"
#include "evidenced/records/schema.h"

/** Replace the element that `old` points to with *item. A NULL `old` appends; a NULL `item` removes. */
#define EVD_LIST_PUT(arena, list, old, item)                                                                           \
    ((list).items = evd_list_put((arena), (list).items, &(list).count, sizeof *(list).items, (old), (item)))

void *evd_list_put(struct evd_arena *arena, const void *items, size_t *count, size_t item_bytes, const void *old,
                   const void *item);

bool evd_uuids_contain(struct evd_uuids ids, evd_uuid id);

/** Does `other` hold exactly the ids of `distinct`, in any order? */
bool evd_uuids_match(struct evd_uuids distinct, struct evd_uuids other);

/** Sort in place. */
void evd_uuids_sort(struct evd_uuids ids);

#endif
