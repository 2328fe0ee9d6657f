/*
 * Streamed views. The call runs once for each piece of the body, after the previous piece was sent.
 *
 *   run ► refused, or the end before any piece was sent: an ordinary response
 *       ► an empty piece: run again
 *       ► a piece: the response begins ► `more` ► run ► a piece … ► the last piece
 *                                                     ► refused: the response is truncated
 *
 * Some proxies end a truncated response as if it were complete, and half a CSV file looks like a whole one. So the
 * server spools the pieces and sends them with their length, and a refusal of any run is an ordinary problem. Only
 * archives are sent as they are made: with full texts they can exceed the spool, and a truncated one does not open. A
 * client that wants to know at once asks for the end mark.
 *
 * The request counts against its caller's concurrency limit from the first run to the last. Its metrics are recorded by
 * the last or refused run, or when the exchange ends if the client has left.
 */
#include "edge_private.h"

#include "evidenced/base/budget.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/clock.h"
#include "evidenced/runtime/runtime.h"

static void run_again(struct evd_task *task) {
    struct evd_edge_request *request =
        (struct evd_edge_request *)((char *)task - offsetof(struct evd_edge_request, task));
    struct evd_edge *edge = request->edge;
    if (request->call.command->endless && !evd_edge_endless_continues(request)) {
        evd_http_exchange_give(request->exchange, EVD_TEXT(""), true);
        return;
    }
    request->call.deadline_ms = evd_clock_monotonic_ms(edge->options.clock) + edge->options.deadline_ms;
    evd_runtime_run_again(atomic_load(&edge->runtime), &request->call);
}

static struct evd_text end_mark_after(struct evd_edge_request *request, size_t size_bytes) {
    evd_end_mark_format(size_bytes, request->end_mark);
    return (struct evd_text){request->end_mark, EVD_END_MARK_BYTES};
}

static bool is_spooled(const struct evd_call *call) {
    const char *type = evd_edge_content_type(call->command);
    const bool is_archive = strcmp(type, "application/zip") == 0 || strcmp(type, "application/octet-stream") == 0;
    return !is_archive && !call->command->endless && call->download == NULL; /* a stored file's length is known */
}

/* Ranges get no end mark, because they state their size. Nor do immutable responses, which a cache could give to a
 * client that did not ask for the mark. */
struct evd_edge_reply *evd_edge_mark_end(struct evd_edge_request *request, struct evd_edge_reply *reply) {
    const struct evd_command *command = request->call.command;
    struct evd_http_response *response = &reply->response;
    response->states_length = response->status < 300 && (command->streamed || command->content_type != NULL);
    const bool wants_mark =
        !command->endless && !command->immutable && evd_edge_prefers(request, EVD_TEXT(EVD_END_MARK_PREFERENCE));
    if (wants_mark && response->status == 304) response->unsent_bytes += EVD_END_MARK_BYTES;
    request->has_end_mark = wants_mark && response->status == 200;
    if (!request->has_end_mark) return reply;
    evd_edge_reply_header(reply, "Preference-Applied", EVD_TEXT(EVD_END_MARK_PREFERENCE));
    if (response->stream_bytes > 0) response->stream_bytes += EVD_END_MARK_BYTES;
    if (request->call.stream.more) return reply;
    struct evd_buffer body;
    request->exchange->arena.cap_bytes += response->body.size_bytes;
    evd_buffer_init(&body, &request->exchange->arena, response->body.size_bytes + EVD_END_MARK_BYTES);
    evd_buffer_add_text(&body, response->body);
    evd_buffer_add_text(&body, end_mark_after(request, response->body.size_bytes));
    request->call.receipt = response->body = evd_buffer_text(&body);
    evd_arena_done(&request->call.attempt_arena);
    return reply;
}

void evd_edge_stream_more(struct evd_edge_request *request) {
    if (request->has_end_mark && !request->call.stream.more) {
        evd_http_exchange_give(request->exchange, end_mark_after(request, request->body_bytes), true);
        return;
    }
    request->task.run = run_again;
    if (request->call.command->endless)
        evd_edge_endless_pause(request);
    else
        evd_runtime_go_on(atomic_load(&request->edge->runtime), &request->task);
}

struct beginning {
    struct evd_edge_request *request;
    struct evd_edge_reply *reply;
};

static void make_head(void *self) {
    struct beginning *beginning = self;
    if (beginning->request->call.download != NULL) {
        beginning->reply = evd_edge_mark_end(beginning->request, evd_edge_download_reply(beginning->request));
        return;
    }
    beginning->reply = evd_edge_mark_end(beginning->request, evd_edge_reply_new(beginning->request, 200));
    evd_edge_reply_header(beginning->reply, "Cache-Control", EVD_TEXT("no-store"));
    evd_edge_consistency_headers(beginning->request, beginning->reply);
    evd_edge_attachment_headers(beginning->request, beginning->reply);
    if (beginning->request->call.command->endless)
        evd_edge_reply_header(beginning->reply, "X-Accel-Buffering", EVD_TEXT("no"));
}

static struct evd_edge_reply *no_memory(struct evd_edge_request *request) {
    return evd_edge_problem_of(request, EVD_OUT_OF_MEMORY);
}

static void begin(struct evd_edge_request *request) {
    struct beginning beginning = {.request = request};
    if (!evd_edge_within(&request->exchange->arena, make_head, &beginning)) {
        evd_edge_leave_with(request, no_memory);
        return;
    }
    struct evd_http_response response = beginning.reply->response;
    if (response.content_type == NULL) response.content_type = evd_edge_content_type(request->call.command);
    response.body = request->call.receipt;
    response.streamed = true;
    response.is_spooled = request->is_spooled = is_spooled(&request->call);
    request->streams = true;
    request->exchange->arena.account->is_admitted = true; /* from here on, a refusal could only truncate the response */
    request->body_bytes = response.body.size_bytes;
    /* Record now, so that the stream's lifetime does not count as latency. */
    if (request->call.command->endless) evd_edge_record_metrics(request);
    evd_http_exchange_answer(request->exchange, &response);
}

static void go_on(struct evd_edge_request *request) {
    const struct evd_call *call = &request->call;
    bool refused = call->outcome.code != EVD_OK, last = !refused && !call->stream.more;
    if (!refused) request->body_bytes += call->receipt.size_bytes;
    request->is_cut = refused;
    if (refused || last) {
        evd_edge_leave_unless_large(request);
        if (!request->has_recorded_metrics) evd_edge_record_metrics(request);
    }
    if (refused)
        evd_http_exchange_cut(request->exchange);
    else
        evd_http_exchange_give(request->exchange, call->receipt, last && !request->has_end_mark);
}

void evd_edge_stream_run_done(struct evd_edge_request *request) {
    const struct evd_call *call = &request->call;
    bool more = call->outcome.code == EVD_OK && call->stream.more;
    if (request->streams) {
        go_on(request);
    } else if (!more || (call->download != NULL && evd_edge_is_cached(request, call->download->etag))) {
        evd_edge_leave_with(request, evd_edge_call_reply);
    } else if (call->receipt.size_bytes == 0) {
        evd_edge_stream_more(request);
    } else {
        begin(request);
    }
}
