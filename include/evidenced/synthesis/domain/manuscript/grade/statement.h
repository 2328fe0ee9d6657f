/* A row's conclusion with its numbers, as a sentence. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_STATEMENT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_STATEMENT_H

#include "evidenced/synthesis/domain/grade/evidence.h"

/**
 * certainty    a grade_certainty
 * size         an effect_size, or 0. If the smallest important effect cannot stand in, the sentence gives the estimate
 *
 * In the arena. Empty if no study gives an estimate, unless there were no events or the certainty is very low.
 */
struct evd_text evd_evidence_statement(const struct evd_evidence *evidence, int certainty, int size,
                                       struct evd_arena *arena);

#endif
