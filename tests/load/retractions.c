/*
 * The row retractions-save-p99: Saves while a list of BENCH_RETRACTIONS notices (100,000) is loaded, with rows as long
 * as those of the real file. retractions-memory is the daemon's peak.
 */
#include "bench.h"

#include <assert.h>
#include <math.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { DEFAULT_ROWS = 100000, NOTE_BYTES = 800 };

struct loading {
    const struct bench_process *process;
    char file[BENCH_PATH_BYTES];
    double seconds;
    atomic_bool is_done;
};

static void write_list(const char *path, unsigned rows) {
    FILE *file = fopen(path, "we");
    if (file == NULL) bench_fail("cannot write %s", path);
    assert(file != NULL);
    (void)fputs("Record ID,Title,RetractionDate,RetractionDOI,OriginalPaperDOI,OriginalPaperPubMedID,"
                "RetractionNature,Paywalled,Notes\n",
                file);
    for (unsigned row = 1; row <= rows; row++)
        (void)fprintf(
            file,
            "%u,\"Trial %u, retracted\",7/12/2023 0:00,10.5555/notice.%u,10.5555/trial.%u,%u,Retraction,No,%0*d\n", row,
            row, row, row, row, NOTE_BYTES, 0);
    /* Or its writeback would slow the Saves of the baseline. */
    if (fflush(file) != 0 || fsync(fileno(file)) != 0 || fclose(file) != 0) bench_fail("cannot write %s", path);
}

static void *run_load(void *self) {
    struct loading *loading = self;
    int64_t begun_ns = bench_now_ns();
    bench_process_load_retractions(loading->process, loading->file);
    loading->seconds = (double)(bench_now_ns() - begun_ns) / 1e9;
    loading->is_done = true;
    return NULL;
}

void bench_retractions(const struct bench_setting *setting) {
    const char *size = getenv("BENCH_RETRACTIONS");
    pthread_t thread;
    if (!bench_wants(setting, "retractions")) return;
    struct bench_savers *savers = bench_savers_new(setting, "retractions");
    struct loading loading = {.process = savers->process};
    (void)snprintf(loading.file, sizeof loading.file, "%s/retraction_watch.csv", setting->directory);
    write_list(loading.file, size == NULL ? DEFAULT_ROWS : (unsigned)strtoul(size, NULL, 10));
    struct bench_saves idle = bench_savers_run(setting, savers, NULL);
    if (pthread_create(&thread, NULL, run_load, &loading) != 0) bench_fail("no thread");
    struct bench_saves busy = bench_savers_run(setting, savers, &loading.is_done);
    (void)pthread_join(thread, NULL);
    bench_row("retractions-save-p99", busy.p99_ms, "ms", idle.p99_ms, busy.p99_ms / idle.p99_ms, NAN);
    bench_row("retractions-save-slowest", busy.slowest_ms, "ms", idle.slowest_ms, NAN, NAN);
    bench_row("retractions-save-failed", busy.failed, "answers", NAN, NAN, NAN);
    bench_row("retractions-duration", loading.seconds, "s", NAN, NAN, NAN);
    bench_row("retractions-memory", bench_process_figures(savers->process).peak_mib, "MiB", NAN, NAN, NAN);
    bench_savers_free(savers);
}
