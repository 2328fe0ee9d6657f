/*
 * Ends transactions that will not commit. One that stays open on the server blocks every writer of its documents until
 * transactionLifetimeLimitSeconds has passed.
 *
 * Killing a session is always safe: its transaction either has committed or never will. A user needs no privilege to
 * kill their own sessions, nor to list them on a replica set.
 */
#include "internal.h"

enum { KILL_TRIES = 3, MIN_IDLE_MS = 5000 };

static bool kill_session(mongoc_client_t *client, const bson_t *session_id) {
    bson_t *command = BCON_NEW("killSessions", "[", BCON_DOCUMENT(session_id), "]");
    bool killed = mongoc_client_command_simple(client, "admin", command, NULL, NULL, NULL);
    bson_destroy(command);
    return killed;
}

/* The driver reports success even if it found no server, which is usual just after a dropped connection, and it refuses
 * a second abort. So the outcome comes from command monitoring, and the retries use killSessions. */
void evd_mongo_abort(struct evd_mongo_txn *txn) {
    if (txn->session == NULL ||
        mongoc_client_session_get_transaction_state(txn->session) != MONGOC_TRANSACTION_IN_PROGRESS)
        return;
    unsigned before = evd_mongo_confirmed_aborts();
    (void)mongoc_client_session_abort_transaction(txn->session, NULL);
    bool ended = evd_mongo_confirmed_aborts() != before;
    for (unsigned i = 0; !ended && i < KILL_TRIES; i++)
        ended = kill_session(txn->client, mongoc_client_session_get_lsid(txn->session));
}

static bson_t *abandoned_sessions_pipeline_new(int64_t idle_ms) {
    /* clang-format off */
    return BCON_NEW("pipeline", "[",
        "{", "$currentOp", "{", "idleSessions", BCON_BOOL(true), "}", "}",
        "{", "$match", "{",
            "type", "idleSession",
            "appName", EVD_MONGO_APP_NAME,
            "transaction.timeInactiveMicros", "{", "$gt", BCON_INT64(idle_ms * 1000), "}",
            "transaction.timePreparedMicros", "{", "$exists", BCON_BOOL(false), "}", "}", "}",
        "{", "$replaceWith", "{", "id", "$lsid.id", "}", "}", "]");
    /* clang-format on */
}

void evd_mongo_abort_abandoned(struct evd_mongo *store, mongoc_client_t *client) {
    if (!atomic_exchange(&store->saw_conflict, false)) return;
    int64_t deadline_ms = 2 * store->message_ms;
    bson_t *pipeline = abandoned_sessions_pipeline_new(deadline_ms > MIN_IDLE_MS ? deadline_ms : MIN_IDLE_MS);
    mongoc_database_t *admin = mongoc_client_get_database(client, "admin");
    mongoc_cursor_t *cursor = mongoc_database_aggregate(admin, pipeline, NULL, NULL);
    const bson_t *session_id;
    while (mongoc_cursor_next(cursor, &session_id))
        if (!kill_session(client, session_id)) break;
    mongoc_cursor_destroy(cursor);
    mongoc_database_destroy(admin);
    bson_destroy(pipeline);
}
