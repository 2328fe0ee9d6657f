/*
 * The row import-scale: the time per record of a large import divided by that of one a tenth its size, the daemon's
 * peak memory, and the latency of Saves in another project meanwhile. BENCH_IMPORT_SCALE sets the large size.
 * The row import-beside divides the smaller import's rate beside the Saves by its rate alone.
 * The row import-scale-prisma compares the time per record of the two projects' PRISMA flows.
 */
#include "bench.h"

#include "evidenced/base/pacer.h"

#include <math.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { DEFAULT_ROWS = 250000 };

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
    (void)snprintf(path, sizeof path, "/v1/projects/%s/imports?findDuplicates=false", import->project.project);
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
    double row_us;
    struct bench_saves saves;
    struct bench_project project;
};

static struct measurement measure_import(const struct bench_setting *setting, const struct bench_savers *savers,
                                         unsigned rows) {
    struct bench_process *process = savers->process;
    struct bench_asker http = bench_http_asker(process);
    char *csv = bench_import_csv(rows);
    struct import import = {.process = process, .csv = evd_text_from(csv), .rows = rows};
    pthread_t thread;
    bench_furnish(&http, &import.project);
    if (pthread_create(&thread, NULL, run_import, &import) != 0) bench_fail("no thread");
    struct measurement result = {.saves = bench_savers_run(setting, savers, &import.is_done)};
    (void)pthread_join(thread, NULL);
    free(csv);
    result.row_us = import.row_us;
    result.project = import.project;
    return result;
}

/* Each import has a new daemon, so that neither works beside the indexing or compaction of the other. */
static void measure_beside(const struct bench_setting *setting, unsigned rows) {
    struct bench_savers *savers = bench_savers_new(setting, "alone");
    struct bench_asker http = bench_http_asker(savers->process);
    char *csv = bench_import_csv(rows);
    struct import alone = {.process = savers->process, .csv = evd_text_from(csv), .rows = rows};
    bench_furnish(&http, &alone.project);
    bench_await_indexing(&http, &alone.project);
    (void)nanosleep(&(struct timespec){.tv_nsec = 1000L * EVD_PACER_ACTIVE_US}, NULL); /* furnishing is interactive */
    (void)run_import(&alone);
    free(csv);
    bench_savers_free(savers);
    savers = bench_savers_new(setting, "beside");
    const struct measurement beside = measure_import(setting, savers, rows);
    bench_savers_free(savers);
    bench_row("import-beside", 1e6 / beside.row_us, "1/s", 1e6 / alone.row_us, alone.row_us / beside.row_us, NAN);
    bench_row("import-beside-save-p99", beside.saves.p99_ms, "ms", NAN, NAN, NAN);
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
    const char *size = getenv("BENCH_IMPORT_SCALE");
    unsigned rows = size == NULL ? DEFAULT_ROWS : (unsigned)strtoul(size, NULL, 10);
    if (bench_wants(setting, "import-beside")) measure_beside(setting, rows / 10);
    if (!bench_wants(setting, "import-scale")) return;
    struct bench_savers *savers = bench_savers_new(setting, "scale");
    struct bench_process *process = savers->process;
    struct bench_asker http = bench_http_asker(process);
    struct bench_saves idle = bench_savers_run(setting, savers, NULL);
    struct measurement small = measure_import(setting, savers, rows / 10);
    struct measurement large = measure_import(setting, savers, rows);
    bench_row("import-scale", large.row_us, "us", small.row_us, large.row_us / small.row_us, NAN);
    bench_row("import-scale-memory", bench_process_figures(process).peak_mib, "MiB", NAN, NAN, NAN);
    bench_row("import-scale-save-p99", large.saves.p99_ms, "ms", idle.p99_ms, large.saves.p99_ms / idle.p99_ms, NAN);
    bench_row("import-scale-save-slowest", large.saves.slowest_ms, "ms", idle.slowest_ms, NAN, NAN);
    bench_row("import-scale-save-failed", large.saves.failed, "answers", NAN, NAN, NAN);
    double small_us = flow_us(&http, &small.project) * 10 / rows, large_us = flow_us(&http, &large.project) / rows;
    bench_row("import-scale-prisma", large_us, "us", small_us, large_us / small_us, NAN);
    bench_savers_free(savers);
}
