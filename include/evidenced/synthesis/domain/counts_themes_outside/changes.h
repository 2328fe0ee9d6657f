/* How the syntheses of two times differ, from their summaries. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_CHANGES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_CHANGES_H

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

struct evd_synthesis_summaries {
    const struct evd_synthesis_summary *items;
    size_t count;
};

/**
 * One change for each synthesis: those of `after` in their order, then the deleted ones. Groups are matched by key,
 * and studies by id. In the arena; borrows the names.
 */
struct evd_synthesis_change *evd_synthesis_changes_of(struct evd_synthesis_summaries before,
                                                      struct evd_synthesis_summaries after,
                                                      struct evd_review_scope scope, struct evd_arena *arena,
                                                      size_t *ret_count);

#endif
