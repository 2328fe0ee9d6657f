/*
 * Sends a streamed body, on libmicrohttpd's thread. When the current piece is used up, it requests the next from the
 * application, and suspends the connection until that arrives. The library reads only when the kernel has taken the
 * previous bytes, so nothing is produced for a client that has stopped reading.
 *
 *   piece sent ► `more` ► HANDED ► (suspended: PARKED) ► give or cut ► ANSWERED ► piece sent …
 */
#include "internal.h"

#include "evidenced/base/clock.h"

#include <assert.h>
#include <poll.h>

static void moves(struct evd_http_private *exchange, size_t bytes) {
    struct evd_http_server *server = exchange->shown.server;
    evd_http_connection_moves(server, exchange->connection, evd_clock_monotonic_us(server->options.clock), bytes);
}

/* Requests the stream's next piece. True if it came at once; otherwise the connection is suspended until it does. */
static bool ask_for_more(struct evd_http_private *exchange) {
    const struct evd_http_application *application = &exchange->shown.server->options.application;
    exchange->piece = (struct evd_text){NULL, 0};
    atomic_store(&exchange->handover, EVD_HANDED);
    evd_http_connection_parked(exchange->connection);
    application->more(application->self, &exchange->shown);
    if (evd_http_exchange_is_answered(exchange)) return true;
    evd_http_exchange_park(exchange);
    return false;
}

static size_t take(struct evd_http_private *exchange, char *buffer, size_t room_bytes) {
    size_t size_bytes = exchange->piece.size_bytes < room_bytes ? exchange->piece.size_bytes : room_bytes;
    memcpy(buffer, exchange->piece.bytes, size_bytes);
    exchange->piece.bytes += size_bytes;
    exchange->piece.size_bytes -= size_bytes;
    return size_bytes;
}

ssize_t evd_http_stream_read(void *self, uint64_t position, char *buffer, size_t room_bytes) {
    struct evd_http_private *exchange = self;
    (void)position;
    if (!evd_http_exchange_is_answered(exchange)) return 0;
    while (exchange->piece.size_bytes == 0) {
        if (exchange->is_cut) return MHD_CONTENT_READER_END_WITH_ERROR;
        if (exchange->piece_is_last) {
            moves(exchange, 0);
            return MHD_CONTENT_READER_END_OF_STREAM;
        }
        if (!ask_for_more(exchange)) return 0;
    }
    size_t size_bytes = take(exchange, buffer, room_bytes);
    moves(exchange, size_bytes);
    return (ssize_t)size_bytes;
}

static bool is_disconnected(const struct evd_http_connection *connection) {
    struct pollfd watched = {.fd = connection->fd};
    return poll(&watched, 1, 0) > 0; /* with no events requested: POLLHUP or POLLERR */
}

/* Adds the current piece to the spooled response. */
static struct evd_guard_refusal spool_piece(struct evd_http_private *exchange) {
    struct evd_guard_refusal refusal = {
        409, "This file is larger than the server's spool. Export review.zip, which has no such limit, or a part."};
    if (!evd_http_body_outgrows_spool(&exchange->buffered, exchange->piece.size_bytes))
        refusal = evd_http_body_append(&exchange->buffered, exchange->piece);
    if (refusal.status == 507)
        refusal.what = "The server's disk is full, and this file does not fit in its memory. Ask the operator to free "
                       "space, or export review.zip, which needs none.";
    if (refusal.status != 0 && !exchange->answer.is_spooled)
        refusal.what = "The server has no room to buffer this response for HTTP/1.0. Use HTTP/1.1 "
                       "(in nginx: proxy_http_version 1.1).";
    return refusal;
}

/* Collects the whole stream, because only a length reveals truncation through every proxy. */
enum MHD_Result evd_http_stream_buffer(struct evd_http_private *exchange) {
    static const struct evd_guard_refusal failed = {503, "The response could not be completed."};
    do {
        if (is_disconnected(exchange->connection)) return MHD_NO;
        if (exchange->is_cut) return evd_http_exchange_refuse(exchange, failed);
        struct evd_guard_refusal refusal = spool_piece(exchange);
        if (refusal.status != 0) return evd_http_exchange_refuse(exchange, refusal);
        if (exchange->piece_is_last) return evd_http_respond(exchange);
    } while (ask_for_more(exchange));
    return MHD_YES;
}

ssize_t evd_http_stream_read_buffered(void *self, uint64_t position, char *buffer, size_t room_bytes) {
    struct evd_http_private *exchange = self;
    size_t size_bytes = evd_http_body_read(&exchange->buffered, (size_t)position, buffer, room_bytes);
    moves(exchange, size_bytes);
    return (ssize_t)size_bytes;
}

void evd_http_exchange_give(struct evd_http_exchange *shown, struct evd_text piece, bool last) {
    struct evd_http_private *exchange = (struct evd_http_private *)shown;
    assert(exchange->answer.streamed && !evd_http_exchange_is_answered(exchange));
    exchange->piece = piece;
    exchange->piece_is_last = last;
    evd_http_exchange_hand_back(exchange);
}

void evd_http_exchange_cut(struct evd_http_exchange *shown) {
    struct evd_http_private *exchange = (struct evd_http_private *)shown;
    assert(exchange->answer.streamed && !evd_http_exchange_is_answered(exchange));
    exchange->is_cut = true;
    evd_http_exchange_hand_back(exchange);
}
