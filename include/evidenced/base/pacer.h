/*
 * The pacing rule: when the next background attempt may begin.
 *
 * All commits share one write queue and the processors. While interactive commands arrive, background attempts
 * therefore run one at a time. Without interactive commands nothing waits.
 *
 * Pure: times are monotonic microseconds, given by the caller. A zeroed pacer is idle.
 */
#ifndef EVIDENCED_BASE_PACER_H
#define EVIDENCED_BASE_PACER_H

#include <stdint.h>

enum {
    EVD_PACER_ACTIVE_US = 250000,      /* after an interactive command */
    EVD_PACER_LONGEST_WAIT_US = 50000, /* for the attempt before, which may hang */
};

struct evd_pacer {
    _Atomic int64_t active_until_us; /* the only member that needs no lock */
    int64_t began_us;
    bool is_running;
};

void evd_pacer_note_interactive(struct evd_pacer *pacer, int64_t now_us);
bool evd_pacer_is_active(const struct evd_pacer *pacer, int64_t now_us);

/** Microseconds until the next paced attempt may begin; 0: now. */
int64_t evd_pacer_wait_us(const struct evd_pacer *pacer, int64_t now_us);

/** A paced attempt begins, and the one that began last ends. */
void evd_pacer_begin(struct evd_pacer *pacer, int64_t now_us);
void evd_pacer_end(struct evd_pacer *pacer);

#endif
