/*
 * The end of a transaction.
 *
 * The driver repeats a commit once by itself when its answer is lost; what is unknown after that is asked for again by
 * the caller, always as the same commit of the same transaction: the server answers it as often as it is asked.
 */
#include "internal.h"

#include "evidenced/base/clock.h"

static enum evd_store_status commit_once(const struct evd_mongo_txn *txn) {
    bson_t reply;
    bson_error_t error = {0};
    bool committed = mongoc_client_session_commit_transaction(txn->session, &reply, &error);
    enum evd_store_status status =
        evd_mongo_status_of_commit((struct evd_mongo *)txn->base.store, committed, &reply, &error);
    bson_destroy(&reply);
    return status;
}

static void count(struct evd_mongo *store, enum evd_store_status status) {
    if (status == EVD_STORE_OK) evd_mongo_complain(store, ""); /* earlier errors do not explain a later outage */
    if (status == EVD_STORE_OK) (void)atomic_fetch_add(&store->commits, 1);
    if (status == EVD_STORE_CONFLICT) (void)atomic_fetch_add(&store->conflicts, 1);
    if (status == EVD_STORE_UNKNOWN) (void)atomic_fetch_add(&store->unknown, 1);
}

struct evd_store_result evd_mongo_commit(struct evd_txn *base, const struct evd_write *writes, size_t write_count) {
    struct evd_mongo_txn *txn = (struct evd_mongo_txn *)base;
    struct evd_store_result result = evd_mongo_write_all(txn, writes, write_count);
    if (result.status == EVD_STORE_OK && write_count > 0) result.status = commit_once(txn);
    count((struct evd_mongo *)base->store, result.status);
    return result;
}

struct evd_store_result evd_mongo_commit_again(struct evd_txn *base, int64_t deadline_ms) {
    struct evd_mongo_txn *txn = (struct evd_mongo_txn *)base;
    struct evd_mongo *store = (struct evd_mongo *)base->store;
    if (evd_clock_monotonic_ms(store->clock) >= deadline_ms ||
        !evd_mongo_await_primary(store, txn->client, deadline_ms))
        return evd_store_status_result(EVD_STORE_UNKNOWN);
    enum evd_store_status status = commit_once(txn);
    count(store, status);
    return evd_store_status_result(status);
}

/* Nothing was written, so there is no fate to settle: what is not certain is read again. */
struct evd_store_result evd_mongo_confirm(struct evd_txn *base) {
    enum evd_store_status status = commit_once((struct evd_mongo_txn *)base);
    return evd_store_status_result(status == EVD_STORE_OK ? EVD_STORE_OK : EVD_STORE_CONFLICT);
}
