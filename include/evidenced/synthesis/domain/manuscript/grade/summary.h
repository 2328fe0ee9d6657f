/* The summary of findings as people read it: each cell, footnote and sentence. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_SUMMARY_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_SUMMARY_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "evidenced/synthesis/domain/grade/tables.h"

/* Borrows everything. */
struct evd_grade_sources {
    const struct evd_grade_set *set;
    const struct evd_analysis_plan *plan;
    const struct evd_review_data *data;     /* of all the plan's analyses */
    struct evd_synthesis_results syntheses; /* needed only if a row has an outside result */
    const int64_t *included_count;          /* of studies; NULL: not known */
    struct evd_text population;             /* the protocol's */
    /* Only for the people who rate. It adds proposals, suggested sentences and the facts of each domain. */
    const struct evd_protocol_statements *protocol;
};

/** In the arena. */
struct evd_grade_summary evd_grade_summary_of(struct evd_grade_sources sources, struct evd_arena *arena);

/** One row's result, in the arena. NULL if it has none to rate. A narrative needs no plan and no data. */
struct evd_grade_result *evd_grade_result_of(struct evd_grade_sources sources, const struct evd_grade_table *table,
                                             const struct evd_grade_row *row, struct evd_arena *arena);

#endif
