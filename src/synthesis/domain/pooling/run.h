/* The state of pooling one analysis. */
#ifndef SYNTHESIS_DOMAIN_POOLING_RUN_H
#define SYNTHESIS_DOMAIN_POOLING_RUN_H

#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "synthesis/domain/analysis/rows.h"

struct evd_pooling_run {
    struct evd_analysis_rules rules;
    const struct evd_form_data *form, *bias_form; /* the second may be NULL */
    struct evd_uuid_map exclusions;               /* struct evd_study_exclusion */
    struct evd_pooling *pooling;
    struct evd_unused_result **unused_end;
    /* What the studies gave. */
    struct evd_analysis_rows rows;
    bool has_final_scores, has_unknown_change;
    bool has_aligned, has_opposed; /* rows that are shown in the analysis's direction, and in the other */
    size_t rises, falls;           /* the changes that have one sign in both arms */
};

static inline bool evd_pooling_mixes_directions(const struct evd_pooling_run *run) {
    return run->has_aligned && run->has_opposed;
}

/** Sets what the subgroups are called. Needs only the rules. */
void evd_pooling_name_grouping(const struct evd_pooling_run *run);

/** Sets the warning, and the subgroup to which all rows are limited. Needs the pooled result. */
void evd_pooling_describe_result(const struct evd_pooling_run *run);

#endif
