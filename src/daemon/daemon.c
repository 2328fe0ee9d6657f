/*
 * Putting the daemon together, in an order that lets probes answer while the store recovers, and taking it apart.
 */
#include "daemon_private.h"
#include "evidenced/base/array.h"
#include "evidenced/base/crash.h"

#include "daemon_integrity.h"

#include "evidenced/base/clock_guard.h"
#include "evidenced/base/limits.h"
#include "evidenced/base/random.h"
#include "evidenced/commands/table.h"
#include "evidenced/effects/mailer.h"
#include "evidenced/runtime/watermark.h"

#include "version.inc"

#include <errno.h>
#include <fcntl.h>
#include <malloc.h>
#include <signal.h>
#include <stdarg.h>
#include <sys/file.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#if defined __SANITIZE_ADDRESS__
#define PROFILE "asan"
#elif defined __SANITIZE_THREAD__
#define PROFILE "tsan"
#elif defined EVD_TEST
#define PROFILE "test"
#else
#define PROFILE "release"
#endif

#ifdef EVD_TEST
static const bool conformance = true;
#else
static const bool conformance = false;
#endif

enum { DOOR_THREADS = 2, SIDE_DOOR_THREADS = 1, SIDE_DOOR_CONNECTIONS = 64, LARGE_BLOCK_BYTES = 1024 * 1024 };

bool evd_daemon_fail(char ret_error[EVD_DAEMON_ERROR_BYTES], const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(ret_error, EVD_DAEMON_ERROR_BYTES, format, arguments);
    va_end(arguments);
    return false;
}

static const char *text_of(const struct evd_daemon *daemon, enum evd_config_option option) {
    return evd_config_text(daemon->config, option).bytes; /* NUL behind it */
}

static uint64_t number_of(const struct evd_daemon *daemon, enum evd_config_option option) {
    return evd_config_number(daemon->config, option);
}

/* Each connection is a descriptor, and the store has its files. */
static void raise_file_limit(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
    limit.rlim_cur = limit.rlim_max;
    (void)setrlimit(RLIMIT_NOFILE, &limit);
}

/* Large blocks go back to the system when they are freed. Left to itself the library, once one was freed, takes such
 * blocks from each thread's own heap, which keeps them: some 100 MiB a thread that ever ran a large import. */
static void give_large_blocks_back(void) {
    /* The block cache fills from every worker, and each heap keeps its own peak. The default is eight per core. */
    (void)mallopt(M_ARENA_MAX, (int)sysconf(_SC_NPROCESSORS_ONLN));
    (void)mallopt(M_MMAP_THRESHOLD, LARGE_BLOCK_BYTES);
    (void)mallopt(M_TRIM_THRESHOLD, LARGE_BLOCK_BYTES); /* what a call frees at a heap's end, the next one takes */
}

/* Requests and operations get what the parts with bounds of their own leave. Settings that leave too little still
 * start: they may be older than memory-mib. */
static void divide_memory(struct evd_daemon *daemon) {
    enum { FIXED_MIB = 664 }; /* the program, the store's buffers, the caches, connections and a password's hash */
    const uint64_t total_mib = number_of(daemon, EVD_CONFIG_MEMORY_MIB), least_mib = total_mib / 4;
    const uint64_t other_mib = FIXED_MIB + number_of(daemon, EVD_CONFIG_RANKING_MEMORY_MIB);
    const bool is_enough = other_mib + least_mib <= total_mib;
    const struct evd_log_field fields[] = {
        EVD_LOG_FIELD_TEXT("message",
                           EVD_TEXT("The daemon can exceed memory-mib. Raise it, or lower ranking-memory-mib.")),
        EVD_LOG_FIELD_U64("possible_mib", other_mib + least_mib)};
    daemon->budget.limit_bytes = (is_enough ? total_mib - other_mib : least_mib) * EVD_MIB;
    if (!is_enough) evd_log_event(daemon->log, EVD_LOG_WARN, "memory-too-small", fields, EVD_COUNT_OF(fields));
}

int evd_daemon_hold_data(const char *path, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    if (mkdir(path, 0700) != 0 && errno != EEXIST) {
        (void)evd_daemon_fail(ret_error, "The data directory %.300s cannot be created: %s.", path,
                              strerrordesc_np(errno));
        return -1;
    }
    int data = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (data < 0) {
        (void)evd_daemon_fail(ret_error, "The data directory %.300s cannot be used: %s.", path, strerrordesc_np(errno));
    } else if (flock(data, LOCK_EX | LOCK_NB) != 0) {
        (void)evd_daemon_fail(ret_error, "Another process is using the data directory %.300s: stop it first.", path);
        (void)close(data);
        data = -1;
    }
    return data;
}

/* Also where MongoDB keeps the records, large bodies wait there and the control socket is. */
static bool make_data(struct evd_daemon *daemon, char *ret_error) {
    daemon->data = evd_daemon_hold_data(text_of(daemon, EVD_CONFIG_DATA), ret_error);
    return daemon->data >= 0;
}

static bool open_keyring(struct evd_daemon *daemon, char *ret_error) {
    char error[EVD_KEYRING_ERROR_BYTES] = "";
    struct evd_token_rules rules = {.issuer = evd_config_text(daemon->config, EVD_CONFIG_TOKEN_ISSUER),
                                    .audience = evd_config_text(daemon->config, EVD_CONFIG_TOKEN_AUDIENCE),
                                    .investigator_claim =
                                        evd_config_text(daemon->config, EVD_CONFIG_TOKEN_INVESTIGATOR_CLAIM),
                                    .leeway_ms = (int64_t)number_of(daemon, EVD_CONFIG_TOKEN_LEEWAY_SECONDS) * 1000};
    rules.creator_claim = evd_config_text(daemon->config, EVD_CONFIG_TOKEN_CREATOR_CLAIM);
    rules.creator_value = evd_config_text(daemon->config, EVD_CONFIG_TOKEN_CREATOR_VALUE);
    const char *source = text_of(daemon, EVD_CONFIG_TOKEN_JWKS);
    daemon->jwks_path = strdup(evd_provider_is_source(source) ? "" : source);
    daemon->keyring = evd_keyring_new(&rules);
    if (daemon->jwks_path == NULL || daemon->keyring == NULL)
        return evd_daemon_fail(ret_error, "Out of memory at start-up.");
    if (daemon->jwks_path[0] == '\0' || evd_keyring_load(daemon->keyring, daemon->jwks_path, error)) return true;
    return evd_daemon_fail(ret_error, "%s", error);
}

static bool open_edge(struct evd_daemon *daemon, char *ret_error) {
    daemon->operations = evd_operations_new(daemon->clock);
    const bool sends_mail = text_of(daemon, EVD_CONFIG_SMTP_SERVER)[0] != '\0';
    const bool knows_console =
        text_of(daemon, EVD_CONFIG_CONSOLE_URL)[0] != '\0' || text_of(daemon, EVD_CONFIG_SIGN_IN_URL)[0] != '\0';
    if (sends_mail) daemon->link_queue = evd_link_queue_new(daemon);
    struct evd_edge_options options = {
        .clock = daemon->clock,
        .keyring = daemon->keyring,
        .log = daemon->log,
        .operations = daemon->operations,
        .temporary_directory = text_of(daemon, EVD_CONFIG_DATA),
        .free_bytes_floor = number_of(daemon, EVD_CONFIG_FREE_MIB) * EVD_MIB,
        .max_file_bytes = (int64_t)(number_of(daemon, EVD_CONFIG_FILE_MAX_MIB) * EVD_MIB),
        .max_project_file_bytes = (int64_t)(number_of(daemon, EVD_CONFIG_PROJECT_FILES_MAX_MIB) * EVD_MIB),
        .deadline_ms = (int64_t)number_of(daemon, EVD_CONFIG_DEADLINE_MS),
        .event_streams = number_of(daemon, EVD_CONFIG_CONNECTIONS) / 2,
        .event_interval_ms = (int64_t)number_of(daemon, EVD_CONFIG_EVENT_INTERVAL_MS),
        .sends_mail = sends_mail,
        .mails_invitations = sends_mail && knows_console,
        .queue_mail = evd_link_queue_add,
        .mail_queue = daemon->link_queue,
        .version = EVD_VERSION,
        .profile = PROFILE,
        .store_format = evd_daemon_store_format(daemon)};
    if (daemon->operations == NULL || (sends_mail && daemon->link_queue == NULL))
        return evd_daemon_fail(ret_error, "Out of memory at start-up.");
    options.console = daemon->console = evd_console_open(daemon->config, ret_error, EVD_DAEMON_ERROR_BYTES);
    if (daemon->console == NULL) return false;
    options.commands = evd_command_table(&options.command_count);
    options.figures = daemon->figures = evd_figures_new(options.commands, options.command_count);
    if (daemon->figures != NULL && !evd_daemon_open_provider(daemon, ret_error)) return false;
    options.provider = daemon->provider;
    daemon->edge = daemon->figures == NULL ? NULL : evd_edge_new(&options);
    if (daemon->edge == NULL) return evd_daemon_fail(ret_error, "Out of memory at start-up.");
    evd_daemon_apply(daemon, daemon->config);
    return true;
}

static bool open_spool(struct evd_daemon *daemon, char *ret_error) {
    char *directory = NULL, error[EVD_SPOOL_ERROR_BYTES] = "";
    if (asprintf(&directory, "%s/spool", text_of(daemon, EVD_CONFIG_DATA)) < 0)
        return evd_daemon_fail(ret_error, "Out of memory at start-up.");
    struct evd_spool_options options = {.directory = directory,
                                        .most_bytes = EVD_LIMIT_SPOOL_BYTES,
                                        .free_bytes_floor = number_of(daemon, EVD_CONFIG_FREE_MIB) * EVD_MIB};
    daemon->spool = evd_spool_open(&options, error);
    free(directory);
    return daemon->spool != NULL || evd_daemon_fail(ret_error, "%s", error);
}

static bool open_door(struct evd_daemon *daemon, enum evd_edge_door door, const char *listen, char *ret_error) {
    bool is_api = door == EVD_DOOR_API;
    char error[256] = "";
    struct evd_http_server_options options = {
        .listen = listen,
        .threads = is_api ? DOOR_THREADS : SIDE_DOOR_THREADS,
        .connections = is_api ? (unsigned)number_of(daemon, EVD_CONFIG_CONNECTIONS) : SIDE_DOOR_CONNECTIONS,
        .idle_seconds = (unsigned)number_of(daemon, EVD_CONFIG_IDLE_SECONDS),
        .request_ms = (unsigned)number_of(daemon, EVD_CONFIG_REQUEST_SECONDS) * 1000,
        .clock = daemon->clock,
        .spool = daemon->spool,
        .budget = door == EVD_DOOR_ADMIN ? NULL : &daemon->budget}; /* the metrics must show a full budget */
    evd_edge_application(daemon->edge, door, &options.application);
    daemon->servers[door] = evd_http_server_open(&options, error);
    return daemon->servers[door] != NULL || evd_daemon_fail(ret_error, "%s", error);
}

static bool can_authenticate(struct evd_daemon *daemon) {
    return evd_keyring_count(daemon->keyring) > 0 || text_of(daemon, EVD_CONFIG_SIGN_IN_URL)[0] != '\0';
}

/* Of one that is handed over nobody knows who can reach it: as for `fd:`, there must be keys. */
static bool take_socket(struct evd_daemon *daemon, char *ret_error) {
    if (!evd_systemd_socket(daemon->handed))
        return evd_daemon_fail(ret_error,
                               "Socket activation passed more than one socket; only the API socket is supported.");
    return daemon->handed[0] == '\0' || can_authenticate(daemon) ||
           evd_daemon_fail(ret_error, "Socket activation needs token-jwks for authentication.");
}

static const char *api_address(const struct evd_daemon *daemon) {
    return daemon->handed[0] == '\0' ? text_of(daemon, EVD_CONFIG_LISTEN) : daemon->handed;
}

static bool open_doors(struct evd_daemon *daemon, char *ret_error) {
    char control[128];
    (void)snprintf(control, sizeof control, "unix:%s", text_of(daemon, EVD_CONFIG_CONTROL));
    return take_socket(daemon, ret_error) && open_door(daemon, EVD_DOOR_CONTROL, control, ret_error) &&
           open_door(daemon, EVD_DOOR_ADMIN, text_of(daemon, EVD_CONFIG_ADMIN_LISTEN), ret_error) &&
           open_door(daemon, EVD_DOOR_API, api_address(daemon), ret_error);
}

static void on_drift(void *self) {
    evd_figures_drift(((const struct evd_daemon *)self)->figures);
}

static void on_lost_access_line(void *self) {
    const struct evd_daemon *daemon = self;
    evd_log_event(daemon->log, EVD_LOG_ERROR, "access-loss-not-recorded", NULL, 0);
}

static void open_runtime(struct evd_daemon *daemon) {
    struct evd_runtime_options options = {.store = daemon->store,
                                          .clock = daemon->clock,
                                          .clock_guard = daemon->clock_guard,
                                          .random = evd_random_system(),
                                          .workers = (unsigned)number_of(daemon, EVD_CONFIG_WORKERS),
                                          .queue = number_of(daemon, EVD_CONFIG_QUEUE),
                                          .conformance = conformance,
                                          .fleet = evd_daemon_fleet_new(daemon),
                                          .observer = {.self = daemon,
                                                       .drifted = on_drift,
                                                       .lost_access_line = on_lost_access_line,
                                                       .began = evd_daemon_began,
                                                       .may_have_begun = evd_daemon_may_have_begun}};
    options.level = evd_daemon_open_upgrade(daemon);
    options.has_restore_gate = true;
    options.budget = &daemon->budget;
    options.data_directory = text_of(daemon, EVD_CONFIG_DATA);
    options.free_bytes_floor = number_of(daemon, EVD_CONFIG_FREE_MIB) * EVD_MIB;
    options.is_lock_node = text_of(daemon, EVD_CONFIG_LOCK_NODE)[0] != '\0';
    options.bulk.max_studies = (int64_t)number_of(daemon, EVD_CONFIG_BULK_MAX_STUDIES);
    options.bulk.disabled = options.bulk.max_studies == 0;
    options.bulk.ceiling_ms = (int64_t)number_of(daemon, EVD_CONFIG_BULK_CEILING_MINUTES) * 60000;
    options.paces_background = !evd_crash_point_is_armed(); /* a test then counts steps of a known size */
    daemon->runtime = evd_runtime_open(&options);
    if (daemon->is_access_held) evd_runtime_hold_access(daemon->runtime);
    evd_watermark_load(daemon->runtime);
    evd_daemon_drive(daemon);
    struct evd_figures_sources sources = {.runtime = daemon->runtime,
                                          .store = daemon->store,
                                          .driver = daemon->driver,
                                          .fleet = daemon->fleet,
                                          .server = daemon->servers[EVD_DOOR_API],
                                          .log = daemon->log};
    if (evd_config_store(daemon->config) == EVD_CONFIG_STORE_EMBEDDED) {
        sources.data_directory = options.data_directory;
        evd_edge_offer_backups(daemon->edge, daemon->store);
    }
    evd_figures_watch(daemon->figures, &sources);
    evd_edge_start(daemon->edge, daemon->runtime);
}

static void log_start(struct evd_daemon *daemon) {
    const struct evd_log_field keyless = EVD_LOG_FIELD_TEXT(
        "message", EVD_TEXT("token-jwks is not set: every API request gets 401. The control socket works."));
    const struct evd_log_field fields[] = {
        EVD_LOG_FIELD_TEXT("version", evd_text_from(EVD_VERSION)),
        EVD_LOG_FIELD_U64("api_port", evd_http_server_port(daemon->servers[EVD_DOOR_API])),
        EVD_LOG_FIELD_U64("admin_port", evd_http_server_port(daemon->servers[EVD_DOOR_ADMIN])),
        EVD_LOG_FIELD_TEXT("api", evd_text_from(api_address(daemon))),
        EVD_LOG_FIELD_TEXT("admin", evd_config_text(daemon->config, EVD_CONFIG_ADMIN_LISTEN)),
        EVD_LOG_FIELD_TEXT("control", evd_config_text(daemon->config, EVD_CONFIG_CONTROL)),
    };
    if (!can_authenticate(daemon)) evd_log_event(daemon->log, EVD_LOG_WARN, "no-token-keys", &keyless, 1);
    if (daemon->provider == NULL && evd_keyring_skipped(daemon->keyring).count > 0) evd_daemon_log_keys(daemon);
    evd_log_event(daemon->log, EVD_LOG_INFO, "listening", fields, EVD_COUNT_OF(fields));
}

static bool open_all(struct evd_daemon *daemon, int log_fd, char *ret_error) {
    daemon->log = evd_log_new(log_fd, (enum evd_log_level)evd_config_choice(daemon->config, EVD_CONFIG_LOG_LEVEL),
                              evd_clock_system());
    if (daemon->log == NULL)
        return evd_daemon_fail(ret_error, "The log cannot be started: %s.", strerrordesc_np(errno));
    evd_daemon_open_clock(daemon);
    divide_memory(daemon);
    if (!make_data(daemon, ret_error) || !open_keyring(daemon, ret_error) || !open_edge(daemon, ret_error) ||
        !open_spool(daemon, ret_error) || !open_doors(daemon, ret_error) || !evd_daemon_open_store(daemon, ret_error))
        return false;
    evd_daemon_inspect_store(daemon);
    if (!evd_daemon_check_origin(daemon, ret_error) || !evd_daemon_check_access(daemon, ret_error) ||
        !evd_daemon_open_sign_in(daemon, ret_error))
        return false;
    open_runtime(daemon);
    return evd_daemon_open_mailer(daemon, ret_error) && evd_daemon_open_locks(daemon, ret_error);
}

/* Whoever uses another goes first. */
static void close_all(struct evd_daemon *daemon) {
    for (int door = 0; door < EVD_DOOR_COUNT; door++) {
        if (daemon->servers[door] == NULL) continue;
        bool quiesced = daemon->stage == EVD_STAGE_ENDING && door != EVD_DOOR_ADMIN;
        if (!quiesced) evd_http_server_quiesce(daemon->servers[door]);
        evd_http_server_close(daemon->servers[door]);
    }
    evd_daemon_close_locks(daemon);
    evd_spool_close(daemon->spool);
    evd_daemon_close_checker(daemon);
    evd_mailer_close(daemon->mailer);
    evd_daemon_close_sign_in(daemon); /* its hasher posts to the runtime */
    evd_driver_finish(daemon->driver);
    evd_daemon_close_ranker(daemon);
    evd_daemon_leave(daemon); /* the last look may still show that somebody left operations to this one */
    evd_driver_close(daemon->driver);
    evd_runtime_close(daemon->runtime);
    if (daemon->store != NULL) evd_store_close(daemon->store);
    evd_edge_free(daemon->edge);
    evd_link_queue_free(daemon->link_queue);
    evd_console_close(daemon->console);
    evd_operations_free(daemon->operations);
    evd_provider_close(daemon->provider);
    evd_figures_free(daemon->figures);
    evd_keyring_free(daemon->keyring);
    free(daemon->jwks_path);
    if (daemon->data >= 0) (void)close(daemon->data);
    if (daemon->stage == EVD_STAGE_ENDING) evd_log_event(daemon->log, EVD_LOG_INFO, "stopped", NULL, 0);
    evd_clock_guard_free(daemon->clock_guard);
    evd_log_free(daemon->log);
}

static void end_at_once(int number) {
    (void)number;
    _exit(EXIT_SUCCESS);
}

/* Until the loop takes signals nothing was taken on that would have to end first. There must be a handler: as process 1
 * of a container the daemon is not ended by a signal without one. */
static void take_early_signals(void) {
    (void)signal(SIGPIPE, SIG_IGN);
    (void)signal(SIGTERM, end_at_once);
    (void)signal(SIGINT, end_at_once);
}

int evd_daemon_run(const struct evd_config *config, const struct evd_config_input *input, int log_fd,
                   char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct evd_daemon daemon = {.config = config, .input = input, .data = -1};
    ret_error[0] = '\0';
    raise_file_limit();
    give_large_blocks_back();
    take_early_signals();
    bool opened = open_all(&daemon, log_fd, ret_error);
    if (opened) {
        if (daemon.fleet == NULL) evd_daemon_open_checker(&daemon);
        evd_daemon_probe_first(&daemon);
        evd_daemon_loop_begin(&daemon);
        evd_daemon_join(&daemon);
        if (daemon.fleet != NULL) evd_daemon_open_checker(&daemon); /* it cannot write before joining */
        evd_daemon_follow_home_map(&daemon);
        evd_daemon_watch_upgrade(&daemon);
        log_start(&daemon);
        evd_daemon_tell_serving(&daemon);
        evd_daemon_loop(&daemon);
    }
    bool clean = opened && !daemon.overdue;
    close_all(&daemon);
    return clean ? 0 : 1;
}
