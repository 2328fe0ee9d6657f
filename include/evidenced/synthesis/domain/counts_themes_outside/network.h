/*
 * The data of a network meta-analysis: each study's comparisons of any two interventions, by the outcome, times and
 * other rules of one analysis. Pure.
 *
 * A study of k interventions has all k(k - 1)/2 comparisons. Those with an effect are consistent with each other.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_NETWORK_H
#define EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_NETWORK_H

#include "evidenced/synthesis/domain/analysis/pooling.h"

/* Each pair of interventions that some study has takes a pass over all studies. */
enum { EVD_NETWORK_MOST_PAIRS = 300, EVD_NETWORK_MOST_STUDIES = 1000, EVD_NETWORK_MOST_COMPARISONS = 10000 };

struct evd_network_comparison {
    const struct evd_intervention *sides[2]; /* the effect is of the first against the second */
    bool has_row;                            /* the analysis's rules give it one, with `data` and `effect` */
    bool has_arms;                           /* `data` holds two arms of one experiment */
    struct evd_meta_data data;
    struct evd_meta_effect effect;
    unsigned conversions; /* as in its row */
    struct evd_text time;
    struct evd_text note; /* why it has no effect; empty if it has one */
};

struct evd_network_study {
    evd_uuid id;
    struct evd_text label;
    struct evd_network_comparison *comparisons;
    size_t count;
};

/* An analysis as a network. It has the studies that give a row, or would give one but for a problem. */
struct evd_network {
    const char *problem; /* why the analysis has no network, which is then empty */
    enum evd_meta_measure measure;
    struct evd_network_study *studies;
    size_t count;
};

/** In `arena`, which must differ from `scratch`. Borrows the plan and the data. */
struct evd_network evd_network_of(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                  const struct evd_review_data *data, struct evd_arena *arena,
                                  struct evd_arena *scratch);

/** Makes the effects of a study with several rows consistent, or notes why it can have none. */
void evd_network_study_settle(struct evd_network_study *study, enum evd_meta_measure measure,
                              struct evd_arena *scratch);

static inline bool evd_network_has_effect(const struct evd_network_comparison *comparison) {
    return comparison->has_row && comparison->note.size_bytes == 0;
}

#endif
