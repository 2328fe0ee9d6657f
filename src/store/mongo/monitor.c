/* The driver's monitoring callbacks. They count requests, and track the primary and failovers. */
#include "internal.h"

/* The collection of the command that this thread is waiting for. The reply's event does not name it. */
static thread_local char asked_collection[EVD_STORE_INDEX_TEXT_BYTES];

static thread_local unsigned confirmed_aborts;

unsigned evd_mongo_confirmed_aborts(void) {
    return confirmed_aborts;
}

static void count_if_abort(const char *command) {
    if (strcmp(command, "abortTransaction") == 0) confirmed_aborts++;
}

static void on_started(const mongoc_apm_command_started_t *event) {
    bson_iter_t first;
    const bson_t *command = mongoc_apm_command_started_get_command(event);
    asked_collection[0] = '\0';
    if (!bson_iter_init(&first, command) || !bson_iter_next(&first) || !BSON_ITER_HOLDS_UTF8(&first)) return;
    (void)snprintf(asked_collection, sizeof asked_collection, "%s", bson_iter_utf8(&first, NULL));
}

static void answered(struct evd_mongo *store, const char *command, int64_t waited_us) {
    (void)atomic_fetch_add(&store->messages, 1);
    (void)atomic_fetch_add(&store->waited_us, (unsigned long long)waited_us);
    if (store->watcher != NULL) store->watcher(store->watcher_self, command, asked_collection, waited_us);
}

static void on_succeeded(const mongoc_apm_command_succeeded_t *event) {
    count_if_abort(mongoc_apm_command_succeeded_get_command_name(event));
    answered(mongoc_apm_command_succeeded_get_context(event), mongoc_apm_command_succeeded_get_command_name(event),
             mongoc_apm_command_succeeded_get_duration(event));
}

static void on_failed(const mongoc_apm_command_failed_t *event) {
    if (evd_mongo_number_in(mongoc_apm_command_failed_get_reply(event), "code") == EVD_MONGO_NO_SUCH_TRANSACTION)
        count_if_abort(mongoc_apm_command_failed_get_command_name(event));
    answered(mongoc_apm_command_failed_get_context(event), mongoc_apm_command_failed_get_command_name(event),
             mongoc_apm_command_failed_get_duration(event));
}

/* The driver's id of the primary. 0 if there is none, as among mongos routers. */
static uint32_t primary_id_of(const mongoc_topology_description_t *topology) {
    size_t count;
    uint32_t id = 0;
    mongoc_server_description_t **servers = mongoc_topology_description_get_servers(topology, &count);
    for (size_t i = 0; i < count; i++)
        if (strcmp(mongoc_server_description_type(servers[i]), "RSPrimary") == 0)
            id = mongoc_server_description_id(servers[i]);
    mongoc_server_descriptions_destroy_all(servers, count);
    return id;
}

/* The other members announce a new primary at once, even while the old one hangs. */
static void count_failover(struct evd_mongo *store, uint32_t primary_id) {
    uint32_t before = primary_id == 0 ? 0 : atomic_exchange(&store->primary_id, primary_id);
    if (before != 0 && before != primary_id) (void)atomic_fetch_add(&store->failovers, 1);
}

static void on_topology(const mongoc_apm_topology_changed_t *event) {
    struct evd_mongo *store = mongoc_apm_topology_changed_get_context(event);
    const mongoc_topology_description_t *now = mongoc_apm_topology_changed_get_new_description(event);
    /* The driver's function takes a non-const pointer, but only reads. */
    mongoc_topology_description_t *asked = (mongoc_topology_description_t *)(uintptr_t)now;
    atomic_store(&store->has_primary, mongoc_topology_description_has_writable_server(asked));
    count_failover(store, primary_id_of(now));
}

void evd_mongo_monitor(struct evd_mongo *store) {
    mongoc_apm_callbacks_t *callbacks = mongoc_apm_callbacks_new();
    mongoc_apm_set_command_started_cb(callbacks, on_started);
    mongoc_apm_set_command_succeeded_cb(callbacks, on_succeeded);
    mongoc_apm_set_command_failed_cb(callbacks, on_failed);
    mongoc_apm_set_topology_changed_cb(callbacks, on_topology);
    (void)mongoc_client_pool_set_apm_callbacks(store->pool, callbacks, store);
    mongoc_apm_callbacks_destroy(callbacks);
}

void evd_mongo_watch(struct evd_store *base, evd_mongo_watcher *watcher, void *self) {
    struct evd_mongo *store = (struct evd_mongo *)base;
    store->watcher = watcher;
    store->watcher_self = self;
}
