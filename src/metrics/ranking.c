#include "evidenced/metrics/ranking.h"

static double read_stages(void *self, size_t state, size_t unused) {
    const struct evd_ranking_metrics *values = self;
    (void)unused;
    return (double)(state == 0 ? values->ranked : values->over_budget);
}

static double read_memory(void *self, size_t first, size_t second) {
    (void)first;
    (void)second;
    return (double)((const struct evd_ranking_metrics *)self)->memory_bytes;
}

void evd_ranking_metrics_declare(struct evd_metrics *metrics, struct evd_ranking_metrics *values) {
    static const char *const states[] = {"ranked", "over_budget"};
    static const struct evd_metric_family stages = {.name = "evidenced_ranking_stages",
                                                    .help = "Priority stages that this daemon holds in memory.",
                                                    .labels = {{"state", states, 2}}};
    static const struct evd_metric_family memory = {.name = "evidenced_ranking_memory_bytes",
                                                    .help = "Memory that counts against ranking-memory-mib."};
    static const struct evd_metric_family training = {.name = "evidenced_ranking_training_seconds",
                                                      .help = "Time to fit a stage's model and rank its studies."};
    evd_metrics_gauge(metrics, &stages, read_stages, values);
    evd_metrics_gauge(metrics, &memory, read_memory, values);
    values->training = evd_metrics_histogram(metrics, &training);
}
