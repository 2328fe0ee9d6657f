#include "evidenced/locks/message.h"

#include "evidenced/base/array.h"
#include "evidenced/locks/home_map.h"

#include <endian.h>

/* Numbers are big-endian. */
struct __attribute__((packed)) frame {
    uint8_t header[EVD_LOCK_FRAME_HEADER_BYTES];
    uint8_t type, kind, node, action, status, scoped, needs_barrier;
    evd_uuid digest, project, study, caller, lock_id;
    uint64_t numbers[8];
};
static_assert(sizeof(struct frame) == EVD_LOCK_FRAME_BYTES, "the declared frame size is the real one");

#define NUMBERS_OF(message)                                                                                            \
    {                                                                                                                  \
        &(message).origin.incarnation, &(message).origin.id, &(message).origin.sent_ms, &(message).handle.lease_ms,    \
            &(message).handle.token.generation, &(message).handle.token.incarnation,                                   \
            &(message).handle.token.delegation, &(message).handle.token.sequence                                       \
    }

enum {
    NUMBER_BITS = 48
}; /* a frame's numbers are limited to what a token's text holds, so their sums cannot overflow */

static const uint8_t expected_header[] = {0, 0, 0, EVD_LOCK_FRAME_BYTES, EVD_LOCK_PROTOCOL};

void evd_lock_frame_encode(const struct evd_lock_message *message, uint8_t ret_frame[EVD_LOCK_FRAME_BYTES]) {
    struct frame frame = {.type = message->type,
                          .kind = message->key.kind,
                          .node = (uint8_t)message->origin.node,
                          .action = message->action,
                          .status = message->status,
                          .scoped = message->handle.scoped,
                          .needs_barrier = message->handle.needs_barrier,
                          .digest = message->digest,
                          .project = message->key.project,
                          .study = message->key.study,
                          .caller = message->handle.caller,
                          .lock_id = message->handle.lock_id};
    const int64_t *const numbers[] = NUMBERS_OF(*message);
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++)
        frame.numbers[i] = htobe64((uint64_t)*numbers[i]);
    memcpy(frame.header, expected_header, sizeof frame.header);
    memcpy(ret_frame, &frame, sizeof frame);
}

bool evd_lock_frame_header_is_valid(const uint8_t header[EVD_LOCK_FRAME_HEADER_BYTES]) {
    return memcmp(header, expected_header, sizeof expected_header) == 0;
}

bool evd_lock_frame_decode(const uint8_t frame[EVD_LOCK_FRAME_BYTES], struct evd_lock_message *ret_message) {
    struct frame in;
    memcpy(&in, frame, sizeof in);
    if (!evd_lock_frame_header_is_valid(frame) || in.type > EVD_PEER_RESULT || in.kind > EVD_LOCK_LANE ||
        in.node >= EVD_HOME_MAX_NODES || in.action > EVD_LOCK_INSPECT || in.status > EVD_LOCK_STOPPING ||
        in.scoped > 1 || in.needs_barrier > 1)
        return false;
    struct evd_lock_message message = {
        .type = in.type,
        .digest = in.digest,
        .key = {in.project, in.study, in.kind},
        .origin.node = in.node,
        .action = in.action,
        .status = in.status,
        .handle = {.caller = in.caller, .lock_id = in.lock_id, .scoped = in.scoped, .needs_barrier = in.needs_barrier}};
    int64_t *const numbers[] = NUMBERS_OF(message);
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++) {
        uint64_t number = be64toh(in.numbers[i]);
        if (number >> NUMBER_BITS != 0) return false;
        *numbers[i] = (int64_t)number;
    }
    *ret_message = message;
    return true;
}
