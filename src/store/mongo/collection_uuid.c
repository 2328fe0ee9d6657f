/* A collection keeps its UUID through replication and failover. mongorestore creates it again with a new one. */
#include "internal.h"

#include "evidenced/store/transfer.h"

static evd_uuid uuid_in(const bson_t *reply) {
    evd_uuid uuid = evd_uuid_nil();
    bson_iter_t root, found;
    const uint8_t *bytes = NULL;
    uint32_t size_bytes = 0;
    if (bson_iter_init(&root, reply) && bson_iter_find_descendant(&root, "cursor.firstBatch.0.info.uuid", &found))
        bson_iter_binary(&found, NULL, &size_bytes, &bytes);
    if (size_bytes == sizeof uuid.bytes) memcpy(uuid.bytes, bytes, size_bytes);
    return uuid;
}

struct evd_store_result evd_mongo_collection_uuid(struct evd_store *store, evd_collection in, evd_uuid *ret_uuid) {
    struct evd_mongo *mongo = (struct evd_mongo *)store;
    mongoc_client_t *client = mongoc_client_pool_pop(mongo->pool);
    if (client == NULL) return (struct evd_store_result){.status = EVD_STORE_UNAVAILABLE};
    bson_error_t error;
    bson_t reply, *command = BCON_NEW("listCollections", BCON_INT32(1), "filter", "{", "name",
                                      BCON_UTF8(store->catalogue->collection_names[in]), "}");
    bool listed = mongoc_client_command_simple(client, mongo->database, command, NULL, &reply, &error);
    if (listed)
        *ret_uuid = uuid_in(&reply);
    else
        evd_mongo_complain(mongo, error.message);
    bson_destroy(&reply);
    bson_destroy(command);
    mongoc_client_pool_push(mongo->pool, client);
    return (struct evd_store_result){.status = listed ? EVD_STORE_OK : EVD_STORE_UNAVAILABLE};
}

bool evd_mongo_is_sharded(const struct evd_store *store) {
    return ((const struct evd_mongo *)store)->is_sharded;
}
