/* Takes back what imported records filled in on a study, when their import is undone or one is split off. */
#ifndef EVIDENCED_WORKFLOW_UNFILL_H
#define EVIDENCED_WORKFLOW_UNFILL_H

#include "evidenced/workflow/outcomes.h"

/* Citations of one study, oldest first. */
struct evd_unfill_sources {
    const struct evd_citation **items;
    size_t count;
};

/**
 * Reads at least the oldest staying citation that has each field, in bounded memory. `leaving` is the id of a citation
 * or of an import. Call it before reading a definition, as it may open reader scopes.
 */
struct evd_unfill_sources evd_unfill_sources_read(struct evd_call *call, const struct evd_study *study,
                                                  evd_uuid leaving);

/** The fields that the citation filled in, and that nobody has corrected since. */
unsigned evd_citation_fields_in(const struct evd_citation *citation, const struct evd_study *study);

/**
 * Empties the fields, or hands each to the oldest staying citation that has it too, which is written. The caller
 * writes the study. `sources` were read with the same `leaving`.
 */
void evd_study_unfill(struct evd_call *call, struct evd_study *study, unsigned fields,
                      struct evd_unfill_sources sources, evd_uuid leaving);

#endif
