/* Exports for a paper. All but the table of characteristics classify studies by the rules of the PRISMA flow. */
#ifndef EVIDENCED_SRC_EXPORT_MANUSCRIPT_H
#define EVIDENCED_SRC_EXPORT_MANUSCRIPT_H

#include "evidenced/workflow/flow_profiles.h"
#include "export/stream.h"

extern const struct evd_export_source evd_source_included, evd_source_included_ris, evd_source_excluded,
    evd_source_methods, evd_source_characteristics;

/** Was this time not after `asOf`? Without `asOf`, always: imports and external steps do not move the default cut. */
static inline bool evd_manuscript_covers(const struct evd_call *call, int64_t time_ms) {
    return evd_call_argument(call, &evd_parameter_as_of).count == 0 || time_ms <= evd_stamp_ms(call->cut.stamp);
}

/** Was the step recorded, and not yet corrected? Fetches. */
bool evd_manuscript_counts_step(struct evd_call *call, const struct evd_external_step *step);

#endif
