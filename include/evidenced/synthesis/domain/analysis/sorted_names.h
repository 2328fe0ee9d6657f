/* The review's own name for a reported outcome or time. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_SORTED_NAMES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_SORTED_NAMES_H

#include "evidenced/synthesis/domain/analysis/plan.h"

struct evd_sorted_name {
    struct evd_term term; /* the reported name, unless it is sorted as another */
    bool is_sorted;
    bool is_ignored;   /* sorted as not analysed */
    bool is_exception; /* for one study */
};

struct evd_name_index {
    struct evd_uuid_map by_key;
    const struct evd_term *reported;      /* one for each assignment */
    const struct evd_sorted_name *sorted; /* likewise */
    size_t count;
    bool has_exceptions;
};

struct evd_sorted_names {
    evd_uuid form; /* whose outcomes they are */
    struct evd_name_index outcomes, times;
};

struct evd_terms {
    struct evd_term *items;
    size_t count;
};

/** Borrows the labelled plan. The outcomes of its analyses, and the names that others are sorted as, count as sorted.
 */
struct evd_sorted_names evd_sorted_names_of(const struct evd_analysis_plan *plan, evd_uuid form,
                                            struct evd_arena *arena);

/** The same, unless `names` are those of the form already. They start zeroed. */
void evd_sorted_names_for(struct evd_sorted_names *names, const struct evd_analysis_plan *plan, evd_uuid form,
                          struct evd_arena *arena);

/** The study's exception, or else the rule for the name. The study may be nil. */
struct evd_sorted_name evd_sorted_name_find(const struct evd_name_index *index, evd_uuid study, struct evd_term name);

/** The reported outcomes that may be the definition's in some study, and its own. Borrows from both. */
struct evd_terms evd_analysis_outcomes(const struct evd_sorted_names *names,
                                       const struct evd_analysis_definition *definition, struct evd_arena *arena);

/** The labels of the analysis's outcomes. */
struct evd_texts evd_analysis_outcome_names(const struct evd_sorted_names *names,
                                            const struct evd_analysis_definition *definition, struct evd_arena *arena);

#endif
