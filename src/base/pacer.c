#include "evidenced/base/pacer.h"

#include <assert.h>

void evd_pacer_note_interactive(struct evd_pacer *pacer, int64_t now_us) {
    pacer->active_until_us = now_us + EVD_PACER_ACTIVE_US;
}

bool evd_pacer_is_active(const struct evd_pacer *pacer, int64_t now_us) {
    return now_us < pacer->active_until_us;
}

int64_t evd_pacer_wait_us(const struct evd_pacer *pacer, int64_t now_us) {
    const int64_t wait_us = pacer->began_us + EVD_PACER_LONGEST_WAIT_US - now_us;
    return pacer->is_running && wait_us > 0 ? wait_us : 0;
}

void evd_pacer_begin(struct evd_pacer *pacer, int64_t now_us) {
    pacer->began_us = now_us;
    pacer->is_running = true;
}

void evd_pacer_end(struct evd_pacer *pacer) {
    assert(pacer->is_running);
    pacer->is_running = false;
}
