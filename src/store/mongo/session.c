#include "internal.h"

#include "evidenced/base/clock.h"

#include <poll.h>

int64_t evd_mongo_patience_ms(const struct evd_mongo *store, int64_t deadline_ms) {
    int64_t left_ms = deadline_ms - evd_clock_monotonic_ms(store->clock);
    if (left_ms > store->message_ms) return store->message_ms;
    return left_ms < 1 ? 1 : left_ms;
}

/* Detects that the URI names the wrong replica set, and sets a clear message. The driver drops hosts of other sets.
 * With none left, it fails with an empty message, or in newer versions only ". Topology type: ...". */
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

/* Polls for a primary when less time is left than the driver's server selection takes. Its monitor threads keep looking
 * meanwhile. The wait is bounded even if the test clock is stopped. */
static bool watch_for_primary(const struct evd_mongo *store, int64_t deadline_ms) {
    enum { STEP_MS = 20 };
    for (int waited_ms = 0; waited_ms < EVD_MONGO_SELECTION_MS && !atomic_load(&store->has_primary) &&
                            evd_clock_monotonic_ms(store->clock) < deadline_ms;
         waited_ms += STEP_MS)
        (void)poll(NULL, 0, STEP_MS);
    return atomic_load(&store->has_primary);
}

bool evd_mongo_await_primary(struct evd_mongo *store, mongoc_client_t *client, int64_t deadline_ms) {
    bson_error_t error;
    if (atomic_load(&store->has_primary)) return true;
    mongoc_server_description_t *primary =
        evd_mongo_select_primary(store, client, deadline_ms - EVD_MONGO_SELECTION_MS, &error);
    bool found = primary != NULL || watch_for_primary(store, deadline_ms);
    if (!found) evd_mongo_complain(store, error.message);
    mongoc_server_description_destroy(primary);
    return found;
}

/* The time limit for a majority to confirm the commit, which is where a command spends most of its time. It is at least
 * the grace period. */
static int64_t commit_ms(const struct evd_mongo *store, int64_t deadline_ms) {
    int64_t patience_ms = evd_mongo_patience_ms(store, deadline_ms);
    return patience_ms < EVD_MONGO_GRACE_MS ? EVD_MONGO_GRACE_MS : patience_ms;
}

void evd_mongo_set_command(struct evd_mongo_txn *txn, bson_t *command) {
    bson_destroy(txn->command);
    txn->command = command;
    bson_destroy(&txn->reply);
    bson_init(&txn->reply);
    txn->error = (bson_error_t){0};
}

void evd_mongo_end_statement(struct evd_mongo_txn *txn, bool succeeded) {
    txn->succeeded = succeeded;
    txn->has_mended = !succeeded && evd_mongo_mend((struct evd_mongo *)txn->base.store, txn->client, &txn->error);
}

static void send_to_admin(struct evd_mongo_txn *txn) {
    txn->succeeded =
        mongoc_client_command_with_opts(txn->client, "admin", txn->command, NULL, &txn->options, NULL, &txn->error);
}

/*
 * A mongos takes its snapshot at the latest cluster time it has seen, which may precede a commit through another
 * mongos. listDatabases contacts every shard and needs no privilege, so the cluster time in its reply is at or after
 * every acknowledged commit.
 */
static bool contact_shards(struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    bson_t *command = BCON_NEW("listDatabases", BCON_INT32(1), "nameOnly", BCON_BOOL(true), "maxTimeMS",
                               BCON_INT64(evd_mongo_patience_ms(store, deadline_ms)));
    evd_mongo_set_command(txn, command);
    if (evd_mongo_run(txn, send_to_admin, EVD_MONGO_UNTIL_DEADLINE) != EVD_STORE_OK) return false;
    if (!txn->succeeded) evd_mongo_complain(store, txn->error.message);
    return txn->succeeded;
}

/* Advances the session to the cluster's current time. It is causally consistent, so it then reads at that time or
 * later, through any mongos. */
static bool advance_to_cluster_time(struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    bson_iter_t time;
    uint32_t seconds, increment;
    if (!contact_shards(txn, store, deadline_ms)) return false;
    const bson_t *cluster_time = mongoc_client_session_get_cluster_time(txn->session);
    if (cluster_time == NULL || !bson_iter_init_find(&time, cluster_time, "clusterTime")) return false;
    bson_iter_timestamp(&time, &seconds, &increment);
    mongoc_client_session_advance_operation_time(txn->session, seconds, increment);
    return true;
}

/* Call it only from a job, because the driver may block to select a server. */
static void start_session_with(struct evd_mongo_txn *txn, const mongoc_session_opt_t *options) {
    txn->session = mongoc_client_start_session(txn->client, options, &txn->error);
    txn->succeeded = txn->session != NULL && mongoc_client_session_append(txn->session, &txn->options, &txn->error);
}

static void start_session(struct evd_mongo_txn *txn) {
    start_session_with(txn, ((struct evd_mongo *)txn->base.store)->session_options);
}

/* A job, because the driver may open a connection and wait for its handshake, although it sends no command. */
static void start_transaction(struct evd_mongo_txn *txn) {
    if (txn->session == NULL) {
        start_session(txn);
        if (!txn->succeeded) return;
    }
    mongoc_transaction_opt_t *options = mongoc_transaction_opts_new();
    mongoc_transaction_opts_set_max_commit_time_ms(options, txn->commit_ms);
    txn->succeeded = mongoc_client_session_start_transaction(txn->session, options, &txn->error);
    mongoc_transaction_opts_destroy(options);
}

static bool run_start(struct evd_mongo_txn *txn, evd_mongo_job *job) {
    return evd_mongo_run(txn, job, EVD_MONGO_UNTIL_FAILOVER) == EVD_STORE_OK && txn->succeeded;
}

static bool begin_snapshot(struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    txn->commit_ms = commit_ms(store, deadline_ms);
    if (store->is_sharded && !(run_start(txn, start_session) && advance_to_cluster_time(txn, store, deadline_ms)))
        return false;
    return run_start(txn, start_transaction);
}

static void start_snapshot_session(struct evd_mongo_txn *txn) {
    mongoc_session_opt_t *options = mongoc_session_opts_new();
    mongoc_session_opts_set_snapshot(options, true);
    start_session_with(txn, options);
    mongoc_session_opts_destroy(options);
}

/*
 * A snapshot session reads at the majority-committed time of its first read, without a transaction. It allows no other
 * commands, so a sharded cluster is asked for its time outside it; the driver passes that time on to every mongos.
 */
static bool begin_long(struct evd_mongo_txn *txn, struct evd_mongo *store, int64_t deadline_ms) {
    return (!store->is_sharded || contact_shards(txn, store, deadline_ms)) && run_start(txn, start_snapshot_session);
}

/* A LATEST transaction reads majority-committed data, which no failover can roll back. */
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

static bool is_open_on_server(const struct evd_mongo_txn *txn) {
    return txn->query.cursor != NULL || (txn->session != NULL && mongoc_client_session_get_transaction_state(
                                                                     txn->session) == MONGOC_TRANSACTION_IN_PROGRESS);
}

static void end_on_server(struct evd_mongo_txn *txn) {
    mongoc_cursor_destroy(txn->query.cursor);
    txn->query.cursor = NULL;
    evd_mongo_abort(txn);
}

/* Frees the transaction. Blocks only if a cursor or transaction is open on the server. */
static void txn_free(struct evd_mongo_txn *txn) {
    end_on_server(txn);
    mongoc_bulk_operation_destroy(txn->bulk);
    mongoc_client_session_destroy(txn->session);
    if (txn->client != NULL) mongoc_client_pool_push(((struct evd_mongo *)txn->base.store)->pool, txn->client);
    bson_destroy(&txn->options);
    bson_destroy(&txn->reply);
    bson_destroy(txn->command);
    bson_destroy(txn->query.options);
    bson_free(txn->query.bytes);
    free(txn->wanted);
    free(txn);
}

/* Waits for the abort until the deadline, because the study's next command would conflict with the open transaction. */
void evd_mongo_txn_close(struct evd_txn *base) {
    struct evd_mongo_txn *txn = (struct evd_mongo_txn *)base;
    struct evd_mongo_runner *runner = txn->runner;
    bool has_time = evd_clock_monotonic_ms(((struct evd_mongo *)base->store)->clock) < base->deadline_ms;
    bool has_ended = txn->abandoned == EVD_STORE_OK &&
                     (!is_open_on_server(txn) ||
                      (has_time && evd_mongo_run(txn, end_on_server, EVD_MONGO_UNTIL_FAILOVER) == EVD_STORE_OK));
    if (!has_ended) {
        evd_mongo_run_last(txn, txn_free);
        return;
    }
    txn_free(txn);
    evd_mongo_runner_release(runner);
}

/* A bson_t needs a stricter alignment than calloc guarantees. */
static struct evd_mongo_txn *txn_new(struct evd_mongo *store, int64_t deadline_ms) {
    struct evd_mongo_txn *txn = aligned_alloc(alignof(struct evd_mongo_txn), sizeof *txn);
    if (txn == NULL) return NULL;
    memset(txn, 0, sizeof *txn);
    txn->base = (struct evd_txn){.store = &store->base, .deadline_ms = deadline_ms};
    bson_init(&txn->options);
    bson_init(&txn->reply);
    txn->runner = evd_mongo_runner_take(store);
    if (txn->runner != NULL) return txn;
    txn_free(txn);
    return NULL;
}

static void await_client(struct evd_mongo_txn *txn) {
    txn->client = mongoc_client_pool_pop(((struct evd_mongo *)txn->base.store)->pool);
}

static bool take_client(struct evd_mongo_txn *txn, const struct evd_mongo *store) {
    txn->client = mongoc_client_pool_try_pop(store->pool);
    return txn->client != NULL ||
           (evd_mongo_run(txn, await_client, EVD_MONGO_UNTIL_DEADLINE) == EVD_STORE_OK && txn->client != NULL);
}

struct evd_mongo_txn *evd_mongo_connect(struct evd_mongo *store, int64_t deadline_ms) {
    struct evd_mongo_txn *txn = txn_new(store, deadline_ms);
    if (txn == NULL || (take_client(txn, store) && evd_mongo_await_primary(store, txn->client, deadline_ms)))
        return txn;
    evd_mongo_txn_close(&txn->base);
    return NULL;
}

struct evd_store_result evd_mongo_txn_open(struct evd_store *base, enum evd_read_kind kind, int64_t deadline_ms,
                                           struct evd_arena *arena, struct evd_txn **ret_txn) {
    struct evd_mongo *store = (struct evd_mongo *)base;
    (void)arena; /* unused: the transaction must survive the arena's out-of-memory longjmp */
    struct evd_mongo_txn *txn = evd_mongo_connect(store, deadline_ms);
    if (txn == NULL) return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    if (begin(txn, store, kind, deadline_ms)) {
        *ret_txn = &txn->base;
        return evd_store_status_result(EVD_STORE_OK);
    }
    /* Unless the deadline has passed, the cause is a failover. */
    enum evd_store_status status = txn->abandoned == EVD_STORE_OK ? EVD_STORE_CONFLICT : txn->abandoned;
    evd_mongo_txn_close(&txn->base);
    return evd_store_status_result(status);
}
