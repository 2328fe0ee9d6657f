/* The result of an analysis in sentences, which name no outcome, arm or subgroup. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_ANALYSIS_TEXT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_ANALYSIS_TEXT_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"

/* Each appends to `out`, with its numbers rounded as in the plots. */

/** "In 3 studies with 600 participants, the pooled risk ratio was …", or why there is no such estimate. */
void evd_result_write_estimate(const struct evd_meta_report *report, struct evd_buffer *out);

/** "0.49 (95% CI 0.34 to 0.70)", with its unit. It needs a total. */
void evd_result_write_effect(const struct evd_meta_report *report, struct evd_buffer *out);

/** What the total says without a rating, for a heading with the title and comparison. It needs a total. */
void evd_result_write_direction(const struct evd_meta_report *report, struct evd_buffer *out);

/** I² and the prediction interval. It needs a total. */
void evd_result_write_spread(const struct evd_meta_report *report, struct evd_buffer *out);

/** What the estimate leaves out, and its cautions. */
void evd_result_write_remarks(const struct evd_meta_report *report, struct evd_buffer *out);

/** Writes that all results are for one subgroup, if they are. */
void evd_result_write_limitation(const struct evd_meta_report *report, struct evd_buffer *out);

#endif
