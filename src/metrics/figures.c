#include "evidenced/metrics/figures.h"
#include "evidenced/effects/dispatch.h"
#include "evidenced/runtime/memory.h"

#include "evidenced/auth/token.h"
#include "evidenced/base/log.h"
#include "evidenced/fleet/fleet.h"
#include "evidenced/http/server.h"
#include "evidenced/metrics/backups.h"
#include "evidenced/metrics/integrity.h"
#include "evidenced/metrics/metrics.h"
#include "evidenced/metrics/ranking.h"
#include "evidenced/metrics/retractions.h"
#include "evidenced/metrics/upgrade.h"
#include "evidenced/operation/driver.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/runtime/runtime.h"
#include "evidenced/store/backup.h"
#include "evidenced/store/purge.h"
#include "evidenced/store/store.h"
#include "lock_metrics.h"
#include "store_metrics.h"

#include <math.h>
#include <stdatomic.h>
#include <unistd.h>

/* What is read when the figures are shown. */
#define GAUGES(X)                                                                                                      \
    X(READY, "evidenced_ready", "1 if this instance is ready.")                                                        \
    X(QUEUED, "evidenced_queue_calls", "Requests waiting for a worker.")                                               \
    X(RUNNING, "evidenced_workers_busy", "Busy workers.")                                                              \
    X(PARKED, "evidenced_parked_calls", "Requests waiting in a study's lane.")                                         \
    X(READS_WAITING, "evidenced_long_reads_waiting", "Reports and exports waiting for their share of the workers.")    \
    X(LANES, "evidenced_lanes", "Studies with a command in progress.")                                                 \
    X(ATTEMPTS, "evidenced_attempts_in_flight", "Command attempts in progress.")                                       \
    X(EXCHANGES, "evidenced_http_in_flight", "Requests in progress.")                                                  \
    X(CONNECTIONS, "evidenced_http_connections", "Open client connections.")                                           \
    X(OPERATIONS, "evidenced_operations_open", "Unfinished operations.")                                               \
    X(OPERATIONS_STALLED, "evidenced_operations_stalled", "Open operations that are past their time limit.")           \
    X(OPERATIONS_STUCK, "evidenced_operations_stuck",                                                                  \
      "Operations that cannot continue without a restart or an operator.")                                             \
    X(QUARANTINED, "evidenced_operations_quarantined", "Bulk updates that keep their locks until they are released.")  \
    X(INSTANCES, "evidenced_instances", "Instances registered in the store, including this one.")                      \
    X(MAY_WRITE, "evidenced_may_write", "1 if this instance may write.")                                               \
    X(CLOCK_SKEW, "evidenced_clock_skew_seconds", "This host's clock minus MongoDB's; 0 on the embedded store.")       \
    X(CLOCK_STEP, "evidenced_clock_step_seconds", "A jump of this host's clock that is not accepted, or 0.")           \
    X(STORE_OPEN, "evidenced_store_open", "1 if the store accepts commits.")                                           \
    X(STORE_FREE, "evidenced_store_free_bytes", "Bytes free on the store's disk.")                                     \
    X(STORE_DAMAGED, "evidenced_store_damaged_files",                                                                  \
      "Damaged or missing files of the embedded store, until repaired.")                                               \
    X(BACKUP_SUCCESS, "evidenced_backup_last_success_timestamp_seconds", "When the last good backup ended, or 0.")     \
    X(BACKUP_FAILURE, "evidenced_backup_last_failure_timestamp_seconds", "When a later backup last failed, or 0.")     \
    X(PURGE_PENDING, "evidenced_store_purge_pending", "Erasures whose bytes may still be on disk; NaN on MongoDB.")    \
    X(PURGE_OLDEST, "evidenced_store_purge_oldest_seconds", "Age of the oldest erasure that is not purged yet.")       \
    X(INDEX_BYTES, "evidenced_index_bytes", "Size of the study index's files, measured once a minute.")                \
    X(CACHE_BYTES, "evidenced_report_cache_bytes", "Memory that the cache of reports holds.")                          \
    X(BUDGET, "evidenced_memory_budget_bytes", "The part of memory-mib that requests and operations share.")           \
    X(BUDGET_USED, "evidenced_memory_used_bytes", "How much of that budget they hold.")                                \
    X(MEMORY, "process_resident_memory_bytes", "Resident memory.")                                                     \
    X(START, "process_start_time_seconds", "Process start time in seconds since the Unix epoch.")

#define COUNTED(X)                                                                                                     \
    X(COMPLAINTS, "evidenced_http_complaints_total", "Errors reported by the HTTP library.")                           \
    X(BUDGET_REFUSALS, "evidenced_memory_refusals_total", "Allocations that the memory budget refused.")               \
    X(CLOCK_STEPS, "evidenced_clock_steps_total", "Jumps of this host's clock by more than a second.")                 \
    X(COMMITS, "evidenced_store_commits_total", "Successful commits.")                                                 \
    X(CONFLICTS, "evidenced_store_conflicts_total", "Commits rejected by a write conflict.")                           \
    X(UNKNOWN, "evidenced_store_unknown_total", "Commits whose result was unknown at the deadline.")                   \
    X(RECOVERIES, "evidenced_store_recoveries_total", "Times the store was reopened after a failure.")                 \
    X(READS, "evidenced_store_reads_total", "Gets and scans.")                                                         \
    X(RECORDS_READ, "evidenced_store_records_read_total", "Keys that gets asked for, and records that scans found.")   \
    X(MESSAGES, "evidenced_store_messages_total", "Completed round trips to a remote store.")                          \
    X(WAITED, "evidenced_store_waited_seconds_total", "Total time of round trips to a remote store.")                  \
    X(STEPS, "evidenced_operation_steps_total", "Committed operation steps.")                                          \
    X(STEP_PAUSES, "evidenced_operation_pauses_total", "Operation steps that had to be retried.")                      \
    X(FILES_STORED, "evidenced_file_bytes_stored_total", "Bytes of reports and supplements written to the store.")     \
    X(FILES_FREED, "evidenced_file_bytes_freed_total", "Bytes of deleted or abandoned files removed from the store.")  \
    X(INDEXED, "evidenced_index_records_total", "Changed studies, tags and citations taken into the study index.")     \
    X(INDEX_DAMAGED, "evidenced_index_damaged_total", "Study index files deleted because they were damaged.")          \
    X(CACHE_HITS, "evidenced_report_cache_hits_total", "Results reused because their project had not changed.")        \
    X(CACHE_MISSES, "evidenced_report_cache_misses_total", "Results that were not cached for their project's state.")  \
    X(PART_HITS, "evidenced_report_part_hits_total", "Parts of reports reused because their inputs had not changed.")  \
    X(PART_MISSES, "evidenced_report_part_misses_total", "Parts of reports that were not cached.")                     \
    X(LOG_DROPPED, "evidenced_log_lines_dropped_total", "Log lines dropped because the reader was too slow.")

enum source {
#define SOURCE_ENUM(id, name, help) SOURCE_##id,
    GAUGES(SOURCE_ENUM) COUNTED(SOURCE_ENUM)
#undef SOURCE_ENUM
        SOURCE_COUNT
};

struct reading {
    struct evd_figures *figures;
    enum source source;
};

enum { RETRY_CHARGED, RETRY_FREE, RETRY_KINDS };

static const char *const retry_kinds[RETRY_KINDS] = {"charged", "free"};

struct evd_figures {
    const struct evd_command *const *commands;
    size_t count;
    const char **command_names; /* the table's, then "edge" */
    const char *outcome_names[EVD_OUTCOME_COUNT];
    struct evd_metrics *metrics;
    struct evd_counter *requests, *retries, *drifts, *mails, *unready, *model_readings;
    struct evd_histogram *durations;
    struct evd_counter *rejected_tokens, *key_failures;
    struct evd_store_metrics store_metrics;
    struct evd_integrity_metrics integrity;
    struct evd_ranking_metrics ranking;
    struct evd_upgrade_metrics upgrade;
    struct evd_retraction_metrics retractions;
    struct reading readings[SOURCE_COUNT];
    time_t begun;
    atomic_bool ready;
    _Atomic(struct evd_runtime *) runtime;
    _Atomic(struct evd_store *) store;
    _Atomic(const char *) data_directory;
    _Atomic(struct evd_driver *) driver;
    _Atomic(struct evd_fleet *) fleet;
    _Atomic(struct evd_http_server *) server;
    _Atomic(struct evd_log *) log;
};

static bool has_outcome(const struct evd_figures *figures, size_t command, enum evd_outcome_code code) {
    return command == figures->count || evd_command_may_return(figures->commands[command], code);
}

/* The callback is only asked while the families are declared, by the thread that declares them. */
static thread_local const struct evd_figures *declaring;

static bool can_meet(size_t command, size_t outcome) {
    return has_outcome(declaring, command, (enum evd_outcome_code)outcome);
}

static double resident_bytes(void) {
    FILE *file = fopen("/proc/self/statm", "re");
    unsigned long long pages = 0;
    if (file == NULL) return 0;
    // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the kernel writes it
    if (fscanf(file, "%*u %llu", &pages) != 1) pages = 0;
    (void)fclose(file);
    return (double)pages * (double)sysconf(_SC_PAGESIZE);
}

static double read_runtime(struct evd_runtime *runtime, enum source source) {
    struct evd_runtime_figures now;
    if (runtime == NULL) return 0;
    evd_runtime_figures(runtime, &now);
    if (source == SOURCE_QUEUED) return (double)now.queued;
    if (source == SOURCE_RUNNING) return (double)now.running;
    if (source == SOURCE_PARKED) return (double)now.parked;
    if (source == SOURCE_READS_WAITING) return (double)now.reads_waiting;
    if (source == SOURCE_FILES_STORED) return (double)now.file_bytes_stored;
    if (source == SOURCE_FILES_FREED) return (double)now.file_bytes_freed;
    if (source == SOURCE_INDEX_BYTES) return (double)now.index_bytes;
    if (source == SOURCE_CLOCK_STEP) return (double)now.clock_step_ms / 1e3;
    if (source == SOURCE_CLOCK_STEPS) return (double)now.clock_steps;
    if (source == SOURCE_INDEXED) return (double)now.indexed_records;
    if (source == SOURCE_CACHE_HITS) return (double)now.cache_hits;
    if (source == SOURCE_INDEX_DAMAGED) return (double)now.damaged_indexes;
    return (double)(source == SOURCE_LANES ? now.lanes : now.in_flight);
}

static double read_cache(const struct evd_runtime *runtime, enum source source) {
    if (runtime == NULL) return 0;
    const struct evd_result_cache_metrics now = evd_result_cache_metrics(runtime);
    if (source == SOURCE_CACHE_BYTES) return (double)now.size_bytes;
    if (source == SOURCE_CACHE_MISSES) return (double)now.misses;
    return (double)(source == SOURCE_PART_HITS ? now.part_hits : now.part_misses);
}

static double read_store(struct evd_store *store, enum source source) {
    struct evd_store_figures now;
    if (store == NULL) return 0;
    evd_store_figures(store, &now);
    if (source == SOURCE_STORE_OPEN) return now.open;
    if (source == SOURCE_STORE_FREE) return (double)now.free_bytes;
    if (source == SOURCE_COMMITS) return (double)now.commits;
    if (source == SOURCE_CONFLICTS) return (double)now.conflicts;
    if (source == SOURCE_READS) return (double)now.reads;
    if (source == SOURCE_RECORDS_READ) return (double)now.records_read;
    if (source == SOURCE_MESSAGES) return (double)now.messages;
    if (source == SOURCE_CLOCK_SKEW) return (double)now.clock_skew_ms / 1e3;
    if (source == SOURCE_WAITED) return (double)now.waited_us / 1e6;
    return (double)(source == SOURCE_UNKNOWN ? now.unknown : now.recoveries);
}

static double read_damage(struct evd_store *store) {
    struct evd_damage damage = {0};
    if (store != NULL) evd_store_damage(store, &damage);
    return (double)damage.file_count;
}

static double read_purge(struct evd_store *store, enum source source) {
    if (store == NULL) return 0;
    const struct evd_purge_state state = evd_store_purge_state(store);
    if (state.status == EVD_PURGE_UNSUPPORTED) return (double)NAN;
    return source == SOURCE_PURGE_PENDING ? (double)state.pending : (double)state.oldest_age_ms / 1e3;
}

static double read_driver(struct evd_driver *driver, enum source source) {
    struct evd_driver_figures now;
    if (driver == NULL) return 0;
    evd_driver_figures(driver, &now);
    if (source == SOURCE_OPERATIONS) return (double)now.open;
    if (source == SOURCE_OPERATIONS_STALLED) return (double)now.stalled;
    if (source == SOURCE_OPERATIONS_STUCK) return (double)now.stuck;
    if (source == SOURCE_QUARANTINED) return (double)now.quarantined;
    return (double)(source == SOURCE_STEPS ? now.steps : now.pauses);
}

/* Who has the store to itself is alone, and may. */
static double read_fleet(struct evd_fleet *fleet, enum source source) {
    struct evd_fleet_figures now;
    if (fleet == NULL) return 1;
    evd_fleet_figures(fleet, &now);
    return source == SOURCE_INSTANCES ? (double)now.instances : now.may_write;
}

static double read_budget(const struct evd_runtime *runtime, enum source source) {
    const struct evd_budget *budget = runtime == NULL ? NULL : evd_runtime_budget(runtime);
    if (budget == NULL) return 0;
    if (source == SOURCE_BUDGET_REFUSALS) return (double)budget->refusals;
    return (double)(source == SOURCE_BUDGET ? budget->limit_bytes : evd_budget_work_bytes(budget));
}

static double read_server(const struct evd_http_server *server, enum source source) {
    if (server == NULL) return 0;
    if (source == SOURCE_EXCHANGES) return (double)evd_http_server_in_flight(server);
    return (double)(source == SOURCE_CONNECTIONS ? evd_http_server_connections(server)
                                                 : evd_http_server_complaints(server));
}

static double read_source(const struct evd_figures *figures, enum source source) {
    struct evd_log *log = atomic_load(&figures->log);
    switch (source) {
    case SOURCE_READY: return atomic_load(&figures->ready);
    case SOURCE_QUEUED:
    case SOURCE_RUNNING:
    case SOURCE_PARKED:
    case SOURCE_READS_WAITING:
    case SOURCE_LANES:
    case SOURCE_FILES_STORED:
    case SOURCE_FILES_FREED:
    case SOURCE_INDEX_BYTES:
    case SOURCE_INDEXED:
    case SOURCE_CLOCK_STEP:
    case SOURCE_CLOCK_STEPS:
    case SOURCE_CACHE_HITS:
    case SOURCE_INDEX_DAMAGED:
    case SOURCE_ATTEMPTS: return read_runtime(atomic_load(&figures->runtime), source);
    case SOURCE_CACHE_BYTES:
    case SOURCE_CACHE_MISSES:
    case SOURCE_PART_HITS:
    case SOURCE_PART_MISSES: return read_cache(atomic_load(&figures->runtime), source);
    case SOURCE_BUDGET:
    case SOURCE_BUDGET_USED:
    case SOURCE_BUDGET_REFUSALS: return read_budget(atomic_load(&figures->runtime), source);
    case SOURCE_EXCHANGES:
    case SOURCE_CONNECTIONS:
    case SOURCE_COMPLAINTS: return read_server(atomic_load(&figures->server), source);
    case SOURCE_STORE_OPEN:
    case SOURCE_STORE_FREE:
    case SOURCE_COMMITS:
    case SOURCE_CONFLICTS:
    case SOURCE_UNKNOWN:
    case SOURCE_RECOVERIES:
    case SOURCE_READS:
    case SOURCE_RECORDS_READ:
    case SOURCE_MESSAGES:
    case SOURCE_CLOCK_SKEW:
    case SOURCE_WAITED: return read_store(atomic_load(&figures->store), source);
    case SOURCE_STORE_DAMAGED: return read_damage(atomic_load(&figures->store));
    case SOURCE_BACKUP_SUCCESS: return (double)evd_backup_history_read(figures->data_directory).succeeded_ms / 1e3;
    case SOURCE_BACKUP_FAILURE: return (double)evd_backup_history_read(figures->data_directory).failed_ms / 1e3;
    case SOURCE_PURGE_PENDING:
    case SOURCE_PURGE_OLDEST: return read_purge(atomic_load(&figures->store), source);
    case SOURCE_OPERATIONS:
    case SOURCE_OPERATIONS_STALLED:
    case SOURCE_OPERATIONS_STUCK:
    case SOURCE_QUARANTINED:
    case SOURCE_STEPS:
    case SOURCE_STEP_PAUSES: return read_driver(atomic_load(&figures->driver), source);
    case SOURCE_INSTANCES:
    case SOURCE_MAY_WRITE: return read_fleet(atomic_load(&figures->fleet), source);
    case SOURCE_LOG_DROPPED: return log == NULL ? 0 : (double)evd_log_dropped(log);
    case SOURCE_MEMORY: return resident_bytes();
    case SOURCE_START: return (double)figures->begun;
    case SOURCE_COUNT: break;
    }
    return 0;
}

static double read_figure(void *self, size_t first, size_t second) {
    struct reading *reading = self;
    (void)first;
    (void)second;
    return read_source(reading->figures, reading->source);
}

static void declare_sources(struct evd_figures *figures) {
    for (int i = 0; i < SOURCE_COUNT; i++)
        figures->readings[i] = (struct reading){figures, (enum source)i};
#define SOURCE_GAUGE(id, metric_name, metric_help)                                                                     \
    {                                                                                                                  \
        static const struct evd_metric_family family = {.name = (metric_name), .help = (metric_help)};                 \
        evd_metrics_gauge(figures->metrics, &family, read_figure, &figures->readings[SOURCE_##id]);                    \
    }
    GAUGES(SOURCE_GAUGE)
#undef SOURCE_GAUGE
#define SOURCE_COUNTED(id, metric_name, metric_help)                                                                   \
    {                                                                                                                  \
        static const struct evd_metric_family family = {.name = (metric_name), .help = (metric_help)};                 \
        evd_metrics_counted(figures->metrics, &family, read_figure, &figures->readings[SOURCE_##id]);                  \
    }
    COUNTED(SOURCE_COUNTED)
#undef SOURCE_COUNTED
}

static void declare_tokens(struct evd_figures *figures) {
#define LABEL(id, label, text) (label),
    static const char *const reasons[] = {EVD_TOKEN_REFUSALS(LABEL)};
#undef LABEL
    static const struct evd_metric_family rejected = {.name = "evidenced_tokens_rejected_total",
                                                      .help = "Bearer tokens that were rejected.",
                                                      .labels = {{"reason", reasons, EVD_TOKEN_REFUSAL_COUNT - 1}}};
    static const struct evd_metric_family failures = {
        .name = "evidenced_key_refresh_failures_total",
        .help = "Failed attempts to fetch or cache the identity provider's keys."};
    figures->rejected_tokens = evd_metrics_counter(figures->metrics, &rejected);
    figures->key_failures = evd_metrics_counter(figures->metrics, &failures);
}

static void declare_requests(struct evd_figures *figures) {
    struct evd_metric_label command = {"command", figures->command_names, figures->count + 1};
    const struct evd_metric_family requests = {
        .name = "evidenced_requests_total",
        .help = "Responses by command and outcome, excluding probes and static pages.",
        .labels = {command, {"outcome", figures->outcome_names, EVD_OUTCOME_COUNT}},
        .is_possible = can_meet};
    const struct evd_metric_family durations = {.name = "evidenced_request_duration_seconds",
                                                .help = "Time from the end of the request headers to the response.",
                                                .labels = {command}};
    const struct evd_metric_family retries = {.name = "evidenced_retries_total",
                                              .help =
                                                  "Repeated attempts, by whether they count towards the retry limit.",
                                              .labels = {command, {"kind", retry_kinds, RETRY_KINDS}}};
    static const struct evd_metric_family drifts = {
        .name = "evidenced_clock_drift_total",
        .help = "Commands refused because this host's clock is too far behind the stored stamps."};
    declaring = figures;
    figures->requests = evd_metrics_counter(figures->metrics, &requests);
    declaring = NULL;
    figures->durations = evd_metrics_histogram(figures->metrics, &durations);
    figures->retries = evd_metrics_counter(figures->metrics, &retries);
    figures->drifts = evd_metrics_counter(figures->metrics, &drifts);
    static const char *const reading_results[] = {"answered", "failed"};
    static const struct evd_metric_family model_readings = {.name = "evidenced_model_readings_total",
                                                            .help = "Readings of language models that were stored.",
                                                            .labels = {{"result", reading_results, 2}}};
    figures->model_readings = evd_metrics_counter(figures->metrics, &model_readings);
    static const char *const results[EVD_MAIL_RESULT_COUNT] = {"sent", "failed", "abandoned"};
    static const struct evd_metric_family mails = {.name = "evidenced_mail_attempts_total",
                                                   .help = "Attempts to mail a notice.",
                                                   .labels = {{"result", results, EVD_MAIL_RESULT_COUNT}}};
    figures->mails = evd_metrics_counter(figures->metrics, &mails);
}

struct evd_figures *evd_figures_new(const struct evd_command *const *commands, size_t count) {
    struct evd_figures *figures = calloc(1, sizeof *figures);
    if (figures == NULL) return NULL;
    figures->commands = commands;
    figures->count = count;
    figures->begun = time(NULL);
    figures->command_names = calloc(count + 1, sizeof *figures->command_names);
    figures->metrics = evd_metrics_new();
    if (figures->command_names == NULL || figures->metrics == NULL) {
        evd_figures_free(figures);
        return NULL;
    }
    for (size_t i = 0; i < count; i++)
        figures->command_names[i] = commands[i]->name;
    figures->command_names[count] = "edge";
    for (int code = 0; code < EVD_OUTCOME_COUNT; code++)
        figures->outcome_names[code] = evd_outcome_entry_of((enum evd_outcome_code)code)->name;
    declare_requests(figures);
    declare_tokens(figures);
    evd_lock_metrics_declare(figures->metrics, &figures->runtime);
    evd_integrity_metrics_declare(figures->metrics, &figures->integrity);
    evd_ranking_metrics_declare(figures->metrics, &figures->ranking);
    evd_retraction_metrics_declare(figures->metrics, &figures->retractions);
    evd_upgrade_metrics_declare(figures->metrics, &figures->upgrade);
    declare_sources(figures);
    evd_store_metrics_declare(figures->metrics, &figures->store_metrics);
    static const struct evd_metric_family unready = {.name = "evidenced_unready_total",
                                                     .help = "Times this instance stopped being ready."};
    figures->unready = evd_metrics_counter(figures->metrics, &unready);
    evd_metrics_seal(figures->metrics);
    return figures;
}

void evd_figures_free(struct evd_figures *figures) {
    if (figures == NULL) return;
    evd_metrics_free(figures->metrics);
    free(figures->command_names);
    free(figures);
}

void evd_figures_watch(struct evd_figures *figures, const struct evd_figures_sources *sources) {
    atomic_store(&figures->runtime, sources->runtime);
    atomic_store(&figures->store, sources->store);
    if (sources->store != NULL) evd_store_set_timer(sources->store, &figures->store_metrics.timer);
    atomic_store(&figures->data_directory, sources->data_directory);
    atomic_store(&figures->driver, sources->driver);
    atomic_store(&figures->fleet, sources->fleet);
    atomic_store(&figures->server, sources->server);
    atomic_store(&figures->log, sources->log);
}

void evd_figures_set_ready(struct evd_figures *figures, bool ready) {
    bool was_ready = atomic_exchange(&figures->ready, ready);
    if (was_ready && !ready) evd_counter_add(figures->unready, 0, 0, 1);
}

void evd_figures_request(struct evd_figures *figures, size_t command, enum evd_outcome_code outcome,
                         int64_t duration_us) {
    size_t row = command == EVD_FIGURES_EDGE ? figures->count : command;
    evd_counter_add(figures->requests, has_outcome(figures, row, outcome) ? row : figures->count, outcome, 1);
    evd_histogram_observe(figures->durations, row, 0, duration_us);
}

void evd_figures_retries(struct evd_figures *figures, size_t command, unsigned charged, unsigned free) {
    if (charged > 0) evd_counter_add(figures->retries, command, RETRY_CHARGED, charged);
    if (free > 0) evd_counter_add(figures->retries, command, RETRY_FREE, free);
}

void evd_figures_readings(struct evd_figures *figures, unsigned answered, unsigned failed) {
    if (answered > 0) evd_counter_add(figures->model_readings, 0, 0, answered);
    if (failed > 0) evd_counter_add(figures->model_readings, 1, 0, failed);
}

void evd_figures_drift(struct evd_figures *figures) {
    evd_counter_add(figures->drifts, 0, 0, 1);
}

void evd_figures_token_rejected(struct evd_figures *figures, size_t refusal) {
    evd_counter_add(figures->rejected_tokens, refusal - 1, 0, 1);
}

void evd_figures_key_refresh_failed(struct evd_figures *figures) {
    evd_counter_add(figures->key_failures, 0, 0, 1);
}

struct evd_ranking_metrics *evd_figures_ranking(struct evd_figures *figures) {
    return &figures->ranking;
}

struct evd_upgrade_metrics *evd_figures_upgrade(struct evd_figures *figures) {
    return &figures->upgrade;
}

struct evd_integrity_metrics *evd_figures_integrity(struct evd_figures *figures) {
    return &figures->integrity;
}

struct evd_retraction_metrics *evd_figures_retractions(struct evd_figures *figures) {
    return &figures->retractions;
}

void evd_figures_mail(struct evd_figures *figures, size_t result) {
    evd_counter_add(figures->mails, result, 0, 1);
}

void evd_figures_render(const struct evd_figures *figures, struct evd_buffer *buffer) {
    evd_metrics_render(figures->metrics, buffer);
}

void evd_figures_markdown(const struct evd_figures *figures, struct evd_buffer *buffer) {
    evd_metrics_markdown(figures->metrics, buffer);
}
