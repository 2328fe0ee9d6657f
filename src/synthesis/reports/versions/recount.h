/* The software's step in the number of records: a file that a version counted twice counts once now. */
#ifndef SYNTHESIS_REPORTS_VERSIONS_RECOUNT_H
#define SYNTHESIS_REPORTS_VERSIONS_RECOUNT_H

#include "evidenced/runtime/call.h"

/** A sentence in `arena`, or an empty text if the rule changed none of the version's counts until the later cut. */
struct evd_text evd_recount_note_read(struct evd_call *call, const struct evd_flow_report *version, evd_stamp later,
                                      struct evd_arena *arena);

#endif
