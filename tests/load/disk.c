/* The disk rows: what a full session and a Save of ten answers add to the embedded store, measured after clean stops.
 */
#include "bench.h"

#include <ftw.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

enum { SESSIONS = BENCH_STUDIES, SAVES_EACH = 5, OPEN_DIRECTORIES = 4 };

static double counted_kib;

static int count_file(const char *path, const struct stat *status, int kind) {
    (void)path;
    if (kind == FTW_F) counted_kib += (double)status->st_size / 1024;
    return 0;
}

static double stop_and_count_kib(struct bench_process *process, const char *directory) {
    bench_process_stop(process);
    counted_kib = 0;
    if (ftw(directory, count_file, OPEN_DIRECTORIES) != 0) bench_fail("cannot read %s", directory);
    return counted_kib;
}

static void save(const struct bench_asker *http, const struct bench_project *project, const char *study,
                 struct bench_author *author) {
    char path[BENCH_PATH_BYTES], *receipt = NULL;
    bench_author_write(author);
    author->body[author->body_bytes] = '\0';
    bench_session_path(project, study, BENCH_SAVE, path);
    http->ask(http->self, author->number, path, NULL, author->body, &receipt);
    bench_author_keep(author, evd_text_from(receipt));
    free(receipt);
}

void bench_disk(const struct bench_setting *setting) {
    static struct bench_project project;
    const char *studies[SESSIONS];
    char directory[BENCH_DIRECTORY_BYTES + 16], address[BENCH_ADDRESS_BYTES];
    if (!bench_wants(setting, "disk") || bench_store_address("daemon", address)) return;
    (void)snprintf(directory, sizeof directory, "%s/disk", setting->directory);
    if (mkdir(directory, 0700) != 0) bench_fail("cannot create %s", directory);

    struct bench_process *process = bench_process_start(setting->binary, directory, BENCH_WORKERS);
    struct bench_asker http = bench_http_asker(process);
    bench_furnish(&http, &project);
    bench_await_indexing(&http, &project);
    double studies_kib = stop_and_count_kib(process, directory);

    process = bench_process_start(setting->binary, directory, BENCH_WORKERS);
    http = bench_http_asker(process);
    for (size_t i = 0; i < SESSIONS; i++)
        studies[i] = bench_project_study(&project);
    struct bench_author *authors = bench_authors_new(&http, &project, studies, SESSIONS, BENCH_CHANGED);
    double sessions_kib = stop_and_count_kib(process, directory);

    process = bench_process_start(setting->binary, directory, BENCH_WORKERS);
    http = bench_http_asker(process);
    for (size_t i = 0; i < (size_t)SESSIONS * SAVES_EACH; i++)
        save(&http, &project, studies[i % SESSIONS], &authors[i % SESSIONS]);
    double saves_kib = stop_and_count_kib(process, directory);

    bench_row("disk-session", (sessions_kib - studies_kib) / SESSIONS, "KiB", NAN, NAN, NAN);
    bench_row("disk-save", (saves_kib - sessions_kib) / SESSIONS / SAVES_EACH, "KiB", NAN, NAN, NAN);
    free(authors);
}
