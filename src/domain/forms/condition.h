/* The condition under which a question is asked. Pure. */
#ifndef DOMAIN_FORMS_CONDITION_H
#define DOMAIN_FORMS_CONDITION_H

#include "evidenced/domain/forms/definition.h"

/** Does this answer to the parent question meet it? Any answer meets one that names no options. */
bool evd_condition_is_met(const struct evd_question_parent *condition, const struct evd_answer_value *value);

/** The same for an answer as it is stored, in which the option of a split question is the last step of the path. */
bool evd_condition_is_met_at(const struct evd_question_parent *condition, const struct evd_answer_value *value,
                             const struct evd_path_step *path, size_t path_count);

#endif
