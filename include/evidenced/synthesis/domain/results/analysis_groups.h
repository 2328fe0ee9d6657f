/*
 * A form's results by outcome, time and unit, as they are pooled. Pure.
 *
 * Two groups of one type that share no study may be one under two names, such as "Death" and "Mortality",
 * or in two units, such as days and weeks.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_ANALYSIS_GROUPS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_ANALYSIS_GROUPS_H

#include "evidenced/synthesis/domain/results/effect_table.h"

enum { EVD_MOST_ANALYSIS_GROUPS = 256 }; /* outcomes, units and times that the checks compare */

struct evd_analysis_group {
    struct evd_text outcome, time;
    struct evd_text unit; /* empty where the effect size has none */
    enum evd_result_type type;
    evd_uuid last_study;
    size_t study_count;
    bool is_listed; /* its outcome is in the form's list */
    bool shares_study[EVD_MOST_ANALYSIS_GROUPS];
};

/* Starts zeroed. */
struct evd_analysis_groups {
    struct evd_analysis_group *items[EVD_MOST_ANALYSIS_GROUPS];
    size_t count;
    size_t uncompared_count;   /* results whose group found no room */
    evd_uuid uncompared_study; /* the study of the last of them */
};

/**
 * A study's results must be added one after another. Outcomes and times are compared exactly, and units ignoring case.
 * All are copied to the arena.
 */
void evd_analysis_groups_add(struct evd_analysis_groups *groups, evd_uuid study, enum evd_result_type type,
                             struct evd_result_subject subject, struct evd_text unit, struct evd_arena *arena);

/** After all results: the groups of one stored analysis's outcomes are no longer compared with each other. */
void evd_analysis_groups_join(struct evd_analysis_groups *groups, struct evd_texts outcomes, struct evd_arena *scratch);

/** After all results: the review lists this outcome, so it is not another name for a second listed one. */
void evd_analysis_groups_mark_listed(struct evd_analysis_groups *groups, struct evd_text outcome,
                                     struct evd_arena *scratch);

/** Is there a group of the same type, or of this outcome at what may be the same time, that has none of its studies? */
bool evd_analysis_group_may_be_split(const struct evd_analysis_groups *groups, size_t at);

#endif
