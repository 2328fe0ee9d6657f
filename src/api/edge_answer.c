#include "edge_private.h"

#include "evidenced/api/problem.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/sha256.h"
#include "evidenced/runtime/level.h"

#include <assert.h>
#include <inttypes.h>

enum { ETAG_BYTES = 16, PROBLEM_BYTES = 1024 };

bool evd_edge_within(struct evd_arena *arena, void (*step)(void *), void *argument) {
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

void evd_edge_reply_header(struct evd_edge_reply *reply, const char *name, struct evd_text value) {
    assert(reply->response.header_count < EVD_EDGE_HEADERS);
    reply->headers[reply->response.header_count++] = (struct evd_http_header){name, value};
}

struct evd_arena *evd_edge_reply_arena(struct evd_edge_request *request) {
    return request->is_overdue ? &request->overdue_arena : &request->exchange->arena;
}

static struct evd_text number_text(struct evd_edge_request *request, unsigned number) {
    return evd_text_print(evd_edge_reply_arena(request), "%u", number);
}

struct evd_edge_reply *evd_edge_reply_new(struct evd_edge_request *request, unsigned status) {
    struct evd_edge_reply *reply = EVD_NEW(evd_edge_reply_arena(request), struct evd_edge_reply);
    reply->response = (struct evd_http_response){.status = status, .headers = reply->headers};
    evd_edge_cors(request, reply);
    const struct evd_runtime *runtime = request->edge->runtime;
    if (runtime == NULL) return reply;
    evd_edge_reply_header(reply, "Store-Level", number_text(request, (unsigned)evd_runtime_level(runtime)));
    evd_edge_reply_header(reply, "Supported-Level", number_text(request, EVD_RECORDS_LEVEL));
    return reply;
}

struct evd_edge_reply *evd_edge_reply_unless_cached(struct evd_edge_request *request, unsigned status,
                                                    struct evd_text etag, uint64_t size_bytes) {
    const bool is_cached = evd_edge_is_cached(request, etag);
    struct evd_edge_reply *reply = evd_edge_reply_new(request, is_cached ? 304 : status);
    evd_edge_reply_header(reply, "ETag", etag);
    if (is_cached) reply->response.unsent_bytes = size_bytes;
    return reply;
}

/* The outcome's default message says that nothing was saved, which misleads a caller who only asked for a check. */
static struct evd_outcome worded_for(const struct evd_command *command, struct evd_outcome outcome) {
    const bool is_view = command != NULL && command->commit == EVD_COMMIT_READ;
    if (is_view && outcome.code == EVD_VALIDATION_FAILED && outcome.detail.bytes == NULL)
        outcome.detail = EVD_TEXT("Some values are not valid.");
    return outcome;
}

struct evd_edge_reply *evd_edge_problem(struct evd_edge_request *request, const struct evd_outcome *outcome,
                                        unsigned status) {
    struct evd_http_exchange *exchange = request->exchange;
    struct evd_buffer body;
    struct evd_problem problem = {.outcome = worded_for(request->call.command, *outcome),
                                  .status = status == 0 ? evd_outcome_entry_of(outcome->code)->status : status,
                                  .request_id = exchange->request_id};
    if (!evd_uuid_is_nil(request->call.command_id)) problem.command_id = &request->call.command_id;
    evd_buffer_init(&body, evd_edge_reply_arena(request), PROBLEM_BYTES);
    evd_problem_render(&problem, &body);
    struct evd_edge_reply *reply = evd_edge_reply_new(request, problem.status);
    unsigned seconds = evd_problem_retry_after(outcome);
    if (seconds > 0) evd_edge_reply_header(reply, "Retry-After", number_text(request, seconds));
    evd_edge_reply_header(reply, "Cache-Control", EVD_TEXT("no-store"));
    reply->response.content_type = EVD_PROBLEM_CONTENT_TYPE;
    reply->response.body = evd_buffer_text(&body);
    request->outcome = outcome->code;
    return reply;
}

struct evd_edge_reply *evd_edge_problem_of(struct evd_edge_request *request, enum evd_outcome_code code) {
    struct evd_outcome outcome = evd_outcome_of(code);
    return evd_edge_problem(request, &outcome, 0);
}

struct evd_edge_reply *evd_edge_malformed(struct evd_edge_request *request, struct evd_text detail,
                                          struct evd_text members) {
    struct evd_outcome outcome = evd_misuse(detail, members);
    return evd_edge_problem(request, &outcome, 0);
}

/* RFC 6750 §3: the challenge has no error code if the request had no token. */
struct evd_edge_reply *evd_edge_unauthenticated(struct evd_edge_request *request, const char *why) {
    struct evd_arena *arena = &request->exchange->arena;
    struct evd_outcome outcome = evd_outcome_of(EVD_UNAUTHENTICATED);
    struct evd_text challenge = EVD_TEXT("Bearer realm=\"evidenced\"");
    if (why != NULL) {
        outcome.detail = evd_text_print(arena, "A valid bearer token is needed: %s.", why);
        challenge =
            evd_text_print(arena, "Bearer realm=\"evidenced\", error=\"invalid_token\", error_description=\"%s\"", why);
    }
    struct evd_edge_reply *reply = evd_edge_problem(request, &outcome, 0);
    evd_edge_reply_header(reply, "WWW-Authenticate", challenge);
    return reply;
}

/* An ETag made of the first half of the body's SHA-256, in quotes. */
static struct evd_text digest_etag(struct evd_edge_request *request, struct evd_text body) {
    struct evd_sha256 digest = evd_sha256_of(body.bytes, body.size_bytes);
    char *text = evd_arena_alloc(&request->exchange->arena, 2 * ETAG_BYTES + 3);
    text[0] = '"';
    for (size_t i = 0; i < ETAG_BYTES; i++)
        (void)snprintf(text + 1 + 2 * i, 3, "%02x", digest.bytes[i]);
    text[1 + 2 * ETAG_BYTES] = '"';
    return (struct evd_text){text, 2 * ETAG_BYTES + 2};
}

/* Weak comparison, RFC 9110 §13.1.2: an entry may carry `W/`. */
bool evd_edge_is_cached(const struct evd_edge_request *request, struct evd_text etag) {
    struct evd_text list = evd_http_exchange_header(request->exchange, "If-None-Match");
    while (list.size_bytes > 0) {
        const char *comma = memchr(list.bytes, ',', list.size_bytes);
        size_t size_bytes = comma == NULL ? list.size_bytes : (size_t)(comma - list.bytes);
        struct evd_text entry = evd_text_trim((struct evd_text){list.bytes, size_bytes});
        if (evd_text_starts_with(entry, EVD_TEXT("W/")))
            entry = (struct evd_text){entry.bytes + 2, entry.size_bytes - 2};
        if (evd_text_equal(entry, etag) || evd_text_equal(entry, EVD_TEXT("*"))) return true;
        if (comma == NULL) return false;
        list = (struct evd_text){comma + 1, list.size_bytes - size_bytes - 1};
    }
    return false;
}

/* The ETag that the command set, or else for a view a digest of the body. Bytes NULL: there is none. */
static struct evd_text etag_of(struct evd_edge_request *request) {
    const struct evd_call *call = &request->call;
    if (call->command->conditional && call->etag > 0)
        return evd_text_print(&request->exchange->arena, "\"%" PRId64 "\"", call->etag);
    if (call->command->commit == EVD_COMMIT_READ) return digest_etag(request, call->receipt);
    return (struct evd_text){NULL, 0};
}

void evd_edge_consistency_headers(struct evd_edge_request *request, struct evd_edge_reply *reply) {
    const struct evd_call *call = &request->call;
    const char *consistency = call->command->consistency != NULL ? call->command->consistency : "authoritative";
    if (call->cut.stamp != 0) {
        char *as_of = evd_arena_alloc(&request->exchange->arena, EVD_TIME_TEXT_BYTES + 1);
        evd_time_format(evd_stamp_ms(call->cut.stamp), as_of);
        evd_edge_reply_header(reply, "As-Of", evd_text_from(as_of));
        consistency = call->cut.is_sealed ? "cut" : "unsealed-cut";
    }
    if (call->cut.withholds_votes && call->cut.withholds_answers)
        evd_edge_reply_header(reply, "Withheld", EVD_TEXT("blindedVotes, blindedAnswers"));
    else if (call->cut.withholds_votes || call->cut.withholds_answers)
        evd_edge_reply_header(reply, "Withheld",
                              evd_text_from(call->cut.withholds_votes ? "blindedVotes" : "blindedAnswers"));
    evd_edge_reply_header(reply, "Read-Consistency", evd_text_from(consistency));
}

void evd_edge_attachment_headers(const struct evd_edge_request *request, struct evd_edge_reply *reply) {
    const struct evd_text type = evd_text_from(evd_edge_content_type(request->call.command));
    if (!evd_text_starts_with(type, EVD_TEXT("text/html"))) return;
    evd_edge_reply_header(reply, "Content-Disposition", EVD_TEXT("attachment"));
    evd_edge_reply_header(reply, "X-Content-Type-Options", EVD_TEXT("nosniff"));
    evd_edge_reply_header(reply, "Content-Security-Policy", EVD_TEXT("default-src 'none'; sandbox"));
}

static struct evd_edge_reply *view_reply(struct evd_edge_request *request) {
    const struct evd_call *call = &request->call;
    struct evd_edge_reply *reply =
        evd_edge_reply_unless_cached(request, 200, etag_of(request), call->receipt.size_bytes);
    evd_edge_reply_header(reply, "Cache-Control",
                          call->command->immutable ? EVD_TEXT("private, immutable, max-age=31536000")
                                                   : EVD_TEXT("no-store"));
    if (call->progress == EVD_PROGRESS_UNDER_WAY) evd_edge_reply_header(reply, "Retry-After", EVD_TEXT("1"));
    evd_edge_consistency_headers(request, reply);
    if (reply->response.status == 304) return reply;
    evd_edge_attachment_headers(request, reply);
    reply->response.body = call->receipt;
    return reply;
}

static struct evd_edge_reply *receipt_reply(struct evd_edge_request *request) {
    bool begins = request->call.command->commit == EVD_COMMIT_OPERATION;
    struct evd_edge_reply *reply = evd_edge_reply_new(request, begins ? 202 : 200);
    struct evd_text etag = etag_of(request);
    evd_edge_reply_header(reply, "Cache-Control", EVD_TEXT("no-store"));
    if (etag.bytes != NULL) evd_edge_reply_header(reply, "ETag", etag);
    if (request->call.replayed) evd_edge_reply_header(reply, "Idempotency-Replayed", EVD_TEXT("true"));
    if (begins) evd_edge_operation_headers(request, reply);
    reply->response.body = request->call.receipt;
    return reply;
}

const char *evd_edge_content_type(const struct evd_command *command) {
    return command->content_type == NULL ? "application/json" : command->content_type;
}

struct evd_edge_reply *evd_edge_call_reply(struct evd_edge_request *request) {
    const struct evd_call *call = &request->call;
    if (call->outcome.code == EVD_UNAUTHENTICATED && !evd_uuid_is_nil(call->personal_token))
        return evd_edge_unauthenticated(request, "the personal token has expired or was revoked");
    if (call->outcome.code == EVD_UNAUTHENTICATED) {
        struct evd_edge_reply *refusal = evd_edge_problem(request, &call->outcome, 0);
        evd_edge_reply_header(refusal, "WWW-Authenticate", EVD_TEXT("Bearer realm=\"evidenced\""));
        return refusal;
    }
    if (call->download != NULL) return evd_edge_mark_end(request, evd_edge_download_reply(request));
    if (call->outcome.code != EVD_OK) return evd_edge_problem(request, &call->outcome, 0);
    bool is_view = call->command->commit == EVD_COMMIT_READ;
    struct evd_edge_reply *reply = is_view ? view_reply(request) : receipt_reply(request);
    reply->response.content_type = evd_edge_content_type(call->command);
    return is_view ? evd_edge_mark_end(request, reply) : reply;
}

void evd_edge_record_metrics(struct evd_edge_request *request) {
    const struct evd_call *call = &request->call;
    struct evd_figures *figures = request->edge->options.figures;
    request->has_recorded_metrics = true;
    request->answered_us = evd_clock_monotonic_us(request->edge->options.clock);
    int64_t duration_us = request->answered_us - request->exchange->begun_us;
    if (request->is_page) return; /* probes would distort the clients' latency metrics */
    evd_figures_request(figures, request->command, request->outcome, duration_us);
    if (call->command != NULL)
        evd_figures_retries(figures, request->command, call->attempts_charged, call->attempts_free);
    if (call->command != NULL && request->outcome == EVD_OK && !call->replayed)
        evd_figures_readings(figures, call->effects.answered_readings, call->effects.failed_readings);
}

void evd_edge_out_of_memory(struct evd_edge_request *request, struct evd_http_response *ret_response) {
    static const struct evd_http_header retry = {"Retry-After", EVD_TEXT_INIT("1")};
    *ret_response = (struct evd_http_response){.status = 503,
                                               .headers = &retry,
                                               .header_count = 1,
                                               .content_type = EVD_PROBLEM_CONTENT_TYPE,
                                               .body = evd_problem_out_of_memory()};
    request->outcome = EVD_OUT_OF_MEMORY;
}
