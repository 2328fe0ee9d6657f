/*
 * The lock coordinator in one thread. tests/http/locks/bench.ts has the rows that need a network.
 */
#include "bench.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/random.h"
#include "evidenced/locks/service.h"

#include <malloc.h>
#include <math.h>

enum { BATCH = 1000, TICK_MS = 20, MAX_GAP_MS = 20000 };

static bool keep_message(void *mailbox, int node, const struct evd_lock_message *message) {
    (void)node;
    *(struct evd_lock_message *)mailbox = *message;
    return true;
}

static void require_success(struct evd_lock_request *request) {
    if (request->status != EVD_LOCK_OK) bench_fail("a lock request failed with status %d", (int)request->status);
}

static void submit(struct evd_locks *locks, struct evd_lock_request *request, enum evd_lock_action action) {
    request->action = action;
    request->handle.lease_ms = 15000;
    if (!evd_locks_submit(locks, request)) bench_fail("a repeat lock had to wait");
    require_success(request);
}

/* Acquire and release under a live delegation. */
static void measure_repeat(const struct bench_setting *setting) {
    const struct evd_home_map map = {
        .generation = 1, .delegation_ms = 600000, .count = 2, .nodes = {{.name = "a"}, {.name = "b"}}};
    struct evd_lock_request request = {.handle.lease_ms = 15000, .done = require_success};
    struct evd_lock_message mailbox = {0};
    struct evd_locks *nodes[2];
    for (int i = 0; i < 2; i++) {
        struct evd_coordinator *node = evd_locks_enter(nodes[i] = evd_locks_new(evd_clock_system()));
        evd_coordinator_set_incarnation(node, 1);
        evd_coordinator_set_transport(node, (struct evd_lock_transport){&mailbox, keep_message});
        evd_coordinator_set_map(node, &map, i, 0);
        evd_locks_leave(nodes[i]);
    }
    int home = evd_home_map_route(&map, &request.key) == 1;
    struct evd_locks *delegate = nodes[1 - home];
    (void)evd_locks_submit(delegate, &request);
    for (int hop = 0, to = home; hop < 2; hop++, to = 1 - to) {
        struct evd_lock_message message = mailbox;
        evd_coordinator_receive(evd_locks_enter(nodes[to]), 1 - to, &message);
        evd_locks_leave(nodes[to]);
    }
    int64_t start_ns = bench_now_ns(), sent = evd_locks_stats(delegate).events[EVD_LOCK_EVENT_MESSAGE_SENT];
    double pairs = 0, elapsed_s = 0, heap_bytes = (double)mallinfo2().uordblks;
    while (elapsed_s < setting->seconds) {
        for (int i = 0; i < BATCH; i++) {
            submit(delegate, &request, EVD_LOCK_RELEASE);
            submit(delegate, &request, EVD_LOCK_ACQUIRE);
        }
        pairs += BATCH;
        elapsed_s = (double)(bench_now_ns() - start_ns) / 1e9;
    }
    sent = evd_locks_stats(delegate).events[EVD_LOCK_EVENT_MESSAGE_SENT] - sent;
    bench_row("lock-repeat", pairs / elapsed_s, "/s", NAN, NAN, NAN);
    bench_row("lock-repeat-messages", (double)sent, "messages", NAN, NAN, NAN);
    bench_row("lock-repeat-heap-growth", (double)mallinfo2().uordblks - heap_bytes, "bytes", NAN, NAN, NAN);
    evd_locks_free(nodes[0]);
    evd_locks_free(nodes[1]);
}

/* Its own home, in simulated time. */
static struct evd_coordinator *lone_node(int64_t delegation_ms) {
    const struct evd_home_map map = {
        .generation = 1, .delegation_ms = delegation_ms, .count = 1, .nodes = {{.name = "a"}}};
    struct evd_coordinator *node = evd_coordinator_new();
    evd_coordinator_set_incarnation(node, 1);
    evd_coordinator_set_map(node, &map, 0, 0);
    return node;
}

/* Each study has its own caller, to stay below the limit per caller. */
static bool try_lock(struct evd_coordinator *node, int study, int64_t lease_ms) {
    const evd_uuid id = {{1, (uint8_t)(study >> 8), (uint8_t)study}};
    struct evd_lock_request request = {.key.study = id, .handle = {.caller = id, .lease_ms = lease_ms}};
    evd_coordinator_submit(node, &request);
    if (evd_coordinator_take_completed(node) == NULL) bench_fail("a lock on a lone node had to wait");
    return request.status == EVD_LOCK_OK;
}

/* The share of locks on one study, 0 to 20 s apart, that have to wait for a new delegation. */
static void measure_reacquisition(const char *row, int64_t delegation_ms) {
    struct evd_coordinator *node = lone_node(delegation_ms);
    for (int64_t i = 0, now_ms = 0; i < BATCH; i++) {
        if (!try_lock(node, 0, 1)) bench_fail("a free lock was refused");
        now_ms += 1 + (int64_t)evd_random_below(evd_random_system(), MAX_GAP_MS);
        evd_coordinator_set_time(node, now_ms);
        evd_coordinator_tick(node);
    }
    bench_row(row, 100.0 * (double)evd_coordinator_stats(node).events[EVD_LOCK_EVENT_DELEGATED] / BATCH, "%", NAN, NAN,
              NAN);
    evd_coordinator_free(node);
}

/* Fills a project's cap, is refused beyond it, and waits for room after the leases have ended. */
static void measure_cap(void) {
    struct evd_coordinator *node = lone_node(30000);
    double heap_bytes = (double)mallinfo2().uordblks;
    int granted = 0;
    while (try_lock(node, granted, 1))
        granted++;
    bench_row("lock-cap-granted", granted, "locks", NAN, NAN, NAN);
    bench_row("lock-cap-heap", (double)mallinfo2().uordblks - heap_bytes, "bytes", NAN, NAN, NAN);
    int64_t start_ns = bench_now_ns(), now_ms = 0;
    for (int i = 0; i < BATCH; i++)
        if (try_lock(node, granted + i, 1)) bench_fail("a lock was granted beyond the cap");
    bench_row("lock-cap-refusals", BATCH * 1e9 / (double)(bench_now_ns() - start_ns), "/s", NAN, NAN, NAN);
    while (!try_lock(node, granted, 1)) {
        now_ms += TICK_MS;
        evd_coordinator_set_time(node, now_ms);
        evd_coordinator_tick(node);
    }
    bench_row("lock-cap-recovery", (double)now_ms, "ms", NAN, NAN, NAN);
    evd_coordinator_free(node);
}

void bench_measure_locks(const struct bench_setting *setting) {
    if (bench_wants(setting, "lock-repeat")) measure_repeat(setting);
    if (bench_wants(setting, "lock-cap")) measure_cap();
    if (!bench_wants(setting, "lock-reacquire")) return;
    measure_reacquisition("lock-reacquire-5s", 5000);
    measure_reacquisition("lock-reacquire-30s", 30000);
    measure_reacquisition("lock-reacquire-120s", 120000);
}
