/* Giving way changes a thread's time slice, and nothing else. */
#include "../../support/test.h"

#include "evidenced/base/thread.h"

#include <stdint.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

/* 0: this kernel has no slice for each thread. */
static uint64_t slice_ns(void) {
    uint64_t attributes[6] = {0};
    return syscall(SYS_sched_getattr, 0, attributes, sizeof attributes, 0) == 0 ? attributes[3] : 0;
}

START_TEST(a_thread_has_a_long_slice_only_while_it_gives_way_and_keeps_its_priority) {
    ck_assert_int_eq(setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + 1), 0);
    const int nice = getpriority(PRIO_PROCESS, 0);
    const uint64_t usual_ns = slice_ns();
    evd_thread_give_way(true);
    ck_assert_uint_eq(slice_ns(), usual_ns == 0 ? 0 : EVD_THREAD_LONG_SLICE_NS);
    ck_assert_int_eq(getpriority(PRIO_PROCESS, 0), nice);
    evd_thread_give_way(false);
    ck_assert_uint_eq(slice_ns(), usual_ns);
    ck_assert_int_eq(getpriority(PRIO_PROCESS, 0), nice);
}
END_TEST

EVD_TEST_MAIN("base: thread", a_thread_has_a_long_slice_only_while_it_gives_way_and_keeps_its_priority)
