/*
 * What an adapter implements: the port's calls as a table. Only the adapters and the port's own file include this.
 *
 * An adapter's store begins with a `struct evd_store`, its transaction with a `struct evd_txn`. The port checks
 * arguments and calls the observer, so that adapters do not have to.
 */
#ifndef EVIDENCED_STORE_ADAPTER_H
#define EVIDENCED_STORE_ADAPTER_H

#include "evidenced/store/audit.h"
#include "evidenced/store/projects.h"
#include "evidenced/store/purge.h"
#include "evidenced/store/store.h"
#include "evidenced/store/timer.h"

struct evd_store_adapter {
    struct evd_store_result (*txn_open)(struct evd_store *, enum evd_read_kind, int64_t deadline_ms, struct evd_arena *,
                                        struct evd_txn **ret_txn);
    struct evd_store_result (*txn_get)(struct evd_txn *, const struct evd_key *, size_t count, struct evd_image *);
    struct evd_store_result (*txn_scan)(struct evd_txn *, const struct evd_range *, struct evd_key *,
                                        struct evd_image *, size_t *ret_count);
    /* The port passes a zeroed list of ids. */
    struct evd_store_result (*txn_find_projects)(struct evd_txn *, const struct evd_project_search *,
                                                 struct evd_project_ids *);
    struct evd_store_result (*txn_commit)(struct evd_txn *, const struct evd_write *, size_t count);
    struct evd_store_result (*txn_commit_again)(struct evd_txn *, int64_t deadline_ms);
    /* NULL: a failover cannot roll back what a snapshot has read. */
    struct evd_store_result (*txn_confirm)(struct evd_txn *);
    void (*txn_close)(struct evd_txn *);
    struct evd_store_result (*swap)(struct evd_store *, const struct evd_write *, int64_t deadline_ms);
    struct evd_store_result (*probe)(struct evd_store *, int64_t deadline_ms);
    /* NULL: the database has its own backup tools. The port passes a zeroed `evd_damage`. */
    struct evd_store_result (*backup)(struct evd_store *, const char *directory, struct evd_damage *);
    void (*cancel_backups)(struct evd_store *);
    void (*damage)(struct evd_store *, struct evd_damage *);
    void (*figures)(struct evd_store *, struct evd_store_figures *);
    /* Copies the database's last error message. NULL: the adapter records none. */
    void (*complaint)(struct evd_store *, char ret_complaint[EVD_STORE_COMPLAINT_BYTES]);
    void (*close)(struct evd_store *);
    /* This callback and the next two are NULL if the store's format does not encode a level of records (store/level.h).
     */
    int (*format_level)(struct evd_store *);
    struct evd_store_result (*raise_format)(struct evd_store *, int level);
    /* NULL: the adapter keeps no index entries of its own. */
    struct evd_store_result (*txn_audit_indexes)(struct evd_txn *, evd_uuid project, struct evd_index_audit *);
    bool (*has_room)(struct evd_store *, uint64_t size_bytes); /* NULL: there is always enough space */
    /* This callback and the next are NULL if a database server owns the files, so that the adapter cannot purge
     * them. */
    void (*purge)(struct evd_store *, int64_t wait_ms);
    void (*purge_checkpoint)(struct evd_store *);
    struct evd_purge_state (*purge_state)(struct evd_store *);
};

struct evd_store {
    const struct evd_store_adapter *adapter;
    const struct evd_catalogue *catalogue; /* borrowed for the store's life */
    evd_store_observer *observer;
    void *observer_self;
    const struct evd_store_timer *_Atomic timer;
    int64_t lands_within_ms;              /* see evd_store_lands_within_ms; set by the adapter when it opens */
    _Atomic uint64_t reads, records_read; /* counted by the port */
};

/* The port tracks a transaction's phase, to assert that its functions are called in a valid order. */
enum evd_txn_phase { EVD_TXN_READING, EVD_TXN_OUTCOME_UNKNOWN, EVD_TXN_ENDED };

struct evd_txn {
    struct evd_store *store;
    enum evd_txn_phase phase;
    struct evd_arena *arena;
    enum evd_read_kind kind;
    int64_t deadline_ms;
    bool uses_reserve;
};

#endif
