/* Functions of specific adapters that are needed to move or restore a whole store. */
#ifndef EVIDENCED_STORE_TRANSFER_H
#define EVIDENCED_STORE_TRANSFER_H

#include "evidenced/store/store.h"

enum { EVD_RECORD_BATCH = 1000, EVD_RECORD_BATCH_BYTES = 2 << 20 };

struct evd_record_batch {
    struct evd_key keys[EVD_RECORD_BATCH];
    struct evd_image images[EVD_RECORD_BATCH];
    size_t count; /* 0: the end of the store */
};

/**
 * The records of an embedded store that follow `after`, in key order; a zeroed key starts at the beginning. The batch
 * ends with the record that exceeds EVD_RECORD_BATCH_BYTES, and `arena` must have room for that.
 */
EVD_STORE_RESULT evd_embedded_list(struct evd_store *store, struct evd_key after, struct evd_arena *arena,
                                   struct evd_record_batch *batch);

/** The UUID that MongoDB gave a collection when it was created; nil if it reports none. */
EVD_STORE_RESULT evd_mongo_collection_uuid(struct evd_store *store, evd_collection in, evd_uuid *ret_uuid);

/** Is this MongoDB store reached through a mongos router? */
bool evd_mongo_is_sharded(const struct evd_store *store);

#endif
