/*
 * A node as delegate: requesting, extending and returning delegations, and serving requests that reached another node.
 */
#include "private.h"

static bool send_home(struct evd_coordinator *node, struct evd_lock_message message, int64_t id) {
    message.origin = (struct evd_lock_origin){node->self, node->stats.incarnation, id, node->now_ms};
    return evd_coordinator_send(node, evd_home_map_route(&node->map, &message.key), message);
}

static bool has_cluster_holder(const struct evd_lock_entry *entry) {
    return entry->lock.held && entry->lock.holder.token.generation > 0;
}

static bool is_usable(const struct evd_coordinator *node, const struct evd_lock_entry *entry, int64_t expires_ms) {
    return expires_ms - node->now_ms >= evd_lock_delegation_ms(node, entry) / 2;
}

/* Waiters that arrived before a recall are still served; otherwise a contended key could move without being used. */
bool evd_delegate_may_admit(const struct evd_coordinator *node, const struct evd_lock_entry *entry,
                            const struct evd_lock_request *request) {
    const struct evd_delegation *delegation = &entry->delegation;
    bool in_turn =
        entry->key.kind == EVD_LOCK_LANE && request->submitted_ms < delegation->recalled_ms + EVD_LOCK_LANE_TURN_MS;
    if (!in_turn && delegation->recalled_id != 0 && request->id > delegation->recalled_id) return false;
    return delegation->held && is_usable(node, entry, delegation->expires_ms);
}

void evd_delegate_drop(struct evd_coordinator *node, struct evd_lock_entry *entry) {
    entry->delegation = (struct evd_delegation){.floor_id = ++node->counter};
}

/* Promises the home that this node will not use a grant for any request it has sent so far. */
static void release(struct evd_coordinator *node, struct evd_lock_entry *entry, struct evd_lock_token token,
                    bool needs_barrier) {
    struct evd_lock_message message = {
        .type = EVD_PEER_RELEASE, .key = entry->key, .handle = {.token = token, .needs_barrier = needs_barrier}};
    bool contended = entry->delegation.recalled_id != 0 || entry->delegation.last_reply == EVD_LOCK_CONTENDED;
    evd_delegate_drop(node, entry);
    if (contended) entry->delegation.last_reply = EVD_LOCK_CONTENDED;
    (void)send_home(node, message, node->counter); /* if it is lost, the home recalls again or the grant expires */
}

void evd_delegate_advance(struct evd_coordinator *node, struct evd_lock_entry *entry) {
    struct evd_delegation *delegation = &entry->delegation;
    bool in_use = has_cluster_holder(entry) || entry->lock.writes > 0, wanted = has_cluster_holder(entry);
    for (const struct evd_lock_request *waiter = entry->lock.waiters; waiter != NULL; waiter = waiter->next)
        wanted |= !waiter->node_scope;
    if (delegation->held && !in_use) {
        bool evict = node->stats.entries > EVD_LOCK_CACHED_ENTRIES || !is_usable(node, entry, delegation->expires_ms);
        if (delegation->recalled_id != 0 || node->stopping || (evict && !wanted))
            release(node, entry, delegation->token, delegation->needs_barrier);
    }
    if (!wanted || node->stopping) return;
    bool fresh =
        delegation->held && delegation->expires_ms - node->now_ms > evd_lock_delegation_ms(node, entry) * 3 / 4;
    if (fresh || node->now_ms < delegation->retry_ms) return;
    delegation->retry_ms = node->now_ms + EVD_LOCK_RETRY_MS;
    if (!send_home(node, (struct evd_lock_message){.type = EVD_PEER_REQUEST, .key = entry->key}, ++node->counter))
        delegation->last_reply = EVD_LOCK_UNREACHABLE;
}

static bool is_current(const struct evd_coordinator *node, const struct evd_lock_entry *entry,
                       const struct evd_lock_origin *origin) {
    if (origin->incarnation != node->stats.incarnation) return false;
    return origin->id > entry->delegation.floor_id;
}

void evd_delegate_on_grant(struct evd_coordinator *node, struct evd_lock_entry *entry,
                           const struct evd_lock_message *message) {
    struct evd_delegation *delegation = &entry->delegation;
    int64_t expires_ms = message->origin.sent_ms + evd_lock_delegation_ms(node, entry);
    if (!is_current(node, entry, &message->origin) || !is_usable(node, entry, expires_ms)) return;
    if (!delegation->held) {
        delegation->held = true;
        delegation->needs_barrier = message->handle.needs_barrier;
        node->stats.events[EVD_LOCK_EVENT_DELEGATED]++;
    }
    delegation->token = message->handle.token;
    delegation->last_reply = EVD_LOCK_OK;
    if (expires_ms > delegation->expires_ms) delegation->expires_ms = expires_ms;
}

void evd_delegate_on_deny(struct evd_coordinator *node, struct evd_lock_entry *entry,
                          const struct evd_lock_message *message) {
    if (!is_current(node, entry, &message->origin)) return;
    entry->delegation.last_reply = message->status;
    if (message->status != EVD_LOCK_CONTENDED || entry->key.kind != EVD_LOCK_CLIENT) return;
    /* A waiter may be the retry of an acquisition that succeeded on another node. */
    for (struct evd_lock_request *waiter = entry->lock.waiters; waiter != NULL; waiter = waiter->next)
        if (!waiter->node_scope) (void)evd_delegate_forward(node, waiter);
}

void evd_delegate_on_recall(struct evd_coordinator *node, struct evd_lock_entry *entry,
                            const struct evd_lock_message *message) {
    struct evd_delegation *delegation = &entry->delegation;
    if (!delegation->held) {
        if (message->origin.incarnation == node->stats.incarnation) release(node, entry, message->handle.token, true);
    } else if (evd_lock_token_compare(delegation->token, message->handle.token) == 0) {
        if (!evd_lock_is_contested(node, entry)) entry->lock.grace_ends_ms = delegation->expires_ms;
        /* Long enough to span the pause between a waiting client's requests. */
        delegation->contested_until_ms = node->now_ms + EVD_LOCK_RETRY_MS + evd_lock_delegation_ms(node, entry) / 8;
        if (delegation->recalled_id != 0) return;
        delegation->recalled_id = node->counter;
        delegation->recalled_ms = node->now_ms;
        node->stats.events[EVD_LOCK_EVENT_RECALLED]++;
    }
}

bool evd_delegate_forward(struct evd_coordinator *node, const struct evd_lock_request *request) {
    struct evd_lock_message message = {
        .type = EVD_PEER_FORWARD, .key = request->key, .action = request->action, .handle = request->handle};
    return send_home(node, message, request->id);
}

void evd_delegate_on_relay(struct evd_coordinator *node, struct evd_lock_entry *entry,
                           const struct evd_lock_message *message) {
    struct evd_lock_message result = *message;
    bool node_scoped = entry->lock.held && !has_cluster_holder(entry);
    result.type = EVD_PEER_RESULT;
    result.status = node_scoped ? EVD_LOCK_UNKNOWN : evd_key_lock_apply(node, entry, message->action, &result.handle);
    /* This node will not learn when a write on another node has settled. */
    if (result.status == EVD_LOCK_OK && message->action == EVD_LOCK_CHECK) entry->delegation.needs_barrier = true;
    if (result.status == EVD_LOCK_OK || message->action != EVD_LOCK_ACQUIRE)
        (void)evd_coordinator_send(node, message->origin.node, result);
}

void evd_delegate_on_result(struct evd_coordinator *node, struct evd_lock_entry *entry,
                            const struct evd_lock_message *message) {
    struct evd_lock_request **link =
        message->action == EVD_LOCK_ACQUIRE ? &entry->lock.waiters : &entry->lock.forwarded;
    while (*link != NULL && (*link)->id != message->origin.id)
        link = &(*link)->next;
    if (*link == NULL || message->origin.incarnation != node->stats.incarnation) return;
    (*link)->handle = message->handle;
    (*link)->remote = true;
    (*link)->expires_ms =
        message->origin.sent_ms + message->handle.lease_ms * 7 / 8; /* the other clock may be faster */
    evd_key_lock_dequeue(node, link, message->status);
}
