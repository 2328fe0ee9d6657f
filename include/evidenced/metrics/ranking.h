/* The trainer of priority screening, as metrics. */
#ifndef EVIDENCED_METRICS_RANKING_H
#define EVIDENCED_METRICS_RANKING_H

#include "evidenced/metrics/metrics.h"

struct evd_figures;

struct evd_ranking_metrics {
    _Atomic int64_t ranked, over_budget, memory_bytes;
    struct evd_histogram *training;
};

/** Borrows `values` for the life of `metrics`. */
void evd_ranking_metrics_declare(struct evd_metrics *metrics, struct evd_ranking_metrics *values);

/** The daemon's values, for the trainer to set. */
struct evd_ranking_metrics *evd_figures_ranking(struct evd_figures *figures);

#endif
