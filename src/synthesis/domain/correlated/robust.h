/* Cluster-robust inference for correlated rows: CR2, clustered by study, with Satterthwaite's df and HTZ. Pure. */
#ifndef SYNTHESIS_DOMAIN_CORRELATED_ROBUST_H
#define SYNTHESIS_DOMAIN_CORRELATED_ROBUST_H

#include "evidenced/base/arena.h"
#include "synthesis/domain/analysis/mixed_model.h"

struct evd_robust;

/** In the arena, which its other functions use too. Borrows `fit`, which solves the data. NULL if the arithmetic fails.
 */
const struct evd_robust *evd_robust_of(const struct evd_mixed_data *data, struct evd_mixed_variances variances,
                                       const struct evd_mixed_fit *fit, struct evd_arena *arena);

struct evd_robust_error {
    double se, df;
};

/**
 * The robust standard error of a weighted sum of the coefficients. If only one study bears on it, or the studies agree
 * exactly, there is none: `df` is then 0, and `se` is the model's own.
 */
struct evd_robust_error evd_robust_error_of(const struct evd_robust *robust, const double *weights);

/** The joint test of all coefficients but the first. There is none if the studies are too few for it. */
struct evd_meta_q_test evd_robust_joint_test(const struct evd_robust *robust);

#endif
