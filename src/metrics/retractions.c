#include "evidenced/metrics/retractions.h"

#include "evidenced/metrics/metrics.h"

static double read_notices(void *self, size_t first_label, size_t second_label) {
    (void)first_label;
    (void)second_label;
    return (double)((struct evd_retraction_metrics *)self)->notices;
}

static double read_loaded_at(void *self, size_t first_label, size_t second_label) {
    (void)first_label;
    (void)second_label;
    return (double)((struct evd_retraction_metrics *)self)->loaded_at_ms / 1e3;
}

void evd_retraction_metrics_declare(struct evd_metrics *metrics, struct evd_retraction_metrics *values) {
    static const struct evd_metric_family notices = {
        .name = "evidenced_retraction_list_notices",
        .help = "Notices in the loaded list of retractions, read once a minute."};
    static const struct evd_metric_family loaded_at = {
        .name = "evidenced_retraction_list_loaded_timestamp_seconds",
        .help = "When a whole file last changed the list of retractions, or 0."};
    evd_metrics_gauge(metrics, &notices, read_notices, values);
    evd_metrics_gauge(metrics, &loaded_at, read_loaded_at, values);
}
