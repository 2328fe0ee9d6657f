/* Checks of each study's screening, its place in the flow, and its retraction. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_STUDIES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_STUDIES_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/checks/retractions.h"
#include "evidenced/synthesis/domain/results/cut_study.h"

struct evd_study_checks {
    struct evd_checks *checks;
    const struct evd_workflow *workflow;                /* at the cut, with its profiles */
    const struct evd_flow_rules *flow;                  /* NULL: screening has no single order */
    struct evd_uuids forms;                             /* published, and in a stage */
    const struct evd_retraction_check *retraction_list; /* that the studies are compared with; NULL: none */
    /* Set by evd_study_checks_init. */
    struct evd_uuid_map paired; /* by study: a digest of its possible duplicates */
    struct evd_retraction_checks retractions;
};

/** After init, add all open duplicate pairs, all studies and all citations, in this order, and finish. */
void evd_study_checks_init(struct evd_study_checks *studies);
void evd_study_checks_add_pair(struct evd_study_checks *studies, evd_uuid first, evd_uuid second);
void evd_study_checks_add(struct evd_study_checks *studies, const struct evd_cut_study *study);
void evd_study_checks_add_citation(struct evd_study_checks *studies, const struct evd_citation *citation);
void evd_study_checks_finish(struct evd_study_checks *studies);

/** Do they read the abstract of this study? They do for one that is included. */
bool evd_study_checks_read_texts(const struct evd_study_checks *studies, const struct evd_cut_study *study);

#endif
