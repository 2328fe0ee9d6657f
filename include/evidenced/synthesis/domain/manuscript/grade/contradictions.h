/* Where a rater's choices contradict the records. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_CONTRADICTIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_CONTRADICTIONS_H

#include "evidenced/synthesis/domain/grade/evidence.h"

/** A sentence for each, with what to do about it. In the arena; absent if there is none. */
struct evd_text evd_rating_contradiction(const struct evd_evidence *evidence,
                                         const struct evd_grade_judgement *judgement, struct evd_arena *arena);

#endif
