/* An analysis's settings, and the review's methods, with a line for each. An amendment shows the lines that differ. */
#ifndef SYNTHESIS_DOMAIN_AMENDMENTS_SETTING_LINES_H
#define SYNTHESIS_DOMAIN_AMENDMENTS_SETTING_LINES_H

#include "evidenced/synthesis/domain/amendments/question_names.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

/** `sorting` and `names` may be NULL. */
struct evd_texts evd_setting_lines(const struct evd_analysis_definition *definition,
                                   const struct evd_arm_sorting *sorting, const struct evd_question_names *names,
                                   struct evd_review_scope scope, struct evd_arena *arena);

struct evd_texts evd_method_lines(const struct evd_review_methods *methods, struct evd_arena *arena);

#endif
