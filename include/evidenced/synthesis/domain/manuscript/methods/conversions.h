/* What an analysis says about the conversions that its lead chose. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_CONVERSIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_CONVERSIONS_H

#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/manuscript/sentences.h"

/** A sentence for each that some row rests on, with its assumption and its source. */
void evd_meta_add_conversion_methods(const struct evd_meta_report *report, struct evd_sentences *out);

/** How many rows are converted, and the total or else each subtotal without them. Nothing if none is. */
void evd_meta_add_unconverted_result(const struct evd_meta_report *report, struct evd_sentences *out);

/** The subtotals without converted results, where no total has that. */
void evd_meta_add_unconverted_subtotals(const struct evd_meta_report *report, struct evd_sentences *out);

#endif
