/* The metrics of record locks. */
#ifndef EVIDENCED_SRC_METRICS_LOCK_METRICS_H
#define EVIDENCED_SRC_METRICS_LOCK_METRICS_H

struct evd_metrics;
struct evd_runtime;

/** Borrows `runtime`. The metrics are zero while it points to NULL. */
void evd_lock_metrics_declare(struct evd_metrics *metrics, _Atomic(struct evd_runtime *) *runtime);

#endif
