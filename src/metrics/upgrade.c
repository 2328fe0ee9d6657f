#include "evidenced/metrics/upgrade.h"

#include "evidenced/metrics/metrics.h"
#include "evidenced/records/level.h"

static double read_store_level(void *self, size_t first, size_t second) {
    (void)first, (void)second;
    return (double)((struct evd_upgrade_metrics *)self)->store_level;
}

static double read_supported_level(void *self, size_t first, size_t second) {
    (void)self, (void)first, (void)second;
    return EVD_RECORDS_LEVEL;
}

static double read_held_at(void *self, size_t first, size_t second) {
    (void)first, (void)second;
    return (double)((struct evd_upgrade_metrics *)self)->held_at_ms / 1000;
}

void evd_upgrade_metrics_declare(struct evd_metrics *metrics, struct evd_upgrade_metrics *values) {
    static const struct evd_metric_family store = {.name = "evidenced_store_level",
                                                   .help = "The store's activated level; 0 until the store is open."};
    static const struct evd_metric_family supported = {.name = "evidenced_supported_level",
                                                       .help = "The level that this release activates."};
    static const struct evd_metric_family held = {.name = "evidenced_activation_held_timestamp_seconds",
                                                  .help = "Since when the activation is held; 0 if it is not."};
    evd_metrics_gauge(metrics, &store, read_store_level, values);
    evd_metrics_gauge(metrics, &supported, read_supported_level, values);
    evd_metrics_gauge(metrics, &held, read_held_at, values);
}
