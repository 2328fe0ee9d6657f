/*
 * The edge's steps on a worker thread: authenticate the caller, apply the rate limits, and parse headers and query. The
 * runtime then runs the call, and reports its end on any of its threads.
 */
#include "edge_private.h"

#include "evidenced/auth/personal_token.h"
#include "evidenced/auth/token_profile.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"
#include "evidenced/domain/people/account.h"
#include "evidenced/runtime/memory.h"
#include "evidenced/runtime/runtime.h"

enum { LARGE_RESPONSE_BYTES = EVD_MIB };

/* Failed authentication is rate-limited per IP address, because each invalid token costs a signature check. */
static const struct evd_limits stranger = {.rate = 20, .burst = 200};

static void answer(struct evd_edge_request *request, const struct evd_http_response *response) {
    struct evd_http_response copy = *response;
    request->body_bytes = copy.body.size_bytes;
    evd_edge_record_metrics(request);
    evd_http_exchange_answer(request->exchange, &copy); /* request may be gone when this returns */
}

struct answering {
    struct evd_edge_request *request;
    struct evd_edge_reply *(*make)(struct evd_edge_request *request);
    struct evd_http_response response;
};

static void make_answer(void *self) {
    struct answering *answering = self;
    answering->response = answering->make(answering->request)->response;
}

void evd_edge_answer_with(struct evd_edge_request *request,
                          struct evd_edge_reply *(*make)(struct evd_edge_request *request)) {
    struct answering answering = {.request = request, .make = make};
    if (!evd_edge_within(evd_edge_reply_arena(request), make_answer, &answering))
        evd_edge_out_of_memory(request, &answering.response);
    answer(request, &answering.response);
}

static void leave_limit(struct evd_edge *edge, struct evd_limited **held) {
    evd_limiter_leave(edge->subjects, *held);
    *held = NULL;
}

void evd_edge_leave(struct evd_edge_request *request) {
    leave_limit(request->edge, &request->held_download);
    leave_limit(request->edge, &request->held);
}

void evd_edge_leave_unless_large(struct evd_edge_request *request) {
    const size_t unsent_bytes = request->is_spooled ? request->body_bytes : request->call.receipt.size_bytes;
    if (request->call.outcome.code != EVD_OK || unsent_bytes < LARGE_RESPONSE_BYTES)
        evd_edge_leave(request);
    else if (request->held_download != NULL)
        leave_limit(request->edge, &request->held);
}

void evd_edge_leave_with(struct evd_edge_request *request,
                         struct evd_edge_reply *(*make)(struct evd_edge_request *request)) {
    evd_edge_leave_unless_large(request);
    evd_edge_answer_with(request, make);
}

/* Authentication. */

/* Limits by address do not apply to a proxy, which forwards for many clients. A peer on a Unix socket counts as one. */
bool evd_edge_peer_is_proxy(const struct evd_edge_request *request) {
    struct evd_edge *edge = request->edge;
    struct evd_text address = request->exchange->peer;
    if (evd_text_equal(address, EVD_TEXT("unix"))) return true;
    (void)pthread_rwlock_rdlock(&edge->lock);
    bool exempt = evd_networks_contain(edge->proxies, edge->proxy_count, address);
    (void)pthread_rwlock_unlock(&edge->lock);
    return exempt;
}

bool evd_edge_peer_may_try(struct evd_edge_request *request, bool failed) {
    struct evd_edge *edge = request->edge;
    if (request->door == EVD_DOOR_CONTROL || evd_edge_peer_is_proxy(request)) return true;
    evd_uuid from = evd_network_client(request->exchange->peer);
    int64_t now_us = evd_clock_monotonic_us(edge->options.clock);
    if (failed) (void)evd_limiter_spend(edge->addresses, &stranger, from, now_us);
    return evd_limiter_has(edge->addresses, &stranger, from, now_us);
}

static struct evd_edge_reply *too_busy(struct evd_edge_request *request, struct evd_text detail) {
    struct evd_outcome outcome = {.code = EVD_BUSY, .detail = detail};
    return evd_edge_problem(request, &outcome, 0);
}

static struct evd_edge_reply *reject(struct evd_edge_request *request, enum evd_token_refusal refusal) {
    if (refusal == EVD_TOKEN_NO_MEMORY) return evd_edge_problem_of(request, EVD_OUT_OF_MEMORY);
    (void)evd_edge_peer_may_try(request, true);
    request->is_known = false;
    request->token_refusal = refusal;
    evd_figures_token_rejected(request->edge->options.figures, refusal);
    if (refusal == EVD_TOKEN_SIGNATURE && evd_token_is_personal(request->token))
        return evd_edge_unauthenticated(request, "this personal token is from before a restore of the server, from "
                                                 "another server, or incomplete; create a new one on the Account page");
    return evd_edge_unauthenticated(request, evd_token_refusal_text(refusal));
}

static struct evd_edge_reply *verify(struct evd_edge_request *request, bool on_worker,
                                     struct evd_identity *ret_identity) {
    struct evd_edge *edge = request->edge;
    int64_t now_ms = evd_clock_wall_ms(edge->options.clock);
    enum evd_token_refusal refusal;
    if (!evd_edge_peer_may_try(request, false))
        return too_busy(request, EVD_TEXT("Too many invalid tokens came from this address; please try again shortly."));
    if (evd_keyring_verify(evd_edge_keyring(request), request->token, now_ms, ret_identity, &refusal)) return NULL;
    if (refusal == EVD_TOKEN_KEY_UNKNOWN && edge->options.provider != NULL) {
        if (!evd_provider_refresh(edge->options.provider, on_worker))
            return too_busy(request, EVD_TEXT("The token keys are being refreshed; please try again shortly."));
        if (evd_keyring_verify(evd_edge_keyring(request), request->token, now_ms, ret_identity, &refusal)) return NULL;
    }
    return reject(request, refusal);
}

/* Checks only that this server issued the personal token. The runtime checks its stored hash, expiry and scope. */
static enum evd_token_refusal identify_personal(struct evd_edge_request *request) {
    const struct evd_edge_sign_in *sign_in = atomic_load(&request->edge->sign_in);
    if (sign_in == NULL) return EVD_TOKEN_KEY_UNKNOWN;
    struct evd_text secret;
    enum evd_token_refusal refusal = evd_personal_token_verify(sign_in->key, request->token, &secret);
    if (refusal != EVD_TOKEN_NOT_REFUSED) return refusal;
    request->call.caller = evd_secret_investigator(secret);
    request->call.personal_token = evd_secret_digest(request->token, EVD_TEXT(""));
    return EVD_TOKEN_NOT_REFUSED;
}

static struct evd_edge_reply *verify_personal(struct evd_edge_request *request) {
    enum evd_token_refusal refusal = identify_personal(request);
    return refusal == EVD_TOKEN_NOT_REFUSED ? NULL : reject(request, refusal);
}

struct evd_edge_reply *evd_edge_refuse_token(struct evd_edge_request *request) {
    const struct evd_edge *edge = request->edge;
    struct evd_identity identity;
    if (request->token.size_bytes == 0) return NULL; /* the operator needs no token */
    if (evd_token_is_personal(request->token)) return verify_personal(request);
    int64_t now_ms = evd_clock_wall_ms(edge->options.clock);
    if (evd_keyring_recall(evd_edge_keyring(request), request->token, now_ms, &identity)) return NULL;
    return verify(request, false, &identity);
}

static void adopt_identity(struct evd_edge_request *request, const struct evd_identity *identity) {
    struct evd_call *call = &request->call;
    call->caller = identity->investigator;
    call->token_expires_ms = identity->expires_ms;
    call->sign_in.session = identity->session;
    call->may_create_projects = identity->may_create_projects;
    request->is_known = true;
}

static bool needs_token(const struct evd_edge_request *request) {
    return !request->call.command->anonymous && request->ticket_call == NULL;
}

bool evd_edge_recall_caller(struct evd_edge_request *request) {
    if (request->is_known || request->token.size_bytes == 0 || !needs_token(request)) return request->is_known;
    struct evd_identity identity;
    const int64_t now_ms = evd_clock_wall_ms(request->edge->options.clock);
    if (evd_token_is_personal(request->token))
        request->is_known = identify_personal(request) == EVD_TOKEN_NOT_REFUSED;
    else if (evd_keyring_recall(evd_edge_keyring(request), request->token, now_ms, &identity))
        adopt_identity(request, &identity);
    return request->is_known;
}

static struct evd_edge_reply *authenticate(struct evd_edge_request *request) {
    struct evd_call *call = &request->call;
    struct evd_identity identity = {0};
    if (request->door == EVD_DOOR_CONTROL && request->token.size_bytes == 0) {
        call->caller = request->edge->operator_id;
        request->is_known = call->is_operator = call->may_create_projects = true;
        return NULL;
    }
    if (evd_edge_recall_caller(request)) return NULL;
    if (evd_token_is_personal(request->token)) {
        request->is_known = true; /* reset if the token is rejected */
        return verify_personal(request);
    }
    struct evd_edge_reply *refusal = verify(request, true, &identity);
    if (refusal == NULL) adopt_identity(request, &identity);
    return refusal;
}

/* Rate and concurrency limits. The operator is exempt. */

static struct evd_edge_reply *admit_download(struct evd_edge_request *request, const struct evd_limits *limits,
                                             evd_uuid subject) {
    const struct evd_edge *edge = request->edge;
    const struct evd_text caller = evd_uuid_part(&subject);
    if (!request->call.command->streamed || request->call.command->endless) return NULL;
    if (evd_limiter_enter(edge->subjects, limits, evd_uuid_derive("downloads", &caller, 1),
                          evd_clock_monotonic_us(edge->options.clock), &request->held_download) == EVD_ADMITTED)
        return NULL;
    return too_busy(request, EVD_TEXT("You have too many unfinished downloads; please try again when one has ended."));
}

static struct evd_edge_reply *admit(struct evd_edge_request *request) {
    struct evd_edge *edge = request->edge;
    if (request->call.is_operator) return NULL;
    (void)pthread_rwlock_rdlock(&edge->lock);
    struct evd_limits limits = edge->subject;
    (void)pthread_rwlock_unlock(&edge->lock);
    /* Each personal token has its own limit, so that a script or a revoked token cannot use up that of the owner's
     * browser. */
    evd_uuid subject =
        evd_uuid_is_nil(request->call.personal_token) ? request->call.caller : request->call.personal_token;
    switch (evd_limiter_enter(edge->subjects, &limits, subject, evd_clock_monotonic_us(edge->options.clock),
                              &request->held)) {
    case EVD_ADMITTED: return admit_download(request, &limits, subject);
    case EVD_TOO_MANY_IN_FLIGHT:
        return too_busy(request, EVD_TEXT("You have too many concurrent requests; please try again shortly."));
    case EVD_TOO_FAST:
        return too_busy(request, EVD_TEXT("You have exceeded the request rate limit; please try again shortly."));
    }
    abort();
}

struct preparing {
    struct evd_edge_request *request;
    struct evd_edge_reply *refusal;
};

static void prepare(void *self) {
    struct preparing *preparing = self;
    struct evd_edge_request *request = preparing->request;
    const struct evd_command *command = request->call.command;
    if (needs_token(request)) preparing->refusal = authenticate(request);
    if (!command->anonymous && preparing->refusal == NULL) preparing->refusal = admit(request);
    if (preparing->refusal == NULL) preparing->refusal = evd_edge_take_sign_in(request);
    /* Requests that wait for a lock have their own limit. Counting them here could keep the caller from using or
     * releasing the lock. */
    if (request->call.command->scope == EVD_WRITES_LOCKS) evd_edge_leave(request);
    if (preparing->refusal == NULL) preparing->refusal = evd_edge_take(request);
    if (preparing->refusal != NULL) return;
    request->call.mails_invitations = request->edge->options.mails_invitations;
    if (command->uses_sign_in) request->call.sign_in.host = evd_edge_host(request);
    if (request->call.command->endless) preparing->refusal = evd_edge_admit_endless(request);
    if (request->call.command->uses_profile && !evd_token_is_personal(request->token)) {
        request->call.sends_mail = request->edge->options.sends_mail;
        struct evd_token_profile profile = evd_token_profile(request->token, request->call.arena);
        request->call.email = profile.email;
        request->call.name = profile.name;
    }
}

static struct evd_edge_reply *outcome_unknown(struct evd_edge_request *request) {
    return evd_edge_problem_of(request, EVD_OUTCOME_UNKNOWN);
}

static void on_overdue(struct evd_call *call) {
    struct evd_edge_request *request = call->owner;
    request->is_overdue = true;
    evd_arena_init(&request->overdue_arena, EVD_MIB);
    evd_http_exchange_hold(request->exchange);
    evd_edge_answer_with(request, outcome_unknown);
}

static void on_done(struct evd_call *call) {
    struct evd_edge_request *request = call->owner;
    const struct evd_edge_options *options = &request->edge->options;
    if (call->outcome.code == EVD_OK && call->effects.mail != NULL)
        options->queue_mail(options->mail_queue, call->effects.mail);
    if (request->is_overdue) {
        evd_http_exchange_release(request->exchange);
        return;
    }
    request->outcome = call->outcome.code;
    if (call->outcome.code == EVD_OK)
        request->person = call->sign_in.new_cookie.size_bytes > 0 ? evd_secret_investigator(call->sign_in.new_cookie)
                                                                  : call->sign_in.link_for;
    /* Sign-in still needs the cookie in the call's memory. */
    if (!call->command->uses_sign_in) evd_call_shrink(call);
    if (call->precheck_bytes > 0)
        evd_edge_precheck_done(request);
    else if (call->command->streamed)
        evd_edge_stream_run_done(request);
    else if (evd_edge_is_about_operation(call))
        evd_edge_operation_done(request);
    else if (call->command->uses_sign_in && evd_uuid_is_nil(call->personal_token))
        evd_edge_leave_with(request, evd_edge_sign_in_reply);
    else
        evd_edge_leave_with(request, evd_edge_call_reply);
}

static void run(struct evd_task *task) {
    struct evd_edge_request *request = evd_edge_request_of(task);
    struct preparing preparing = {.request = request};
    struct evd_http_response response;
    evd_edge_leave_queue(request);
    if (request->ticket_call != NULL && !request->is_known) {
        evd_edge_check_ticket(request);
        return;
    }
    if (evd_edge_within(&request->exchange->arena, prepare, &preparing) && preparing.refusal == NULL) {
        evd_runtime_run(atomic_load(&request->edge->runtime), &request->call);
        return;
    }
    evd_edge_leave(request);
    if (preparing.refusal == NULL)
        evd_edge_out_of_memory(request, &response);
    else
        response = preparing.refusal->response;
    answer(request, &response);
}

void evd_edge_submit(struct evd_edge_request *request) {
    struct evd_edge *edge = request->edge;
    struct evd_call *call = &request->call;
    call->arena = &request->exchange->arena;
    evd_arena_init(&call->attempt_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    call->body = request->exchange->body;
    call->temporary = (struct evd_temporary_space){edge->options.temporary_directory, edge->options.free_bytes_floor};
    call->file_limits = (struct evd_file_limits){edge->options.max_file_bytes, edge->options.max_project_file_bytes};
    call->body_is_mapped = request->exchange->body_is_mapped;
    call->deadline_ms = evd_clock_monotonic_ms(edge->options.clock) + edge->options.deadline_ms;
    call->done = on_done;
    /* A sign-in's response also queues its mail, and a stream may have begun its response already. */
    call->overdue = call->command->uses_sign_in || call->command->streamed ? NULL : on_overdue;
    call->owner = request;
    request->task.run = run;
    evd_edge_post(request);
}
