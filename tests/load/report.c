#include "bench.h"

#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

enum { MOST_ROWS = 256, NAME_BYTES = 64 };

static struct {
    char name[NAME_BYTES];
    const char *unit;
    double value, floor, ratio, p99_ratio;
} rows[MOST_ROWS];
static size_t row_count;

void bench_row(const char *name, double value, const char *unit, double floor, double ratio, double p99_ratio) {
    if (row_count == MOST_ROWS) bench_fail("too many rows");
    (void)snprintf(rows[row_count].name, NAME_BYTES, "%s", name);
    rows[row_count].unit = unit;
    rows[row_count].value = value;
    rows[row_count].floor = floor;
    rows[row_count].ratio = ratio;
    rows[row_count++].p99_ratio = p99_ratio;
}

static void print_number(double number, int decimals) {
    if (isnan(number))
        (void)printf(" %12s", "");
    else
        (void)printf(" %12.*f", decimals, number);
}

void bench_rows_print(void) {
    (void)printf("\n%-28s %12s %-9s %12s %12s %12s\n", "name", "value", "unit", "floor", "ratio", "p99 ratio");
    for (size_t i = 0; i < row_count; i++) {
        int decimals = rows[i].value < 100 && rows[i].value != floor(rows[i].value) ? 2 : 0;
        (void)printf("%-28s", rows[i].name);
        print_number(rows[i].value, decimals);
        (void)printf(" %-9s", rows[i].unit);
        print_number(rows[i].floor, decimals);
        print_number(rows[i].ratio, 2);
        print_number(rows[i].p99_ratio, 2);
        (void)printf("\n");
    }
}

/* What is to be reached. A row that was not measured says nothing. */
enum figure { VALUE, RATIO };

static const struct target {
    const char *row, *what;
    enum figure figure;
    bool at_least;
    double bound;
} targets[] = {{"save-many-10-p95", "ms", VALUE, false, 150},
               {"save-one-10-fairness", "slowest, of the p95", VALUE, false, 5},
               {"complete-many-10-p95", "ms", VALUE, false, 300},
               {"next-scale", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"next-scale-used", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"command-scale-decide", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"command-scale-complete", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"overview-scale", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"overview-scale-used", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"progress-scale", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"progress-scale-used", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"list-scale", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"list-scale-used", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"save-streams", "throughput relative to no streams", RATIO, true, 0.90},
               {"publish-scale", "time relative to 1,000 studies", RATIO, false, 1.3},
               {"bulk-save-p99", "relative to no bulk update", RATIO, false, 8},
               {"export-scale", "time, relative to a tenth of the studies", RATIO, false, 12},
               {"export-scale-memory", "peak, relative to a tenth of the studies", RATIO, false, 1.1},
               {"duplicates-stroke-recall", "automatic", VALUE, true, 0.85},
               {"duplicates-stroke-recall-queued", "with the queue", VALUE, true, 0.99},
               {"duplicates-stroke-false", "false merges", VALUE, false, 0},
               {"duplicates-haematology-recall", "automatic", VALUE, true, 0.85},
               {"duplicates-haematology-recall-queued", "with the queue", VALUE, true, 0.99},
               {"duplicates-haematology-false", "false merges", VALUE, false, 0},
               {"duplicates-scale", "time per record, relative to a tenth of the records", RATIO, false, 1.5},
               {"import-scale", "time per row, relative to a tenth of the rows", RATIO, false, 1.4},
               {"import-scale-memory", "MiB", VALUE, false, 400},
               {"import-scale-save-p99", "relative to no import", RATIO, false, 8},
               {"import-beside", "rate relative to no Saves", RATIO, true, 0.5},
               {"limit-save", "rate relative to a handler that only syncs", RATIO, true, 0.4},
               {"files-save-p99", "relative to no upload", RATIO, false, 8},
               {"report-save-p99", "relative to no reports", RATIO, false, 3},
               {"backup-save-p99", "relative to no backup", RATIO, false, 3},
               {"retractions-save-p99", "relative to no load of retractions", RATIO, false, 3},
               {"retractions-memory", "MiB", VALUE, false, 400},
               {"files-memory", "MiB", VALUE, false, 300},
               {"lock-repeat", "per second", VALUE, true, 500000},
               {"resident-idle", "MiB", VALUE, false, 40}};

static double figure_of(const struct target *target) {
    for (size_t i = 0; i < row_count; i++) {
        if (strcmp(rows[i].name, target->row) != 0) continue;
        return target->figure == VALUE ? rows[i].value : rows[i].ratio;
    }
    return NAN;
}

void bench_targets_print(void) {
    (void)printf("\n| row | measured | to reach | |\n|---|---|---|---|\n");
    for (size_t i = 0; i < sizeof targets / sizeof *targets; i++) {
        const struct target *target = &targets[i];
        double figure = figure_of(target);
        if (isnan(figure)) continue;
        bool reached = target->at_least ? figure >= target->bound : figure <= target->bound;
        (void)printf("| `%s`: %s | %.*f | %s %g | %s |\n", target->row, target->what, figure < 10 ? 2 : 0, figure,
                     target->at_least ? "≥" : "≤", target->bound, reached ? "reached" : "missed");
    }
}

static json_t *number_or_null(double number) {
    return isnan(number) ? json_null() : json_real(round(number * 1000) / 1000);
}

void bench_rows_write(const char *path) {
    json_t *list = json_array(), *all = json_object();
    for (size_t i = 0; i < row_count; i++)
        (void)json_array_append_new(
            list, json_pack("{s:s, s:o, s:s, s:o, s:o, s:o}", "name", rows[i].name, "value",
                            number_or_null(rows[i].value), "unit", rows[i].unit, "floor", number_or_null(rows[i].floor),
                            "ratio", number_or_null(rows[i].ratio), "p99_ratio", number_or_null(rows[i].p99_ratio)));
    (void)json_object_set_new(all, "rows", list);
    if (json_dump_file(all, path, JSON_INDENT(1) | JSON_REAL_PRECISION(12)) != 0)
        bench_fail("%s cannot be written", path);
    json_decref(all);
}
