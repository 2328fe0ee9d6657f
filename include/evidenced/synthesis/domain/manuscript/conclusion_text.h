/*
 * A conclusion in words. Pure. Texts are constant or in the arena.
 *
 *     Stroke at 2 years (Aspirin versus Warfarin): the intervention probably increases the risk of [outcome].
 *     Stroke at 2 years: compared with warfarin, aspirin probably increases the risk of stroke.
 *
 * Names stand only before the colon or in brackets, so the sentence holds for a name of any form. The second form needs
 * the authors' phrases.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_CONCLUSION_TEXT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_CONCLUSION_TEXT_H

#include "evidenced/synthesis/domain/grade/conclusion.h"

/* What a conclusion without a size gives instead. */
struct evd_conclusion_numbers {
    const char *measure, *estimate; /* "risk ratio" and "0.69" */
    const char *range;              /* of the studies of one group; may be NULL */
    const char *extent;             /* "3 studies with 410 participants" */
};

/* Stands where the authors gave no phrase for the outcome. */
#define EVD_CONCLUSION_GAP "[outcome]"

/* What stands above a sentence, which its lead then omits. */
struct evd_conclusion_heading {
    struct evd_text outcome, time;
    bool has_sides;
};

/**
 * With a certainty, one of GRADE's informative statements. It is empty if no study gives an estimate, unless there
 * were no events or the certainty is very low. Without one, the direction of an estimate that has one, and `numbers`
 * may be NULL.
 */
struct evd_text evd_conclusion_sentence(const struct evd_conclusion *conclusion,
                                        const struct evd_conclusion_numbers *numbers,
                                        struct evd_conclusion_heading heading, struct evd_arena *arena);

/** Would its sentence have EVD_CONCLUSION_GAP? */
bool evd_conclusion_lacks_outcome(const struct evd_conclusion *conclusion, struct evd_arena *arena);

/** Would it have that, or say "the intervention" for want of phrases for the sides? */
bool evd_conclusion_lacks_phrases(const struct evd_conclusion *conclusion, struct evd_arena *arena);

/**
 * What an estimate on that side of a plot's axis would mean. Empty if that cannot be said. Without `names_arm`, a label
 * omits an arm that both sides' labels would name.
 */
const char *evd_conclusion_side(struct evd_conclusion conclusion, int direction, bool names_arm,
                                struct evd_arena *arena);

#endif
