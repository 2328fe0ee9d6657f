/* What the studies list reads besides the studies. Both fetch. */
#ifndef EVIDENCED_WORKFLOW_LISTING_H
#define EVIDENCED_WORKFLOW_LISTING_H

#include "evidenced/domain/studies/listing.h"
#include "evidenced/runtime/reader.h"

/** The tags of each study (NULL: none), with those of its aliases. One get. */
struct evd_tags *evd_tags_read(struct evd_call *call, const struct evd_study *const *studies, size_t count);

/** The imports that brought or matched the study (NULL: none) or an alias. One scan for each of those. */
struct evd_uuids evd_study_imports_read(struct evd_call *call, const struct evd_study *study);

#endif
