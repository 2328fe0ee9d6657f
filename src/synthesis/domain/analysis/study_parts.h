/* A study's part in each subgroup, and whether a total over them would count somebody twice. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_STUDY_PARTS_H
#define SYNTHESIS_DOMAIN_ANALYSIS_STUDY_PARTS_H

#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "synthesis/domain/analysis/candidate.h"

/* The candidates of one part share no participant. */
struct evd_study_part {
    struct evd_subgroup subgroup; /* unset unless the rules split studies */
    struct evd_candidates selected;
};

struct evd_study_parts {
    struct evd_study_part *items;
    size_t count;
    enum evd_analysis_overlap overlap; /* what is left after dividing or combining */
    struct evd_candidates combined;    /* if there are any, they stand for all parts in the total */
};

/** None if the study has a reason instead. Fills in its reason, explanation and options. */
struct evd_study_parts evd_study_parts_of(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                                          struct evd_candidates whole, struct evd_analysis_study *view);

/** Sets the overlap of the parts, and divides a shared control if the definition asks for that. */
void evd_study_parts_separate(struct evd_study_parts *parts, struct evd_candidates everybody,
                              const struct evd_analysis_rules *rules, struct evd_analysis_study *view);

/** For a row per result without a correlation: divides each shared control, and warns of a group that is in several. */
void evd_study_parts_make_independent(const struct evd_study_parts *parts, const struct evd_analysis_rules *rules,
                                      struct evd_analysis_study *view);

#endif
