/* Whether a reference says that its article was retracted. Pure. */
#ifndef EVIDENCED_DOMAIN_RETRACTION_H
#define EVIDENCED_DOMAIN_RETRACTION_H

#include "evidenced/records/dictionary.h"

/**
 * Has a study or citation a `retraction`, or a publisher's mark such as "RETRACTED:" in its title or keywords?
 * A notice of retraction counts too. The bare word does not: tendons retract.
 */
bool evd_reference_is_retracted(const struct evd_study_row *reference);

bool evd_study_is_retracted(const struct evd_study *study);

/** Are both known, and different? */
bool evd_dois_contradict(struct evd_text a, struct evd_text b, struct evd_arena *scratch);

/**
 * Are two records different publications, so that a retraction of one is none of the other? Their DOIs decide, and
 * without two DOIs their PMIDs. Without either, they count as one.
 */
bool evd_papers_differ(const struct evd_study_row *a, const struct evd_study_row *b, struct evd_arena *scratch);
bool evd_studies_are_other_papers(const struct evd_study *a, const struct evd_study *b, struct evd_arena *scratch);

/** Is `merged` retracted, although the study that it was merged into is another publication and is not? */
bool evd_is_retracted_duplicate(const struct evd_study *merged, const struct evd_study *primary,
                                struct evd_arena *scratch);

/** Was it marked at that time? See evd_retraction_status_at. */
bool evd_study_was_retracted(const struct evd_study *study, int64_t then_ms);

/** The part of a publication type or a database's note that reports a retraction; empty if none does. Borrows. */
struct evd_text evd_retraction_in_note(struct evd_text note);

/** Likewise for an expression of concern. */
struct evd_text evd_concern_in_note(struct evd_text note);

/** The note up to what a screening tool added to it. An old study's `retraction` may have that too. Borrows. */
struct evd_text evd_note_without_votes(struct evd_text note);

/** A short citation of a notice, for the paper that it names. In the arena. */
struct evd_text evd_notice_citation(const struct evd_study_row *notice, struct evd_arena *arena);

#endif
