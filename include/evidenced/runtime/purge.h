/* How a call reaches the store's purge of erased data. Neither function waits. */
#ifndef EVIDENCED_RUNTIME_PURGE_H
#define EVIDENCED_RUNTIME_PURGE_H

#include "evidenced/runtime/call.h"
#include "evidenced/store/purge.h"

void evd_call_start_purge(const struct evd_call *call);
struct evd_purge_state evd_call_purge_state(const struct evd_call *call);

#endif
