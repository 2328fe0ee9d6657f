/*
 * What the daemon's files share.
 */
#ifndef EVIDENCED_SRC_HTTP_DAEMON_PRIVATE_H
#define EVIDENCED_SRC_HTTP_DAEMON_PRIVATE_H

#include "evidenced/base/budget.h"
#include "evidenced/effects/mailer.h"
#include "evidenced/http/server.h"

#include "daemon_locks.h"
#include "daemon_upgrade.h"
#include "systemd.h"

#include "evidenced/api/console.h"
#include "evidenced/api/edge.h"
#include "evidenced/base/log.h"
#include "evidenced/daemon/daemon.h"
#include "evidenced/fleet/fleet.h"
#include "evidenced/http/spool.h"
#include "evidenced/operation/driver.h"
#include "evidenced/runtime/operations.h"
#include "evidenced/runtime/runtime.h"
#include "evidenced/store/store.h"

#include <stdatomic.h>
#include <uv.h>

struct evd_message;
struct evd_mongo_options;

enum { EVD_DAEMON_ADDRESS_BYTES = 128 };

enum evd_daemon_stage { EVD_STAGE_SERVING, EVD_STAGE_LINGERING, EVD_STAGE_ENDING };

/* Whether the daemon is ready, or else why not. */
enum evd_readiness {
    EVD_READINESS_UNKNOWN,
    EVD_READY,
    EVD_UNREADY_STORE_UNAVAILABLE,
    EVD_UNREADY_STORE_UNRESPONSIVE,
    EVD_UNREADY_STORE_FULL,
    EVD_UNREADY_STORE_CORRUPT,
    EVD_UNREADY_JOINING,
    EVD_UNREADY_NO_WRITE_LEASE,
    EVD_UNREADY_TOO_OLD,
    EVD_UNREADY_CLOCK_SKEW,
    EVD_UNREADY_CLOCK_STEP,
};

struct evd_daemon {
    const struct evd_config *config;
    const struct evd_config_input *input;
    struct evd_clock_guard *clock_guard;
    const struct evd_clock *clock; /* the guard's */
    int data;                      /* the data directory, locked; -1: not yet */
    struct evd_log *log;
    struct evd_keyring *keyring;
    struct evd_provider *provider; /* NULL: the keys come from a file */
    char *jwks_path;               /* of the key set in use; empty: none. Owned */
    struct evd_figures *figures;
    struct evd_edge *edge;
    struct evd_console *console;
    struct evd_spool *spool;
    struct evd_budget budget;
    size_t lent_bytes;                    /* of the budget, to the embedded store */
    struct evd_operations *operations;    /* who waits for one */
    char handed[EVD_SYSTEMD_WHERE_BYTES]; /* the API's socket, when it was handed over; else empty */
    struct evd_http_server *servers[EVD_DOOR_COUNT];
    struct evd_store *store;
    struct evd_runtime *runtime;
    bool is_access_held;                    /* at the start */
    struct evd_daemon_locks *locks;         /* NULL: not a node of a lock cluster */
    struct evd_daemon_sign_in *sign_in;     /* NULL: built-in sign-in is off */
    struct evd_link_queue *link_queue;      /* NULL: no mail is sent */
    struct evd_mailer *mailer;              /* NULL: no mail is sent */
    struct evd_driver *driver;              /* of operations */
    struct evd_checker *checker;            /* of integrity */
    struct evd_ranker *ranker;              /* of priority screening */
    struct evd_fleet *fleet;                /* NULL: the store is this daemon's alone */
    char address[EVD_DAEMON_ADDRESS_BYTES]; /* as its others know it */
    struct evd_daemon_upgrade upgrade;

    uv_loop_t loop;
    uv_timer_t reaper, prober, key_watch, waits, watchdog, ender;
    uv_signal_t terminate, interrupt, hang_up;
    uv_work_t probe;
    bool probing;
    unsigned probes_missed;
    atomic_int probed;                         /* enum evd_readiness */
    enum evd_readiness told;                   /* the last that was logged */
    char complaint[EVD_STORE_COMPLAINT_BYTES]; /* of the store's, the last that was logged */
    enum evd_daemon_stage stage;
    int64_t stop_begun_ms;
    bool overdue;
};

/* daemon.c */

/** Say why it cannot start. False. */
bool evd_daemon_fail(char ret_error[EVD_DAEMON_ERROR_BYTES], const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** Make the data directory when it is missing, and have it alone as long as the descriptor is open. -1, and a sentence,
 * when that cannot be. */
int evd_daemon_hold_data(const char *path, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/* daemon_clock.c */

/** Sets the daemon's clock and its guard, which logs each step. The log must be open. */
void evd_daemon_open_clock(struct evd_daemon *daemon);

/* daemon_settings.c */

/** Hand what may change to whom it concerns. */
void evd_daemon_apply(struct evd_daemon *daemon, const struct evd_config *config);

/** Read the configuration and the key set again; what is unusable is logged and leaves things as they are. */
void evd_daemon_reload(struct evd_daemon *daemon);

/** Read the key set when its file has changed. */
void evd_daemon_watch_keys(struct evd_daemon *daemon);

/* daemon_sign_in.c */

/** Turns built-in sign-in on, if it is configured. After the API listens and the store is open, before the runtime. */
bool evd_daemon_open_sign_in(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]);
void evd_daemon_close_sign_in(struct evd_daemon *daemon);

/** NULL: built-in sign-in is off. */
const struct evd_sign_in_service *evd_daemon_sign_in_service(const struct evd_daemon *daemon);

/* daemon_link_mail.c */

/** NULL without memory. */
struct evd_link_queue *evd_link_queue_new(struct evd_daemon *daemon);
void evd_link_queue_free(struct evd_link_queue *queue);

/** The edge's `queue_mail`; `self` is the queue. Any thread may call. */
void evd_link_queue_add(void *self, const struct evd_link_mail *mail);

/** The mailer's `next_message`; `self` is the daemon. */
bool evd_daemon_next_link(void *self, struct evd_message *ret_message);

/* daemon_store.c */

/** Open the store the configuration names. False, and a sentence for the operator, when it cannot be had. */
bool evd_daemon_open_store(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** Opens the configured MongoDB; NULL and a message on failure. Warnings go to `log` unless it is NULL. */
struct evd_store *evd_daemon_connect(const struct evd_config *config, const struct evd_config_input *input,
                                     const struct evd_clock *clock, struct evd_log *log,
                                     char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** What the configuration says of MongoDB. Texts are in the arena. False, and a sentence, when the password cannot be
 * read. */
bool evd_daemon_mongodb(const struct evd_config *config, const struct evd_config_input *input, struct evd_arena *arena,
                        struct evd_mongo_options *ret_options, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** What /version calls the way it keeps records. */
unsigned evd_daemon_store_format(const struct evd_daemon *daemon);

/* daemon_operations.c */

/** An operation was begun, or may have been: the runtime's observer; self is the daemon. */
void evd_daemon_began(void *self, evd_uuid project, evd_uuid operation);
void evd_daemon_may_have_begun(void *self, evd_uuid project, evd_uuid operation);

/** Drive operations from now on, those of earlier starts first. */
void evd_daemon_drive(struct evd_daemon *daemon);

/** Steps that are not done yet. */
size_t evd_daemon_steps_in_hand(const struct evd_daemon *daemon);

/* daemon_provider.c */

/** Log how many keys are in use and how many were skipped. */
void evd_daemon_log_keys(const struct evd_daemon *daemon);

/** Start following the identity provider's keys, if configured. False, with a message, when there are none. */
bool evd_daemon_open_provider(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/* daemon_mail.c */

/** Logs and counts an attempt to send mail of the link queue; `self` is the daemon. */
void evd_daemon_link_attempted(void *self, enum evd_mail_result result, const struct evd_smtp_reply *reply);

/** Start sending mail, if configured. False, with a message, when the options are unusable. */
bool evd_daemon_open_mailer(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/* daemon_ranker.c */

/** Starts the thread that trains the rankings. */
void evd_daemon_open_ranker(struct evd_daemon *daemon);

/** Has the stage trained until it is idle. For any thread; a known stage is ignored. */
void evd_ranker_add(struct evd_ranker *ranker, evd_uuid project, evd_uuid stage);

/** Call it before the runtime closes; fine when none was opened. */
void evd_daemon_close_ranker(struct evd_daemon *daemon);

/* daemon_fleet.c */

/** What the runtime is to be opened with; NULL where nobody else writes to the store. */
const struct evd_runtime_fleet *evd_daemon_fleet_new(struct evd_daemon *daemon);

/** Take a place among the others, and wait for it as long as a call would; the daemon serves without, but writes
 * nothing until it has one. Signals are taken by now: whoever has joined does not just vanish. */
void evd_daemon_join(struct evd_daemon *daemon);

/** Readiness as far as it depends on that place. */
enum evd_readiness evd_daemon_fleet_readiness(const struct evd_daemon *daemon);

/** All calls are answered, and no operation is driven any more. Before the runtime is closed. */
void evd_daemon_leave(struct evd_daemon *daemon);

/* daemon_status.c: what systemd is told, where it asked. The log has a warning when it did not take it. */

/** That the store is being opened, which may take as long as its log is. */
void evd_daemon_tell_opening(const struct evd_daemon *daemon);

/** That the daemon serves, from now on or again. */
void evd_daemon_tell_serving(const struct evd_daemon *daemon);

/** What /readyz responds with. */
enum evd_outcome_code evd_readiness_outcome(enum evd_readiness readiness);

/** The readiness, when it has changed. The log has each reason, and the store's own words when they are new. */
void evd_daemon_tell_readiness(struct evd_daemon *daemon, enum evd_readiness readiness);

/** That the configuration is being read again; evd_daemon_tell_serving ends it. */
void evd_daemon_tell_reloading(const struct evd_daemon *daemon);

void evd_daemon_tell_stopping(const struct evd_daemon *daemon);

/** That the loop turns. */
void evd_daemon_tell_alive(const struct evd_daemon *daemon);

/* daemon_loop.c */

/** Ask the store once, on this thread, whether it can commit. */
void evd_daemon_probe(struct evd_daemon *daemon);

/** The same at the start. One of several daemons cannot be ready yet, so it reports nothing until it has joined. */
void evd_daemon_probe_first(struct evd_daemon *daemon);

/** Take signals from now on; they are acted on by the loop. */
void evd_daemon_loop_begin(struct evd_daemon *daemon);

/** Run timers and signals until the daemon is to end and nothing is in flight, or time is up. */
void evd_daemon_loop(struct evd_daemon *daemon);

#endif
