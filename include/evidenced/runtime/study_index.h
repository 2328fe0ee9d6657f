/* How a call reaches the study index and its job. */
#ifndef EVIDENCED_RUNTIME_STUDY_INDEX_H
#define EVIDENCED_RUNTIME_STUDY_INDEX_H

#include "evidenced/index/study_index.h"
#include "evidenced/runtime/call.h"

/** The index of the call's project, with a timeout that is longer in a long read. */
struct evd_index_access evd_call_index(const struct evd_call *call);

/** Ends the attempt unless the status is OK. A request that times out starts again as a long read, once. */
void evd_call_check_index(struct evd_call *call, enum evd_index_status status);

#endif
