/*
 * The methods that a review states once. Pure.
 *
 * An analysis follows them while its model and interval are theirs, unless it is marked as having its own. Its
 * definition always holds both, so that every client and rule reads the model that is fitted.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_REVIEW_METHODS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_REVIEW_METHODS_H

#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

/** The plan's, or else the defaults, whose version is 0. */
const struct evd_review_methods *evd_review_methods_of(const struct evd_analysis_plan *plan);

/** The definition with their model and interval, as far as its measure allows. */
struct evd_analysis_definition evd_definition_with_methods(const struct evd_analysis_definition *definition,
                                                           const struct evd_review_methods *methods);

/** The same, except that a GLMM takes only the interval: it was chosen for the data, and the methods cannot name it. */
struct evd_analysis_definition evd_definition_following(const struct evd_analysis_definition *definition,
                                                        const struct evd_review_methods *methods);

/** Has it their model and interval? A GLMM counts as REML. */
bool evd_analysis_follows(const struct evd_analysis *analysis, const struct evd_review_methods *methods);

/** Does a change of the `earlier` methods apply to it? Also to a GLMM beside another model, if it has their interval.
 */
bool evd_analysis_takes_changes(const struct evd_analysis *analysis, const struct evd_review_methods *earlier);

/** Does an analysis keep its own model through an update to `next`? */
bool evd_analysis_keeps_own_model(const struct evd_analysis *stored, const struct evd_analysis_definition *next);

/** Would its correlation still be the import's? Both may be NULL. */
bool evd_analysis_keeps_assumed_correlation(const struct evd_analysis *stored,
                                            const struct evd_analysis_definition *next);

/** Store the methods, and change the analyses that followed the earlier ones. With `changes_all`, also the others. */
void evd_plan_choose_methods(struct evd_analysis_plan *plan, struct evd_review_methods methods, bool changes_all,
                             struct evd_arena *arena);

/** What is reported of an analysis's funnel plot. */
struct evd_asymmetry_methods evd_asymmetry_methods_of(const struct evd_analysis_definition *definition,
                                                      const struct evd_analysis_plan *plan);

void evd_review_methods_check(const struct evd_review_methods *methods, struct evd_errors *errors);

/** What a new analysis names: no test of proportions, and Peters' of ratios unless the review states a test. Or 0. */
struct evd_name evd_proposed_asymmetry_test(const struct evd_analysis_definition *definition,
                                            const struct evd_review_methods *methods);

/** The definition's test once `methods` replace `earlier`. One that was only proposed gives way to the review's. */
struct evd_name evd_asymmetry_test_after(const struct evd_analysis_definition *definition,
                                         const struct evd_review_methods *earlier,
                                         const struct evd_review_methods *methods);

#endif
