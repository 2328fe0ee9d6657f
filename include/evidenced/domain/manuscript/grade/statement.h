/* The sentence that is suggested for a row. It is true to the effect's direction, its size and the certainty. Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_GRADE_STATEMENT_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_GRADE_STATEMENT_H

#include "evidenced/domain/grade/evidence.h"

/**
 * certainty    a grade_certainty
 * estimate     the pooled effect in words, such as "0.12". Only a measure without a comparison uses it
 *
 * In the arena. Empty if no study gives an estimate, unless there were no events or the certainty is very low.
 */
struct evd_text evd_evidence_statement(const struct evd_evidence *evidence, int certainty, const char *estimate,
                                       struct evd_arena *arena);

#endif
