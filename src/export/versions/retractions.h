/* What the server's list of retractions means for a project. */
#ifndef EXPORT_VERSIONS_RETRACTIONS_H
#define EXPORT_VERSIONS_RETRACTIONS_H

#include "evidenced/domain/manuscript/retractions.h"
#include "export/stream/stream.h"

extern const struct evd_export_source evd_source_retractions;

/** The latest comparison with a list up to the stamp. Fetches. */
struct evd_retraction_coverage evd_retraction_coverage_read(struct evd_call *call, evd_stamp stamp);

#endif
