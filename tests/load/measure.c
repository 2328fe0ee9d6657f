/*
 * Each kind of work: what `make bench` prints.
 */
#include "bench.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { NAME_BYTES = 48, ROW_BYTES = 64 };

struct bench {
    const struct bench_setting *setting;
    struct bench_process *process;
    struct bench_asker http;
    struct bench_project project;
};

static void row(const char *prefix, const char *suffix, double number, const char *unit) {
    char name[ROW_BYTES];
    (void)snprintf(name, sizeof name, "%.*s%s", NAME_BYTES - 1, prefix, suffix);
    bench_row(name, number, unit, NAN, NAN, NAN);
}

static void measure_side(const struct bench *bench, const char *name, struct bench_side side) {
    struct bench_result results[BENCH_SIDES];
    const struct bench_round *round = &results[0].round;
    bench_compare(&side, 1, bench->setting->rounds, bench->setting->seconds, results);
    row(name, "", round->rate, "1/s");
    row(name, "-p95", round->p95_us / 1000, "ms");
    row(name, "-p99", round->p99_us / 1000, "ms");
    row(name, "-fairness", round->slowest_us / round->p95_us, "x");
    row(name, "-cpu", round->cpu_us, "us");
    row(name, "-exhausted", (double)(round->exhausted + round->refused), "responses");
}

static void measure_sessions(struct bench *bench, const char *kind, unsigned clients, enum bench_verb verb,
                             bool one_study) {
    char name[NAME_BYTES];
    const char *studies[BENCH_MOST_CLIENTS];
    (void)snprintf(name, sizeof name, "%s-%02u", kind, clients);
    if (!bench_wants(bench->setting, name)) return;
    bench_await_indexing(&bench->http, &bench->project);
    for (unsigned i = 0; i < clients; i++)
        studies[i] = one_study && i > 0 ? studies[0] : bench_project_study(&bench->project);
    struct bench_author *authors = bench_authors_new(&bench->http, &bench->project, studies, clients,
                                                     verb == BENCH_COMPLETE ? bench_questions : BENCH_CHANGED);
    for (unsigned i = 0; i < clients; i++)
        authors[i].types = verb == BENCH_AUTOSAVE;
    struct bench_fleet *fleet =
        bench_fleet_new(bench->process, clients, bench_writers(&bench->project, authors, studies, clients, verb));
    measure_side(bench, name, bench_fleet_side(fleet));
    bench_fleet_free(fleet);
    free(authors);
}

static void measure_imports(struct bench *bench) {
    if (!bench_wants(bench->setting, "import-10000")) return;
    struct bench_importer *importer = bench_importer_new(bench->process, &bench->project);
    measure_side(bench, "import-10000", bench_importer_side(importer));
    bench_importer_free(importer);
}

static void measure_all(struct bench *bench) {
    static const unsigned reviewers[] = {1, 2, 5, 10, 64};
    for (size_t i = 0; i < sizeof reviewers / sizeof *reviewers; i++) {
        measure_sessions(bench, "save-many", reviewers[i], BENCH_SAVE, false);
        measure_sessions(bench, "save-one", reviewers[i], BENCH_SAVE, true);
    }
    measure_sessions(bench, "complete-many", 10, BENCH_COMPLETE, false);
    measure_sessions(bench, "autosave", 10, BENCH_AUTOSAVE, false);
    measure_imports(bench);
    bench_measure_locks(bench->setting);
}

bool bench_measure(const struct bench_setting *setting) {
    static struct bench bench;
    bench.setting = setting;
    bench.process = bench_process_start(setting->binary, setting->directory, BENCH_WORKERS);
    double idle_mib = bench_process_figures(bench.process).resident_mib;
    bench.http = bench_http_asker(bench.process);
    bench_furnish(&bench.http, &bench.project);
    measure_all(&bench);
    bench_row("resident-idle", idle_mib, "MiB", NAN, NAN, NAN);
    bench_row("resident-after", bench_process_figures(bench.process).resident_mib, "MiB", NAN, NAN, NAN);
    bench_process_stop(bench.process);
    bench_save_limit(setting);
    bench_review(setting);
    bench_bulk(setting);
    bench_duplicates(setting);
    bench_streams(setting);
    bench_import_scale(setting);
    bench_disk(setting);
    bench_files(setting);
    bench_long_reads(setting);
    bench_backups(setting);
    bench_retractions(setting);
    bench_export_scale(setting);
    return true;
}
