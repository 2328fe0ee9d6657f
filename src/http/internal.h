/*
 * The HTTP server's private state: the server, its connections and its exchanges. "The library" is libmicrohttpd.
 *
 * One thread accepts connections. The library's threads read, run the guard and the application's callbacks, and write.
 * A connection and its exchange belong to one of those threads. Other threads share three things with it: the
 * exchange's handover state (see exchange.c), the connection's deadline, and the list of connections. The server's
 * mutex guards that list, and is not needed to serve a request.
 *
 * The library gets accepted sockets, never the listening one, for two reasons. In 0.9.75, MHD_quiesce_daemon() races
 * with the pool's threads to remove that socket from their epoll sets, and can abort the process. And the pool spreads
 * the connections that it accepts unevenly.
 */
#ifndef EVIDENCED_HTTP_INTERNAL_H
#define EVIDENCED_HTTP_INTERNAL_H

#include "body.h"
#include "evidenced/http/server.h"
#include "evidenced/http/spool.h"
#include "guard.h"
#include "listen.h"
#include "target.h"
#include "trace.h"

#include <microhttpd.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdatomic.h>

enum {
    EVD_HTTP_MEMORY_BYTES = 65536,      /* the library's buffer for each connection's headers and reads */
    EVD_HTTP_DISCARD_BYTES = 64 * 1024, /* an unwanted body up to this size is drained, to keep the connection */
    EVD_HTTP_LINGERERS = 64,
};

struct evd_http_connection {
    struct evd_http_connection *next, **link; /* links in the server's list */
    int fd;                                   /* owned by the library; valid while the connection is in the list */
    _Atomic int64_t deadline_us;              /* monotonic; the reaper cuts the connection after it */
    atomic_bool streams;                      /* a streamed or long response is being sent */
    char peer[INET6_ADDRSTRLEN];
    uint32_t peer_uid;
};

/* A socket that is kept open after an error response, because its client is still sending. See linger.c. */
struct evd_http_lingerer {
    int fd;
    int64_t until_us;
};

struct evd_http_server {
    struct evd_http_server_options options; /* defaults filled in */
    struct MHD_Daemon *daemon;
    struct evd_listener listener;
    uint16_t port;
    pthread_t acceptor;
    int wake_fd; /* eventfd: wakes the acceptor */

    pthread_mutex_t mutex;
    pthread_cond_t drained; /* signalled when in_flight reaches 0 during closing */
    struct evd_http_connection *connections;
    struct evd_http_lingerer lingerers[EVD_HTTP_LINGERERS];
    size_t lingerer_count;

    atomic_size_t in_flight, connection_count, complaints;
    atomic_bool quiesced, closing;
};

/* What the library's next callback for an exchange means. */
enum evd_http_step {
    EVD_STEP_HEAD,     /* the head is complete */
    EVD_STEP_PRECHECK, /* the application is deciding whether it wants the body */
    EVD_STEP_BODY,     /* a piece of the body, or its end */
    EVD_STEP_DISCARD,  /* the same, but the response is decided and the body is dropped */
    EVD_STEP_ANSWER,   /* the application is producing the response */
    EVD_STEP_BUFFER,   /* a stream is being spooled */
    EVD_STEP_SENDING,  /* the library is sending the response */
};

/* Who owns the exchange. HANDED: the application, while the server's thread is still running. PARKED: the application,
 * with the connection suspended. ANSWERED: the server again. */
enum evd_http_handover { EVD_HANDED, EVD_PARKED, EVD_ANSWERED };

struct evd_http_private {
    struct evd_http_exchange shown; /* the public part; must be the first member */
    struct evd_http_connection *connection;
    struct MHD_Connection *mhd;
    enum evd_http_step step;
    atomic_int handover; /* enum evd_http_handover */
    atomic_int holds;    /* extra references; the release that makes it negative frees the exchange */
    bool sent;           /* the response reached the kernel */
    bool counted;        /* counted in in_flight, and `ended` will be called */
    bool unread;         /* the client may still be sending when the response is out */
    int64_t arrived_us;  /* monotonic, the request line was complete */
    struct evd_http_response answer;

    /* For a streamed response: the bytes that the library has not read yet. Written before the handover. */
    struct evd_text piece;
    bool piece_is_last, is_cut;
    struct evd_http_body buffered; /* all of a spooled stream */

    struct evd_text raw; /* the undecoded request target; bytes NULL if longer than EVD_TARGET_BYTES */
    size_t raw_bytes;
    struct evd_target target;
    struct evd_http_field *fields; /* the headers; the library owns their names and values */
    size_t field_count;
    struct evd_budget_account account;
    struct evd_http_body body;
    size_t body_limit_bytes;
    char too_large[96]; /* the message of a 413 */
    char id[EVD_TRACE_ID_BYTES + 1];
};

/* connection.c */

/** MHD_NotifyConnectionCallback; self is the server. */
void evd_http_connection_notify(void *self, struct MHD_Connection *mhd, void **context,
                                enum MHD_ConnectionNotificationCode what);

/** Sets the connection's deadline for the next request line. */
void evd_http_connection_idle(struct evd_http_server *server, struct evd_http_connection *connection);

/** Sets the connection's deadline for transferring `bytes`, counted from since_us. */
void evd_http_connection_moves(struct evd_http_server *server, struct evd_http_connection *connection, int64_t since_us,
                               size_t bytes);

/** Clears the connection's deadline while it waits for the application. */
void evd_http_connection_parked(struct evd_http_connection *connection);

/** Marks the connection as sending a streamed or long response, for evd_http_server_cut_streams. */
void evd_http_connection_streams(struct evd_http_connection *connection);

/** Shuts the socket down, so that the library closes the connection. */
void evd_http_connection_cut(const struct evd_http_connection *connection);

/** Cut every connection, with the mutex held. */
void evd_http_connections_cut(struct evd_http_server *server);

/* linger.c */

/** Keeps a duplicate of `fd` open for a while. Closing a socket with unread input would reset it and lose the
 * response. */
void evd_http_linger(struct evd_http_server *server, int fd);

/** Discards the input of lingering sockets, and closes those that have ended or timed out, or `all`. Hold the mutex. */
void evd_http_linger_reap(struct evd_http_server *server, int64_t now_us, bool all);

/* accept.c */

bool evd_http_acceptor_start(struct evd_http_server *server);
void evd_http_acceptor_wake(const struct evd_http_server *server);

/* exchange.c */

/** As MHD's URI log callback: a request line is complete. Returns the exchange, or NULL to drop the request. */
void *evd_http_exchange_begin(void *self, const char *uri, struct MHD_Connection *mhd);

/** MHD_AccessHandlerCallback. */
enum MHD_Result evd_http_exchange_proceed(void *self, struct MHD_Connection *mhd, const char *url, const char *method,
                                          const char *version, const char *piece, size_t *piece_bytes, void **context);

/** MHD_RequestCompletedCallback. */
void evd_http_exchange_end(void *self, struct MHD_Connection *mhd, void **context, enum MHD_RequestTerminationCode why);

/** Runs `step`, and returns false if it exhausts the arena. The longjmp never crosses a frame of the library. */
bool evd_http_within_arena(struct evd_arena *arena, void (*step)(void *), void *argument);

/** Sends the refusal and closes the connection. */
enum MHD_Result evd_http_exchange_refuse(struct evd_http_private *exchange, struct evd_guard_refusal refusal);

/* head.c */

/** Copies the headers, request id, target and content length of a complete head into the exchange, and validates
 * them. */
struct evd_guard_refusal evd_http_head_take(struct evd_http_private *exchange, const char *method, const char *version);

/** Returns the exchange to the server, with a response or a piece. Resumes the connection if it is suspended. */
void evd_http_exchange_hand_back(struct evd_http_private *exchange);

/** Suspends the connection until the application responds, unless it has already done so. */
void evd_http_exchange_park(struct evd_http_private *exchange);

bool evd_http_exchange_is_answered(struct evd_http_private *exchange);

/* stream.c */

/** MHD_ContentReaderCallback; self is the exchange. */
ssize_t evd_http_stream_read(void *self, uint64_t position, char *buffer, size_t room_bytes);
ssize_t evd_http_stream_read_buffered(void *self, uint64_t position, char *buffer, size_t room_bytes);

/** Buffers the available pieces, then suspends the connection for the next one or responds. */
enum MHD_Result evd_http_stream_buffer(struct evd_http_private *exchange);

/* respond.c */

/** Queues the exchange's response in the library. MHD_NO: that failed, and the connection must be closed. */
enum MHD_Result evd_http_respond(struct evd_http_private *exchange);

#endif
