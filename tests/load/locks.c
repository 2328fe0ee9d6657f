/*
 * lock-repeat: acquire and release under a live delegation, in one thread. tests/http/locks/bench.ts has the other
 * rows.
 */
#include "bench.h"

#include "evidenced/base/clock.h"
#include "evidenced/locks/service.h"

#include <malloc.h>
#include <math.h>

enum { BATCH = 1000 };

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

void bench_measure_locks(const struct bench_setting *setting) {
    if (!bench_wants(setting, "lock-repeat")) return;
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
