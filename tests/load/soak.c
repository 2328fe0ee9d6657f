/*
 * A day of many reviewers, cut into slices. After each the daemon is looked at; at the end the last third of the slices
 * is compared with the first, and every reviewer's work with what was acknowledged.
 */
#include "reviewer.h"

#include <math.h>
#include <stdio.h>

enum { REVIEWERS = 32, ON_A_STUDY = 2, CHANGED = 5, SLICES = 60, THIRD = SLICES / 3, TOLD = SLICES / 12 };

enum figure { MEMORY, DESCRIPTORS, THREADS, P50, P99, FIGURES };

/* The last third may have `ratio` times what the first had, and `more`. The processors are shared with the clients, so
 * time is judged more gently than what is counted. A short soak says nothing of what needs time: caches fill, and the
 * store starts threads when it first flushes. */
static const struct judged {
    const char *name, *unit;
    double ratio, more;
    bool needs_time;
} judged[FIGURES] = {[MEMORY] = {"soak-memory", "MiB", 1.10, 0, true},
                     [DESCRIPTORS] = {"soak-descriptors", "open", 1, 4, false},
                     [THREADS] = {"soak-threads", "threads", 1, 0, true},
                     [P50] = {"soak-p50", "ms", 1.25, 0, true},
                     [P99] = {"soak-p99", "ms", 1.50, 0, true}};

/* Write buffers, block cache and what RocksDB holds beside them, with the daemon's defaults. */
static const double most_mib = 512;

struct soak {
    struct bench_office office;
    struct bench_reviewers reviewers;
    double seen[FIGURES][SLICES];
    uint64_t answers, exhausted;
};

static void look(struct soak *soak, unsigned slice, const struct bench_round *round) {
    struct bench_figures figures = bench_process_figures(soak->office.process);
    soak->seen[MEMORY][slice] = figures.resident_mib;
    soak->seen[DESCRIPTORS][slice] = figures.descriptors;
    soak->seen[THREADS][slice] = figures.threads;
    soak->seen[P50][slice] = round->p50_us / 1000;
    soak->seen[P99][slice] = round->p99_us / 1000;
    if ((slice + 1) % TOLD != 0) return;
    (void)printf("  %8llu answers: %6.0f/s, p50 %5.1f ms, p99 %6.1f ms; %4.0f MiB, %u descriptors, %u threads\n",
                 (unsigned long long)soak->answers, round->rate, round->p50_us / 1000, round->p99_us / 1000,
                 figures.resident_mib, figures.descriptors, figures.threads);
    (void)fflush(stdout);
}

/* What was done and acknowledged, and found again. */
static void count_deeds(const struct soak *soak) {
    static const char *const names[BENCH_DEEDS] = {"soak-saved",      "soak-completed",    "soak-autosaved",
                                                   "soak-read-draft", "soak-read-session", "soak-read-study"};
    uint64_t repeated = 0, hung_up = 0;
    for (unsigned deed = 0; deed < BENCH_DEEDS; deed++) {
        uint64_t done = 0;
        for (unsigned i = 0; i < REVIEWERS; i++)
            done += soak->reviewers.each[i].done[deed];
        bench_row(names[deed], (double)done, "answers", NAN, NAN, NAN);
    }
    for (unsigned i = 0; i < REVIEWERS; i++) {
        repeated += soak->reviewers.each[i].repeated;
        hung_up += soak->reviewers.each[i].hung_up;
    }
    bench_row("soak-asked-again", (double)repeated, "answers", NAN, NAN, NAN);
    bench_row("soak-hung-up", (double)hung_up, "requests", NAN, NAN, NAN);
}

static void work(struct soak *soak, uint64_t commands) {
    for (unsigned slice = 0; slice < SLICES; slice++) {
        struct bench_round round;
        uint64_t requests = commands * (slice + 1) / SLICES - commands * slice / SLICES;
        bench_fleet_run(soak->reviewers.fleet, &(struct bench_pace){.requests = requests}, &round);
        soak->answers += (uint64_t)round.answers;
        soak->exhausted += round.exhausted + round.shed;
        look(soak, slice, &round);
    }
    bench_reviewers_recount(&soak->reviewers, &soak->office);
    count_deeds(soak);
}

/* What is missed is told. */
static bool stays(struct soak *soak, enum figure figure, bool untimed) {
    const struct judged *rule = &judged[figure];
    double first = bench_median(soak->seen[figure], THIRD),
           last = bench_median(soak->seen[figure] + SLICES - THIRD, THIRD);
    bench_row(rule->name, last, rule->unit, first, last / first, NAN);
    if (last <= first * rule->ratio + rule->more || (untimed && rule->needs_time)) return true;
    (void)printf("missed: %s went from %.1f to %.1f %s\n", rule->name, first, last, rule->unit);
    return false;
}

static bool judge(struct soak *soak, bool untimed) {
    bool reached = soak->exhausted == 0;
    if (!reached)
        (void)printf("missed: %llu requests got 429 or ran out of attempts\n", (unsigned long long)soak->exhausted);
    if (bench_process_figures(soak->office.process).resident_mib > most_mib) {
        (void)printf("missed: more than %.0f MiB are resident\n", most_mib);
        reached = false;
    }
    for (unsigned figure = 0; figure < FIGURES; figure++)
        reached &= stays(soak, (enum figure)figure, untimed);
    return reached;
}

bool bench_soak(const struct bench_setting *setting) {
    static struct soak soak;
    bench_office_open(&soak.office, setting, bench_office_workers(setting));
    bench_reviewers_begin(&soak.reviewers, &soak.office, REVIEWERS, ON_A_STUDY, CHANGED);
    work(&soak, setting->commands);
    bool reached = judge(&soak, setting->untimed);
    reached &= bench_process_verify(soak.office.process, soak.office.project.project);
    bench_reviewers_end(&soak.reviewers);
    bench_process_stop(soak.office.process);
    return reached;
}
