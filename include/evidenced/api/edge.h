/*
 * The edge connects the HTTP server to the runtime. A request passes through these steps:
 *
 *   head    Serve fixed pages and CORS preflights, find the command, and refuse what the headers rule out.
 *   whole   The body has arrived. Queue the call for the workers, or respond with 429 if the queue is full.
 *   worker  Verify the token, apply the rate limits, parse headers and query, and start the call in the runtime.
 *   done    Send the receipt or problem, from any thread. A streamed view runs again for each piece. A call
 *           that began an operation may first wait for it, without occupying a worker.
 *   ended   Log one line.
 *
 * One edge serves three listeners, called doors. All three serve the probes.
 *
 *   - The API takes bearer tokens, and supports CORS.
 *   - The control socket admits only this process's user id. A caller there is the operator, unless it sends a bearer
 *     token. Only this door has POST /v1/operator/backup.
 *   - The admin listener serves /metrics and /version.
 */
#ifndef EVIDENCED_API_EDGE_H
#define EVIDENCED_API_EDGE_H

#include "evidenced/api/limiter.h"
#include "evidenced/auth/provider.h"
#include "evidenced/domain/outcome.h"
#include "evidenced/effects/sign_in.h"
#include "evidenced/metrics/figures.h"

#include <stddef.h>
#include <stdint.h>

struct evd_link_mail;
struct evd_clock;
struct evd_command;
struct evd_console;
struct evd_edge;
struct evd_http_application;
struct evd_log;
struct evd_mint_key;
struct evd_operations;
struct evd_runtime;
struct evd_store;

enum evd_edge_door { EVD_DOOR_API, EVD_DOOR_CONTROL, EVD_DOOR_ADMIN, EVD_DOOR_COUNT };

/* Everything that these options point to is borrowed for the edge's life. */
struct evd_edge_options {
    const struct evd_command *const *commands;
    size_t command_count;
    const struct evd_clock *clock;
    struct evd_keyring *keyring;
    struct evd_provider *provider; /* NULL: the keys come from a file */
    struct evd_figures *figures;
    struct evd_log *log;               /* NULL: none */
    struct evd_operations *operations; /* NULL: requests cannot wait for an operation, and `Prefer: wait` is ignored */
    const char *temporary_directory;   /* borrowed, for exports */
    uint64_t free_bytes_floor;         /* disk space that exports must leave free */
    int64_t max_file_bytes, max_project_file_bytes;
    int64_t deadline_ms; /* a call's time limit, from the last byte of its request */
    const char *version; /* the program's version */
    const char *profile; /* the build profile */
    unsigned store_format;
    size_t event_streams; /* the most that may be open at once; needs `operations` */
    int64_t event_interval_ms;
    bool sends_mail, mails_invitations;
    /* Copies the mail into `mail_queue`, or drops it when that is full. Needed if `sends_mail`. */
    void (*queue_mail)(void *mail_queue, const struct evd_link_mail *mail);
    void *mail_queue;
    const struct evd_console *console; /* NULL: none */
};

/* The settings that can be reloaded while the daemon runs. Texts are copied. */
struct evd_edge_settings {
    const struct evd_text *origins; /* allowed by CORS; spelled exactly as browsers send them */
    size_t origin_count;
    const struct evd_text *proxies; /* addresses or networks that are exempt from the limits per address */
    bool exempts_this_host;         /* treat loopback addresses as proxies too */
    size_t proxy_count;
    struct evd_limits subject;
};

/** Returns NULL if memory runs out. Callers get one call a second until evd_edge_set, and none before
 * evd_edge_start. */
struct evd_edge *evd_edge_new(const struct evd_edge_options *options);

/** Call it when no request is in flight. Accepts NULL. */
void evd_edge_free(struct evd_edge *edge);

/** Changes the settings, from the next request on. At most 64 origins and 64 proxies. Call it from one thread only. */
void evd_edge_set(struct evd_edge *edge, const struct evd_edge_settings *settings);

/** Starts accepting calls, and makes /startupz return 200. Borrows the runtime until the last exchange has ended. */
void evd_edge_start(struct evd_edge *edge, struct evd_runtime *runtime);

/** Enables the backup route for this store, which is borrowed like the runtime. Call it before evd_edge_start. Without
 * it, the route refers the operator to MongoDB's own tools. */
void evd_edge_offer_backups(struct evd_edge *edge, struct evd_store *store);

/* Built-in sign-in. */
struct evd_edge_sign_in {
    struct evd_sign_in_service service;
    struct evd_mint_key *key;
    struct evd_keyring *keyring; /* verifies the tokens that `key` signs */
};

/** Turns built-in sign-in on. Call it before evd_edge_start. `sign_in` is borrowed like the runtime. */
void evd_edge_offer_sign_in(struct evd_edge *edge, const struct evd_edge_sign_in *sign_in);

/** Sets what /readyz reports: EVD_OK, or why this instance should get no traffic. Calls are accepted either way. */
void evd_edge_set_ready(struct evd_edge *edge, enum evd_outcome_code code);

/** From now on, /readyz returns 503 Draining, regardless of evd_edge_set_ready. */
void evd_edge_drain(struct evd_edge *edge);

/** The callbacks for the HTTP server of this listener. The edge must outlive the server. */
void evd_edge_application(struct evd_edge *edge, enum evd_edge_door door, struct evd_http_application *ret_application);

#endif
