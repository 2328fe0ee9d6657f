/*
 * Messages between lock nodes, and their wire format: a length, the protocol version and fixed-size fields.
 */
#ifndef EVIDENCED_LOCKS_MESSAGE_H
#define EVIDENCED_LOCKS_MESSAGE_H

#include "evidenced/locks/lock.h"

enum evd_lock_message_type {
    EVD_PEER_HEARTBEAT,
    EVD_PEER_REQUEST, /* to the home: grant or extend a delegation */
    EVD_PEER_GRANT,
    EVD_PEER_DENY, /* `status` says why; a CONTENDED request stays queued */
    EVD_PEER_RECALL,
    EVD_PEER_RELEASE,
    EVD_PEER_FORWARD, /* to the home: a client's request about a lock on another node */
    EVD_PEER_RELAY,   /* the same, from the home to the delegate */
    EVD_PEER_RESULT
};

/* Identifies a request. Replies echo it, so only the node that read `sent_ms` from its clock ever compares it. */
struct evd_lock_origin {
    int node;
    int64_t incarnation, id, sent_ms;
};

struct evd_lock_message {
    enum evd_lock_message_type type;
    evd_uuid digest; /* of the sender's home map */
    struct evd_lock_key key;
    struct evd_lock_origin origin;
    enum evd_lock_action action;
    enum evd_lock_status status;
    struct evd_lock_handle handle; /* messages about delegations use only `token` and `needs_barrier` */
};

enum { EVD_LOCK_FRAME_HEADER_BYTES = 5, EVD_LOCK_FRAME_BYTES = EVD_LOCK_FRAME_HEADER_BYTES + 7 + 5 * 16 + 8 * 8 };

void evd_lock_frame_encode(const struct evd_lock_message *message, uint8_t ret_frame[EVD_LOCK_FRAME_BYTES]);

/** False for a frame of another length or protocol version. */
bool evd_lock_frame_header_is_valid(const uint8_t header[EVD_LOCK_FRAME_HEADER_BYTES]);

/** False for an invalid header or a field out of range. */
bool evd_lock_frame_decode(const uint8_t frame[EVD_LOCK_FRAME_BYTES], struct evd_lock_message *ret_message);

/* Must not block or call back. `send` returns false only if the message will certainly not be delivered. */
struct evd_lock_transport {
    void *self;
    bool (*send)(void *self, int node, const struct evd_lock_message *message);
};

#endif
