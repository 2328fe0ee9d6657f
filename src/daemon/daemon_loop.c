/*
 * The loop: timers, signals, and the way to the end.
 *
 *   serving ──SIGTERM──► lingering ──drain-seconds──► ending ──nothing in flight, or time is up──► out of the loop
 */
#include "daemon_private.h"

#include "evidenced/base/clock.h"
#include "evidenced/store/backup.h"
#include "evidenced/store/embedded.h"

#include <assert.h>
#include <malloc.h>
#include <unistd.h>

enum {
    REAP_MS = 250,
    PROBE_MS = 1000,
    KEY_WATCH_MS = 5000,
    WAITS_MS = 100,
    END_POLL_MS = 5,
    CUT_MS = 20000,  /* then streams, long reads and backups are cut off, so that the rest ends in time */
    STOP_MS = 29000, /* then what is in flight is given up */
    STOP_S = 30,     /* then a signal ends it, whatever it hangs in */
    PROBES_MISSED = 3,
    EXIT_AT_ONCE = 1,
    EXIT_OVERDUE = 128 + SIGALRM, /* what a shell says of one that the signal ended */
};

static void log_event(struct evd_daemon *daemon, enum evd_log_level level, const char *event) {
    evd_log_event(daemon->log, level, event, NULL, 0);
}

/* Readiness. A store that hangs must not hang the loop: it is asked on a thread of the pool, and one question at a
 * time. */

static enum evd_readiness readiness_of(const struct evd_daemon *daemon, enum evd_store_status status) {
    switch (status) {
    case EVD_STORE_OK: return evd_daemon_fleet_readiness(daemon);
    case EVD_STORE_FULL: return EVD_UNREADY_STORE_FULL;
    case EVD_STORE_CORRUPT: return EVD_UNREADY_STORE_CORRUPT;
    case EVD_STORE_CONFLICT:
    case EVD_STORE_DUPLICATE:
    case EVD_STORE_TOO_LARGE:
    case EVD_STORE_UNKNOWN:
    case EVD_STORE_UNAVAILABLE: break;
    }
    return EVD_UNREADY_STORE_UNAVAILABLE;
}

static void ask_store(struct evd_daemon *daemon) {
    struct evd_store_result result = evd_store_probe(daemon->store, evd_clock_monotonic_ms(daemon->clock));
    atomic_store(&daemon->probed, readiness_of(daemon, result.status));
}

static void tell_ready(struct evd_daemon *daemon, enum evd_readiness readiness) {
    evd_edge_set_ready(daemon->edge, evd_readiness_outcome(readiness));
    evd_daemon_tell_readiness(daemon, readiness);
}

void evd_daemon_probe(struct evd_daemon *daemon) {
    ask_store(daemon);
    tell_ready(daemon, (enum evd_readiness)atomic_load(&daemon->probed));
}

void evd_daemon_probe_first(struct evd_daemon *daemon) {
    if (daemon->fleet == NULL)
        evd_daemon_probe(daemon);
    else
        ask_store(daemon);
}

static void probe_works(uv_work_t *work) {
    ask_store(work->data);
}

static void probe_worked(uv_work_t *work, int status) {
    struct evd_daemon *daemon = work->data;
    daemon->probing = false;
    daemon->probes_missed = 0;
    if (status == 0) tell_ready(daemon, (enum evd_readiness)atomic_load(&daemon->probed));
}

static void on_probe(uv_timer_t *timer) {
    struct evd_daemon *daemon = timer->data;
    if (daemon->probing) {
        if (++daemon->probes_missed >= PROBES_MISSED) tell_ready(daemon, EVD_UNREADY_STORE_UNRESPONSIVE);
        return;
    }
    daemon->probe.data = daemon;
    daemon->probing = uv_queue_work(&daemon->loop, &daemon->probe, probe_works, probe_worked) == 0;
}

/* With only its own block cache, the store decompresses most records of a large review again for each report. */
static void lend_spare_memory(struct evd_daemon *daemon) {
    const size_t spare_bytes = evd_budget_spare_bytes(&daemon->budget, daemon->lent_bytes);
    if (evd_config_store(daemon->config) != EVD_CONFIG_STORE_EMBEDDED || spare_bytes == daemon->lent_bytes) return;
    evd_embedded_lend_memory(daemon->store, spare_bytes);
    if (spare_bytes < daemon->lent_bytes) (void)malloc_trim(0); /* the heaps would keep the freed blocks */
    daemon->lent_bytes = spare_bytes;
}

static void on_reap(uv_timer_t *timer) {
    struct evd_daemon *daemon = timer->data;
    for (int door = 0; door < EVD_DOOR_COUNT; door++)
        evd_http_server_reap(daemon->servers[door]);
    lend_spare_memory(daemon);
}

static void on_key_watch(uv_timer_t *timer) {
    evd_daemon_watch_keys(timer->data);
}

static void on_waits(uv_timer_t *timer) {
    const struct evd_daemon *daemon = timer->data;
    evd_operations_tick(daemon->operations);
}

static void on_watchdog(uv_timer_t *timer) {
    evd_daemon_tell_alive(timer->data);
}

/* The end. */

static size_t in_flight(const struct evd_daemon *daemon) {
    return evd_http_server_in_flight(daemon->servers[EVD_DOOR_API]) +
           evd_http_server_in_flight(daemon->servers[EVD_DOOR_CONTROL]) + evd_daemon_steps_in_hand(daemon);
}

static void cut_streams(struct evd_daemon *daemon) {
    evd_http_server_cut_streams(daemon->servers[EVD_DOOR_API]);
    evd_http_server_cut_streams(daemon->servers[EVD_DOOR_CONTROL]);
    if (daemon->runtime != NULL) evd_runtime_stop_long_reads(daemon->runtime);
    evd_store_cancel_backups(daemon->store);
}

static void on_end_poll(uv_timer_t *timer) {
    struct evd_daemon *daemon = timer->data;
    int64_t since_ms = evd_clock_monotonic_ms(daemon->clock) - daemon->stop_begun_ms;
    bool late = since_ms >= STOP_MS;
    if (since_ms >= CUT_MS) cut_streams(daemon);
    if (in_flight(daemon) > 0 && !late) return;
    daemon->overdue = in_flight(daemon) > 0;
    if (daemon->overdue) log_event(daemon, EVD_LOG_ERROR, "stopping-overdue");
    uv_stop(&daemon->loop);
}

static void on_linger_over(uv_timer_t *timer) {
    struct evd_daemon *daemon = timer->data;
    daemon->stage = EVD_STAGE_ENDING;
    evd_http_server_quiesce(daemon->servers[EVD_DOOR_API]);
    evd_http_server_quiesce(daemon->servers[EVD_DOOR_CONTROL]);
    evd_daemon_stop_locks(daemon);
    evd_operations_release(daemon->operations);
    evd_driver_stop(daemon->driver); /* what is left goes on at the next start */
    log_event(daemon, EVD_LOG_INFO, "stopped-accepting");
    (void)uv_timer_start(timer, on_end_poll, 0, END_POLL_MS);
}

static void end_overdue(int number) {
    (void)number;
    _exit(EXIT_OVERDUE);
}

/* There must be a handler: the kernel spares process 1 of a container what a signal does without one. */
static void limit_the_end(void) {
    (void)signal(SIGALRM, end_overdue);
    (void)alarm(STOP_S);
}

static void on_stop(uv_signal_t *signal, int number) {
    struct evd_daemon *daemon = signal->data;
    (void)number;
    if (daemon->stage != EVD_STAGE_SERVING) _exit(EXIT_AT_ONCE); /* asked twice: the store recovers by itself */
    daemon->stage = EVD_STAGE_LINGERING;
    daemon->stop_begun_ms = evd_clock_monotonic_ms(daemon->clock);
    limit_the_end();
    evd_edge_drain(daemon->edge);
    evd_daemon_tell_stopping(daemon);
    log_event(daemon, EVD_LOG_INFO, "draining");
    uint64_t linger_ms = evd_config_number(daemon->config, EVD_CONFIG_DRAIN_SECONDS) * 1000;
    (void)uv_timer_start(&daemon->ender, on_linger_over, linger_ms, 0);
}

static void on_hang_up(uv_signal_t *signal, int number) {
    (void)number;
    evd_daemon_tell_reloading(signal->data);
    evd_daemon_reload(signal->data);
    evd_daemon_reload_lock_certificates(signal->data);
    evd_daemon_tell_serving(signal->data);
}

/* The loop. */

static void add_timer(struct evd_daemon *daemon, uv_timer_t *timer, uv_timer_cb callback, uint64_t every_ms) {
    if (uv_timer_init(&daemon->loop, timer) != 0) abort();
    timer->data = daemon;
    if (callback != NULL && uv_timer_start(timer, callback, every_ms, every_ms) != 0) abort();
}

static void add_signal(struct evd_daemon *daemon, uv_signal_t *signal, uv_signal_cb callback, int number) {
    if (uv_signal_init(&daemon->loop, signal) != 0) abort();
    signal->data = daemon;
    if (uv_signal_start(signal, callback, number) != 0) abort();
}

static void close_handle(uv_handle_t *handle, void *argument) {
    (void)argument;
    if (!uv_is_closing(handle)) uv_close(handle, NULL);
}

void evd_daemon_loop_begin(struct evd_daemon *daemon) {
    uint64_t watchdog_ms = evd_systemd_watchdog_ms();
    if (uv_loop_init(&daemon->loop) != 0) abort();
    add_timer(daemon, &daemon->reaper, on_reap, REAP_MS);
    add_timer(daemon, &daemon->prober, on_probe, PROBE_MS);
    add_timer(daemon, &daemon->key_watch, on_key_watch, KEY_WATCH_MS);
    add_timer(daemon, &daemon->waits, on_waits, WAITS_MS);
    add_timer(daemon, &daemon->watchdog, watchdog_ms == 0 ? NULL : on_watchdog, watchdog_ms / 2);
    add_timer(daemon, &daemon->ender, NULL, 0);
    add_signal(daemon, &daemon->terminate, on_stop, SIGTERM);
    add_signal(daemon, &daemon->interrupt, on_stop, SIGINT);
    add_signal(daemon, &daemon->hang_up, on_hang_up, SIGHUP);
}

void evd_daemon_loop(struct evd_daemon *daemon) {
    (void)uv_run(&daemon->loop, UV_RUN_DEFAULT);
    assert(daemon->stage == EVD_STAGE_ENDING);
    uv_walk(&daemon->loop, close_handle, NULL);
    (void)uv_run(&daemon->loop, UV_RUN_DEFAULT); /* also waits for a probe that is under way */
    if (uv_loop_close(&daemon->loop) != 0) abort();
}
