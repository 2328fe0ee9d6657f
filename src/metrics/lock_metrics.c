#include "lock_metrics.h"

#include "evidenced/locks/service.h"
#include "evidenced/metrics/metrics.h"
#include "evidenced/runtime/locking.h"

#include <stdatomic.h>

static struct evd_lock_stats stats_of(_Atomic(struct evd_runtime *) *source) {
    const struct evd_runtime *runtime = atomic_load(source);
    if (runtime == NULL) return (struct evd_lock_stats){0};
    return evd_locks_stats(evd_runtime_locks(runtime));
}

#define READER(name, member)                                                                                           \
    static double name(void *self, size_t label, size_t unused) {                                                      \
        (void)label, (void)unused;                                                                                     \
        return (double)stats_of(self).member;                                                                          \
    }
READER(read_event, events[label])
READER(read_held, held)
READER(read_entries, entries)
READER(read_generation, generation)

void evd_lock_metrics_declare(struct evd_metrics *metrics, _Atomic(struct evd_runtime *) *runtime) {
    static const char *const names[EVD_LOCK_EVENT_COUNT] = {
        [EVD_LOCK_EVENT_ACQUIRED] = "acquired",
        [EVD_LOCK_EVENT_EXPIRED] = "expired",
        [EVD_LOCK_EVENT_REVOKED] = "revoked",
        [EVD_LOCK_EVENT_DELEGATED] = "delegated",
        [EVD_LOCK_EVENT_RECALLED] = "recalled",
        [EVD_LOCK_EVENT_BARRIER] = "barrier",
        [EVD_LOCK_EVENT_LANE_BYPASSED] = "lane_bypassed",
        [EVD_LOCK_EVENT_MESSAGE_SENT] = "message_sent",
        [EVD_LOCK_EVENT_MESSAGE_REJECTED] = "message_rejected",
    };
    static const struct evd_metric_family events = {.name = "evidenced_lock_events_total",
                                                    .help = "Events of record locks and delegations.",
                                                    .labels = {{"event", names, EVD_LOCK_EVENT_COUNT}}};
    static const struct evd_metric_family held = {.name = "evidenced_locks_held",
                                                  .help = "Locks that clients hold on this node."};
    static const struct evd_metric_family entries = {.name = "evidenced_lock_entries",
                                                     .help = "Entries in the lock table, which is full at 65536."};
    static const struct evd_metric_family generation = {
        .name = "evidenced_lock_map_generation", .help = "The generation of the home map in use; 0 if there is none."};
    evd_metrics_counted(metrics, &events, read_event, runtime);
    evd_metrics_gauge(metrics, &held, read_held, runtime);
    evd_metrics_gauge(metrics, &entries, read_entries, runtime);
    evd_metrics_gauge(metrics, &generation, read_generation, runtime);
}
