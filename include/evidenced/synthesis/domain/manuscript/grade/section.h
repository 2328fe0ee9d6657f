/* The summary of findings in the manuscript. It lays out the view's texts, and adds a gap for what is not rated. Pure.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_SECTION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_SECTION_H

#include "evidenced/synthesis/domain/grade/views.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

/** Sentences for the methods. A gap if no outcome is rated, or if a rating is outdated. */
void evd_grade_write_methods(const struct evd_grade_summary *summary, struct evd_builder *builder);

/** Each table with a paragraph before it. A gap if there is none. A new paragraph follows. */
void evd_grade_write_tables(const struct evd_grade_summary *summary, struct evd_builder *builder);

/** Each rating's conclusion and certainty, under the analysis's title and sides. A gap for one that is outdated. */
void evd_grade_write_certainty(const struct evd_grade_summary *summary, evd_uuid analysis, struct evd_text heading,
                               struct evd_builder *builder);

/** Is the conclusion on the analysis's total left to a rating? It waits for one that is outdated. */
bool evd_grade_concludes(const struct evd_grade_summary *summary, evd_uuid analysis);

#endif
