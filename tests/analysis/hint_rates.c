/*
 * hint_rates <TABLE: how many planted slips the hints find, and how many untouched rows they flag.
 *
 * A line is `analysis,study,value1,sd1,n1,value2,sd2,n2`, without a header. The first two are numbers, and the rows of
 * an analysis follow one another. A value is a mean, or events if the SDs are NaN. Each slip is planted in each row in
 * turn, so nothing is random. Exits with 1 if a target is missed.
 */
#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/results/hints.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { MOST_ROWS = 2000, FEWEST_ROWS = 4, COLUMNS = 8 };
enum slip { MEANS, COUNTS, SE, TENFOLD, TENFOLD_EVENTS, SIGN, SWAP, SLIPS };

static struct {
    const char *name;
    double least, most; /* the target, in percent */
    size_t tried, flagged;
} rates[SLIPS] = {
    [MEANS] = {.name = "untouched continuous rows", .most = 10},
    [COUNTS] = {.name = "untouched dichotomous rows", .most = 1},
    [SE] = {.name = "SEs entered as SDs", .least = 70, .most = 100},
    [TENFOLD] = {.name = "a mean or SD times ten", .least = 90, .most = 100},
    [TENFOLD_EVENTS] = {.name = "events times ten", .most = 100},
    [SIGN] = {.name = "a lost minus sign", .least = 50, .most = 100},
    [SWAP] = {.name = "swapped arms", .most = 100},
};

static struct evd_hint_row analysis[MOST_ROWS];
static size_t row_count;

static void try_row(enum slip slip, size_t at, struct evd_hint_row changed) {
    static struct evd_hint_row copies[MOST_ROWS], *rows[MOST_ROWS];
    struct evd_arena arena = {.cap_bytes = SIZE_MAX};
    for (size_t i = 0; i < row_count; i++) {
        copies[i] = i == at ? changed : analysis[i];
        rows[i] = &copies[i];
    }
    evd_hints_find(rows, row_count, NULL, &arena);
    evd_arena_done(&arena);
    rates[slip].tried++;
    rates[slip].flagged += copies[at].hint != EVD_NO_HINT;
}

static void try_arm(enum slip slip, size_t at, size_t arm, double value_factor, double sd_factor) {
    struct evd_hint_row row = analysis[at];
    row.arms[arm].value *= value_factor;
    row.arms[arm].sd *= sd_factor;
    try_row(slip, at, row);
}

static void plant_slips(size_t at) {
    struct evd_hint_row swapped = analysis[at], with_errors = analysis[at];
    bool has_means = analysis[at].type == EVD_RESULT_CONTINUOUS;
    try_row(has_means ? MEANS : COUNTS, at, analysis[at]);
    for (size_t i = 0; i < 2; i++) {
        const struct evd_hint_arm arm = analysis[at].arms[i];
        swapped.arms[1 - i] = arm;
        with_errors.arms[i].sd /= sqrt(arm.size);
        if (has_means && arm.value != 0) try_arm(TENFOLD, at, i, 10, 1);
        if (has_means) try_arm(TENFOLD, at, i, 1, 10);
        if (!has_means && arm.value > 0 && 10 * arm.value <= arm.size) try_arm(TENFOLD_EVENTS, at, i, 10, 1);
        if (arm.value < 0) try_arm(SIGN, at, i, -1, 1);
    }
    try_row(SWAP, at, swapped);
    if (has_means) try_row(SE, at, with_errors);
}

static void end_analysis(void) {
    for (size_t at = 0; row_count >= FEWEST_ROWS && at < row_count; at++)
        plant_slips(at);
    row_count = 0;
}

static bool add_line(char *line) {
    static double current;
    double cells[COLUMNS];
    for (size_t i = 0; i < COLUMNS; i++) {
        const char *start = line;
        cells[i] = strtod(start, &line);
        if (line == start || (i + 1 < COLUMNS && *line++ != ',')) return false;
    }
    if (cells[0] != current) end_analysis();
    current = cells[0];
    if (row_count == MOST_ROWS) return false;
    bool has_means = !isnan(cells[3]);
    analysis[row_count++] =
        (struct evd_hint_row){.study = (size_t)cells[1],
                              .type = has_means ? EVD_RESULT_CONTINUOUS : EVD_RESULT_DICHOTOMOUS,
                              .scale = has_means ? EVD_META_SMD : EVD_META_OR,
                              .arms = {{.value = cells[2], .sd = has_means ? cells[3] : 0, .size = cells[4]},
                                       {.value = cells[5], .sd = has_means ? cells[6] : 0, .size = cells[7]}}};
    return true;
}

int main(void) {
    char line[1024];
    int status = 0;
    while (fgets(line, sizeof line, stdin) != NULL)
        if (!add_line(line)) {
            (void)fprintf(stderr, "Expected %d numbers, and at most %d rows in an analysis: %s", COLUMNS, MOST_ROWS,
                          line);
            return 2;
        }
    end_analysis();
    for (size_t i = 0; i < SLIPS; i++) {
        if (rates[i].tried == 0) continue;
        double percent = 100 * (double)rates[i].flagged / (double)rates[i].tried;
        bool is_missed = percent < rates[i].least || percent > rates[i].most;
        printf("%-28s %5zu of %5zu  %5.1f %%%s\n", rates[i].name, rates[i].flagged, rates[i].tried, percent,
               is_missed ? "  misses its target" : "");
        status |= is_missed;
    }
    return rates[SWAP].tried == 0 ? 2 : status;
}
