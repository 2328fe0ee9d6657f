/* What the studies list reads besides the studies. */
#ifndef EVIDENCED_WORKFLOW_LISTING_H
#define EVIDENCED_WORKFLOW_LISTING_H

#include "evidenced/domain/studies/listing.h"
#include "evidenced/runtime/reader.h"

/** The tags of each study (NULL: none), with those of its aliases. Fetches, in one get. */
struct evd_tags *evd_tags_read(struct evd_call *call, const struct evd_study *const *studies, size_t count);

#endif
