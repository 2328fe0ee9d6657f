/* What the manuscript of an older version says only in words. Pure. */
#ifndef EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OLD_MANUSCRIPTS_H
#define EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OLD_MANUSCRIPTS_H

#include "evidenced/records/manuscript.h"

/** Is it a gap that releases up to 0.9.0 showed to readers, and stored without `is_for_readers`? */
bool evd_old_gap_is_for_readers(const struct evd_manuscript_run *gap);

/** The `retraction_mark` that the references of a manuscript by this release may end with. Empty after 0.9.0. */
struct evd_text evd_old_retraction_mark(struct evd_text software_version);

#endif
