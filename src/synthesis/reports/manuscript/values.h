/* exports/values.json: the numbers of the review at a time, or of a saved version. */
#ifndef SYNTHESIS_REPORTS_MANUSCRIPT_VALUES_H
#define SYNTHESIS_REPORTS_MANUSCRIPT_VALUES_H

#include "evidenced/synthesis/domain/versions/values.h"
#include "export/stream/stream.h"

extern const struct evd_parameter evd_parameter_saved_version;

extern const struct evd_export_source evd_source_values;

#endif
