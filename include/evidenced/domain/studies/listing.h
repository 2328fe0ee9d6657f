/*
 * What the studies list filters and sorts by. Pure.
 *
 * A facet is the hash of one statement about a study, such as "Included in this stage". A filter is a set of facets,
 * and the index lists the studies of each facet in each order.
 */
#ifndef EVIDENCED_DOMAIN_LISTING_H
#define EVIDENCED_DOMAIN_LISTING_H

#include "evidenced/domain/studies/tag.h"

enum { EVD_SORT_KEY_BYTES = 64 };

enum evd_study_sort { EVD_SORT_TITLE, EVD_SORT_AUTHOR, EVD_SORT_YEAR, EVD_SORT_ADDED };

/** Studies that are part of the review, or else those that an administrator removed. */
evd_uuid evd_facet_presence(bool is_removed);

/** Studies whose position in the stage counts. The next three imply it. */
evd_uuid evd_facet_stage(evd_uuid stage);
evd_uuid evd_facet_outcome(evd_uuid stage, enum evd_screening_result result);

/** Only a vote that counts under the current criteria. */
evd_uuid evd_facet_vote(evd_uuid stage, evd_uuid reviewer, enum evd_verdict verdict);
evd_uuid evd_facet_maybe(evd_uuid stage, evd_uuid reviewer);

/** Studies that have reached the stage's form, with or without gold. */
evd_uuid evd_facet_gold(evd_uuid stage, bool has_gold);

evd_uuid evd_facet_tag(struct evd_text name);
evd_uuid evd_facet_import(evd_uuid import);

/** The study's facets, distinct. None for a study that is NULL, merged, or whose import was undone. */
struct evd_uuids evd_facets_of(const struct evd_workflow *workflow, const struct evd_study *study, struct evd_tags tags,
                               struct evd_uuids imports, struct evd_arena *arena);

/** Never empty, at most EVD_SORT_KEY_BYTES, compared by bytes. */
struct evd_text evd_sort_key_of(const struct evd_study *study, enum evd_study_sort sort, struct evd_arena *arena);

struct evd_text evd_listing_key(const struct evd_study_listing *listing, enum evd_study_sort sort);

/** The study's listing, without its `base`. */
struct evd_study_listing evd_listing_of(const struct evd_study *study, struct evd_uuids facets,
                                        struct evd_arena *arena);

/** Has `stored` (NULL: nothing) the sort keys of `listing`, and at least its facets? */
bool evd_listing_covers(const struct evd_study_listing *stored, const struct evd_study_listing *listing);

/** Changes when the workflow changes in a way that can alter the facets of a study that nobody wrote. */
evd_uuid evd_listing_fingerprint(const struct evd_workflow *workflow);

#endif
