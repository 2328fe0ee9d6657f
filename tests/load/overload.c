/*
 * What others do to a reviewer's work: ten times as many of them as the daemon can serve, or some that take their time.
 *
 * Each is measured in turn with the same work without it, and afterwards all work is recounted.
 */
#include "reviewer.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { FEW = 10, MANY = 400, SLOW_CLIENTS = 120, TIMES = 10, CALM_SHARE = 4, CHANGED = 100 };

static const double lead_seconds = 1; /* until the daemon has noticed */

/* Nothing they were told is lost. */
static void reviewers_end(const struct bench_office *office, struct bench_reviewers *reviewers) {
    bench_reviewers_recount(reviewers, office);
    bench_reviewers_end(reviewers);
}

/* What is missed is told. */
static bool expect(bool holds, const char *what) {
    if (!holds) (void)printf("missed: %s\n", what);
    return holds;
}

static void tell(const char *name, const struct bench_result *result, const struct bench_result *without) {
    char row[64];
    const struct bench_round *round = &result->round, *floor = &without->round;
    bench_row(name, round->rate, "1/s", floor->rate, result->ratio, result->p99_ratio);
    (void)snprintf(row, sizeof row, "%s-p50", name);
    bench_row(row, round->p50_us / 1000, "ms", floor->p50_us / 1000, round->p50_us / floor->p50_us, NAN);
    (void)snprintf(row, sizeof row, "%s-p99", name);
    bench_row(row, round->p99_us / 1000, "ms", floor->p99_us / 1000, round->p99_us / floor->p99_us, NAN);
    (void)snprintf(row, sizeof row, "%s-shed", name);
    bench_row(row, (double)round->shed, "answers", (double)floor->shed, NAN, NAN);
}

/* Ten times as much as it can do. */

struct crowd {
    struct bench_fleet *fleet;
    double per_second, lead_seconds;
};

static void crowd_run(void *self, double seconds, struct bench_round *ret_round) {
    const struct crowd *crowd = self;
    struct bench_pace pace = {.seconds = crowd->lead_seconds, .per_second = crowd->per_second};
    if (pace.seconds > 0) bench_fleet_run(crowd->fleet, &pace, ret_round);
    pace.seconds = seconds;
    bench_fleet_run(crowd->fleet, &pace, ret_round);
}

static double capacity_of(struct bench_office *office, double seconds) {
    struct bench_reviewers few;
    struct bench_round round;
    bench_reviewers_begin(&few, office, FEW, 1, CHANGED);
    bench_fleet_run(few.fleet, &(struct bench_pace){.seconds = seconds}, &round);
    reviewers_end(office, &few);
    return round.rate;
}

bool bench_overload(const struct bench_setting *setting) {
    static struct bench_office office;
    struct bench_reviewers many;
    struct bench_result results[BENCH_SIDES];
    bench_office_open(&office, setting, BENCH_WORKERS);
    double capacity = capacity_of(&office, setting->seconds);
    bench_reviewers_begin(&many, &office, MANY, 1, CHANGED);
    struct crowd calm = {.fleet = many.fleet, .per_second = capacity / CALM_SHARE},
                 crowd = {.fleet = many.fleet, .per_second = capacity * TIMES, .lead_seconds = lead_seconds};
    clockid_t processor = bench_process_processor(office.process);
    struct bench_side sides[BENCH_SIDES] = {{&calm, processor, crowd_run}, {&crowd, processor, crowd_run}};
    bench_compare(sides, 2, setting->rounds, setting->seconds, results);
    reviewers_end(&office, &many);
    bench_process_stop(office.process);
    const struct bench_result *loaded = &results[1];
    bench_row("capacity", capacity, "1/s", NAN, NAN, NAN);
    tell("overload", loaded, &results[BENCH_BASELINE]);
    return expect(loaded->round.shed > 0, "nobody was turned away") &
           expect(loaded->round.exhausted == 0, "commands ran out of attempts") &
           expect(setting->untimed || loaded->p99_ratio <= 3, "who is served waits more than 3 times as long");
}

/* Clients that take their time. */

struct accompanied {
    const struct bench_process *process;
    struct bench_fleet *fleet;
    struct bench_slow *slow;
    unsigned descriptors; /* the daemon's, while they were there */
};

static void accompanied_run(void *self, double seconds, struct bench_round *ret_round) {
    struct accompanied *accompanied = self;
    bench_slow_begin(accompanied->slow);
    accompanied->descriptors = bench_process_figures(accompanied->process).descriptors;
    bench_fleet_run(accompanied->fleet, &(struct bench_pace){.seconds = seconds}, ret_round);
    bench_slow_end(accompanied->slow);
}

bool bench_slow_clients(const struct bench_setting *setting) {
    static struct bench_office office;
    struct bench_reviewers few;
    struct bench_result results[BENCH_SIDES];
    bench_office_open(&office, setting, bench_office_workers(setting));
    bench_reviewers_begin(&few, &office, FEW, 1, CHANGED);
    struct accompanied accompanied = {.process = office.process,
                                      .fleet = few.fleet,
                                      .slow = bench_slow_new(office.process, &office.project, SLOW_CLIENTS)};
    struct bench_side sides[BENCH_SIDES] = {bench_fleet_side(few.fleet),
                                            {&accompanied, bench_process_processor(office.process), accompanied_run}};
    bench_compare(sides, 2, setting->rounds, setting->seconds, results);
    reviewers_end(&office, &few);
    bench_slow_free(accompanied.slow);
    bench_process_stop(office.process);
    const struct bench_result *beside = &results[1];
    tell("slow-clients", beside, &results[BENCH_BASELINE]);
    return expect(accompanied.descriptors >= SLOW_CLIENTS, "the slow ones were not there") &
           expect(beside->round.shed + beside->round.exhausted == 0, "somebody was turned away") &
           expect(setting->untimed || beside->ratio >= 0.8, "the others do less than 0.8 of what they did") &
           expect(setting->untimed || beside->p99_ratio <= 1.5, "the others wait more than 1.5 times as long");
}
