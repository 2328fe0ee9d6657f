#include "internal.h"

#include "evidenced/base/clock.h"

#include <stdalign.h>

int64_t evd_mongo_patience_ms(const struct evd_mongo *store, int64_t deadline_ms) {
    int64_t left_ms = deadline_ms - evd_clock_monotonic_ms(store->clock);
    if (left_ms > store->message_ms) return store->message_ms;
    return left_ms < 1 ? 1 : left_ms;
}

/* Hosts that say they belong to another set are forgotten. When none is left the driver fails at once and gives no
 * reason: its message is empty, or in newer versions only the suffix ". Topology type: ...". */
static bool has_nobody_to_ask(bson_error_t *error) {
    if (error->message[0] != '\0' && error->message[0] != '.') return false;
    bson_set_error(error, MONGOC_ERROR_SERVER_SELECTION, MONGOC_ERROR_SERVER_SELECTION_FAILURE,
                   "no host in the URI is a member of the replica set it names");
    return true;
}

mongoc_server_description_t *evd_mongo_select_primary(const struct evd_mongo *store, mongoc_client_t *client,
                                                      int64_t deadline_ms, bson_error_t *ret_error) {
    mongoc_server_description_t *primary;
    do
        primary = mongoc_client_select_server(client, true, NULL, ret_error);
    while (primary == NULL && !has_nobody_to_ask(ret_error) && evd_clock_monotonic_ms(store->clock) < deadline_ms);
    return primary;
}

bool evd_mongo_await_primary(struct evd_mongo *store, mongoc_client_t *client, int64_t deadline_ms) {
    bson_error_t error;
    if (atomic_load(&store->has_primary)) return true;
    mongoc_server_description_t *primary = evd_mongo_select_primary(store, client, deadline_ms, &error);
    bool found = primary != NULL;
    if (!found) evd_mongo_complain(store, error.message);
    mongoc_server_description_destroy(primary);
    return found;
}

/* How long a majority may take to confirm the commit: what is left until the deadline, which is mostly spent there. A
 * moment in any case, or nobody would know what became of commits that were begun shortly before it. */
static int64_t commit_ms(const struct evd_mongo *store, int64_t deadline_ms) {
    enum { MOMENT_MS = 1000 };
    int64_t patience_ms = evd_mongo_patience_ms(store, deadline_ms);
    int64_t least_ms = store->message_ms < MOMENT_MS ? store->message_ms : MOMENT_MS;
    return patience_ms < least_ms ? least_ms : patience_ms;
}

/*
 * A mongos takes its snapshot at the latest cluster time it has seen, which may precede a commit through another
 * mongos. listDatabases contacts every shard and needs no privilege, so the cluster time in its reply is at or after
 * every acknowledged commit.
 */
static bool contact_shards(const struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    bson_t *command = BCON_NEW("listDatabases", BCON_INT32(1), "nameOnly", BCON_BOOL(true), "maxTimeMS",
                               BCON_INT64(evd_mongo_patience_ms(store, deadline_ms)));
    bson_error_t error;
    bool done = mongoc_client_command_with_opts(txn->client, "admin", command, NULL, &txn->options, NULL, &error);
    bson_destroy(command);
    if (!done) evd_mongo_complain(store, error.message);
    return done;
}

/* The causally consistent session then reads at that time or later, through any mongos. */
static bool advance_to_cluster_time(struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    bson_iter_t time;
    uint32_t seconds, increment;
    bool done = contact_shards(txn, store, deadline_ms);
    const bson_t *cluster_time = mongoc_client_session_get_cluster_time(txn->session);
    if (!done || cluster_time == NULL || !bson_iter_init_find(&time, cluster_time, "clusterTime")) return false;
    bson_iter_timestamp(&time, &seconds, &increment);
    mongoc_client_session_advance_operation_time(txn->session, seconds, increment);
    return true;
}

static bool begin_snapshot(struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    bson_error_t error;
    mongoc_transaction_opt_t *options = mongoc_transaction_opts_new();
    mongoc_transaction_opts_set_max_commit_time_ms(options, commit_ms(store, deadline_ms));
    txn->session = mongoc_client_start_session(txn->client, store->session_options, &error);
    bool has_begun = txn->session != NULL && mongoc_client_session_append(txn->session, &txn->options, &error) &&
                     (!store->is_sharded || advance_to_cluster_time(txn, store, deadline_ms)) &&
                     mongoc_client_session_start_transaction(txn->session, options, &error);
    mongoc_transaction_opts_destroy(options);
    return has_begun;
}

/*
 * A snapshot session reads at the majority-committed time of its first read, without a transaction. It allows no other
 * commands, so a sharded cluster is asked for its time outside it; the driver passes that time on to every mongos.
 */
static bool begin_long(struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    bson_error_t error;
    if (store->is_sharded && !contact_shards(txn, store, deadline_ms)) return false;
    mongoc_session_opt_t *options = mongoc_session_opts_new();
    mongoc_session_opts_set_snapshot(options, true);
    txn->session = mongoc_client_start_session(txn->client, options, &error);
    mongoc_session_opts_destroy(options);
    return txn->session != NULL && mongoc_client_session_append(txn->session, &txn->options, &error);
}

/* What a majority has: it stays, whatever fails. */
static bool begin_latest(struct evd_mongo_txn *txn) {
    mongoc_read_concern_t *majority = mongoc_read_concern_new();
    bool fine = mongoc_read_concern_set_level(majority, MONGOC_READ_CONCERN_LEVEL_MAJORITY) &&
                mongoc_read_concern_append(majority, &txn->options);
    mongoc_read_concern_destroy(majority);
    return fine;
}

static bool begin(struct evd_mongo_txn *txn, struct evd_mongo *store, enum evd_read_kind kind, int64_t deadline_ms) {
    switch (kind) {
    case EVD_READ_SNAPSHOT: return begin_snapshot(txn, store, deadline_ms);
    case EVD_READ_LATEST: return begin_latest(txn);
    case EVD_READ_LONG: return begin_long(txn, store, deadline_ms);
    }
    abort();
}

static void let_go(struct evd_mongo_txn *txn, const struct evd_mongo *store) {
    mongoc_cursor_destroy(txn->cursor);
    mongoc_collection_destroy(txn->collection);
    evd_mongo_abort(txn);
    mongoc_client_session_destroy(txn->session);
    if (txn->client != NULL) mongoc_client_pool_push(store->pool, txn->client);
    bson_destroy(&txn->options);
    free(txn->wanted);
    free(txn);
}

/* A bson_t wants to stand at larger steps than calloc gives. */
static struct evd_mongo_txn *txn_new(void) {
    struct evd_mongo_txn *txn = aligned_alloc(alignof(struct evd_mongo_txn), sizeof *txn);
    if (txn != NULL) memset(txn, 0, sizeof *txn);
    return txn;
}

struct evd_store_result evd_mongo_txn_open(struct evd_store *base, enum evd_read_kind kind, int64_t deadline_ms,
                                           struct evd_arena *arena, struct evd_txn **ret_txn) {
    struct evd_mongo *store = (struct evd_mongo *)base;
    (void)arena; /* the transaction outlives a jump out of it, so it is not taken from there */
    struct evd_mongo_txn *txn = txn_new();
    if (txn == NULL) return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    bson_init(&txn->options);
    txn->client = mongoc_client_pool_pop(store->pool); /* waits no longer than for a message */
    enum evd_store_status status = EVD_STORE_UNAVAILABLE;
    if (txn->client != NULL && evd_mongo_await_primary(store, txn->client, deadline_ms)) {
        bool has_begun = begin(txn, store, kind, deadline_ms);
        status = has_begun ? EVD_STORE_OK : EVD_STORE_CONFLICT; /* the primary has just gone */
    }
    if (status == EVD_STORE_OK)
        *ret_txn = &txn->base;
    else
        let_go(txn, store);
    return evd_store_status_result(status);
}

void evd_mongo_txn_close(struct evd_txn *base) {
    let_go((struct evd_mongo_txn *)base, (struct evd_mongo *)base->store);
}

void evd_mongo_find(struct evd_mongo_txn *txn, evd_collection in, const bson_t *filter, const bson_t *extra) {
    const struct evd_mongo *store = (struct evd_mongo *)txn->base.store;
    bson_t options;
    bson_copy_to(&txn->options, &options);
    (void)bson_concat(&options, extra);
    (void)bson_append_int64(&options, "maxTimeMS", -1, evd_mongo_patience_ms(store, txn->base.deadline_ms));
    txn->collection =
        mongoc_client_get_collection(txn->client, store->database, store->base.catalogue->collection_names[in]);
    txn->cursor = mongoc_collection_find_with_opts(txn->collection, filter, &options, NULL);
    bson_destroy(&options);
}

void evd_mongo_aggregate(struct evd_mongo_txn *txn, const bson_t *stages, int32_t batch_size) {
    const struct evd_mongo *store = (struct evd_mongo *)txn->base.store;
    bson_t *options = BCON_NEW("batchSize", BCON_INT32(batch_size), "maxTimeMS",
                               BCON_INT64(evd_mongo_patience_ms(store, txn->base.deadline_ms)));
    (void)bson_concat(options, &txn->options);
    mongoc_database_t *database = mongoc_client_get_database(txn->client, store->database);
    txn->cursor = mongoc_database_aggregate(database, stages, options, NULL);
    mongoc_database_destroy(database);
    bson_destroy(options);
}

const bson_t *evd_mongo_next(struct evd_mongo_txn *txn) {
    const bson_t *document = NULL;
    return mongoc_cursor_next(txn->cursor, &document) ? document : NULL;
}

enum evd_store_status evd_mongo_found_all(struct evd_mongo_txn *txn) {
    static const bson_t nothing = BSON_INITIALIZER;
    struct evd_mongo *store = (struct evd_mongo *)txn->base.store;
    const bson_t *reply = NULL;
    bson_error_t error;
    enum evd_store_status status = EVD_STORE_OK;
    if (mongoc_cursor_error_document(txn->cursor, &error, &reply)) {
        status = evd_mongo_status_of_statement(store, reply == NULL ? &nothing : reply, &error);
        if (txn->base.kind == EVD_READ_LONG) status = evd_mongo_status_of_long_read(status, &error);
        if (evd_mongo_mend(store, txn->client, &error)) status = EVD_STORE_CONFLICT;
    }
    mongoc_cursor_destroy(txn->cursor);
    mongoc_collection_destroy(txn->collection);
    txn->cursor = NULL;
    txn->collection = NULL;
    return status;
}
