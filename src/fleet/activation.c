#include "evidenced/fleet/activation.h"

#include <assert.h>

bool evd_activation_is_due(struct evd_activation_timer *timer, struct evd_activation_facts facts, int64_t now_ms) {
    assert(timer->delay_ms >= 0);
    if (!timer->is_running) timer->due_ms = now_ms + timer->delay_ms;
    timer->is_running = !facts.is_active && !facts.is_held && !facts.has_older_daemon;
    return timer->is_running && now_ms >= timer->due_ms;
}
