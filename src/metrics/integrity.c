#include "evidenced/metrics/integrity.h"

#include "evidenced/metrics/metrics.h"

static double read_projects(void *self, size_t state, size_t unused) {
    (void)unused;
    return (double)((struct evd_integrity_metrics *)self)->projects[state];
}

enum access { ACCESS_HELD, ACCESS_OPEN, ACCESS_STATES };

static double read_unconfirmed(void *self, size_t access, size_t unused) {
    const struct evd_integrity_metrics *values = self;
    (void)unused;
    return (access == ACCESS_HELD ? values->is_access_held : values->is_access_open_unconfirmed) ? 1 : 0;
}

void evd_integrity_metrics_declare(struct evd_metrics *metrics, struct evd_integrity_metrics *values) {
    static const char *const states[EVD_INTEGRITY_STATES] = {"unchecked", "passed", "overdue", "failed", "read_only"};
    static const struct evd_metric_family projects = {.name = "evidenced_integrity_projects",
                                                      .help = "Projects by the result of their latest integrity check.",
                                                      .labels = {{"state", states, EVD_INTEGRITY_STATES}}};
    static const char *const accesses[ACCESS_STATES] = {"held", "open"};
    static const struct evd_metric_family unconfirmed = {
        .name = "evidenced_restore_unconfirmed",
        .help = "1 while a restore waits for `evidencectl access confirm`, by whether people are kept out meanwhile.",
        .labels = {{"access", accesses, ACCESS_STATES}}};
    evd_metrics_gauge(metrics, &projects, read_projects, values);
    evd_metrics_gauge(metrics, &unconfirmed, read_unconfirmed, values);
}
