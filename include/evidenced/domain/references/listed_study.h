/* What the server's list of retractions means for one study. Pure. */
#ifndef EVIDENCED_DOMAIN_LISTED_STUDY_H
#define EVIDENCED_DOMAIN_LISTED_STUDY_H

#include "evidenced/records/dictionary.h"

/* The results of evd_listed_marks for a study's identifiers. Zero for one that the list does not name. */
struct evd_listed_study {
    const struct evd_study *study;
    struct evd_study_row by_doi, by_pmid;
    const struct evd_study **aliases; /* the study's, if it has a mark from one of them; each may be NULL */
};

/**
 * The fields with a mark of the list that belongs to another paper: the study got it through a PMID that its DOI
 * contradicts, or from a merged record of another publication, and its own identifiers give none.
 */
unsigned evd_listed_study_foreign_marks(const struct evd_listed_study *listed, struct evd_arena *scratch);

/** Is its title to be looked up? Yes if it is not retracted and has no DOI, or one that contradicts its listed PMID. */
bool evd_listed_study_needs_title(const struct evd_listed_study *listed, struct evd_arena *scratch);

/** Either may be NULL. */
bool evd_retraction_matches_equal(const struct evd_retraction_match *a, const struct evd_retraction_match *b);

/** Does a proposed match still await a person's decision? */
bool evd_study_may_be_retracted(const struct evd_study *study);

/* By what a comparison with the list can find a study. */
enum evd_lookup_kind { EVD_LOOKUP_NONE, EVD_LOOKUP_TITLE, EVD_LOOKUP_IDENTIFIER };

enum evd_lookup_kind evd_lookup_kind_of(const struct evd_study *study, const struct evd_retraction_check *check,
                                        struct evd_arena *scratch);

#endif
