/* The parts of the methods that several of their files use. */
#ifndef SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_PARTS_H
#define SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_PARTS_H

#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"

#define EVD_METHODS_TOKEN_QUESTION "Say who or what did that work, which is not counted as a reviewer's."

/** A paragraph for each run of a language model. */
void evd_methods_add_model_runs(const struct evd_methods *methods, struct evd_builder *builder);

/** The form's additions that fewer people answered than the rest. */
void evd_methods_add_late_items(const struct evd_methods_form *form, struct evd_builder *builder);

void evd_methods_add_team(const char *start, const struct evd_methods_team *team, struct evd_builder *builder);

#endif
