/* Exports for a paper. All but the table of characteristics classify studies by the rules of the PRISMA flow. */
#ifndef EVIDENCED_SRC_EXPORT_MANUSCRIPT_H
#define EVIDENCED_SRC_EXPORT_MANUSCRIPT_H

#include "evidenced/workflow/flow_count.h"
#include "evidenced/workflow/flow_profiles.h"
#include "export/stream.h"

extern const struct evd_export_source evd_source_included, evd_source_included_ris, evd_source_excluded,
    evd_source_methods, evd_source_characteristics;

/** What the flow of this export counts. Imports and external steps do not move the default cut, so it has all of them.
 */
static inline struct evd_flow_time evd_manuscript_time(const struct evd_call *call) {
    bool is_earlier = evd_call_argument(call, &evd_parameter_as_of).count > 0;
    return (struct evd_flow_time){.studies = call->cut.stamp, .searches = is_earlier ? call->cut.stamp : UINT64_MAX};
}

/** For the first run's read: count the flow. The result is in the file's arena, which holds nothing yet. */
struct evd_flow_reads evd_manuscript_flow_read(struct evd_call *call, const struct evd_flow_rules *rules);

/** Did the previous version of the review leave nothing to report about the study's screening? False without one. */
bool evd_manuscript_is_previous(const struct evd_flow_reads *counted, evd_uuid study);

#endif
