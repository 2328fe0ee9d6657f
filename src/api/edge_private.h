/* Private declarations of the edge. See api/edge.h for the steps of a request. */
#ifndef EVIDENCED_SRC_HTTP_EDGE_PRIVATE_H
#define EVIDENCED_SRC_HTTP_EDGE_PRIVATE_H

#include "evidenced/http/server.h"

#include "evidenced/api/edge.h"
#include "evidenced/api/router.h"
#include "evidenced/base/end_mark.h"
#include "evidenced/effects/host.h"
#include "evidenced/effects/ticket.h"
#include "evidenced/runtime/operations.h"
#include "networks.h"

#include <pthread.h>
#include <stdatomic.h>

enum { EVD_EDGE_LIST_MOST = 64, EVD_EDGE_LOOPBACKS = 2, EVD_EDGE_HEADERS = 18 };

struct evd_edge_at {
    struct evd_edge *edge;
    enum evd_edge_door door;
};

struct evd_edge {
    struct evd_edge_options options;
    struct evd_router *router;
    struct evd_limiter *subjects, *addresses;
    struct evd_edge_at doors[EVD_DOOR_COUNT];
    evd_uuid operator_id;
    _Atomic(struct evd_runtime *) runtime;            /* NULL: not started */
    _Atomic(struct evd_store *) store;                /* NULL: the backup route is off */
    _Atomic(const struct evd_edge_sign_in *) sign_in; /* NULL: off */
    atomic_bool backs_up;                             /* a backup is running */
    atomic_int ready;                                 /* enum evd_outcome_code */
    atomic_bool draining;
    atomic_size_t open_streams; /* the number of open event streams */

    pthread_rwlock_t lock; /* guards the settings below; never wait or allocate from an arena while holding it */
    struct evd_text origins[EVD_EDGE_LIST_MOST];
    size_t origin_count;
    struct evd_network proxies[EVD_EDGE_LIST_MOST + EVD_EDGE_LOOPBACKS];
    size_t proxy_count;
    struct evd_limits subject;
};

/* The state of a request that waits for an operation. LOOKING: it is reading the operation's status. PARKED: it is
 * idle. OVER: the operation has settled or a pause of the wait has ended. */
enum evd_edge_waiting { EVD_EDGE_LOOKING, EVD_EDGE_PARKED, EVD_EDGE_OVER };

/* One request, in its exchange's arena. */
struct evd_edge_request {
    struct evd_edge *edge;
    enum evd_edge_door door;
    struct evd_http_exchange *exchange;
    const char *route; /* the template, for the log; NULL: none */
    size_t command;    /* its index in the command table, or EVD_FIGURES_EDGE */
    bool is_page;      /* a fixed page such as a probe, not a command */
    bool is_backup;    /* the operator's backup route, which has no command */
    struct evd_text token;
    enum evd_token_refusal token_refusal;
    evd_uuid person; /* for the log: who signed in, or whose link was made */
    struct evd_ticket_check ticket;
    struct evd_call *ticket_call; /* NULL unless a ticket replaces the token */

    struct evd_task task;                     /* queues the request for a worker */
    struct evd_limited *held, *held_download; /* the caller's limiter entries for requests and for downloads */
    struct evd_limited *held_queued;          /* the caller's limiter entry for requests in a project's queue */
    bool is_known;                            /* the caller is authenticated */
    struct evd_call call;
    bool is_overdue;                /* OutcomeUnknown was sent while the call was still committing */
    struct evd_arena overdue_arena; /* holds that response, because the worker still uses the other arenas */

    /* For a request that waits for an operation to settle; see edge_wait.c. */
    int64_t wait_s;        /* 0: it does not wait */
    int64_t wait_began_ms; /* monotonic */
    struct evd_operation_waiter waiter;
    atomic_int waiting; /* enum evd_edge_waiting */
    struct evd_task look_task;
    struct evd_call *look; /* the call that reads the operation's status; NULL before the wait */
    bool is_last_look;

    bool streams;              /* a streamed response has begun */
    bool is_open_stream;       /* counted in open_streams */
    bool is_cut;               /* the streamed response was truncated */
    bool has_recorded_metrics; /* see evd_edge_record_metrics */
    int64_t answered_us;       /* monotonic; when the metrics were recorded */
    enum evd_outcome_code outcome;
    size_t body_bytes;
    bool is_spooled; /* the server holds all of the stream until the client has read it */
    bool has_end_mark;
    char end_mark[EVD_END_MARK_BYTES + 1];
};

/* A response under construction, in the exchange's arena. */
struct evd_edge_reply {
    struct evd_http_response response;
    struct evd_http_header headers[EVD_EDGE_HEADERS];
};

/* edge_answer.c */

/** Where a problem and its headers are allocated. */
struct evd_arena *evd_edge_reply_arena(struct evd_edge_request *request);

/** Starts a response, with the status and the headers that all of this listener's responses have. */
struct evd_edge_reply *evd_edge_reply_new(struct evd_edge_request *request, unsigned status);
void evd_edge_consistency_headers(struct evd_edge_request *request, struct evd_edge_reply *reply);
void evd_edge_reply_header(struct evd_edge_reply *reply, const char *name, struct evd_text value);

/** An error response, with its Retry-After. A `status` of 0 means the outcome's default. */
struct evd_edge_reply *evd_edge_problem(struct evd_edge_request *request, const struct evd_outcome *outcome,
                                        unsigned status);
struct evd_edge_reply *evd_edge_problem_of(struct evd_edge_request *request, enum evd_outcome_code code);

/** A 401 response, with `WWW-Authenticate`. `why` is a static message, or NULL if the request had no token. */
struct evd_edge_reply *evd_edge_unauthenticated(struct evd_edge_request *request, const char *why);

/** The content type of the command's successful response. */
const char *evd_edge_content_type(const struct evd_command *command);

/** If the response is HTML, makes browsers download it, so that it is never shown in the console's origin. */
void evd_edge_attachment_headers(const struct evd_edge_request *request, struct evd_edge_reply *reply);

/** A reply with this ETag: 304 if If-None-Match names it, else `status`. `size_bytes` is that of the whole body. */
struct evd_edge_reply *evd_edge_reply_unless_cached(struct evd_edge_request *request, unsigned status,
                                                    struct evd_text etag, uint64_t size_bytes);

/** Does If-None-Match name this ETag? */
bool evd_edge_is_cached(const struct evd_edge_request *request, struct evd_text etag);

/** The response to a finished call. */
struct evd_edge_reply *evd_edge_call_reply(struct evd_edge_request *request);

/** Records the request in the metrics, and its duration for the log. Call it once, before the client can have the
 * complete response. */
void evd_edge_record_metrics(struct evd_edge_request *request);

/** Fills in the OutOfMemory response, without allocating. */
void evd_edge_out_of_memory(struct evd_edge_request *request, struct evd_http_response *ret_response);

/** Runs `step`, and returns false if it exhausts the arena. */
bool evd_edge_within(struct evd_arena *arena, void (*step)(void *), void *argument);

/** A 400 response. `members` are JSON members that name the offending header, parameter or field. */
struct evd_edge_reply *evd_edge_malformed(struct evd_edge_request *request, struct evd_text detail,
                                          struct evd_text members);

/* edge.c */

/** Checks that the request has the credentials that its listener requires, and stores the token without verifying it.
 * Returns NULL, or a 401. */
struct evd_edge_reply *evd_edge_require_credentials(struct evd_edge_request *request);

/** An error response with `detail` in place of the outcome's default message. */
struct evd_edge_reply *evd_edge_refuse(struct evd_edge_request *request, enum evd_outcome_code code,
                                       struct evd_text detail);

/* edge_operator.c */

enum { EVD_EDGE_OPERATOR_BODY_BYTES = 16384 };

/** Is this a backup request on the control socket? If so, *ret_reply is NULL to proceed, or the response to send
 * now. */
bool evd_edge_operator(struct evd_edge_request *request, struct evd_edge_reply **ret_reply);

/** Queues the backup for a worker. */
void evd_edge_back_up(struct evd_edge_request *request);

/* edge_cors.c */

/** Adds the CORS headers that let a page of an allowed origin read the response. */
void evd_edge_cors(const struct evd_edge_request *request, struct evd_edge_reply *reply);

/** The response to OPTIONS, including a CORS preflight. `allow` lists the path's methods. */
struct evd_edge_reply *evd_edge_options(struct evd_edge_request *request, const char *allow);

/* edge_pages.c */

/** The response if the request is for one of this listener's fixed pages, such as a probe; otherwise NULL. */
struct evd_edge_reply *evd_edge_page(struct evd_edge_request *request);

/* edge_console.c */

bool evd_edge_is_console(const struct evd_edge_request *request);

/** Is the request for a chunk of the console's script? */
bool evd_edge_is_chunk(const struct evd_edge_request *request);
struct evd_edge_reply *evd_edge_console_page(struct evd_edge_request *request);

/* edge_sign_in.c */

/** The keyring that verifies the request's token: built-in sign-in's, or the configured one. */
struct evd_keyring *evd_edge_keyring(const struct evd_edge_request *request);

/** Fills in call->sign_in if the command uses it. For an anonymous command, also checks the origin and the rate limit.
 * Returns NULL, or the refusal. */
struct evd_edge_reply *evd_edge_take_sign_in(struct evd_edge_request *request);

/** The response to a sign-in command, with its cookie. Also queues the command's mail. */
struct evd_edge_reply *evd_edge_sign_in_reply(struct evd_edge_request *request);

/* edge_body.c */

/** Checks that the headers declare a body of a type that the command accepts, and sets the call's `media`. Returns
 * NULL, or the refusal. */
struct evd_edge_reply *evd_edge_refuse_body(struct evd_edge_request *request);

/** Like evd_edge_refuse_body, for a route that has no command and takes JSON. */
struct evd_edge_reply *evd_edge_refuse_json(struct evd_edge_request *request);

/* edge_take.c */

/** Parses the idempotency key, conditions, preferences and query into the call. Returns NULL, or a 400 with the
 * cause. */
struct evd_edge_reply *evd_edge_take(struct evd_edge_request *request);

/* edge_lock.c */

/** Reads the Lock-Token header into the call. NULL, or a 400. */
struct evd_edge_reply *evd_edge_take_lock_token(struct evd_edge_request *request);

/* edge_call.c */

/** Is the peer a trusted proxy, which forwards for many clients? */
bool evd_edge_peer_is_proxy(const struct evd_edge_request *request);

/**
 * Authenticates the caller if that takes neither a public-key signature nor the store, and keeps the result in the
 * request. Returns is_known. Rejects nothing: the worker does that.
 */
bool evd_edge_recall_caller(struct evd_edge_request *request);

/** False once the peer has failed to authenticate too often. `failed` counts one more failure. */
bool evd_edge_peer_may_try(struct evd_edge_request *request, bool failed);

/** Prepares the request's call, and queues it for a worker. */
void evd_edge_submit(struct evd_edge_request *request);

/** Queues the request's task, or responds with 429 if the queue is full. */
void evd_edge_post(struct evd_edge_request *request);

static inline struct evd_edge_request *evd_edge_request_of(struct evd_task *task) {
    return (struct evd_edge_request *)((char *)task - offsetof(struct evd_edge_request, task));
}

/** Releases the request's count in its caller's limit of queued requests. Call it when the task starts or is
 * dropped. */
void evd_edge_leave_queue(struct evd_edge_request *request);

/** Verifies the token on the server's thread, before a worker has the request. Returns NULL if it is valid or none is
 * needed, else the refusal. */
struct evd_edge_reply *evd_edge_refuse_token(struct evd_edge_request *request);

/** Releases the request's count in its caller's concurrency limits. */
void evd_edge_leave(struct evd_edge_request *request);

/** Calls evd_edge_leave before responding, so that the client may call again at once. A large response keeps counting
 * until it is sent. A large download counts only against other downloads, so that it cannot block a Save. */
void evd_edge_leave_unless_large(struct evd_edge_request *request);

/** Sends the response that `make` builds, or OutOfMemory. The request may be freed when this returns. */
void evd_edge_answer_with(struct evd_edge_request *request,
                          struct evd_edge_reply *(*make)(struct evd_edge_request *request));

/** evd_edge_leave_unless_large, then evd_edge_answer_with. */
void evd_edge_leave_with(struct evd_edge_request *request,
                         struct evd_edge_reply *(*make)(struct evd_edge_request *request));

/* edge_stream.c */

/** Handles the end of one run of a streamed view: begins, continues or ends the response. */
void evd_edge_stream_run_done(struct evd_edge_request *request);

/** Lets the client see a download's end, by Body-Length and `Prefer: end-mark`. For a view's complete reply, or the
 * head of a streamed one. Returns `reply`. */
struct evd_edge_reply *evd_edge_mark_end(struct evd_edge_request *request, struct evd_edge_reply *reply);

/** Produces the next piece of a streamed response, when the server requests it. */
void evd_edge_stream_more(struct evd_edge_request *request);

/* edge_file.c */

/** The precheck of an upload is done: refuse it, or accept its body. */
void evd_edge_precheck_done(struct evd_edge_request *request);

/** Reads the headers of a download into the call. */
void evd_edge_take_download(struct evd_edge_request *request);

/** The status and headers of a download after its first run: 200, 206, 304 or a problem. */
struct evd_edge_reply *evd_edge_download_reply(struct evd_edge_request *request);

/* edge_events.c */

/** The daemon's services for a command that `uses_sign_in`, in the request's arena. */
const struct evd_host *evd_edge_host(struct evd_edge_request *request);

/** True if an event stream is requested with a ticket. */
bool evd_edge_take_ticket(struct evd_edge_request *request);

/** On a worker: refuses the request, or sets its caller and posts its task again. */
void evd_edge_check_ticket(struct evd_edge_request *request);

/** Counts an endless stream against its limits. NULL, or the refusal. */
struct evd_edge_reply *evd_edge_admit_endless(struct evd_edge_request *request);

/** False once the token is no longer valid or the daemon is stopping. */
bool evd_edge_endless_continues(const struct evd_edge_request *request);

/** Runs the request's task after the event interval. */
void evd_edge_endless_pause(struct evd_edge_request *request);

/* edge_wait.c */

/** Does the Prefer header list this preference, which takes no value? */
bool evd_edge_prefers(const struct evd_edge_request *request, struct evd_text name);

/** Parses `Prefer: wait=N`, the time to wait for the operation that the call begins or reads. Ignores an invalid
 * value. */
void evd_edge_take_wait(struct evd_edge_request *request);

/** Has this finished call begun an operation, or read one? */
bool evd_edge_is_about_operation(const struct evd_call *call);

/** Responds to a call that began or read an operation, after waiting for the operation if the caller prefers that. */
void evd_edge_operation_done(struct evd_edge_request *request);

/** Adds Location, Retry-After and Preference-Applied to the response of a call that began an operation. */
void evd_edge_operation_headers(struct evd_edge_request *request, struct evd_edge_reply *reply);

/* edge_end.c */

/** Logs the line of a request that has ended. */
void evd_edge_log_end(const struct evd_edge_request *request, bool sent);

#endif
