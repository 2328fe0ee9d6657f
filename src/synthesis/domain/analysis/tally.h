/* Counting the studies that use each name. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_TALLY_H
#define SYNTHESIS_DOMAIN_ANALYSIS_TALLY_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

struct evd_name_use {
    struct evd_name_use *earlier;
    const struct evd_study_data *study;
    bool is_marked; /* by the caller */
};

struct evd_name_count {
    struct evd_term term; /* its first spelling */
    const struct evd_study_data *first_study;
    size_t order, study_count;
    struct evd_name_use *uses;                    /* one for each study, the last first */
    bool is_better[EVD_END_OF_benefit_direction]; /* the directions that were seen with a unit */
    void *extra;                                  /* the caller's */
};

/* Starts zeroed. */
struct evd_name_tally {
    struct evd_uuid_map by_key;
    struct evd_name_count **items;
    size_t count, capacity;
};

/** A study's names must be added one after another. */
struct evd_name_count *evd_name_tally_add(struct evd_name_tally *tally, struct evd_term term,
                                          const struct evd_study_data *study, struct evd_arena *arena);

/** The most frequent first, then in the order of arrival. */
void evd_name_tally_sort(struct evd_name_tally *tally);

/**
 * Sorts the tally likewise, and returns its `count` names. But of one study's names the shortest follow-up comes first,
 * and then the lowest name. They arrive in the order of their ids, which differ between two imports of one file.
 */
struct evd_reported_name *evd_name_tally_show(struct evd_name_tally *tally, struct evd_arena *arena);

/** The `study_count` studies that use it, in the order of their arrival. */
struct evd_arm_study *evd_name_count_studies(const struct evd_name_count *count, struct evd_arena *arena);

#endif
