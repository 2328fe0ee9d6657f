/* What the server's list of retractions means for a project. */
#ifndef EVIDENCED_SRC_EXPORT_RETRACTIONS_H
#define EVIDENCED_SRC_EXPORT_RETRACTIONS_H

#include "export/stream.h"

extern const struct evd_export_source evd_source_retractions;

/** The latest comparison with a list up to the stamp, or NULL. Fetches. */
const struct evd_retraction_check *evd_retraction_check_read(struct evd_call *call, evd_stamp stamp);

#endif
