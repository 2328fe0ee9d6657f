/*
 * Our side of the comparisons on MongoDB in peers/bench.ts: one round of Saves, with what it cost the daemon and the
 * server. Afterwards, every acknowledged Save must be stored once.
 */
#include "bench.h"

#include "../support/mongo_client.h"

#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WARM_UP_SECONDS = 1 };

static const struct workload {
    const char *row;
    unsigned clients;
    bool is_one_study;
} workloads[] = {{.row = "save-many-10", .clients = 10}, {.row = "save-one-50", .clients = 50, .is_one_study = true}};

static double daemon_cpu_ms(const struct bench_process *process) {
    struct timespec used;
    if (clock_gettime(bench_process_processor(process), &used) != 0) bench_fail("the daemon is gone");
    return (double)used.tv_sec * 1e3 + (double)used.tv_nsec / 1e6;
}

static double number_at(const bson_t *document, const char *path) {
    bson_iter_t root, found;
    if (!bson_iter_init(&root, document) || !bson_iter_find_descendant(&root, path, &found))
        bench_fail("MongoDB does not report %s", path);
    return bson_iter_as_double(&found);
}

static double mongod_cpu_ms(mongoc_client_t *server) {
    bson_t status;
    bson_error_t error;
    if (!mongo_client_run(server, "admin", "{\"serverStatus\": 1}", &status, &error)) bench_fail("%s", error.message);
    double used_us = number_at(&status, "extra_info.user_time_us") + number_at(&status, "extra_info.system_time_us");
    bson_destroy(&status);
    return used_us / 1e3;
}

static void add_cpu_row(const struct workload *workload, const char *suffix, double cpu_ms) {
    char name[64];
    (void)snprintf(name, sizeof name, "%s%s", workload->row, suffix);
    bench_row(name, cpu_ms, "ms", NAN, NAN, NAN);
}

static struct bench_round save_for(struct bench_fleet *fleet, double seconds) {
    struct bench_round round;
    bench_fleet_run(fleet, &(struct bench_pace){.seconds = seconds}, &round);
    if (bench_round_failures(&round) > 0) bench_fail("%ju Saves failed", (uintmax_t)bench_round_failures(&round));
    return round;
}

/* No Save was refused, so the session has one version for each body that its author sent. */
static void recount(const struct bench_asker *http, const struct bench_project *project, const char *study,
                    const struct bench_author *author) {
    char path[BENCH_PATH_BYTES], *response = NULL;
    bench_session_path(project, study, BENCH_SAVE, path);
    *strrchr(path, '/') = '\0';
    http->ask(http->self, author->number, path, NULL, NULL, &response);
    json_t *session = json_loads(response, 0, NULL);
    json_int_t versions = json_integer_value(json_object_get(session, "versionSeq"));
    if (versions != author->turn)
        bench_fail("client %u has %lld versions, and %u were acknowledged", author->number, versions, author->turn);
    json_decref(session);
    free(response);
}

static void measure(const struct bench_setting *setting, struct bench_process *process, mongoc_client_t *server,
                    struct bench_project *project, const struct workload *workload) {
    const struct bench_asker http = bench_http_asker(process);
    const char *studies[BENCH_MOST_CLIENTS];
    for (unsigned i = 0; i < workload->clients; i++)
        studies[i] = workload->is_one_study && i > 0 ? studies[0] : bench_project_study(project);
    struct bench_author *authors = bench_authors_new(&http, project, studies, workload->clients, BENCH_CHANGED);
    bench_await_indexing(&http, project);
    struct bench_fleet *fleet = bench_fleet_new(
        process, workload->clients, bench_writers(project, authors, studies, workload->clients, BENCH_SAVE));
    (void)save_for(fleet, WARM_UP_SECONDS);

    const double mongod_before_ms = mongod_cpu_ms(server), daemon_before_ms = daemon_cpu_ms(process);
    const struct bench_round round = save_for(fleet, setting->seconds);
    bench_row(workload->row, round.rate, "1/s", NAN, NAN, NAN);
    add_cpu_row(workload, "-cpu", (daemon_cpu_ms(process) - daemon_before_ms) / round.answers);
    add_cpu_row(workload, "-mongod-cpu", (mongod_cpu_ms(server) - mongod_before_ms) / round.answers);

    for (unsigned i = 0; i < workload->clients; i++)
        recount(&http, project, studies[i], &authors[i]);
    bench_fleet_free(fleet);
    free(authors);
}

bool bench_peer_saves(const struct bench_setting *setting) {
    static struct bench_project project;
    char address[BENCH_ADDRESS_BYTES];
    if (!bench_store_address("daemon", address)) bench_fail("peer-saves needs MONGODB_URI");
    mongoc_client_t *server = mongo_client_new(address);
    struct bench_process *process = bench_process_start(setting->binary, setting->directory, BENCH_WORKERS);
    const struct bench_asker http = bench_http_asker(process);
    bench_furnish(&http, &project);
    for (size_t i = 0; i < sizeof workloads / sizeof *workloads; i++)
        if (bench_wants(setting, workloads[i].row)) measure(setting, process, server, &project, &workloads[i]);
    const bool is_whole = bench_process_verify(process, project.project);
    bench_process_stop(process);
    mongoc_client_destroy(server);
    return is_whole;
}
