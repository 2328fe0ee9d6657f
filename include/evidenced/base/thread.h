/* How the kernel schedules the calling thread. */
#ifndef EVIDENCED_BASE_THREAD_H
#define EVIDENCED_BASE_THREAD_H

enum { EVD_THREAD_LONG_SLICE_NS = 20000000 };

/**
 * While a thread gives way, others that wake up take its processor at once, instead of after its time slice. It keeps
 * its share of processor time, so it cannot starve as it could at a lower priority. Threads that it starts meanwhile
 * give way too. A thread should not give way while others wait for it, as in a commit.
 *
 * This asks for a long slice, which has that effect from Linux 6.12. It does nothing on older kernels, under a
 * real-time policy, or where the call is forbidden. Repeating the current state costs no system call.
 */
void evd_thread_give_way(bool gives_way);

#endif
