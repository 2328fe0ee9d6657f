/* The Mantel-Haenszel estimate of RR, OR, RD or IRR over strata. For one stratum it is the usual estimate. Pure. */
#ifndef DOMAIN_MANTEL_HAENSZEL_H
#define DOMAIN_MANTEL_HAENSZEL_H

#include "evidenced/domain/analysis/meta_row.h"

/* Running sums. Start with only the measure set. */
struct evd_mantel_haenszel {
    enum evd_meta_measure measure;
    double numerator, weight, variance_terms[3];
};

/** Does the measure compare counts, and has each of the row's experiments those counts? */
bool evd_mantel_haenszel_accepts(enum evd_meta_measure measure, const struct evd_meta_row *row);

/** Add the row's experiments as strata, with `correction` added to each of their cells. Returns their weight. */
double evd_mantel_haenszel_add(struct evd_mantel_haenszel *sums, const struct evd_meta_row *row, double correction);

/** Unusable if a ratio would be zero or infinite, or the variance zero. */
struct evd_meta_effect evd_mantel_haenszel_effect(const struct evd_mantel_haenszel *sums);

#endif
