/*
 * Seeded runs of 3 to 5 nodes with delay, loss, duplication, partitions, pauses, restarts and map changes.
 * A client believes that it holds a lock until it releases it or its lease ends, whatever happens to its node.
 * LOCK_SEEDS sets the number of runs.
 */
#include "cluster.h"

enum { CLIENTS = 8, KEYS = 2, STEPS = 3000, DEFAULT_SEEDS = 60 };

static struct client {
    struct evd_lock_request request; /* first: on_done casts it to the client */
    struct evd_lock_token token;
    int key, node, acquisitions;
    bool waiting, writing;
    int64_t holds_until_ms;
} clients[CLIENTS];

static struct record {
    struct evd_lock_token last, stored;
    int open_writes; /* that the stored token does not rule out */
} records[KEYS];

static struct evd_test_random source;
static uint64_t seed;
static int lock_ids;

static int below(int bound) {
    return (int)evd_random_below(&source.random, (uint64_t)bound);
}

static void require(bool condition, const char *violation) {
    if (!condition) ck_abort_msg("seed %d at %d ms: %s", (int)seed, (int)cluster.now_ms, violation);
}

static void disturb(struct packet packet) {
    for (int copies = below(12) == 0 ? below(4) : 1; copies > 0; copies--) {
        packet.due_ms = cluster.now_ms + below(below(8) > 0 ? 40 : below(4) > 0 ? 1500 : 2 * DELEGATION_MS);
        post(packet);
    }
}

static void believe(struct client *client) {
    const struct node *node = &cluster.nodes[client->node];
    int64_t until_ms = (client->request.expires_ms - node->offset_ms) * 100 / node->rate_percent;
    if (until_ms > client->holds_until_ms) client->holds_until_ms = until_ms;
    for (const struct client *other = clients; other < clients + CLIENTS && until_ms > cluster.now_ms; other++)
        require(other == client || other->key != client->key || other->holds_until_ms <= cluster.now_ms, "two holders");
}

static void on_acquired(struct client *client) {
    struct record *record = &records[client->key];
    client->token = client->request.handle.token;
    require(evd_lock_token_compare(client->token, record->last) > 0, "a token did not increase");
    record->last = client->token;
    if (client->request.handle.needs_barrier) {
        if (cluster.disturb != NULL && below(8) == 0) return; /* the store failed, and the client got an error */
        record->stored = client->token;
        record->open_writes = 0;
        evd_coordinator_pass_barrier(at(client->node), &client->request);
    }
    require(record->open_writes == 0, "an earlier holder's write can still commit");
    client->acquisitions++;
    believe(client);
}

static bool passes_fence(const struct client *client) {
    return evd_lock_token_compare(client->token, records[client->key].stored) >= 0;
}

static void on_done(struct evd_lock_request *request) {
    struct client *client = (struct client *)request;
    client->waiting = false;
    if (request->status != EVD_LOCK_OK) return;
    if (request->action == EVD_LOCK_ACQUIRE) on_acquired(client);
    if (request->action == EVD_LOCK_RENEW || request->action == EVD_LOCK_RENEW_PAST_RECALL) believe(client);
    if (request->action != EVD_LOCK_CHECK) return;
    client->writing = !request->remote && evd_coordinator_begin_write(at(client->node), request) == EVD_LOCK_OK;
    records[client->key].open_writes += (client->writing || request->remote) && passes_fence(client);
}

static void submit(struct client *client, enum evd_lock_action action) {
    if (action == EVD_LOCK_RELEASE) client->holds_until_ms = 0;
    client->waiting = true;
    client->request = (struct evd_lock_request){
        .key.study = id_of(client->key),
        .action = action,
        .done = on_done,
        .wait_ms = cluster.disturb == NULL ? 30000 : below(3000),
        .handle = {.token = client->token, .caller = id_of((int)(client - clients)), .lock_id = id_of(++lock_ids)}};
    client->request.handle.lease_ms = 100 + below(below(2) == 0 ? 300 : 2 * DELEGATION_MS);
    evd_coordinator_submit(at(client->node), &client->request);
}

static void act(struct client *client) {
    static const enum evd_lock_action of_holder[] = {EVD_LOCK_RENEW, EVD_LOCK_RENEW_PAST_RECALL, EVD_LOCK_CHECK,
                                                     EVD_LOCK_RELEASE};
    if (client->waiting) return;
    if (!client->writing && (below(5) == 0 || client->node >= cluster.map.count))
        client->node = below(cluster.map.count);
    if (is_paused(client->node)) return;
    if (client->writing) {
        bool settled = below(6) > 0;
        client->writing = false;
        records[client->key].open_writes -= settled && passes_fence(client);
        evd_coordinator_end_write(at(client->node), &client->request, settled);
    } else {
        submit(client, client->holds_until_ms > cluster.now_ms ? of_holder[below(4)] : EVD_LOCK_ACQUIRE);
    }
    notify(client->node);
}

static void inject_fault(int node) {
    int fault = below(2000);
    if (fault < 100)
        cluster.nodes[node].disconnected = fault < 5;
    else if (fault < 104)
        cluster.nodes[node].paused_until_ms = cluster.now_ms + below(2 * DELEGATION_MS);
    else if (fault < 105)
        change_map(3 + below(3));
    else if (fault < 109) {
        start_node(node, DELEGATION_MS);
        for (struct client *client = clients; client < clients + CLIENTS; client++)
            if (client->node == node) client->waiting = client->writing = false;
    }
}

static void step(void) {
    act(&clients[below(CLIENTS)]);
    run_for(STEP_MS);
}

static void heal_and_require_progress(void) {
    int64_t deadline_ms = cluster.now_ms + 15 * DELEGATION_MS;
    cluster.disturb = NULL;
    for (int node = 0; node < MAX_NODES; node++)
        cluster.nodes[node].disconnected = false;
    for (int i = 0; i < CLIENTS; i++)
        clients[i].acquisitions = 0;
    for (int i = 0; i<CLIENTS; i += clients[i].acquisitions> 0) {
        step();
        require(cluster.now_ms < deadline_ms, "a client starves after the faults have ended");
    }
}

START_TEST(there_are_never_two_holders_and_every_client_progresses_after_the_faults) {
    uint64_t seeds = DEFAULT_SEEDS, acquisitions = 0;
    (void)evd_text_to_u64(evd_text_from(getenv("LOCK_SEEDS")), &seeds);
    for (seed = 1; seed <= seeds; seed++) {
        evd_test_random_init(&source, seed);
        start_cluster(3 + below(3));
        cluster.disturb = disturb;
        lock_ids = 0;
        memset(records, 0, sizeof records);
        for (int i = 0; i < CLIENTS; i++)
            clients[i] = (struct client){.key = i % KEYS, .node = i % cluster.map.count};
        for (int i = 0; i < STEPS; i++) {
            inject_fault(below(MAX_NODES));
            step();
        }
        for (int i = 0; i < CLIENTS; i++)
            acquisitions += (uint64_t)clients[i].acquisitions;
        heal_and_require_progress();
    }
    ck_assert_uint_gt(acquisitions, 30 * seeds);
}
END_TEST

EVD_TEST_MAIN("locks: simulation", there_are_never_two_holders_and_every_client_progresses_after_the_faults)
