/*
 * What the studies list filters and sorts by. Pure.
 *
 * A facet is the hash of one statement about a study, such as "Included in this stage". A filter is a list of
 * conditions on facets.
 */
#ifndef EVIDENCED_DOMAIN_LISTING_H
#define EVIDENCED_DOMAIN_LISTING_H

#include "evidenced/domain/studies/tag.h"

/* Change this name when facets, sort keys or the index's schema change: every project is then indexed again. */
#define EVD_LISTING_RULES "listing4"

enum { EVD_SORT_KEY_BYTES = 64 };

enum evd_study_sort { EVD_SORT_TITLE, EVD_SORT_AUTHOR, EVD_SORT_YEAR, EVD_SORT_ADDED, EVD_SORT_ID };

/* A study has the facet, which may be nil, or one of the alternatives; or, if negated, none of them. */
struct evd_facet_condition {
    evd_uuid facet;
    struct evd_uuids alternatives; /* borrowed */
    bool is_negated;
};

bool evd_facet_condition_holds(const struct evd_facet_condition *condition, struct evd_uuids facets);

/** Studies whose position in the stage counts. The next three imply it. */
evd_uuid evd_facet_stage(evd_uuid stage);
evd_uuid evd_facet_outcome(evd_uuid stage, enum evd_screening_result result);

/** Only a vote that counts under the current criteria. */
evd_uuid evd_facet_vote(evd_uuid stage, evd_uuid reviewer, enum evd_verdict verdict);
evd_uuid evd_facet_maybe(evd_uuid stage, evd_uuid reviewer);

/** Studies that have one vote and need another. */
evd_uuid evd_facet_awaits_second_vote(evd_uuid stage);

/** Studies that have reached the stage's form, with or without gold. */
evd_uuid evd_facet_gold(evd_uuid stage, bool has_gold);

/** A tag of this author, or with a nil author, one that anybody shared. */
evd_uuid evd_facet_tag(evd_uuid author, struct evd_text name);
evd_uuid evd_facet_import(evd_uuid import); /* nil: a record that came without an import */
evd_uuid evd_facet_split(void);             /* a record was split off, whose import's facet the index may still have */
evd_uuid evd_facet_duplicated(void);        /* a matched or merged record had its own headings or types */

/** These add the facets that the list lacks. A study that is gone has none in stages. */
void evd_facets_add_stages(struct evd_uuids *facets, const struct evd_workflow *workflow, const struct evd_study *study,
                           struct evd_arena *arena);
void evd_facets_add_tags(struct evd_uuids *facets, struct evd_tags tags, struct evd_arena *arena);
void evd_facets_add_import(struct evd_uuids *facets, evd_uuid import, struct evd_arena *arena);
void evd_facets_add_split(struct evd_uuids *facets, struct evd_arena *arena);
void evd_facets_add_match(struct evd_uuids *facets, const struct evd_citation *citation, struct evd_arena *arena);
void evd_facets_add_merge(struct evd_uuids *facets, const struct evd_study *study, struct evd_arena *arena);

/** Never empty, at most EVD_SORT_KEY_BYTES, compared by bytes. */
struct evd_text evd_sort_key_of(const struct evd_study *study, enum evd_study_sort sort, struct evd_arena *arena);

/** Changes when the workflow changes in a way that can alter the facets of a study that nobody wrote. */
evd_uuid evd_listing_fingerprint(const struct evd_workflow *workflow);

#endif
