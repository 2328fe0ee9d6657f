#include "daemon_private.h"

#include "evidenced/base/clock.h"
#include "evidenced/commands/lock_node.h"
#include "evidenced/locks/peers.h"

enum { SYNC_INTERVAL_MS = 500, SYNC_DEADLINE_MS = 5000 };

struct evd_daemon_locks {
    struct evd_task task; /* first: run_sync casts it to the whole */
    struct evd_daemon *daemon;
    struct evd_peers *peers;
    struct evd_lock_node_state state;
    struct evd_arena arena;
    struct evd_call call;
    uv_timer_t timer;
    uv_sem_t idle; /* taken while the call runs */
    int64_t logged_generation;
};

static void on_synced(struct evd_call *call) {
    struct evd_daemon_locks *node = call->owner;
    int64_t generation = evd_locks_stats(evd_runtime_locks(call->runtime)).generation;
    const struct evd_log_field field = EVD_LOG_FIELD_I64("generation", generation);
    if (generation != node->logged_generation)
        evd_log_event(node->daemon->log, generation > 0 ? EVD_LOG_INFO : EVD_LOG_WARN,
                      generation > 0 ? "lock-map-active" : "lock-map-inactive", &field, 1);
    node->logged_generation = generation;
    evd_arena_done(&call->attempt_arena);
    evd_arena_done(&node->arena);
    uv_sem_post(&node->idle);
}

static void run_sync(struct evd_task *task) {
    struct evd_daemon_locks *node = (struct evd_daemon_locks *)task;
    node->call = (struct evd_call){.command = &evd_command_sync_lock_node,
                                   .arena = &node->arena,
                                   .request = &node->state,
                                   .deadline_ms = evd_clock_monotonic_ms(node->daemon->clock) + SYNC_DEADLINE_MS,
                                   .done = on_synced,
                                   .owner = node};
    evd_arena_init(&node->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_arena_init(&node->call.attempt_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_runtime_run(node->daemon->runtime, &node->call);
}

static void on_timer(uv_timer_t *timer) {
    struct evd_daemon_locks *node = timer->data;
    if (uv_sem_trywait(&node->idle) == 0) evd_runtime_go_on(node->daemon->runtime, &node->task);
}

static bool open_peers(struct evd_daemon *daemon, char *ret_error) {
    const struct evd_config *config = daemon->config;
    char error[EVD_PEERS_ERROR_BYTES];
    struct evd_peers_options options = {.node = daemon->locks->state.name.bytes,
                                        .listen = evd_config_text(config, EVD_CONFIG_LOCK_LISTEN).bytes,
                                        .certificate_file = evd_config_text(config, EVD_CONFIG_LOCK_CERT_FILE).bytes,
                                        .key_file = evd_config_text(config, EVD_CONFIG_LOCK_KEY_FILE).bytes,
                                        .ca_file = evd_config_text(config, EVD_CONFIG_LOCK_CA_FILE).bytes,
                                        .locks = evd_runtime_locks(daemon->runtime),
                                        .log = daemon->log};
    daemon->locks->peers = evd_peers_open(&options, error);
    return daemon->locks->peers != NULL || evd_daemon_fail(ret_error, "%s", error);
}

bool evd_daemon_open_locks(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct evd_text name = evd_config_text(daemon->config, EVD_CONFIG_LOCK_NODE);
    struct evd_text homes = evd_config_text(daemon->config, EVD_CONFIG_LOCK_HOMES);
    bool has_certificate = evd_config_text(daemon->config, EVD_CONFIG_LOCK_CERT_FILE).size_bytes > 0;
    struct evd_home_map map = {0};
    if (name.size_bytes == 0 && homes.size_bytes == 0 && !has_certificate) return true;
    if (!evd_home_name_is_valid(name))
        return evd_daemon_fail(ret_error, "lock-node must be 1 to 63 lower-case letters, digits, dots or hyphens.");
    const char *error = homes.size_bytes == 0 ? NULL : evd_home_map_parse(&map, homes);
    if (error != NULL) return evd_daemon_fail(ret_error, "lock-homes cannot be used. %s", error);
    if (map.count != 1 && !has_certificate)
        return evd_daemon_fail(
            ret_error,
            "lock-node needs lock-cert-file, lock-key-file and lock-ca-file, unless lock-homes lists a single node.");
    struct evd_daemon_locks *node = daemon->locks = malloc(sizeof *node);
    if (node == NULL) abort();
    *node =
        (struct evd_daemon_locks){.task.run = run_sync, .daemon = daemon, .state.name = name, .logged_generation = -1};
    node->state.initial = (struct evd_lock_map){
        .generation = 1,
        .homes = homes,
        .delegation_seconds = (int64_t)evd_config_number(daemon->config, EVD_CONFIG_LOCK_DELEGATION_SECONDS)};
    if (uv_sem_init(&node->idle, 1) != 0) abort();
    return !has_certificate || open_peers(daemon, ret_error);
}

void evd_daemon_follow_home_map(struct evd_daemon *daemon) {
    struct evd_daemon_locks *node = daemon->locks;
    if (node == NULL) return;
    uv_sem_wait(&node->idle);
    run_sync(&node->task);
    if (uv_timer_init(&daemon->loop, &node->timer) != 0) abort();
    node->timer.data = node;
    (void)uv_timer_start(&node->timer, on_timer, SYNC_INTERVAL_MS, SYNC_INTERVAL_MS);
}

void evd_daemon_reload_lock_certificates(struct evd_daemon *daemon) {
    if (daemon->locks != NULL && daemon->locks->peers != NULL) evd_peers_reload(daemon->locks->peers);
}

void evd_daemon_stop_locks(struct evd_daemon *daemon) {
    evd_coordinator_stop(evd_locks_enter(evd_runtime_locks(daemon->runtime)));
    evd_locks_leave(evd_runtime_locks(daemon->runtime));
}

void evd_daemon_close_locks(struct evd_daemon *daemon) {
    struct evd_daemon_locks *node = daemon->locks;
    if (node == NULL) return;
    uv_sem_wait(&node->idle);
    uv_sem_destroy(&node->idle);
    evd_peers_close(node->peers);
    free(node);
    daemon->locks = NULL;
}
