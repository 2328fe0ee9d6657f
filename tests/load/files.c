/*
 * The files rows: the latency of Saves in another project and the daemon's peak memory while files of the largest
 * default size are uploaded one after another. BENCH_FILES_MIB sets their total size.
 */
#include "bench.h"

#include "evidenced/base/limits.h"

#include <math.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DEFAULT_MIB = 2048, FILE_MIB = 200 };

struct uploads {
    struct bench_process *process;
    struct bench_project project;
    size_t total_mib;
    uint64_t *words; /* one file */
    double seconds;
    atomic_bool is_done;
};

/* Like a PDF, the bytes do not compress. */
static uint64_t *random_words(size_t count) {
    uint64_t *words = bench_alloc(count * sizeof *words), state = 1;
    for (size_t i = 0; i < count; i++) {
        state ^= state << 13U;
        state ^= state >> 7U;
        words[i] = state ^= state << 17U;
    }
    memcpy(words, "%PDF-1.7", sizeof *words);
    return words;
}

static void *run_uploads(void *self) {
    struct uploads *uploads = self;
    int64_t begun_ns = bench_now_ns();
    for (size_t left_mib = uploads->total_mib; left_mib > 0;) {
        char path[BENCH_PATH_BYTES], *response;
        size_t mib = left_mib < FILE_MIB ? left_mib : FILE_MIB;
        uploads->words[1]++; /* another digest, so that every chunk is stored again */
        (void)snprintf(path, sizeof path, "/v1/projects/%s/studies/%s/files", uploads->project.project,
                       bench_project_study(&uploads->project));
        bench_http_send_file(uploads->process, path, (struct evd_text){(const char *)uploads->words, mib * EVD_MIB},
                             &response);
        free(response);
        left_mib -= mib;
    }
    uploads->seconds = (double)(bench_now_ns() - begun_ns) / 1e9;
    atomic_store(&uploads->is_done, true);
    return NULL;
}

void bench_files(const struct bench_setting *setting) {
    if (!bench_wants(setting, "files")) return;
    const char *size = getenv("BENCH_FILES_MIB");
    struct bench_savers *savers = bench_savers_new(setting, "files");
    struct bench_asker http = bench_http_asker(savers->process);
    struct uploads uploads = {.process = savers->process,
                              .total_mib = size == NULL ? DEFAULT_MIB : strtoul(size, NULL, 10),
                              .words = random_words(FILE_MIB * EVD_MIB / sizeof(uint64_t))};
    pthread_t thread;
    bench_furnish(&http, &uploads.project);
    bench_await_indexing(&http, &uploads.project);
    struct bench_saves idle = bench_savers_run(setting, savers, NULL);
    if (pthread_create(&thread, NULL, run_uploads, &uploads) != 0) bench_fail("no thread");
    struct bench_saves busy = bench_savers_run(setting, savers, &uploads.is_done);
    (void)pthread_join(thread, NULL);
    bench_row("files-upload", (double)uploads.total_mib / uploads.seconds, "MiB/s", NAN, NAN, NAN);
    bench_row("files-memory", bench_process_figures(savers->process).peak_mib, "MiB", NAN, NAN, NAN);
    bench_row("files-save-p99", busy.p99_ms, "ms", idle.p99_ms, busy.p99_ms / idle.p99_ms, NAN);
    bench_row("files-save-slowest", busy.slowest_ms, "ms", idle.slowest_ms, NAN, NAN);
    bench_row("files-save-failed", busy.failed, "answers", NAN, NAN, NAN);
    free(uploads.words);
    bench_savers_free(savers);
}
