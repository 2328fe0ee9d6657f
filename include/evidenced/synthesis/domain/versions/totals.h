/* An analysis's totals as a list of changes shows them, and how two results differ. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_TOTALS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_TOTALS_H

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/versions/views.h"
#include "evidenced/synthesis/domain/wording/effects.h"

/** Are they equal but for rounding errors, or both empty? */
bool evd_shown_numbers_agree(struct evd_text a, struct evd_text b);

/** Copies what it needs of a result that has its numbers. */
struct evd_pooled_totals *evd_pooled_totals_of(const struct evd_analysis_result *result,
                                               const struct evd_meta_format *format, struct evd_arena *arena);

/** The total, or for a subgroup that is not NULL its subtotal. NULL if there is none. */
const struct evd_analysis_fit *evd_pooled_totals_fit(const struct evd_pooled_totals *totals,
                                                     const struct evd_text *subgroup);

bool evd_pooled_totals_agree(const struct evd_pooled_totals *a, const struct evd_pooled_totals *b);

/** Do they have the same subgroup, time, numbers and effect? Labels and weights do not count. */
bool evd_analysis_rows_agree(const struct evd_analysis_row *a, const struct evd_analysis_row *b);

struct evd_shift {
    int kind;                /* an interval_shift; 0: none */
    struct evd_text warning; /* a sentence */
};

/** How the total's interval has shifted. Without a total, that of the first subtotal that has an interval. */
struct evd_shift evd_shift_of(const struct evd_pooled_totals *before, const struct evd_pooled_totals *after,
                              struct evd_arena *arena);

#endif
