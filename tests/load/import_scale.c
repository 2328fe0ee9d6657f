/*
 * The row import-scale: the time per record of a large import divided by that of one a tenth its size, the daemon's
 * peak memory, and the latency of Saves in another project meanwhile. BENCH_IMPORT_SCALE sets the large size.
 * The row import-scale-prisma compares the time per record of the two projects' PRISMA flows.
 */
#include "bench.h"

#include <math.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DEFAULT_ROWS = 250000, REVIEWERS = 10, SAVES_PER_SECOND = 200 };

struct import {
    struct bench_process *process;
    struct bench_project project;
    struct evd_text csv;
    unsigned rows;
    double row_us;
    atomic_bool is_done;
};

static void *run_import(void *self) {
    struct import *import = self;
    struct bench_asker http = bench_http_asker(import->process);
    char path[BENCH_PATH_BYTES], expected[40], *response;
    int64_t begun_ns = bench_now_ns();
    (void)snprintf(path, sizeof path, "/v1/projects/%s/imports", import->project.project);
    bench_http_send_file(import->process, path, import->csv, &response);
    response = bench_await_operation(http, import->project.project, response);
    import->row_us = (double)(bench_now_ns() - begun_ns) / 1000 / import->rows;
    (void)snprintf(expected, sizeof expected, "\"added\":%u,", import->rows);
    if (strstr(response, expected) == NULL) bench_fail("the import failed: %s", response);
    free(response);
    atomic_store(&import->is_done, true);
    return NULL;
}

struct measurement {
    double row_us, p99_ms, slowest_ms, failed; /* p99_ms: the mean over all windows, so that a stall shows */
    struct bench_project project;
};

/* Saves run in windows until the import is done, or for the configured rounds when there is none. */
static struct measurement run_saves(const struct bench_setting *setting, struct bench_fleet *fleet,
                                    const struct import *import) {
    struct measurement result = {.row_us = 0};
    unsigned windows = 0;
    do {
        struct bench_round round;
        bench_fleet_run(fleet, &(struct bench_pace){.seconds = setting->seconds, .per_second = SAVES_PER_SECOND},
                        &round);
        result.p99_ms += round.p99_us / 1000;
        result.slowest_ms = fmax(result.slowest_ms, round.slowest_us / 1000);
        result.failed += (double)(round.exhausted + round.shed + round.refused);
        windows++;
    } while (import == NULL ? windows < setting->rounds : !atomic_load(&import->is_done));
    result.p99_ms /= windows;
    return result;
}

static struct measurement measure_import(const struct bench_setting *setting, struct bench_process *process,
                                         struct bench_fleet *fleet, unsigned rows) {
    struct bench_asker http = bench_http_asker(process);
    char *csv = bench_import_csv(rows);
    struct import import = {.process = process, .csv = evd_text_from(csv), .rows = rows};
    pthread_t thread;
    bench_furnish(&http, &import.project);
    if (pthread_create(&thread, NULL, run_import, &import) != 0) bench_fail("no thread");
    struct measurement result = run_saves(setting, fleet, &import);
    (void)pthread_join(thread, NULL);
    free(csv);
    result.row_us = import.row_us;
    result.project = import.project;
    return result;
}

static double flow_us(const struct bench_asker *http, const struct bench_project *project) {
    char path[BENCH_PATH_BYTES], *response;
    int64_t begun_ns = bench_now_ns();
    (void)snprintf(path, sizeof path, "/v1/projects/%s/prisma", project->project);
    http->ask(http->self, 0, path, NULL, NULL, &response);
    free(response);
    return (double)(bench_now_ns() - begun_ns) / 1000;
}

void bench_import_scale(const struct bench_setting *setting) {
    const char *size = getenv("BENCH_IMPORT_SCALE"), *studies[REVIEWERS];
    unsigned rows = size == NULL ? DEFAULT_ROWS : (unsigned)strtoul(size, NULL, 10);
    char directory[BENCH_DIRECTORY_BYTES + 16];
    struct bench_project project;
    if (!bench_wants(setting, "import-scale")) return;
    (void)snprintf(directory, sizeof directory, "%s/scale", setting->directory);
    if (mkdir(directory, 0700) != 0) bench_fail("cannot create %s", directory);
    struct bench_process *process = bench_process_start(setting->binary, directory, BENCH_WORKERS);
    struct bench_asker http = bench_http_asker(process);
    bench_furnish(&http, &project);
    for (size_t i = 0; i < REVIEWERS; i++)
        studies[i] = bench_project_study(&project);
    struct bench_author *authors = bench_authors_new(&http, &project, studies, REVIEWERS, BENCH_CHANGED);
    struct bench_fleet *fleet =
        bench_fleet_new(process, REVIEWERS, bench_writers(&project, authors, studies, REVIEWERS, BENCH_SAVE));
    struct measurement idle = run_saves(setting, fleet, NULL);
    struct measurement small = measure_import(setting, process, fleet, rows / 10);
    struct measurement large = measure_import(setting, process, fleet, rows);
    bench_row("import-scale", large.row_us, "us", small.row_us, large.row_us / small.row_us, NAN);
    bench_row("import-scale-memory", bench_process_figures(process).peak_mib, "MiB", NAN, NAN, NAN);
    bench_row("import-scale-save-p99", large.p99_ms, "ms", idle.p99_ms, large.p99_ms / idle.p99_ms, NAN);
    bench_row("import-scale-save-slowest", large.slowest_ms, "ms", idle.slowest_ms, NAN, NAN);
    bench_row("import-scale-save-failed", large.failed, "answers", NAN, NAN, NAN);
    double small_us = flow_us(&http, &small.project) * 10 / rows, large_us = flow_us(&http, &large.project) / rows;
    bench_row("import-scale-prisma", large_us, "us", small_us, large_us / small_us, NAN);
    bench_fleet_free(fleet);
    free(authors);
    bench_process_stop(process);
}
