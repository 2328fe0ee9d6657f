/*
 * Coordinators on a simulated network. Each node has its own clock offset and rate, and every message is encoded.
 */
#ifndef EVIDENCED_TESTS_UNIT_LOCKS_CLUSTER_H
#define EVIDENCED_TESTS_UNIT_LOCKS_CLUSTER_H

#include "../../support/test.h"

#include "evidenced/locks/coordinator.h"

enum { MAX_NODES = 5, MAX_PACKETS = 8192, DELEGATION_MS = 4000, STEP_MS = 20 };

struct packet {
    int from, to;
    int64_t due_ms;
    uint8_t frame[EVD_LOCK_FRAME_BYTES];
};

static struct cluster {
    int64_t now_ms, incarnation; /* true time, which no node can read */
    struct evd_home_map map;
    struct node {
        struct evd_coordinator *coordinator;
        int64_t offset_ms, rate_percent, paused_until_ms;
        bool disconnected;
    } nodes[MAX_NODES];
    struct packet packets[MAX_PACKETS];
    int packet_count;
    void (*disturb)(struct packet packet); /* posts the packet any number of times; NULL: once, without delay */
} cluster;

static inline int64_t clock_of(int node) {
    return cluster.nodes[node].offset_ms + cluster.now_ms * cluster.nodes[node].rate_percent / 100;
}

static inline struct evd_coordinator *at(int node) {
    evd_coordinator_set_time(cluster.nodes[node].coordinator, clock_of(node));
    return cluster.nodes[node].coordinator;
}

static inline bool is_paused(int node) {
    return cluster.now_ms < cluster.nodes[node].paused_until_ms;
}

static inline void post(struct packet packet) {
    if (cluster.packet_count < MAX_PACKETS) cluster.packets[cluster.packet_count++] = packet;
}

static inline bool transmit(void *self, int to, const struct evd_lock_message *message) {
    struct packet packet = {.from = (int)((struct node *)self - cluster.nodes), .to = to, .due_ms = cluster.now_ms};
    if (cluster.nodes[to].disconnected || cluster.nodes[packet.from].disconnected) return false;
    evd_lock_frame_encode(message, packet.frame);
    (cluster.disturb == NULL ? post : cluster.disturb)(packet);
    return true;
}

static inline void notify(int node) {
    for (struct evd_lock_request *request = evd_coordinator_take_completed(at(node)), *next; request != NULL;
         request = next) {
        next = request->next;
        request->done(request);
    }
}

static inline struct packet take_packet(int index) {
    struct packet packet = cluster.packets[index];
    cluster.packet_count--;
    memmove(&cluster.packets[index], &cluster.packets[index + 1],
            (size_t)(cluster.packet_count - index) * sizeof packet);
    return packet;
}

static inline void deliver(struct packet packet) {
    struct evd_lock_message message;
    if (!evd_lock_frame_decode(packet.frame, &message)) ck_abort_msg("a coordinator sent an invalid frame");
    evd_coordinator_receive(at(packet.to), packet.from, &message);
    notify(packet.to);
}

static inline void deliver_due(void) {
    for (int i = 0; i < cluster.packet_count;) {
        if (cluster.packets[i].due_ms > cluster.now_ms || is_paused(cluster.packets[i].to))
            i++;
        else
            deliver(take_packet(i));
    }
}

static inline void run_for(int64_t duration_ms) {
    for (; duration_ms > 0; duration_ms -= STEP_MS) {
        cluster.now_ms += STEP_MS;
        for (int node = 0; node < MAX_NODES; node++) {
            if (!is_paused(node)) evd_coordinator_tick(at(node));
            notify(node);
        }
        deliver_due();
    }
}

static inline void adopt_map(int node, int64_t drain_ms) {
    if (node < cluster.map.count) evd_coordinator_set_map(at(node), &cluster.map, node, drain_ms);
}

/* Also restarts a node. */
static inline void start_node(int index, int64_t drain_ms) {
    struct node *node = &cluster.nodes[index];
    evd_coordinator_free(node->coordinator);
    node->coordinator = evd_coordinator_new();
    evd_coordinator_set_incarnation(at(index), ++cluster.incarnation);
    evd_coordinator_set_transport(at(index), (struct evd_lock_transport){node, transmit});
    adopt_map(index, drain_ms);
}

static inline void change_map(int count) {
    cluster.map.generation++;
    cluster.map.count = count;
    for (int node = 0; node < MAX_NODES; node++) {
        evd_coordinator_suspend(at(node));
        adopt_map(node, DELEGATION_MS);
    }
}

/* Node 0 has the fastest clock and node 1 the slowest. */
static inline void start_cluster(int count) {
    static const int64_t rates[MAX_NODES] = {110, 100, 105, 100, 110};
    cluster.now_ms = cluster.packet_count = 0;
    cluster.map = (struct evd_home_map){.generation = 1, .delegation_ms = DELEGATION_MS};
    ck_assert_ptr_null(evd_home_map_parse(&cluster.map, EVD_TEXT("a=a:1,b=b:1,c=c:1,d=d:1,e=e:1")));
    cluster.map.count = count;
    for (int i = 0; i < MAX_NODES; i++) {
        cluster.nodes[i] = (struct node){
            .coordinator = cluster.nodes[i].coordinator, .offset_ms = 1000000 * (i + 1), .rate_percent = rates[i]};
        start_node(i, 0);
    }
}

static inline evd_uuid id_of(int number) {
    return (evd_uuid){{1, [13] = (uint8_t)(number >> 8), (uint8_t)number, (uint8_t)(number >> 16)}};
}

#endif
