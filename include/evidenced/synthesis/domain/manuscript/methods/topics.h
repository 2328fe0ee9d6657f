/* Merges the analyses' sentences on a topic, so that what several have in common is said once. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_TOPICS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_TOPICS_H

#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"

/** Each different sentence of the topic. One that does not hold for the whole group names its analyses. */
void evd_topic_write(struct evd_written_analyses analyses, enum evd_meta_topic topic, enum evd_analysis_group group,
                     struct evd_builder *builder);

/** For a topic that is a phrase: "LEAD a (analysis 1) or b (analysis 2). ". Nothing if no analysis has one. */
void evd_topic_write_alternatives(struct evd_written_analyses analyses, enum evd_meta_topic topic,
                                  enum evd_analysis_group group, const char *lead, struct evd_builder *builder);

/** Is there anything to say on the topics of synthesis? */
bool evd_topics_have_synthesis(struct evd_written_analyses analyses, enum evd_analysis_group group,
                               struct evd_builder *builder);

/**
 * Writes the methods' topics on the synthesis. Several sentences that hold only for the same analyses get a paragraph
 * of their own.
 */
void evd_topics_write_synthesis(struct evd_written_analyses analyses, enum evd_analysis_group group,
                                struct evd_builder *builder);

/** Is there a sentence about all main analyses that is true of no further one? A list of differences would imply it. */
bool evd_topics_have_method_of_main_only(struct evd_written_analyses analyses, struct evd_builder *builder);

#endif
