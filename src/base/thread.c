#include "evidenced/base/thread.h"

#include <sched.h>
#include <stdint.h>
#include <sys/syscall.h>
#include <unistd.h>

/* The first version of the kernel's struct sched_attr, which glibc declares only from 2.41. */
struct schedule {
    uint32_t size_bytes, policy;
    uint64_t flags;
    int32_t nice;
    uint32_t priority;
    uint64_t slice_ns, deadline_ns, period_ns;
};

static thread_local bool is_giving_way;

void evd_thread_give_way(bool gives_way) {
    struct schedule schedule = {0};
    if (gives_way == is_giving_way) return;
    is_giving_way = gives_way;
    if (syscall(SYS_sched_getattr, 0, &schedule, sizeof schedule, 0) != 0) return;
    if (schedule.policy != SCHED_OTHER && schedule.policy != SCHED_BATCH) return;
    schedule.slice_ns = gives_way ? EVD_THREAD_LONG_SLICE_NS : 0; /* 0: the system's default */
    (void)syscall(SYS_sched_setattr, 0, &schedule, 0);
}
