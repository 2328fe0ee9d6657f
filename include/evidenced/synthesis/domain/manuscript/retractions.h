/* What a manuscript says about retractions. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RETRACTIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RETRACTIONS_H

#include "evidenced/records/dictionary.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

struct evd_retraction_coverage {
    const struct evd_retraction_check *check; /* NULL: the project was compared with no list */
    int64_t ended_at; /* when the project moved to a server without a list; 0: new studies are still looked up */
};

/* What is known about retractions of the included reports. Before the first is added, all but `coverage` is zero. */
struct evd_retraction_facts {
    struct evd_retraction_coverage coverage;
    int64_t reports, uncovered;
    int64_t by_title, unidentified; /* without an identifier: those looked up by title, and the others */
    struct evd_uuids retracted, doubted;
    struct evd_uuids replaced;          /* of the retracted ones */
    struct evd_uuids matched;           /* they have the title of a retracted paper */
    struct evd_uuids dismissed;         /* likewise, but somebody has dismissed the match */
    struct evd_uuids retracted_studies; /* the study of each retracted report */
    struct evd_uuids dropped;           /* the caller's: retracted studies that only the previous version included */
};

/** "Retracted.", "Retracted and replaced." or nothing, for the end of a report's reference. A constant. */
struct evd_text evd_retraction_of_reference(struct evd_retraction_status status);

/** The result without all retracted studies. NULL if the analysis has none. In the arena; `pooled` is not set. */
struct evd_analysis_retractions *evd_analysis_retractions_of(const struct evd_pooling *pooling,
                                                             struct evd_arena *arena);

/** `status` is the report's at the cut. `main_report` is nil if the report stands for its study. */
void evd_retraction_facts_add(struct evd_retraction_facts *facts, const struct evd_study *report,
                              struct evd_retraction_status status, evd_uuid main_report, bool is_match_dismissed,
                              struct evd_arena *arena);

/** For the methods: a paragraph on the comparison with the list. Nothing without a list. */
void evd_retractions_write_methods(const struct evd_retraction_facts *facts, struct evd_builder *builder);

/** For the results: a paragraph that cites the marked reports, whatever marked them. */
void evd_retractions_write_results(const struct evd_retraction_facts *facts, struct evd_builder *builder);

/** For an analysis with rows of these studies: if any has a retracted report, a sentence that cites those, and then
 * `without`, the result without them. */
void evd_retractions_write_analysed(const struct evd_retraction_facts *facts, struct evd_uuids studies,
                                    struct evd_text without, struct evd_builder *builder);

#endif
