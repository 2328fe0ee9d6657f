/* Takes back what imported records filled in on a study, when their import is undone or one is split off. */
#ifndef EVIDENCED_WORKFLOW_UNFILL_H
#define EVIDENCED_WORKFLOW_UNFILL_H

#include "evidenced/workflow/outcomes.h"

enum { EVD_UNFILL_CITATIONS = 16 }; /* of those that stay, the newest that are read */

/** The fields that the citation filled in, and that nobody has corrected since. */
unsigned evd_citation_fields_in(const struct evd_citation *citation, const struct evd_study *study);

/**
 * Empties the fields, or hands each to the oldest staying citation that has it too, which is written. The caller
 * writes the study. `citations` are the study's, newest first; `leaving` is the id of one of them, or of an import.
 */
void evd_study_unfill(struct evd_call *call, struct evd_study *study, unsigned fields,
                      const struct evd_citation *const *citations, size_t count, evd_uuid leaving);

#endif
