/*
 * Pacing, for commands that work in the background. The runtime runs their attempts one at a time while interactive
 * commands arrive. A command only has to keep each commit small, because interactive ones wait behind it.
 */
#ifndef EVIDENCED_RUNTIME_PACING_H
#define EVIDENCED_RUNTIME_PACING_H

#include <stddef.h>

struct evd_call;

enum { EVD_PACED_BATCH_DIVISOR = 4 };

/** Are interactive commands arriving? The result can differ between two calls. */
bool evd_call_is_paced(const struct evd_call *call);

/** How many items this attempt should take: `most`, divided by EVD_PACED_BATCH_DIVISOR and rounded up if paced. */
size_t evd_call_batch_size(const struct evd_call *call, size_t most);

#endif
