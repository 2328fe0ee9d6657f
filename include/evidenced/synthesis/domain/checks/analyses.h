/* What stored analyses leave out although nobody chose to. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_ANALYSES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_ANALYSES_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/versions/size.h"

struct evd_pooling;

/* Is shown the totals of each analysis in turn, so that it need not pool them again. `see` may be NULL. */
struct evd_pooling_observer {
    void (*see)(const void *self, size_t at, const struct evd_pooling *pooling, struct evd_arena *scratch);
    const void *self;
};

/** Returns the rows and listings of the analyses. */
struct evd_review_size evd_check_analyses(struct evd_checks *checks, const struct evd_analysis_plan *plan,
                                          const struct evd_review_data *data, struct evd_pooling_observer observer);

/** A finding if the review is probably too large for its manuscript or a version. */
void evd_check_review_size(struct evd_checks *checks, struct evd_review_size size);

#endif
