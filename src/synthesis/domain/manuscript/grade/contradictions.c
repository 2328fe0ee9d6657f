#include "evidenced/synthesis/domain/manuscript/grade/contradictions.h"

#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "synthesis/domain/manuscript/grade/text.h"

/* At very low certainty, no sentence has a size. */
static struct evd_text of_size(const struct evd_evidence *evidence, const struct evd_grade_judgement *judgement,
                               struct evd_arena *arena) {
    if (evd_certainty_of(judgement) == EVD_CERTAINTY_VERY_LOW ||
        !evd_evidence_contradicts_size(evidence, judgement->size.value))
        return (struct evd_text){0};
    const struct evd_grade_format format = evd_grade_format_of(evidence, arena);
    return evd_text_print(
        arena, "The effect is rated as " EVD_TEXT_FMT ", but it %s the smallest important one (%s). Change either.",
        EVD_TEXT_ARG(evd_name_text(&evd_names_effect_size, judgement->size)),
        judgement->size.value == EVD_SIZE_TRIVIAL ? "reaches" : "is below", evd_grade_important(&format));
}

/* A recorded trial need not be randomised, so only the one choice can be wrong. */
static struct evd_text of_design(const struct evd_evidence *evidence, const struct evd_grade_judgement *judgement,
                                 struct evd_arena *arena) {
    if (judgement->design.value != EVD_GRADE_DESIGN_RANDOMISED || evidence->observational_count == 0 ||
        !evd_meta_measure_info(evidence->measure)->has_comparator)
        return (struct evd_text){0};
    return evd_text_print(
        arena, "The evidence is rated as randomised, but it has %s. Change the rating, or restrict the analysis.",
        evd_count_text((int64_t)evidence->observational_count, "observational study", "observational studies", arena));
}

struct evd_text evd_rating_contradiction(const struct evd_evidence *evidence,
                                         const struct evd_grade_judgement *judgement, struct evd_arena *arena) {
    return evd_names_join(of_design(evidence, judgement, arena), " ", of_size(evidence, judgement, arena), arena);
}
