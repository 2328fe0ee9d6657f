/* The condition under which a question is asked. Pure. */
#ifndef DOMAIN_FORMS_CONDITION_H
#define DOMAIN_FORMS_CONDITION_H

#include "evidenced/domain/forms/definition.h"

/** Does this answer to the parent question meet it? Any answer meets one that names no options. */
bool evd_condition_is_met(const struct evd_question_parent *condition, const struct evd_answer_value *value);

#endif
