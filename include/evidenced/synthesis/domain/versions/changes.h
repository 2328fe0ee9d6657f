/* What changed in a review between a version and a later time. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_CHANGES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_CHANGES_H

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/versions/pairing.h"
#include "evidenced/synthesis/domain/versions/steps.h"

struct evd_change_inputs {
    struct evd_review_pair pair;
    struct evd_review_version *from, *to; /* the second is NULL for the present */
    /* A summary that was not stored has no analyses. */
    const struct evd_version_summary *before, *after;
    bool drops_former_gold; /* the earlier data lack a study that the flow excluded, but that results had then */
};

/**
 * How each analysis changed, which takes several poolings of it. Sets only `from`, `to` and `analyses`, without the
 * pictures. In `arena`; borrows the inputs; resets `scratch`.
 *
 * ret_formats   for the pictures: one for each of the analyses
 */
struct evd_review_changes evd_analysis_changes_of(const struct evd_change_inputs *inputs, struct evd_arena *arena,
                                                  struct evd_arena *scratch,
                                                  const struct evd_change_formats **ret_formats);

/**
 * Adds to those all but the amendments and the reasons of corrections, likewise. The studies before, less those
 * dropped, plus those added, are the studies after.
 */
void evd_review_changes_complete(const struct evd_change_inputs *inputs, struct evd_review_changes *changes,
                                 struct evd_arena *arena, struct evd_arena *scratch);

/** The numbers that differ between the studies that both times have, into `changes`. Borrows them. */
void evd_corrections_find(const struct evd_review_pair *pair, struct evd_review_changes *changes,
                          struct evd_arena *arena, struct evd_arena *scratch);

/**
 * The latest search of each source, in the order of their first. That of an imported review comes first; `origin` may
 * be NULL. `since_ms`: the end of the version being updated.
 */
struct evd_searched_sources evd_searched_sources_of(const struct evd_protocol *protocol,
                                                    const struct evd_project_origin *origin, int64_t since_ms,
                                                    struct evd_arena *arena);

#endif
