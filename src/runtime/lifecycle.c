/* Opening and closing a runtime, and reporting on its parts. */
#include "evidenced/base/clock_guard.h"
#include "evidenced/base/condition.h"
#include "evidenced/base/limits.h"
#include "evidenced/index/study_index.h"
#include "runtime/private.h"

#include <assert.h>

struct evd_runtime *evd_runtime_open(const struct evd_runtime_options *options) {
    struct evd_runtime *runtime = calloc(1, sizeof *runtime);
    if (runtime == NULL) abort();
    runtime->options = *options;
    runtime->level = options->level == 0 ? EVD_RECORDS_LEVEL : options->level;
    evd_queue_init(&runtime->queue, options->queue, options->workers);
    runtime->activity = evd_activity_new();
    runtime->lanes = evd_lanes_new();
    runtime->locks = evd_locks_new(options->clock);
    runtime->in_flight = evd_inflight_new();
    runtime->definitions = evd_definition_cache_new(EVD_DEFINITION_CACHE_BYTES);
    runtime->results = evd_result_cache_new(options->budget);
    runtime->study_index = evd_study_index_open(options->data_directory, options->free_bytes_floor);
    size_t slots = options->workers < EVD_LIMIT_WORKERS_PER_SHARE ? 1 : options->workers / EVD_LIMIT_WORKERS_PER_SHARE;
    evd_share_init(&runtime->long_reads, slots);
    evd_share_init(&runtime->read_steps, slots);
    (void)pthread_mutex_init(&runtime->hints.mutex, NULL);
    (void)pthread_mutex_init(&runtime->set_back.mutex, NULL);
    (void)pthread_mutex_init(&runtime->finished_seals.mutex, NULL);
    (void)pthread_mutex_init(&runtime->overdue.mutex, NULL);
    (void)pthread_mutex_init(&runtime->mutex, NULL);
    (void)pthread_cond_init(&runtime->work, NULL);
    evd_condition_init(&runtime->timer);
    evd_threads_start(runtime);
    return runtime;
}

void evd_runtime_see(struct evd_runtime *runtime, int64_t epoch) {
    runtime->revisions.epoch = epoch;
    evd_definition_cache_see(runtime->definitions, epoch);
    evd_inflight_see(runtime->in_flight, epoch);
}

int64_t evd_runtime_settled(struct evd_runtime *runtime) {
    return evd_inflight_settled(runtime->in_flight);
}

void evd_runtime_figures(struct evd_runtime *runtime, struct evd_runtime_figures *ret_figures) {
    (void)pthread_mutex_lock(&runtime->mutex);
    *ret_figures = (struct evd_runtime_figures){.queued = runtime->queue.count, .running = runtime->running};
    (void)pthread_mutex_unlock(&runtime->mutex);
    evd_lanes_figures(runtime->lanes, &ret_figures->lanes, &ret_figures->parked);
    ret_figures->in_flight = evd_inflight_count(runtime->in_flight);
    ret_figures->reads_waiting = evd_share_waiting(&runtime->long_reads) + evd_share_waiting(&runtime->read_steps);
    ret_figures->file_bytes_stored = runtime->file_bytes_stored;
    ret_figures->file_bytes_freed = runtime->file_bytes_freed;
    ret_figures->cache_hits = runtime->cache_hits;
    ret_figures->clock_steps = evd_clock_guard_step_count(runtime->options.clock_guard);
    ret_figures->clock_step_ms = evd_clock_guard_step_ms(runtime->options.clock_guard);
    struct evd_index_metrics index = evd_study_index_metrics(runtime->study_index);
    ret_figures->index_bytes = index.size_bytes;
    ret_figures->indexed_records = index.indexed_records;
    ret_figures->damaged_indexes = index.damaged_files;
}

void evd_runtime_close(struct evd_runtime *runtime) {
    if (runtime == NULL) return;
    evd_threads_stop(runtime);
    assert(runtime->waiting == NULL && runtime->pacing.first == NULL && runtime->delays.first == NULL);
    evd_queue_done(&runtime->queue);
    evd_definition_cache_free(runtime->definitions);
    evd_result_cache_free(runtime->results);
    evd_study_index_close(runtime->study_index);
    evd_share_done(&runtime->long_reads);
    evd_share_done(&runtime->read_steps);
    evd_inflight_free(runtime->in_flight);
    evd_activity_free(runtime->activity);
    evd_lanes_free(runtime->lanes);
    evd_locks_free(runtime->locks);
    (void)pthread_cond_destroy(&runtime->timer);
    (void)pthread_cond_destroy(&runtime->work);
    (void)pthread_mutex_destroy(&runtime->mutex);
    (void)pthread_mutex_destroy(&runtime->overdue.mutex);
    (void)pthread_mutex_destroy(&runtime->set_back.mutex);
    (void)pthread_mutex_destroy(&runtime->finished_seals.mutex);
    (void)pthread_mutex_destroy(&runtime->hints.mutex);
    free(runtime);
}
