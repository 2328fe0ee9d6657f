/*
 * The duplicate search: its accuracy on each labelled search under duplicates/ in the test data, and its time per
 * record on BENCH_DUPLICATES_SCALE generated records relative to a tenth of them.
 *
 * A labelled search is records.csv, with an ID column, and groups.csv, with one line of IDs for each set of duplicates.
 */
#include "bench.h"

#include <glob.h>
#include <jansson.h>
#include <libgen.h>
#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DEFAULT_RECORDS = 100000, TITLE_WORDS = 10 };

struct search {
    struct bench_process *process;
    struct bench_project project;
};

static const char *text_in(const json_t *object, const char *member) {
    const char *text = json_string_value(json_object_get(object, member));
    return text == NULL ? "" : text;
}

static json_t *request(const struct search *search, const char *resource, const char *body) {
    struct bench_asker http = bench_http_asker(search->process);
    char path[PATH_MAX], *response;
    (void)snprintf(path, sizeof path, "/v1/projects/%s/%s", search->project.project, resource);
    http.ask(http.self, 0, path, NULL, body, &response);
    json_t *json = json_loads(response, 0, NULL);
    free(response);
    return json;
}

static json_t *list_all(const struct search *search, const char *resource) {
    json_t *items = json_array(), *page = NULL;
    do {
        char query[PATH_MAX / 2];
        (void)snprintf(query, sizeof query, "%s?limit=20%s%s", resource,
                       page == NULL ? "" : "&cursor=", text_in(page, "next"));
        json_decref(page);
        page = request(search, query, NULL);
        (void)json_array_extend(items, json_object_get(page, "items"));
    } while (*text_in(page, "next") != '\0');
    json_decref(page);
    return items;
}

/* Takes the operation. */
static void finish(const struct search *search, json_t *operation) {
    free(bench_await_operation(bench_http_asker(search->process), search->project.project, json_dumps(operation, 0)));
    json_decref(operation);
}

/* Imports the file, which it frees, into a new project and searches it. Returns the search's time in microseconds. */
static double run_search(struct search *search, char *csv) {
    struct bench_asker http = bench_http_asker(search->process);
    char path[BENCH_PATH_BYTES], *response;
    http.ask(http.self, 0, "/v1/projects", NULL, "{\"name\":\"Duplicates\"}", &response);
    json_t *project = json_loads(response, 0, NULL);
    (void)snprintf(search->project.project, BENCH_TEXT_BYTES, "%s", text_in(project, "id"));
    json_decref(project);
    free(response);
    (void)snprintf(path, sizeof path, "/v1/projects/%s/imports?map=ID%%3DcustomId&findDuplicates=false",
                   search->project.project);
    bench_http_send_file(search->process, path, evd_text_from(csv), &response);
    finish(search, json_loads(response, 0, NULL));
    free(response);
    free(csv);
    int64_t begun_ns = bench_now_ns();
    finish(search, request(search, "duplicates/find", "{}"));
    return (double)(bench_now_ns() - begun_ns) / 1000;
}

/* Accuracy. */

static char *read_file(const char *folder, const char *name) {
    char path[PATH_MAX], *text = NULL;
    size_t size = 0;
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "r");
    if (file == NULL || getdelim(&text, &size, '\0', file) < 0) bench_fail("cannot read %s", path);
    if (file != NULL) (void)fclose(file);
    return text;
}

/* Union-find over ids: `parents` has an entry for each id that is not a root. */
static const char *root_of(const json_t *parents, const char *id) {
    while (json_object_get(parents, id) != NULL)
        id = text_in(parents, id);
    return id;
}

static void unite(json_t *parents, const char *a, const char *b) {
    a = root_of(parents, a);
    b = root_of(parents, b);
    if (strcmp(a, b) != 0) (void)json_object_set_new(parents, a, json_string(b));
}

static json_t *read_groups(const char *folder) {
    json_t *parents = json_object();
    char *text = read_file(folder, "groups.csv"), *lines, *ids;
    for (char *line = strtok_r(text, "\r\n", &lines); line != NULL; line = strtok_r(NULL, "\r\n", &lines))
        for (const char *first = strtok_r(line, "\";", &ids), *id = first; id != NULL; id = strtok_r(NULL, "\";", &ids))
            unite(parents, id, first);
    free(text);
    return parents;
}

/* The ID of a citation's or a queued study's record. */
static const char *label_of(const json_t *item) {
    return text_in(json_object_get(item, "record"), "customId");
}

/* Collects the labelled groups of the records that ended in this study or its aliases. Returns the number of records.
 */
static size_t collect_groups(const struct search *search, const json_t *study, const json_t *labelled, json_t *groups) {
    const json_t *aliases = json_object_get(study, "aliases");
    size_t records = 0;
    for (size_t i = 0; i <= json_array_size(aliases); i++) {
        char resource[BENCH_PATH_BYTES];
        (void)snprintf(resource, sizeof resource, "studies/%s/citations",
                       i == 0 ? text_in(study, "id") : json_string_value(json_array_get(aliases, i - 1)));
        json_t *citations = list_all(search, resource);
        for (size_t at = 0; at < json_array_size(citations); at++, records++)
            (void)json_object_set_new(groups, root_of(labelled, label_of(json_array_get(citations, at))), json_true());
        json_decref(citations);
    }
    return records;
}

static void report(char *folder, const char *measure, double value, const char *unit) {
    char name[BENCH_PATH_BYTES];
    (void)snprintf(name, sizeof name, "duplicates-%s-%s", basename(folder), measure);
    bench_row(name, value, unit, NAN, NAN, NAN);
}

static void score(struct search *search, char *folder) {
    (void)run_search(search, read_file(folder, "records.csv"));
    json_t *labelled = read_groups(folder), *confirmed = json_object();
    json_t *studies = list_all(search, "studies"), *queue = list_all(search, "duplicates");
    size_t records = 0, distinct = 0, true_pairs = 0;
    for (size_t i = 0; i < json_array_size(studies); i++) {
        const json_t *study = json_array_get(studies, i);
        json_t *groups = json_object();
        records += collect_groups(search, study, labelled, groups);
        distinct += json_object_size(groups);
        if (json_object_size(groups) > 1) (void)fprintf(stderr, "false merge into %s\n", text_in(study, "customId"));
        json_decref(groups);
    }
    for (size_t i = 0; i < json_array_size(queue); i++) {
        const json_t *pair = json_array_get(queue, i);
        const char *a = label_of(json_object_get(pair, "primary")), *b = label_of(json_object_get(pair, "duplicate"));
        if (strcmp(root_of(labelled, a), root_of(labelled, b)) != 0) continue;
        unite(confirmed, a, b);
        true_pairs++;
    }
    double surplus = (double)json_object_size(labelled), removed = (double)(records - distinct);
    report(folder, "recall", removed / surplus, "ratio");
    report(folder, "false", (double)(distinct - json_array_size(studies)), "merges");
    report(folder, "recall-queued", (removed + (double)json_object_size(confirmed)) / surplus, "ratio");
    report(folder, "queue", 100.0 * (double)json_array_size(queue) / (double)records, "%");
    report(folder, "queue-pairs", (double)json_array_size(queue), "pairs");
    report(folder, "queue-true", (double)true_pairs, "pairs");
    json_decref(labelled);
    json_decref(confirmed);
    json_decref(studies);
    json_decref(queue);
}

/* Scale. */

/* One of 4,096 words; a few are frequent, as are common surnames and title words. */
static void print_word(FILE *out, unsigned *seed) {
    unsigned range = 16U << (unsigned)rand_r(seed) % 9, word = (unsigned)rand_r(seed) % range;
    for (int i = 0; i < 7; i++)
        (void)fputc('a' + rand_r(&word) % 26, out);
    (void)fputc(' ', out);
}

/* Every fifth record repeats the one before, with the journal abbreviated. */
static char *generate(unsigned records) {
    char *csv;
    size_t size;
    FILE *out = open_memstream(&csv, &size);
    if (out == NULL) abort();
    (void)fputs("ID,title,authors,year,journal,volume,pages\n", out);
    for (unsigned i = 0; i < records; i++) {
        unsigned paper = i - (i % 5 == 4), seed = paper;
        (void)fprintf(out, "%u,", i);
        for (int word = 0; word < TITLE_WORDS + 3; word++) {
            if (word == TITLE_WORDS) (void)fputc(',', out);
            print_word(out, &seed);
        }
        (void)fprintf(out, ",%u,%s,%u,%u-%u\n", 2000 + paper % 23, paper == i ? "Gait Research" : "Gait Res",
                      1 + paper % 97, 1 + paper % 1499, 9 + paper % 1499);
    }
    (void)fclose(out);
    return csv;
}

void bench_duplicates(const struct bench_setting *setting) {
    const char *data = getenv("EVIDENCED_TEST_DATA"), *size = getenv("BENCH_DUPLICATES_SCALE");
    unsigned records = size == NULL ? DEFAULT_RECORDS : (unsigned)strtoul(size, NULL, 10);
    char path[PATH_MAX];
    glob_t sets = {0};
    if (!bench_wants(setting, "duplicates-") && strstr(setting->only, "duplicates") == NULL) return;
    (void)snprintf(path, sizeof path, "%s/duplicates", setting->directory);
    if (mkdir(path, 0700) != 0) bench_fail("cannot create %s", path);
    struct search search = {.process = bench_process_start(setting->binary, path, BENCH_WORKERS)};
    if (data != NULL) (void)snprintf(path, sizeof path, "%s/duplicates/*/records.csv", data);
    if (data == NULL || glob(path, 0, NULL, &sets) != 0)
        (void)fprintf(stderr, "EVIDENCED_TEST_DATA has no labelled searches\n");
    for (size_t i = 0; i < sets.gl_pathc; i++)
        score(&search, dirname(sets.gl_pathv[i]));
    globfree(&sets);
    if (bench_wants(setting, "duplicates-scale")) {
        double small_us = run_search(&search, generate(records / 10)) * 10 / records;
        double large_us = run_search(&search, generate(records)) / records;
        bench_row("duplicates-scale", large_us, "us", small_us, large_us / small_us, NAN);
        bench_row("duplicates-scale-memory", bench_process_figures(search.process).peak_mib, "MiB", NAN, NAN, NAN);
    }
    bench_process_stop(search.process);
}
