/* A row's conclusion with its numbers, as a sentence. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_STATEMENT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_STATEMENT_H

#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"

/**
 * certainty    a grade_certainty
 * size         an effect_size, or 0. If the smallest important effect cannot stand in, the sentence gives the estimate
 *
 * In the arena. Empty if no study gives an estimate, unless there were no events or the certainty is very low.
 */
struct evd_text evd_evidence_statement(const struct evd_evidence *evidence, int certainty, int size,
                                       struct evd_conclusion_heading heading, struct evd_arena *arena);

/**
 * The same without a heading, and with "{intervention}", "{comparator}" and "{outcome}" for the authors' phrases. With
 * `is_of_absence`, the comparator's phrase is "no {intervention}".
 */
struct evd_text evd_evidence_template(struct evd_evidence evidence, int certainty, int size, bool is_of_absence,
                                      struct evd_arena *arena);

/** The estimate as a conclusion without a size rounds it, without its unit. Or from how many studies there is none. */
struct evd_text evd_evidence_stated_estimate(const struct evd_evidence *evidence, struct evd_arena *arena);

#endif
