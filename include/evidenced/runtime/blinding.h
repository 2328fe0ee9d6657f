/* Strict blinding as a property of the store's level. */
#ifndef EVIDENCED_RUNTIME_BLINDING_H
#define EVIDENCED_RUNTIME_BLINDING_H

#include "evidenced/records/dictionary.h"

struct evd_call;

/** Is every project strict, whatever its records say? Projects and memberships that the call reads then say so. */
bool evd_call_is_always_strict(const struct evd_call *call);

/** The work that this command adds to a step, for evd_step_note_work. */
struct evd_work_start evd_call_work_start(const struct evd_call *call, evd_uuid author);

#endif
