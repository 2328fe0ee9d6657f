/*
 * The local lock on one key: a holder with a lease, and a queue of waiters.
 */
#include "private.h"

static void add_to_quota(struct evd_coordinator *node, const struct evd_lock_key *key, evd_uuid caller, int delta) {
    if (key->kind == EVD_LOCK_CLIENT) *evd_coordinator_quota(node, evd_uuid_nil(), caller) += delta;
}

static bool is_reentrant(const struct evd_lock_entry *entry, const struct evd_lock_handle *handle) {
    const struct evd_lock_handle *holder = &entry->lock.holder;
    return entry->lock.held && entry->key.kind == EVD_LOCK_CLIENT && evd_uuid_equal(holder->caller, handle->caller) &&
           evd_uuid_equal(holder->lock_id, handle->lock_id);
}

/* A cluster request must not be satisfied by the weaker node-scoped lock. */
static bool joins_holder(const struct evd_lock_entry *entry, const struct evd_lock_request *request) {
    return is_reentrant(entry, &request->handle) && (request->node_scope || entry->lock.holder.token.generation > 0);
}

void evd_key_lock_enqueue(struct evd_coordinator *node, struct evd_lock_entry *entry,
                          struct evd_lock_request *request) {
    struct evd_lock_request **link = &entry->lock.waiters;
    int position = 0;
    for (; *link != NULL; link = &(*link)->next)
        position++;
    bool over_quota = entry->key.kind == EVD_LOCK_CLIENT &&
                      *evd_coordinator_quota(node, evd_uuid_nil(), request->handle.caller) >= EVD_LOCK_MAX_PER_CALLER;
    if ((over_quota || position >= EVD_LOCK_MAX_WAITERS) && !joins_holder(entry, request)) {
        evd_coordinator_complete(node, request, EVD_LOCK_LIMIT);
        return;
    }
    if (position == 0) { /* what the home told earlier waiters is out of date */
        entry->delegation.last_reply = EVD_LOCK_OK;
        entry->delegation.retry_ms = 0;
    }
    add_to_quota(node, &entry->key, request->handle.caller, 1);
    *link = request;
}

void evd_key_lock_dequeue(struct evd_coordinator *node, struct evd_lock_request **link, enum evd_lock_status status) {
    struct evd_lock_request *request = *link;
    *link = request->next;
    if (request->action == EVD_LOCK_ACQUIRE) add_to_quota(node, &request->key, request->handle.caller, -1);
    evd_coordinator_complete(node, request, status);
}

void evd_key_lock_end(struct evd_coordinator *node, struct evd_lock_entry *entry, enum evd_lock_status cause) {
    struct evd_key_lock *lock = &entry->lock;
    lock->held = false;
    lock->ended = lock->holder.token;
    lock->end_cause = cause;
    entry->used_ms = node->now_ms;
    entry->delegation.needs_barrier |= lock->holder.needs_barrier;
    if (entry->key.kind != EVD_LOCK_CLIENT) return;
    add_to_quota(node, &entry->key, lock->holder.caller, -1);
    node->stats.held--;
    node->stats.events[EVD_LOCK_EVENT_EXPIRED] += cause == EVD_LOCK_EXPIRED;
    node->stats.events[EVD_LOCK_EVENT_REVOKED] += cause == EVD_LOCK_REVOKED;
}

/* Never shortens the lease: the holder may rely on an earlier response. */
static void extend(const struct evd_coordinator *node, struct evd_lock_entry *entry, int64_t lease_ms,
                   bool ignore_recall) {
    int64_t expires_ms = node->now_ms + lease_ms;
    bool delegated = entry->lock.holder.token.generation > 0;
    if (delegated && expires_ms > entry->delegation.expires_ms) expires_ms = entry->delegation.expires_ms;
    bool recalled = delegated && !ignore_recall && evd_lock_is_contested(node, entry);
    if (recalled && expires_ms > entry->lock.grace_ends_ms) expires_ms = entry->lock.grace_ends_ms;
    if (expires_ms > entry->lock.expires_ms) entry->lock.expires_ms = expires_ms;
}

static enum evd_lock_status validate(const struct evd_lock_entry *entry, enum evd_lock_action action,
                                     const struct evd_lock_handle *handle) {
    const struct evd_key_lock *lock = &entry->lock;
    if (action == EVD_LOCK_INSPECT) return lock->held ? EVD_LOCK_OK : EVD_LOCK_UNKNOWN;
    if (action == EVD_LOCK_ACQUIRE) return is_reentrant(entry, handle) ? EVD_LOCK_OK : EVD_LOCK_CONTENDED;
    int order = evd_lock_token_compare(handle->token, lock->holder.token);
    bool authorised = action == EVD_LOCK_REVOKE || evd_uuid_equal(handle->caller, lock->holder.caller);
    if (lock->held && order == 0 && authorised) return EVD_LOCK_OK;
    if (lock->end_cause != EVD_LOCK_OK && evd_lock_token_compare(handle->token, lock->ended) == 0)
        return lock->end_cause;
    return order < 0 ? EVD_LOCK_SUPERSEDED : EVD_LOCK_UNKNOWN;
}

enum evd_lock_status evd_key_lock_apply(struct evd_coordinator *node, struct evd_lock_entry *entry,
                                        enum evd_lock_action action, struct evd_lock_handle *handle) {
    struct evd_key_lock *lock = &entry->lock;
    enum evd_lock_status status = validate(entry, action, handle);
    if (status != EVD_LOCK_OK) return status;
    if (action == EVD_LOCK_ACQUIRE) lock->holder.scoped &= handle->scoped;
    if (action == EVD_LOCK_ACQUIRE || action == EVD_LOCK_RENEW || action == EVD_LOCK_RENEW_PAST_RECALL)
        extend(node, entry, handle->lease_ms > 0 ? handle->lease_ms : lock->holder.lease_ms,
               action == EVD_LOCK_RENEW_PAST_RECALL);
    if (action == EVD_LOCK_RELEASE || action == EVD_LOCK_REVOKE)
        evd_key_lock_end(node, entry,
                         evd_uuid_equal(handle->caller, lock->holder.caller) ? EVD_LOCK_RELEASED : EVD_LOCK_REVOKED);
    *handle = lock->holder;
    handle->lease_ms = lock->expires_ms - node->now_ms;
    return EVD_LOCK_OK;
}

static void install_holder(struct evd_coordinator *node, struct evd_lock_entry *entry,
                           struct evd_lock_request *request) {
    struct evd_lock_handle *handle = &request->handle;
    handle->token = entry->delegation.token;
    if (request->node_scope) handle->token = (struct evd_lock_token){.incarnation = node->stats.incarnation};
    handle->token.sequence = ++node->counter;
    handle->needs_barrier = !request->node_scope && entry->delegation.needs_barrier;
    if (handle->needs_barrier) entry->delegation.needs_barrier = false;
    entry->lock.held = true;
    entry->lock.holder = *handle;
    entry->lock.expires_ms = node->now_ms;
    entry->lock.grace_ends_ms = entry->delegation.expires_ms;
    extend(node, entry, handle->lease_ms, false);
    if (entry->key.kind != EVD_LOCK_CLIENT) return;
    add_to_quota(node, &entry->key, handle->caller, 1);
    node->stats.held++;
    node->stats.events[EVD_LOCK_EVENT_ACQUIRED]++;
}

void evd_key_lock_admit(struct evd_coordinator *node, struct evd_lock_entry *entry) {
    struct evd_key_lock *lock = &entry->lock;
    for (struct evd_lock_request **link = &lock->waiters; *link != NULL && !node->stopping;) {
        struct evd_lock_request *request = *link;
        bool is_free = !lock->held && lock->writes == 0;
        if (is_free && (request->node_scope || evd_delegate_may_admit(node, entry, request))) {
            install_holder(node, entry, request);
        } else if (joins_holder(entry, request)) {
            (void)evd_key_lock_apply(node, entry, EVD_LOCK_ACQUIRE, &request->handle);
        } else {
            link = &request->next;
            continue;
        }
        request->expires_ms = lock->expires_ms;
        evd_key_lock_dequeue(node, link, EVD_LOCK_OK);
    }
}

/* EVD_LOCK_OK: keep waiting. A timeout is classified by the home's last reply, not by the probe it interrupts. */
static enum evd_lock_status wait_status(const struct evd_coordinator *node, const struct evd_lock_entry *entry,
                                        const struct evd_lock_request *request) {
    int64_t waited_ms = node->now_ms - request->submitted_ms;
    enum evd_lock_status reply = entry->delegation.last_reply;
    bool denied = reply != EVD_LOCK_OK && reply != EVD_LOCK_CONTENDED;
    if (node->stopping) return EVD_LOCK_STOPPING;
    if (!request->node_scope && node->stats.generation == 0) return EVD_LOCK_NO_MAP;
    if (entry->key.kind == EVD_LOCK_LANE && denied) return reply;
    if (waited_ms < request->wait_ms) return EVD_LOCK_OK;
    if (entry->lock.held || entry->lock.writes > 0) return EVD_LOCK_CONTENDED;
    if (entry->key.kind == EVD_LOCK_CLIENT && !denied && waited_ms < EVD_LOCK_PEER_TIMEOUT_MS) return EVD_LOCK_OK;
    return reply == EVD_LOCK_OK ? EVD_LOCK_UNREACHABLE : reply;
}

void evd_key_lock_time_out(struct evd_coordinator *node, struct evd_lock_entry *entry) {
    for (struct evd_lock_request **link = &entry->lock.waiters; *link != NULL;) {
        enum evd_lock_status status = wait_status(node, entry, *link);
        if (status == EVD_LOCK_OK)
            link = &(*link)->next;
        else
            evd_key_lock_dequeue(node, link, status);
    }
    for (struct evd_lock_request **link = &entry->lock.forwarded; *link != NULL;) {
        if (node->now_ms - (*link)->submitted_ms < EVD_LOCK_PEER_TIMEOUT_MS)
            link = &(*link)->next;
        else
            evd_key_lock_dequeue(node, link, EVD_LOCK_UNREACHABLE);
    }
}
