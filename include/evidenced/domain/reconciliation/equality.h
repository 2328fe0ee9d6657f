/* When two answers agree: decimals are compared by value, also within a series. Pure. `question` may be NULL. */
#ifndef EVIDENCED_DOMAIN_EQUALITY_H
#define EVIDENCED_DOMAIN_EQUALITY_H

#include "evidenced/domain/forms/answer.h"

/** evd_answer_digest without notes, and with each decimal in its shortest spelling. */
struct evd_sha256 evd_value_digest(const struct evd_question *question, const struct evd_answer_value *value,
                                   struct evd_arena *arena);

bool evd_values_agree(const struct evd_question *question, const struct evd_answer_value *a,
                      const struct evd_answer_value *b, struct evd_arena *arena);

/** Of two values that agree, the one with more decimal places in all, or else `a`. */
const struct evd_answer_value *evd_value_more_precise(const struct evd_answer_value *a,
                                                      const struct evd_answer_value *b);

#endif
