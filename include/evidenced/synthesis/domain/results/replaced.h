/*
 * Final answers retain the answer to a deleted question. Results read it until the study has an answer in the same
 * place to a question that took over its measure. Likewise, they read the rows of a deleted group until a later group
 * gives one of their measures for the same outcome and time. Both together would be ambiguous. Pure.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_REPLACED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_REPLACED_H

#include "evidenced/domain/results/dataset.h"

/** Keep the answers that are not replaced, in their order, and return their number. */
size_t evd_answers_drop_replaced(const struct evd_dataset *dataset, const struct evd_annotation_revision **revisions,
                                 size_t count, struct evd_arena *arena);

#endif
