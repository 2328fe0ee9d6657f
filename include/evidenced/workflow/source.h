/* What imports and study batches record for the PRISMA flow. Call these in derive. */
#ifndef EVIDENCED_WORKFLOW_SOURCE_H
#define EVIDENCED_WORKFLOW_SOURCE_H

#include "evidenced/runtime/call.h"

extern const struct evd_parameter evd_parameter_source_type;

/** Store that parameter, if given, for the import that the call begins. */
void evd_source_record_import(struct evd_call *call);

/** Store how many rows a batch skipped, if any. */
void evd_source_record_batch(struct evd_call *call, int64_t skipped);

#endif
