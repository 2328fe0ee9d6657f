/*
 * All writes of a commit in one `bulkWrite` command (MongoDB 8.0). libmongoc has no API for it before 1.28.
 */
#include "internal.h"

#include "evidenced/base/limits.h"

enum {
    MAX_COMMAND_BYTES = 15 * EVD_MIB, /* a command is one document of at most 16 MiB */
    OPERATION_BYTES = 256,            /* more than an operation adds to its record */
    COMMAND_NOT_FOUND = 59,
};

bool evd_mongo_can_bulk_write(const struct evd_mongo *store, const struct evd_write *const *writes, size_t count) {
    size_t size_bytes = 0;
    for (size_t i = 0; i < count; i++)
        size_bytes += writes[i]->after.size_bytes + OPERATION_BYTES;
    return atomic_load(&store->has_bulk_write) && count > 0 && size_bytes <= MAX_COMMAND_BYTES;
}

static bool is_change(const struct evd_write *write) {
    return write->kind == EVD_REPLACE || write->kind == EVD_DELETE;
}

static void operation_append(struct evd_mongo_txn *txn, bson_t *operation, const struct evd_write *write,
                             int32_t collection) {
    static const char *const verbs[] = {
        [EVD_INSERT] = "insert", [EVD_INSERT_ONCE] = "insert", [EVD_REPLACE] = "update", [EVD_DELETE] = "delete"};
    bson_t part;
    (void)bson_append_int32(operation, verbs[write->kind], -1, collection);
    if (is_change(write)) {
        bson_append_document_begin(operation, "filter", -1, &part);
        evd_mongo_write_filter_append(txn, &part, write);
        bson_append_document_end(operation, &part);
    }
    if (write->kind == EVD_DELETE) return;
    bson_append_document_begin(operation, write->kind == EVD_REPLACE ? "updateMods" : "document", -1, &part);
    evd_mongo_wrap(&write->key, &write->after, &part);
    bson_append_document_end(operation, &part);
}

static bson_t *command_new(struct evd_mongo_txn *txn, const struct evd_write *const *writes, size_t count) {
    const struct evd_mongo *store = (struct evd_mongo *)txn->base.store;
    bson_t *command = BCON_NEW("bulkWrite", BCON_INT32(1), "errorsOnly", BCON_BOOL(true));
    bson_t namespaces = BSON_INITIALIZER, operations, operation;
    int32_t positions[UINT8_MAX + 1] = {0}, listed = 0; /* in namespaces, from 1 */
    bson_append_array_unsafe_begin(command, "ops", -1, &operations);
    for (size_t i = 0; i < count; i++) {
        evd_collection in = writes[i]->key.in;
        if (positions[in] == 0) {
            char *name = bson_strdup_printf("%s.%s", store->database, store->base.catalogue->collection_names[in]);
            BCON_APPEND(&namespaces, EVD_MONGO_ARRAY_KEY((size_t)listed), "{", "ns", BCON_UTF8(name), "}");
            bson_free(name);
            positions[in] = ++listed;
        }
        bson_append_document_begin(&operations, EVD_MONGO_ARRAY_KEY(i), -1, &operation);
        operation_append(txn, &operation, writes[i], positions[in] - 1);
        bson_append_document_end(&operations, &operation);
    }
    bson_append_array_end(command, &operations);
    (void)bson_append_array(command, "nsInfo", -1, &namespaces);
    bson_destroy(&namespaces);
    return command;
}

/* The command succeeds even if an operation fails. The first failure ends it and is the cursor's only entry. */
static void read_reply(const bson_t *reply, struct evd_mongo_written *written) {
    bson_t failure;
    bson_iter_t message;
    written->count = evd_mongo_number_in(reply, "nInserted") + evd_mongo_number_in(reply, "nMatched") +
                     evd_mongo_number_in(reply, "nDeleted");
    if (!evd_mongo_document_in(reply, "cursor.firstBatch.0", &failure)) return;
    bool has_message = bson_iter_init_find(&message, &failure, "errmsg") && BSON_ITER_HOLDS_UTF8(&message);
    bson_set_error(&written->error, MONGOC_ERROR_SERVER, (uint32_t)evd_mongo_number_in(&failure, "code"), "%s",
                   has_message ? bson_iter_utf8(&message, NULL) : "a write failed");
    written->failed_at = (size_t)evd_mongo_number_in(&failure, "idx");
    written->succeeded = false;
}

struct evd_store_result evd_mongo_bulk_write(struct evd_mongo_txn *txn, const struct evd_write *const *writes,
                                             size_t count) {
    struct evd_mongo_written written = {0};
    struct evd_store_result result = {.status = EVD_STORE_CONFLICT};
    bson_t *command = command_new(txn, writes, count), reply;
    written.succeeded =
        mongoc_client_command_with_opts(txn->client, "admin", command, NULL, &txn->options, &reply, &written.error);
    read_reply(&reply, &written);
    size_t changed = (size_t)(written.count - evd_mongo_number_in(&reply, "nInserted"));
    written.missed_change = changed < count && is_change(writes[changed]);
    /* During a MongoDB upgrade a 7.0 member can become the primary. */
    if (written.error.domain == MONGOC_ERROR_SERVER && written.error.code == COMMAND_NOT_FOUND)
        atomic_store(&((struct evd_mongo *)txn->base.store)->has_bulk_write, false);
    else
        result = evd_mongo_write_result(txn, &reply, &written, writes, count);
    bson_destroy(&reply);
    bson_destroy(command);
    return result;
}
