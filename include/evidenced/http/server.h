/*
 * The HTTP server: a wrapper of libmicrohttpd that knows nothing of commands. An exchange is one request and its
 * response. The head is the request line with the headers.
 *
 * The guard (guard.h) validates each head against request smuggling and the size limits. The application's `head`
 * callback then sets the body's limit, or responds at once. Once the body has arrived, the server suspends the
 * connection and calls `whole`. The application responds once, from any thread. No server thread ever waits for it.
 *
 * After a refusal by the guard, the connection is closed, so that the remaining bytes are never parsed as another
 * request. A request needs exactly one Host header, but HTTP/1.0 may omit it, as the probes of old load balancers do.
 * A chunked request body that exceeds its limit is discarded, and gets 413 when it ends.
 *
 * A streamed response is chunked. At most one piece is held, and the next is requested when the kernel has taken it. A
 * truncated stream lacks its last chunk, but some proxies supply one. So a stream can be spooled instead: all pieces
 * are collected first, and sent with a Content-Length. If it is cut meanwhile, or does not fit, `refuse` is called.
 * HTTP/1.0 has no chunks, so it gets every stream spooled. Never send an endless stream to HTTP/1.0.
 *
 * An exchange lives in its own arena until its response is sent or its connection breaks. The application may still
 * respond after the client has gone.
 */
#ifndef EVIDENCED_HTTP_SERVER_H
#define EVIDENCED_HTTP_SERVER_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

#include <stddef.h>
#include <stdint.h>

struct evd_clock;
struct evd_http_server;
struct evd_budget;
struct evd_spool;

enum evd_http_method {
    EVD_HTTP_GET,
    EVD_HTTP_HEAD,
    EVD_HTTP_POST,
    EVD_HTTP_PUT,
    EVD_HTTP_PATCH,
    EVD_HTTP_DELETE,
    EVD_HTTP_OPTIONS,
    EVD_HTTP_METHOD_OTHER
};

#define EVD_HTTP_HEADER_VALUE_BYTES  4096          /* the longest value of a response header */
#define EVD_HTTP_SPOOL_ABOVE_BYTES   (1024 * 1024) /* a larger body is spooled */
#define EVD_HTTP_SLOWEST_BYTES_PER_S 65536         /* transfers get one extra second per this many bytes */

struct evd_http_header {
    const char *name;      /* static or in the exchange's arena; NUL-terminated */
    struct evd_text value; /* no control characters; at most EVD_HTTP_HEADER_VALUE_BYTES */
};

struct evd_http_response {
    unsigned status;
    const struct evd_http_header *headers;
    size_t header_count;
    const char *content_type; /* NULL with an empty body */
    struct evd_text body;     /* in the exchange's arena or static */
    bool streamed;            /* the body is only the first piece, and is borrowed until `more` or `ended` */
    bool is_spooled;          /* with `streamed`: nothing is sent before the last piece */
    bool states_length;       /* repeat a known Content-Length as Body-Length, which a compressing proxy leaves alone */
    uint64_t stream_bytes;    /* if above 0, the whole stream's size, sent as Content-Length */
    uint64_t unsent_bytes;    /* for a 304: the Content-Length that a 200 would have */
    bool close;               /* close the connection after the response */
};

struct evd_http_exchange {
    /* Owned by the server, which sets the out-of-memory escape around `head` and `refuse`. Once the application holds
     * the exchange, it sets the escape itself. */
    struct evd_arena arena;
    enum evd_http_method method;
    struct evd_text path;       /* decoded once: UTF-8, no control character, no "." or ".." segment, no slash that was
                                   escaped; begins with '/' or is "*"; at most EVD_LIMIT_PATH_BYTES; empty in `refuse`
                                   when the request had no usable one */
    struct evd_text body;       /* complete once `whole` is called; followed by a NUL that the size omits */
    size_t content_length;      /* as declared; 0 when chunked */
    bool is_chunked;            /* the size of the body is not known in advance */
    bool body_is_mapped;        /* a shared file mapping: readers may evict its pages with MADV_DONTNEED */
    bool is_old;                /* HTTP/1.0 */
    bool needs_precheck;        /* set by `head`: call `precheck` before the body is read */
    int64_t begun_us;           /* monotonic, when the head was complete */
    struct evd_text peer;       /* numeric address, or "unix" */
    uint32_t peer_uid;          /* AF_UNIX: SO_PEERCRED; else UINT32_MAX */
    struct evd_text request_id; /* 32 hex digits: the trace id of a well-formed traceparent, else fresh */
    unsigned status;            /* the response's status; 0 until there is one */
    void *application;          /* for the application's own data, while the exchange lives */
    struct evd_http_server *server;
};

/** The value of a request header, by name in any case; empty with bytes NULL when absent. Repeated headers: the first.
 * No control characters but tab; not necessarily UTF-8. Borrows from the exchange. */
struct evd_text evd_http_exchange_header(const struct evd_http_exchange *exchange, const char *name);

/** How many request headers have that name, in any case. */
size_t evd_http_exchange_header_count(const struct evd_http_exchange *exchange, const char *name);

/** The decoded value of a query parameter, the first of that name; bytes NULL when absent, empty when it has no value.
 * UTF-8, no NUL. Borrows from the exchange. */
struct evd_text evd_http_exchange_query(const struct evd_http_exchange *exchange, const char *name);

/** Stores up to `most` decoded values of the query parameters with this name, in order. Returns their total number. */
size_t evd_http_exchange_queries(const struct evd_http_exchange *exchange, const char *name,
                                 struct evd_text *ret_values, size_t most);

/** The name of the first query parameter that is not in `names`; bytes NULL when there is none. */
struct evd_text evd_http_exchange_query_beyond(const struct evd_http_exchange *exchange, const char *const *names,
                                               size_t count);

/** Frees the request body and its spool file early. For an application that holds the exchange for a long time. */
void evd_http_exchange_forget_body(struct evd_http_exchange *exchange);

/**
 * Sends the response. Call it exactly once, from any thread, or from within `whole`. The struct is copied; its headers
 * and body must live in the exchange's arena or be static. The exchange may be freed when this returns. A response that
 * cannot be put on the wire (a header value with control characters or over the limit) is sent as an empty 500.
 */
void evd_http_exchange_answer(struct evd_http_exchange *exchange, const struct evd_http_response *response);

/**
 * Keeps the exchange's arena and body alive until evd_http_exchange_release. Call it before responding. The request
 * headers and `peer` still become invalid once the response ends. `ended` runs after both events, so possibly on the
 * releasing thread.
 */
void evd_http_exchange_hold(struct evd_http_exchange *exchange);
void evd_http_exchange_release(struct evd_http_exchange *exchange);

/** Ends a `precheck` without responding, so that the server reads the body. The exchange may be freed when this
 * returns. */
void evd_http_exchange_accept_body(struct evd_http_exchange *exchange);

/**
 * Supplies the next piece of a streamed body. Call it exactly once for each `more` callback, from any thread or from
 * within the callback. The bytes may be empty, and are borrowed until the next `more` or `ended`. `last` ends the body.
 * The exchange may be freed when this returns.
 */
void evd_http_exchange_give(struct evd_http_exchange *exchange, struct evd_text piece, bool last);

/** Responds to `more` by closing the connection, so that the client sees that the streamed body is truncated. */
void evd_http_exchange_cut(struct evd_http_exchange *exchange);

/* The application's callbacks. All are called on a server thread, except `ended` after a hold, and must not block.
 * `head` and `refuse` may exhaust the arena: the server then responds with 503. */
struct evd_http_application {
    void *self;
    /* The request's head is complete. To read the body, set *ret_body_limit_bytes (0: none is allowed) and return
     * false. To respond at once, fill *ret_answer and return true. */
    bool (*head)(void *self, struct evd_http_exchange *exchange, size_t *ret_body_limit_bytes,
                 struct evd_http_response *ret_answer);
    /* Called before the body is read, if `head` set `needs_precheck`. The application owns the exchange until it
     * responds or accepts the body. */
    void (*precheck)(void *self, struct evd_http_exchange *exchange);
    /* The request's body is complete. The application owns the exchange until it responds. */
    void (*whole)(void *self, struct evd_http_exchange *exchange);
    /* The kernel has taken the streamed body so far. The application must call evd_http_exchange_give or
     * evd_http_exchange_cut. Not called for HEAD. May be NULL if nothing is streamed. */
    void (*more)(void *self, struct evd_http_exchange *exchange);
    /* Renders the server's own refusals (400, 413, 414, 415, 429, 431, 501, 503, 505, 507 when there is no room on
     * the disk for a body, and 409 when a response is larger than the spool) as problem+json; `what` lives as long as
     * the exchange. *ret_answer.status is set and may be changed; method and path are set only if they could be parsed.
     */
    void (*refuse)(void *self, struct evd_http_exchange *exchange, unsigned status, const char *what,
                   struct evd_http_response *ret_answer);
    /* The exchange has ended: the kernel took the response, or the client left (`sent` is false). For the log line and
     * the metrics. Called once for every exchange that was passed to `head` or `refuse`, before its memory is freed. */
    void (*ended)(void *self, struct evd_http_exchange *exchange, bool sent);
};

struct evd_http_server_options {
    const char *listen;     /* "127.0.0.1:8080", "[::1]:0", "unix:/path" (mode 0600), or "fd:3"; port 0: any free one.
                               Addresses are numeric. An inherited descriptor is taken and closed */
    unsigned threads;       /* epoll threads; 0: 2 */
    unsigned connections;   /* the limit; 0: 1024. Further ones wait in the kernel's queue */
    unsigned idle_seconds;  /* closes a connection without traffic; 0: 30 */
    unsigned request_ms;    /* how long a request may take to arrive, and a response to leave; 0: 15000. See `reap` */
    size_t arena_cap_bytes; /* the limit of each exchange's arena; 0: EVD_LIMIT_CALL_ARENA_BYTES */
    const struct evd_clock *clock; /* borrowed */
    struct evd_spool *spool;       /* borrowed, for bodies above EVD_HTTP_SPOOL_ABOVE_BYTES; NULL: all stay in memory */
    struct evd_budget *budget;     /* borrowed, for each exchange's arena and bodies; NULL: none */
    struct evd_http_application application;
};

/** Starts listening and serving. On failure it returns NULL, with a message in ret_error. It copies the options and
 * borrows what they point to. It replaces a stale socket file, but fails if another process listens on it. */
struct evd_http_server *evd_http_server_open(const struct evd_http_server_options *options, char ret_error[256]);

/** The port in use; 0 for AF_UNIX. */
uint16_t evd_http_server_port(const struct evd_http_server *server);

/** Stops accepting connections, and closes the listening socket. Clients that have already connected are still served,
 * with `Connection: close`. Call it once, from one thread. */
void evd_http_server_quiesce(struct evd_http_server *server);

/** Exchanges whose head was complete and that have not ended. */
size_t evd_http_server_in_flight(const struct evd_http_server *server);

/** Connections that are open now. */
size_t evd_http_server_connections(const struct evd_http_server *server);

/** How many errors libmicrohttpd has logged. Their text is dropped, because it can contain client data. */
size_t evd_http_server_complaints(const struct evd_http_server *server);

/**
 * Closes connections that are too slow. Call it about every 250 ms, from one thread, and not while the server closes.
 * Time spent in the application does not count towards these limits:
 *
 *   - The request line: idle_seconds + request_ms from the previous response, or from connecting.
 *   - The headers: request_ms from the request line.
 *   - The body: the same, plus one second for each EVD_HTTP_SLOWEST_BYTES_PER_S declared (if chunked: received).
 *   - A response: as for a body, from its start. In a stream, the limit applies to each buffer (at most 32 KiB), not to
 *     the whole.
 */
void evd_http_server_reap(struct evd_http_server *server);

/** Closes the connections of streamed or long responses, whose clients then see a truncated body. For the end of the
 * shutdown's grace period. Call it from one thread, and not while the server closes. */
void evd_http_server_cut_streams(struct evd_http_server *server);

/** Closes idle connections, stops and frees the server. Accepts NULL. Call it after evd_http_server_quiesce, when
 * nothing is in flight. Late requests get 503. It waits for any exchange that the application has yet to respond to. */
void evd_http_server_close(struct evd_http_server *server);

#endif
