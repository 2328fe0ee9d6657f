#include "bench.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SAVES_PER_SECOND = 200, QUIET_NS = 400000000, QUIET_SHARE = 20, MOST_WAITS = 1500 };

struct bench_savers *bench_savers_new(const struct bench_setting *setting, const char *name) {
    struct bench_savers *savers = bench_alloc(sizeof *savers);
    char directory[BENCH_DIRECTORY_BYTES + 16];
    (void)snprintf(directory, sizeof directory, "%s/%s", setting->directory, name);
    if (mkdir(directory, 0700) != 0) bench_fail("cannot create %s", directory);
    savers->process = bench_process_start(setting->binary, directory, BENCH_WORKERS);
    struct bench_asker http = bench_http_asker(savers->process);
    bench_furnish(&http, &savers->project);
    for (size_t i = 0; i < BENCH_SAVERS; i++)
        savers->studies[i] = bench_project_study(&savers->project);
    savers->authors = bench_authors_new(&http, &savers->project, savers->studies, BENCH_SAVERS, BENCH_CHANGED);
    bench_await_indexing(&http, &savers->project);
    savers->fleet =
        bench_fleet_new(savers->process, BENCH_SAVERS,
                        bench_writers(&savers->project, savers->authors, savers->studies, BENCH_SAVERS, BENCH_SAVE));
    return savers;
}

void bench_savers_free(struct bench_savers *savers) {
    bench_fleet_free(savers->fleet);
    free(savers->authors);
    bench_process_stop(savers->process);
    free(savers);
}

static int64_t processor_ns(const struct bench_process *process) {
    struct timespec used;
    if (clock_gettime(bench_process_processor(process), &used) != 0) bench_fail("the daemon is gone");
    return used.tv_sec * 1000000000L + used.tv_nsec;
}

/*
 * A baseline must not pay for earlier work. The daemon may still be indexing or compacting, and the kernel may still
 * have gigabytes of an earlier row to write or to free, for which a Save's sync would wait.
 */
static void await_quiet(const struct bench_process *process) {
    int64_t before_ns;
    unsigned waits = 0;
    do {
        if (++waits > MOST_WAITS) bench_fail("the daemon is still busy after ten minutes");
        sync();
        before_ns = processor_ns(process);
        (void)nanosleep(&(struct timespec){.tv_nsec = QUIET_NS}, NULL);
    } while (processor_ns(process) - before_ns > QUIET_NS / QUIET_SHARE);
}

struct bench_saves bench_savers_run(const struct bench_setting *setting, const struct bench_savers *savers,
                                    const atomic_bool *is_done) {
    struct bench_saves result = {.p99_ms = 0};
    unsigned windows = 0;
    if (is_done == NULL) await_quiet(savers->process);
    do {
        struct bench_round round;
        bench_fleet_run(savers->fleet,
                        &(struct bench_pace){.seconds = setting->seconds, .per_second = SAVES_PER_SECOND}, &round);
        result.p99_ms += round.p99_us / 1000;
        result.slowest_ms = fmax(result.slowest_ms, round.slowest_us / 1000);
        result.failed += (double)bench_round_failures(&round);
        windows++;
    } while (is_done == NULL ? windows < setting->rounds : !atomic_load(is_done));
    result.p99_ms /= windows;
    return result;
}
