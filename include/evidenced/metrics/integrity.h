/* The results of the integrity checker, as metrics. */
#ifndef EVIDENCED_METRICS_INTEGRITY_H
#define EVIDENCED_METRICS_INTEGRITY_H

#include "evidenced/domain/integrity.h"

struct evd_figures;
struct evd_metrics;

struct evd_integrity_metrics {
    _Atomic int64_t projects[EVD_INTEGRITY_STATES];
    _Atomic bool is_access_held, is_access_open_unconfirmed;
};

/** Borrows `values` for the life of `metrics`. */
void evd_integrity_metrics_declare(struct evd_metrics *metrics, struct evd_integrity_metrics *values);

/** The daemon's values, for the checker to set. */
struct evd_integrity_metrics *evd_figures_integrity(struct evd_figures *figures);

#endif
