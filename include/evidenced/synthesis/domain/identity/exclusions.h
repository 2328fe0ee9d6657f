/* An exclusion is of a study, so it follows its report through a link or a merge. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_EXCLUSIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_EXCLUSIONS_H

#include "evidenced/synthesis/domain/identity/plan.h"

/** The record of each exclusion, in the plan's order. */
struct evd_uuids evd_plan_excluded(const struct evd_analysis_plan *plan, struct evd_arena *arena);

/** `studies` has the study of each of those records. Changes the labelled plan, and adds each move to the doubts. */
void evd_plan_move_exclusions(struct evd_analysis_plan *plan, struct evd_uuids studies,
                              struct evd_doubtful_names *doubts, struct evd_arena *arena);

/** The reverse for a definition that replaces `stored`: the report keeps its exclusion, so that a link can be undone.
 */
void evd_definition_restore_exclusions(struct evd_analysis_definition *next,
                                       const struct evd_analysis_definition *stored, struct evd_uuids studies,
                                       struct evd_arena *arena);

#endif
