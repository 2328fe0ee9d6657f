/* When a store's level is raised to that of this version, which shuts the last release out. Pure. */
#ifndef EVIDENCED_DOMAIN_ACTIVATION_H
#define EVIDENCED_DOMAIN_ACTIVATION_H

#include <stdint.h>

struct evd_activation_facts {
    bool is_active; /* the store is at this version's level */
    bool is_held;
    bool has_older_daemon;
};

/* A daemon's wait before it activates by itself. Zeroed, with `delay_ms` set, it has not begun. */
struct evd_activation_timer {
    int64_t delay_ms;
    int64_t due_ms; /* monotonic */
    bool is_running;
};

/**
 * Is the automatic activation due at `now_ms`? Advances the timer.
 *
 * The delay begins when nothing prevents the activation, and again after anything did. So it does not happen in the
 * gap while an older daemon restarts.
 */
bool evd_activation_is_due(struct evd_activation_timer *timer, struct evd_activation_facts facts, int64_t now_ms);

#endif
