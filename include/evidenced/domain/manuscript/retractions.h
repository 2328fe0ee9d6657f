/* What a manuscript says about retractions. Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_RETRACTIONS_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_RETRACTIONS_H

#include "evidenced/domain/manuscript/builder.h"
#include "evidenced/records/dictionary.h"

#define EVD_REFERENCE_RETRACTED "Retracted." /* ends the reference of a retracted report */

struct evd_retraction_coverage {
    const struct evd_retraction_check *check; /* NULL: the project was compared with no list */
    int64_t ended_at; /* when the project moved to a server without a list; 0: new studies are still looked up */
};

/* Of the included reports. Zero, but for the coverage, before the first is added. */
struct evd_retraction_facts {
    struct evd_retraction_coverage coverage;
    int64_t reports, unidentified, uncovered;
    struct evd_uuids retracted, doubted;
    struct evd_uuids retracted_studies; /* the study of each retracted report */
    struct evd_uuids dropped;           /* the caller's: retracted studies that only the previous version included */
};

/** `main_report` is nil if the report stands for its study. */
void evd_retraction_facts_add(struct evd_retraction_facts *facts, const struct evd_study *report, evd_uuid main_report,
                              struct evd_arena *arena);

/** For the methods: a paragraph on the comparison with the list. Nothing without a list. */
void evd_retractions_write_methods(const struct evd_retraction_facts *facts, struct evd_builder *builder);

/** For the results: a paragraph that cites the marked reports, whatever marked them. */
void evd_retractions_write_results(const struct evd_retraction_facts *facts, struct evd_builder *builder);

/** For an analysis with rows of these studies: a sentence that cites their retracted reports, if there are any. */
void evd_retractions_write_analysed(const struct evd_retraction_facts *facts, struct evd_uuids studies,
                                    struct evd_builder *builder);

#endif
