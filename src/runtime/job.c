#include "evidenced/runtime/job.h"

enum { MOST_SKIPPED = 100 };

bool evd_job_run_skip(struct evd_job_run *run, enum evd_outcome_code failure) {
    bool is_of_item = failure == EVD_STORE_IS_CORRUPT || failure == EVD_REFUSED || failure == EVD_OUT_OF_MEMORY ||
                      failure == EVD_SIZE_LIMIT_EXCEEDED;
    if (!run->is_queue || !is_of_item || run->skipped == MOST_SKIPPED) return false;
    run->skipped++;
    return true;
}
