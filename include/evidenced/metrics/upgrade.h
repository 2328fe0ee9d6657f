/* The state of an upgrade, as metrics. */
#ifndef EVIDENCED_METRICS_UPGRADE_H
#define EVIDENCED_METRICS_UPGRADE_H

#include <stdint.h>

struct evd_figures;
struct evd_metrics;

struct evd_upgrade_metrics {
    _Atomic int64_t store_level, held_at_ms;
};

/** Borrows `values` for the life of `metrics`. */
void evd_upgrade_metrics_declare(struct evd_metrics *metrics, struct evd_upgrade_metrics *values);

/** The daemon's values, for it to set. */
struct evd_upgrade_metrics *evd_figures_upgrade(struct evd_figures *figures);

#endif
