/* What is said about a funnel plot's contours, Begg's test, and trim and fill. Pure. Texts are constant or in the
 * arena. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SMALL_STUDIES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SMALL_STUDIES_H

#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/manuscript/sentences.h"

/** Does the funnel plot have contours of significance? Only if the measure has a value that means no effect. */
bool evd_funnel_has_contours(const struct evd_meta_result *result);

/** A sentence for each of Begg's test, and trim and fill, if it was chosen. May be empty. */
struct evd_text evd_small_studies_text(const struct evd_meta_result *result, const struct evd_small_studies *tests,
                                       struct evd_arena *arena);

/** Is it cluster-robust, with too few degrees of freedom? */
bool evd_asymmetry_test_is_inconclusive(const struct evd_meta_egger *test);

/** Why the funnel plot and the chosen tests may mislead here. May be empty. */
struct evd_text evd_small_studies_cautions(const struct evd_meta_result *result, struct evd_arena *arena);

/** The same, without explaining an asymmetry that the paper does not report. */
void evd_small_studies_add_paper_cautions(const struct evd_meta_result *result, struct evd_sentences *out);

/** Appends the sentences of the methods that follow the one on the regression test. */
void evd_small_studies_write_methods(const struct evd_meta_report *report, struct evd_sentences *out);

/* An analysis's cells in the manuscript's table. Those of a method that was not chosen are empty. */
struct evd_small_studies_cells {
    struct evd_text begg, filled, observed, adjusted;
    bool suits_trim_fill; /* it was chosen, and applies to the model */
};

struct evd_small_studies_cells evd_small_studies_cells_of(const struct evd_meta_report *report,
                                                          struct evd_arena *arena);

#endif
