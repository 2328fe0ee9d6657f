/*
 * `Prefer: wait=N`. A request that began an operation, or read one, waits without a worker until the operation settles
 * or N seconds pass. The response then has the operation's current status. If a command's operation was refused,
 * the response is that refusal as a 409 problem. A read has succeeded in any case, so it gets the problem only on
 * request.
 *
 * A look is a read of that status: the GET of the operation's URL, run for the same caller.
 *
 *   done ► register ► look ─ settled, or refused for good ───► respond
 *             ▲        │ not yet                                  ▲
 *             │        ▼                                          │
 *             │     (parked) ► the wait is over ► look once more ─┘
 *             │        │
 *             └────────┘ a pause is over
 *
 * The request registers as a waiter before each look, so it cannot miss an operation that settles in between. If a
 * look is refused, the response is the first call's receipt.
 *
 * Only the daemon that drives an operation notifies its waiters. Any daemon may be that one, so the wait is divided
 * into pauses, with a look after each. A pause is a quarter of the time waited so far, between 0.1 and 1 second. An
 * operation that another daemon ends after 2 seconds is seen by 2.5, and a wait of 30 seconds takes about 40 looks.
 *
 * A pause and a look may end at the same time, on two threads. Both change `waiting` atomically. If the end of the
 * pause finds PARKED, it starts the next look. Otherwise it leaves OVER, which the running look finds when it ends.
 */
#include "edge_private.h"

#include "evidenced/api/refusal.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"
#include "evidenced/runtime/runtime.h"

#define LOCATION_BYTES (2 * EVD_UUID_TEXT_BYTES + 40)

enum { SHORTEST_PAUSE_MS = 100, LONGEST_PAUSE_MS = 1000, PAUSE_DIVISOR = 4 };

/* Parsing the Prefer header. */

/* Removes the next item from a list and returns it. Separators inside quotes do not count. */
static struct evd_text next_item(struct evd_text *list, char separator) {
    bool quoted = false;
    size_t size = 0;
    for (; size < list->size_bytes && (quoted || list->bytes[size] != separator); size++)
        if (list->bytes[size] == '"') quoted = !quoted;
    struct evd_text item = {list->bytes, size};
    if (size < list->size_bytes) size++;
    *list = (struct evd_text){list->bytes + size, list->size_bytes - size};
    return evd_text_trim(item);
}

/* The value of `preference` without its quotes, if it has this name; otherwise bytes NULL. */
static struct evd_text value_of(struct evd_text preference, struct evd_text name) {
    const char *equals = preference.size_bytes == 0 ? NULL : memchr(preference.bytes, '=', preference.size_bytes);
    size_t size = equals == NULL ? preference.size_bytes : (size_t)(equals - preference.bytes);
    struct evd_text own = evd_text_trim((struct evd_text){preference.bytes, size});
    if (equals == NULL || !evd_text_equal_ignoring_case(own, name)) return (struct evd_text){NULL, 0};
    struct evd_text value = evd_text_trim((struct evd_text){equals + 1, preference.size_bytes - size - 1});
    bool quoted = value.size_bytes >= 2 && value.bytes[0] == '"' && value.bytes[value.size_bytes - 1] == '"';
    return quoted ? (struct evd_text){value.bytes + 1, value.size_bytes - 2} : value;
}

bool evd_edge_prefers(const struct evd_edge_request *request, struct evd_text name) {
    struct evd_text list = evd_http_exchange_header(request->exchange, "Prefer");
    while (list.size_bytes > 0) {
        struct evd_text with_parameters = next_item(&list, ',');
        if (evd_text_equal_ignoring_case(next_item(&with_parameters, ';'), name)) return true;
    }
    return false;
}

void evd_edge_take_wait(struct evd_edge_request *request) {
    struct evd_text list = evd_http_exchange_header(request->exchange, "Prefer"), value = {NULL, 0};
    uint64_t seconds = 0;
    if (request->edge->options.operations == NULL) return;
    while (list.size_bytes > 0 && value.bytes == NULL) /* the first one counts, RFC 7240 §2 */
        value = value_of(next_item(&list, ','), EVD_TEXT("wait"));
    if (value.bytes == NULL || !evd_text_to_u64(value, &seconds)) return;
    request->wait_s = seconds > EVD_LIMIT_WAIT_MS / 1000 ? EVD_LIMIT_WAIT_MS / 1000 : (int64_t)seconds;
}

/* Building the response. */

static bool is_view(const struct evd_edge_request *request) {
    return request->call.command->commit != EVD_COMMIT_OPERATION;
}

static evd_uuid operation_of(const struct evd_edge_request *request) {
    return is_view(request) ? request->call.ids.operation : request->call.made;
}

static struct evd_text location_of(const struct evd_edge_request *request, char location[LOCATION_BYTES]) {
    char project[EVD_UUID_TEXT_BYTES + 1], operation[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(request->call.ids.project, project);
    evd_uuid_format(operation_of(request), operation);
    int size = snprintf(location, LOCATION_BYTES, "/v1/projects/%s/operations/%s", project, operation);
    return (struct evd_text){location, (size_t)size};
}

static void add_wait_header(struct evd_edge_request *request, struct evd_edge_reply *reply) {
    if (request->wait_s == 0) return;
    evd_edge_reply_header(reply, "Preference-Applied",
                          evd_text_print(&request->exchange->arena, "wait=%d", (int)request->wait_s));
}

void evd_edge_operation_headers(struct evd_edge_request *request, struct evd_edge_reply *reply) {
    struct evd_arena *arena = &request->exchange->arena;
    char location[LOCATION_BYTES];
    evd_edge_reply_header(reply, "Location", evd_text_copy(arena, location_of(request, location)));
    if (reply->response.status == 202) evd_edge_reply_header(reply, "Retry-After", EVD_TEXT("1"));
    add_wait_header(request, reply);
}

static bool prefers_problem(const struct evd_edge_request *request) {
    return evd_edge_prefers(request, EVD_TEXT(EVD_REFUSAL_PREFERENCE));
}

/* NULL unless the operation in `view` is refused. */
static struct evd_edge_reply *refusal_reply(struct evd_edge_request *request, struct evd_text view) {
    const struct evd_outcome outcome = evd_refusal_outcome(view, &request->exchange->arena);
    if (outcome.code == EVD_OK) return NULL;
    struct evd_edge_reply *reply = evd_edge_problem(request, &outcome, 0);
    if (prefers_problem(request)) evd_edge_reply_header(reply, "Preference-Applied", EVD_TEXT(EVD_REFUSAL_PREFERENCE));
    if (request->call.replayed) evd_edge_reply_header(reply, "Idempotency-Replayed", EVD_TEXT("true"));
    return reply;
}

static bool is_seen(const struct evd_edge_request *request) {
    return request->look != NULL && request->look->command != NULL && request->look->outcome.code == EVD_OK;
}

static bool is_settled(const struct evd_edge_request *request) {
    return is_seen(request) && request->look->progress == EVD_PROGRESS_SETTLED;
}

/* The response to a request that read an operation. It uses the status from the latest read during the wait. */
static struct evd_edge_reply *view_reply(struct evd_edge_request *request) {
    if (is_seen(request)) {
        request->call.receipt = request->look->receipt;
        request->call.progress = request->look->progress;
    }
    struct evd_edge_reply *reply = prefers_problem(request) ? refusal_reply(request, request->call.receipt) : NULL;
    if (reply != NULL) return reply;
    reply = evd_edge_call_reply(request);
    add_wait_header(request, reply);
    return reply;
}

static struct evd_edge_reply *waited_reply(struct evd_edge_request *request) {
    if (is_view(request)) return view_reply(request);
    if (!is_seen(request)) return evd_edge_call_reply(request);
    struct evd_edge_reply *reply = refusal_reply(request, request->look->receipt);
    if (reply != NULL) return reply;
    reply = evd_edge_reply_new(request, is_settled(request) ? 200 : 202);
    evd_edge_reply_header(reply, "Cache-Control", EVD_TEXT("no-store"));
    if (request->call.replayed) evd_edge_reply_header(reply, "Idempotency-Replayed", EVD_TEXT("true"));
    evd_edge_operation_headers(request, reply);
    reply->response.content_type = evd_edge_content_type(request->look->command);
    reply->response.body = request->look->receipt;
    return reply;
}

/* Reading the operation's status. */

static void look_soon(struct evd_edge_request *request) {
    evd_runtime_go_on(atomic_load(&request->edge->runtime), &request->look_task);
}

static int64_t wait_end_ms(const struct evd_edge_request *request) {
    return request->wait_began_ms + request->wait_s * 1000;
}

/* Registers the request as a waiter until its next look. The caller then runs a look. */
static void begin_pause(struct evd_edge_request *request, int64_t now_ms) {
    int64_t pause_ms = (now_ms - request->wait_began_ms) / PAUSE_DIVISOR;
    if (pause_ms < SHORTEST_PAUSE_MS) pause_ms = SHORTEST_PAUSE_MS;
    if (pause_ms > LONGEST_PAUSE_MS) pause_ms = LONGEST_PAUSE_MS;
    request->waiter.deadline_ms = now_ms + pause_ms < wait_end_ms(request) ? now_ms + pause_ms : wait_end_ms(request);
    atomic_store(&request->waiting, EVD_EDGE_LOOKING);
    evd_operations_wait(request->edge->options.operations, &request->waiter);
}

/* A pause that ends early means that the operation has settled here, or that the daemon shuts down. */
static void end_pause(struct evd_edge_request *request) {
    const int64_t now_ms = evd_clock_monotonic_ms(request->edge->options.clock);
    request->is_last_look = now_ms < request->waiter.deadline_ms || now_ms >= wait_end_ms(request);
    if (!request->is_last_look) begin_pause(request, now_ms);
}

static void looked(struct evd_edge_request *request) {
    int expected = EVD_EDGE_LOOKING;
    const struct evd_outcome *outcome = &request->look->outcome;
    const bool is_refused = outcome->code != EVD_OK && !evd_outcome_is_retryable(outcome); /* so is every later look */
    if (is_settled(request) || is_refused || request->is_last_look) {
        evd_operations_cancel(request->edge->options.operations, &request->waiter);
        evd_edge_leave_with(request, waited_reply);
        return;
    }
    bool parked = atomic_compare_exchange_strong(&request->waiting, &expected, EVD_EDGE_PARKED);
    if (!parked) look_soon(request); /* the pause ended during this read */
}

static void on_looked(struct evd_call *look) {
    looked(look->owner);
}

static void run_look(struct evd_task *task) {
    struct evd_edge_request *request =
        (struct evd_edge_request *)((char *)task - offsetof(struct evd_edge_request, look_task));
    const struct evd_edge *edge = request->edge;
    struct evd_call *look = request->look;
    if (atomic_load(&request->waiting) == EVD_EDGE_OVER) end_pause(request);
    if (look->command == NULL) {
        looked(request);
        return;
    }
    *look = (struct evd_call){.command = look->command,
                              .arena = &request->exchange->arena,
                              .ids = look->ids,
                              .caller = request->call.caller,
                              .personal_token = request->call.personal_token,
                              .is_operator = request->call.is_operator,
                              .page = {.limit = EVD_LIMIT_PAGE_DEFAULT},
                              .deadline_ms = evd_clock_monotonic_ms(edge->options.clock) + edge->options.deadline_ms,
                              .done = on_looked,
                              .owner = request,
                              .attempt_arena = look->attempt_arena};
    evd_runtime_run(atomic_load(&edge->runtime), look);
}

/* Starting and ending the wait. */

/* Prepares the call that reads the operation's status. Keeps the first call's receipt but frees its other memory, which
 * may be as large as an imported file. */
static void make_look(void *self) {
    struct evd_edge_request *request = self;
    char location[LOCATION_BYTES];
    struct evd_route route;
    struct evd_call *look = EVD_NEW(&request->exchange->arena, struct evd_call);
    evd_arena_init(&look->attempt_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    if (evd_router_find(request->edge->router, location_of(request, location), &route)) {
        look->command = route.commands[EVD_COMMAND_GET];
        look->ids = route.ids;
    }
    request->call.receipt = evd_text_copy(&request->exchange->arena, request->call.receipt);
    evd_arena_done(&request->call.attempt_arena);
    request->look = look;
}

/* The pause has ended. Runs with the mutex of the list of waiters held. */
static void on_over(struct evd_operation_waiter *waiter) {
    struct evd_edge_request *request =
        (struct evd_edge_request *)((char *)waiter - offsetof(struct evd_edge_request, waiter));
    if (atomic_exchange(&request->waiting, EVD_EDGE_OVER) == EVD_EDGE_PARKED) look_soon(request);
}

bool evd_edge_is_about_operation(const struct evd_call *call) {
    if (call->outcome.code != EVD_OK) return false;
    return call->command->commit == EVD_COMMIT_OPERATION || call->progress == EVD_PROGRESS_UNDER_WAY ||
           call->progress == EVD_PROGRESS_SETTLED;
}

void evd_edge_operation_done(struct evd_edge_request *request) {
    struct evd_edge *edge = request->edge;
    if (is_view(request) && request->call.progress == EVD_PROGRESS_SETTLED) {
        evd_edge_leave_with(request, view_reply);
        return;
    }
    bool waits = request->wait_s > 0 && evd_edge_within(&request->exchange->arena, make_look, request);
    if (!waits) {
        request->wait_s = 0;
        evd_edge_leave_with(request, evd_edge_call_reply);
        return;
    }
    request->call.body_is_mapped = false;
    evd_http_exchange_forget_body(request->exchange);
    request->look_task = (struct evd_task){.run = run_look, .project = request->call.ids.project};
    request->waiter.project = request->call.ids.project;
    request->waiter.operation = operation_of(request);
    request->waiter.over = on_over;
    request->wait_began_ms = evd_clock_monotonic_ms(edge->options.clock);
    begin_pause(request, request->wait_began_ms);
    look_soon(request);
}
