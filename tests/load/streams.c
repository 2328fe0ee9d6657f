/* The row save-streams: ten reviewers' Saves with 500 event streams open, against the same without. */
#include "connection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

enum { STREAMS = 500, WRITERS = 10, SETTLE_SECONDS = 5 /* more than two heartbeats */ };

struct audience {
    const struct bench_process *process;
    const struct bench_project *project;
    struct bench_side saves;
};

static int open_stream(const struct audience *audience, unsigned number) {
    char *token = bench_process_token(audience->process, 1 + number % BENCH_MOST_CLIENTS);
    char status[sizeof "HTTP/1.1 200"] = "";
    int fd = bench_connect(audience->process, 0);
    (void)dprintf(fd, "GET /v1/projects/%s/events?study=%s HTTP/1.1\r\nHost: bench\r\nAuthorization: Bearer %s\r\n\r\n",
                  audience->project->project, audience->project->studies[number % BENCH_STUDIES], token);
    free(token);
    if (recv(fd, status, sizeof status - 1, MSG_WAITALL) < 0 || strcmp(status, "HTTP/1.1 200") != 0)
        bench_fail("stream %u was refused: %s", number, status);
    return fd;
}

static void run_watched(void *self, double seconds, struct bench_round *ret_round) {
    const struct audience *audience = self;
    int streams[STREAMS];
    for (unsigned i = 0; i < STREAMS; i++)
        streams[i] = open_stream(audience, i);
    audience->saves.run(audience->saves.self, seconds, ret_round);
    for (unsigned i = 0; i < STREAMS; i++)
        (void)close(streams[i]);
    (void)sleep(SETTLE_SECONDS); /* the daemon notices a closed stream at a heartbeat */
}

void bench_streams(const struct bench_setting *setting) {
    char directory[BENCH_DIRECTORY_BYTES + 16];
    const char *studies[WRITERS];
    struct bench_project project;
    struct bench_result results[BENCH_SIDES];
    if (!bench_wants(setting, "save-streams")) return;
    (void)snprintf(directory, sizeof directory, "%s/streams", setting->directory);
    if (mkdir(directory, 0700) != 0) bench_fail("cannot create %s", directory);
    struct bench_process *process = bench_process_start(setting->binary, directory, BENCH_WORKERS);
    struct bench_asker asker = bench_http_asker(process);
    bench_furnish(&asker, &project);
    for (unsigned i = 0; i < WRITERS; i++)
        studies[i] = bench_project_study(&project);
    struct bench_author *authors = bench_authors_new(&asker, &project, studies, WRITERS, BENCH_CHANGED);
    struct bench_fleet *fleet =
        bench_fleet_new(process, WRITERS, bench_writers(&project, authors, studies, WRITERS, BENCH_SAVE));
    struct audience audience = {process, &project, bench_fleet_side(fleet)};
    const struct bench_side sides[] = {audience.saves, {&audience, audience.saves.processor, run_watched}};
    bench_compare(sides, 2, setting->rounds, setting->seconds > SETTLE_SECONDS ? setting->seconds : SETTLE_SECONDS,
                  results);
    bench_row("save-streams", results[1].round.rate, "1/s", results[0].round.rate, results[1].ratio,
              results[1].p99_ratio);
    bench_fleet_free(fleet);
    free(authors);
    bench_process_stop(process);
}
