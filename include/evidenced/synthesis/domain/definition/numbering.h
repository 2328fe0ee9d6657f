/* What an analysis stores beside its definition because a review came from RevMan, or numbers as RevMan does. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_DEFINITION_NUMBERING_H
#define EVIDENCED_SYNTHESIS_DOMAIN_DEFINITION_NUMBERING_H

#include "evidenced/records/dictionary.h"

/** The "1.2" of "1.2 Pain", but also the "2.5" of "2.5 mg". Empty for another name. Borrows from `name`. */
struct evd_text evd_leading_number(struct evd_text name);

/** As evd_leading_number, for a name that a person typed. Empty if a lower-case letter follows, as in "2.5 mg". */
struct evd_text evd_typed_number(struct evd_text name);

/** The 4 of "4.8", or 0. */
uint64_t evd_analysis_group_of(struct evd_text number);

/** "Pain" for the title "1.2 Pain" and the number "1.2". Any other title is returned whole. */
struct evd_text evd_title_without_number(struct evd_text title, struct evd_text number);

/**
 * The number to store with an analysis that gets this name. `stored` is one of the plan's, or NULL for a new analysis.
 *
 * The name gives its typed number if that is free and its group is at most the next one. The first analysis of a plan
 * without numbers may be 1.1. Otherwise the analysis keeps the number that it has, if any. Borrows from the arguments.
 */
struct evd_text evd_analysis_number_for(const struct evd_analysis_plan *plan, const struct evd_analysis *stored,
                                        struct evd_text name);

/**
 * The studies among the exclusions of `next` that an import left out: an analysis of the plan has the same exclusion,
 * with the same reason, from the import. Another reason is the authors' own. In the arena.
 */
struct evd_uuids evd_imported_exclusions_kept(const struct evd_analysis_plan *plan,
                                              const struct evd_analysis_definition *next, struct evd_arena *arena);

#endif
