/* The methods of one meta-analysis. Pure. They name only what the analysis did. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_SYNTHESIS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_SYNTHESIS_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/manuscript/sentences.h"

/** A paragraph of plain text for the methods section, without a final newline. */
void evd_meta_write_methods(const struct evd_meta_report *report, struct evd_buffer *out);

/*
 * The sentences of that paragraph by subject, for methods that describe several analyses at once. They have no counts
 * and no user's text. A phrase, such as "a common-effect model (Peto).", completes a sentence that topics.h begins.
 */
enum evd_meta_topic {
    EVD_META_RESTRICTION,
    EVD_META_PREPARATION,
    EVD_META_MODEL, /* a phrase; empty if none was fitted */
    EVD_META_LACK_OF_FIT,
    EVD_META_INTERVAL,    /* a phrase */
    EVD_META_CALCULATION, /* the scale, conventions and fallbacks */
    EVD_META_HETEROGENEITY,
    EVD_META_PREDICTION,
    EVD_META_SPARSE_DATA,
    EVD_META_GROUPING,
    EVD_META_REGRESSION,
    EVD_META_SENSITIVITY,
    EVD_META_FUNNEL,         /* a phrase */
    EVD_META_ASYMMETRY_TEST, /* a phrase */
    EVD_META_SMALL_STUDIES,
    EVD_META_ASYMMETRY_CAUTIONS,
    EVD_META_MODEL_CAUTIONS,
    EVD_META_TOPICS
};

void evd_meta_write_topic(const struct evd_meta_report *report, enum evd_meta_topic topic, struct evd_sentences *out);

#endif
