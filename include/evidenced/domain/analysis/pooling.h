/* A stored analysis applied to gold. Every included study gets rows or a reason. Pure. */
#ifndef EVIDENCED_DOMAIN_ANALYSIS_POOLING_H
#define EVIDENCED_DOMAIN_ANALYSIS_POOLING_H

#include "evidenced/domain/analysis/form_data.h"
#include "evidenced/domain/analysis/meta.h"

struct evd_pooling {
    struct evd_analysis_result view; /* without the plots and the methods */
    struct evd_meta_result meta;
    int better; /* a benefit_direction; 0: unknown */
    struct evd_text subgroup_by;
    const struct evd_text *bias_columns; /* none unless a row is judged */
    size_t bias_column_count;
};

/** In the arena. Borrows its arguments. `data` must hold the analysis's forms and outcomes. */
struct evd_pooling *evd_analysis_pool(const struct evd_analysis *analysis, const struct evd_arm_sorting *sorting,
                                      const struct evd_review_data *data, struct evd_arena *arena);

/** Adds the numbers of `meta` to the view. */
void evd_pooling_show_numbers(struct evd_pooling *pooling, struct evd_arena *arena);

#endif
