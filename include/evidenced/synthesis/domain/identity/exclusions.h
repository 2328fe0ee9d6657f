/*
 * An exclusion follows its report through a link or a merge. Pure.
 *
 * The definition keeps naming the report, also in responses, so that undoing the link brings the exclusion back.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_EXCLUSIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_EXCLUSIONS_H

#include "evidenced/synthesis/domain/analysis/plan.h"

struct evd_moved_exclusion {
    evd_uuid analysis, report;
    evd_uuid study; /* that the report has become part of */
};

struct evd_moved_exclusions {
    const struct evd_moved_exclusion *items;
    size_t count;
};

/** The report of each exclusion, in the plan's order. */
struct evd_uuids evd_plan_excluded(const struct evd_analysis_plan *plan, struct evd_arena *arena);

/** `studies` has the study of each of those reports. */
struct evd_moved_exclusions evd_moved_exclusions_of(const struct evd_analysis_plan *plan, struct evd_uuids studies,
                                                    struct evd_arena *arena);

/** The study that the analysis's exclusion of this report applies to. */
evd_uuid evd_excluded_study(struct evd_moved_exclusions moved, evd_uuid analysis, evd_uuid report);

/* Why an analysis leaves a study out. */
struct evd_study_exclusion {
    struct evd_text reason;   /* its own, or else that of the first report */
    struct evd_uuids reports; /* whose exclusions have followed them into it */
    bool is_own;              /* the definition names the study itself */
};

/** The evd_study_exclusion of each study that the analysis leaves out. Borrows from the analysis. */
struct evd_uuid_map evd_exclusions_by_study(const struct evd_analysis *analysis, struct evd_moved_exclusions moved,
                                            struct evd_arena *arena);

#endif
