/* Completes the conclusions of a saved version that lacks some of their parts. Pure. */
#ifndef EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OLD_CONCLUSIONS_H
#define EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OLD_CONCLUSIONS_H

#include "evidenced/synthesis/domain/versions/views.h"

/** Releases before 0.7.0 stored only the certainty of a rated row, and 0.7.0 worded its sentences otherwise. */
bool evd_summary_lacks_conclusions(const struct evd_version_summary *stored);

/** Give such rows their stored certainty, with the direction and size of `recomputed`, or its words. Borrows from it.
 */
void evd_summary_add_conclusions(struct evd_version_summary *stored, const struct evd_version_summary *recomputed,
                                 struct evd_arena *arena);

#endif
