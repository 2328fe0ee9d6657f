/*
 * Imports: a file of 10,000 rows, each new to the project, sent and waited for until the operation is settled.
 */
#include "bench.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    FIRST_ROW = 1000000 /* behind the studies it is furnished with */,
    ABSTRACT_BYTES = 1500,
    ROW_BYTES = ABSTRACT_BYTES + 400
};

static void write_row(unsigned number, char row[ROW_BYTES]) {
    int size =
        snprintf(row, ROW_BYTES, "Study number %u of many,\"Doe, J; Roe, R\",%u,Journal of Rest,10.1000/bench.%u,%u,\"",
                 number, 1950 + number % 70, number, number + 1);
    memset(row + size, 'a', ABSTRACT_BYTES);
    for (int at = 7; at < ABSTRACT_BYTES; at += 8)
        row[size + at] = ' ';
    memcpy(row + size + ABSTRACT_BYTES, "\"\n", 3);
}

struct bench_importer {
    struct bench_process *process;
    char path[BENCH_PATH_BYTES];
    unsigned next_row;
    char *csv;
};

static size_t write_file(struct bench_importer *importer, unsigned rows) {
    static const char header[] = "title,authors,year,journal,doi,pmid,abstract\n";
    char *at = importer->csv;
    memcpy(at, header, sizeof header);
    at += sizeof header - 1;
    for (unsigned i = 0; i < rows; i++) {
        write_row(importer->next_row++, at);
        at += strlen(at);
    }
    return (size_t)(at - importer->csv);
}

char *bench_import_csv(unsigned rows) {
    struct bench_importer importer = {.next_row = FIRST_ROW, .csv = bench_alloc((size_t)ROW_BYTES * (rows + 1))};
    (void)write_file(&importer, rows);
    return importer.csv;
}

static int64_t import_once(struct bench_importer *importer) {
    char *answer, expected[40];
    struct evd_text file = {importer->csv, write_file(importer, BENCH_IMPORT_ROWS)};
    int64_t begun_ns = bench_now_ns();
    bench_http_send_file(importer->process, importer->path, file, &answer);
    int64_t took_ns = bench_now_ns() - begun_ns;
    (void)snprintf(expected, sizeof expected, "\"added\":%u,", BENCH_IMPORT_ROWS);
    if (strstr(answer, "\"succeeded\"") == NULL || strstr(answer, expected) == NULL)
        bench_fail("an import came to: %s", answer);
    free(answer);
    return took_ns;
}

/* Whole imports, one after the other, until the time is over: at least one. Rates are in rows. */
static void importer_run(void *self, double seconds, struct bench_round *ret_round) {
    struct bench_samples samples = {.ns = NULL};
    double worked_ns = 0;
    while (worked_ns < seconds * 1e9) {
        int64_t took_ns = import_once(self);
        bench_sample(&samples, took_ns);
        worked_ns += (double)took_ns;
    }
    bench_round_make(&samples, 1, worked_ns / 1e9, ret_round);
    ret_round->rate *= BENCH_IMPORT_ROWS;
    ret_round->answers *= BENCH_IMPORT_ROWS;
    free(samples.ns);
}

struct bench_importer *bench_importer_new(struct bench_process *process, const struct bench_project *project) {
    struct bench_importer *importer = bench_alloc(sizeof *importer);
    *importer = (struct bench_importer){.process = process, .next_row = FIRST_ROW};
    importer->csv = bench_alloc((size_t)ROW_BYTES * (BENCH_IMPORT_ROWS + 1));
    (void)snprintf(importer->path, sizeof importer->path, "/v1/projects/%s/imports?findDuplicates=false",
                   project->project);
    return importer;
}

void bench_importer_free(struct bench_importer *importer) {
    free(importer->csv);
    free(importer);
}

struct bench_side bench_importer_side(struct bench_importer *importer) {
    return (struct bench_side){
        .self = importer, .processor = bench_process_processor(importer->process), .run = importer_run};
}
