/* For a command of several commits, whose last one the caller can do without. */
#ifndef EVIDENCED_RUNTIME_OPTIONAL_PART_H
#define EVIDENCED_RUNTIME_OPTIONAL_PART_H

struct evd_call;

/**
 * For a read hook. If the rest of this attempt runs out of memory, the call does not end as OutOfMemory, which would
 * hide what its earlier parts have committed. Instead the attempt writes nothing, *has_failed is set, and the next
 * part begins. The flag must outlive the attempt.
 */
void evd_call_mark_optional(struct evd_call *call, bool *has_failed);

#endif
