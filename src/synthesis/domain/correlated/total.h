/* The correlated model as a total of the rows that a table selected last. Pure. */
#ifndef SYNTHESIS_DOMAIN_CORRELATED_TOTAL_H
#define SYNTHESIS_DOMAIN_CORRELATED_TOTAL_H

#include "synthesis/domain/analysis/meta_fit.h"

/** Replaces the error of a fit of two or more rows, which has its variances, by the robust one. False if that fails. */
bool evd_correlated_make_robust(const struct evd_meta_table *table, const struct evd_mixed_fit *solved,
                                struct evd_meta_fit *fit);

/** Replaces the sums of a subgroup's fit, or of that of EVD_META_ALL rows, by sizes in which nobody counts twice. */
void evd_correlated_count_heads(const struct evd_meta_table *table, size_t subgroup, struct evd_meta_fit *fit);

/** Do two of the rows share participants? */
bool evd_correlated_has_shared_samples(const struct evd_meta_table *table);

/* What would take more than about a second. */
struct evd_correlated_excess {
    bool to_leave_out; /* a fit without each of their studies */
    bool to_refit;     /* one with another correlation */
};

struct evd_correlated_excess evd_correlated_excess_of(const struct evd_meta_table *table);

#endif
