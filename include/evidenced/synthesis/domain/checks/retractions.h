/* Checks of the included studies' retractions. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_RETRACTIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_RETRACTIONS_H

#include "evidenced/synthesis/domain/checks/checks.h"

struct evd_retraction_checks {
    struct evd_checks *checks;
    const struct evd_retraction_check *list; /* that the studies are compared with; NULL: none */
    struct evd_uuid_map included;            /* by study or alias */
    struct evd_included_study *first, **next;
    struct evd_retracted_alias *aliases;
};

/** After init, add the included and the merged studies in any order, then all citations, and finish. */
void evd_retraction_checks_init(struct evd_retraction_checks *retractions, struct evd_checks *checks,
                                const struct evd_retraction_check *list);
void evd_retraction_checks_add_included(struct evd_retraction_checks *retractions, const struct evd_study *study);
void evd_retraction_checks_add_merged(struct evd_retraction_checks *retractions, const struct evd_study *study);
void evd_retraction_checks_add_citation(struct evd_retraction_checks *retractions, const struct evd_citation *citation);
void evd_retraction_checks_finish(struct evd_retraction_checks *retractions);

/** The ids of the finding about a study that may be retracted. */
struct evd_finding_ids evd_retraction_match_finding(evd_uuid study, const struct evd_retraction_match *match,
                                                    struct evd_arena *scratch);

#endif
