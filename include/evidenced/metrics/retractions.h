/* The server's list of retractions, as metrics. */
#ifndef EVIDENCED_METRICS_RETRACTIONS_H
#define EVIDENCED_METRICS_RETRACTIONS_H

#include <stdint.h>

struct evd_figures;
struct evd_metrics;

/* Both are 0 without a list. */
struct evd_retraction_metrics {
    _Atomic int64_t notices, loaded_at_ms;
};

/** Borrows `values` for the life of `metrics`. */
void evd_retraction_metrics_declare(struct evd_metrics *metrics, struct evd_retraction_metrics *values);

/** The daemon's values, for the checker to set. */
struct evd_retraction_metrics *evd_figures_retractions(struct evd_figures *figures);

#endif
