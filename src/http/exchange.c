/*
 * One exchange (a request and its response), from the request line to the last byte sent.
 *
 *   request line ► HEAD ► (refused, or `head` responds: SENDING, or DISCARD the body first)
 *                       ► BODY … ► whole ► ANSWER ► SENDING ► end
 *
 * After `whole`, the application may respond from any thread, before or after the server's thread has suspended the
 * connection. To settle that race, both threads atomically change `handover`. The one that finds HANDED came first, and
 * must not touch the exchange again. The other resumes the connection. Only libmicrohttpd's thread queues the response,
 * so the application's thread calls nothing in the library but MHD_resume_connection(). The pieces of a streamed body
 * are passed in the same way; see stream.c.
 */
#include "internal.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"

#include <assert.h>

static_assert(offsetof(struct evd_http_private, shown) == 0, "the one is found from the other");

static const struct evd_http_private *private_of(const struct evd_http_exchange *shown) {
    return (const struct evd_http_private *)shown;
}

bool evd_http_within_arena(struct evd_arena *arena, void (*step)(void *), void *argument) {
    jmp_buf escape;
    arena->escape = &escape;
    if (setjmp(escape) == 0) {
        step(argument);
        arena->escape = NULL;
        return true;
    }
    arena->escape = NULL;
    return false;
}

static void keep_target(void *self) {
    struct evd_http_private *exchange = self;
    exchange->raw = evd_text_copy(&exchange->shown.arena, exchange->raw);
}

/* libmicrohttpd 0.9.75 stalls when the query parameters exhaust the connection's memory, and no response can be queued
 * this early. Such a request is far over the limit, so its connection is closed. */
static bool would_stall_parser(struct evd_text target) {
    size_t separators = 0;
    for (size_t i = 0; i < target.size_bytes; i++)
        separators += target.bytes[i] == '&';
    return MHD_VERSION < 0x01000000 && separators > 4 * EVD_LIMIT_QUERY_PARAMETERS;
}

void *evd_http_exchange_begin(void *self, const char *uri, struct MHD_Connection *mhd) {
    struct evd_http_server *server = self;
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(mhd, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
    struct evd_http_connection *connection = info == NULL ? NULL : info->socket_context;
    if (connection != NULL && would_stall_parser(evd_text_from(uri))) {
        evd_http_connection_cut(connection);
        return NULL;
    }
    struct evd_http_private *exchange = connection == NULL ? NULL : calloc(1, sizeof *exchange);
    if (exchange == NULL) return NULL;
    exchange->connection = connection;
    exchange->mhd = mhd;
    exchange->arrived_us = evd_clock_monotonic_us(server->options.clock);
    exchange->raw = evd_text_from(uri);
    exchange->raw_bytes = exchange->raw.size_bytes;
    exchange->shown.server = server;
    exchange->shown.peer = evd_text_from(connection->peer);
    exchange->shown.peer_uid = connection->peer_uid;
    atomic_init(&exchange->handover, EVD_HANDED);
    evd_arena_init(&exchange->shown.arena, server->options.arena_cap_bytes);
    exchange->account.budget = server->options.budget;
    exchange->shown.arena.account = exchange->body.account = exchange->buffered.account = &exchange->account;
    bool kept =
        exchange->raw_bytes <= EVD_TARGET_BYTES && evd_http_within_arena(&exchange->shown.arena, keep_target, exchange);
    if (!kept) exchange->raw = (struct evd_text){NULL, 0};
    exchange->body.spool = exchange->buffered.spool = server->options.spool;
    evd_http_connection_moves(server, connection, exchange->arrived_us, 0);
    return exchange;
}

/* The arguments of an application's callback, for running it through evd_http_within_arena. */
struct asking {
    struct evd_http_private *exchange;
    struct evd_guard_refusal refusal;
    struct evd_http_response answer;
    size_t limit_bytes;
    bool answered;
};

static void ask_refusal(void *self) {
    struct asking *asking = self;
    const struct evd_http_application *application = &asking->exchange->shown.server->options.application;
    application->refuse(application->self, &asking->exchange->shown, asking->refusal.status, asking->refusal.what,
                        &asking->answer);
}

static void ask_head(void *self) {
    struct asking *asking = self;
    const struct evd_http_application *application = &asking->exchange->shown.server->options.application;
    asking->answered =
        application->head(application->self, &asking->exchange->shown, &asking->limit_bytes, &asking->answer);
}

/* Responds before the request body has been read. The library then closes the connection. */
static enum MHD_Result answer_now(struct evd_http_private *exchange, const struct evd_http_response *answer) {
    exchange->answer = *answer;
    exchange->answer.close = true;
    exchange->unread = true;
    exchange->shown.status = answer->status;
    return evd_http_respond(exchange);
}

static struct evd_http_response render_refusal(struct evd_http_private *exchange, struct evd_guard_refusal refusal) {
    struct asking asking = {.exchange = exchange, .refusal = refusal, .answer = {.status = refusal.status}};
    if (evd_http_within_arena(&exchange->shown.arena, ask_refusal, &asking)) return asking.answer;
    return (struct evd_http_response){.status = refusal.status};
}

enum MHD_Result evd_http_exchange_refuse(struct evd_http_private *exchange, struct evd_guard_refusal refusal) {
    struct evd_http_response response = render_refusal(exchange, refusal);
    return answer_now(exchange, &response);
}

/* Sends the response that the `head` callback gave. The connection stays open if the unread body is empty or small. */
static enum MHD_Result answer_from_head(struct evd_http_private *exchange, const struct evd_http_response *answer) {
    bool waits = evd_http_exchange_header(&exchange->shown, "Expect").bytes != NULL;
    size_t rest_bytes = exchange->shown.content_length;
    if (exchange->shown.is_chunked || rest_bytes > EVD_HTTP_DISCARD_BYTES || (rest_bytes > 0 && waits))
        return answer_now(exchange, answer);
    exchange->answer = *answer;
    exchange->shown.status = answer->status;
    exchange->step = EVD_STEP_DISCARD;
    return MHD_YES;
}

static struct evd_guard_refusal too_large(struct evd_http_private *exchange) {
    size_t limit = exchange->body_limit_bytes;
    if (limit == 0) return (struct evd_guard_refusal){413, "This request takes no body: the limit is 0 bytes."};
    bool in_mib = limit % EVD_MIB == 0;
    (void)snprintf(exchange->too_large, sizeof exchange->too_large, "The request body exceeds the limit of %zu %s.",
                   in_mib ? limit / EVD_MIB : limit, in_mib ? "MiB" : "bytes");
    return (struct evd_guard_refusal){413, exchange->too_large};
}

static enum MHD_Result expect_body(struct evd_http_private *exchange) {
    struct evd_guard_refusal refusal = evd_http_body_reserve(&exchange->body, exchange->shown.content_length);
    if (refusal.status != 0) return evd_http_exchange_refuse(exchange, refusal);
    exchange->step = EVD_STEP_BODY;
    return MHD_YES;
}

/* After a suspension the library repeats its call about the head, so a response can still precede `100 Continue`. */
static enum MHD_Result end_precheck(struct evd_http_private *exchange) {
    struct evd_http_server *server = exchange->shown.server;
    if (exchange->shown.status != 0) return answer_now(exchange, &exchange->answer);
    atomic_store(&exchange->handover, EVD_HANDED);
    evd_http_connection_moves(server, exchange->connection, evd_clock_monotonic_us(server->options.clock),
                              exchange->shown.content_length);
    return expect_body(exchange);
}

static enum MHD_Result begin_precheck(struct evd_http_private *exchange) {
    const struct evd_http_application *application = &exchange->shown.server->options.application;
    exchange->step = EVD_STEP_PRECHECK;
    evd_http_connection_parked(exchange->connection);
    application->precheck(application->self, &exchange->shown);
    if (evd_http_exchange_is_answered(exchange)) return end_precheck(exchange);
    evd_http_exchange_park(exchange);
    return MHD_YES;
}

static enum MHD_Result show_head(struct evd_http_private *exchange) {
    struct asking asking = {.exchange = exchange};
    struct evd_arena *arena = &exchange->shown.arena;
    if (!evd_http_within_arena(arena, ask_head, &asking))
        return evd_http_exchange_refuse(exchange, EVD_GUARD_NO_MEMORY);
    if (asking.answered) return answer_from_head(exchange, &asking.answer);
    exchange->body_limit_bytes = asking.limit_bytes;
    if (exchange->shown.content_length > asking.limit_bytes)
        return evd_http_exchange_refuse(exchange, too_large(exchange));
    return exchange->shown.needs_precheck ? begin_precheck(exchange) : expect_body(exchange);
}

static enum MHD_Result take_head(struct evd_http_server *server, struct evd_http_private *exchange, const char *method,
                                 const char *version) {
    exchange->shown.begun_us = evd_clock_monotonic_us(server->options.clock);
    exchange->counted = true;
    atomic_fetch_add(&server->in_flight, 1); /* before `closing` is read: see drain in server.c */
    struct evd_guard_refusal refusal = evd_http_head_take(exchange, method, version);
    if (refusal.status == 0 && atomic_load(&server->closing))
        refusal = (struct evd_guard_refusal){503, "The server is shutting down."};
    if (refusal.status != 0) return evd_http_exchange_refuse(exchange, refusal);
    evd_http_connection_moves(server, exchange->connection, exchange->arrived_us, exchange->shown.content_length);
    return show_head(exchange);
}

bool evd_http_exchange_is_answered(struct evd_http_private *exchange) {
    return atomic_load_explicit(&exchange->handover, memory_order_acquire) == EVD_ANSWERED;
}

void evd_http_exchange_park(struct evd_http_private *exchange) {
    int expected = EVD_HANDED;
    MHD_suspend_connection(exchange->mhd);
    bool parked = atomic_compare_exchange_strong(&exchange->handover, &expected, EVD_PARKED);
    if (!parked) MHD_resume_connection(exchange->mhd); /* the response came meanwhile; the library calls back at once */
}

void evd_http_exchange_hand_back(struct evd_http_private *exchange) {
    int before = atomic_exchange(&exchange->handover, EVD_ANSWERED);
    assert(before != EVD_ANSWERED);
    if (before == EVD_PARKED) MHD_resume_connection(exchange->mhd);
}

static enum MHD_Result respond_or_buffer(struct evd_http_private *exchange) {
    bool buffers = exchange->answer.streamed && exchange->answer.stream_bytes == 0 &&
                   (exchange->answer.is_spooled || exchange->shown.is_old) && exchange->shown.method != EVD_HTTP_HEAD;
    if (!buffers) return evd_http_respond(exchange);
    exchange->step = EVD_STEP_BUFFER;
    exchange->buffered.may_replace_disk = true;
    exchange->piece = exchange->answer.body;
    evd_http_connection_streams(exchange->connection);
    return evd_http_stream_buffer(exchange);
}

static enum MHD_Result hand_over(struct evd_http_server *server, struct evd_http_private *exchange) {
    exchange->step = EVD_STEP_ANSWER;
    exchange->shown.body = (struct evd_text){exchange->body.bytes, exchange->body.size_bytes};
    exchange->shown.body_is_mapped = exchange->body.spooled.bytes != NULL;
    evd_http_connection_parked(exchange->connection);
    server->options.application.whole(server->options.application.self, &exchange->shown);
    if (evd_http_exchange_is_answered(exchange)) return respond_or_buffer(exchange);
    evd_http_exchange_park(exchange);
    return MHD_YES;
}

/* The library cannot respond in mid-upload. After a refusal the rest is discarded, and does not extend the deadline. */
static void append_to_body(struct evd_http_server *server, struct evd_http_private *exchange, struct evd_text data) {
    bool fits = data.size_bytes <= exchange->body_limit_bytes - exchange->body.size_bytes;
    struct evd_guard_refusal refusal = fits ? evd_http_body_append(&exchange->body, data) : too_large(exchange);
    if (refusal.status != 0) {
        evd_http_body_done(&exchange->body);
        exchange->answer = render_refusal(exchange, refusal);
        exchange->answer.close = true;
        exchange->shown.status = exchange->answer.status;
        exchange->step = EVD_STEP_DISCARD;
    } else if (exchange->shown.is_chunked) {
        evd_http_connection_moves(server, exchange->connection, exchange->arrived_us, exchange->body.size_bytes);
    }
}

static enum MHD_Result take_piece(struct evd_http_server *server, struct evd_http_private *exchange, const char *piece,
                                  size_t *piece_bytes) {
    bool more = *piece_bytes > 0;
    if (more && exchange->step == EVD_STEP_BODY)
        append_to_body(server, exchange, (struct evd_text){piece, *piece_bytes});
    *piece_bytes = 0;
    if (more) return MHD_YES;
    if (exchange->step == EVD_STEP_DISCARD) return evd_http_respond(exchange);
    if (!exchange->shown.is_chunked && exchange->body.size_bytes != exchange->shown.content_length) return MHD_NO;
    return hand_over(server, exchange);
}

enum MHD_Result evd_http_exchange_proceed(void *self, struct MHD_Connection *mhd, const char *url, const char *method,
                                          const char *version, const char *piece, size_t *piece_bytes, void **context) {
    struct evd_http_private *exchange = *context;
    (void)mhd;
    (void)url; /* decoded by the library; the guard decodes its own */
    if (exchange == NULL) return MHD_NO;
    switch (exchange->step) {
    case EVD_STEP_HEAD: return take_head(self, exchange, method, version);
    case EVD_STEP_PRECHECK: return evd_http_exchange_is_answered(exchange) ? end_precheck(exchange) : MHD_YES;
    case EVD_STEP_BODY:
    case EVD_STEP_DISCARD: return take_piece(self, exchange, piece, piece_bytes);
    case EVD_STEP_ANSWER: return evd_http_exchange_is_answered(exchange) ? respond_or_buffer(exchange) : MHD_YES;
    case EVD_STEP_BUFFER: return evd_http_exchange_is_answered(exchange) ? evd_http_stream_buffer(exchange) : MHD_YES;
    case EVD_STEP_SENDING: return MHD_YES;
    }
    return MHD_NO;
}

void evd_http_exchange_answer(struct evd_http_exchange *shown, const struct evd_http_response *response) {
    struct evd_http_private *exchange = (struct evd_http_private *)shown;
    assert(!evd_http_exchange_is_answered(exchange));
    shown->status = response->status;
    exchange->answer = *response;
    evd_http_exchange_hand_back(exchange);
}

void evd_http_exchange_accept_body(struct evd_http_exchange *shown) {
    struct evd_http_private *exchange = (struct evd_http_private *)shown;
    assert(exchange->step == EVD_STEP_PRECHECK);
    evd_http_exchange_hand_back(exchange);
}

void evd_http_exchange_forget_body(struct evd_http_exchange *shown) {
    struct evd_http_private *exchange = (struct evd_http_private *)shown;
    shown->body = (struct evd_text){NULL, 0};
    shown->body_is_mapped = false;
    evd_http_body_done(&exchange->body);
}

static void uncount(struct evd_http_server *server) {
    bool last = atomic_fetch_sub(&server->in_flight, 1) == 1;
    if (!last || !atomic_load(&server->closing)) return;
    pthread_mutex_lock(&server->mutex);
    pthread_cond_broadcast(&server->drained);
    pthread_mutex_unlock(&server->mutex);
}

/* Drops a reference, and frees the exchange if it was the last. True: the caller must then decrement in_flight. */
static bool unref(struct evd_http_private *exchange) {
    const struct evd_http_application *application = &exchange->shown.server->options.application;
    if (atomic_fetch_sub(&exchange->holds, 1) > 0) return false;
    bool counted = exchange->counted;
    if (counted) application->ended(application->self, &exchange->shown, exchange->sent);
    evd_http_body_done(&exchange->body);
    evd_http_body_done(&exchange->buffered);
    evd_arena_done(&exchange->shown.arena);
    assert(exchange->account.held_bytes == 0); /* the application has ended its arenas too */
    free(exchange);
    return counted;
}

void evd_http_exchange_hold(struct evd_http_exchange *shown) {
    atomic_fetch_add(&((struct evd_http_private *)shown)->holds, 1);
}

/* evd_http_server_close does not join this thread. Holding the mutex keeps it from freeing the server as soon as
 * in_flight is 0. */
void evd_http_exchange_release(struct evd_http_exchange *shown) {
    struct evd_http_server *server = shown->server;
    if (!unref((struct evd_http_private *)shown)) return;
    pthread_mutex_lock(&server->mutex);
    atomic_fetch_sub(&server->in_flight, 1);
    pthread_cond_broadcast(&server->drained);
    pthread_mutex_unlock(&server->mutex);
}

void evd_http_exchange_end(void *self, struct MHD_Connection *mhd, void **context,
                           enum MHD_RequestTerminationCode why) {
    struct evd_http_server *server = self;
    struct evd_http_private *exchange = *context;
    (void)mhd;
    if (exchange == NULL) return;
    *context = NULL;
    exchange->sent = why == MHD_REQUEST_TERMINATED_COMPLETED_OK && exchange->step == EVD_STEP_SENDING;
    evd_http_connection_idle(server, exchange->connection);
    if (exchange->sent && exchange->unread) evd_http_linger(server, exchange->connection->fd);
    if (unref(exchange)) uncount(server);
}

struct evd_text evd_http_exchange_header(const struct evd_http_exchange *shown, const char *name) {
    const struct evd_http_private *exchange = private_of(shown);
    struct evd_text wanted = evd_text_from(name);
    for (size_t i = 0; i < exchange->field_count; i++)
        if (evd_text_equal_ignoring_case(exchange->fields[i].name, wanted)) return exchange->fields[i].value;
    return (struct evd_text){NULL, 0};
}

size_t evd_http_exchange_header_count(const struct evd_http_exchange *shown, const char *name) {
    const struct evd_http_private *exchange = private_of(shown);
    struct evd_text wanted = evd_text_from(name);
    size_t count = 0;
    for (size_t i = 0; i < exchange->field_count; i++)
        count += evd_text_equal_ignoring_case(exchange->fields[i].name, wanted);
    return count;
}

static bool is_among(struct evd_text text, const char *const *names, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (evd_text_equal(text, evd_text_from(names[i]))) return true;
    return false;
}

struct evd_text evd_http_exchange_query_beyond(const struct evd_http_exchange *shown, const char *const *names,
                                               size_t count) {
    const struct evd_target *target = &private_of(shown)->target;
    for (size_t i = 0; i < target->parameter_count; i++)
        if (!is_among(target->parameters[i].name, names, count)) return target->parameters[i].name;
    return (struct evd_text){NULL, 0};
}

size_t evd_http_exchange_queries(const struct evd_http_exchange *shown, const char *name, struct evd_text *ret_values,
                                 size_t most) {
    const struct evd_target *target = &private_of(shown)->target;
    struct evd_text wanted = evd_text_from(name);
    size_t count = 0;
    for (size_t i = 0; i < target->parameter_count; i++) {
        if (!evd_text_equal(target->parameters[i].name, wanted)) continue;
        if (count < most) ret_values[count] = target->parameters[i].value;
        count++;
    }
    return count;
}

struct evd_text evd_http_exchange_query(const struct evd_http_exchange *shown, const char *name) {
    const struct evd_target *target = &private_of(shown)->target;
    struct evd_text wanted = evd_text_from(name);
    for (size_t i = 0; i < target->parameter_count; i++)
        if (evd_text_equal(target->parameters[i].name, wanted)) return target->parameters[i].value;
    return (struct evd_text){NULL, 0};
}
